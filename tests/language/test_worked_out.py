"""Days and lengths that are not said outright come to what a calendar and a pencil give [decision 197] [decision 199]."""

from datetime import date, datetime

import chinese_calendar
import pytest

from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.language.intents import Understanding
from bot.language.marking.feasts import Feast, Of
from learning.examples import reader, roster


def read(text: str, today: str) -> Understanding:
    at = datetime.fromisoformat(f"{today}T10:00").replace(tzinfo=ZONE)
    return reader().read(text, roster().named("张明")[0], at)


@pytest.mark.parametrize("year", load_calendar().years[-3:])
@pytest.mark.parametrize("name", ["春节", "清明", "端午", "中秋", "国庆", "五一"])
def test_a_feast_lies_in_the_holiday_that_was_decreed_for_it(name: str, year: int) -> None:
    first, day, last = (
        Feast(name, of).in_year(year, load_calendar()) for of in (Of.FIRST_FREE, Of.ITSELF, Of.LAST_FREE)
    )
    assert first is not None
    assert day is not None
    assert last is not None
    assert first <= day <= last
    assert chinese_calendar.get_holiday_detail(day)[1] is not None


def test_a_year_whose_moon_is_not_known_has_no_feast() -> None:
    assert Feast("中秋").in_year(2036, load_calendar()) is None
    assert Feast("冬至").in_year(2036, load_calendar()) == date(2036, 12, 21)
    asked = read("中秋节那天请假", "2037-09-01").asked
    assert asked is not None
    assert "None" not in asked.text


@pytest.mark.parametrize(
    ("words", "day"),
    [
        ("国庆节第三天", "10-03"),
        ("国庆假期最后一天", "10-07"),
        ("十一那天", "10-01"),
        ("中秋节当天", "09-25"),
        ("中秋前一天", "09-24"),
        ("劳动节当天", "05-01"),
        ("儿童节", "06-01"),
        ("除夕", "02-16"),
        ("正月十五", "03-03"),
        ("上个月头一天", "09-01"),
        ("9月倒数第二天", "09-29"),
        ("上周的最后一个工作日", "10-10"),
    ],
)
def test_a_study_is_of_the_day_that_is_meant_and_never_of_today(words: str, day: str) -> None:
    (study,) = read(f"{words}自学了40分钟", "2026-10-13").readings
    assert study.slots["date"] == f"2026-{day}"


@pytest.mark.parametrize("words", ["前一天", "头天晚上", "上回", "十一假期", "国庆期间"])
def test_a_day_that_cannot_be_worked_out_is_asked_for(words: str) -> None:
    found = read(f"{words}自学了40分钟", "2026-10-13")
    assert found.asked is not None
    assert "date" not in found.readings[0].slots


@pytest.mark.parametrize(
    ("words", "days"),
    [
        ("今年第一次学习", ["01-08"]),
        ("新年第一次学习", ["01-08"]),
        ("这个月倒数第二个周五", ["01-22"]),
        ("下下下周五", ["01-29"]),
        ("除夕前一天", ["02-04"]),
        ("除夕到初七", ["02-05", "02-12"]),
        ("本月最后两天", ["01-30", "01-31"]),
        ("月底那两天", ["01-30", "01-31"]),
        ("15号之前", ["01-04", "01-15"]),
        ("周五一早", ["01-08"]),
    ],
)
def test_leave_is_for_those_days_and_not_for_their_year_or_month(words: str, days: list[str]) -> None:
    (leave,) = read(f"{words}请假", "2027-01-04").readings
    assert [leave.slots[one] for one in ("date", "from", "to") if one in leave.slots] == [
        f"2027-{one}" for one in days
    ]


def test_one_session_of_a_quarter_is_not_all_of_them() -> None:
    found = read("本季度最后一次学习请假", "2027-01-04")
    assert found.asked is not None
    assert "to" not in found.readings[0].slots


def test_last_december_is_no_story_in_january() -> None:
    found = read("去年12月18号的学习我补完了", "2027-01-04")
    assert found.asked is None
    assert found.readings[0].slots["date"] == "2026-12-18"


@pytest.mark.parametrize(
    ("words", "minutes"),
    [
        ("零点五小时", 30),
        ("1.25小时", 75),
        ("两个小时差十分", 110),
        ("差十分钟两小时", 110),
        ("两次各半小时", 60),
        ("3个20分钟", 60),
        ("40分钟×2", 80),
        ("40+30分钟", 70),
        ("40到50分钟", 40),
        ("1到2小时", 60),
        ("一小时左右", 60),
        ("两个两个小时", 120),
    ],
)
def test_a_length_is_what_its_figures_come_to(words: str, minutes: int) -> None:
    (study,) = read(f"昨天自学了{words}", "2026-12-17").readings
    assert study.slots["minutes"] == minutes
    assert "topic" not in study.slots


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("新年第一天上班，自学了1小时", "01-04"),
        ("元旦后第一天上班，自学了1小时", "01-04"),
        ("今年第二次学习请假，明天出差", "01-05"),
        ("过年前孩子期末考，初一，周五请假", "01-08"),
    ],
)
def test_what_is_counted_in_passing_names_no_day(text: str, day: str) -> None:
    (deed,) = read(text, "2027-01-04").readings
    assert deed.slots["date"] == f"2027-{day}"
