"""A matter and a word for one person do in one message what they do in two [decision 240]."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Protocol

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import shown_again, together
from bot.conversation.hearing import MustWrite
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, or_rather, tried
from bot.language.context import how_it_went
from bot.language.context.what_it_is_about import what_it_is_about
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.beside_a_word import BesideAWord, beside_a_word
from bot.language.exactly.order_to_one import MAY_BE_ONE
from bot.language.intents import SAID, WRITES, Intent, Reading, Sure
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

MOST_WAYS, ITS_ENDS = 4, 4


class Says(Protocol):
    """Answers some words as if they were all that he has said. Where it `is_pieced`, nothing is written without a card."""

    def __call__(self, words: str, *, is_pieced: bool = True) -> Reply: ...


def answered(
    message: Message, usual: Callable[[], Reply], says: Says, work: Work, *, may_write: bool
) -> Reply:
    """Nothing is written at once that the usual answer would not write.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    if not MAY_BE_ONE.search(message.text):
        return usual()
    ways = list(beside_a_word(message.reader.marked(message.text, message.sender, message.at)))[:MOST_WAYS]
    waits = waiting.current(message, work) if ways else None
    if not ways or (waits is not None and waits.expires_at > message.at):
        return usual()
    if not may_write:
        raise MustWrite
    both = next(filter(None, (_as_two(message, one, says, work) for one in ways)), None)
    if both is None:
        return usual()
    return or_rather(message, usual, [SecondTry(both.is_better_than, both.answer, _shows_the_word)], work)


def _as_two(message: Message, way: BesideAWord, says: Says, work: Work) -> "_Both | None":
    """None unless its matter gets a card by itself, or is plainly a question."""
    read = message.reader.closely(way.matter, message.sender, message.at)
    with work.savepoint(keep=False):
        alone = tried(message, partial(says, way.matter), work)
    if alone.wrote or alone.is_poor:
        return None
    if alone.waits:
        is_one = how_it_went.is_only_a_card(alone.reply.text) and way.may_be(alone.waits)
    else:
        asks = (
            read.asked is None
            and read.sure is Sure.QUITE
            and WRITES.isdisjoint(one.intent for one in read.readings)
        )
        is_one = asks and way.may_be(read.readings) and _is_asked(message, way)
    if not is_one:
        return None
    with work.savepoint(keep=False):
        done = tried(message, partial(says, way.matter, is_pieced=False), work) if alone.waits else alone
    return _Both(
        message, way, read.readings[0], alone, done.reply.text * (done.wrote and not done.waits), says, work
    )


def _is_asked(message: Message, way: BesideAWord) -> bool:
    said = message.reader.whole(way.matter, message.sender, message.at)
    return said.asks or way.looks_it_up


def _shows_the_word(second: Tried) -> bool:
    return any(WORDS in one.slots for one in second.waits)


@dataclass(slots=True)
class _Both:
    """What its matter is `read` as, and comes to `alone`; its `receipt`, where it needs no card.

    `at_once`: the usual answer has written it, too.
    """

    message: Message
    way: BesideAWord
    read: Reading
    alone: Tried
    receipt: str
    says: Says
    work: Work
    at_once: bool = False

    def is_better_than(self, usual: Tried) -> bool:
        shown, deeds = usual.reply.text, {one.intent for one in self.alone.waits}
        told = [one for one in usual.waits if one.intent is Intent.NOTIFY or one.slots.get("notify")]
        if usual.wrote:
            self.at_once = True
            return bool(deeds) and not told and how_it_went.begin_alike(self.receipt, shown)
        has_its_matter = (
            deeds <= {one.intent for one in usual.waits} if deeds else self._is_answered_in(shown)
        )
        return not has_its_matter or not any(map(self._has_the_word, told))

    def answer(self) -> Reply:
        word = self._word()
        if self.alone.waits and not self.at_once:
            return shown_again(self.message, [*self.alone.waits, word], self.work)
        first = self.says(self.way.matter, is_pieced=not self.at_once)
        return joined([first, together(self.message, [word], self.work)])

    def _is_answered_in(self, shown: str) -> bool:
        return how_it_went.answers_before_its_card(shown)

    def _has_the_word(self, told: Reading) -> bool:
        """Or it is one of our reminders, or goes with an invitation."""
        words = self.way.word.in_full()
        return WORDS not in told.slots or (
            words[-ITS_ENDS:] in told.slots[WORDS] and self.way.word.words[:2] in told.slots[WORDS]
        )

    def _word(self) -> Reading:
        word, marked = (
            self.way.word,
            partial(self.message.reader.marked, speaker=self.message.sender, at=self.message.at),
        )
        about = None
        if not self.alone.waits:
            about = what_it_is_about(
                word, self.read, marked(self.way.matter), marked(self.alone.reply.text), is_last=False
            )
        words = about.before(word.in_full()) if about else word.in_full()
        names = [word.whom.name] if word.whom else []
        return Reading(Intent.NOTIFY, {TO: PASSED_ON, "names": names, WORDS: words, SAID: word.words})
