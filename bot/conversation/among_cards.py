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
from bot.language.context.among_cards import Unconfirmed, points_back, sorted_out
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work


def answered(message: Message, pending: Pending | None, work: Work) -> Reply | None:
    """None where the words are of no card that has been pushed aside."""
    aside = set_aside.pushed_lately(message, work) if _is_typed_to_us(message) else []
    waits = pending if pending is not None and pending.shown else None
    wanted, unwanted = _sorted(message, aside, waits) if aside else ([], [])
    if all(one is waits for one in (*wanted, *unwanted)):
        return None
    return _sorted_out(message, pending, wanted, unwanted, work)


def come_back_to(message: Message, card: Pending, work: Work) -> Reply | None:
    """刚才那个通知还是发吧, after other answers: the card that still waits is shown where he is now."""
    may_be = card.shown and _is_typed_to_us(message) and points_back(clean(message.text))
    wanted, _ = _sorted(message, [], card) if may_be and _has_gone_on(message, card, work) else ([], [])
    return _sorted_out(message, card, wanted, [], work) if wanted else None


def _is_typed_to_us(message: Message) -> bool:
    return message.tap is None and not message.address.chat and bool(message.text)


def _sorted(
    message: Message, aside: Sequence[Pending], waits: Pending | None
) -> tuple[list[Pending], list[Pending]]:
    """Those that are wanted, and those that are not."""
    cards = [*aside, waits] if waits is not None else aside
    said = message.reader.marked(message.text, message.sender, message.at)
    shown = [Unconfirmed(one.shown, waiting.waits(one).readings) for one in cards]
    told = sorted_out(said, shown, last_waits=waits is not None)
    if told is None:
        return [], []
    return [cards[at] for at in sorted(told.wanted)], [cards[at] for at in sorted(told.unwanted)]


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
