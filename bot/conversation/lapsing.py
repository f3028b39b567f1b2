"""A card or a question does not wait for ever."""

from bot.conversation import not_of_it, set_aside, waiting
from bot.conversation.router import Message
from bot.domain.refusal import ConfirmationExpired, ConfirmationLate
from bot.language.intents import Intent
from bot.store.pendings import Pending
from bot.store.work import Work

YES_OR_NO = frozenset({Intent.CONFIRM, Intent.CANCEL})


def not_lapsed(message: Message, work: Work) -> Pending | None:
    """What waits for this person. What lapsed is gone; who says yes or no to it all the same is told.

    Raises:
        ConfirmationExpired: a yes or a no to what waited too long.
    """
    pending = waiting.current(message, work)
    if pending is not None and pending.expires_at <= message.at:
        work.pending.drop(pending.address)
        kept = set_aside.keep(message, work, pending)
        if message.intent in YES_OR_NO and pending.shown:
            lapsed = (
                ConfirmationExpired if message.at - pending.asked_at >= waiting.LIFE else ConfirmationLate
            )
            raise lapsed(pending.shown, *[set_aside.HOW] * kept)
        return None
    if pending is not None and pending.shown and not_of_it.is_done(message, pending, work):
        work.pending.drop(pending.address)
        return None
    return pending
