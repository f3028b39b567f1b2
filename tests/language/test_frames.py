"""A deed that is put off, refused or urged on others is not written at once, whichever deed it is."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.choice.offering import CARDS
from bot.language.intents import WRITES
from learning.examples import reader, roster

THURSDAY = datetime(2026, 12, 17, 9, tzinfo=ZONE)
DEEDS = (
    "签到", "参加今天的党课", "给明天的学习请假", "撤销", "恢复提醒", "签收问题清单", "提交3号整改", "对3号提异议", "给3号销号",
)  # fmt: skip
FRAMES = ("稍后{}", "准备{}", "记得{}", "懒得{}", "差点{}", "先别{}", "没法{}", "下周再{}", "{}太麻烦了")


def written(words: str) -> list[str]:
    read = reader().read(words, roster().people[0], THURSDAY)
    return [one.intent for one in read.readings if read.asked is None and one.intent in WRITES - CARDS]


@pytest.mark.parametrize("frame", FRAMES)
def test_nothing_is_written_of_a_deed_in_a_frame(frame: str) -> None:
    assert [deed for deed in DEEDS if written(frame.format(deed))] == []


def test_without_one_they_are() -> None:
    assert [
        deed for deed in ("签到", "给明天的学习请假", "恢复提醒", "提交3号整改") if not written(deed)
    ] == []
