"""The ground that all pages stand on: who looks, what he may send, how it is shown. No page does any of it itself."""

import logging
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import nullcontext
from dataclasses import replace
from datetime import timedelta
from urllib.parse import quote, unquote

from aiohttp import web

from bot import refusals
from bot.affairs.house import House
from bot.domain.refusal import NotAllowed, Refusal
from bot.store import Store, Work
from bot.web import menu
from bot.web.assets import Assets
from bot.web.forms import SentForm, sent_with
from bot.web.rendering import Renderer
from bot.web.safety import HEADERS, form_token, own_path, same
from bot.web.visit import Download, GoTo, Look, NotHere, Page, Press, Shown, Visit

log = logging.getLogger(__name__)

COOKIE = "fivestar"
LASTS = timedelta(hours=12)
"""A working day: next morning whoever comes from WeCom is known again without a question."""

Handler = Callable[[web.Request], Awaitable[web.Response]]


class Site:
    """All pages of one program.

    `address` is the program's own, as browsers know it; `entrance` the page where a browser says who sits before it.
    """

    def __init__(
        self, store: Store, house: House, nudge: Callable[[], None], *, address: str, entrance: str
    ) -> None:
        self.store, self.house, self.address = store, house, address
        self._nudge, self._entrance = nudge, entrance
        self._assets = Assets()
        self._renderer = Renderer(self._assets)

    def ground(self) -> list[web.RouteDef]:
        """What belongs to no page."""
        return [web.get("/static/{name}", self._assets.serve), web.get("/logout", self.part)]

    def routes(self, pages: Iterable[Look | Press]) -> list[web.RouteDef]:
        return [
            web.get(page.path, self._looking(page))
            if isinstance(page, Look)
            else web.post(page.path, self._pressing(page))
            for page in pages
        ]

    # ------------------------------------------------------------------ coming and going

    async def admit(self, account: str, path: str, platform: str = "") -> web.Response:
        """Who was found to sit before the browser is logged in, if the roster knows him, and gets the page he asked for.

        `platform`: whose account it is, unless it is the unit's own.
        """
        secret = self.house.chance()

        def begin(work: Work) -> bool:
            roster = work.people.roster()
            person = roster.at(platform, account) if platform else roster.person(account)
            if person is None:
                return False
            work.acting(actor=person.account, source="web")
            work.sessions.begin(secret, person, work.at + LASTS)
            work.audit.note("logged_in", f"member:{person.account}")
            return True

        if not await self.store.run(begin):
            return self.say(
                "名册里没有您", "请联系所在党支部书记或机关党委办公室，把您的账号加入党员名册后再试。", 403
            )
        response = self.go(own_path(path))
        self.keep(response, COOKIE, secret, LASTS)
        return response

    async def part(self, request: web.Request) -> web.Response:
        """/logout: over on the server, whatever becomes of the cookie."""
        secret = request.cookies.get(COOKIE, "")
        await self.store.run(lambda work: work.sessions.end(secret))
        response = self.say("您已退出", "可以关闭本页。")
        response.del_cookie(COOKIE)
        return response

    def keep(self, response: web.Response, name: str, value: str, lasts: timedelta, path: str = "/") -> None:
        """A cookie that no script reads and no other site's form sends along."""
        secure = self.address.startswith("https:")
        seconds = int(lasts.total_seconds())
        response.set_cookie(
            name, value, max_age=seconds, path=path, httponly=True, samesite="Lax", secure=secure
        )

    def go(self, path: str, status: int = 302) -> web.Response:
        """To a path of ours, at the address of the configuration: what a request says of its host proves nothing."""
        return web.Response(status=status, headers=HEADERS | {"Location": self.address + path})

    def say(self, heading: str, sentence: str, status: int = 200) -> web.Response:
        """A page that needs nobody before it."""
        return self._html(
            Page("said.html", {"heading": heading, "sentence": sentence}, status), {"entries": []}
        )

    def offer(self, heading: str, sentence: str, doors: Sequence[tuple[str, str]]) -> web.Response:
        """As `say`, with buttons that lead on: name and path."""
        facts = {"heading": heading, "sentence": sentence, "doors": doors}
        return self._html(Page("doors.html", facts), {"entries": []})

    # ------------------------------------------------------------------ a page, a form

    def _looking(self, page: Look) -> Handler:
        async def look(request: web.Request) -> web.Response:
            return await self._answer(request, page.show, SentForm(request.query))

        return look

    def _pressing(self, page: Press) -> Handler:
        async def press(request: web.Request) -> web.Response:
            try:
                sent = await sent_with(request, page.most)
            except web.HTTPRequestEntityTooLarge:
                return self.say("文件太大", "没有读取。请拆分，或删去里面的图片后再传。", 413)
            if page.read is None:
                return await self._answer(request, page.do, sent, writes=True)
            found: list[object] = []
            answer = await self._answer(request, _reading(page.read, found), sent, presses=True)
            if not found:
                return answer  # refused, or nobody known
            return await self._answer(
                request, lambda visit: page.do(replace(visit, was_read=found[0])), sent, writes=True
            )

        return press

    async def _answer(
        self,
        request: web.Request,
        act: Callable[[Visit], Shown],
        sent: SentForm,
        *,
        writes: bool = False,
        presses: bool = False,
    ) -> web.Response:
        """`presses`: a form that does not write yet."""
        secret = request.cookies.get(COOKIE, "")
        presses = presses or writes

        def within(work: Work) -> tuple[web.Response, Visit, bool] | None:
            person = work.sessions.person(secret)
            if person is None:
                return None
            work.acting(actor=person.account, source="web")
            visit = Visit(person, work, self.house, request.path, request.match_info, sent.fields, sent.files)
            if presses and not same(sent.fields.get("token", ""), form_token(secret)):
                shown: Shown = _OUT_OF_DATE
            else:
                shown = _without_refusal(act, visit, writes=writes, presses=presses)
            if isinstance(shown, GoTo) and _leaves_the_page(request, shown):
                return self._whole_page(shown), visit, work.promised
            return self._response(shown, visit, secret), visit, work.promised

        try:
            done = await (self.store.run(within) if writes else self.store.read(within))
        except Exception as error:
            if self.store.passes(error):
                return self.say("暂时打不开", "系统正忙，请过一会儿再试。", 503)
            log.exception("page %s failed", request.match_info.route.resource)
            return self.say(
                "这一页出错了", "没有更改任何记录。请过一会儿再试，还不行请告诉机关党委办公室。", 500
            )
        if done is None:
            return self._to_login(request)
        response, visit, promised = done
        if promised:
            self._nudge()
        if visit.seen:
            await self.store.run(lambda work: _write_down(work, visit))
        return response

    def _to_login(self, request: web.Request) -> web.Response:
        if "text/html" not in request.headers.get("Accept", ""):
            return web.Response(status=401, headers=HEADERS)
        wanted = request.path_qs if request.method == "GET" else "/"
        return self.go(f"{self._entrance}?next={quote(wanted, safe='/')}")

    # ------------------------------------------------------------------ what is sent back

    def _response(self, shown: Shown, visit: Visit, secret: str) -> web.Response:
        if isinstance(shown, GoTo):
            return self.go(own_path(shown.path), 303)
        if isinstance(shown, Download):
            how = "inline" if shown.kind.startswith("image/") else "attachment"
            name = f"{how}; filename*=UTF-8''{quote(shown.name, safe='')}"
            headers = HEADERS | {"Content-Disposition": name}
            return web.Response(body=shown.data, content_type=shown.kind, headers=headers)
        roster = visit.work.people.roster()
        return self._html(
            shown,
            {
                "entries": menu.entries(roster, visit.person, visit.today),
                "here": visit.here,
                "me": visit.person,
                "today": visit.today,
                "token": form_token(secret),
            },
        )

    def _whole_page(self, shown: GoTo) -> web.Response:
        return web.Response(headers=HEADERS | {"HX-Redirect": self.address + own_path(shown.path)})

    def _html(self, page: Page, ground: dict[str, object]) -> web.Response:
        html = self._renderer.render(page, organ=self.house.organ, **ground)
        return web.Response(text=html, content_type="text/html", status=page.status, headers=HEADERS)


_OUT_OF_DATE = Page(
    "refused.html", {"heading": "没有办理", "sentence": "这一页打开得太久了，请返回刷新后再按一次。"}, 403
)


def _leaves_the_page(request: web.Request, shown: GoTo) -> bool:
    """Whether a form that was sent in place leads elsewhere: then the browser has to go there, address and all."""
    sent_from = request.headers.get("HX-Current-URL")
    if sent_from is None:
        return False
    here = "/" + sent_from.split("/", 3)[-1]
    return unquote(here.partition("#")[0]) != unquote(shown.path.partition("#")[0])


def _reading(read: Callable[[Visit], object], found: list[object]) -> Callable[[Visit], Shown]:
    def act(visit: Visit) -> Shown:
        found.append(read(visit))
        return GoTo("/")

    return act


def _without_refusal(act: Callable[[Visit], Shown], visit: Visit, *, writes: bool, presses: bool) -> Shown:
    """What the rules refuse is undone, and said in a sentence."""
    try:
        with visit.work.savepoint() if writes else nullcontext():
            return act(visit)
    except NotHere:
        return Page(
            "refused.html",
            {"heading": "没有这一页", "sentence": "地址可能写错了，或者这一页不对您开放。"},
            404,
        )
    except Refusal as reason:
        heading = "没有办理" if presses else "看不了这一页"
        status = 403 if isinstance(reason, NotAllowed) else 409
        return Page("refused.html", {"heading": heading, "sentence": refusals.sentence(reason)}, status)


def _write_down(work: Work, visit: Visit) -> None:
    """Who looked at people of another branch."""
    work.acting(actor=visit.person.account, source="web")
    for branch in dict.fromkeys(visit.seen):
        work.audit.note("people_read", f"branch:{branch}")
