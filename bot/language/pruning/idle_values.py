"""补了两小时，夸张了，一小时一刻钟: the words for a slip are past counting, but its shape is always the same [talk 17].

A second day, length, person or problem follows the one that has been read, in a clause that says nothing else of it.
It can be there for no other purpose than to take the place of the first.
"""

from collections.abc import Sequence

from bot.language.intents import Intent, Reading
from bot.language.marking.items import as_items
from bot.language.marking.marks import ANY_MARK, DAY, EVENT, LENGTH, NAME, NUMBER, PERIOD, MarkKind
from bot.language.marking.said import Said
from bot.language.marking.turns import OH, PAUSE, clause_at, was_dictated
from bot.language.phrase import phrase
from bot.language.slots.fills import OF_ITEMS
from bot.language.weighed.deeds import DEEDS
from bot.language.weighed.rivals import Rival, all_named, is_in

_ONLY_PUTS_IT = phrase(
    f"以(?=.*为准)|为准|日期|时间|时长|我的?意思|说的|那就?|还是|应该?[是为]?|[改换][成为到：]|一共|总共|算|也?就[行好]?|够了?|才对|这个?|结束|开始|同志"
    f"|[是到至的吧了啊只都{OH}{PAUSE}：（）“”]|[^\\w\ue000-\uf8ff]"
)
_IS_ADDED_OR_DENIED = phrase("[也还又再和跟、没]|不(?!要)")
_OF_SEVERAL = frozenset({Intent.APPROVE, Intent.REFUSE})
"""同意张明请假，李婧，何晓燕"""
_IS_SAID_TO_BE = phrase(f"[是为改]|{LENGTH}.*{LENGTH}")
"""A second day of a make-up is else the one on which it was done."""
_TELLS_OF_IT = phrase(f"{NUMBER}|{EVENT}是|(?:{DAY}|{PERIOD}).*{NAME}")


def is_left_idle(said: Said, readings: Sequence[Reading]) -> bool:
    deed = DEEDS.get(readings[0].intent)
    if deed is None or len(ANY_MARK.findall(said.text)) < 2 or was_dictated(said):
        return False
    if readings[0].intent in _OF_SEVERAL or (
        readings[0].intent is Intent.MAKE_UP and not said.has(_IS_SAID_TO_BE)
    ):
        return False
    said = as_items(said) if readings[0].intent in OF_ITEMS else said
    named = all_named(said)
    held = [one for one in named if is_in(readings, one, said)]
    others = [one for one in named if one not in held]
    return any(
        _kind(one) in deed.kinds
        and _follows_its_like(one, held, others)
        and _says_nothing_else(said, one.places[0])
        for one in others
    )


def _kind(one: Rival) -> MarkKind:
    return MarkKind.DAY if one.kind is MarkKind.PERIOD else one.kind


def _follows_its_like(one: Rival, held: Sequence[Rival], others: Sequence[Rival]) -> bool:
    """And nothing else has come up between them, of which it might be said: 上周请假的是程鹏."""
    last = max((other.places for other in held if _kind(other) is _kind(one)), default=None)
    return (
        last is not None
        and last < one.places
        and not any(last < other.places < one.places and _kind(other) is not _kind(one) for other in others)
    )


def _says_nothing_else(said: Said, at: int) -> bool:
    """Or only what has been said before."""
    start, end = clause_at(said.text, at)
    rest = _ONLY_PUTS_IT.sub("", ANY_MARK.sub("", said.text[start:end]))
    before = said.marks.plain(said.text[:start])
    if _TELLS_OF_IT.search(said.text, start, end):
        return False
    return bool(start) and all(one in before for one in rest) and not _IS_ADDED_OR_DENIED.search(rest)
