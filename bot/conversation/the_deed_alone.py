"""A deed is heard without what is only said to us around it, where it is the same deed without [decision 228]."""

from dataclasses import replace

from bot.conversation.hearing import Heard, Listener, is_typed_to_us
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.language.text.to_the_clerk import (
    without_its_close,
    without_its_opening,
    without_talk_before,
    without_talk_behind,
)
from bot.store.work import Work

_MAY_BE_IN_IT = ("event", "date", "from", "to", "reason")
"""补录 tells that it has been; 我在开庭，不方便打字 may be why he cannot come."""
_WITHOUT_FREE_WORDS = frozenset({Intent.CHECK_IN, Intent.LEAVE, Intent.VERIFY_ITEM, Intent.LOG_DUES})
"""Nothing of such talk gets into these, so it is not worth a card."""


def the_deed_alone(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Where it is only a guess that a clause is such talk, the deed is shown first.

    Beside a card 记一下 may tell that another matter is meant; and what follows words for others may be for them.
    """
    incoming, whole = heard.incoming, heard.sense.understanding
    if heard.speaker is None or incoming.quoted or not is_typed_to_us(incoming, whole):
        return heard
    typed, is_for_others = clean(heard.text), any(WORDS in one.slots for one in whole.readings)
    surely = without_its_opening(typed if is_for_others else without_its_close(typed))
    words = surely
    if not {one.intent for one in whole.readings} <= _WITHOUT_FREE_WORDS:
        words = without_talk_before(surely if is_for_others else without_talk_behind(surely))
    if words == typed or work.pending.get(str(incoming.address)):
        return heard
    alone = listener.hear(replace(incoming, text=words), heard.roster)
    is_the_same = _is_the_same(alone.sense.understanding, whole)
    return alone._replace(is_pieced=words != surely) if is_the_same else heard


def _is_the_same(alone: Understanding, whole: Understanding) -> bool:
    are_deeds = all(one.intent in WRITES for one in alone.readings)
    is_as_plain = alone.asked is None or alone.asked == whole.asked
    return are_deeds and is_as_plain and _facts(alone) == _facts(whole)


def _facts(read: Understanding) -> set[tuple[object, ...]]:
    return {(one.intent, *(str(one.slots.get(name)) for name in _MAY_BE_IN_IT)) for one in read.readings}
