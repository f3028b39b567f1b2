"""The last cards that got no yes: pushed aside by another matter, lapsed, or cancelled [talk 28].

They wait for nothing and no yes reaches them. Whoever wants one back is shown it again, and need not say it all anew.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from itertools import takewhile
from typing import Any

from bot.chat import Reply
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.language.choice.offering import CARDS
from bot.language.context.recalling import GO_ON
from bot.language.intents import SHOWN_FIRST, Intent, Slots
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.text.likeness import are_alike
from bot.store.pendings import Beside, Pending
from bot.store.work import Work

KEPT, LATELY = timedelta(days=3), timedelta(hours=1)
MOST = 3
_PUSHED = "pushed"
"""Stands in the `fills` of a card that he did not want gone."""
HOW = f"还要的话，请回复“{GO_ON}”。"
NOT_YET = "还没有，那一条没有点确认。"
_TOLD_OF_HIMSELF = (Intent.LOG_TALK, Intent.LOG_STUDY, Intent.MAKE_UP)
_STEPS = (Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM, Intent.PLAN_ITEM)
_WHICH = ("event", "group", "name", "branch", "item", "what", "activity", "indicator", "part")
"""Slots that tell one matter from another of its kind."""


def keep(message: Message, work: Work, card: Pending, *, pushed: bool = False) -> bool:
    """Whether it can be called back: only what is shown again before it is written.

    Args:
        pushed: he did not want it gone, and hears of it once the other matter is settled.
    """
    if not can_come_back(card, lapsed=card.expires_at <= message.at, pushed=pushed):
        return False
    reminder = f"前面的“{card.shown}”还没有登记。{HOW}" if pushed else ""
    kept = replace(card, question=reminder, fills=_PUSHED * pushed, asked_at=message.at)
    _pile_up(message, work, [kept, *(one for one in cards(message, work) if one.fills == _PUSHED)])
    return True


def can_come_back(card: Pending, *, lapsed: bool, pushed: bool = False) -> bool:
    return bool(card.shown) and all(
        _is_shown_again(one, lapsed=lapsed) or (pushed and _is_a_step(one)) for one in card.readings
    )


def remind_later(message: Message, work: Work, kept: Pending, reminder: str) -> None:
    """Of one of the cards, when what waits now is settled."""
    others = [one for one in cards(message, work) if one != kept]
    _pile_up(message, work, [replace(kept, question=reminder), *others])


def keep_cancelled(message: Message, work: Work, cancelled: Pending) -> bool:
    """取消 may have been a slip of the thumb. A card that he has still to hear of is worth more."""
    aside = card(message, work)
    return (aside is None or not aside.question) and keep(message, work, cancelled)


def make_room(message: Message, work: Work, new: Pending, replaced: Pending | None) -> bool:
    """Something else waits now. What is said anew, or put right, leaves nothing behind; else True."""
    if new.shown:
        forget(message, work, [one for one in cards(message, work) if _is_the_same(new, one)])
    if replaced is None or _are_steps_of_a_kind((*new.readings, *replaced.readings)):
        return False
    is_one_more = message.says(Cue.ONE_MORE_OF_ITS_KIND) and not message.says(Cue.PUTS_RIGHT)
    is_another = is_one_more or not (new.shown and _is_the_same(new, replaced))
    is_wanted = replaced.expires_at > message.at and not message.says(DeedCue.NOT_WHAT_WAS_SHOWN)
    return is_another and keep(message, work, replaced, pushed=is_wanted)


def cards(message: Message, work: Work) -> list[Pending]:
    """The last one first."""
    kept = takewhile(bool, (work.pending.get(_place(message, at)) for at in range(MOST)))
    return [one for one in kept if one is not None and message.at - one.asked_at <= KEPT]


def overlooked(message: Message, work: Work) -> list[Pending]:
    """Those of them that he has not cancelled."""
    return [one for one in cards(message, work) if one.fills == _PUSHED or one.expires_at <= one.asked_at]


def card(message: Message, work: Work) -> Pending | None:
    return next(iter(cards(message, work)), None)


def pushed_lately(message: Message, waits: Pending | None, work: Work) -> list[Pending]:
    """In the order in which they were shown. What the card that `waits` has pushed aside is so as long as that waits."""
    since = min(message.at - LATELY, waits.asked_at if waits is not None else message.at)
    lately = (one for one in cards(message, work) if one.asked_at >= since)
    return [one for one in lately if one.fills == _PUSHED][::-1]


def forget(message: Message, work: Work, gone: Sequence[Pending]) -> None:
    if gone:
        _pile_up(message, work, [one for one in cards(message, work) if one not in gone])


def _pile_up(message: Message, work: Work, pile: Sequence[Pending]) -> None:
    for at in range(MOST):
        if at < len(pile):
            work.pending.put(replace(pile[at], address=_place(message, at)))
        else:
            work.pending.drop(_place(message, at))


def with_reminder(message: Message, reply: Reply, work: Work) -> Reply:
    """Once, on the same day, and never in a group."""
    aside = None if message.address.chat else card(message, work)
    if aside is None or not aside.question or aside.asked_at.date() != message.today:
        return reply
    work.pending.put(replace(aside, question=""))
    return joined([reply, Reply(aside.question)])


def once_more(message: Message, card: Reply) -> Reply:
    """发出去没有, of a card that got no yes: he is told so first."""
    asks = mood.asks(message.text) and card.card is not None
    return joined([Reply(NOT_YET), card]) if asks else card


def _is_shown_again(kept: Mapping[str, Any], *, lapsed: bool) -> bool:
    intent = Intent(kept["intent"])
    if intent in (Intent.LEAVE, Intent.REVOKE, Intent.PLAN_ITEM):
        return lapsed or (intent is Intent.REVOKE and {SHOWN_FIRST, "date"} <= set(kept["slots"]))
    if intent in (*_TOLD_OF_HIMSELF, Intent.SUBMIT_ITEM) and SHOWN_FIRST in kept["slots"]:
        return True
    return intent in CARDS or (intent is Intent.MAKE_UP and "name" in kept["slots"])


def _are_steps_of_a_kind(kept: Sequence[Mapping[str, Any]]) -> bool:
    """A verdict on a problem puts none on a leave right."""
    return all(map(_is_a_step, kept)) and len({one["slots"].get("what") == "leave" for one in kept}) == 1


def _is_a_step(kept: Mapping[str, Any]) -> bool:
    """In a problem or a request. One that follows another of them mostly takes its place."""
    return kept["intent"] in _STEPS


def _is_the_same(new: Pending, old: Pending) -> bool:
    return any(_is_one_matter(one, other) for one in new.readings for other in old.readings)


def _is_one_matter(one: Mapping[str, Any], other: Mapping[str, Any]) -> bool:
    these, those = one["slots"], other["slots"]
    differs = any(these[name] != those[name] for name in _WHICH if name in these and name in those)
    if one["intent"] == other["intent"] == Intent.NOTIFY:  # a reminder in our words is no notice in his
        differs = differs or (these.get("what") != those.get("what") and not _go_to_the_same(these, those))
    alike = "text" not in these or are_alike(these["text"], those.get("text", ""))
    one_meeting = (
        all(name in these and name in those for name in ("event", "date"))
        and these["date"][5:] == those["date"][5:]
    )
    return (one["intent"] == other["intent"] or one_meeting) and not differs and alike


def _go_to_the_same(these: Slots, those: Slots) -> bool:
    return any(name in these and these[name] == those.get(name) for name in ("names", "to"))


def _place(message: Message, at: int) -> str:
    """Beside what waits in the chat with him alone."""
    return Beside.SET_ASIDE.of(message.address.private, at)
