"""The bot is killed, or frozen, while people talk to it on DingTalk: what it acknowledged it did, once, and everybody gets an answer."""

import asyncio
import os
import signal
from collections import Counter
from pathlib import Path

from aiohttp.test_utils import TestServer
from sqlalchemy import text

from bot.ground.clock import wall_clock
from bot.lab.dingtalk.platform import FakeDingTalk
from bot.lab.platform import World
from bot.store import Store, Work
from tests import make
from tests.delivery.test_processes import start, until, workers
from tests.platforms.test_aibot_processes import stored
from tests.serving import Serving

MEMBERS, KILLS = 45, 3


def configuration(folder: Path, url: str, fake: FakeDingTalk, address: str, lease_s: int = 1) -> Path:
    config, section = folder / "config.toml", fake.section(address)
    config.write_text(
        f'[database]\nurl = "{url}"\n[log]\nlevel = "ERROR"\n[delivery]\nlease_s = {lease_s}\n[files]\nfolder = "f"\n'
        f'[dingtalk]\nenabled = true\nclient_id = "{section.client_id}"\n'
        f'client_secret = "{section.client_secret.get_secret_value()}"\n'
        f'api_base = "{address}"\noapi_base = "{address}"\n',
        encoding="utf-8",
    )
    config.chmod(0o600)
    return config


def organisation(url: str) -> FakeDingTalk:
    """The same people in the store and on a platform that brings a message until it is acknowledged."""
    seeded = Store.open(url, wall_clock)
    seeded.run_now(lambda work: work.people.save(make.roster(MEMBERS)))
    seeded.close()
    world = World(wall_clock, {f"m{n}": f"党员{n}" for n in range(MEMBERS)}, "")
    fake = FakeDingTalk(world)
    fake.gateway.again_s, fake.gateway.deliveries = 0.3, 1000
    return fake


async def test_every_acknowledged_check_in_is_stored_once_and_answered(url: str, tmp_path: Path) -> None:
    fake = organisation(url)
    async with TestServer(fake.application()) as server:
        config = configuration(tmp_path, url, fake, f"http://127.0.0.1:{server.port}")
        process = start(config)
        try:
            for kill in range(KILLS):
                await until(lambda: bool(fake.gateway.connections), 60)
                some = range(kill * MEMBERS // KILLS, (kill + 1) * MEMBERS // KILLS)
                saying = [asyncio.create_task(fake.says(f"m{n}", "签到 党课", "")) for n in some]
                await asyncio.sleep(0.02 * kill)  # before, within and after the commits
                os.kill(process.pid, signal.SIGKILL)
                process.wait()
                process = start(config)
                assert set(await asyncio.gather(*saying)) == {200}
            await until(lambda: all(answered(fake, n) for n in range(MEMBERS)), 60)
        finally:
            process.terminate()
            assert await asyncio.to_thread(process.wait, 15) == 0

    assert stored(url) == Counter({f"m{n}": 1 for n in range(MEMBERS)})


async def test_a_frozen_process_is_replaced_and_does_nothing_twice_when_it_wakes(
    url: str, tmp_path: Path
) -> None:
    """Its connection stays open and is given messages, which it finds when the other has long stored them."""
    fake = organisation(url)
    gateway = fake.gateway
    async with TestServer(fake.application()) as server:
        # two live at once here: an answer whose lease ends while it is being sent is sent by the other, too
        config = configuration(tmp_path, url, fake, f"http://127.0.0.1:{server.port}", lease_s=6)
        with workers(config, 1) as (first,):
            await until(lambda: gateway.opened == 1, 60)
            await asyncio.to_thread(freeze, first, url)
            with workers(config, 1):
                await check_in(fake, range(5))
                taken_over = gateway.connections[-1]
                first.thaw()
                await until(lambda: gateway.connections == [taken_over], 60)
                await check_in(fake, range(5, 10))
                await until(lambda: all(answered(fake, n) for n in range(10)), 60)
    once = Counter(f"m{n}" for n in range(10))
    assert stored(url) == once
    assert Counter(one.account for one in fake.phones.bubbles if "签到成功" in one.text) == once


def freeze(process: Serving, url: str) -> None:
    """Between two transactions: who is frozen within one keeps SQLite's only writer, or its lease's row, to himself."""

    def holding_both(work: Work) -> None:
        work.connection.execute(text("UPDATE leases SET owner = owner"))
        process.freeze()

    store = Store.open(url, wall_clock)
    store.run_now(holding_both)
    store.close()


async def check_in(fake: FakeDingTalk, numbers: range) -> None:
    """Until each is acknowledged."""
    async with asyncio.timeout(180):
        assert set(await asyncio.gather(*(fake.says(f"m{n}", "签到 党课", "") for n in numbers))) == {200}


def answered(fake: FakeDingTalk, number: int) -> bool:
    return any("签到" in bubble.text for bubble in fake.phones.of(f"m{number}"))
