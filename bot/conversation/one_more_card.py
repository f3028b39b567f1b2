"""周二也开了; 下午4点也提醒下: what he tells of as one more takes nothing from the card that waits [decision 209]."""

from dataclasses import replace

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.language.cards.the_next_one import says_one_more
from bot.language.context import how_it_went
from bot.language.intents import Intent, Reading
from bot.store.pendings import Pending
from bot.store.work import Work

_WHEN = {
    Intent.LOG_MEETING: ("date",),
    Intent.PLAN_MEETING: ("date",),
    Intent.LOG_ACTIVITY: ("date",),
    Intent.LOG_DUES: ("month",),
    Intent.NOTIFY: ("date", "time"),
    **dict.fromkeys((Intent.VERIFY_ITEM, Intent.SUBMIT_ITEM, Intent.ACKNOWLEDGE_ITEM), ("item",)),
}
"""What tells two of a kind apart."""


def second_try(message: Message, waits: Pending | None, work: Work) -> list[SecondTry]:
    """Where the usual answer has moved the card to that time, it shows both."""
    card = waiting.waits(waits).readings if waits is not None and waits.shown and message.tap is None else ()
    if len(card) != 1 or card[0].intent not in _WHEN:
        return []
    if not says_one_more(message.reader.marked(message.text, message.sender, message.at)):
        return []
    moved: list[Reading] = []

    def is_needed(usual: Tried) -> bool:
        is_silent = not usual.wrote and not how_it_went.takes_the_place_of_another(usual.reply.text)
        moved[:] = usual.waits if is_silent and how_it_went.is_a_card(usual.reply.text) else ()
        return len(moved) == 1 and _is_at_another_time(card[0], moved[0])

    def both() -> Reply:
        work.pending.drop(str(message.address))
        return together(replace(message, is_pieced=True), [*card, *moved], work)

    return [SecondTry(is_needed, both)]


def _is_at_another_time(one: Reading, other: Reading) -> bool:
    is_alike = (one.intent, one.slots.get("what")) == (other.intent, other.slots.get("what"))
    is_a_notice = one.intent is Intent.NOTIFY and one.slots.get("what") != "remind_me"
    differs = any(one.slots.get(name) != other.slots.get(name) for name in _WHEN[one.intent])
    return is_alike and not is_a_notice and differs
