"""An old button decides no newer request, and a score does not slip into the next year [decision 156]."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from bot.affairs import ratings
from bot.chat import Address, Incoming, Tap
from bot.domain.ledger import Grade
from bot.domain.people import Role
from bot.ground.clock import ZONE
from bot.store.schema import upgrade
from tests.dialogs.test_transcripts import Stage
from tests.dialogs.wires import PATIENCE


@pytest.fixture
def stage(tmp_path: Path) -> Iterator[Stage]:
    url = f"sqlite:///{tmp_path / 'stage.db'}"
    upgrade(url)
    filled = Stage(url)
    filled.fill("更多支部")
    yield filled
    filled.store.close()


async def says(stage: Stage, name: str, *messages: str) -> str:
    answer = ""
    for one in messages:
        stage.now += timedelta(seconds=20)
        answer = await stage.says(name, one)
    return answer


def yes_of(stage: Stage, name: str) -> Tap:
    """On the last card that was pushed to him."""
    card = [one.card for one in stage.pushed_to(name) if one.card is not None][-1]
    return Tap(card.buttons[0].key, card.task_id)


async def taps(stage: Stage, name: str, button: Tap) -> str:
    address = Address(stage.platform, stage.roster.named(name)[0].account)
    reply = await stage.dispatcher.answer(
        Incoming(button.key, address, stage.now, "", button), PATIENCE, lambda _: True
    )
    await stage.dispatcher.finish()
    assert reply is not None
    return reply.text


async def test_the_button_of_one_friday_grants_no_holiday(stage: Stage) -> None:
    await says(stage, "孙涛", "周五学习请假，开庭")
    old = yes_of(stage, "陈立")
    await says(stage, "孙涛", "撤销", "11月27日到12月20日请假，休假")
    assert (await taps(stage, "陈立", old)).startswith("还没有办：那张卡片发出以后，申请有了变化。")
    assert (await says(stage, "陈立", "确认")).startswith("已批准：孙涛同志11月27日至12月20日")


async def test_the_button_of_three_days_grants_no_fifteen(stage: Stage) -> None:
    await says(stage, "赵立军", "三支部9月党小组会没记录，10天整改", "确认")
    await says(stage, "张华", "签收", "1号申请延期3天，出差")
    old = yes_of(stage, "许立新")
    await says(stage, "张华", "撤销", "1号申请延期15天，出差")
    assert "【请确认】同意延期" in await taps(stage, "许立新", old)
    assert "新的期限是12月18日" in await taps(stage, "许立新", yes_of(stage, "许立新"))


async def test_a_score_for_a_published_year_is_not_one_of_the_next(stage: Stage) -> None:
    by = replace(stage.roster.named("许立新")[0], roles=frozenset(Role))
    stage.now = datetime(2027, 1, 4, 9, tzinfo=ZONE)
    stage.store.run_now(
        lambda work: ratings.notice(work, stage.house, by, 2026, "纪要1号", stage.now, accept_incomplete=True)
    )
    stage.now += timedelta(days=9)
    assert "年度2026" in await says(stage, "赵立军", "三支部C04微党课给1分")
    stage.store.run_now(lambda work: ratings.publish(work, stage.house, by, 2026, "纪要2号", stage.now))
    assert "年度2027" in await says(stage, "赵立军", "确认")
    assert "2026年度的评定结果已经公布" in await says(
        stage, "赵立军", "取消", "三支部2026年度C04微党课给0.5分"
    )
    assert not stage.store.read_now(lambda work: work.ledger.find(Grade))
    assert "2026年度的星级已经公布" in await says(stage, "张华", "评定结果出来了吗")
    assert "2026年度评定结果已公布" in await says(stage, "张华", "去年离五星差多少")
