"""Slow handlers, repeated deliveries, broken handlers: what the platform and the person get."""

import asyncio
import sqlite3
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager

import pytest
from sqlalchemy import make_url

from benchmarks.cluster import Cluster
from bot.affairs.house import House
from bot.chat import Address, Incoming, Reply, Tap, TemporaryTrouble
from bot.conversation.dispatch import Dispatcher
from bot.conversation.router import Message, Route, Router
from bot.conversation.turn import Dialogue
from bot.ground.almanac import load_calendar
from bot.language.intents import Intent
from bot.standards import shipped_standard
from bot.store import Store
from bot.store.facts import facts
from bot.store.work import Work
from handlers import all_routes
from tests import make
from tests.conftest import StandingClock

TO = Address("wecom", "m5")
PATIENCE = 0.2


def everything_fits(_reply: Reply) -> bool:
    return True


def only_text_fits(reply: Reply) -> bool:
    return reply.card is None


def replaced(intent: Intent, handler: Route) -> Router:
    router = Router()
    for route in all_routes():
        router.add(handler if (route.intent, route.about) == (intent, "") else route)
    return router


def dispatcher(
    store: Store, routes: Router | None = None, news: Callable[[Address], str] = lambda _address: ""
) -> Dispatcher:
    dialogue = Dialogue(routes or all_routes(), House(shipped_standard(), load_calendar(), "机关党委"))
    return Dispatcher(store, dialogue, lambda: None, news)


def pushed(store: Store) -> list[str]:
    return [
        p.reply.text
        for p in store.read_now(lambda work: work.promises.of(TO))
        if not p.key.startswith("notice:")
    ]


async def warmed(store: Store, routes: Router | None = None) -> Dispatcher:
    """A dispatcher that has seen the roster: the first message of all always goes the writing way."""
    made = dispatcher(store, routes)
    await made.answer(Incoming("first", TO, make.NOON, "收到"), 3, everything_fits)
    return made


async def test_a_slow_question_is_acknowledged_empty_and_answered_by_a_push(
    store: Store, clock: StandingClock
) -> None:
    def slow(message: Message, work: Work) -> Reply:
        time.sleep(PATIENCE * 2)  # in its own thread
        return Reply("算好了")

    routes = replaced(Intent.QUERY_STANDING, Route(Intent.QUERY_STANDING, slow, "我们几分", reads=True))
    asked = await warmed(store, routes)
    incoming = Incoming("slow", TO, clock(), "我们几分")

    first = await asked.answer(incoming, PATIENCE, everything_fits)
    await asked.finish()

    assert first is None
    assert pushed(store) == ["算好了"]


async def test_a_question_accepted_before_a_crash_is_answered_after_the_restart(
    store: Store, clock: StandingClock
) -> None:
    incoming = Incoming("q", TO, clock(), "我是谁")
    store.run_now(lambda work: work.inbox.accept("q", incoming))

    restarted = dispatcher(store)
    assert await restarted.resume() == 1
    await restarted.finish()

    assert len(pushed(store)) == 1
    assert await restarted.resume() == 0


async def test_the_same_delivery_twice_has_one_effect_and_the_same_answer(
    store: Store, clock: StandingClock
) -> None:
    heard = await warmed(store)
    incoming = Incoming("c", TO, clock(), "签到 党课")

    answers = await asyncio.gather(*(heard.answer(incoming, 3, everything_fits) for _ in range(3)))
    again = await dispatcher(store).answer(incoming, 3, everything_fits)

    assert {answer.text for answer in [*answers, again] if answer} == {"党员5同志，12:00签到成功：党课。"}
    marks = [fact for fact in store.read_now(lambda work: facts(work)) if "member" in fact]
    assert len(marks) == 1


async def test_a_repeated_delivery_gets_the_first_answer_also_where_it_would_fail_now(
    store: Store, clock: StandingClock
) -> None:
    said: list[str] = []

    def once(message: Message, work: Work) -> Reply:
        said.append(message.text)
        if len(said) > 1:
            raise RuntimeError("a mistake of ours")
        return Reply("登记了")

    heard = await warmed(store, replaced(Intent.CHECK_IN, Route(Intent.CHECK_IN, once, "签到")))
    incoming = Incoming("twice", TO, clock(), "签到 党课")

    answers = [await heard.answer(incoming, 3, everything_fits) for _ in range(2)]

    assert answers == [Reply("登记了"), Reply("登记了")]


async def test_what_does_not_fit_into_the_direct_answer_is_pushed_once(
    store: Store, clock: StandingClock
) -> None:
    heard = await warmed(store)
    incoming = Incoming("m", Address("wecom", "m0"), clock(), "支委会 应到5 实到5")

    assert await heard.answer(incoming, 3, only_text_fits) is None
    assert await heard.answer(incoming, 3, only_text_fits) is None

    promised = store.read_now(lambda work: work.promises.of(Address("wecom", "m0")))
    assert len([p for p in promised if p.key.startswith("answer:")]) == 1


async def test_a_broken_handler_apologises_with_a_number_and_writes_nothing(
    store: Store, clock: StandingClock, caplog: pytest.LogCaptureFixture
) -> None:
    def broken(message: Message, work: Work) -> Reply:
        work.audit.note("half", "done")
        raise RuntimeError("a mistake of ours")

    routes = replaced(Intent.CHECK_IN, Route(Intent.CHECK_IN, broken, "签到"))
    heard = await warmed(store, routes)
    before = store.read_now(lambda work: work.audit.verify()).records

    reply = await heard.answer(Incoming("b", TO, clock(), "签到 党课"), 3, everything_fits)

    assert reply is not None
    assert reply.text.startswith("抱歉，这条消息处理时出了问题，没有登记。")
    assert store.read_now(lambda work: work.audit.verify()).records == before
    assert "签到" not in caplog.text.replace("签到成功", "")


@contextmanager
def away(url: str, request: pytest.FixtureRequest) -> Iterator[None]:
    """The data base cannot be used for a while: another process keeps the file locked, or the server lets nobody in."""
    if url.startswith("sqlite"):
        with closing(sqlite3.connect(url.removeprefix("sqlite:///"), isolation_level=None)) as other:
            other.execute("BEGIN IMMEDIATE")
            yield
            other.execute("ROLLBACK")
        return
    cluster: Cluster = request.getfixturevalue("postgres")
    name = make_url(url).database
    cluster.say(f"ALTER DATABASE {name} ALLOW_CONNECTIONS false")
    cluster.say(f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{name}'")
    yield
    cluster.say(f"ALTER DATABASE {name} ALLOW_CONNECTIONS true")


@pytest.mark.parametrize("text", ["签到 党课", "我是谁"])
async def test_while_the_data_base_is_away_nothing_is_heard_and_nobody_gets_an_apology(
    url: str, clock: StandingClock, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch, text: str
) -> None:
    monkeypatch.setattr("bot.store.engine.BUSY_MS", 50)
    with closing(Store.open(url, clock)) as store:
        store.run_now(lambda work: work.people.save(make.roster()))
        heard = await warmed(store)
        incoming = Incoming("again", TO, clock(), text)

        with away(url, request), pytest.raises(TemporaryTrouble):
            await heard.answer(incoming, 3, everything_fits)
        reply = await heard.answer(incoming, 3, everything_fits)
        await heard.finish()
        assert pushed(store) == []

    assert reply is not None
    assert reply.text.startswith("党员5同志，12:00签到成功" if text == "签到 党课" else "您是党员5同志")


async def test_a_connection_lost_in_the_middle_of_a_message_is_no_fault_of_ours(
    store: Store, clock: StandingClock
) -> None:
    """On SQLite there is none to lose: a full disk undoes the transaction just so."""
    lost: list[str] = []

    def interrupted(message: Message, work: Work) -> Reply:
        dialect = work.connection.dialect.name
        if not lost:
            lost.append(dialect)
            if dialect == "postgresql":
                work.connection.exec_driver_sql("SELECT pg_terminate_backend(pg_backend_pid())")
            size = work.connection.exec_driver_sql("PRAGMA page_count").scalar_one()
            work.connection.exec_driver_sql(f"PRAGMA max_page_count = {size}")
            for number in range(1000):
                work.promises.add(f"filling:{number}", TO, Reply("满" * 1000))
        return Reply("好了")

    heard = await warmed(store, replaced(Intent.CHECK_IN, Route(Intent.CHECK_IN, interrupted, "签到")))
    incoming = Incoming("cut", TO, clock(), "签到 党课")
    with pytest.raises(TemporaryTrouble):
        await heard.answer(incoming, 3, everything_fits)
    if lost == ["sqlite"]:
        store.run_now(lambda work: work.connection.exec_driver_sql("PRAGMA max_page_count = 1000000"))

    assert await heard.answer(incoming, 3, everything_fits) == Reply("好了")
    assert store.read_now(lambda work: work.audit.verify()).ok


async def test_a_write_that_cannot_commit_in_time_is_not_acknowledged(
    store: Store, clock: StandingClock
) -> None:
    heard = await warmed(store)
    gate = asyncio.Event()
    loop = asyncio.get_running_loop()

    def hold(work: Work) -> None:
        asyncio.run_coroutine_threadsafe(gate.wait(), loop).result()

    holding = [
        asyncio.create_task(store.run(hold)) for _ in range(8)
    ]  # the writer, and every thread of a pool
    await asyncio.sleep(0.05)
    with pytest.raises(TemporaryTrouble):
        await heard.answer(Incoming("late", TO, clock(), "签到 党课"), 0.05, everything_fits)
    gate.set()
    await asyncio.gather(*holding)
    await heard.finish()

    again = await heard.answer(Incoming("late", TO, clock(), "签到 党课"), 3, everything_fits)

    assert pushed(store) == ["党员5同志，12:00签到成功：党课。"]
    assert again is None  # the push has brought it


# ---------------------------------------------------------------------- what comes once


async def test_an_answer_that_got_through_is_owed_no_longer(store: Store, clock: StandingClock) -> None:
    heard = await warmed(store)
    for number, text in enumerate(("签到 党课", "我是谁")):
        incoming = Incoming(f"once{number}", TO, clock(), text, once=True)
        reply = await heard.answer(incoming, 3, everything_fits)
        assert reply
        await heard.told(incoming, reply)
    await heard.finish()

    clock.move(minutes=1)
    assert await dispatcher(store).resume() == 0
    assert pushed(store) == []


@pytest.mark.parametrize("text", ["签到 党课", "我是谁"])
async def test_an_answer_that_died_with_its_process_is_pushed_by_another(
    store: Store, clock: StandingClock, text: str
) -> None:
    heard = await warmed(store)
    reply = await heard.answer(Incoming("once", TO, clock(), text, once=True), 3, everything_fits)
    await heard.finish()

    clock.move(minutes=1)
    await dispatcher(store).resume()

    assert reply
    assert pushed(store) == [reply.text]
    due = store.run_now(lambda work: work.promises.claim("courier", 60, 10))
    assert reply.text in [promise.reply.text for promise in due]
    assert await dispatcher(store).resume() == 0


async def test_an_answer_the_door_could_not_give_goes_out_at_once(store: Store, clock: StandingClock) -> None:
    heard = await warmed(store)
    incoming = Incoming("once", TO, clock(), "签到 党课", once=True)
    reply = await heard.answer(incoming, 3, everything_fits)
    await heard.push(incoming, reply)

    due = store.run_now(lambda work: work.promises.claim("courier", 60, 10))

    assert reply
    assert reply.text in [promise.reply.text for promise in due]


async def test_a_tapped_cards_new_label_is_given_though_the_words_are_pushed(
    store: Store, clock: StandingClock
) -> None:
    heard, secretary = await warmed(store), Address("wecom", "m0")
    said = Incoming("said", secretary, clock(), "今天党课 应到10 实到9 党员8请假")
    asked = await heard.answer(said, 3, everything_fits)
    assert asked
    assert asked.card

    tap = Incoming("tap", secretary, clock(), tap=Tap(asked.card.buttons[1].key))
    reply = await heard.answer(tap, 3, lambda _reply: False)

    assert reply == Reply("", done="已取消")
    assert store.read_now(lambda work: work.promises.has("answer:tap"))
