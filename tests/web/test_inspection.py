"""An inspection on the pages: opened, something found in the corridor, the lists issued, the work looked at, 销号."""

import re
from collections.abc import AsyncIterator
from datetime import date
from pathlib import Path

import pytest
from aiohttp import FormData

from bot.affairs import extensions, objections
from bot.affairs.house import House
from bot.domain.case import Stage
from bot.domain.people import Office, Role, Roster
from bot.domain.rectification import Item, Severity
from bot.ground.almanac import load_calendar
from bot.standards import shipped_standard
from bot.store import Store, Work
from bot.web.safety import form_token
from tests import make
from tests.conftest import StandingClock
from tests.documents.test_papers import text
from tests.web.browser import HTML, Browser, browser, words

HOUSE = House(shipped_standard(), load_calendar())
ELSEWHERE = "第九党支部"
MARKUP = "<b onmouseover=alert(1)>x</b>"
PHOTO = b"\xff\xd8\xff\xe0\x00\x04ab\xff\xda the corridor"


def _organ(work: Work) -> None:
    """Two branches, and two inspectors in each: nobody looks at his own."""
    people = [
        make.person("专职同志", "deputy", at=ELSEWHERE, roles=[Role.FULL_TIME_DEPUTY]),
        make.person("办公室同志", "office", at=ELSEWHERE, roles=[Role.ORGAN_OFFICE]),
        make.person("书记", "secretary", offices=[Office.SECRETARY]),
        make.person("党员", "member"),
        *(make.person(f"检查员{n}", f"away{n}", at=ELSEWHERE, roles=[Role.INSPECTOR]) for n in (1, 2, 3)),
        *(make.person(f"本部检查员{n}", f"home{n}", roles=[Role.INSPECTOR]) for n in (1, 2)),
    ]
    work.people.save(Roster((make.branch(), make.branch(ELSEWHERE)), tuple(people)))


@pytest.fixture
async def site(store: Store, clock: StandingClock, tmp_path: Path) -> AsyncIterator[Browser]:
    store.run_now(_organ)
    clock.move(days=12)  # 9 December: the fourth quarter is being inspected
    async with browser(store, clock, tmp_path) as opened:
        yield opened


def _finding(site: Browser, branch: str = make.BRANCH) -> str:
    found = site.store.read_now(lambda work: work.people.roster().branch(branch))
    assert found is not None
    return f"/branch/{found.id}/finding"


async def _find(site: Browser, said: str, photo: bytes = b"", grade: str = "serious") -> int:
    """As a phone sends it."""
    cookies = site.client.session.cookie_jar.filter_cookies(site.client.make_url("/"))
    form = FormData({"token": form_token(cookies["fivestar"].value), "words": said, "grade": grade})
    if photo:
        form.add_field("photo", photo, filename="IMG_1.jpg", content_type="image/jpeg")
    sent = await site.client.post(_finding(site), data=form, headers=HTML, allow_redirects=False)
    return sent.status


def _told(site: Browser) -> str:
    """All that was promised to anybody."""
    return "\n".join(one.reply.text for one in site.store.read_now(lambda work: work.promises.of()))


async def _open(site: Browser) -> None:
    await site.login("deputy")
    assert (await site.press("/board/inspection", quarter="4")).status == 303


async def test_from_opening_to_closing_without_a_shell(site: Browser) -> None:
    await site.login("deputy")
    assert "2026年四季度检查，12月1日至12月31日 还没有启动" in words(await site.read("/board/inspection"))
    await _open(site)
    assert f"{make.BRANCH} 检查员1、检查员2 已安排" in words(await site.read("/board/inspection"))

    await site.login("away1")
    assert _finding(site) in await site.read("/inspecting")
    assert "较重 12月24日 周四" in words(await site.read(_finding(site)))
    assert await _find(site, "10月主题党日没有签到表", PHOTO) == 303
    html = await site.read(_finding(site))
    through = re.search(r'action="(/inspecting/\d+)"', html)
    assert through is not None
    await site.press(through[1], branch=make.BRANCH)

    await site.login("deputy")
    html = await site.read("/board/inspection")
    assert "签发1个支部的问题清单" in html
    issue = re.search(r'action="(/board/inspection/\d+)"', html)
    assert issue is not None
    await site.press(issue[1])
    assert "已下达问题清单 1个问题" in words(await site.read("/board/inspection"))
    assert (await site.press(issue[1])).status == 409
    assert "发现本支部1个问题：1号“10月主题党日没有签到表”" in _told(site)

    await site.login("secretary")
    assert "改好了，提交" in await site.read("/problem/1")
    assert (await site.press("/problem/1/work", note="签到表已经补齐")).status == 303

    await site.login("away1")
    html = await site.read("/board/problems")
    assert "签到表已经补齐" in html
    picture = re.search(r'<img src="([^"]+)" alt="检查时的照片">', html)
    assert picture is not None
    assert await (await site.get(picture[1])).read() == PHOTO
    assert (
        await site.press("/problem/1/verification", answer="no")
    ).status == 409  # nobody knows what to add
    await site.press("/problem/1/verification", answer="no", note="缺组织委员签字")

    await site.login("secretary")
    assert "缺组织委员签字" in await site.read("/problem/1")
    await site.press("/problem/1/work", note="已经签字")
    await site.login("away1")
    await site.press("/problem/1/verification", answer="yes", note="")
    case = site.store.read_now(lambda work: work.cases.get("1"))
    assert case is not None
    assert case.stage is Stage.CLOSED


@pytest.mark.parametrize(
    ("account", "board", "finding"),
    [("member", 403, 403), ("secretary", 403, 403), ("home1", 403, 403), ("away1", 403, 200), ("office", 200, 200)],
)  # fmt: skip
async def test_who_inspects_what(site: Browser, account: str, board: int, finding: int) -> None:
    """Nobody writes down anything of his own branch, whatever he sends."""
    await site.login(account)
    assert (await site.get("/board/inspection")).status == board
    assert (await site.get(_finding(site))).status == finding
    assert await _find(site, "没有签到表") == (303 if finding == 200 else 403)
    opened = await site.press("/board/inspection", quarter="4")
    assert opened.status == (303 if board == 200 else 403)


async def test_a_form_of_another_site_does_nothing(site: Browser) -> None:
    await _open(site)
    await site.login("away1")
    for path in (
        _finding(site),
        "/inspecting/1",
        "/problem/1/verification",
        "/problem/1/work",
        "/board/inspection/1",
        "/board/inspection/1/days",
        "/board/inspection/1/inspectors",
        "/problem/1/relapse",
    ):
        assert (await site.post(path, words="x", answer="yes")).status == 403
    assert site.store.read_now(lambda work: work.cases.all()) == []


async def test_inspectors_and_days_are_changed_and_everybody_concerned_hears_of_it(site: Browser) -> None:
    await _open(site)
    page = re.search(r'action="(/board/inspection/\d+)/days"', await site.read("/board/inspection"))
    assert page is not None
    at_home = await site.press(f"{page[1]}/inspectors", branch=make.BRANCH, inspector="home1")
    assert (at_home.status, "不能检查本支部" in await at_home.text()) == (409, True)
    form = [("token", site.token), ("branch", make.BRANCH), ("inspector", "away1"), ("inspector", "away3")]
    sent = await site.client.post(f"{page[1]}/inspectors", data=form, headers=HTML, allow_redirects=False)
    assert sent.status == 303
    assert f"{make.BRANCH} 检查员1、检查员3 已安排" in words(await site.read("/board/inspection"))
    assert _told(site).count("第三党支部改由其他同志检查，您不用去了") == 1

    assert (await site.press(f"{page[1]}/days", last="2026-11-30")).status == 409
    assert (await site.press(f"{page[1]}/days", last="<b>")).status == 409
    await site.press(f"{page[1]}/days", first="2026-12-05", last="2027-01-08")  # it has begun on the first
    assert "12月1日至次年1月8日" in words(await site.read("/board/inspection"))
    assert _told(site).count("【检查改期】2026年四季度检查的时间改为12月1日至次年1月8日。") == 5
    await site.login("away1")
    assert (await site.press(f"{page[1]}/days", last="2027-01-09")).status == 403
    assert (await site.press(f"{page[1]}/inspectors", branch=make.BRANCH)).status == 403


async def test_whoever_looks_again_opens_a_closed_problem(site: Browser) -> None:
    await site.login("away1")
    await _find(site, "没有签到表")
    await site.login("m0")
    await site.press("/problem/1/work", note="补齐了")
    await site.login("away1")
    await site.press("/problem/1/verification", answer="yes")
    assert "可以回头看的1个" in words(await site.read("/board/problems"))
    assert (await site.press("/problem/1/relapse", note=" ")).status == 409
    for account in ("m0", "home1"):
        await site.login(account)
        assert "回头看" not in words(await site.read("/problem/1"))
        assert (await site.press("/problem/1/relapse", note="又没有")).status == 403
    await site.login("away2")
    assert (await site.press("/problem/1/relapse", note="12月又没有")).status == 303
    assert "【回头看】1号“没有签到表”发现反弹：12月又没有" in _told(site)
    assert "可以回头看" not in words(await site.read("/board/problems"))


async def test_what_people_wrote_is_never_markup(site: Browser) -> None:
    await _open(site)
    await site.login("away1")
    await _find(site, MARKUP)
    await site.login("secretary")
    await site.press("/problem/1/work", note=MARKUP)
    pages = {"away1": (_finding(site), "/problem/1", "/board/problems"), "deputy": ("/board/inspection",)}
    for account, its in pages.items():
        await site.login(account)
        for page in its:
            html = await site.read(page)
            assert "<b onmouseover" not in html, page
            assert "&lt;b onmouseover" in html, page


async def test_sent_twice_is_one_problem_and_can_be_taken_back(site: Browser) -> None:
    await site.login("away1")
    for _ in range(2):
        await _find(site, "没有签到表")
    assert "今天记了1个" in await site.read(_finding(site))
    assert (await _find(site, "  "), await _find(site, "【机密】名单")) == (409, 409)
    await site.press("/problem/1/withdrawal", back="/")
    assert "今天记了" not in await site.read(_finding(site))


async def test_more_time_and_an_objection_are_decided_with_words(site: Browser) -> None:
    await site.login("away1")
    await _find(site, "没有签到表")
    site.store.run_now(_object_and_ask_for_time)

    await site.login("office")
    assert "支部有异议：签到表在档案室" in words(await site.read("/board/problems"))
    await site.press("/problem/1/objection", answer="no", note="档案室也没有")
    await site.login("deputy")
    assert "申请延到12月28日 周一：柜子没到" in words(await site.read("/board/problems"))
    await site.press("/problem/1/extension", answer="yes", note="到货就办")
    told = words(await site.read("/problem/1"))
    assert "档案室也没有" in told
    assert "到货就办" in told


def _object_and_ask_for_time(work: Work) -> None:
    secretary, case = work.people.roster().person("secretary"), work.cases.get("1")
    assert secretary is not None
    assert case is not None
    case = objections.object_to(work, HOUSE, secretary, case, "签到表在档案室", work.at)
    extensions.ask(work, HOUSE, secretary, case, date(2026, 12, 28), "柜子没到", work.at)


async def _inspect_one(site: Browser) -> None:
    """第三党支部 is through, with one problem; its list is not issued."""
    await _open(site)
    await site.login("away1")
    await _find(site, "10月主题党日没有签到表")
    (through,) = re.findall(r'action="(/inspecting/\d+)"', await site.read(_finding(site)))
    await site.press(through, branch=make.BRANCH)


async def test_last_years_lists_stay_until_they_are_issued(site: Browser, clock: StandingClock) -> None:
    await _inspect_one(site)
    clock.move(days=27)
    await site.login("deputy")
    (issue,) = re.findall(r'action="(/board/inspection/\d+)"', await site.read("/board/inspection"))
    assert (await site.press(issue)).status == 303
    assert "2026年四季度检查" not in await site.read("/board/inspection")


async def test_the_bulletin_counts_the_problems_of_inspected_branches(site: Browser) -> None:
    await _inspect_one(site)
    other = Item("70", ELSEWHERE, date(2026, 11, 2), "党课没有讲稿", Severity.MINOR, date(2026, 11, 10))
    site.store.run_now(lambda work: work.ledger.save([other]))
    await site.login("deputy")
    told = text(await (await site.get("/board/forms/file?paper=bulletin&period=2026")).read())
    assert "检查了1个党支部，发现问题1项（较重1项），涉及1个党支部" in told
    assert "另有1项" in told
    assert "讲稿" not in told
