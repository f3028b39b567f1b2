"""He says that he was misunderstood, and what he meant: that is answered, and what was made of his words does not stay unnoticed [decision 136].

Each is tried only where the usual answer fails him. Nothing is written by it without a card.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

from bot.chat import NOTHING, Reply
from bot.conversation import last_question, waiting
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.called_off import just_written, taken_back, takes_it_back
from bot.conversation.handling import Unwanted
from bot.conversation.joining import joined
from bot.conversation.last_exchange import FRESH
from bot.conversation.own_record import Revocable, last_own
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.language.context import replies
from bot.language.context.misunderstood import SetStraight, wordings
from bot.language.intents import SAID, Intent, Reading
from bot.language.marking.said import reading
from bot.language.text.secrecy import must_not_enter
from bot.store.pendings import Pending
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class Misunderstood:
    message: Message
    told: SetStraight
    card: Pending | None
    goes_on: AnswersAlone
    work: Work

    def answered(self, usual: Callable[[], Reply]) -> Reply:
        written = just_written(self.message, self.work) if self.card is None else None
        with self.work.savepoint(keep=False):
            first = tried(self.message, usual, self.work)
            stands = (
                written is not None
                and not takes_it_back(first)
                and last_own(self.message, self.work) == written
            )
        if first.wrote:
            return usual()
        deed = _deed(written) if written is not None and stands else None
        with suppress(Unwanted), self.work.savepoint():
            if self.card is not None:
                return self._instead_of(self.card, first)
            if deed is not None and self.told.disowns(deed.intent):
                return self._with_it_taken_back(deed, first)
            return self._with_what_stands(self._once_more(first, deed), written if deed else None)
        return self._with_what_stands(usual(), written if deed else None)

    def _instead_of(self, card: Pending, usual: Tried) -> Reply:
        """A card that he has not disowned goes on waiting, unless another takes its place."""
        deed = waiting.waits(card).readings[0]
        is_disowned = self.told.disowns(deed.intent)
        has_turned = bool(usual.waits) and usual.waits[0].intent is not deed.intent
        may_be_put_right = not self.told.asks and deed.intent is not Intent.ADD_FINDING
        has_failed = (usual.is_poor and not replies.is_hedged(usual.reply.text)) or (
            is_disowned and not has_turned and not may_be_put_right
        )
        if not card.shown or self.message.at - card.asked_at > FRESH or not has_failed:
            raise Unwanted
        self.work.pending.drop(card.address)
        each = self._wordings(deed, str(deed.slots.get(SAID, "")))
        try:
            reply = self._best(each, but=deed.intent, only_asked=True)
        except Unwanted:
            if not is_disowned or not each:
                raise
            reply = self._whatever_comes(each[0], but=deed.intent)
        if is_disowned or waiting.current(self.message, self.work) is not None:
            return joined([Reply(waiting.dropped(card)), reply])
        self.work.pending.put(card)
        return joined([reply, Reply(waiting.keeps_waiting(card))])

    def _with_it_taken_back(self, deed: Reading, usual: Tried) -> Reply:
        each = self._wordings(deed, "")
        if not self.told.asks:
            return taken_back(self.message, each[0] if each else "", self.work)
        answer = usual.reply if not usual.waits and replies.answers(usual.reply.text) else NOTHING
        with suppress(Unwanted):
            answer = self._best(each)
        return joined([answer, taken_back(self.message, "", self.work)])

    def _with_what_stands(self, reply: Reply, written: Revocable | None) -> Reply:
        """Beside a card, 撤销 would be said to that."""
        waits = waiting.current(self.message, self.work)
        is_shown = waits is not None and bool(waits.shown)
        if (
            written is None
            or not (self.told.is_a_no and self.told.asks)
            or is_shown
            or replies.tells_how_to_undo(reply.text)
        ):
            return reply
        stands = Reply(f"刚才那条还在：{written.name}。本来不是这个意思的话，请说“撤销”。")
        return joined([stands, reply] if reply.card else [reply, stands])

    def _once_more(self, usual: Tried, deed: Reading | None) -> Reply:
        """What he says that he asks is answered by itself: the words before it may have misled."""
        is_answered = replies.tells_something(usual.reply.text) and not usual.is_poor
        if usual.is_refused or (is_answered and not self.told.asks_it_in_full):
            raise Unwanted
        last = last_question.kept(self.message, self.work) if deed is None else None
        asked = deed or last_question.asked_last(self.message, self.work) or Reading(Intent.OTHER)
        return self._best(self._wordings(asked, last.question if last else ""), only_asked=deed is not None)

    def _wordings(self, deed: Reading, before: str) -> list[str]:
        whole = partial(self.message.reader.whole, speaker=self.message.sender, at=self.message.at)
        rests = [] if any(map(must_not_enter, self.told.rests)) else self.told.rests
        each = (one for rest in rests for one in wordings(whole(rest), whole(before), deed))
        return [one for one in each if not self._is_a_call_for_help(one)]

    def _is_a_call_for_help(self, words: str) -> bool:
        """怎么改 says nothing without what went before."""
        return (
            self.message.reader.closely(words, self.message.sender, self.message.at).readings[0].intent
            is Intent.HELP
        )

    def _whatever_comes(self, words: str, but: Intent) -> Reply:
        """Raises Unwanted where that is the same card again."""
        found = tried(self.message, partial(self.goes_on, words, is_pieced=True), self.work)
        if found.wrote or _shows(found) is but:
            raise Unwanted
        return found.reply

    def _best(self, each: Sequence[str], but: Intent | None = None, *, only_asked: bool = False) -> Reply:
        """The first that is answered without doubt, or shows a card of another deed. Raises Unwanted where none is.

        Args:
            only_asked: beside a card or a record, words that ask nothing get no answer of their own.
        """
        for words in each:
            with suppress(Unwanted), self.work.savepoint():
                found = tried(self.message, partial(self.goes_on, words, is_pieced=True), self.work)
                text = found.reply.text
                is_shown = self.told.turns and not self.told.asks and _shows(found) not in (None, but)
                is_answered = not found.waits and replies.is_sure(text) and not found.is_refused
                is_answered = is_answered and (self.told.asks or not only_asked)
                if (found.wrote and not found.reply.document) or not (is_shown or is_answered):
                    raise Unwanted
                return found.reply
        raise Unwanted


def _shows(answer: Tried) -> Intent | None:
    return answer.waits[0].intent if answer.waits and replies.proposes(answer.reply.text) else None


def _deed(written: Revocable) -> Reading | None:
    """None where he has seen it on a card before it was written."""
    number = next(iter(replies.problems_in(written.name)), None)
    return reading(written.deed, item=number) if written.deed is not None else None
