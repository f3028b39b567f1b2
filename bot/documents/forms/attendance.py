"""考勤表: everybody's sums, then a sheet for each month with a column for each meeting [decision 202].

People stand in the order of the roster, never by their numbers, and no reason of a leave is told.
"""

from collections import Counter
from collections.abc import Sequence
from itertools import groupby

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.minute_books import minutes
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.facts import Session
from bot.domain.people import Person
from bot.store.work import Work

THERE, MADE_UP, ON_LEAVE, ABSENT, UNKNOWN = MARKS = ("到会", "已补学", "请假", "缺席", "未记名")
_WHO = (Column("序号", 4), Column("姓名", 8))
COLUMNS = (
    *_WHO,
    Column("所在小组", 10),
    Column("应到", 5),
    *(Column(one, 5) for one in MARKS),
    Column("备注", 16),
)


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    held = [one.session for one in minutes(work, house, wanted, *filter(None, [wanted.event]))]
    roster = work.people.roster()
    members = roster.members(wanted.branch, wanted.as_of)
    expected = {account for one in held for account in one.expected}
    people = [one for one in roster.people if one in members or one.account in expected]
    sums = [_sums(number, one, held, wanted) for number, one in enumerate(people, 1)]
    months = [list(its) for _, its in groupby(held, key=lambda one: (one.on.year, one.on.month))]
    return workbook(
        Listing("汇总", COLUMNS, sums, wanted, title="考勤表"),
        *(_month(one, people, wanted) for one in months),
    )


def _mark(person: Person, session: Session) -> str:
    """Empty where he was not due. Of a meeting with more missing than are named, nobody is known to have come."""
    if person.account not in session.expected:
        return ""
    if person.account not in session.away:
        return THERE if session.names_everybody_away else UNKNOWN
    if person.account in session.made_up:
        return MADE_UP
    return ON_LEAVE if person.account in session.leave else ABSENT


def _sums(number: int, person: Person, held: Sequence[Session], wanted: WantedDocument) -> list[Cell]:
    marks = Counter(filter(None, (_mark(person, one) for one in held)))
    group = wording.group_name(person.group) if person.group and person.branch == wanted.branch else ""
    remarks = {
        "已不在本支部": person.branch_on(wanted.as_of) != wanted.branch,
        "免于参加": person.is_exempt(wanted.as_of),
        "流动在外": person.is_mobile(wanted.as_of),
        "未记名：那次只登记了人数": marks[UNKNOWN] > 0,
    }
    remark = "；".join(text for text, holds in remarks.items() if holds)
    return [number, person.name, group, marks.total(), *(marks[one] for one in MARKS), remark]


def _month(held: Sequence[Session], people: Sequence[Person], wanted: WantedDocument) -> Listing:
    each = (f"{one.on.day}日\n{wording.held(one.event, one.on, one.activity.group)}" for one in held)
    rows: list[list[Cell]] = [
        [number, person.name, *(_mark(person, one) for one in held)]
        for number, person in enumerate(people, 1)
    ]
    month = f"{held[0].on.year}年{held[0].on.month}月"
    return Listing(
        month, (*_WHO, *(Column(one, 8) for one in each)), rows, wanted, title="考勤表", when=month
    )
