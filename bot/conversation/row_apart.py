"""What is said of one matter on a card does to it what it would do to a card with nothing else on it [decision 219, 241]."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial

from bot.chat import Reply
from bot.conversation import last_exchange, waiting
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.change_by_change import facts_of
from bot.conversation.for_others import shown_first
from bot.conversation.handling import Unwanted, together
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.conversation.rows_written import NONE, just_written, taken_back
from bot.conversation.second_try import Tried, tried
from bot.conversation.yes_by_name import as_shown
from bot.language.cards.several.each_row import OfARow, RowFate, of_each_row
from bot.language.cards.several.on_a_row import PROBLEMS
from bot.language.cards.shown import Shown
from bot.language.context import how_it_went
from bot.language.intents import Intent, Reading
from bot.language.slots.nudging import WORDS
from bot.store.work import Work


def answered(
    message: Message, goes_on: AsTheNextMessage, work: Work, *, is_plain: bool, may_write: bool
) -> Reply | None:
    """All that comes of it is the card once more. None unless every matter that he would change is changed.

    Args:
        is_plain: it is plainly a matter of its own, unless a card waits.

    Raises:
        MustWrite: it speaks of rows, and seemed only to ask.
    """
    if not message.is_typed_in_private or message.intent is Intent.REFUSE_SECRET:
        return None
    written, waits = _before_him(message, work, is_plain=is_plain)
    shown = Shown([*written.readings, *waits.readings], [*written.lines, *waits.lines], is_in_sight=True)
    if not shown.readings or not (shown.readings[1:] or shown.readings[0].intent in PROBLEMS):
        return None
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    told = of_each_row(marked(message.text), shown, marked)
    may_be_news = any(told[at].clauses for at in written.rows) if told else False
    if not told or may_be_news:
        return None
    if not may_write:
        raise MustWrite
    reply = RowApart(message, goes_on, work).with_each(shown.readings, told, len(written.readings))
    if reply is not None:
        last_exchange.remember(message, reply, work)
    return reply


def _before_him(message: Message, work: Work, *, is_plain: bool) -> tuple[Shown, Shown]:
    """What the last answer has written, and its card. Neither, where something else waits."""
    card = waiting.current(message, work)
    if card is None:
        return NONE if is_plain else just_written(message, work), NONE
    shown = as_shown(card, work) if card.shown and message.at - card.asked_at <= waiting.JUST else None
    return (just_written(message, work), shown) if shown and shown.is_in_sight else (NONE, NONE)


@dataclass(frozen=True, slots=True)
class RowApart:
    message: Message
    goes_on: AsTheNextMessage
    work: Work

    def with_each(self, rows: Sequence[Reading], told: Mapping[int, OfARow], written: int) -> Reply | None:
        """The first so many are `written`: they come onto the card only where they change or go."""
        gone = [rows[at] for at in range(written) if told[at].fate is RowFate.GOES]
        shown = [at for at in range(len(rows)) if at >= written or told[at].fate is RowFate.CHANGES]
        with suppress(Unwanted), self.work.savepoint():
            now = [*(one for at in shown for one in self._after(rows[at], told[at])), *taken_back(gone)]
            if not now:
                raise Unwanted
            return self._showing(now).reply
        return None

    def _after(self, row: Reading, told: OfARow) -> list[Reading]:
        """Its clauses as one message, or one by one: whichever changes more."""
        if told.fate is not RowFate.CHANGES:
            return [] if told.fate is RowFate.GOES else [row]
        ways = dict.fromkeys([("，".join(told.clauses),), told.clauses] if told.clauses else [()])
        tries = (self._changed(row, [*told.orders, *messages]) for messages in ways)
        now = max(tries, key=partial(_differences, row))
        if not _differences(row, now):
            raise Unwanted
        return [now]

    def _changed(self, row: Reading, messages: Sequence[str]) -> Reading:
        with suppress(Unwanted), self.work.savepoint(keep=False):
            self._showing([row])
            for words in messages:
                row = self._said_to(row, words)
        return row

    def _said_to(self, row: Reading, words: str) -> Reading:
        is_dictated = WORDS in row.slots and words.startswith(("写", "说", "就写", "就说"))
        with suppress(Unwanted), self.work.savepoint():
            said = partial(self.goes_on, "内容" * is_dictated + words, is_pieced=True)
            now = tried(self.message, said, self.work)
            is_another = how_it_went.takes_the_place_of_another(now.reply.text)
            if now.wrote or now.is_poor or is_another or [one.intent for one in now.waits] != [row.intent]:
                raise Unwanted
            return now.waits[0]
        return row

    def _showing(self, rows: Sequence[Reading]) -> Tried:
        self.work.pending.drop(str(self.message.address))
        answer = replace(self.message, answers=True, is_pieced=True)
        card = tried(self.message, partial(together, answer, [*map(shown_first, rows)], self.work), self.work)
        if card.wrote or len(card.waits) != len(rows) or not how_it_went.is_a_card(card.reply.text):
            raise Unwanted
        return card


def _differences(was: Reading, now: Reading) -> int:
    old, new = facts_of(was.slots), facts_of(now.slots)
    return sum(old.get(name) != new.get(name) for name in {*old, *new})
