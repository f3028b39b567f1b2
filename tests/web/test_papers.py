"""Every paper of the office from its page, for those who may have it."""

from collections.abc import AsyncIterator
from datetime import date
from io import BytesIO
from pathlib import Path
from urllib.parse import unquote
from zipfile import ZipFile

import pytest
from sqlalchemy import select

from bot.documents.forms import FORMS
from bot.documents.workbook import read_tables
from bot.domain.activity import Event, Presence
from bot.domain.people import Branch, Office, Role, Roster
from bot.store import Store, Work
from bot.store.tables import audit
from tests import make
from tests.conftest import StandingClock
from tests.web.browser import Browser, browser, words

ELSEWHERE = "第九党支部"


def _organ(work: Work) -> None:
    people = (
        make.person("office同志", "office", at=ELSEWHERE, roles=[Role.ORGAN_OFFICE]),
        make.person("邻书记", "neighbour", at=ELSEWHERE, offices=[Office.SECRETARY]),
    )
    work.people.save(Roster((make.branch(), make.branch(ELSEWHERE)), people))


@pytest.fixture
async def office(store: Store, clock: StandingClock, tmp_path: Path) -> AsyncIterator[Browser]:
    store.run_now(_organ)
    async with browser(store, clock, tmp_path) as opened:
        await opened.login("office")
        yield opened


def _forms(office: Browser, branch: str) -> str:
    found = office.store.read_now(lambda work: work.people.roster().branch(branch))
    assert found is not None
    return f"/branch/{found.id}/forms"


async def test_every_paper_is_one_press_away(office: Browser) -> None:
    html = await office.read("/board/forms")
    for name in FORMS:
        assert f'name="paper" value="{name}"' in html
        answer = await office.get(f"/board/forms/file?period=2026-4&on=2026-11-20&branch=三支部&paper={name}")
        held = name in ("minutes",)
        assert answer.status == (409 if held else 200), name


async def test_a_quarters_end_is_one_press(office: Browser) -> None:
    answer = await office.get("/board/forms/file?period=2026-4&branch=&paper=quarter_end")
    names = ZipFile(BytesIO(await answer.read())).namelist()
    assert names[0] == "00_目录.docx"
    assert {name.split("/")[0] for name in names[1:]} == {
        "00_机关党委",
        f"01_{make.BRANCH}",
        f"02_{ELSEWHERE}",
    }


async def test_a_secretary_has_the_papers_of_his_branch_alone(office: Browser) -> None:
    own, other = _forms(office, ELSEWHERE), _forms(office, make.BRANCH)
    await office.login("neighbour")
    assert own in await office.read("/me")
    assert "领导一页汇总" not in await office.read(own)
    asked = "/file?period=2026&paper="
    assert (await office.get(own + asked + "roster")).status == 200
    assert (await office.get(own + asked + "stars")).status == 403
    assert (await office.get(other + asked + "roster")).status == 404
    assert (await office.get("/board/forms")).status == 403
    taken = f"/board/forms{asked}roster"
    assert (await office.get(f"{taken}&branch={make.BRANCH}")).status == 403


async def test_whoever_takes_away_names_of_another_branch_is_written_down(office: Browser) -> None:
    await office.get(f"/board/forms/file?period=2026&branch={make.BRANCH}&paper=roster")
    looked = select(audit.c.object).where(audit.c.action == "people_read")
    assert office.store.read_now(lambda work: work.connection.execute(looked).scalars().all()) == [
        f"branch:{make.BRANCH}"
    ]


async def test_a_time_that_is_none_is_refused(office: Browser) -> None:
    for asked in ("paper=roster&period=1066", "paper=sign_in&on=gestern", "paper=roster"):
        assert (await office.get(f"/board/forms/file?{asked}")).status == 409
    assert (await office.get("/board/forms/file?paper=secrets&period=2026")).status == 404


async def test_everybody_takes_away_his_own_record_and_nobody_elses(
    store: Store, clock: StandingClock, tmp_path: Path
) -> None:
    def happened(work: Work) -> None:
        roster = work.people.roster()
        study = work.records.add(make.activity(Event.FRIDAY_STUDY, date(2026, 11, 20), due=10, present=9))
        away, other = roster.person("m9"), roster.person("m8")
        assert away is not None
        assert other is not None
        work.records.mark(study, away, Presence.ON_LEAVE)
        work.records.mark(study, away, Presence.MADE_UP, made_up_on=date(2026, 11, 24))
        lecture = work.records.add(make.activity(Event.PARTY_LECTURE, date(2026, 11, 13), due=10, present=9))
        work.records.mark(lecture, other, Presence.ABSENT)

    store.run_now(happened)
    async with browser(store, clock, tmp_path) as site:
        assert (await site.get("/me/record")).status == 302
        await site.login("m9")
        assert "导出我的记录" in words(await site.read("/me"))
        answer = await site.get("/me/record?account=m8")
        (tmp_path / "own.xlsx").write_bytes(await answer.read())
    sheets = read_tables(tmp_path / "own.xlsx")
    assert [row[:2] for row in sheets["基本信息"][1:3]] == [["姓名", "党员9"], ["支部", make.BRANCH]]
    assert [[str(cell) for cell in row] for row in sheets["会议和学习"][1:]] == [
        ["2026-11-13", "党课", "", "到会", "", "1.0"],
        ["2026-11-20", "周五学习", "", "已补学", "2026-11-24", "1.0"],
    ]
    assert "党员8" not in str(sheets)


async def test_a_branch_is_called_as_in_the_chat_but_never_guessed(office: Browser) -> None:
    more = (Branch("第五党支部", "执行一支部", "执行局"), Branch("第六党支部", "执行二支部", "执行局"))
    office.store.run_now(lambda work: work.people.save(Roster(more)))
    path = "/board/forms/file?period=2026&paper=roster&branch="
    for name in ("五支部", "第5支部"):
        assert "第五党支部" in unquote((await office.get(path + name)).headers["Content-Disposition"])
    for name in ("十五支部", "执行局支部", "各支部", "五"):
        assert (await office.get(path + name)).status == 409
