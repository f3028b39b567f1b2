"""The standard as its readers meet it: on its way, in force, beside the own points."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.affairs.standards import in_year
from bot.domain.people import Role, Roster
from bot.domain.standard.life import STEPS, StandardState
from bot.standards import DEFAULT, parse_standard
from bot.store import Store, Work
from tests import make
from tests.conftest import StandingClock
from tests.web.browser import Browser, browser, own, words

MARKUP = "<b onmouseover=alert(1)>x</b>"
TEXT = DEFAULT.read_text(encoding="utf-8").replace('version = "1.0.0"', 'version = "2.0.0"')
NAME = "2026-default@2.0.0"


def _organ(work: Work) -> None:
    roles = {"deputy": Role.FULL_TIME_DEPUTY, "office": Role.ORGAN_OFFICE}
    people = [make.person(f"{role}同志", role, at="第九党支部", roles=[of]) for role, of in roles.items()]
    work.people.save(Roster((make.branch(), make.branch("第九党支部")), tuple(people)))
    work.standards.add(parse_standard(TEXT), TEXT)


@pytest.fixture
async def site(store: Store, clock: StandingClock, tmp_path: Path) -> AsyncIterator[Browser]:
    store.run_now(_organ)
    async with browser(store, clock, tmp_path) as opened:
        yield opened


async def _step(site: Browser, step: str, **more: str) -> int:
    return (await site.press("/standard/step", name=NAME, step=step, **more)).status


async def test_everybody_reads_what_counts_and_officers_where_their_branch_stands(site: Browser) -> None:
    await site.login("m9")
    told = words(await site.read("/standard"))
    assert "5个方面 29项指标" in told
    assert "支部委员会会议 每月至少1次" in told
    assert "未定" not in told
    await site.login("m0")
    assert "每少1个月扣0.5分 登记记录：会议记录 已扣4.00" in words(await site.read("/standard"))


async def test_a_standard_goes_its_way_from_draft_to_being_read(site: Browser, clock: StandingClock) -> None:
    page = f"/standard?name={NAME}"
    await site.login("m9")
    assert (await site.get(page)).status == 404  # a draft is its authors'
    assert await _step(site, "circulate") == 409
    await site.login("office")
    assert await _step(site, "circulate") == 303
    assert await _step(site, "table") == 409  # branches have ten days
    await site.login("m9")
    assert "正在征求意见，到12月7日（周一）止" in words(await site.read(page))

    said = {"name": NAME, "text": f"周五学习的分值高了{MARKUP}", "back": page}
    assert (
        await site.press("/standard/comment", **said)
    ).status == 403  # the branch speaks through its secretary
    await site.login("m0")
    assert (await site.press("/standard/comment", **said | {"text": " "})).status == 409
    assert "已经转给" in await (await site.press("/standard/comment", **said)).text()
    told = site.store.read_now(lambda work: work.promises.of())
    comments = [one.reply.text for one in told if one.reply.text.startswith("【征求意见】")]
    assert [text.partition("的意见：")[2] for text in comments] == [said["text"]]

    clock.move(days=11)
    await site.login("deputy")
    assert await _step(site, "table") == 303
    assert await _step(site, "adopt") == 409  # by which conference?
    assert await _step(site, "adopt", reference=MARKUP) == 303
    assert await _step(site, "enforce") == 303
    await site.login("m0")
    assert (await site.press("/standard/comment", **said)).status == 409
    html = await site.read(page)
    assert "&lt;b onmouseover" in html
    assert "<b onmouseover" not in html
    kept = site.store.read_now(lambda work: work.standards.get(NAME))
    assert kept is not None
    assert kept.state is StandardState.IN_FORCE


async def test_a_draft_is_taken_away_changed_and_brought_back(site: Browser) -> None:
    await site.login("office")
    text = await (await site.get("/standard/file")).text()
    assert text == DEFAULT.read_text(encoding="utf-8")
    changed = text.replace('version = "1.0.0"', 'version = "3.0.0"').replace("min = 95.0", "min = 94.0")
    changed = changed.replace("2026-default", "2026 本院&标准")
    sent = await site.upload("/standard/draft", changed.encode())
    assert sent.status == 303
    assert "94分以上" in words(await site.read(own(sent.headers["Location"])))
    assert (await site.upload("/standard/draft", changed.encode())).status == 409  # that version is taken

    wrong = await site.upload("/standard/draft", changed.replace("points = 4", "points = 5", 1).encode())
    assert (wrong.status, "处要改" in await wrong.text()) == (409, True)
    for data in (b"\xff\xfe\x00", b"<b>", b""):
        refused = await site.upload("/standard/draft", data)
        assert (refused.status, "没有登记" in await refused.text()) == (409, True)
    await site.login("m0")
    assert "登记新标准" not in await site.read("/standard")
    assert (await site.upload("/standard/draft", changed.replace("3.0.0", "4.0.0").encode())).status == 409


async def test_a_form_of_another_site_does_nothing(site: Browser) -> None:
    await site.login("office")
    assert (await site.post("/standard/step", name=NAME, step="circulate")).status == 403
    for path in ("/standard/read", "/standard/comment", "/standard/draft"):
        assert (await site.post(path, name=NAME, text="x")).status == 403
    assert await _step(site, "<b>") == 404
    kept = site.store.read_now(lambda work: work.standards.get(NAME))
    assert kept is not None
    assert kept.state is StandardState.DRAFT


async def test_what_comes_into_force_counts_without_a_restart_and_for_its_year_alone(
    store: Store, clock: StandingClock, tmp_path: Path
) -> None:
    store.run_now(_organ)
    text = TEXT.replace("2.0.0", "3.0.0").replace("min = 95.0", "min = 94.0")

    def enforce(work: Work) -> None:
        deputy, standard = work.people.roster().person("deputy"), parse_standard(text)
        work.standards.add(standard, text)
        for step in ("circulate", "table", "adopt", "enforce"):
            kept = work.standards.get(standard.name)
            assert kept
            assert deputy
            work.standards.step(kept, STEPS[step], deputy, "1号", amends=True)

    async def until(site: Browser, shown: str) -> None:
        async with asyncio.timeout(30):
            while shown not in words(await site.read("/standard")):  # noqa: ASYNC110 - as somebody who loads it again
                await asyncio.sleep(0.5)

    async with browser(store, clock, tmp_path) as site:
        await site.login("m0")
        assert "95分以上" in words(await site.read("/standard"))
        store.run_now(enforce)
        await until(site, "94分以上")
        clock.move(days=60)
        await site.login("m0")
        await until(site, "95分以上")
        last = store.read_now(lambda work: in_year(work, site.house, 2026))
        assert last.standard.version == "3.0.0"
