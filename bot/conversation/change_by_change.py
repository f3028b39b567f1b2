"""Several corrections in one message do to a card what they do one after the other [decision 189]."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.for_others import shown_first
from bot.conversation.handling import Unwanted, together
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.conversation.spoken_of import shown_last
from bot.language.cards.several_changes import Changes, changes_in
from bot.language.context.replies import proposes
from bot.language.intents import SAID, SHOWN_FIRST, Reading, Slots, Values
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work

_NO_FACTS = frozenset({SAID, SHOWN_FIRST, "seen"})
_HANG_TOGETHER = (
    {"due", "present", "leave", "absent", "late", "unpaid"},
    {"names", "people", "count", "everybody"},
    {"days", "due_on"},
)
"""They are taken from one reading, all of them."""


@dataclass(frozen=True, slots=True)
class ChangeByChange:
    """All that comes of it is the card once more."""

    message: Message
    card: Pending
    goes_on: AsTheNextMessage
    work: Work

    def answered(self, usual: Callable[[], Reply]) -> Reply:
        changes = self._changes()
        if changes is None:
            return usual()
        now, has_all = self._one_by_one(changes)
        if now == self._shown:
            return usual()
        with suppress(Unwanted), self.work.savepoint():
            whole = tried(self.message, usual, self.work)
            better = self._better(whole, now, changes, has_all=has_all)
            if better is None:
                return whole.reply
            raise Unwanted
        with suppress(Unwanted), self.work.savepoint():
            return self._card_of(partial(self._with, better or now)).reply
        return usual()

    @property
    def _matter(self) -> Reading:
        return waiting.waits(self.card).readings[0]

    @property
    def _shown(self) -> Values:
        return facts_of(self._matter.slots)

    def _changes(self) -> Changes | None:
        message, card = self.message, self.card
        if not may_be_changed(message, card):
            return None
        changes = changes_in(message.reader.marked(message.text, message.sender, message.at), self._matter)
        return changes if changes and is_before_him(message, card, self.work) else None

    def _one_by_one(self, changes: Changes) -> tuple[Values, bool]:
        """The facts after them, and whether every word went into these."""
        now, has_all = self._shown, changes.is_all
        with self.work.savepoint(keep=False):
            for words in changes.each:
                before = now
                with suppress(Unwanted), self.work.savepoint():
                    now = facts_of(self._card_of(partial(self.goes_on, words, is_pieced=True)).waits[0].slots)
                has_all = has_all and now != before
        return now, has_all

    def _better(self, whole: Tried, now: Values, changes: Changes, *, has_all: bool) -> Values | None:
        """Than what the message as a whole has led to; None where that stands."""
        if not self._is_the_same_matter(whole):
            is_one_more = any(one.intent is self._matter.intent for one in whole.waits)
            return now if has_all and (changes.is_outright or not is_one_more) else None
        as_a_whole = facts_of(whole.waits[0].slots)
        if not has_all:
            is_a_card = whole.reply.text.startswith(("【请确认】", waiting.unchanged(self.card)))
            is_ignored = changes.each[1:] and whole.reply.text == waiting.keeps_waiting(self.card)
            if not is_a_card and not is_ignored:
                return None  # it has been answered, refused or asked about
            now = _laid_over(as_a_whole, self._shown, now)
        return None if now == as_a_whole else now

    def _is_the_same_matter(self, found: Tried) -> bool:
        return (
            not found.wrote
            and [one.intent for one in found.waits] == [self._matter.intent]
            and not waiting.has_replaced(self.card, found.reply)
        )

    def _card_of(self, answer: Callable[[], Reply]) -> Tried:
        found = tried(self.message, answer, self.work)
        if not self._is_the_same_matter(found) or not proposes(found.reply.text):
            raise Unwanted
        return found

    def _with(self, facts: Slots) -> Reply:
        self.work.pending.drop(self.card.address)
        kept = {name: one for name, one in self._matter.slots.items() if name in _NO_FACTS}
        now = shown_first(Reading(self._matter.intent, {**kept, **facts}))
        return together(replace(self.message, answers=True), [now], self.work)


def may_be_changed(message: Message, card: Pending) -> bool:
    """It is of one matter, was shown just now, and he has typed something."""
    is_fresh = message.at - card.asked_at <= waiting.JUST
    return bool(card.shown) and not card.readings[1:] and not message.tap and is_fresh


def is_before_him(message: Message, card: Pending, work: Work) -> bool:
    """The last answer was the card, or a word that it still waits."""
    last = shown_last(message, work)
    return proposes(last) or f"“{card.shown}”" in last


def facts_of(slots: Slots) -> Values:
    return {name: one for name, one in slots.items() if name not in _NO_FACTS}


def _laid_over(whole: Values, shown: Values, now: Values) -> Values:
    """What the corrections have changed is as they say, the rest as the whole message has it.

    The words of a notice hold many facts: another of them may have been changed there.
    """
    changed = {name for name in {*shown, *now} if shown.get(name) != now.get(name)}
    changed = changed.union(*(group for group in _HANG_TOGETHER if group & changed))
    changed -= {WORDS} if whole.get(WORDS) != shown.get(WORDS) else set()
    rest = {name: one for name, one in whole.items() if name not in changed}
    return rest | {name: one for name, one in now.items() if name in changed}
