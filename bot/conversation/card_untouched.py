"""A message that does nothing to the card, and would get one of its own, is another matter [decision 219]."""

from dataclasses import replace

from bot.chat import Reply
from bot.conversation import set_aside, waiting
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.change_by_change import facts_of
from bot.conversation.deciding import DECIDES
from bot.conversation.handling import Unwanted, together
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, tried
from bot.language.cards.afresh import without_its_no
from bot.language.context import how_it_went
from bot.language.intents import Intent, Reading
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

SHORT = 6
"""So few characters are no whole matter."""


def second_try(
    message: Message, card: Pending | None, goes_on: AsTheNextMessage, work: Work
) -> list[SecondTry]:
    if card is None or not card.shown or message.tap or message.address.chat or len(message.text) <= SHORT:
        return []
    shown = waiting.waits(card).readings
    if any(WORDS in one.slots and one.slots[WORDS] in message.text for one in shown):
        return []  # he has only said its words once more

    def is_needed(usual: Tried) -> bool:
        is_the_same = [facts_of(one.slots) for one in usual.waits] == [facts_of(one.slots) for one in shown]
        return is_the_same and not usual.wrote and how_it_went.shows_it_in_vain(usual.reply.text)

    def in_its_place() -> Reply:
        with work.savepoint(keep=False):
            work.pending.drop(card.address)
            set_aside.forget(message, work, set_aside.cards(message, work))
            alone = tried(message, lambda: goes_on(without_its_no(clean(message.text)), is_pieced=True), work)
        if (
            alone.is_poor
            or not how_it_went.is_only_a_card(alone.reply.text)
            or not _is_another(alone.waits, shown)
        ):
            raise Unwanted
        return together(replace(message, is_pieced=True), alone.waits, work)

    return [SecondTry(is_needed, in_its_place)]


def _is_another(told: tuple[Reading, ...], shown: tuple[Reading, ...]) -> bool:
    """Words that would change the card of a meeting look like the change of one on record, or like a leave."""
    kinds = {one.intent for one in shown}
    of_a_record = {Intent.AMEND, Intent.REVOKE, *(() if kinds == {Intent.NOTIFY} else (Intent.MOVE_MEETING,))}
    of_its_roll = {Intent.LEAVE, Intent.CHECK_IN} if Intent.LOG_MEETING in kinds else set()
    if any(one.intent in DECIDES | {Intent.VERIFY_ITEM} for one in told):
        return False  # of which request, only the scene would tell
    return all(one.intent not in kinds | of_a_record | of_its_roll for one in told)
