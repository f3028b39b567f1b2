"""`fivestar demo`: everything on one machine, with no account and no network."""

import asyncio
import shutil
import socket
from calendar import FRIDAY
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Annotated

import typer
from aiohttp import web

from bot.affairs.house import House
from bot.app import Program, build
from bot.chat import Address
from bot.commands.common import fail
from bot.commands.house import font_of
from bot.commands.serve import run_until_told
from bot.config.sections import Database, FilesKept, Log, Organ, Section, Server, Settings
from bot.documents.imports import IMPORTS
from bot.domain.activity import Activity, Event, State
from bot.domain.people import OFFICE_NAMES, ROLE_NAMES, Office, Person, Role
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.ground.files import Files
from bot.ground.logs import set_up_logging
from bot.lab.courts import COURTS, Court
from bot.lab.login import PATH as LOGIN
from bot.lab.login import ChoiceOfPeople
from bot.lab.page import LabPage, Owner, Phone
from bot.lab.platform import FakePlatform, Place, World
from bot.lab.readings import Readings
from bot.lab.sample import furnish, write_roster_workbook
from bot.lab.sample.reading import lay_out
from bot.lab.sample.waiting import let_wait
from bot.lab.travel import TravellingClock
from bot.standards import shipped_standard
from bot.store import Store
from bot.store.schema import upgrade
from bot.store.work import Work
from handlers import all_routes

STEP = timedelta(minutes=30)
SPREAD = timedelta(minutes=3)
"""The messages of one moment go out over a few minutes."""
LONGEST_WALK = timedelta(days=40)


def demo(
    port: Annotated[int, typer.Option("--port", help="沙盒页面的端口")] = 8080,
    folder: Annotated[Path, typer.Option("--dir", help="数据放在哪里")] = Path("demo"),
    fresh: Annotated[bool, typer.Option("--fresh", help="清空样板数据，重新开始")] = False,
    start: Annotated[
        datetime | None,
        typer.Option("--at", formats=["%Y-%m-%dT%H:%M"], help="沙盒里现在是什么时候，默认就是现在"),
    ] = None,
) -> None:
    """在本机运行全部：两个样板机关、模拟的平台、沙盒页面；不需要账号和网络"""
    set_up_logging("WARNING", "text")
    if fresh and folder.exists():
        if not (folder / "fivestar.db").exists():
            fail(f"{folder} 不是沙盒数据的文件夹，没有清空。")
        shutil.rmtree(folder)
    folder.mkdir(parents=True, exist_ok=True)
    sandboxes = [_furnished(court, (folder / court.folder).resolve(), start) for court in COURTS]
    write_roster_workbook(folder / "名册样例.xlsx", sandboxes[0].clock().date())
    (folder / "台账样表.xlsx").write_bytes(IMPORTS["ledger"].blank())
    asyncio.run(_run(sandboxes[0], sandboxes[1], port))


@dataclass(frozen=True, slots=True)
class Sandbox:
    """One organ with its data, and a time of its own."""

    court: Court
    folder: Path
    store: Store
    clock: TravellingClock


def _furnished(court: Court, folder: Path, start: datetime | None) -> Sandbox:
    clock = TravellingClock()
    if start is not None:
        clock.set(start.replace(tzinfo=ZONE))
    url = f"sqlite:///{folder / 'fivestar.db'}"
    upgrade(url)
    store = Store.open(url, clock, court.home)
    if not store.read_now(lambda work: work.people.roster()).people:
        print(f"正在准备{court.name}的一年……", flush=True)
        house = House(shipped_standard(), load_calendar(), files=Files(folder / "files"))
        store.run_now(lambda work: furnish(work, work.today, house.calendar, house.standard, court.tables))
        store.run_now(lambda work: let_wait(work, work.today, house.calendar))
        store.run_now(lambda work: lay_out(work, house))
    store.run_now(lambda work: _something_today(work, court.phones[0].account))
    store.run_now(lambda work: _met(work, court.phones))
    return Sandbox(court, folder, store, clock)


def _something_today(work: Work, account: str) -> None:
    """A session of this member's branch for whatever day the demo is started on, so that 签到 has something to check in to."""
    work.acting(source="import")
    member = work.people.roster().person(account)
    if member is not None and not work.records.on_day(member.branch, work.today):
        event = Event.FRIDAY_STUDY if work.today.weekday() == FRIDAY else Event.THEME_DAY
        starts = f"{work.at:%H}:00"
        work.records.add(
            Activity(
                member.branch, event, work.today, starts_at=starts, place="三楼会议室", state=State.PLANNED
            )
        )


def _met(work: Work, phones: Sequence[Phone]) -> None:
    """Everybody is written to on the platform that his phone is on."""
    for phone in phones:
        person = work.people.roster().person(phone.account)
        if person is not None:
            work.people.meet(person, Address(phone.platform, phone.account))


async def _run(first: Sandbox, second: Sandbox, port: int) -> None:
    """The first organ at the port that was asked for, the second at any that is free."""
    async with AsyncExitStack() as running:
        free = running.enter_context(socket.create_server(("127.0.0.1", 0)))
        other_port = free.getsockname()[1]
        here, there = f"http://{first.court.host}:{port}", f"http://{second.court.host}:{other_port}"
        other = await _application(second, other_port, {first.court.name: f"{here}/lab"}, running)
        await web.SockSite(await _runner(other, running), free).start()
        app = await _application(first, port, {second.court.name: f"{there}/lab"}, running)
        greeting = (
            f"沙盒已就绪：{here}/lab\n"
            f"网页：{here}/\n"
            f"另一个机关，只用钉钉：{there}/lab\n"
            "在任意一部手机里试：签到 · 今天下午支委会 应到5 实到4 李强出差请假 · 我们几分\n"
            "按 Ctrl-C 结束。"
        )
        await run_until_told(app, "127.0.0.1", port, greeting)


async def _application(
    sandbox: Sandbox, port: int, neighbours: Mapping[str, str], running: AsyncExitStack
) -> web.Application:
    """The fake platforms are there first, at ports of their own: the bot may have something to send when it starts."""
    court, store, clock = sandbox.court, sandbox.store, sandbox.clock
    roster = store.read_now(lambda work: work.people.roster())
    world = World(
        clock, {person.account: person.name for person in roster.people}, f"http://127.0.0.1:{port}"
    )
    platforms = [make(world) for make in court.platforms]
    sections = _together([p.section(await _served(p, running)) for p in platforms])
    settings = Settings(
        server=Server(host=court.host, port=port),
        database=Database(),
        organ=Organ(name=court.organ),
        files=FilesKept(folder=str(sandbox.folder / "files")),
        log=Log(level="WARNING"),
    ).model_copy(update=sections)
    program = build(settings, shipped_standard(), store, clock, font_of(settings), entrance=LOGIN)
    readings = Readings(store, program.house, all_routes())

    async def explained(place: Place, account: str, text: str) -> str:
        return await readings.explained(Address(place.platform, account, place.room), text, clock())

    page = LabPage(
        phones=court.phones,
        owners=[Owner(p.account, p.name, _title(p)) for p in roster.people],
        platforms=platforms,
        world=world,
        clock=clock,
        on_travel=partial(walk, program, clock),
        explain=explained,
        organ=court.organ,
        neighbours=neighbours,
    )
    app = program.web_app
    app.add_routes([*page.routes(), *ChoiceOfPeople(program.site, page.phones, page.owners).routes()])
    app.on_shutdown.append(page.close)
    return app


def _together(made: Sequence[Section]) -> dict[str, Section]:
    """By name; two doors of one platform fill in one section."""
    names = {kind: name for name, kind in Settings.sections().items()}
    found: dict[str, Section] = {}
    for one in made:
        given = {key: getattr(one, key) for key in one.model_fields_set}
        found[names[type(one)]] = found.get(names[type(one)], one).model_copy(update=given)
    return found


async def _served(platform: FakePlatform, until_closed: AsyncExitStack) -> str:
    """The address at which a fake platform's servers answer from now on."""
    runner = await _runner(platform.application(), until_closed)
    until_closed.push_async_callback(platform.close)
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    return f"http://127.0.0.1:{runner.addresses[0][1]}"


async def _runner(app: web.Application, until_closed: AsyncExitStack) -> web.AppRunner:
    runner = web.AppRunner(app, access_log=None)
    await runner.setup()
    until_closed.push_async_callback(runner.cleanup)
    return runner


async def walk(application: Program, clock: TravellingClock, before: datetime, after: datetime) -> None:
    """Go through the skipped time by half hours, so that every message of it is sent at its own hour.

    The clock never goes back on the way: who was written to at 16:03 would get nothing more until then. So whoever
    travels to an hour at which reminders go out arrives when they have gone out.
    """
    moment = max(before, after - LONGEST_WALK).replace(minute=0, second=0, microsecond=0)
    while moment <= after:
        if moment > before:
            clock.set(moment)
            if await application.remind():
                clock.set(moment + SPREAD)
            while await application.courier.round():
                pass
        moment += STEP
    if after < before or clock() < after:
        clock.set(after)
    while await application.courier.round():
        pass


def _title(person: Person) -> str:
    posts = [ROLE_NAMES[role] for role in Role if role in person.roles]
    posts += [OFFICE_NAMES[office] for office in Office if office in person.offices]
    return f"{person.branch}{posts[0] if posts else '党员'}"
