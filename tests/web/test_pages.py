"""Who sees which page, and what a press on one does."""

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import select

from bot.chat import Address, Attachment
from bot.config.sections import Settings
from bot.domain.activity import Event, Presence
from bot.domain.people import Office, Role, Roster
from bot.domain.rectification import Item, Severity
from bot.store import Store, Work
from bot.store.tables import audit
from tests import make
from tests.conftest import StandingClock
from tests.web.browser import Browser, browser, words

ELSEWHERE = "第九党支部"
PICTURE = b"\x89PNG\r\n\x1a\n a sheet"
MARKUP = "<b onmouseover=alert(1)>x</b>"


def _organ(work: Work) -> None:
    """Beside 第三党支部 another branch, whose people have the roles of the organ."""
    roles = {"deputy": Role.FULL_TIME_DEPUTY, "office": Role.ORGAN_OFFICE, "admin": Role.SYSADMIN}
    people = [make.person(f"{role}同志", role, at=ELSEWHERE, roles=[of]) for role, of in roles.items()]
    people.append(make.person("邻书记", "neighbour", at=ELSEWHERE, offices=[Office.SECRETARY]))
    people.append(make.person(MARKUP, "marked"))
    branches = (make.branch(), replace(make.branch(ELSEWHERE), department=MARKUP))
    work.people.save(Roster(branches, tuple(people)))
    work.acting(source="import")
    found = Item("7", make.BRANCH, date(2026, 11, 2), MARKUP, Severity.MINOR, date(2026, 11, 10))
    work.ledger.save([found])
    work.records.add(make.activity(Event.COMMITTEE_MEETING, date(2026, 10, 12), due=5, present=5))
    work.records.add(replace(make.activity(Event.PARTY_LECTURE, date(2026, 10, 13)), topic=MARKUP))


@pytest.fixture
async def office(store: Store, clock: StandingClock, tmp_path: Path) -> AsyncIterator[Browser]:
    store.run_now(_organ)
    async with browser(store, clock, tmp_path) as opened:
        yield opened


@pytest.fixture
def ours(office: Browser) -> str:
    """The page of 第三党支部."""
    return _page(office, make.BRANCH)


def _page(office: Browser, branch: str) -> str:
    found = office.store.read_now(lambda work: work.people.roster().branch(branch))
    assert found is not None
    return f"/branch/{found.id}"


@pytest.mark.parametrize(
    ("account", "board", "own", "other"),
    [
        ("m9", 403, 200, 404),
        ("m0", 403, 200, 404),
        ("neighbour", 403, 404, 200),
        ("admin", 403, 404, 200),
        ("deputy", 200, 200, 200),
        ("office", 200, 200, 200),
    ],
)
async def test_who_sees_which_page(
    office: Browser, ours: str, account: str, board: int, own: int, other: int
) -> None:
    await office.login(account)
    pages = {"/board": board, "/board/leader": board, ours: own, _page(office, ELSEWHERE): other, "/me": 200}
    assert {page: (await office.get(page)).status for page in pages} == pages
    assert (await office.get("/branch/999")).status == 404


async def test_a_member_reads_totals_and_an_officer_what_they_are_made_of(office: Browser, ours: str) -> None:
    await office.login("m9")
    assert "未召开支委会" not in await office.read(ours)
    await office.login("m0")
    assert "9月未召开支委会" in await office.read(ours)


async def test_three_sums_make_the_full_score(office: Browser, ours: str) -> None:
    await office.login("m0")
    told = words(await office.read(ours))
    sums = [float(told.split(name)[-1].split()[0]) for name in ("已扣 ", "未定 ", "已得 ", "满分 ")]
    assert round(sum(sums[:3]), 2) == sums[3] == 100


async def test_whoever_looks_at_people_of_another_branch_is_written_down(office: Browser, ours: str) -> None:
    for account in ("m0", "office"):
        await office.login(account)
        await office.read(ours)
    looked = select(audit.c.actor, audit.c.object).where(audit.c.action == "people_read")
    rows = office.store.read_now(lambda work: work.connection.execute(looked).all())
    assert [tuple(row) for row in rows] == [("office", f"branch:{make.BRANCH}")]


async def test_nothing_that_people_wrote_is_markup(office: Browser, ours: str) -> None:
    for account, pages in {"office": ("/board", "/board/leader", ours), "marked": ("/me", ours)}.items():
        await office.login(account)
        for page in pages:
            html = await office.read(page)
            assert "<b onmouseover" not in html
            assert "&lt;b onmouseover" in html


async def test_a_leave_is_asked_for_and_granted_on_the_pages(office: Browser, ours: str) -> None:
    """The story of a member, and of the leader of his group."""
    await office.login("m9")
    sent = await office.press("/me/leave", start="2026-12-04", reason="official_duty", back="/me")
    assert (sent.status, sent.headers["Location"].endswith("/me")) == (303, True)
    assert "待批 12月4日（周五）请假（公务）" in words(await office.read("/me"))

    await office.login("m5")
    html = await office.read(ours)
    assert "党员9请假，等您批准" in words(html)
    path = html.split('action="/leave/')[1].split('"')[0]
    await office.press(f"/leave/{path}", answer="yes", back=ours)
    assert "等您批准" not in await office.read(ours)

    await office.login("m9")
    assert "已同意 12月4日（周五）请假（公务）" in words(await office.read("/me"))
    assert (await office.press(f"/leave/{path}", answer="yes")).status == 409


async def test_a_member_checks_in_once(office: Browser) -> None:
    await office.login("m9")
    assert "签到" in words(await office.read("/me"))
    assert (await office.press("/me/here", back="/me")).status == 303
    assert 'action="/me/here"' not in await office.read("/me")
    again = await office.press("/me/here")
    assert (again.status, "无需重复签到" in await again.text()) == (409, True)


async def test_a_form_leads_back_to_our_own_pages_alone(office: Browser) -> None:
    await office.login("m9")
    sent = await office.press("/me/here", back="//evil.example/")
    assert "evil" not in sent.headers["Location"]


async def test_the_board_says_what_lacks_where(office: Browser) -> None:
    await office.login("deputy")
    told = words(await office.read("/board"))
    assert "第三党支部支委会 每月1次。1月、2月、3月" in told
    assert "最近一次10月12日，应到5人，实到5人。" in told
    assert "逾期17天" in told


async def test_the_year_begins_without_anything(office: Browser, clock: StandingClock, ours: str) -> None:
    clock.moment = clock.moment.replace(year=2027, month=1, day=1)
    await office.login("deputy")
    assert "组织生活都开了" in words(await office.read("/board"))
    await office.read(ours)
    await office.read("/me")


async def test_evidence_is_for_those_who_see_to_the_problem(office: Browser, ours: str) -> None:
    def found(work: Work) -> None:
        number = "12/3 号"
        item = Item(number, make.BRANCH, date(2026, 11, 20), "记录不全", Severity.MINOR, date(2026, 12, 1))
        work.ledger.save([item])
        case = work.cases.get(number)
        assert case is not None
        piece = work.evidence.add("wecom", "m0", Attachment("image", "media-1", "签到表.png"))
        work.evidence.assign([piece], case.item.id)
        work.evidence.kept(piece, kept, len(PICTURE))

    kept = office.files.keep(PICTURE)
    office.store.run_now(found)
    await office.login("m0")
    link = (await office.read(ours)).split("/evidence/")[0].rsplit('"', 1)[1] + "/evidence/1"
    answer = await office.get(link)
    assert (answer.status, answer.content_type, await answer.read()) == (200, "image/png", PICTURE)
    for account, status in {"m9": 403, "neighbour": 409, "office": 200}.items():
        await office.login(account)
        assert (await office.get(link)).status == status


async def test_many_branches_are_turned_over(office: Browser) -> None:
    more = tuple(make.branch(f"分院第{number}党支部") for number in range(60))
    office.store.run_now(lambda work: work.people.save(Roster(more, ())))
    await office.login("deputy")
    assert "分院第59党支部" not in await office.read("/board")
    assert "分院第59党支部" in await office.read("/board?page=2")
    assert "第2页" in await office.read("/board?page=999")

    found = words(await office.read("/board?q=院第59"))
    assert ["分院第59党支部" in found, "分院第58党支部" in found] == [True, False]
    assert "没有名称里带“第七”的支部" in await office.read("/board?q=第七")


async def test_who_owes_study_is_reminded_once_a_day(office: Browser, ours: str) -> None:
    def missed(work: Work) -> None:
        session = work.records.add(make.activity(Event.FRIDAY_STUDY, date(2026, 11, 20)))
        person = work.people.roster().person("m9")
        assert person is not None
        work.records.mark(session, person, Presence.ON_LEAVE)

    office.store.run_now(missed)
    await office.login("m0")
    assert "补学 党员9 1人还有学习要补" in words(await office.read(ours))
    told = [await (await office.press("/nudge/make-up", back=ours)).text() for _ in range(2)]
    assert ["已提醒1人补学" in told[0], "今天已经提醒过" in told[1]] == [True, True]

    await office.login("m9")
    assert "补上11月20日的学习" in words(await office.read("/me"))
    assert (await office.press("/me/made-up", on="2026-11-20", back="/me")).status == 303
    assert "补上11月20日的学习" not in words(await office.read("/me"))
    assert (await office.press("/me/made-up", on="<b>")).status == 409


async def test_the_board_names_who_cannot_be_reached_until_he_has_written(
    store: Store, clock: StandingClock, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Settings, "known_only", frozenset({"wecom"}))
    store.run_now(_organ)
    async with browser(store, clock, tmp_path) as opened:
        await opened.login("office")
        before = (await opened.read("/board")).partition('id="unreached"')[2]
        store.run_now(lambda work: work.chats.open(Address("wecom", "neighbour")))
        after = (await opened.read("/board")).partition('id="unreached"')[2]

    assert "15人收不到" in before
    assert "邻书记" in before
    assert MARKUP not in before
    assert "14人收不到" in after
    assert "邻书记" not in after


async def test_where_everybody_can_be_reached_the_board_says_nothing_of_it(office: Browser) -> None:
    await office.login("office")
    assert "收不到" not in await office.read("/board")


async def test_a_wish_to_correct_ones_record_reaches_the_secretary_once(office: Browser) -> None:
    await office.login("m9")
    assert 'action="/me/correction"' in await office.read("/me")
    wish = {"matter": "党课", "on": "2026-10-13", "fault": "参加了，没有记上"}
    for wrong in ({"fault": "那天住院"}, {"on": "2027-10-13"}):
        assert (await office.press("/me/correction", **wish | wrong)).status == 409
    for _ in range(2):
        assert (await office.press("/me/correction", **wish)).status == 303
    promised = office.store.read_now(lambda work: work.promises.of())  # reminders are planned meanwhile
    (told,) = (one for one in promised if "更正申请" in one.reply.text)
    assert told.to == Address("wecom", "m0")
    assert "党员9同志说本人的记录有误：2026年10月13日党课，参加了，没有记上" in told.reply.text


async def test_a_leave_cannot_end_before_it_begins(office: Browser) -> None:
    await office.login("m9")
    answer = await office.press("/me/leave", start="2026-12-11", end="2026-12-04", reason="family")
    assert (answer.status, "12月11日或更晚" in await answer.text()) == (409, True)
    assert "近一个月没有请假" in await office.read("/me")
