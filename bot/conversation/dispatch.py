"""From Incoming to Reply: one message, one transaction.

The inbox row, the effect, its audit row and the answer commit together, so a repeated delivery finds the
answer of the first. Questions that only read are accepted durably first, answered from a reader connection and
settled afterwards: a long answer never keeps the writer waiting.
"""

import asyncio
import logging
from collections.abc import Callable, Coroutine
from dataclasses import replace
from datetime import timedelta
from typing import Any

from bot.chat import ENTERED, NOTHING, Address, Incoming, Reply, TemporaryTrouble
from bot.conversation.hearing import Heard, MustWrite
from bot.conversation.in_hand import Alarm, InHand
from bot.conversation.in_private import privacy_notice
from bot.conversation.turn import Dialogue
from bot.domain.people import Person, Roster
from bot.language.text.sounds import sound
from bot.store import Store
from bot.store.promises import ANSWER
from bot.store.work import Work

log = logging.getLogger(__name__)

OWED = timedelta(seconds=20)
"""So long the door has to get an answer through that it alone can give; then it is pushed."""
ANSWERED_BY = timedelta(seconds=4)
GRACE = 1.5
"""Seconds past the patience within which a write may still commit and be answered: platforms wait five in all."""


class _HeardBefore(Exception):
    """The message had been delivered before: nothing of this turn may stand."""


class Dispatcher:
    """Answers what platforms deliver. `nudge` wakes those who send and fetch when there is something for them.

    `news` is what somebody has to hear below his next answer, since it cannot be sent to him.
    """

    def __init__(
        self,
        store: Store,
        dialogue: Dialogue,
        nudge: Callable[[], None],
        news: Callable[[Address], str] = lambda address: "",
    ) -> None:
        self.heard = 0
        """How many messages have come to this process."""
        self._store = store
        self._news = news
        self._dialogue = dialogue
        self._nudge = nudge
        self._roster: Roster | None = None
        self._met: dict[str, Address] = {}  # by account: where somebody last spoke to this process
        self._open: set[Address] = set()  # the chats that are known to be open
        self._in_hand: dict[str, InHand] = {}
        self._alarm = Alarm()
        self._afterwards: set[asyncio.Task[None]] = set()

    async def answer(
        self, incoming: Incoming, patience: float, fits: Callable[[Reply], bool]
    ) -> Reply | None:
        """The reply, once committed; None when it will be pushed instead, of a tapped card's only the new label.

        Args:
            patience: seconds the platform gives us for a direct answer.
            fits: whether the platform can carry this reply in its direct answer (length, cards, pictures).

        Raises:
            TemporaryTrouble: nothing is durable, in time or at all; the platform should deliver the message again.
        """
        try:
            return await self._answer(incoming, patience, fits)
        except Exception as error:
            if self._store.passes(error):
                raise TemporaryTrouble("database", type(error).__name__) from error
            raise

    async def _answer(
        self, incoming: Incoming, patience: float, fits: Callable[[Reply], bool]
    ) -> Reply | None:
        hand = self._in_hand.get(incoming.id) or self._begin(incoming)
        if not await hand.wait(patience):
            await self._too_slow(incoming, hand)
            return None
        reply = hand.reply()
        if reply and (news := self._news(incoming.address)):
            more = replace(reply, text=f"{reply.text}\n\n{news}")
            reply = more if fits(more) else reply
        if not reply or (fits(reply) and not hand.late):
            return reply
        await self.push(incoming, reply)
        return Reply("", done=reply.done) if reply.done and incoming.tap is not None else None

    def go_by(self, dialogue: Dialogue) -> None:
        """From the next message on."""
        self._dialogue = dialogue

    async def push(self, incoming: Incoming, reply: Reply | None) -> None:
        """Promise the reply instead of giving it directly; the key makes a second promise of it a no-op."""
        if reply:
            await self._store.run(lambda work: _promise(incoming, reply, work))
            self._nudge()

    async def told(self, incoming: Incoming, reply: Reply) -> None:
        """The door got it through: nothing is owed any more."""

        def settle(work: Work) -> None:
            if not work.promises.kept(_pushed(incoming)):
                work.inbox.settle(incoming.id, reply)

        if incoming.once:
            await self._store.run(settle)

    async def resume(self, older: timedelta = timedelta(0)) -> int:
        """Answer what was accepted so long ago and not answered: its process died. Returns how many."""
        waiting = await self._store.read(lambda work: work.inbox.unsettled(work.at - older))
        for left in waiting:
            await self.push(left.incoming, await self._read(left.incoming))
        return len(waiting)

    async def finish(self) -> None:
        """Wait for everything in hand (a clean stop)."""
        while self._in_hand or self._afterwards:
            for hand in list(self._in_hand.values()):
                await hand.wait()
            if self._afterwards:
                await asyncio.wait(set(self._afterwards))

    # ------------------------------------------------------------------ the two ways through

    def _begin(self, incoming: Incoming) -> InHand:
        """What writes is given to the store, which calls back; a question is answered in steps."""
        self.heard += 1
        hand = self._in_hand[incoming.id] = InHand(self._alarm)
        try:
            heard = self._listen(incoming)
        except Exception as error:  # noqa: BLE001 - it is logged, and excused
            self._later(self._excuse(incoming, hand, error))
            return hand
        if heard is not None and heard.sense.only_reads:
            self._later(self._answer_question(heard, hand))
            return hand

        def told(result: tuple[Reply, bool] | None, error: Exception | None) -> None:
            if result is None:
                self._later(self._excuse(incoming, hand, error or RuntimeError("nothing came of it")))
            else:
                self._written(incoming, hand, *result)

        self._store.run_then(lambda work: (self._write(incoming, heard, work), work.promised), told)
        return hand

    def _written(self, incoming: Incoming, hand: InHand, reply: Reply, promised: bool) -> None:
        """It is committed."""
        self._remember(incoming)
        if promised or incoming.attachment is not None:
            self._nudge()
        self._settle(incoming, hand, reply)

    def _settle(
        self, incoming: Incoming, hand: InHand, reply: Reply | None = None, error: Exception | None = None
    ) -> None:
        del self._in_hand[incoming.id]
        hand.settle(reply, error)

    async def _answer_question(self, heard: Heard, hand: InHand) -> None:
        try:
            reply = await self._accept_then_read(heard, hand)
        except Exception as error:  # noqa: BLE001 - likewise
            await self._excuse(heard.incoming, hand, error)
        else:
            self._settle(heard.incoming, hand, reply)

    async def _excuse(self, incoming: Incoming, hand: InHand, error: Exception) -> None:
        """It did not go through: what is answered instead."""
        try:
            self._settle(incoming, hand, await self._instead(incoming, error))
        except Exception as worse:  # noqa: BLE001 - whoever waits gets it
            self._settle(incoming, hand, error=worse)

    async def _instead(self, incoming: Incoming, error: Exception) -> Reply | None:
        """The answer that was given before, or an apology. None where an earlier delivery's answer was pushed."""
        if isinstance(error, _HeardBefore):
            return await self._store.read(lambda work: _once_more(incoming, work))
        if self._store.passes(error):
            raise error  # nothing was heard: the message comes again, and is answered then
        log.error("message %s failed", incoming.id, exc_info=error)
        return await self._apologise(incoming)

    def _listen(self, incoming: Incoming) -> Heard | None:
        """Read the text on the loop, against the roster of the last transaction. None: nothing to go by yet."""
        return self._dialogue.hear(incoming, self._roster) if self._roster is not None else None

    def _write(self, incoming: Incoming, heard: Heard | None, work: Work) -> Reply:
        """Written down together with its answer; a repeated delivery is found out then, and undone."""
        heard = self._fresh(incoming, heard, work)
        if heard.sense.only_reads:
            self._dialogue.remember(heard, work)
        reply = self._dialogue.turn(heard, work)
        self._greet(incoming, heard.speaker, work)
        if not work.inbox.first_time(incoming.id, reply, str(incoming.address)):
            raise _HeardBefore
        if incoming.once and reply:  # should this process die before it has said so
            later = work.at + OWED
            work.promises.add(_pushed(incoming), incoming.address, reply, not_before=later, urgent=True)
        return reply

    async def _accept_then_read(self, heard: Heard, hand: InHand) -> Reply | None:
        incoming = heard.incoming

        def accept(work: Work) -> bool:
            """Whether it waits for an answer: heard for the first time, or left behind by a process that died."""
            if work.inbox.accept(incoming.id, incoming):
                self._dialogue.remember(heard, work)
                self._greet(incoming, self._speaker(incoming), work)
                return True
            return work.inbox.answer(incoming.id) is None

        if not await self._store.run(accept):
            return await self._store.read(lambda work: _once_more(incoming, work))
        self._remember(incoming)
        hand.accepted = True
        return await self._read(incoming)

    async def _read(self, incoming: Incoming) -> Reply:
        def answer(work: Work, *, may_write: bool = True) -> Reply:
            return self._dialogue.turn(self._fresh(incoming, None, work), work, may_write=may_write)

        try:
            reply = await self._store.read(lambda work: answer(work, may_write=False))
        except MustWrite:
            reply = await self._store.run(answer)
            self._nudge()
        # Settling saves a second reading of a repeated delivery, nothing more: the answer need not wait for it.
        # Of a message that comes once it says that the answer got through, which only the door knows.
        if not (incoming.once and reply):
            self._later(self._store.run(lambda work: work.inbox.settle(incoming.id, reply)))
        return reply

    def _fresh(self, incoming: Incoming, heard: Heard | None, work: Work) -> Heard:
        """What was heard, read against the roster of this transaction: another process may have imported one."""
        if self._roster is None:
            sound("声")  # loads the table of sounds: once, and here rather than on the loop
        roster = work.people.roster()
        self._roster = roster
        return (
            heard if heard is not None and heard.roster is roster else self._dialogue.hear(incoming, roster)
        )

    def _greet(self, incoming: Incoming, speaker: Person | None, work: Work) -> None:
        """At the first contact the notice about data follows the answer as a message of its own."""
        address = incoming.address
        if _opens(incoming) and address not in self._open:
            work.chats.open(address)
        if speaker is None or self._knows(speaker, address):
            return
        work.people.meet(speaker, address)
        key, notice = privacy_notice(address)
        # where the answer is a message like others it comes first
        later = work.at + ANSWERED_BY if incoming.once else None
        work.promises.add(key, address.private, notice, not_before=later)

    def _remember(self, incoming: Incoming) -> None:
        """Whom we have met: after the commit, for a transaction may be begun anew, and the notice with it."""
        speaker = self._speaker(incoming)
        if _opens(incoming):
            self._open.add(incoming.address)
        if speaker is not None and not self._knows(speaker, incoming.address):
            self._met[speaker.account] = incoming.address.private

    def _speaker(self, incoming: Incoming) -> Person | None:
        address = incoming.address
        return self._roster.at(address.platform, address.user) if self._roster is not None else None

    def _knows(self, speaker: Person, address: Address) -> bool:
        met = self._met.get(speaker.account)
        return met is not None and met.platform == address.platform and met.user == address.user

    # ------------------------------------------------------------------ when it takes too long or breaks

    async def _too_slow(self, incoming: Incoming, hand: InHand) -> None:
        """An accepted question is answered later; a write has to commit before we may say yes."""

        async def push_when_done() -> None:
            await hand.wait()
            await self.push(incoming, hand.reply())

        hand.late = True
        if not hand.accepted:
            await hand.wait(GRACE)
        self._later(push_when_done())
        if not hand.went_well and not hand.accepted:
            raise TemporaryTrouble("busy", "not committed in time")

    async def _apologise(self, incoming: Incoming) -> Reply | None:
        """The transaction is gone; the message counts as answered all the same, or its repetition would fail again."""
        reply = Reply(_apology(incoming.id))

        def remember(work: Work) -> Reply | None:
            if not work.inbox.first_time(incoming.id, reply):
                if work.inbox.answer(incoming.id) is not None:
                    return _once_more(incoming, work)  # it was dealt with when it came first
                work.inbox.settle(incoming.id, reply)
            return reply

        return await self._store.run(remember)

    def _later(self, coroutine: Coroutine[Any, Any, None]) -> None:
        task = asyncio.create_task(self._beside(coroutine))
        self._afterwards.add(task)
        task.add_done_callback(self._afterwards.discard)

    async def _beside(self, coroutine: Coroutine[Any, Any, None]) -> None:
        """What fails here is not lost: an accepted question is taken up again, anything else is delivered again."""
        try:
            await coroutine
        except Exception as error:
            if not self._store.passes(error):
                log.exception("something left for later failed")


def _opens(incoming: Incoming) -> bool:
    """Whether we may speak in this chat from now on: to look into it is not to write there."""
    return incoming.once and incoming.event != ENTERED


def _promise(incoming: Incoming, reply: Reply, work: Work) -> None:
    key = _pushed(incoming)
    if not work.promises.add(key, incoming.address, reply, urgent=True):
        work.promises.hasten(key)
    if incoming.once:
        work.inbox.settle(incoming.id, reply)


def _pushed(incoming: Incoming) -> str:
    """The key of the promise that brings the reply to this message."""
    return ANSWER + incoming.id


def _once_more(incoming: Incoming, work: Work) -> Reply | None:
    """The answer to a message that was delivered before; None where it was pushed: nobody is told twice."""
    if work.promises.has(_pushed(incoming)):
        return None
    return work.inbox.answer(incoming.id) or NOTHING


def _apology(message_id: str) -> str:
    return f"抱歉，这条消息处理时出了问题，没有登记。请稍后再说一遍；仍不行请把编号告诉管理员：{message_id[-24:]}"
