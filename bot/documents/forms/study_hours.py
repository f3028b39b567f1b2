"""学时登记表: everybody's hours month by month, and whether they reach what the standard asks."""

from collections.abc import Iterator
from fractions import Fraction

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.standings import year_of
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.facts import BranchYear
from bot.domain.measures.outcome import periods, rounded
from bot.domain.measures.study_hours import StudyHours, hours_of, hours_required
from bot.domain.people import STATUS_NAMES, Person
from bot.store.work import Work

COLUMNS = (
    Column("姓名", 8), Column("党员身份", 8), *(Column(f"{month}月", 6) for month in range(1, 13)), Column("合计", 7),
    Column("要求学时", 8), Column("是否达标", 8), Column("备注", 13),
)  # fmt: skip


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    """The whole year, whatever part of it is asked for: the hours required are a year's."""
    facts = year_of(work, house, wanted.by, wanted.branch, wanted.year, wanted.scored_on)
    given = house.standard.measure_of(StudyHours)
    rows = [_row(facts, given, person) for person in facts.assessed(without_exempt=False)]
    return workbook(Listing("学时登记表", COLUMNS, rows, wanted, when=f"{wanted.year}年"))


def _row(facts: BranchYear, given: StudyHours | None, person: Person) -> list[Cell]:
    required = hours_required(facts, given, person) if given else None
    months = list(_by_month(facts, person, required or Fraction(0)))
    total = sum(months, Fraction(0))
    known = [rounded(hours) for hours in months] + [None] * (12 - len(months))
    exempt = person.is_exempt(facts.reference)
    if required is None or exempt:
        return [
            person.name,
            STATUS_NAMES[person.status],
            *known,
            rounded(total),
            None,
            "",
            "免除" if exempt else "",
        ]
    lacks = required - total
    return [
        person.name, STATUS_NAMES[person.status], *known, rounded(total), rounded(required), "否" if lacks > 0 else "是",
        f"还差{wording.number(rounded(lacks))}学时" if lacks > 0 else "",
    ]  # fmt: skip


def _by_month(facts: BranchYear, person: Person, required: Fraction) -> Iterator[Fraction]:
    """What each month added: online trainings count up to a share of the whole year's hours."""
    before = Fraction(0)
    own = [training for training in facts.trainings if training.account == person.account]
    sessions = [session for session in (*facts.sessions, *facts.elsewhere) if facts.known(session.on)]
    for month in periods(facts.year, "month"):
        if month.first > facts.as_of:
            return
        until = [session for session in sessions if session.on <= month.last]
        last = min(month.last, facts.as_of)
        now = hours_of(person.account, until, own, facts.standard.study, required, facts.year, last)
        yield now - before
        before = now
