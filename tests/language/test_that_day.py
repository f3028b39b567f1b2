"""A day that is told by the one before it is counted from that, on whatever day it is said [decision 232]."""

from datetime import date, datetime, timedelta

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import Intent, Reading
from learning.examples import reader, roster

MONDAY = date(2026, 11, 9)
WEDNESDAY_BEFORE = date(2026, 11, 4)


def read(text: str, today: int = 0) -> tuple[Reading, ...]:
    (speaker,) = roster().named("张华")
    at = datetime(MONDAY.year, MONDAY.month, MONDAY.day + today, 20, tzinfo=ZONE)
    return reader().read(text, speaker, at).readings


@pytest.mark.parametrize(
    ("words", "later"),
    [
        ("第二天", 1),
        ("次日", 1),
        ("头一天", -1),
        ("前一天晚上", -1),
        ("当天", 0),
        ("那天", 0),
        ("回来以后", 0),
    ],
)
def test_it_is_counted_from_the_day_before_it(words: str, later: int) -> None:
    for today in range(7):
        found = read(f"上周三搬家，{words}自学了一小时", today)
        days = [(one.intent, one.slots.get("date")) for one in found]
        assert days == [(Intent.LOG_STUDY, str(WEDNESDAY_BEFORE + timedelta(later)))], today


def test_coming_back_to_a_day_is_no_further_deed() -> None:
    assert [one.intent for one in read("上周五的学习补完了，那天请假是因为出差")] == [Intent.MAKE_UP]
    (objection,) = read("2号我不认，那天会明明开了")
    assert "那天会明明开了" in objection.slots["note"]
