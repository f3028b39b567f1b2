"""两个都要: the cards that others have pushed aside, and the one that waits, are sorted out in one message [decision 106].

Nothing is written by it. What is wanted is shown once more, on one card.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.chat import Reply
from bot.conversation import set_aside, waiting
from bot.conversation.calling_back import to_be_shown
from bot.conversation.handling import together
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.language.context.among_cards import Unconfirmed, sorted_out
from bot.language.intents import Settles
from bot.store.pendings import Pending
from bot.store.work import Work


def answered(message: Message, pending: Pending | None, work: Work) -> Reply | None:
    """None where the words are of something else, or are a plain answer to the card that waits."""
    if message.tap is not None or message.address.chat or not message.text:
        return None
    waits = [pending] if pending is not None and pending.shown else []
    aside = set_aside.pushed_lately(message, work)
    if not aside and not (waits and _has_gone_on(message, waits[0], work)):
        return None
    cards = [*aside, *waits]
    said = message.reader.marked(message.text, message.sender, message.at)
    shown = [Unconfirmed(one.shown, waiting.waits(one).readings) for one in cards]
    told = sorted_out(said, shown, last_waits=bool(waits))
    if told is None:
        return None
    wanted, unwanted = ([cards[at] for at in sorted(some)] for some in (told.wanted, told.unwanted))
    if [*wanted, *unwanted] == waits and (
        unwanted or not _has_gone_on(message, waits[0], work) or _is_settled(message, waits[0])
    ):
        return None
    return _sorted_out(message, pending, wanted, unwanted, work)


def _sorted_out(
    message: Message,
    pending: Pending | None,
    wanted: Sequence[Pending],
    unwanted: Sequence[Pending],
    work: Work,
) -> Reply:
    with work.savepoint():
        set_aside.forget(message, work, [*wanted, *unwanted])
        is_dealt_with = pending in (*wanted, *unwanted)
        if pending is not None and is_dealt_with:
            work.pending.drop(pending.address)
        dropped = [Reply(waiting.dropped(one)) for one in unwanted]
        if not wanted:
            still = (
                [Reply(waiting.keeps_waiting(pending))] if pending is not None and not is_dealt_with else []
            )
            return set_aside.with_reminder(message, joined([*dropped, *still]), work)
        readings = [to_be_shown(one) for card in wanted for one in waiting.waits(card).readings]
        again = replace(message, intent=readings[0].intent, slots=readings[0].slots)
        return joined([*dropped, set_aside.once_more(message, together(again, readings, work))])


def _has_gone_on(message: Message, card: Pending, work: Work) -> bool:
    """He has had another answer since."""
    last = work.inbox.last_answer(str(message.address), card.asked_at)
    return last is not None and not (last[0].card is not None and card.token in last[0].card.task_id)


def _is_settled(message: Message, card: Pending) -> bool:
    how = message.reader.settle(message.text, message.sender, message.at, waiting.waits(card)).how
    return how in (Settles.CONFIRM, Settles.CANCEL)
