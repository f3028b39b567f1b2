"""签到表: who is due at a session, with room to sign; whoever signed in by phone has his time there."""

from collections.abc import Iterable, Sequence

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.activity import THERE, Activity, Attendance, Event, Presence, due_people
from bot.domain.people import Person
from bot.domain.refusal import NoSession
from bot.store.work import Work

COLUMNS = (
    Column("序号", 5), Column("姓名", 12), Column("所在小组", 14), Column("签到", 24), Column("时间", 12), Column("备注", 16),
)  # fmt: skip
GUESTS = 3
"""Empty lines below the names, for those who sit in (列席)."""


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    """One sheet for each session.

    Raises:
        NoSession: nothing is known of any, and none is named.
    """
    sessions = work.records.find(wanted.branch, wanted.first, wanted.last, event=wanted.event)
    if not sessions:
        sessions = [_coming(house, wanted)]
    names: dict[str, int] = {}
    return workbook(*(_sheet(work, wanted, session, names) for session in sessions))


def _coming(house: House, wanted: WantedDocument) -> Activity:
    """A session that nobody has planned yet: the one named, or the study of a working Friday."""
    day = wanted.first
    friday = Event.FRIDAY_STUDY if house.calendar.is_study_friday(day) else None
    event = wanted.event or friday
    if event is None or day != wanted.last:
        raise NoSession(wanted.branch, day, wanted.last)
    return Activity(wanted.branch, event, day)


def _sheet(work: Work, wanted: WantedDocument, session: Activity, names: dict[str, int]) -> Listing:
    people = due_people(work.people.roster(), session.event, session.branch, session.held_on, session.group)
    marks = {mark.account: mark for mark in work.records.attendance(session.id)} if session.id else {}
    rows = [_row(number, person, marks.get(person.account)) for number, person in enumerate(people, 1)]
    what = wording.held(session.event, session.held_on, session.group)
    when = wording.full_day(session.held_on) + (session.starts_at or "")
    return Listing(
        _tab(f"{wording.day(session.held_on)}{what}", names),
        COLUMNS,
        [*rows, *_guests(marks.values(), people, len(rows))],
        wanted,
        title=f"{what}签到表",
        when=f"{when} {session.place}".strip(),
        foot=("主持人", "记录人"),
    )


def _row(number: int, person: Person, mark: Attendance | None) -> list[Cell]:
    group = wording.group_name(person.group) if person.group else ""
    there = mark is not None and mark.presence in THERE
    signed = "已扫码签到" if there and mark is not None and mark.at is not None else ""
    return [number, person.name, group, signed, _time(mark), "" if there else _remark(mark)]


def _time(mark: Attendance | None) -> str:
    return wording.clock_time(mark.at) if mark is not None and mark.at and mark.presence in THERE else ""


def _remark(mark: Attendance | None) -> str:
    """Why somebody is on leave is nobody's business who signs below him."""
    if mark is None:
        return ""
    return "请假" if mark.presence is Presence.MADE_UP else wording.PRESENCE_NAMES[mark.presence]


def _guests(marks: Iterable[Attendance], due: Sequence[Person], known: int) -> list[list[Cell]]:
    """Who signed in without being due, and a few empty lines."""
    expected = {person.account for person in due}
    came = [mark for mark in marks if mark.account not in expected and mark.presence in THERE]
    named: list[list[Cell]] = [
        [known + n, mark.name, "", "", _time(mark), "列席"] for n, mark in enumerate(came, 1)
    ]
    empty: list[Cell] = [None] * len(COLUMNS)
    return [*named, *[empty] * GUESTS]


def _tab(name: str, names: dict[str, int]) -> str:
    """Two sessions of a day may be of one kind; a tab is found by its name."""
    names[name] = names.get(name, 0) + 1
    return name if names[name] == 1 else f"{name}{names[name]}"
