"""A matter and a word for one person do in one message what they do in two [decision 240]."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.handling import Unwanted, shown_again, together
from bot.conversation.hearing import MustWrite
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, or_rather, tried
from bot.domain.people import Person
from bot.language.context import how_it_went
from bot.language.context.what_it_is_about import what_it_is_about
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.beside_a_word import BesideAWord, beside_a_word
from bot.language.exactly.order_to_one import MAY_BE_ONE
from bot.language.intents import SAID, WRITES, Intent, Reading, Sure
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

MOST_WAYS, ITS_END = 4, 4


def answered(
    message: Message, usual: Callable[[], Reply], says: AnswersAlone, work: Work, *, may_write: bool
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
    both = next(filter(None, (_as_two(message, one, usual, says, work) for one in ways)), None)
    if both is None:
        return usual()
    return or_rather(message, usual, [SecondTry(both.is_better_than, both.answer, _shows_the_word)], work)


def _as_two(
    message: Message, way: BesideAWord, usual: Callable[[], Reply], says: AnswersAlone, work: Work
) -> "_Both | None":
    """None unless its matter gets a card by itself, or is plainly a question."""
    with work.savepoint(keep=False):
        alone = tried(message, partial(says, way.matter, is_pieced=True), work)
    if alone.wrote or alone.is_poor:
        return None
    is_a_deed = how_it_went.is_only_a_card(alone.reply.text) and way.may_be(alone.waits)
    is_one = is_a_deed if alone.waits else _is_a_question(message, way)
    whom = way.word.whom or _their_secretary(message, alone, work)
    return _Both(message, way, whom, alone, usual, says, work) if is_one and whom else None


def _is_a_question(message: Message, way: BesideAWord) -> bool:
    reader, by, at = message.reader, message.sender, message.at
    read = reader.closely(way.matter, by, at)
    is_plain = read.asked is None and read.sure is Sure.QUITE and way.may_be(read.readings)
    only_reads = WRITES.isdisjoint(one.intent for one in read.readings)
    return is_plain and only_reads and (way.looks_it_up or reader.whole(way.matter, by, at).asks)


def _their_secretary(message: Message, matter: Tried, work: Work) -> Person | None:
    """Of the branch whose problem it is."""
    number = matter.waits[0].slots.get("item") if len(matter.waits) == 1 else None
    case = work.cases.get(str(number)) if number else None
    return message.roster.secretary(case.item.branch, message.today) if case else None


def _shows_the_word(second: Tried) -> bool:
    return any(WORDS in one.slots for one in second.waits)


@dataclass(slots=True)
class _Both:
    """What its matter comes to `alone`, and the `receipt` of what the `usual` answer has written at once."""

    message: Message
    way: BesideAWord
    whom: Person
    alone: Tried
    usual: Callable[[], Reply]
    says: AnswersAlone
    work: Work
    receipt: str = ""

    def is_better_than(self, usual: Tried) -> bool:
        shown, deeds = usual.reply.text, {one.intent for one in self.alone.waits}
        told = [one for one in usual.waits if one.intent is Intent.NOTIFY or one.slots.get("notify")]
        self.receipt = shown * usual.wrote
        if usual.wrote:
            return bool(deeds) and len(told) == len(usual.waits) and not any(map(self._has_the_word, told))
        is_shown = deeds <= {one.intent for one in usual.waits}
        has_its_matter = is_shown if deeds else how_it_went.answers_before_its_card(shown)
        return not has_its_matter or not any(map(self._has_the_word, told))

    def answer(self) -> Reply:
        word = self._word()
        if self.alone.waits and not self.receipt:
            return shown_again(self.message, [*self.alone.waits, word], self.work)
        first = self._at_once() if self.receipt else self.says(self.way.matter, is_pieced=True)
        return joined([first, together(self.message, [word], self.work)])

    def _at_once(self) -> Reply:
        """Without the word among its own, where that comes to the same deed."""
        with suppress(Unwanted), self.work.savepoint():
            done = tried(self.message, partial(self.says, self.way.matter, is_pieced=False), self.work)
            if done.wrote and not done.waits and how_it_went.begin_alike(done.reply.text, self.receipt):
                return done.reply
            raise Unwanted
        if how_it_went.is_a_card(self.receipt):
            raise Unwanted
        return self.usual()

    def _has_the_word(self, told: Reading) -> bool:
        """Or it goes with an invitation, or he urges and one of our reminders does that."""
        if WORDS not in told.slots:
            return told.intent is not Intent.NOTIFY or self.way.word.how == "urges" or "note" in told.slots
        words, is_for_him = self.way.word.words, self.whom.name in told.slots.get("names", ())
        return (
            is_for_him
            and words[:2] in told.slots[WORDS]
            and self.way.word.in_full()[-ITS_END:] in told.slots[WORDS]
        )

    def _word(self) -> Reading:
        message, way = self.message, self.way
        marked, words = (
            partial(message.reader.marked, speaker=message.sender, at=message.at),
            way.word.in_full(),
        )
        if not self.alone.waits:
            asked = message.reader.closely(way.matter, message.sender, message.at).readings[0]
            about = what_it_is_about(
                way.word, asked, marked(way.matter), marked(self.alone.reply.text), is_last=False
            )
            words = about.before(words) if about else words
        return Reading(
            Intent.NOTIFY, {TO: PASSED_ON, "names": [self.whom.name], WORDS: words, SAID: way.word.words}
        )
