"""What a transcript cannot show: all the messages that go out, a problem from a workbook, a member who has come lately."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

import pytest
from sqlalchemy import select

from bot.domain.rectification import Item, Severity
from bot.ground.clock import ZONE
from bot.store.tables import pendings
from tests.dialogs.test_nothing_breaks import SORRY
from tests.dialogs.test_transcripts import Stage

pytestmark = pytest.mark.parametrize("url", ["sqlite"], indirect=True)


@pytest.fixture
def stage(url: str) -> Iterator[Stage]:
    opened = Stage(url)
    opened.fill("更多支部")
    yield opened
    opened.store.close()


async def test_the_secretary_hears_of_each_problem_that_is_taken_back(stage: Stage) -> None:
    for words in ("三支部两个问题：台账没归档；党费没公示", "确认", "撤销", "都撤销", "确认"):
        await stage.says("赵立军", words)

    told = [one.text for one in stage.pushed_to("张华") if one.text.startswith("【更正】")]
    assert told == ["【更正】1号“台账没归档”的下达已撤销。", "【更正】2号“党费没公示”的下达已撤销。"]


async def test_a_return_stands_where_the_day_of_handing_in_is_not_known(stage: Stage) -> None:
    found, due, handed_in = (date(2026, 11, day) for day in (16, 27, 20))
    item = Item("1", "第三党支部", found, "主题党日没有签到表", Severity.MINOR, due, handed_in_on=handed_in)
    stage.store.run_now(lambda work: work.ledger.save([item]))
    assert "已退回" in await stage.says("许立新", "1号退回，要补签到表")

    answer = await stage.says("许立新", "撤销")

    assert SORRY not in answer
    assert "已撤销" not in answer


async def test_the_pledge_of_who_has_come_since_is_not_the_speakers(stage: Stage) -> None:
    people = tuple(
        replace(one, joined_branch_on=date(2026, 9, 1), former_branch="第六党支部")
        if one.name == "孙涛"
        else one
        for one in stage.roster.people
    )
    stage.store.run_now(lambda work: work.people.save(replace(stage.roster, people=people)))

    await stage.says("李娜", "登记承诺：孙涛，3月10日")

    assert await stage.says("李娜", "确认") == "已登记：孙涛3月10日承诺。"


async def test_who_has_leave_hears_that_the_meeting_is_moved_and_nobody_else(stage: Stage) -> None:
    for who, words in (
        ("张华", "周四下午三点上党课"), ("张华", "确认"), ("孙涛", "党课请假，开庭"), ("张华", "党课改到下周一"), ("张华", "确认"),
    ):  # fmt: skip
        await stage.says(who, words)

    assert "已改到11月30日（周一），假不顺延" in stage.pushed_to("孙涛")[-1].text
    assert stage.pushed_to("高翔") == []


@pytest.mark.parametrize(
    ("words", "is_kept"),
    [("我要请假", True), ("我发烧了，要请假", False), ("我跟人谈心了，他家里最近很困难", False)],
)
async def test_the_first_words_wait_for_the_answer_unless_they_are_private(
    stage: Stage, words: str, is_kept: bool
) -> None:
    assert "？" in await stage.says("张华", words)

    kept = stage.store.run_now(
        lambda work: work.connection.execute(select(pendings.c.question)).scalars().all()
    )

    assert (words in kept) is is_kept


def _due(stage: Stage) -> set[str]:
    promised = stage.store.run_now(lambda work: work.promises.of())
    return {
        f"{one.not_before.astimezone(ZONE):%m-%d %H:%M}" for one in promised if "交心得" in one.reply.text
    }


@pytest.mark.parametrize(
    ("words", "due"),
    [
        ((), {"11-25 08:30"}),
        (("改成周四下午六点发", "确认"), {"11-26 17:50"}),
        (("改成周六发", "确认"), {"11-30 08:30"}),
        (("现在就发", "确认"), {"11-23 09:00"}),
        (("取消这条通知",), set()),
    ],
)
async def test_a_notice_is_due_when_it_is_wanted_and_at_no_other_time(
    stage: Stage, words: tuple[str, ...], due: set[str]
) -> None:
    for one in ("周三通知大家交心得", "确认", *words):
        await stage.says("张华", one)

    assert _due(stage) == due
