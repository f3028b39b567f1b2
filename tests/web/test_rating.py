"""A year's rating on the pages: applied for, decided on, noticed, objected to, published."""

import re
from collections.abc import AsyncIterator
from datetime import date, datetime
from pathlib import Path

import pytest

from bot.domain.ledger import Application, Waiver
from bot.domain.people import Office, Role, Roster
from bot.ground.clock import ZONE
from bot.standards import shipped_standard
from bot.store import Store, Work
from tests import make
from tests.conftest import StandingClock
from tests.web.browser import Browser, browser, words

ELSEWHERE, SILENT = "第九党支部", "第十党支部"
MARKUP = "<b onmouseover=alert(1)>x</b>"
HELD = {"held": "2027-01-07", "number": "〔2027〕2号"}
PRESSES = (
    "/board/rating/2026/notice",
    "/board/rating/2026/publication",
    "/board/rating/2026/objection",
    "/board/rating/2026/waiver",
    "/board/rating/2026/waiver/withdrawal",
    "/rating/2026/objection",
)


def _organ(work: Work) -> None:
    """Four branches, so that there is one place for five stars. Two have full marks, one did not apply."""
    names = (make.BRANCH, ELSEWHERE, SILENT, "第十一党支部")
    roles = {
        "deputy": Role.FULL_TIME_DEPUTY,
        "office": Role.ORGAN_OFFICE,
        "first": Role.ORGAN_SECRETARY,
        "discipline": Role.DISCIPLINE_COMMISSION,
    }
    people = [make.person(f"{role}同志", role, at=SILENT, roles=[of]) for role, of in roles.items()]
    people += [
        make.person("检查员", "away", at=ELSEWHERE, roles=[Role.INSPECTOR]),
        make.person("本部检查员", "home", roles=[Role.INSPECTOR]),
    ]
    people.append(make.person("邻书记", "neighbour", at=ELSEWHERE, offices=[Office.SECRETARY]))
    work.people.save(Roster(tuple(map(make.branch, names)), tuple(people)))
    work.acting(source="import")
    work.ledger.save(
        Waiver(name, 2026, indicator.id, "全年免检")
        for name in names
        for indicator in shipped_standard().indicators
        if name != "第十一党支部" or indicator.id != "B02"
    )
    work.ledger.save([Application(ELSEWHERE, 2026, 5, None, date(2026, 10, 9))])
    work.ledger.save([Application("第十一党支部", 2026, 4, None, date(2026, 10, 9))])


def _at(clock: StandingClock, *day: int) -> None:
    year, month, on = day
    clock.moment = datetime(year, month, on, 10, tzinfo=ZONE)


@pytest.fixture
async def site(store: Store, clock: StandingClock, tmp_path: Path) -> AsyncIterator[Browser]:
    store.run_now(_organ)
    _at(clock, 2026, 10, 20)
    async with browser(store, clock, tmp_path) as opened:
        yield opened


def _page(site: Browser, branch: str = make.BRANCH) -> str:
    found = site.store.read_now(lambda work: work.people.roster().branch(branch))
    assert found is not None
    return f"/branch/{found.id}/application"


async def _apply(site: Browser, star: int = 5, **more: str) -> int:
    await site.login("m0")
    return (await site.press(_page(site), star=str(star), **more)).status


async def test_a_year_from_the_first_application_to_the_published_stars(
    site: Browser, clock: StandingClock
) -> None:
    await site.login("m0")
    assert "申报今年的星级" in words(await site.read("/me"))
    assert await _apply(site, score="96.5") == 303
    assert "已申报 五星 10月20日提交，自评96.5分" in words(await site.read(_page(site)))

    _at(clock, 2027, 1, 8)
    await site.login("office")
    told = words(await site.read("/board/rating"))
    assert "请会议研究， 公示结果" in told
    assert "同分，请会议决定 2个" in told
    assert "没有申报 1个" in told
    undecided = await site.press(PRESSES[0], **HELD)
    assert (undecided.status, "请写明机关党委决定列入的支部" in await undecided.text()) == (409, True)
    assert (await site.press(PRESSES[0], **HELD, chosen=make.BRANCH)).status == 303
    told = words(await site.read("/board/rating"))
    assert "评定结果 正在公示" in told
    assert "机关党委2027年1月7日会议纪要〔2027〕2号决定" in told

    await site.login("neighbour")
    told = words(await site.read("/rating"))
    assert "本支部拟评 四星 正在公示，到1月15日（周五）止" in told
    await site.press(PRESSES[5], text="我们得分一样")

    _at(clock, 2027, 1, 18)
    await site.login("first")
    assert (await site.press(PRESSES[1], **HELD)).status == 409
    await site.login("office")
    assert "第九党支部对评定结果有异议" in words(await site.read("/board"))
    await site.press(PRESSES[2], branch=ELSEWHERE, note="由会议研究决定", answer="no")
    assert (await site.press(PRESSES[1], **HELD)).status == 403

    await site.login("first")
    assert "公示期满， 请公布结果" in words(await site.read("/board/rating"))
    assert (await site.press(PRESSES[1], **HELD)).status == 303
    assert "约谈党支部书记" in words(await site.read("/board/rating"))
    await site.login("m9")
    assert "本支部评为 五星 2027年1月18日公布" in words(await site.read("/rating"))
    await site.login("neighbour")
    assert "答复：由会议研究决定" in words(await site.read("/rating"))


async def test_a_waiver_lifts_what_bars_a_star(site: Browser, clock: StandingClock) -> None:
    _at(clock, 2027, 1, 8)
    await site.login("office")
    assert "支部委员会会议未满分 三星" in words(await site.read("/board/rating"))
    waived = {"what": "B02 第十一党支部", "reason": "全员参加防汛"}
    assert (await site.press(PRESSES[3], **waived, held="2027-01-07")).status == 409  # which minutes?
    assert (await site.press(PRESSES[3], **waived, **HELD)).status == 303
    told = words(await site.read("/board/rating"))
    assert "机关党委2027年1月7日会议纪要〔2027〕2号：全员参加防汛" in told
    assert "未满分" not in told
    await site.press(PRESSES[4], branch="第十一党支部", indicator="B02")
    assert "支部委员会会议未满分" in words(await site.read("/board/rating"))


async def test_what_no_record_shows_is_scored_on_a_page(site: Browser, clock: StandingClock) -> None:
    clock.move(days=60)
    page = _page(site).replace("application", "scores")
    for account, status in {"m0": 403, "neighbour": 404, "discipline": 403, "away": 200, "home": 403}.items():
        await site.login(account)
        assert (await site.get(page)).status == status, account
        assert (await site.press(page, **{"A02.duty_list": "1"})).status == (303 if status == 200 else status)
    await site.login("away")
    for part, score in {"A02.duty_list": "-1", "E05.satisfaction": "101", "C04.quiz": "<b>"}.items():
        assert (await site.press(page, **{part: score})).status == 409
    await site.press(page, **{"E05.satisfaction": "88.5"})
    await site.press(page.replace("scores", "room"), there="R1")
    assert (
        await site.press(page.replace("scores", "ballots"), **{"organ_committee.good": "4"})
    ).status == 403
    await site.login("office")
    await site.press(page.replace("scores", "ballots"), **{"organ_committee.good": "4"})
    html = await site.read(page)
    assert 'value="88.5"' in html
    assert "上次检查缺7项" in html
    assert 'name="organ_committee.good" value="4"' in html
    assert (await site.post(page, **{"A02.duty_list": "0"})).status == 403


async def test_an_upheld_objection_and_a_changed_record_ask_for_a_new_notice(
    site: Browser, clock: StandingClock
) -> None:
    _at(clock, 2027, 1, 8)
    await site.login("office")
    await site.press(PRESSES[0], **HELD)
    await site.login("m0")
    await site.press(PRESSES[5], text="我们申报过")
    await site.login("office")
    await site.press(PRESSES[2], branch=make.BRANCH, note="属实", answer="yes")
    assert "异议成立， 请重新公示" in words(await site.read("/board/rating"))
    assert "评定结果要重新公示 异议成立" in words(await site.read("/board"))
    await site.press(PRESSES[0], **HELD)
    assert "正在公示" in words(await site.read("/board/rating"))

    site.store.run_now(lambda work: work.ledger.revoke(work.ledger.of_branch(Waiver, ELSEWHERE)[0]))
    _at(clock, 2027, 1, 18)
    await site.login("office")
    assert "记录有改动， 请重新公示" in words(await site.read("/board/rating"))
    board = words(await site.read("/board"))
    assert "评定结果要重新公示 公示以后记录有改动" in board
    assert "由机关党委书记公布" not in board


@pytest.mark.parametrize(
    ("account", "board", "decides", "own"),
    [
        ("m9", 403, 403, 403),
        ("m0", 403, 403, 200),
        ("neighbour", 403, 403, 404),
        ("discipline", 200, 403, 403),
        ("office", 200, 303, 403),
        ("deputy", 200, 303, 403),
    ],
)
async def test_who_does_what(
    site: Browser, clock: StandingClock, account: str, board: int, decides: int, own: int
) -> None:
    await site.login(account)
    assert (await site.get("/board/rating")).status == board
    assert (await site.get(_page(site))).status == own
    assert (await site.press(_page(site), star="5")).status == (303 if own == 200 else own)
    assert (await site.get("/rating")).status == 200
    _at(clock, 2027, 1, 8)
    await site.login(account)
    assert (f'action="{PRESSES[0]}"' in await (await site.get("/board/rating")).text()) == (decides == 303)
    assert (await site.press(PRESSES[3], what="B02 第十一党支部", reason="防汛", **HELD)).status == decides
    chosen = {"chosen": ELSEWHERE} if own == 200 else {}
    assert (await site.press(PRESSES[0], **HELD, **chosen)).status == decides
    assert (await site.press(PRESSES[1], **HELD)).status == 403  # the organ committee's secretary alone


async def test_a_form_of_another_site_does_nothing(site: Browser, clock: StandingClock) -> None:
    _at(clock, 2027, 1, 8)
    for account in ("office", "first", "m0"):
        await site.login(account)
        for path in (*PRESSES, _page(site)):
            assert (await site.post(path, **HELD, star="5", text="x", what="B02 第十一党支部")).status == 403
    assert site.store.read_now(lambda work: work.ratings.current(2026)) is None


async def test_what_people_wrote_is_never_markup(site: Browser, clock: StandingClock) -> None:
    _at(clock, 2027, 1, 8)
    await site.login("office")
    held = {"held": "2027-01-07", "number": MARKUP}
    await site.press(PRESSES[3], what="B02 第十一党支部", reason=MARKUP, **held)
    await site.press(PRESSES[0], **held)
    await site.login("m0")
    await site.press(PRESSES[5], text=MARKUP)
    pages = {"m0": ("/rating",), "office": ("/board/rating", "/board")}
    for account, its in pages.items():
        await site.login(account)
        for page in its:
            html = await site.read(page)
            assert "<b onmouseover" not in html, page
            assert "&lt;b onmouseover" in html, page


@pytest.mark.parametrize("year", ["1900", "2099", "二〇二六", "<b>"])
async def test_a_year_that_is_none_is_no_page(site: Browser, year: str) -> None:
    await site.login("office")
    assert (await site.get(f"/board/rating?year={year}")).status == 404


@pytest.mark.parametrize(
    ("star", "score"), [("9", ""), ("五", ""), ("5", "100.5"), ("5", "NaN"), ("5", "<b>")]
)
async def test_a_star_or_a_score_that_is_none_is_not_written_down(
    site: Browser, star: str, score: str
) -> None:
    await site.login("m0")
    assert (await site.press(_page(site), star=star, score=score)).status in (404, 409)
    applied = site.store.read_now(lambda work: work.ledger.of_branch(Application, make.BRANCH))
    assert applied == []


async def test_a_late_application_gives_its_reason(site: Browser, clock: StandingClock) -> None:
    _at(clock, 2026, 11, 3)
    assert await _apply(site) == 409
    assert "请写明迟交的原因" in words(await site.read(_page(site)))
    assert await _apply(site, reason="书记住院") == 303
    _at(clock, 2026, 11, 20)
    assert await _apply(site, reason="书记住院") == 409
    assert "请向机关党委办公室说明情况" in words(await site.read(_page(site)))


async def test_an_organ_of_two_branches_is_told_that_it_has_no_place(
    store: Store, clock: StandingClock, tmp_path: Path
) -> None:
    def two(work: Work) -> None:
        people = (make.person("office同志", "office", at=ELSEWHERE, roles=[Role.ORGAN_OFFICE]),)
        work.people.save(Roster((make.branch(), make.branch(ELSEWHERE)), people))
        indicators = shipped_standard().indicators
        work.ledger.save(Waiver(make.BRANCH, 2026, one.id, "全年免检") for one in indicators)
        work.ledger.save([Application(make.BRANCH, 2026, 5, None, date(2026, 10, 9))])

    store.run_now(two)
    _at(clock, 2027, 1, 8)
    async with browser(store, clock, tmp_path) as site:
        await site.login("office")
        assert "第三党支部的得分够最高一档，但支部太少" in words(await site.read("/board/rating"))


@pytest.mark.parametrize(
    ("form", "field"), [("scores", "E05.satisfaction"), ("ballots", "organ_committee.good")]
)
async def test_what_was_entered_can_be_cleared_but_not_by_a_page_that_never_showed_it(
    site: Browser, form: str, field: str
) -> None:
    async def shown() -> dict[str, str]:
        html = await site.read(_page(site).replace("application", "scores"))
        return dict(re.findall(r'name="([\w.]+)" value="([^"]*)"', html))

    await site.login("office")
    path, empty = _page(site).replace("application", form), await shown()
    await site.post(path, **empty | {field: "88"})
    await site.post(path, **empty)
    assert (await shown())[field] == "88"
    for text in ("", "88"):
        await site.post(path, **await shown() | {field: text})
        assert (await shown())[field] == text


async def test_who_won_a_tie_stands_first(site: Browser, clock: StandingClock) -> None:
    await _apply(site)
    _at(clock, 2027, 1, 8)
    await site.login("office")
    await site.press(PRESSES[0], **HELD, chosen=ELSEWHERE)
    told = words(await site.read("/board/rating"))
    assert re.findall(r"(\w+星) 1个", told) == ["五星", "四星", "三星", "未定星"]
