"""催一下没补学的，住院的李婧就算了: who is let off at the end gets no reminder, and the others do [decision 267]."""

from functools import partial

from bot.conversation.handling import together
from bot.conversation.reminder_changed import is_a_reminder
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.language.context import how_it_went
from bot.language.context.described.let_off import MAY_LET_OFF, let_off
from bot.language.exactly.addressees import BUT
from bot.language.intents import PartSaid, Reading, Understanding
from bot.store.work import Work


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    if not message.sender.offices or not MAY_LET_OFF.search(typed):
        return None
    names, order = let_off(message.reader.marked(typed, message.sender, message.at))
    return partial(_instead, message, names, order, work) if names else None


def _instead(message: Message, names: list[str], order: str, work: Work, usual: Tried) -> Instead | None:
    """Where the usual card would remind one of them."""
    if len(usual.waits) != 1 or not how_it_went.is_only_a_card(usual.reply.text):
        return None
    (shown,) = usual.waits
    if not is_a_reminder(shown) or set(names).isdisjoint(shown.slots.get("names", ())):
        return None
    meant = Reading(
        shown.intent, {name: one for name, one in shown.slots.items() if name != "names"} | {BUT: names}
    )
    return partial(together, message.about(PartSaid(order, Understanding((meant,)))), [meant], work)
