"""两个都要: the cards that others have pushed aside, and the one that waits, are sorted out in one message [decision 106].

Nothing is written by it. What is wanted is shown once more, on one card.
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby

from bot.chat import Reply
from bot.conversation import set_aside, waiting
from bot.conversation.calling_back import to_be_shown
from bot.conversation.handling import together
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.settled import what_comes_of_it
from bot.language.context.among_cards import Unconfirmed, points_back, sorted_out
from bot.language.context.readdressing import readdressed
from bot.language.intents import SAID, Reading, Settled, Settles, Understanding, Waiting
from bot.language.marking.said import Said
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work


def answered(message: Message, pending: Pending | None, work: Work) -> Reply | None:
    """None where the words are of no card that has been pushed aside."""
    waits = pending if pending is not None and pending.shown else None
    aside = set_aside.pushed_lately(message, waits, work) if _is_typed_to_us(message) else []
    aside = [
        one for one in aside if one.question or waits is None
    ]  # one that he was reminded of he has let go
    wanted, unwanted = _sorted(message, aside, waits) if aside else ([], [])
    if all(one is waits for one in (*wanted, *unwanted)):
        return _on_one_card(message, waits, work) if waits is not None and _is_typed_to_us(message) else None
    return shown_once_more(message, pending, wanted, unwanted, work)


def come_back_to(message: Message, card: Pending, work: Work) -> Reply | None:
    """刚才那个通知还是发吧, after other answers: the card that still waits is shown where he is now."""
    may_be = card.shown and _is_typed_to_us(message) and points_back(clean(message.text))
    wanted, _ = _sorted(message, [], card) if may_be and has_gone_on(message, card, work) else ([], [])
    return shown_once_more(message, card, wanted, [], work) if wanted else None


def _on_one_card(message: Message, card: Pending, work: Work) -> Reply | None:
    """What several messages have brought onto one card is dropped, or put right, message by message."""
    parts = [
        tuple(some) for _, some in groupby(waiting.waits(card).readings, lambda one: one.slots.get(SAID))
    ]
    if len({part[0].intent for part in parts}) < 2 or any("item" in part[0].slots for part in parts):
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    told = sorted_out(said, [Unconfirmed("", part) for part in parts], last_waits=True)
    if told is not None and told.unwanted:
        now = [part for at, part in enumerate(parts) if at not in told.unwanted]
    else:
        now = _with_one_changed(message, said, parts)
    if not now:
        return None
    settled = Settled(Settles.AMEND, tuple(one for part in now for one in part))
    return what_comes_of_it(message, Understanding((message.reading,)), card, settled, work)


def _with_one_changed(
    message: Message, said: Said, parts: Sequence[tuple[Reading, ...]]
) -> list[tuple[Reading, ...]]:
    """The meeting that is named; else the last that the words change."""
    named = [
        at
        for at, part in enumerate(parts)
        if said.event_code() and part[0].slots.get("event") == said.event_code()
    ]
    for at in named or reversed(range(len(parts))):
        if len(parts[at]) == 1 and (notice := readdressed(said, parts[at][0])):
            return [*parts[:at], (notice,), *parts[at + 1 :]]
        one = message.reader.settle(message.text, message.sender, message.at, Waiting(parts[at]))
        is_changed = one.how is Settles.AMEND and one.asked is None and one.readings != parts[at]
        if is_changed and (named or said.event() is None):
            return [*parts[:at], one.readings, *parts[at + 1 :]]
    return []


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


def shown_once_more(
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


def has_gone_on(message: Message, card: Pending, work: Work) -> bool:
    """He has had another answer since."""
    last = work.inbox.last_answer(str(message.address), card.asked_at)
    return last is not None and not (last[0].card is not None and card.token in last[0].card.task_id)
