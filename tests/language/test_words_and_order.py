"""Wherever the order to tell them stands, the same words go out [decision 231]."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.exactly.words_and_order import ForOthers, for_others
from learning.examples import reader, roster

AT = datetime(2026, 11, 9, 10, tzinfo=ZONE)
NOTICES = (
    "活动室的钥匙改放门卫处，用完请归还",
    "党费请于25日前交给李娜，过期不候",
    "下周三不开会了，心得照常交",
)
FRAMES = (
    "通知大家：{}",
    "{}，跟大家说一声",
    "{}。麻烦你转告全体党员",
    "各位同志：{}",
    "帮我发个通知，{}。措辞客气点",
    "{}，发全体，谢谢",
)


def taken_apart(text: str) -> ForOthers | None:
    (speaker,) = roster().named("张华")
    return for_others(reader().marked(text, speaker, AT))


@pytest.mark.parametrize("frame", FRAMES)
def test_all_but_the_order_and_the_asides_is_for_them(frame: str) -> None:
    for notice in NOTICES:
        told = taken_apart(frame.format(notice))
        assert told is not None
        assert told.words == notice


@pytest.mark.parametrize(
    "text", ["钥匙改放门卫处，我回头跟大家说", "钥匙改放门卫处，已经通知大家", "钥匙在门卫处"]
)
def test_where_he_tells_them_himself_there_is_no_order(text: str) -> None:
    assert taken_apart(text) is None
