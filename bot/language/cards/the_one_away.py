"""他后来来了; 李娜说他请过假了: on the card of a meeting that one has missed, 他 is that one [decision 79]."""

from collections.abc import Sequence

from bot.language.cards.meeting_changes import names_away
from bot.language.intents import Intent, Reading
from bot.language.marking.away import REASON
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.courtesy import ON_SECOND_THOUGHT

_OF_HIM = phrase(
    f"{ON_SECOND_THOUGHT}(?P<who>是?{NAME}(?:同志)?(?:(?:跟我)?[说讲]|告诉我)的?，?)?[他她](?!们|俩|也|自己)(?P<what>[^他她。？]*)。?"
)


_EXCUSES_HIM = phrase(f"(?:那天|其实)?(?:请过假|其实来|[去在]?{REASON})了?的?")
"""Anything else the one who is quoted may say of himself."""


_THEY = f"[他她]们|[他她这那]们?俩|(?:[他她]们?|[这那])?(?:{NUMBER}|几)[个位人]+"
_OF_THEM_ALL = phrase(
    f"{ON_SECOND_THOUGHT}(?:(?:{_THEY})[都也]?|都)是?(?P<what>请[了过]?假了?的?(?:[， ][去在]?{REASON}了?)?|[去在]?{REASON}去?了?)。?"
)
"""都出差了, 他俩请假了"""
_THEY_DID_NOT_COME = phrase(
    f"{ON_SECOND_THOUGHT}(?:{_THEY}|[他她这那]们?{NUMBER})[都是]*(?:请[了过]?假|没[来到])[了的啊呀嘛呢。]*"
)


def with_their_names(said: Said, card: Reading) -> str:
    """Of several who are down as absent; empty for other words."""
    absent = card.slots.get("absent") if card.intent is Intent.LOG_MEETING else None
    found = _OF_THEM_ALL.fullmatch(said.text) if isinstance(absent, list) and absent[1:] else None
    if found is None or absent is None or any(one != len(absent) for one in said.values(NUMBER)):
        return ""
    return "，".join(name + said.marks.plain(found["what"]) for name in absent)


def with_those_on_leave(said: Said, theirs: Sequence[str]) -> str:
    """他俩请假了啊, where the card has said who has leave and is counted as there; empty for other words."""
    return f"{'、'.join(theirs)}请假" if theirs[1:] and _THEY_DID_NOT_COME.fullmatch(said.text) else ""


def with_his_name(said: Said, card: Reading) -> str:
    """Empty where the card has several, or the words are of somebody else."""
    away = names_away(card.slots) if card.intent is Intent.LOG_MEETING else []
    found = _OF_HIM.fullmatch(said.text) if len(away) == 1 and not said.asks else None
    if found is None or (
        found["who"] and not ("absent" in card.slots and _EXCUSES_HIM.fullmatch(found["what"]))
    ):
        return ""
    return away[0] + said.marks.plain(found["what"])
