"""The composition root: the only file that knows everybody. Read from top to bottom, it shows how the house hangs together."""

import asyncio
from collections.abc import AsyncIterator, Collection
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import chain

from aiohttp import web

from bot.affairs.checkup import folders
from bot.affairs.house import House, furnish
from bot.affairs.standards import as_in_force
from bot.config import Settings
from bot.config.sections import Privacy
from bot.conversation.dispatch import Dispatcher
from bot.conversation.turn import Dialogue
from bot.delivery.collector import Collector
from bot.delivery.courier import Courier
from bot.delivery.embedded import Embedded
from bot.delivery.engine import engine_for
from bot.delivery.held import Leaseholder
from bot.delivery.rounds import Rounds
from bot.delivery.watch import EVERY_S, Watch
from bot.domain.standard import Standard
from bot.ground.clock import Clock
from bot.ground.fonts import ChineseFont
from bot.ground.processes import own_name
from bot.language.phrase import preparations
from bot.language.weighed.weighing import loadings
from bot.platforms import Platform, enabled
from bot.store import Store, Work
from bot.tasks import ProcessRole, Renewer, Tasks, Warmer
from bot.web import health
from bot.web.entrances import PATH as ENTRANCES
from bot.web.entrances import Entrances
from bot.web.link import LinkDoor
from bot.web.login import LoginDoor
from bot.web.on_demand import PagesOnDemand
from bot.web.site import Site
from handlers import all_routes
from reminders import ALL
from reminders.planner import fallen_due, promise, rung_until

COLLECT_EVERY_S, RENEW_EVERY_S, FOLLOW_EVERY_S = 5.0, 60.0, 5.0
SETTLED_S = 10.0
"""Pages compute for themselves what is not there yet."""
QUIET_S = 5.0
"""After so long without a message, what the next ones will need is prepared further."""
LOT = 50
"""The reminders of so many people are written in one transaction."""
PLANNER_S = 30.0
"""Among all processes one plans the reminders, for so long at a time."""


@dataclass
class Program:
    """The assembled program. Its tasks run as long as `web_app` does, which is served by the caller."""

    store: Store
    house: House
    dispatcher: Dispatcher
    courier: Courier
    web_app: web.Application
    site: Site
    privacy: Privacy
    clock: Clock
    owner: str
    watch: Watch
    tasks: Tasks = field(init=False)

    async def follow_standard(self) -> int:
        """Go by what is in force now: another process may have put it there, or a new year has begun."""
        house = await self.store.read(lambda work: as_in_force(work, self.house, work.today.year))
        if house is not self.house:
            self.house = self.site.house = house
            self.dispatcher.go_by(Dialogue(all_routes(), house))
        return 0

    async def tidy(self) -> None:
        """Forget what need not be kept: what was heard and asked, and later what was sent (`[privacy]`)."""
        heard, sent = (
            self.clock() - timedelta(days=days)
            for days in (self.privacy.raw_text_days, self.privacy.free_text_days)
        )
        missed = heard if self.privacy.keep_misses else self.clock() + timedelta(days=1)

        def forget(work: Work) -> None:
            work.inbox.forget(heard)
            work.pending.forget(heard)
            work.promises.forget(sent)
            work.sessions.forget(work.at)
            work.imports.forget(work.at)
            work.sayings.forget(missed.date())
            work.standings.forget(before=work.today.year - 1)

        await self.store.run(forget)

    async def remind(self) -> int:
        """Promise what fell due, unless another process is about it.

        Found out on a reader and written in lots, so that nobody who checks in at nine has to wait for it.
        """
        if not await self.store.run(lambda work: work.leases.take("planner", self.owner, PLANNER_S)):
            return 0
        now = self.clock()
        rung = await self.store.read(lambda work: fallen_due(ALL, work, now, self.house))
        if rung is None:
            return 0
        new = 0
        for lot in rung.by_people(LOT):
            new += await self.store.run(lambda work, lot=lot: promise(lot, work, now, self.house))  # type: ignore[misc]
        await self.store.run(lambda work: rung_until(rung, work, now))
        if new:
            self.tasks.courier.nudge()
        return new


def build(
    settings: Settings,
    standard: Standard,
    store: Store,
    clock: Clock,
    font: ChineseFont | None = None,
    part: ProcessRole = ProcessRole.ALL,
    entrance: str = "",
) -> Program:
    """Put everything together. Nothing runs yet and nothing is listening.

    `entrance` is the page where people say who they are, unless it is the platform's login.
    """
    house = furnish(settings, standard, font)

    def nudge() -> None:
        sending.nudge()
        collecting.nudge()

    dispatcher = Dispatcher(store, Dialogue(all_routes(), house), nudge, lambda address: watch.news(address))
    platforms = enabled(settings, dispatcher, clock)
    owner = own_name()
    postmen = {name: platform.postman for name, platform in platforms.items()}
    looks = [platform.look for platform in platforms.values() if platform.look is not None]
    watch = Watch(store, lambda: folders(settings), looks, postmen)
    courier = Courier(
        store,
        postmen,
        clock,
        owner,
        lease_s=settings.delivery.lease_s,
        hours=lambda moment: house.window.next_moment(moment, house.calendar),
        away=lambda: [name for name, platform in platforms.items() if not platform.here()],
    )
    sending = Embedded(courier)
    sources = {name: platform.source for name, platform in platforms.items()}
    collector = Collector(store, sources, house.files, clock, postmen)
    collecting = Rounds("collector", collector.round, COLLECT_EVERY_S)
    renewer = Renewer(store, lambda: built.house, clock, owner, lambda: dispatcher.heard)
    renewing = Rounds("renewer", renewer.round, RENEW_EVERY_S, first_after_s=SETTLED_S)
    app = web.Application(client_max_size=1024 * 1024)
    logins = {name: platform.login for name, platform in platforms.items() if platform.login is not None}
    several = len(logins) > 1 or (platforms and not logins)
    entrance = entrance or (ENTRANCES if several else f"/login/{next(iter(logins), settings.home)}")
    site = Site(store, house, nudge, address=settings.server.public_url, entrance=entrance)
    if part is not ProcessRole.WORKER:
        app.add_routes([*site.ground(), *Entrances(site, logins).routes(), *LinkDoor(site).routes()])
        app.router.register_resource(PagesOnDemand(site))
        for platform in platforms.values():
            app.add_routes(platform.routes)
        for name, login in logins.items():
            app.add_routes(LoginDoor(site, name, login).routes())
    built = Program(store, house, dispatcher, courier, app, site, settings.privacy, clock, owner, watch)
    engine = engine_for(settings.database.url, courier)
    alone = part is ProcessRole.ALL and engine is None
    connections = [
        Leaseholder(name, platform.hold, store, owner)
        for name, platform in platforms.items()
        if platform.hold is not None
    ]
    watching = [Rounds("watch", watch.round, EVERY_S, first_after_s=SETTLED_S)]
    if not settings.standard.file:
        watching.append(Rounds("standard", built.follow_standard, FOLLOW_EVERY_S))
    warmer = Warmer(chain(loadings(), preparations()), lambda: dispatcher.heard)
    watching.append(Rounds("warmer", warmer.round, QUIET_S, first_after_s=SETTLED_S))
    built.tasks = Tasks(
        part,
        watching,
        dispatcher,
        sending,
        collecting,
        renewing,
        connections,
        engine,
        built.remind,
        built.tidy,
        alone,
    )
    token = settings.server.metrics_token.get_secret_value()
    app.add_routes(
        health.routes(lambda: _ready(built), lambda: watch.found, lambda: store.read(_owed), token)
    )
    app.cleanup_ctx.append(lambda _app: _running(built, platforms.values()))
    return built


async def _running(built: Program, platforms: Collection[Platform]) -> AsyncIterator[None]:
    """From start-up to shut-down."""
    await built.tasks.start()
    yield
    await built.tasks.stop()
    for platform in platforms:
        await platform.close()
    await asyncio.to_thread(built.store.close)


async def _ready(built: Program) -> str:
    try:
        current = await asyncio.to_thread(built.store.is_current)
    except Exception:  # noqa: BLE001 - whatever is wrong with the data base, the answer is the same
        return "database"
    if not current:
        return "schema"
    return built.watch.deaf if built.tasks.alive else "courier"


def _owed(work: Work) -> dict[str, int]:
    """How many messages are in which state."""
    return work.promises.counts()
