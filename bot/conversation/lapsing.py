"""A card or a question does not wait for ever; and who has taken its matter for done hears that it is not [decision 179]."""

from bot import wording
from bot.chat import Reply
from bot.conversation import not_of_it, set_aside, waiting
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.domain.refusal import ConfirmationExpired, ConfirmationLate
from bot.language.context.replies import quotes
from bot.language.intents import Intent, Reading
from bot.store.pendings import Pending
from bot.store.work import Work

YES_OR_NO = frozenset({Intent.CONFIRM, Intent.CANCEL})
_AHEAD = frozenset({Intent.LEAVE, Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})
_OF_THE_MOMENT = frozenset({Intent.NOTIFY, Intent.REVOKE, Intent.MUTE})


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


def unnoticed(message: Message, work: Work) -> Pending | None:
    """The card that has lapsed since he last wrote, where it would still be worth a yes."""
    card = None if message.address.chat else waiting.current(message, work)
    if card is None or card.expires_at > message.at or not set_aside.can_come_back(card, lapsed=True):
        return None
    is_wanted = not any(_is_over(one, message) for one in waiting.waits(card).readings)
    return card if is_wanted and not not_of_it.is_done(message, card, work) else None


def with_word_of(card: Pending, message: Message, reply: Reply, work: Work, *, wrote: bool) -> Reply:
    """Once. Not where the answer speaks of it, or he has said the matter anew."""
    if waiting.current(message, work) == card:
        work.pending.drop(card.address)
        set_aside.keep(message, work, card)
    kept = [one for one in set_aside.cards(message, work) if one.token == card.token]
    is_done_anew = wrote and any(one["intent"] == message.intent for one in card.readings)
    if not kept or is_done_anew or quotes(reply.text, card.shown):
        return reply
    when = wording.day(card.asked_at.date())
    word = f"另外，您{when}说的“{card.shown}”当时没有点确认，还没有登记。"
    if waiting.current(message, work) is not None:  # he hears how to get it back once that is settled
        set_aside.remind_later(message, work, kept[0], word + set_aside.HOW)
        return reply
    return joined([reply, Reply(word + set_aside.HOW)])


def _is_over(one: Reading, message: Message) -> bool:
    last = max(str(one.slots.get(name, "")) for name in ("date", "to"))
    if one.slots.get("what") == "remind_me":
        return last <= str(message.today)
    return one.intent in _OF_THE_MOMENT or (one.intent in _AHEAD and last < str(message.today))
