"""What no page has to see to itself: forms of other sites, refusals, markup in names, who looked at whom."""

from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path

import pytest
from sqlalchemy import select

from bot.domain.refusal import NotAllowed
from bot.store import Store
from bot.store.tables import audit
from bot.web.visit import GoTo, Look, NotHere, Page, Press, Visit
from tests import make
from tests.conftest import StandingClock
from tests.web.browser import Browser, browser, words


def _names(visit: Visit) -> Page:
    visit.sees_people_of(visit.place["branch"])
    names = "、".join(person.name for person in visit.work.people.roster().people)
    return Page("said.html", {"heading": names, "sentence": visit.fields.get("q", "")})


def _rename(visit: Visit) -> GoTo:
    people = visit.work.people
    renamed = [replace(person, name=visit.fields["name"]) for person in people.roster().people[:1]]
    people.save(replace(people.roster(), people=tuple(renamed)))
    if visit.fields["name"] == "不行":
        raise NotAllowed("支部书记")
    return GoTo("/names/" + make.BRANCH)


def _hidden(_visit: Visit) -> Page:
    raise NotHere


def _broken(_visit: Visit) -> Page:
    raise ZeroDivisionError


PAGES = (
    Look("/names/{branch}", _names),
    Press("/rename", _rename, most=2000),
    Look("/hidden", _hidden),
    Look("/broken", _broken),
)


@pytest.fixture
async def member(store: Store, clock: StandingClock, tmp_path: Path) -> AsyncIterator[Browser]:
    async with browser(store, clock, tmp_path, PAGES) as opened:
        await opened.login("m5")
        yield opened


def first_name(store: Store) -> str:
    return store.read_now(lambda work: work.people.roster().people[0].name)


async def test_a_form_of_another_site_does_nothing(member: Browser, store: Store) -> None:
    answer = await member.post("/rename", name="改了")
    assert (answer.status, first_name(store)) == (403, "党员0")
    assert (await member.post("/rename", name="改了", token="0" * 64)).status == 403


async def test_a_form_of_ours_is_done_and_leads_on(member: Browser, store: Store) -> None:
    answer = await member.press("/rename", name="改了")
    assert (answer.status, first_name(store)) == (303, "改了")


async def test_what_the_rules_refuse_is_undone_and_said(member: Browser, store: Store) -> None:
    answer = await member.press("/rename", name="不行")
    assert (answer.status, first_name(store)) == (403, "党员0")
    assert "这件事由支部书记办理" in words(await answer.text())


async def test_a_form_that_is_too_large_is_not_read(member: Browser) -> None:
    assert (await member.press("/rename", name="改" * 2000)).status == 413


async def test_markup_in_names_is_text(member: Browser) -> None:
    await member.press("/rename", name="<script>alert(1)</script>")
    html = await member.read("/names/x?q=<img src=x onerror=alert(1)>")
    assert "&lt;script&gt;" in html
    assert html.count("<script") == html.count('<script src="/static/')
    assert "<img" not in html


async def test_a_look_at_people_of_another_branch_is_written_down(member: Browser, store: Store) -> None:
    await member.read(f"/names/{make.BRANCH}")
    await member.read("/names/第九党支部")
    rows = store.read_now(
        lambda work: work.connection.execute(
            select(audit.c.actor, audit.c.object).where(audit.c.action == "people_read")
        ).all()
    )
    assert [tuple(row) for row in rows] == [("m5", "branch:第九党支部")]


async def test_no_page_and_no_page_for_him_look_alike(member: Browser) -> None:
    answer = await member.get("/hidden")
    assert (answer.status, "没有这一页" in await answer.text()) == (404, True)


async def test_a_broken_page_says_so_and_nothing_else(member: Browser) -> None:
    answer = await member.get("/broken")
    assert (answer.status, "ZeroDivision" in await answer.text()) == (500, False)


async def test_every_page_has_its_guards(member: Browser) -> None:
    answer = await member.get("/names/x")
    assert "default-src 'none'" in answer.headers["Content-Security-Policy"]
    assert "unsafe" not in answer.headers["Content-Security-Policy"]
    assert answer.headers["Cache-Control"] == "no-store"


async def test_a_stylesheet_is_kept_until_it_changes(member: Browser) -> None:
    html = await member.read("/names/x")
    address = html.split('rel="stylesheet" href="')[1].split('"')[0]
    assert "immutable" in (await member.get(address)).headers["Cache-Control"]
    assert "immutable" not in (await member.get("/static/style.css")).headers["Cache-Control"]
    assert (await member.get("/static/..%2f__init__.py")).status == 404
