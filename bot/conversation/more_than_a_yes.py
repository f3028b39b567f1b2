"""Behind a yes an objection is not lost, and a remark does not undo it; nor does a remark alone change the card [decision 221]."""

from dataclasses import dataclass
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.change_by_change import facts_of
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, tried
from bot.conversation.yes_by_name import YES, as_shown
from bot.language.cards import behind_a_yes
from bot.language.cards.leaves_it import HARDLY, SURELY, how_much_it_leaves_it
from bot.language.cards.shown import Shown
from bot.language.context import how_it_went
from bot.language.intents import Intent
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

NOT_YET = "您后面这句我没有看出要改哪里，所以还没有办。"
_TAKE_ANY_WORDS = frozenset({WORDS, "note", "text", "topic"})
_TIMES = frozenset({"date", "to", "time", "minutes", "due_on", "until", "month"})


def second_tries(
    message: Message, card: Pending | None, goes_on: AsTheNextMessage, work: Work
) -> list[SecondTry]:
    """Of a card that is before him."""
    is_typed = not (message.tap or message.quoted or message.address.chat or message.is_pieced)
    is_fresh = card is not None and message.at - card.asked_at <= waiting.JUST
    shown = as_shown(card, work) if card is not None and is_typed and is_fresh else None
    if card is None or shown is None or not shown.is_in_sight:
        return []
    return _ToACard(message, card, shown, goes_on, work).second_tries()


@dataclass(frozen=True, slots=True)
class _ToACard:
    message: Message
    card: Pending
    shown: Shown
    goes_on: AsTheNextMessage
    work: Work

    def second_tries(self) -> list[SecondTry]:
        """Words that would change the card are never written over: at most it stands."""
        yes, rest = behind_a_yes.yes_and_rest(clean(self.message.text))
        if not rest:
            return []
        leaves_it = self._how_much_it_leaves_it(rest)
        may_stand = leaves_it >= SURELY and behind_a_yes.may_be_a_remark(rest)
        stands = [SecondTry(self._has_taken_a_value, self._still_waits, _in_any_case)] * may_stand
        agreed = self._as_a_yes(yes) if yes else None
        if agreed is None:
            return stands
        if leaves_it < SURELY:
            last = behind_a_yes.last_clause(rest)
            ends_with_a_yes = len(last) <= behind_a_yes.LONGEST_YES and self._as_a_yes(last) is not None
            behind = behind_a_yes.as_if_alone(rest)
            return (
                []
                if ends_with_a_yes
                else self._with_what_is_behind(behind, agreed, objects=leaves_it <= HARDLY)
            )
        whole = self.message.reader.marked(self.message.text, self.message.sender, self.message.at)
        counts = SecondTry(self._stands, partial(self.goes_on, YES, is_pieced=False), _in_any_case)
        return [counts] * behind_a_yes.may_count(whole, waiting.waits(self.card)) + stands

    def _as_a_yes(self, words: str) -> Tried | None:
        """What they do, where that is what the card's own word does."""
        found = self._on_trial(words, is_pieced=False)
        is_one = not found.waits and found.reply.text == self._on_trial(YES, is_pieced=False).reply.text
        return found if is_one else None

    def _with_what_is_behind(self, rest: str, agreed: Tried, *, objects: bool) -> list[SecondTry]:
        """Where the message does no more than its yes alone, does nothing, or pushes the card aside."""

        def is_a_mere_yes(usual: Tried) -> bool:
            before, done, more = usual.reply.text.partition(agreed.reply.text)
            return bool(done) and not before and (not more or (objects and how_it_went.finds_nothing(more)))

        def has_lost_it(usual: Tried) -> bool:
            return is_a_mere_yes(usual) or self._stands(usual) or waiting.has_replaced(self.card, usual.reply)

        if rest and self._changes_it(rest, objects=objects):
            return [SecondTry(has_lost_it, partial(self.goes_on, rest, is_pieced=True))]
        held = SecondTry(is_a_mere_yes, partial(self._still_waits, NOT_YET), _in_any_case)
        return [held] * (objects and behind_a_yes.tells_or_plans(waiting.waits(self.card)))

    def _how_much_it_leaves_it(self, words: str) -> float:
        reader, by, at = self.message.reader, self.message.sender, self.message.at
        said = reader.marked(words, by, at)
        if behind_a_yes.is_only_a_time(said) and self._changes_it(words, objects=True):
            return HARDLY
        return how_much_it_leaves_it(said, reader.read(words, by, at), waiting.waits(self.card))

    def _on_trial(self, words: str, *, is_pieced: bool) -> Tried:
        with self.work.savepoint(keep=False):
            return tried(self.message, partial(self.goes_on, words, is_pieced=is_pieced), self.work)

    def _still_waits(self, lead: str = "") -> Reply:
        return Reply(lead + waiting.keeps_waiting(self.card))

    def _stands(self, now: Tried) -> bool:
        """It waits, with all that can be seen on it: 对，17个人 changes nothing."""
        is_the_same = [facts_of(one.slots) for one in now.waits] == [
            facts_of(one.slots) for one in self.shown.readings
        ]
        looks_so = len(now.waits) == len(self.shown.lines) and all(
            line in now.reply.text.splitlines() or f"】{line}\n" in now.reply.text
            for line in self.shown.lines
        )
        return not now.wrote and (is_the_same or looks_so)

    def _is_touched(self, usual: Tried) -> bool:
        return not usual.wrote and not self._stands(usual)

    def _has_taken_a_value(self, usual: Tried) -> bool:
        """A day, an hour, a branch or a name that owes dues; or the card has given way to a guess."""
        if usual.wrote or len(self.shown.readings) != 1 or len(usual.waits) != 1:
            return False
        if usual.waits[0].intent is not self.shown.readings[0].intent:
            return how_it_went.only_guesses(usual.reply.text)
        if usual.waits[0].intent is Intent.LOG_DUES:
            return not self._stands(usual)
        return not self._changed(usual).isdisjoint({*_TIMES, "branch"})

    def _changed(self, now: Tried) -> set[str]:
        return {
            name
            for old, new in zip(self.shown.readings, now.waits, strict=False)
            for name in facts_of({**old.slots, **new.slots})
            if old.slots.get(name) != new.slots.get(name)
        }

    def _changes_it(self, words: str, *, objects: bool) -> bool:
        """Said alone. Any words might go into a topic or a notice, and any day become its day."""
        now, before = self._on_trial(words, is_pieced=True), self.shown.readings
        is_its_card = how_it_went.is_only_a_card(now.reply.text) and not waiting.has_replaced(
            self.card, now.reply
        )
        is_of_its_kind = {one.intent for one in now.waits} == {one.intent for one in before}
        if not (is_its_card and is_of_its_kind and self._is_touched(now)):
            return False
        changed = self._changed(now)
        if len(now.waits) != len(before) or not changed.isdisjoint(_TIMES):
            return objects
        return bool(changed - _TAKE_ANY_WORDS) or behind_a_yes.names_a_topic(words)


def _in_any_case(_second: Tried) -> bool:
    return True
