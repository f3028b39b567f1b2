"""七支部补的记录收到了，通过: the branch that is named tells which problem is meant, and which are not [inspection 11]."""

from dataclasses import replace

from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, NUMBER
from bot.language.marking.numbers import CHINESE
from bot.language.marking.said import Said
from bot.language.phrase import phrase

OF_BRANCHES = "of_branches"
"""The slot that names them."""
_UNKNOWN = phrase(f"第?(?:{NUMBER}|[{CHINESE}]+)党?支部(?!书记)")
_DEEDS = frozenset(
    {
        Intent.VERIFY_ITEM, Intent.RETURN_ITEM, Intent.REOPEN_ITEM, Intent.CANCEL_ITEM, Intent.REGRADE_ITEM,
        Intent.APPROVE, Intent.REFUSE, Intent.EXTEND_ITEM, Intent.QUERY_ITEMS,
    }
)  # fmt: skip


def branches_named(said: Said) -> list[str]:
    """Also one that the roster does not know: no problem is of that."""
    known = (one for one in said.values(BRANCH) if one not in (ALL, OWN))
    return list(dict.fromkeys([*known, *map(said.marks.plain, _UNKNOWN.findall(said.text))]))


def with_their_branches(said: Said, read: Understanding) -> Understanding:
    """In what was read, and in what is offered."""
    branches = branches_named(said) if said.speaker.roles else []
    if not branches:
        return read

    def of_them(readings: tuple[Reading, ...]) -> tuple[Reading, ...]:
        return tuple(
            Reading(one.intent, {**one.slots, OF_BRANCHES: branches}) if one.intent in _DEEDS else one
            for one in readings
        )

    asked = read.asked and replace(
        read.asked, choices=tuple(replace(one, readings=of_them(one.readings)) for one in read.asked.choices)
    )
    return replace(read, readings=of_them(read.readings), asked=asked)
