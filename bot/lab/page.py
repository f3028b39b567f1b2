"""The sandbox page: phones side by side, cards with working buttons, and the time bar."""

import asyncio
import json
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from pathlib import Path

from aiohttp import web
from jinja2 import Environment, FileSystemLoader

from bot.ground.clock import ZONE
from bot.ground.outgoing import at_most
from bot.lab.phones import Bubble
from bot.lab.platform import FakePlatform, Place, World
from bot.lab.travel import TravellingClock

HERE = Path(__file__).parent
CSP = "default-src 'self'; img-src 'self' data: blob:; style-src 'self'; script-src 'self'"
MAX_PICTURE = 10 * 1024 * 1024

Explain = Callable[[Place, str, str], Awaitable[str]]
"""How the bot reads what an account says there."""
OnTravel = Callable[[datetime, datetime], Awaitable[None]]


@dataclass(frozen=True, slots=True)
class Phone:
    """One phone on the page: whose it is, the role's name, sentences to try, and the platform that is open on it."""

    account: str
    role: str
    hints: tuple[str, ...]
    platform: str = "wecom"


@dataclass(frozen=True, slots=True)
class Owner:
    """Somebody a phone may be given to."""

    account: str
    name: str
    title: str


class LabPage:
    """Everything under /lab."""

    def __init__(
        self,
        *,
        phones: Sequence[Phone],
        owners: Sequence[Owner],
        platforms: Sequence[FakePlatform],
        world: World,
        clock: TravellingClock,
        on_travel: OnTravel,
        explain: Explain,
        organ: str,
        neighbours: Mapping[str, str],
    ) -> None:
        """`neighbours`: the sandboxes of other organs, name → address."""
        self._neighbours = neighbours
        self.phones, self.owners = phones, owners
        self._platforms = {platform.name: platform for platform in platforms}
        self._places = {place.id: place for platform in platforms for place in platform.places}
        self._world, self._shown, self._clock, self._faults = world, world.phones, clock, world.faults
        self._on_travel, self._explain, self._organ = on_travel, explain, organ
        self._template = Environment(
            loader=FileSystemLoader(HERE / "templates"), autoescape=True
        ).get_template("lab.html")

    def routes(self) -> list[web.AbstractRouteDef]:
        return [
            web.get("/lab", self.page),
            web.get("/lab/stream", self.stream),
            web.get("/lab/state", self.state),
            web.get("/lab/media/{id}", self.media),
            web.post("/lab/open", self.open),
            web.post("/lab/say", self.say),
            web.post("/lab/tap", self.tap),
            web.post("/lab/picture", self.picture),
            web.post("/lab/clock", self.clock),
            web.post("/lab/faults", self.faults),
            web.static("/lab/static", HERE / "static"),
        ]

    # ------------------------------------------------------------------ showing

    async def page(self, _request: web.Request) -> web.Response:
        html = self._template.render(
            phones=self.phones,
            owners=self.owners,
            organ=self._organ,
            places=self._places.values(),
            neighbours=self._neighbours,
        )
        return web.Response(text=html, content_type="text/html", headers={"Content-Security-Policy": CSP})

    async def state(self, _request: web.Request) -> web.Response:
        """All bubbles, the clock, the switches and the counters."""
        return _json(
            {
                "bubbles": [asdict(bubble) for bubble in self._shown.bubbles],
                "now": self._clock().isoformat(timespec="seconds"),
                "away": self._clock.away,
                "faults": {name: value for name, value in asdict(self._faults).items() if name != "counts"},
                "counts": dict(self._faults.counts),
                "traffic": self._world.traffic[-40:],
            }
        )

    async def stream(self, request: web.Request) -> web.StreamResponse:
        """Server-sent events: every new or changed bubble."""
        response = web.StreamResponse(
            headers={"Content-Type": "text/event-stream", "Cache-Control": "no-store"}
        )
        await response.prepare(request)
        async with self._shown.watch() as queue:
            while True:
                try:
                    event = await asyncio.wait_for(queue.get(), 15)
                    if event is None:
                        return response
                    line = f"data: {json.dumps(event, ensure_ascii=False)}\n\n"
                except TimeoutError:
                    line = ": still here\n\n"
                try:
                    await response.write(line.encode())
                except (ConnectionError, RuntimeError):
                    return response

    async def close(self, _app: web.Application) -> None:
        """End the streams: a page that is still open does not keep the program from stopping."""
        self._shown.tell(None)

    async def media(self, request: web.Request) -> web.Response:
        kept = (platform.kept(request.match_info["id"]) for platform in self._platforms.values())
        data = next((data for data in kept if data is not None), None)
        if data is None:
            raise web.HTTPNotFound
        return web.Response(body=data, content_type=_kind(data))

    # ------------------------------------------------------------------ what members do

    async def open(self, request: web.Request) -> web.Response:
        body = await request.json()
        place = self._place(str(body["place"]))
        return _json(
            {"status": await self._platforms[place.platform].opens(str(body["account"]), place.room)}
        )

    async def say(self, request: web.Request) -> web.Response:
        body = await request.json()
        place = self._place(str(body.get("place", "")))
        return _json({"status": await self.member_says(str(body["account"]), str(body["text"]), place)})

    async def member_says(self, account: str, text: str, place: Place) -> int:
        """A member types: by the platform's own protocol, like everything else."""
        read = await self._explain(place, account, text)
        self._shown.on(place.platform).show(account, "text", text, mine=True, read=read, room=place.room)
        return await self._platforms[place.platform].says(account, text, place.room)

    async def tap(self, request: web.Request) -> web.Response:
        body = await request.json()
        bubble = self._bubble(int(body["bubble"]))
        platform = self._platforms[bubble.platform]
        return _json({"status": await platform.taps(bubble, str(body["key"]), body.get("chosen", {}))})

    async def picture(self, request: web.Request) -> web.Response:
        account, place = request.query["account"], self._place(request.query.get("place", ""))
        data = await at_most(request.content, MAX_PICTURE + 1)
        if len(data) > MAX_PICTURE:
            raise web.HTTPRequestEntityTooLarge(MAX_PICTURE, len(data))
        platform = self._platforms[place.platform]
        id_ = platform.keep("图片", data)
        self._shown.on(place.platform).show(
            account, "image", "图片", mine=True, media_id=id_, room=place.room
        )
        return _json({"status": await platform.shows(account, id_, place.room)})

    def _place(self, id_: str) -> Place:
        """Where a phone is; the first platform's private chat unless it says."""
        return self._places.get(id_) or next(iter(self._places.values()))

    # ------------------------------------------------------------------ time and trouble

    async def clock(self, request: web.Request) -> web.Response:
        """Set the clock; forward travel lets the reminders of the skipped time come."""
        body = await request.json()
        before = self._clock()
        target = _target(str(body["to"]), before)
        if target is None:
            self._clock.back()
        else:
            self._clock.set(target)
        await self._on_travel(before, self._clock())
        self._shown.tell({"now": self._clock().isoformat(timespec="seconds"), "away": self._clock.away})
        return _json({"now": self._clock().isoformat(timespec="seconds")})

    async def faults(self, request: web.Request) -> web.Response:
        for name, value in (await request.json()).items():
            if name == "expire_tokens":
                for platform in self._platforms.values():
                    platform.expire_tokens()
            elif name != "counts" and hasattr(self._faults, name):
                setattr(self._faults, name, type(getattr(self._faults, name))(value))
        return _json({"ok": True})

    def _bubble(self, number: int) -> Bubble:
        if not 1 <= number <= len(self._shown.bubbles):
            raise web.HTTPNotFound
        return self._shown.bubbles[number - 1]


def _kind(data: bytes) -> str:
    if data[:4] == b"\x89PNG":
        return "image/png"
    return "image/jpeg" if data[:2] == b"\xff\xd8" else "application/octet-stream"


def _target(words: str, now: datetime) -> datetime | None:
    """A moment by name, or as typed; None is the present."""
    if words == "now":
        return None
    if words in ("hour", "day"):
        return now + (timedelta(hours=1) if words == "hour" else timedelta(days=1))
    if words == "thursday":
        ahead = (3 - now.weekday()) % 7
        target = (now + timedelta(days=ahead)).replace(hour=16, minute=0, second=0, microsecond=0)
        return target if target > now else target + timedelta(days=7)
    try:
        return datetime.fromisoformat(words).replace(tzinfo=ZONE)
    except ValueError:
        raise web.HTTPBadRequest from None


def _json(document: object) -> web.Response:
    return web.json_response(document, dumps=lambda d: json.dumps(d, ensure_ascii=False))
