"""Each question of a message is answered as if it had come alone, where the usual answer loses one [decision 259].

Nothing is written by it but the note that a file has been sent.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial

from bot.chat import Reply
from bot.conversation import last_question, waiting
from bot.conversation.handling import Unwanted
from bot.conversation.hearing import MustWrite
from bot.conversation.in_doubt import NOT_SURE
from bot.conversation.joining import joined
from bot.conversation.not_of_it import is_a_guess
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.language.context import how_it_went, replies
from bot.language.context.asked_twice import answers, cutting, in_full
from bot.language.context.asked_twice.in_full import WholeQuestion
from bot.language.intents import WRITES
from bot.store.work import Work

Alone = Callable[[str], Reply]
Told = Callable[[], Reply]


@dataclass(frozen=True, slots=True, eq=False)
class WithAnswer:
    """The `words` of a question that have got the best `answer`, and that answer once more `in_earnest`."""

    question: WholeQuestion
    words: str
    answer: Tried
    in_earnest: Told

    @property
    def is_good(self) -> bool:
        """A guess will do where it says that it is one."""
        text = self.answer.reply.text.removeprefix(NOT_SURE).lstrip()
        return (
            _only_tells(self.answer) and answers.is_sure(text) and answers.is_of_its_subject(self.words, text)
        )

    @property
    def stands(self) -> bool:
        """As a question of its own: by its answer, or by how it is put."""
        return not self.question.leans and (self.is_good or self.question.is_plain)

    def is_passed_over(self, whole: Reply) -> bool:
        """Beyond doubt: not even its subject is spoken of."""
        is_sure = self.stands and self.is_good and not replies.is_hedged(self.answer.reply.text)
        return is_sure and not (answers.touches(self.words, whole.text) or _is_in(whole, self.answer.reply))

    def is_all_of(self, whole: Reply) -> bool:
        is_an_answer = self.is_good or not (self.answer.waits or replies.is_at_a_loss(self.answer.reply.text))
        return is_an_answer and _says_no_more(whole, self.answer.reply)

    def is_lost_in(self, whole: Reply, *, surely: bool) -> bool:
        """Unless `surely`, words about its subject are taken for an answer."""
        reply = self.answer.reply
        if _is_in(whole, reply):
            return False
        surely = (surely or self.question.is_apart) and not replies.is_hedged(reply.text)
        return surely or reply.document is not None or not answers.touches(self.words, whole.text)

    def told(self) -> Reply:
        """Where the answer does not say what it is of, his words do."""
        reply = self.in_earnest() if self.is_good else self.answer.reply
        asked = f"您问的“{self.question.said}”，"
        if self.answer.is_refused or answers.only_refers(reply.text):
            return Reply(asked + answers.behind_his_words(reply.text))
        is_lost = not self.is_good and (self.answer.waits or not answers.is_of_some_use(reply.text))
        return Reply(f"{asked}我没有把握，请单独再问一次。") if is_lost else reply


def answered(
    message: Message, typed: str, usual: Told, alone: Alone, work: Work, *, may_write: bool
) -> Reply:
    """Raises MustWrite where there is something to try, which only the writer can undo."""
    parts = cutting.parts(typed)
    waits = waiting.current(message, work) if parts else None
    if not parts or (waits is not None and not (waits.shown or is_a_guess(waits))):
        return usual()
    if not may_write:
        raise MustWrite
    if waits is None or not waits.shown:
        return _each_answered(message, parts, typed, usual, alone, work) or usual()
    with suppress(Unwanted), work.savepoint():
        with work.savepoint(keep=False):
            whole = tried(message, usual, work)
            if waiting.current(message, work) != waits or how_it_went.is_a_card(whole.reply.text):
                raise Unwanted
        work.pending.drop(waits.address)  # his questions are not to the card, which goes on waiting
        each = _each_answered(message, parts, typed, usual, alone, work)
        if each is None or waiting.current(message, work) is not None:
            raise Unwanted
        work.pending.put(waits)
        return each
    return usual()


def _each_answered(
    message: Message, parts: Sequence[cutting.AskingPart], typed: str, usual: Told, alone: Alone, work: Work
) -> Reply | None:
    """None where the usual answer will do."""
    whole = _on_trial(message, usual, work)
    if _is_a_deed(whole) and (whole.wrote or not cutting.tells_nothing(typed)):
        return None
    if whole.reply.document is not None and cutting.only_describe_a_paper(parts):
        return None

    def afresh(words: str) -> Reply:
        last_question.forget(message.address, work)
        return alone(words)

    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    first, *others = in_full.questions(parts, marked)
    each = [_best(message, first, alone, work), *(_best(message, one, afresh, work) for one in others)]
    each[1] = _unless_it_goes_on(message, each[0], each[1], alone, work)
    if _is_a_deed(whole) and any(_is_a_deed(one.answer) for one in each):
        return None
    instead = _instead(whole, usual, each)
    return joined([one() for one in instead]) if instead else None


def _instead(whole: Tried, usual: Told, each: Sequence[WithAnswer]) -> list[Told]:
    """Empty where the usual answer has lost none. What that may have right is kept."""
    standing = [one for one in each if one.stands]
    only_to = [one for one in each if one.is_all_of(whole.reply)]
    asked = [one for one in each if one in standing or one in only_to]
    if len(asked) < 2:
        return _each_once([one for one in each if one.is_good]) if each[0].is_passed_over(whole.reply) else []
    surely = bool(only_to) or not (_only_tells(whole) and answers.is_sure(whole.reply.text))
    lost = [one.told for one in standing if one.is_good and one.is_lost_in(whole.reply, surely=surely)]
    if not lost:
        left_open = [one.told for one in standing if not one.is_good and one not in only_to]
        return [usual, *left_open] if only_to else []
    return _each_once(asked) if surely or all(one.stands and one.is_good for one in each) else [*lost, usual]


def _unless_it_goes_on(
    message: Message, first: WithAnswer, second: WithAnswer, alone: Alone, work: Work
) -> WithAnswer:
    """It leans no more where it gets the same answer in full as it would get as his next message."""
    if not (first.is_good and second.is_good and second.question.leans):
        return second
    with work.savepoint(keep=False), work.inbox.supposing(first.in_earnest()):
        as_the_next = tried(message, partial(alone, second.question.said), work).reply
    is_sure = as_the_next.text == second.answer.reply.text and not replies.is_hedged(as_the_next.text)
    return replace(second, question=second.question._replace(leans=False)) if is_sure else second


def _on_trial(message: Message, answer: Told, work: Work) -> Tried:
    with work.savepoint(keep=False):
        return tried(message, answer, work)


def _best(message: Message, question: WholeQuestion, alone: Alone, work: Work) -> WithAnswer:
    found = []
    for words in question.wordings:
        answer = partial(alone, words)
        found.append(WithAnswer(question, words, _on_trial(message, answer, work), answer))
        if found[-1].is_good:
            return found[-1]
    return found[0]


def _is_a_deed(one: Tried) -> bool:
    is_begun = any(deed.intent in WRITES for deed in one.waits) and not replies.is_at_a_loss(one.reply.text)
    return (one.wrote and one.reply.document is None) or is_begun or how_it_went.is_a_card(one.reply.text)


def _only_tells(one: Tried) -> bool:
    return not (_is_a_deed(one) or one.is_refused or one.waits)


def _is_in(whole: Reply, part: Reply) -> bool:
    if part.document is not None:
        return whole.document is not None and answers.names_its_file(whole.text, part.text)
    return answers.holds(whole.text, part.text)


def _says_no_more(one: Reply, other: Reply) -> bool:
    return _is_in(other, one) and answers.adds_nothing(one.text, other.text)


def _each_once(each: Sequence[WithAnswer]) -> list[Told]:
    """Without those whose answer is in another's."""
    kept = list(each)
    for one in sorted(each, key=lambda one: len(one.answer.reply.text)):
        others = (other.answer.reply for other in kept if other is not one and other.is_good)
        if any(_says_no_more(one.answer.reply, other) for other in others):
            kept.remove(one)
    return [one.told for one in kept]
