"""理由是…: why he returns, refuses or wants more time, told in a message of its own [decision 215].

It goes onto the card that waits, answers the question for it, or is passed on to whose leave has just been refused.
"""

from collections.abc import Iterator
from functools import partial

from bot.conversation import waiting
from bot.conversation.in_a_few_words import card_in_view, has_acted, on_a_card
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.spoken_of import shown_last
from bot.conversation.while_asked import is_a_fresh_question
from bot.language.cards.reason_told import may_be_the_reason, told_as_a_reason
from bot.language.context.how_it_went import whose_leave_is_refused
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import Intent, Reading
from bot.language.marking.said import reading
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

_HAVE_ONE = frozenset({Intent.RETURN_ITEM, Intent.OBJECT_ITEM, Intent.EXTEND_ITEM})


def second_try(message: Message, waits: Pending | None, work: Work) -> Iterator[SecondTry]:
    by, words = message.sender, clean(message.text)
    if not message.is_typed_in_private or not (by.offices or by.roles):
        return
    is_asked_for = waits is not None and waits.fills == "note" and is_a_fresh_question(waits, message.at)
    why = told_as_a_reason(words) or (may_be_the_reason(words) if is_asked_for else "")
    if not why:
        return
    deeds: tuple[Reading, ...]
    if waits is None:
        deeds, whose = (), whose_leave_is_refused(shown_last(message, work))
    else:
        deeds = waiting.waits(waits).readings if is_asked_for else card_in_view(message, waits, work)
        whose = deeds[0].slots.get("name", "") if [one.intent for one in deeds] == [Intent.REFUSE] else ""
    if whose:
        told = reading(Intent.NOTIFY, names=[whose], **{TO: PASSED_ON, WORDS: f"请假没有批：{why}"})
        yield SecondTry(
            lambda usual: not usual.wrote, partial(on_a_card, message, [*deeds, told], work), _is_a_card
        )
    elif len(deeds) == 1 and deeds[0].intent in _HAVE_ONE:
        with_it = Reading(deeds[0].intent, {**deeds[0].slots, "note": why})
        yield SecondTry(lambda usual: usual.is_poor, partial(on_a_card, message, [with_it], work), _is_a_card)


def _is_a_card(found: Tried) -> bool:
    return has_acted(found) and not found.wrote
