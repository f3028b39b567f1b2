"""我的记录: everything that is kept of somebody in a year, as a workbook for himself alone [privacy 5]."""

from collections.abc import Iterator
from datetime import date
from fractions import Fraction

from bot import wording
from bot.affairs import records
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.chat import Document
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.activity import Attendance, Presence
from bot.domain.facts import Session
from bot.domain.measures.outcome import periods, rounded
from bot.domain.measures.study_hours import credit
from bot.domain.people import OFFICE_NAMES, STATUS_NAMES, Person
from bot.store.work import Work
from bot.store.year import personal_sessions

LEAVE_STATES = {"pending": "待批", "approved": "已同意", "refused": "没有同意"}


def make(work: Work, house: House, by: Person, year: int, today: date) -> Document:
    """Of the one who asks: nobody can ask for somebody else's."""
    wanted = WantedDocument.of(house, by, today, branch=by.branch, year=year)
    listings = [
        Listing(name, columns, rows, wanted, title=f"{by.name}{year}年{name}", foot=())
        for name, columns, rows in (
            ("基本信息", (Column("项目", 6), Column("内容", 20, left=True)), list(_person(by, today))),
            ("会议和学习", SESSIONS, list(_sessions(work, house, wanted))),
            ("请假", LEAVES, list(_leaves(work, wanted))),
            ("学时", HOURS, list(_hours(work, house, wanted))),
            ("培训", TRAININGS, list(_trainings(work, wanted))),
            ("志愿服务", SERVICES, list(_services(work, wanted))),
        )
        if rows
    ]
    return Document(f"{by.name}_我的记录_{year}.xlsx", workbook(*listings))


def _person(by: Person, today: date) -> Iterator[list[Cell]]:
    offices = [name for office, name in OFFICE_NAMES.items() if office in by.offices_on(today)]
    yield ["姓名", by.name]
    yield ["支部", by.branch]
    yield ["党小组", wording.group_name(by.group) if by.group else ""]
    yield ["党员身份", STATUS_NAMES[by.status]]
    yield ["党内职务", wording.listed(offices)]
    yield ["入党日期", by.joined_party_on]
    yield ["加入支部日期", by.joined_branch_on]


SESSIONS = (
    Column("日期", 8), Column("活动", 12), Column("主题", 18, left=True), Column("登记", 6), Column("补学日期", 8), Column("学时", 5),
)  # fmt: skip


def _sessions(work: Work, house: House, wanted: WantedDocument) -> Iterator[list[Cell]]:
    """Each at which one was expected; the hours are those of the session, of several at once only the longest counts."""
    by, study = wanted.by, house.standard.study
    marks = {
        activity.id: mark for activity, mark in work.records.attended(by.account, wanted.first, wanted.as_of)
    }
    held = personal_sessions(work, by, wanted.first, wanted.as_of, house.standard)
    for one in sorted(held, key=lambda one: (one.on, one.activity.starts_at or "")):
        if by.account in one.expected:
            mark = marks.get(one.activity.id)
            gives = by.account in one.took_part and one.event in study.credited
            yield [
                one.on,
                wording.event_name(one.event, one.activity.group),
                one.activity.topic,
                _presence(one, by, mark),
                mark.made_up_on if mark is not None else None,
                credit(one.activity, study) if gives else None,
            ]


def _presence(one: Session, by: Person, mark: Attendance | None) -> str:
    """As it was marked; who is not named among those away was there."""
    if mark is not None:
        return wording.PRESENCE_NAMES[mark.presence]
    return wording.PRESENCE_NAMES[Presence.PRESENT if by.account in one.took_part else Presence.ABSENT]


LEAVES = (Column("从", 8), Column("到", 8), Column("事由", 8), Column("批准情况", 8))


def _leaves(work: Work, wanted: WantedDocument) -> Iterator[list[Cell]]:
    for one in work.studies.leaves(wanted.by.account, wanted.first, wanted.last):
        if one.state in LEAVE_STATES:
            reason = wording.REASON_NAMES[one.reason] if one.reason is not None else ""
            yield [one.start, one.end, reason, LEAVE_STATES[one.state]]


HOURS = (Column("月份", 8), Column("当月学时", 8), Column("累计", 8), Column("全年要求", 8))


def _hours(work: Work, house: House, wanted: WantedDocument) -> Iterator[list[Cell]]:
    """As they are counted for the year."""
    before = Fraction(0)
    for month in periods(wanted.year, "month"):
        if month.first > wanted.as_of:
            return
        last = min(month.last, wanted.as_of)
        total, needed = records.study_hours(work, house, wanted.by, wanted.first, last, wanted.today)
        asked = rounded(needed) if needed is not None else None
        yield [month.name, rounded(total - before), rounded(total), asked]
        before = total


TRAININGS = (Column("日期", 8), Column("班次", 20, left=True), Column("学时", 6), Column("方式", 6))


def _trainings(work: Work, wanted: WantedDocument) -> Iterator[list[Cell]]:
    for one in work.studies.trainings(wanted.by.account, wanted.first, wanted.as_of):
        yield [one.on, one.title, one.hours, "网络" if one.online else "集中"]


SERVICES = (Column("日期", 8), Column("活动", 20, left=True), Column("小时", 6))


def _services(work: Work, wanted: WantedDocument) -> Iterator[list[Cell]]:
    for one in records.services(work, wanted.by, wanted.first, wanted.as_of):
        yield [one.on, one.topic, one.hours]
