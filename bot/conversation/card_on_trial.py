"""What some words would do to the card that is before him; nothing of it stays [decision 221]."""

from dataclasses import dataclass
from functools import partial

from bot.conversation import waiting
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.change_by_change import facts_of
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.conversation.yes_by_name import YES, as_shown
from bot.language.cards.leaves_it import how_much_it_leaves_it
from bot.language.cards.shown import Shown
from bot.language.context import how_it_went
from bot.language.marking.said import Said
from bot.store.pendings import Pending
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class CardOnTrial:
    message: Message
    card: Pending
    shown: Shown
    goes_on: AsTheNextMessage
    work: Work

    def marked(self, words: str) -> Said:
        return self.message.reader.marked(words, self.message.sender, self.message.at)

    def how_much_it_is_left(self, words: str) -> float:
        alone = self.message.reader.read(words, self.message.sender, self.message.at)
        return how_much_it_leaves_it(self.marked(words), alone, waiting.waits(self.card))

    def as_a_yes(self, words: str) -> Tried | None:
        """What they do, where that is what the card's own word does."""
        found = self._after(words, is_pieced=False)
        is_one = not found.waits and found.reply.text == self._after(YES, is_pieced=False).reply.text
        return found if is_one else None

    def as_a_change(self, words: str) -> Tried | None:
        """What they do, where that is the same card with something else on it."""
        now = self._after(words, is_pieced=True)
        is_its_card = how_it_went.is_only_a_card(now.reply.text) and not self.is_replaced(now)
        is_of_its_kind = {one.intent for one in now.waits} == {one.intent for one in self.shown.readings}
        return now if is_its_card and is_of_its_kind and not now.wrote and not self.stands(now) else None

    def stands(self, now: Tried) -> bool:
        """It waits, with all that can be seen on it: 对，17个人 changes nothing."""
        if now.wrote or len(now.waits) != len(self.shown.readings):
            return False
        looks_so = how_it_went.rows_of_a_card(now.reply.text)[: len(now.waits)] == list(self.shown.lines)
        looks_so = looks_so and "note" not in self.changed(now)  # a reason stands in a line of its own
        is_of_its_kind = [one.intent for one in now.waits] == [one.intent for one in self.shown.readings]
        return looks_so or (is_of_its_kind and not self.changed(now))

    def is_replaced(self, now: Tried) -> bool:
        return waiting.has_replaced(self.card, now.reply)

    def changed(self, now: Tried) -> set[str]:
        """The slots."""
        return {
            name
            for old, new in zip(self.shown.readings, now.waits, strict=False)
            for name in facts_of({**old.slots, **new.slots})
            if old.slots.get(name) != new.slots.get(name)
        }

    def _after(self, words: str, *, is_pieced: bool) -> Tried:
        with self.work.savepoint(keep=False):
            return tried(self.message, partial(self.goes_on, words, is_pieced=is_pieced), self.work)


def on_trial(
    message: Message, card: Pending | None, goes_on: AsTheNextMessage, work: Work
) -> CardOnTrial | None:
    """None unless it was shown just now, as the last thing, and he has typed a message of his own."""
    is_typed = not (message.tap or message.quoted or message.address.chat or message.is_pieced)
    if card is None or not is_typed or message.at - card.asked_at > waiting.JUST:
        return None
    shown = as_shown(card, work)
    return CardOnTrial(message, card, shown, goes_on, work) if shown and shown.is_in_sight else None
