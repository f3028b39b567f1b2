"""Connections to the data base are cut again and again while everybody checks in."""

import asyncio
from contextlib import closing

from sqlalchemy import make_url

from benchmarks.cluster import Cluster
from bot.chat import Address, Incoming, TemporaryTrouble
from bot.store import Store
from tests import make
from tests.conftest import StandingClock
from tests.house.test_dispatch import everything_fits, warmed

MEMBERS, CUTS = 60, 12


async def test_nobody_is_apologised_to_while_the_platform_can_bring_it_again(
    postgres: Cluster, newest_schema: str, clock: StandingClock
) -> None:
    url = postgres.create("cut", newest_schema)
    with closing(Store.open(url, clock)) as store:
        store.run_now(lambda work: work.people.save(make.roster(MEMBERS)))
        bot = await warmed(store)
        in_vain: list[int] = []

        async def say(number: int, text: str) -> str:
            """As the platform does it: brought again until it is taken."""
            incoming = Incoming(f"{text}:{number}", Address("wecom", f"m{number}"), clock(), text)
            while True:
                try:
                    reply = await bot.answer(incoming, 60, everything_fits)
                except TemporaryTrouble:
                    in_vain.append(number)
                    await asyncio.sleep(0.02)
                else:
                    return reply.text if reply is not None else ""

        async def cut() -> None:
            for _ in range(CUTS):
                await asyncio.sleep(0.03)
                await asyncio.to_thread(
                    postgres.say,
                    f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{make_url(url).database}'",
                )

        cutting = asyncio.create_task(cut())
        answers = await asyncio.gather(
            *(say(n, text) for text in ("签到 党课", "我是谁") for n in range(MEMBERS))
        )
        await cutting
        await bot.finish()

    assert in_vain
    assert [answer for answer in answers if "抱歉" in answer] == []
    assert sum("签到成功" in answer for answer in answers) == MEMBERS
