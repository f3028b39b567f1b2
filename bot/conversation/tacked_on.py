"""A reminder, a word for somebody or a question that is tacked on is not lost, and is no part of the first matter [decision 109]."""

from collections.abc import Sequence

from bot.conversation.for_others import shown_first
from bot.conversation.one_matter_more import said_alone
from bot.conversation.read_anew import AsUsual, is_his_own
from bot.conversation.router import Message
from bot.language.context.tacked_on import TackedOn, tacked_on
from bot.language.intents import SAID, SHOWN_FIRST, WRITES, Intent, PartSaid, Reading, Sure, Understanding
from bot.language.slots.nudging import WORDS
from bot.language.slots.telling import goes_with_the_notice
from bot.language.text.normalise import clean
from bot.store.work import Work

_TELL_NOBODY = frozenset({Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.LOG_DUES, Intent.MAKE_UP})
"""What follows these behind a mere comma is no reason for them."""
_SAY_NOTHING = frozenset(
    {Intent.OTHER, Intent.HELP, Intent.CONFIRM, Intent.CANCEL, Intent.AMEND, Intent.QUERY_RULE}
)


def and_what_is_tacked_on(message: Message, as_usual: AsUsual, work: Work) -> tuple[PartSaid, ...]:
    """Nothing unless each half is plain by itself, and one of them is missing from the usual reading."""
    for seam in tacked_on(clean(message.text)) if is_his_own(message) else ():
        first = _read(message, seam.first, work)
        second = _read(message, _with_his_name(message, seam), work) if first else None
        if first is not None and second is not None and _stand_apart(seam, first, second):
            usual = [one for read in as_usual() for one in read.readings]
            is_better = not _has_both(usual, first, second) and _loses_nothing(usual, first, second)
            return (first, second) if is_better else ()
    return ()


def _read(message: Message, words: str, work: Work) -> PartSaid | None:
    found = said_alone(message, words, work).understanding
    is_plain = found.asked is None and found.sure is Sure.QUITE and not found.parts
    if not is_plain or any(one.intent in _SAY_NOTHING for one in found.readings):
        return None
    return PartSaid(
        words,
        Understanding(tuple(shown_first(one) if one.intent in WRITES else one for one in found.readings)),
    )


def _with_his_name(message: Message, seam: TackedOn) -> str:
    """再跟他说一声: the one who has just been named."""
    named = {one.name for one in message.reader.marked(seam.first, message.sender, message.at).known()}
    return seam.second_to(named.pop()) if len(named) == 1 else seam.second


def _stand_apart(seam: TackedOn, first: PartSaid, second: PartSaid) -> bool:
    one, (other, *more) = first.understanding.readings[-1], second.understanding.readings
    is_an_errand = other.intent is Intent.NOTIFY and (
        WORDS in other.slots or other.slots.get("what") == "remind_me"
    )
    if (
        more
        or (seam.only_means_to and one.intent in (Intent.MAKE_UP, Intent.LOG_STUDY))
        or (other.intent in WRITES and not is_an_errand)
        or _kind(one) == _kind(other)
    ):
        return False
    if one.intent is Intent.NOTIFY:
        return seam.is_for_us or (WORDS not in one.slots and not is_an_errand)
    return seam.is_set_off or (one.intent in _TELL_NOBODY and is_an_errand)


def _loses_nothing(usual: Sequence[Reading], first: PartSaid, second: PartSaid) -> bool:
    """What the whole would write, the first half writes in the same way; an errand is of the second half's kind."""
    kept = [_without_its_marks(one) for one in first.understanding.readings]
    errands = {_kind(one) for part in (first, second) for one in part.understanding.readings}
    return all(
        _kind(one) in errands or one.slots.get("what") == "event"
        if one.intent is Intent.NOTIFY
        else _without_its_marks(one) in kept
        for one in usual
        if one.intent in WRITES
    )


def _without_its_marks(one: Reading) -> Reading:
    return Reading(
        one.intent,
        {name: value for name, value in one.slots.items() if name not in (SAID, SHOWN_FIRST, "group")},
    )


def _has_both(usual: Sequence[Reading], first: PartSaid, second: PartSaid) -> bool:
    """Also where the words go out with the notice of a meeting."""
    one, other = first.understanding.readings[-1], second.understanding.readings[0]
    words = str(other.slots.get(WORDS, ""))
    goes_along = words and any(
        each.slots.get("notify") and goes_with_the_notice(words, each) for each in usual
    )
    return bool(goes_along) or {_kind(one), _kind(other)} <= set(map(_kind, usual))


def _kind(one: Reading) -> tuple[Intent, bool]:
    return one.intent, one.slots.get("what") == "remind_me"
