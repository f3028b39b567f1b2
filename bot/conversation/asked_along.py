"""A deed and a question in one message: the deed is done, and the question answered as if it had come next [decision 135].

Where the deed waits for a yes and the answer depends on it, the question waits with the card.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Protocol

from bot.affairs import leave
from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.deciding import DECIDES
from bot.conversation.handling import Unwanted, together
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.domain.activity import Event
from bot.language.context import replies
from bot.language.context.asked_along import Halves, in_full, only_asks_what_now
from bot.language.context.verdicts import verdict
from bot.language.intents import SAID, WRITES, Intent, Reading, Understanding
from bot.language.pruning.background import stands_alone
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work

THEN = "then"
"""The slot of a card with the question that is answered after the yes."""
_NO_QUESTIONS = WRITES | {Intent.HELP, Intent.REFUSE_SECRET}
_MAY_ASK_SOMEBODY = frozenset({Intent.NOTIFY, Intent.RETURN_ITEM, Intent.OBJECT_ITEM, Intent.REFUSE})


class AnswersAlone(Protocol):
    """Answers some words as a message of their own; of what `is_pieced` nothing is written without a card."""

    def __call__(self, words: str, *, is_pieced: bool = False) -> Reply: ...


@dataclass(frozen=True, slots=True)
class AskedAlong:
    """`whole` is how all its words were read."""

    message: Message
    whole: Understanding
    halves: Halves
    goes_on: AnswersAlone
    work: Work

    def answered(self, usual: Callable[[], Reply]) -> Reply:
        """A deed that is done as usual stays as it is; one that would be lost is shown."""
        with self.work.savepoint(keep=False):
            first = tried(self.message, usual, self.work)
        with suppress(Unwanted), self.work.savepoint():
            return self._beside_the_deed(first) if _has_done_it(first) else self._after_all(first)
        return usual()

    def _is_on_the_card(self, usual: Tried) -> bool:
        """As the topic of a meeting."""
        topics = (str(one.slots["topic"]) for one in usual.waits if "topic" in one.slots)
        return any(one in self.halves.asked for one in topics)

    def _is_passed_on(self) -> bool:
        readings = self.whole.readings
        is_in_its_words = any(self.halves.asked.rstrip("？") in one.slots.get(WORDS, "") for one in readings)
        return is_in_its_words or (
            not self.halves.is_set_off and any(one.intent in _MAY_ASK_SOMEBODY for one in readings)
        )

    def _beside_the_deed(self, usual: Tried) -> Reply:
        """Raises Unwanted where the deed needs those words, or they have been answered well."""
        deed = self._deed(is_pieced=not usual.wrote)
        if self._is_passed_on() or not _has_done_it(deed):
            raise Unwanted
        is_put_right = usual.wrote and not deed.wrote and self.halves.goes_on_behind
        is_in_its_receipt = usual.wrote and self.halves.is_repeated_in(usual.reply.text)
        has_swallowed_it = (
            self.halves.is_a_lookup or is_in_its_receipt
        ) and deed.reply.text not in usual.reply.text
        if (
            deed.reply.text == usual.reply.text
            or self._is_on_the_card(usual)
            or is_put_right
            or has_swallowed_it
        ):
            return self._with_its_answer(deed.reply) or self._left_open(deed.reply)
        leans = len(self._wordings()) > 1 or (self.halves.is_a_lookup and usual.reply.document is None)
        may_be_better = leans or replies.holds_a_doubt(usual.reply.text) or self._is_out_of_date(usual.reply)
        is_the_same = deed.reply.text in usual.reply.text
        both = self._with_its_answer(deed.reply, must_be_sure=True) if is_the_same and may_be_better else None
        if both is None:
            raise Unwanted
        return both

    def _is_out_of_date(self, usual: Reply) -> bool:
        """It holds the answer as it is without the card, and the yes would change that."""
        card = waiting.current(self.message, self.work)
        found = self._best(card, must_be_sure=True) if card is not None else None
        now = self._on_trial(found[0], card, confirmed=False) if found else None
        return (
            found is not None
            and now is not None
            and now.text in usual.text
            and not _holds_either_way(now, found[1])
        )

    def _after_all(self, usual: Tried) -> Reply:
        """The card of a deed that the question has drowned. Raises Unwanted where it is none."""
        card = self._deed(is_pieced=True)
        if not all(map(self.halves.may_mean, card.waits)) or self._asks_who_owes():
            raise Unwanted
        is_new = replies.proposes_something_new(card.reply.text) and not any(map(self._is_known, card.waits))
        if self.halves.only_recalls or card.wrote or not is_new:
            raise Unwanted
        is_answered = not usual.waits and replies.tells_something(usual.reply.text)
        both = self._with_its_answer(card.reply, must_be_sure=is_answered)
        return both or (joined([usual.reply, card.reply]) if is_answered else self._left_open(card.reply))

    def _asks_who_owes(self) -> bool:
        """党费收了，李强交了，其他人还没: the last words are no question, and without them all have paid."""
        return self.whole.asked is not None and self.whole.readings[0].intent is Intent.LOG_DUES

    def _is_known(self, deed: Reading) -> bool:
        """A leave or a plan that stands is what the question is about; and who tells of a leave has not granted it."""
        on = date.fromisoformat(day) if (day := deed.slots.get("date")) else None
        sender = self.message.sender
        if deed.intent is Intent.LEAVE and on is not None:
            whose = self.message.roster.named(deed.slots["name"]) if "name" in deed.slots else [sender]
            return any(leave.standing(self.work, one, on, on) for one in whose)
        if deed.intent is Intent.PLAN_MEETING and on is not None:
            return bool(self.work.records.on_day(sender.branch, on, Event(deed.slots["event"])))
        told = self.message.reader.marked(self.halves.told, sender, self.message.at)
        return deed.intent in DECIDES and verdict(told) is None

    def _deed(self, *, is_pieced: bool) -> Tried:
        return tried(self.message, partial(self.goes_on, self.halves.told, is_pieced=is_pieced), self.work)

    def _with_its_answer(self, done: Reply, *, must_be_sure: bool = False) -> Reply | None:
        """None where there is none."""
        card = waiting.current(self.message, self.work)
        found = self._best(card, must_be_sure=must_be_sure)
        if found is None:
            return None
        words, then = found
        if then.text.partition("\n")[0] in done.text:
            return done
        if replies.does_not_know(then.text) and only_asks_what_now(self.halves.asked):
            return done
        if replies.does_not_know(then.text):
            return self._beside(done, then.text.removeprefix("这个")) if self.halves.plainly_asks else done
        if card is None:
            return joined([done, self.goes_on(words, is_pieced=True)])
        now = self._on_trial(words, card, confirmed=False)
        if now is not None and _holds_either_way(now, then):
            return joined([now, done])
        _keep(card, words, self.work)
        return self._beside(done, "确认后接着答。")

    def _left_open(self, done: Reply) -> Reply:
        is_open = self.halves.plainly_asks and not only_asks_what_now(self.halves.asked)
        return self._beside(done, "我没有听懂，请单独再问一次。") if is_open else done

    def _beside(self, done: Reply, words: str) -> Reply:
        """A card stands last."""
        told = Reply(f"您问的“{self.halves.asked.rstrip('。？')}”，{words}")
        return joined([told, done] if done.card else [done, told])

    def _best(self, card: Pending | None, *, must_be_sure: bool) -> tuple[str, Reply] | None:
        """A guess is given only at his own words, and only where they need nothing else."""
        wordings = self._wordings()
        found = [(one, self._on_trial(one, card, confirmed=True)) for one in wordings if self._only_asks(one)]
        answers = [(words, one) for words, one in found if one is not None]
        sure = (one for one in answers if replies.is_sure(one[1].text))
        may_guess = len(wordings) == 1 and stands_alone(self.halves.asked)
        unsure = (one for one in answers if may_guess or replies.does_not_know(one[1].text))
        return next(sure, None if must_be_sure else next(unsure, None))

    def _wordings(self) -> list[str]:
        if self.halves.is_a_lookup:
            return [self.halves.asked]
        reader, sender, at = self.message.reader, self.message.sender, self.message.at
        asked, told = (reader.marked(one, sender, at) for one in (self.halves.asked, self.halves.told))
        return in_full(asked, told, reader.closely(self.halves.told, sender, at).readings[0])

    def _only_asks(self, words: str) -> bool:
        read = self.message.reader.closely(words, self.message.sender, self.message.at)
        return read.asked is not None or read.readings[0].intent not in _NO_QUESTIONS

    def _on_trial(self, question: str, card: Pending | None, *, confirmed: bool) -> Reply | None:
        """Its answer once the card is out of the way, by a yes or by a no; nothing of that stays."""
        with self.work.savepoint(keep=False):
            if card is not None:
                self.work.pending.drop(card.address)
            if card is not None and confirmed:
                yes = partial(together, self.message, waiting.waits(card).readings, self.work, confirmed=True)
                tried(self.message, yes, self.work)
            return _answer(self.message, question, self.goes_on, self.work)


def after_the_yes(
    message: Message, card: Pending | None, usual: Callable[[], Reply], goes_on: AnswersAlone, work: Work
) -> Reply:
    """The question stays with a card that is put right, and goes with one that is dropped."""
    slots = card.readings[0]["slots"] if card is not None and card.readings else {}
    if THEN not in slots:
        return usual()
    noted = work.audit.noted
    reply, now = usual(), waiting.current(message, work)
    if now is not None and now.shown and now.readings[0]["slots"].get(SAID) == slots.get(SAID):
        _keep(now, slots[THEN], work)
    if now is not None or work.audit.noted == noted:
        return reply
    with suppress(Unwanted), work.savepoint():
        if (answer := _answer(message, slots[THEN], goes_on, work)) is None:
            raise Unwanted
        return joined([reply, answer])
    return reply


def _holds_either_way(now: Reply, then: Reply) -> bool:
    """The yes would at most add a line."""
    return then.document is None and then.text.startswith(now.text)


def _has_done_it(one: Tried) -> bool:
    return one.wrote or replies.proposes(one.reply.text)


def _answer(message: Message, question: str, goes_on: AnswersAlone, work: Work) -> Reply | None:
    """None where it is not understood, or taken for a deed. That a file is sent is written down, too."""
    found = tried(message, partial(goes_on, question, is_pieced=True), work)
    is_a_deed = found.waits or (found.wrote and found.reply.document is None)
    return found.reply if not is_a_deed and replies.answers(found.reply.text) else None


def _keep(card: Pending, question: str, work: Work) -> None:
    first, *others = card.readings
    work.pending.put(
        replace(card, readings=[{**first, "slots": {**first["slots"], THEN: question}}, *others])
    )
