"""A week that is said once is that of every weekday that goes with it, on whatever day it is said [decision 196]."""

from datetime import date, datetime, timedelta
from itertools import product

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import Intent
from learning.examples import reader, roster

MONDAY = date(2026, 11, 9)
NAMES = "一二三四五"
PAIRS = ((0, 2), (0, 4), (1, 3), (2, 4))
LEAVES = (
    "下周{}和周{}请假",
    "下周{}、{}请假",
    "下礼拜{}下午跟礼拜{}下午请假",
    "下周我周{}和周{}请假",
    "下周{}请假，周{}也请",
)
STUDIES = (
    "上周{}和周{}各自学一小时",
    "上周{}、{}各自学一小时",
    "上周自学两次，周{}60分钟，周{}90分钟",
    "上周{}自学一小时，周{}自学半小时",
)


@pytest.mark.parametrize(
    ("frame", "deed", "weeks"),
    [*((one, Intent.LEAVE, 1) for one in LEAVES), *((one, Intent.LOG_STUDY, -1) for one in STUDIES)],
)
def test_both_days_are_of_that_week(frame: str, deed: Intent, weeks: int) -> None:
    (speaker,) = roster().named("张明")
    for today, days in product(range(7), PAIRS):
        at = datetime(MONDAY.year, MONDAY.month, MONDAY.day + today, 20, tzinfo=ZONE)
        text = frame.format(*(NAMES[one] for one in days))
        found = [(one.intent, one.slots.get("date")) for one in reader().read(text, speaker, at).readings]
        assert found == [(deed, str(MONDAY + timedelta(weeks=weeks, days=one))) for one in days], (text, at)
