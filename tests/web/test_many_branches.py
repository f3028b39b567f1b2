"""More branches than one sheet holds: pages show a part, count the whole, and do not wait for all to be computed."""

import re
from collections.abc import AsyncIterator
from datetime import date, datetime
from pathlib import Path

import pytest

from bot.affairs import kept, ratings
from bot.affairs.house import House
from bot.domain.ledger import Application
from bot.domain.people import Role, Roster
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.standards import shipped_standard
from bot.store import Store, Work
from tests import make
from tests.conftest import StandingClock
from tests.web.browser import Browser, browser, words

HOUSE = House(shipped_standard(), load_calendar())
NAMES = tuple(f"第{number}党支部" for number in range(101, 161))
DECIDED = {"held": "2027-01-07", "number": "〔2027〕2号", "incomplete": "yes"}


def _organ(work: Work) -> None:
    people = (
        make.person("办公室", "office", at=NAMES[0], roles=[Role.ORGAN_OFFICE]),
        make.person("书记", "first", at=NAMES[0], roles=[Role.ORGAN_SECRETARY]),
    )
    work.people.save(Roster((make.branch(), *map(make.branch, NAMES)), people))
    work.acting(source="import")
    work.ledger.save([Application(name, 2026, 4, None, date(2026, 10, 9)) for name in NAMES[5:]])


def _renew(store: Store) -> None:
    lot = store.read_now(lambda work: kept.renewed_of(work, HOUSE, 2026, work.today, 100))
    store.run_now(lambda work: kept.keep(work, lot))


def _listed(html: str) -> list[str]:
    return re.findall(r"(?:<li>|/branch/\d+\">)(第\w+党支部)(?:</a>)? <small>", html)


@pytest.fixture
async def site(store: Store, clock: StandingClock, tmp_path: Path) -> AsyncIterator[Browser]:
    store.run_now(_organ)
    clock.moment = datetime(2027, 1, 8, 10, tzinfo=ZONE)
    async with browser(store, clock, tmp_path) as opened:
        await opened.login("office")
        yield opened


async def test_the_proposal_by_sheets(site: Browser) -> None:
    unready = words(await site.read("/board/rating"))
    assert "有61个支部的新登记还没有算进来" in unready
    assert "开始公示</button>" not in await site.read("/board/rating")

    _renew(site.store)
    first, second = await site.read("/board/rating"), await site.read("/board/rating?year=2026&page=2")
    assert "开始公示</button>" in first
    assert "61个支部，55个已申报" in words(first)
    assert 'href="/board/rating?year=2026&amp;page=2#table"' in first
    assert (len(_listed(first)), len(_listed(second))) == (50, 11)
    assert {*_listed(first), *_listed(second)} == {make.BRANCH, *NAMES}
    assert "没有申报 6个" in words(second)
    assert _listed(await site.read("/board/rating?year=2026&q=第137")) == ["第137党支部"]
    assert "没有名称里带“民九庭”的支部" in words(await site.read("/board/rating?q=民九庭"))


async def test_what_is_kept_notices_a_record_changed_since_the_notice(
    site: Browser, clock: StandingClock
) -> None:
    _renew(site.store)
    assert (await site.press("/board/rating/2026/notice", **DECIDED)).status == 303
    checked = site.store.read_now(lambda work: ratings.verify(work, HOUSE, 2026))
    assert checked is not None
    assert checked.ok
    assert len(_listed(await site.read("/rating?year=2026&page=2"))) == 11

    clock.move(days=12)
    _renew(site.store)
    await site.login("first")
    assert "请公布结果" in words(await site.read("/board/rating"))
    site.store.run_now(
        lambda work: work.ledger.save([Application(NAMES[0], 2026, 3, None, date(2026, 10, 9))])
    )
    for _ in ("before it is renewed", "and afterwards"):
        assert "记录有改动" in words(await site.read("/board/rating"))
        assert "要重新公示" in words(await site.read("/board"))
        assert (await site.press("/board/rating/2026/publication", **DECIDED)).status == 409
        _renew(site.store)
