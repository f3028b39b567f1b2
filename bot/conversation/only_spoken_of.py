"""Whatever reader and scene make of a message: a deed that is only spoken of is neither done nor shown [decision 213]."""

from collections.abc import Callable
from datetime import timedelta
from functools import partial
from typing import Protocol

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.in_a_few_words import has_acted
from bot.conversation.leave_again import REPLACES
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.language.context.asked_along import Halves
from bot.language.context.progress import PROGRESS
from bot.language.intents import WRITES, Intent, Reading
from bot.language.weighed import earnest
from bot.store.work import Work

NOTHING_DONE = Reply("明白，这句话没有登记，也没有办。真要办的话，请只说要办的那一句。")
JUST_BEFORE = timedelta(minutes=3)
_ARE_WEIGHED = frozenset(
    {
        Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM, Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM,
        Intent.PLAN_ITEM, Intent.LEAVE, Intent.MAKE_UP, Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LOG_ACTIVITY, Intent.LOG_DUES,
        Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING, Intent.CHECK_IN,
    }
)  # fmt: skip
"""Words for others, a fault and a correction may be about anything."""
_HIS_DOINGS, OF_HIS_DOINGS = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LOG_ACTIVITY}), 0.65
"""They are told with chatter, and a card too many costs less than one that is withheld."""


class WholeTurn(Protocol):
    """Of what `is_pieced` nothing is written without a card."""

    def __call__(self, *, is_pieced: bool) -> Reply: ...


def unless_it_is(message: Message, halves: Halves | None, answer: WholeTurn, work: Work) -> Reply:
    """In doubt it is shown first. What is said to a card, or as the unit has taught it, is not weighed here."""
    reader, text = message.reader, message.text
    told = halves.told if halves is not None and halves.is_of_something_else else text
    weight = earnest.how_much_only_spoken_of(reader.whole(told, message.sender, message.at))
    is_typed = message.tap is None and message.attachment is None and not message.quoted
    if weight <= earnest.PERHAPS or not is_typed or waiting.current(message, work) is not None:
        return answer(is_pieced=False)
    usual = _on_trial(message, partial(answer, is_pieced=False), work)
    shown = _on_trial(message, partial(answer, is_pieced=True), work) if usual.wrote else usual
    deeds = [one for one in shown.waits if one.intent in WRITES]
    if not deeds or not all(map(_is_weighed, deeds)) or reader.was_taught(text, message.sender, message.at):
        return answer(is_pieced=False)
    may_go_on = work.inbox.last_answer(str(message.address), message.at - JUST_BEFORE) is not None
    needs_more = may_go_on or not has_acted(usual)
    enough = OF_HIS_DOINGS if all(one.intent in _HIS_DOINGS for one in deeds) else earnest.SURELY
    is_sure = weight > (earnest.BEYOND_DOUBT if needs_more else enough)
    return NOTHING_DONE if is_sure else answer(is_pieced=usual.wrote)


def _on_trial(message: Message, answer: Callable[[], Reply], work: Work) -> Tried:
    with work.savepoint(keep=False):
        return tried(message, answer, work)


def _is_weighed(deed: Reading) -> bool:
    return deed.intent in _ARE_WEIGHED and REPLACES not in deed.slots and deed.slots.get("what") != PROGRESS
