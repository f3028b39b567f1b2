"""What is said in the chat changes what the alarm has to say [decision 153]."""

from collections.abc import Iterator
from datetime import datetime, timedelta

import pytest

from bot.ground.clock import ZONE
from bot.store.promises import Promise
from reminders import ALL, planner
from tests.dialogs.test_transcripts import Stage, play

pytestmark = pytest.mark.parametrize("url", ["sqlite"], indirect=True)
PLANNED = ["张华：周三下午三点开党员大会", "张华：确认"]


@pytest.fixture
def stage(url: str) -> Iterator[Stage]:
    stage = Stage(url)
    stage.fill("更多支部")
    yield stage
    stage.store.close()


def ring(stage: Stage, moment: str) -> None:
    stage.now = datetime.fromisoformat(f"2026-11-{moment}").replace(tzinfo=ZONE)
    stage.store.run_now(lambda work: work.reminded.move_tick(stage.now - timedelta(minutes=1)))
    stage.store.run_now(lambda work: planner.run(ALL, work, stage.now, stage.house))


def hearing(stage: Stage, words: str) -> dict[str, Promise]:
    """By name, of the third branch."""
    names = {one.account: one.name for one in stage.roster.ever_in("第三党支部").people}
    promised = stage.store.read_now(lambda work: work.promises.of())
    standing = (one for one in promised if one.state != "expired" and one.to.user in names)
    return {names[one.to.user]: one for one in standing if words in one.reply.text}


async def test_who_is_away_the_day_before_is_invited(stage: Stage) -> None:
    await play(stage, [*PLANNED, "孙涛：今天到明天请假，出差", "陈立：批准孙涛请假"])
    ring(stage, "24 16:00")
    assert "孙涛" in hearing(stage, "【会议通知】")


async def test_no_invitation_follows_the_news_that_it_is_off(stage: Stage) -> None:
    await play(stage, PLANNED)
    ring(stage, "24 16:00")
    await play(stage, ["张华：党员大会取消", "张华：确认"])
    assert "孙涛" in hearing(stage, "【会议取消】")
    assert all(one.not_before <= stage.now for one in hearing(stage, "【会议通知】").values())


async def test_a_new_hour_reaches_those_whom_the_alarm_has_invited(stage: Stage) -> None:
    await play(stage, PLANNED)
    ring(stage, "24 16:00")
    await play(stage, ["时间 2026-11-25 09:30", "张华：今天下午四点五楼会议室开党员大会", "张华：确认"])
    assert "孙涛" in hearing(stage, "五楼会议室")


@pytest.mark.parametrize(("hour", "waits"), [("八点", False), ("十点", True)])
async def test_only_what_would_come_too_late_goes_out_in_the_evening(
    stage: Stage, hour: str, waits: bool
) -> None:
    await play(stage, [f"张华：周三上午{hour}开党员大会", "张华：确认", "时间 2026-11-24 19:00"])
    await play(stage, ["张华：明天的党员大会取消", "张华：确认"])
    news = hearing(stage, "【会议取消】")["孙涛"]
    assert (news.in_hours, news.not_before > stage.now) == (waits, waits)


async def test_nobody_is_urged_to_grant_leave_from_what_is_off(stage: Stage) -> None:
    await play(stage, [*PLANNED, "孙涛：周三党员大会请假，出差", "张华：党员大会取消", "张华：确认"])
    ring(stage, "25 09:00")
    assert not hearing(stage, "【请假待批】")


async def test_a_deputy_is_not_urged_to_grant_his_own_leave(stage: Stage) -> None:
    await play(stage, ["张华：周二到周五请假，出差", "许立新：批准张华请假", "赵磊：周五学习请假，开庭"])
    ring(stage, "27 09:00")
    assert set(hearing(stage, "【请假待批】")) == {"张华"}


async def test_who_was_asked_in_a_list_hears_that_one_is_withdrawn(stage: Stage) -> None:
    await play(stage, ["孙涛：周五学习请假，出差", "高翔：周五学习请假，开庭", "时间 2026-11-23 09:30"])
    stage.store.run_now(lambda work: work.promises.claim("courier", 60, 100))
    await stage.says("高翔", "撤销请假")
    assert set(hearing(stage, "不用批了")) == {"陈立"}


async def test_one_group_having_logged_its_study_the_other_is_still_reminded(stage: Stage) -> None:
    await play(stage, ["时间 2026-11-27 16:10", "周建平：今天第一党小组周五学习全到", "周建平：确认"])
    ring(stage, "27 16:30")
    assert set(hearing(stage, "【登记提醒】")) == {"陈立"}


async def test_a_second_study_of_a_week_is_announced_too(stage: Stage) -> None:
    for day in ("周三", "周五"):
        await play(stage, [f"张华：{day}下午三点安排集中学习", "张华：确认"])
    ring(stage, "26 16:00")
    assert "孙涛" in hearing(stage, "本周五（11月27日）")
