"""A conversation over the wire: the fake platform's servers on one side, our door, courier and client on the other.

Whatever is answered or promised has to appear on the right phone. A sentence takes one second, so the courier does
not space its messages; the fakes keep all their limits.
"""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import replace
from datetime import datetime, timedelta
from importlib import import_module
from itertools import count
from typing import Protocol
from unicodedata import normalize
from urllib.parse import unquote

from aiohttp import web
from aiohttp.test_utils import TestServer, get_unused_port_socket

from bot.chat import NOTHING, Address, Card, Incoming, Reply
from bot.config.sections import Section
from bot.conversation.dispatch import Dispatcher
from bot.delivery.courier import Courier
from bot.domain.people import Roster
from bot.lab.aibot.platform import FakeAibot
from bot.lab.dingtalk.platform import FakeDingTalk
from bot.lab.phones import Bubble
from bot.lab.platform import FakePlatform, World
from bot.lab.wecom import FakeWeCom
from bot.platforms import MAKERS, Platform
from bot.platforms.neutral import neutral
from bot.platforms.wecom import passive
from bot.platforms.wecom.cards import task_id
from bot.store import Store
from bot.store.promises import Promise
from tests.dialogs.members import BRINGS, exists
from tests.platforms.dingtalk import until

DOORS = {"wecom": "wecom", "aibot": "wecom", "dingtalk": "dingtalk"}
"""Each way in, and the platform that it belongs to."""
PATIENCE = 60.0
"""What is said is tested here, not how fast: other tests run beside."""


class Program(Protocol):
    """What stands behind the door, also after a restart."""

    now: datetime
    store: Store
    dispatcher: Dispatcher


class Witness:
    """Between door and dispatcher: notes the reply, and when the door has done with it."""

    def __init__(self, program: Program) -> None:
        self._program = program
        self.reply, self.done = NOTHING, asyncio.Event()

    async def answer(
        self, incoming: Incoming, _patience: float, fits: Callable[[Reply], bool]
    ) -> Reply | None:
        def noted(reply: Reply) -> bool:
            self.reply = reply
            return fits(reply)

        self.reply = NOTHING
        given = await self._program.dispatcher.answer(incoming, PATIENCE, noted)
        if not (incoming.once and given and fits(given)):
            self.done.set()
        return given

    async def told(self, incoming: Incoming, reply: Reply) -> None:
        await self._program.dispatcher.told(incoming, reply)
        self.done.set()

    async def push(self, incoming: Incoming, reply: Reply) -> None:
        await self._program.dispatcher.push(incoming, reply)
        self.done.set()


class Wire:
    """Beside WeCom's application stands an AI bot, for what an application cannot hear."""

    ours: Platform

    def __init__(self, door: str, program: Program, address: str) -> None:
        self._door, self._program, self._witness = door, program, Witness(program)
        self._people = {"stranger": "外人"}
        self._world = World(lambda: program.now, self._people, address)
        self._robot = FakeDingTalk(self._world) if door == "dingtalk" else FakeAibot(self._world)
        self._fakes: list[FakePlatform] = [FakeWeCom(self._world)] if door == "wecom" else []
        self._fakes.append(self._robot)
        self._buttons: dict[tuple[str, str], tuple[Bubble, str]] = {}  # by account and label: card and key
        self.group = self._robot.places[-1].room

    async def connect(self, stack: AsyncExitStack) -> None:
        maker = import_module(MAKERS[DOORS[self._door]])
        self.ours = maker.make(await self._served(stack), self._witness, self._world.clock)
        self.ours.postman.limits = replace(self.ours.postman.limits, paces=())
        stack.push_async_callback(self.ours.close)
        assert self.ours.hold is not None
        holding = asyncio.ensure_future(self.ours.hold())
        stack.push_async_callback(asyncio.wait, [holding])
        stack.callback(holding.cancel)
        robot = self._robot
        if isinstance(robot, FakeDingTalk):
            robot.gateway.patience_s = PATIENCE
            robot.api.seconds = count().__next__  # nothing is paced here, so no second may fill up
            await until(lambda: bool(robot.gateway.connections))
        else:
            await until(lambda: robot.socket.connected and self.ours.here())

    async def _served(self, stack: AsyncExitStack) -> Section:
        """The configuration by which the fakes are found; DingTalk as it is shipped, without a card template."""
        sections = []
        for fake in self._fakes:
            server = await stack.enter_async_context(TestServer(fake.application()))
            stack.push_async_callback(fake.close)
            sections.append(fake.section(f"http://127.0.0.1:{server.port}"))
        more = (
            {"card_template": ""} if self._door == "dingtalk" else sections[-1].model_dump(exclude_unset=True)
        )
        return sections[0].model_copy(update=more)

    def admit(self, roster: Roster) -> None:
        """Everybody is on the platform, and has written to its AI bot before."""
        self._people.update({person.account: person.name for person in roster.people})
        if isinstance(self._robot, FakeAibot):
            self._robot.socket.wrote.update(self._people)
            chats = [Address("wecom", account) for account in self._people]
            self._program.store.run_now(lambda work: list(map(work.chats.open, chats)))

    async def says(self, said: Incoming) -> Reply:
        """What does not exist on this platform is handed in behind the door; its answer goes out like any other."""
        since = await self._begin()
        fake = next((fake for fake in self._fakes if exists(fake.name, said)), None)
        if fake is None:
            await self._witness.answer(said, PATIENCE, lambda _reply: False)
        else:
            assert await BRINGS[fake.name](fake, said)
        return await self._answer(said.address, since, greeting=bool(said.event))

    async def taps(self, who: Address, label: str) -> Reply:
        """On the last card of his that came with such a button, whatever it has become since."""
        since = await self._begin()
        bubble, key = self._buttons[who.user, label]
        fake = next(fake for fake in self._fakes if fake.name == bubble.platform)
        assert await fake.taps(bubble, key, {}) == 200
        reply = await self._answer(who, since)
        # on WeCom the card changes beside the answer: time must not leap before it has
        if self._door != "dingtalk" and reply.done and passive.fits(reply):
            await until(lambda: bubble.done == reply.done)
        return reply

    async def end(self) -> None:
        """Time goes on until all that was promised has been said."""
        for promise in self._promised():
            if promise.state == "due":
                self._program.now = max(self._program.now, promise.not_before)
                await self._deliver()
        assert set(self._program.store.read_now(lambda work: work.promises.counts())) <= {"sent", "expired"}
        refused = {name for name in self._world.faults.counts if "errcode" in name}
        assert refused <= {"errcode 42001"}, refused  # a token ends when time leaps

    async def _begin(self) -> int:
        await self._deliver()
        self._witness.done.clear()
        return len(self._world.phones.bubbles)

    async def _answer(self, to: Address, since: int, *, greeting: bool = False) -> Reply:
        await asyncio.wait_for(self._witness.done.wait(), PATIENCE)
        await self._program.dispatcher.finish()
        await self._deliver()
        reply = self._witness.reply
        if greeting and reply:  # nobody is told when it has got through
            await until(lambda: bool(self._shown(to, since)))
        self._require(reply, self._shown(to, since))
        self._program.now += timedelta(seconds=1)
        return reply

    async def _deliver(self) -> None:
        store, since = self._program.store, len(self._world.phones.bubbles)
        due = [one for one in self._promised() if one.state == "due" and one.not_before <= self._program.now]
        if not due:
            return
        await Courier(store, {DOORS[self._door]: self.ours.postman}, self._world.clock, "stage").round()
        states = {one.key: one.state for one in self._promised()}
        for promise in due:
            if states[promise.key] != "expired":
                assert states[promise.key] == "sent", promise.reply.text
                self._require(promise.reply, self._shown(promise.to, since))

    def _promised(self) -> list[Promise]:
        return self._program.store.read_now(lambda work: work.promises.of())

    def _shown(self, to: Address, since: int) -> list[Bubble]:
        ours = (bubble for bubble in self._world.phones.bubbles[since:] if not bubble.mine)
        return [one for one in ours if one.room == to.chat and (to.chat or one.account == to.user)]

    def _require(self, reply: Reply, shown: list[Bubble]) -> None:
        """Its words, or on WeCom the card that stands for them; and the bytes of its picture or file."""
        if reply.card is not None and self._door != "dingtalk":
            assert task_id(reply.card.task_id) in [bubble.task_id for bubble in shown], reply.text
            others, asks, _ = reply.text.partition("【请确认】")  # what is answered beside it is on no card
            assert not asks or _plain(neutral(others)) in _plain("".join(one.text for one in shown))
        else:
            words = "".join(one.card.get("sub_title_text", "") if one.card else one.text for one in shown)
            assert _plain(neutral(reply.text)) in _plain(words)
        if reply.card is not None:
            self._note_buttons(reply.card, shown)
        if carried := reply.picture or reply.document:
            files = [fake.kept(bubble.media_id) for fake in self._fakes for bubble in shown]
            assert any(file == carried.data for file in files), carried.name

    def _note_buttons(self, card: Card, shown: list[Bubble]) -> None:
        """Every button is there; a long label may be cut."""
        named = [one for one in shown if one.task_id == task_id(card.task_id)]
        *_, bubble = named or [one for one in shown if one.card and one.text == card.title]
        for ours, drawn in zip(card.buttons, (bubble.card or {})["button_list"], strict=True):
            assert _plain(ours.label).startswith(_plain(drawn["text"].removesuffix("…")))
            self._buttons[bubble.account, ours.label] = (bubble, drawn["key"])


def _plain(text: str) -> str:
    """But for what keeps signs from acting as markdown."""
    return "".join(normalize("NFKC", unquote(text)).split())


@asynccontextmanager
async def wired(door: str, program: Program) -> AsyncIterator[Wire]:
    async with AsyncExitStack() as stack:
        socket = stack.enter_context(get_unused_port_socket("127.0.0.1"))
        wire = Wire(door, program, f"http://127.0.0.1:{socket.getsockname()[1]}")
        await wire.connect(stack)
        app = web.Application()
        app.add_routes(wire.ours.routes)
        await stack.enter_async_context(TestServer(app, socket_factory=lambda *_: socket))
        yield wire
