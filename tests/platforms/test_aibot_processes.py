"""Real processes behind the AI bot's socket, killed and frozen: what was stored is answered, once, whoever is left."""

import asyncio
import os
import signal
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from aiohttp import web
from aiohttp.test_utils import TestServer

from bot.ground.clock import wall_clock
from bot.lab.aibot.socket import FakeSocket
from bot.lab.faults import Faults
from bot.lab.phones import Phones
from bot.store import Store
from bot.store.facts import facts
from tests import make
from tests.delivery.test_processes import start, until, workers

MEMBERS, KILLS = 60, 4


@asynccontextmanager
async def socket(url: str) -> AsyncIterator[tuple[FakeSocket, str]]:
    seeded = Store.open(url, wall_clock)
    seeded.run_now(lambda work: work.people.save(make.roster(MEMBERS)))
    seeded.close()
    api = FakeSocket("aib1", "s3cret", Phones(wall_clock), wall_clock, Faults())
    app = web.Application()
    app.add_routes(api.routes())
    async with TestServer(app) as server:
        yield api, f"ws://127.0.0.1:{server.port}/aibot"


def configuration(folder: Path, url: str, address: str) -> Path:
    config = folder / "config.toml"
    config.write_text(
        f'[database]\nurl = "{url}"\n[log]\nlevel = "ERROR"\n[files]\nfolder = "f"\n'
        f'[wecom]\nenabled = true\nbot_id = "aib1"\nbot_secret = "s3cret"\nsocket_base = "{address}"\n',
        encoding="utf-8",
    )
    config.chmod(0o600)
    return config


def answers(api: FakeSocket) -> Counter[str]:
    """How often each member read that he has checked in."""
    return Counter(bubble.account for bubble in api.phones.bubbles if "签到成功" in bubble.text)


async def check_in(api: FakeSocket, number: int) -> None:
    await api.message(f"m{number}", {"msgtype": "text", "text": {"content": "签到 党课"}})


def stored(url: str) -> Counter[str]:
    left = Store.open(url, wall_clock)
    found = left.read_now(lambda work: facts(work, kind="party_lecture"))
    left.close()
    return Counter(fact["member"] for fact in found if "member" in fact)


async def test_what_was_stored_when_the_process_was_killed_is_answered_by_the_next(
    url: str, tmp_path: Path
) -> None:
    async with socket(url) as (api, address):
        config = configuration(tmp_path, url, address)
        process = start(config)
        try:
            for kill in range(KILLS):
                await until(lambda kill=kill: api.subscribed > kill, 60)  # type: ignore[misc]
                for number in range(kill * 15, kill * 15 + 15):
                    await check_in(api, number)
                if kill == 0:  # all is stored, and no answer gets through
                    api.silent = True
                    await until(lambda: len(stored(url)) == 15, 20)
                await asyncio.sleep(0.05 * kill)  # before, within and after the commits
                os.kill(process.pid, signal.SIGKILL)
                process.wait()
                api.silent = False
                process = start(config)
            await until(lambda: api.subscribed > KILLS, 60)
            known = await asyncio.to_thread(stored, url)
            await until(lambda: answers(api).keys() == known.keys(), 60)

            for number in range(MEMBERS):  # who heard nothing says it again
                if f"m{number}" not in known:
                    await check_in(api, number)
            await until(lambda: len(answers(api)) == MEMBERS, 60)
        finally:
            process.terminate()
            assert await asyncio.to_thread(process.wait, 15) == 0
    assert stored(url) == Counter({f"m{number}": 1 for number in range(MEMBERS)})


async def test_a_frozen_process_is_replaced_and_does_not_come_back(url: str, tmp_path: Path) -> None:
    async with socket(url) as (api, address):
        config = configuration(tmp_path, url, address)
        with workers(config, 1) as (first,):
            await until(lambda: api.connected, 60)
            with workers(config, 1):
                await asyncio.sleep(3)
                assert api.subscribed == 1
                first.freeze()
                await until(lambda: api.subscribed == 2, 30)
                await check_in(api, 1)
                await until(lambda: answers(api) == Counter(["m1"]), 20)
                first.thaw()
                await check_in(api, 2)
                await until(lambda: answers(api) == Counter(["m1", "m2"]), 20)
                await asyncio.sleep(3)
                assert api.subscribed == 2
    assert stored(url) == Counter(["m1", "m2"])
