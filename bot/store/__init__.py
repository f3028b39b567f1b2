"""The only room that speaks SQL: `Store.run(fn)` gives `fn` one transaction, its Work."""

import asyncio
from collections.abc import Callable
from typing import TypeVar, cast

from sqlalchemy.engine import Engine

from bot.config.platforms import HOME
from bot.ground.clock import Clock
from bot.store import schema
from bot.store.engine import make_engine
from bot.store.group_commit import GroupCommit
from bot.store.people import RosterCache
from bot.store.pool import Pool
from bot.store.runner import Runner, Told
from bot.store.schema import SchemaOutOfDate
from bot.store.transaction import Transaction
from bot.store.work import Work

__all__ = ["SchemaOutOfDate", "Store", "Work"]

T = TypeVar("T")


class Store:
    """One data base. Handlers' functions run whole in its threads; what they return comes back after the commit."""

    def __init__(self, runner: Runner, clock: Clock, home: str = HOME) -> None:
        self._runner = runner
        self._clock = clock
        self._rosters = RosterCache(home)

    @classmethod
    def open(cls, url: str, clock: Clock, home: str = HOME) -> "Store":
        """Open without migrating. `home` is the platform on which members are reached who have not spoken yet.

        Raises:
            SchemaOutOfDate: the data base is at another revision.
        """
        engine = make_engine(url)
        try:
            schema.require_newest(engine)
        except BaseException:
            engine.dispose()
            raise
        return cls(_runner(url, engine), clock, home)

    async def run(self, fn: Callable[[Work], T]) -> T:
        """One write transaction, all of it or nothing; returns after the commit."""
        future: asyncio.Future[T] = asyncio.get_running_loop().create_future()

        def told(result: T | None, error: Exception | None) -> None:
            if future.done():  # the one who asked has gone
                return
            if error is None:
                future.set_result(cast(T, result))
            else:
                future.set_exception(error)

        self.run_then(fn, told)
        return await future

    def run_then(self, fn: Callable[[Work], T], told: Told[T]) -> None:
        """The same for whoever would rather be called than wait: on his loop, with the result or what went wrong."""
        loop = asyncio.get_running_loop()
        self._runner.write_then(lambda together: self._write(fn, together), loop, told)

    async def read(self, fn: Callable[[Work], T]) -> T:
        """A consistent view on a reader connection; nothing can be written."""
        return await asyncio.wrap_future(self._runner.read(lambda together: self._read(fn, together)))

    def run_now(self, fn: Callable[[Work], T]) -> T:
        """`run` for commands and tests, without an event loop."""
        return self._runner.write(lambda together: self._write(fn, together)).result()

    def read_now(self, fn: Callable[[Work], T]) -> T:
        return self._runner.read(lambda together: self._read(fn, together)).result()

    def close(self) -> None:
        """Finish what waits and let go of all connections."""
        self._runner.close()

    def is_current(self) -> bool:
        """Whether the data base answers and stands at the newest revision."""
        return schema.current(self._runner.engine) == schema.newest()

    def passes(self, error: BaseException) -> bool:
        """Whether an error is not of our making: the data base is away, locked or full, and the same may succeed later."""
        return self._runner.passes(error)

    def _write(self, fn: Callable[[Work], T], together: Transaction) -> T:
        work = Work(together, self._clock(), self._rosters)
        result = fn(work)
        work.finish()
        work.close()
        return result

    def _read(self, fn: Callable[[Work], T], together: Transaction) -> T:
        return fn(Work(together, self._clock(), self._rosters))


def _runner(url: str, engine: Engine) -> Runner:
    if engine.dialect.name == "sqlite":
        return GroupCommit(engine, make_engine(url, read_only=True))
    return Pool(engine)
