"""Which rooms a message goes through: files visited and functions called, from the sealed letter to the sealed reply.

    python -m benchmarks.walk [--files]

The whole program answers at a moment of its own, so that two runs are equal. Each way is gone twice: the second
time nothing is made for the first time any more, and that one is counted.
"""

import argparse
import asyncio
import sys
import tempfile
import threading
from collections import Counter
from collections.abc import Awaitable, Callable
from datetime import datetime, timedelta
from itertools import count
from pathlib import Path
from types import FrameType
from typing import Any
from zoneinfo import ZoneInfo

from aiohttp import web

from benchmarks.envelopes import AES_KEY, AGENT, CORP, TOKEN, Sealer
from benchmarks.load import read_answer
from bot.app import build
from bot.config import load
from bot.domain.people import Branch, Office, Person, Roster
from bot.standards import shipped_standard
from bot.store import Store
from bot.store.schema import upgrade
from bot.tasks import ProcessRole

HOUSE = Path(__file__).resolve().parents[1]
ROOMS = tuple(f"{HOUSE / room}/" for room in ("bot", "handlers", "reminders"))
THURSDAY = datetime(2026, 11, 26, 15, 30, tzinfo=ZoneInfo("Asia/Shanghai"))
PORT = 18083


class Walk:
    """Counts the house's own functions while `on`; comprehensions are part of the function they stand in."""

    def __init__(self) -> None:
        self.on = False
        self.calls: Counter[str] = Counter()
        threading.setprofile(self._seen)
        sys.setprofile(self._seen)

    def _seen(self, frame: FrameType, event: str, _argument: Any) -> None:
        code = frame.f_code
        if self.on and event == "call" and code.co_filename.startswith(ROOMS) and code.co_name[0] != "<":
            self.calls[str(Path(code.co_filename).relative_to(HOUSE))] += 1

    async def along(self, name: str, way: Callable[[], Awaitable[object]], *, files: bool) -> None:
        self.calls.clear()
        self.on = True
        await way()
        await asyncio.sleep(0.2)  # what is settled afterwards belongs to it
        self.on = False
        print(f"{name}: {len(self.calls)} files, {self.calls.total()} calls")
        for file, calls in sorted(self.calls.items()) if files else ():
            print(f"  {calls:4} {file}")


def roster() -> Roster:
    branch = Branch("第三党支部", "三支部", has_committee=True)
    people = (
        Person("张华", "zhanghua", branch.name, offices=frozenset({Office.SECRETARY})),
        Person("张明", "zhangming", branch.name),
        Person("李强", "liqiang", branch.name),
    )
    return Roster((branch,), people)


async def walk(folder: Path, *, files: bool) -> None:
    now = THURSDAY
    config = folder / "config.toml"
    config.write_text(
        f"""[server]\nport = {PORT}\n[database]\nurl = "sqlite:///walk.db"\n[organ]\nname = "机关党委"\n"""
        f"""[wecom]\nenabled = true\ncorp_id = "{CORP}"\nagent_id = {AGENT}\nsecret = "walk"\ntoken = "{TOKEN}"\n"""
        f"""encoding_aes_key = "{AES_KEY}"\napi_base = "http://127.0.0.1:9"\n""",
        encoding="utf-8",
    )
    config.chmod(0o600)
    settings = load(config, {})
    upgrade(settings.database.url)
    way = Walk()
    store = Store.open(settings.database.url, lambda: now)
    store.run_now(lambda work: work.people.save(roster()))
    built = build(
        settings, shipped_standard(), store, lambda: now, part=ProcessRole.WEB
    )  # no courier beside it
    runner = web.AppRunner(built.web_app, access_log=None)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", PORT).start()
    sealer, numbers = Sealer(), count(10**12)

    async def say(account: str, text: str) -> None:
        reader, writer = await asyncio.open_connection("127.0.0.1", PORT)
        writer.write(sealer.message(account, text, next(numbers), int(now.timestamp())))
        status, _ = await read_answer(reader)
        writer.close()
        if status != 200:
            raise SystemExit(f"{text}: {status}")

    try:
        await say("zhanghua", "我们几分")
        await say("zhangming", "签到 党课")
        await way.along("我们几分", lambda: say("zhanghua", "我们几分"), files=files)
        now += timedelta(minutes=31)
        await way.along("一条提醒", built.remind, files=files)
        now += timedelta(hours=23)
        await say("liqiang", "签到")  # words are read anew for somebody with another office
        await way.along("签到", lambda: say("zhangming", "签到"), files=files)
    finally:
        await runner.cleanup()


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--files", action="store_true", help="every file with its calls")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="walk-") as folder:
        asyncio.run(walk(Path(folder), files=arguments.files))


if __name__ == "__main__":
    main()
