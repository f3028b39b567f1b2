"""周五学习日登记表: every study day of the year, with what was studied, or that nothing was recorded."""

from calendar import FRIDAY
from datetime import date
from itertools import chain

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.minute_books import Minute, minutes
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.activity import Event
from bot.domain.calendar import days
from bot.domain.facts import existed
from bot.domain.measures.study_hours import credit
from bot.domain.standard import Standard
from bot.store.work import Work

COLUMNS = (
    Column("周次", 5), Column("日期", 15), Column("内容", 28, left=True), Column("主讲", 9), Column("学时", 6.5), Column("应学", 5.5),
    Column("实学", 5.5), Column("请假", 17), Column("补学", 27), Column("备注", 17),
)  # fmt: skip


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    held = minutes(work, house, wanted, Event.FRIDAY_STUDY)
    weeks = {_week(one.session.on) for one in held}
    branch = work.people.roster().branch(wanted.branch)
    empty = [
        (day, _nothing(house, day))
        for day in days(wanted.first, wanted.as_of)
        if day.weekday() == FRIDAY and _week(day) not in weeks and existed(branch, day)
    ]
    found = chain(((one.session.on, _row(one, house.standard)) for one in held), empty)
    rows = [row for _, row in sorted(found, key=lambda pair: pair[0])]
    return workbook(Listing("周五学习日登记表", COLUMNS, rows, wanted))


def _row(one: Minute, standard: Standard) -> list[Cell]:
    session, activity = one.session, one.activity
    made_up = [f"{name}（{wording.day(on)}）" if on else name for name, on in one.made_up]
    return [
        _week(session.on), session.on, activity.topic, wording.listed(activity.lecturers), credit(activity, standard.study),
        session.due, session.present, wording.listed(one.on_leave), wording.listed(made_up), _remark(one),
    ]  # fmt: skip


def _remark(one: Minute) -> str:
    group, on = one.activity.group, one.session.on
    said = [
        wording.group_name(group) if group else "",
        f"调至{wording.weekday(on)}" if on.weekday() != FRIDAY else "",
        f"缺席：{wording.listed(one.absent)}" if one.absent else "",
    ]
    return "；".join(filter(None, said))


def _nothing(house: House, day: date) -> list[Cell]:
    free = not house.calendar.is_workday(day)
    return [_week(day), day, *[None] * 7, "放假" if free else "未登记"]


def _week(day: date) -> int:
    return day.isocalendar().week
