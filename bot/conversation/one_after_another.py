"""Sentences that are each a matter by themselves do together what they do one after the other [decision 211].

Each is answered on trial, as if it were all that he had said. Where the whole comes to something else, they go onto one card.
What is dictated has no sentences, and is tried where he may have drawn breath [decision 248].
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import cache, partial
from typing import Protocol

from bot.chat import Reply
from bot.conversation import all_he_tells, each_answer, waiting
from bot.conversation.asked_along import THEN
from bot.conversation.handling import shown_again
from bot.conversation.hearing import Heard, Listener, MustWrite, is_typed_to_us
from bot.conversation.in_doubt import NOT_SURE
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.language.context import how_it_went, replies, sentences, several_asked
from bot.language.context.breaths import IN_ONE_RUN, are_two, breaths, only_adds
from bot.language.context.sentences import Joint, Sentence, Width
from bot.language.figures.sheet import SHEET
from bot.language.intents import (
    WRITES,
    Intent,
    Reading,
    Settles,
    Sure,
    Understanding,
    Waiting,
)
from bot.language.marking.said import Said
from bot.store.pendings import Pending
from bot.store.work import Work

_MAY_BE_TO_A_CARD = frozenset({Intent.AMEND, Intent.CONFIRM, Intent.CANCEL, Intent.OTHER})


@dataclass(frozen=True, slots=True)
class Answered:
    """Some `words`, and the `card` or the `reply` that they get alone."""

    words: str
    sentence: Sentence
    card: tuple[Reading, ...]
    reply: Reply


class Alone(Protocol):
    """Answers what is heard as a message of its own, and writes nothing of it without a card."""

    def __call__(self, heard: Heard, work: Work) -> Reply: ...


class OneAfterAnother:
    def __init__(
        self,
        message: Message,
        whole: Heard,
        listener: Listener,
        alone: Alone,
        work: Work,
        breath: Joint | None = None,
    ) -> None:
        """At the joints that he has typed, or at one place where he may have drawn `breath`."""
        self._message, self._whole, self._alone, self._work = message, whole, alone, work
        self._listener, self._typed = listener, whole.incoming.text
        self._joints = (
            sentences.between_its_ends([breath], self._typed) if breath else sentences.joints(self._typed)
        )
        self._heard = cache(lambda words: listener.hear(replace(whole.incoming, text=words), whole.roster))
        self._from, self._matter = cache(self._matters_from), cache(self._as_a_matter)

    def answered(self, *, may_write: bool) -> Reply | None:
        """None where the usual answer is right.

        Raises:
            MustWrite: it seemed only to ask one thing, and a sentence of it is read as another.
        """
        questions = self._questions()
        if not may_write and questions:
            raise MustWrite
        if questions and (
            each := each_answer.answered(self._message, self._typed, questions, self._says, self._work)
        ):
            return each
        return self._at_its_joints(may_write=may_write) or self._in_two_breaths(may_write=may_write)

    def _in_two_breaths(self, *, may_write: bool) -> Reply | None:
        """The likeliest place with a matter on either side decides, also where the two belong together."""
        if may_write and self._joints and self._from(0):
            return None  # its sentences are known
        for breath in breaths(self._marked(self._typed), self._typed):
            two = OneAfterAnother(self._message, self._whole, self._listener, self._alone, self._work, breath)
            reply = two._at_its_joints(may_write=may_write)
            if may_write and (reply or (two._matter(1, 2) and two._matter(0, 1))):
                return reply
        return None

    def _at_its_joints(self, *, may_write: bool) -> Reply | None:
        if not self._joints:
            return None
        if not may_write:
            known = {Intent.OTHER, *(one.intent for one in self._whole.sense.understanding.readings)}
            alone = (self._read(self._words(at, at + 1, lambda _: ())) for at in range(len(self._joints) - 1))
            if any(one.intent not in known for read in alone for one in read.readings):
                raise MustWrite
            return None
        matters = self._from(0)
        if not any(one.card for one in matters) or not self._falls_short(matters):
            return None
        answers = [self._says(one.words) for one in matters if not one.card]
        deeds = [deed for one in matters for deed in one.card]
        return joined([*answers, *([shown_again(self._message, deeds, self._work)] if deeds else [])])

    def _questions(self) -> list[str]:
        if not several_asked.may_be_several(self._typed):
            return _as_catchwords(self._whole)
        return several_asked.questions(self._marked(self._typed), self._typed)

    def _says(self, words: str) -> Reply:
        heard = self._heard(words)
        part = replace(self._listener.message(heard, self._message.sender), is_pieced=True)
        usual = partial(self._alone, heard, self._work)
        return all_he_tells.on_its_card(part, heard.typed, usual, self._work, may_write=True)

    def _falls_short(self, matters: Sequence[Answered]) -> bool:
        """Whether the usual answer loses a deed, or passes over a question."""
        usual = self._on_trial(self._typed)
        shown = usual.waits if how_it_went.is_a_card(usual.reply.text) else ()
        deeds = [deed for one in matters for deed in one.card]
        if _only_has_it_told(deeds, shown):
            return False
        if self._joints[1].is_guessed and (usual.reply.document or not only_adds(deeds, shown)):
            return False
        is_put_off = any(one.intent not in WRITES or THEN in one.slots for one in shown)
        asks = not all(one.card for one in matters)
        is_passed_over = asks and not is_put_off and how_it_went.is_only_a_card(usual.reply.text)
        return not usual.wrote and (is_passed_over or sentences.has_lost_something(deeds, shown))

    def _matters_from(self, first: int) -> tuple[Answered, ...]:
        """As many as there are from that joint to the end."""
        last = len(self._joints) - 1
        ways = [
            (self._rank(at, rest), (one, *rest))
            for at in range(first + 1, last)
            if (rest := self._from(at)) and (one := self._matter(first, at))
            if self._are_apart(one, rest[0], self._joints[at])
        ]
        if ways:
            return max(ways, key=lambda way: way[0])[1]
        only = self._matter(first, last) if first else None
        return (only,) if only is not None else ()

    def _rank(self, at: int, rest: Sequence[Answered]) -> tuple[int, Width, bool, int]:
        """A remark between two goes with the one before it, unless it opens the next."""
        opens_it = sentences.opens_a_matter(rest[0].sentence.said)
        return len(rest), self._joints[at].width, opens_it, -at if opens_it else at

    def _are_apart(self, one: Answered, following: Answered, joint: Joint) -> bool:
        message, width = self._message, joint.width
        if joint.is_guessed and not are_two(one.sentence, following.sentence, width):
            return False
        if not sentences.stands_apart(one.sentence, following.sentence, width):
            return False
        only_asks = width is Width.STOP and WRITES.isdisjoint(following.sentence.intents)
        if not one.card or following.sentence.is_for_himself or only_asks or width is Width.TURN:
            return True
        return sentences.are_two_meetings(one.sentence, following.sentence) or (
            message.reader.settle(following.words, message.sender, message.at, Waiting(one.card)).how
            is Settles.NEW
        )

    def _as_a_matter(self, first: int, last: int) -> Answered | None:
        """It gets a card; or it is plainly read, and answered or refused."""
        words = self._words(first, last, lambda before: self._on_trial(before).waits)
        said, read = self._marked(words), self._read(words)
        if not sentences.may_be_a_matter(said, read.readings):
            return None
        found = self._on_trial(words)
        if not found.wrote and not found.waits and _is_looked_up(said, read, found):
            return Answered(words, Sentence(said, read.readings), (), found.reply)
        if found.wrote or (found.is_poor and not found.is_refused):
            return None
        if found.waits:
            sentence = Sentence(said, found.waits)
            is_one = how_it_went.is_a_card(found.reply.text) and sentences.is_a_deed(sentence, read.readings)
            return Answered(words, sentence, found.waits, found.reply) if is_one else None
        is_plain = (
            read.asked is None and read.sure is Sure.QUITE and read.readings[0].intent is not Intent.OTHER
        )
        asks = read.readings[0].intent not in WRITES and said.in_its_mood().asks
        is_declined = found.is_refused and sentences.is_spelt_out(Sentence(said, read.readings))
        is_meant = asks or is_declined or self._stands_out(first, last)
        return (
            Answered(words, Sentence(said, read.readings), (), found.reply) if is_plain and is_meant else None
        )

    def _stands_out(self, first: int, last: int) -> bool:
        """With 另外 on one side of it, 志愿时长 is asked for, and a deed that is refused was meant."""
        return Width.TURN in (self._joints[first].width, self._joints[last].width)

    def _words(self, first: int, last: int, card_of: Callable[[str], Sequence[Reading]]) -> str:
        begins = self._joints[first].begins
        words = self._typed[begins : self._joints[last].ends]
        if not first:
            return words
        before = self._typed[: self._joints[first].ends]
        return sentences.in_full(self._marked(before), self._marked(words), partial(card_of, before)) or words

    def _on_trial(self, words: str) -> Tried:
        with self._work.savepoint(keep=False):
            self._work.pending.drop(str(self._message.address))
            return tried(self._message, partial(self._says, words), self._work)

    def _marked(self, words: str) -> Said:
        return self._message.reader.marked(words, self._message.sender, self._message.at)

    def _read(self, words: str) -> Understanding:
        return self._heard(words).sense.understanding


def _is_looked_up(said: Said, read: Understanding, found: Tried) -> bool:
    """…把我今年的学习记录调出来: he wants to see it, and gets it; perhaps with our doubt."""
    only_reads = read.readings[0].intent not in {*WRITES, Intent.OTHER}
    is_told = not found.is_refused and replies.tells_something(
        found.reply.text.removeprefix(NOT_SURE).lstrip()
    )
    return only_reads and is_told and sentences.wants_to_see(said)


def _as_catchwords(heard: Heard) -> list[str]:
    """请假结果: their one question, where the reader has none."""
    read = heard.sense.understanding
    is_known = read.asked is None and read.sure is Sure.QUITE and read.readings[0].intent is not Intent.OTHER
    return [] if is_known or heard.speaker is None else several_asked.one_question(heard.text, heard.speaker)


def may_be_several(message: Message, heard: Heard, work: Work) -> bool:
    """Typed to us alone, while nothing waits that it could be said to."""
    incoming = heard.incoming
    has_parts = (
        sentences.joints(incoming.text)
        or IN_ONE_RUN.search(incoming.text)
        or several_asked.may_be_several(incoming.text)
        or _as_catchwords(heard)
    )
    is_a_sheet = any(one.slots.get("what") == SHEET for one in heard.sense.understanding.readings)
    if incoming.quoted or incoming.attachment or not has_parts or is_a_sheet:
        return False
    if not is_typed_to_us(incoming, heard.sense.understanding):
        return False
    card = work.pending.get(str(incoming.address))
    return card is None or (bool(card.shown) and _is_of_other_matters(message, heard, card))


def _is_of_other_matters(message: Message, heard: Heard, card: Pending) -> bool:
    """Who dictates goes on without answering the card."""
    waits, read = waiting.waits(card), heard.sense.understanding.readings
    kinds = _MAY_BE_TO_A_CARD | {one.intent for one in waits.readings}
    if not IN_ONE_RUN.search(heard.incoming.text) or any(one.intent in kinds for one in read):
        return False
    return message.reader.settle(heard.text, message.sender, message.at, waits).how is Settles.NEW


def _only_has_it_told(deeds: Sequence[Reading], usual: Sequence[Reading]) -> bool:
    """通知一下全体党员，明天学习…: the first half is the order to announce that meeting, and no other."""
    is_announced = [(one.intent, one.slots.get("notify")) for one in usual] == [(Intent.PLAN_MEETING, True)]
    kinds = [(one.intent, one.slots.get("what")) for one in deeds]
    return is_announced and kinds == [(Intent.NOTIFY, "event"), (Intent.PLAN_MEETING, None)]
