"""换届台账: when every branch's committee was elected, when its term ends, who is on it."""

from datetime import timedelta

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.terms import terms_of
from bot.documents.forms.scope import branches
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.people import COMMITTEE_OFFICES, OFFICE_NAMES, Branch, Person
from bot.domain.term import last_day
from bot.store.work import Work

COLUMNS = (
    Column("支部", 12), Column("本届选举时间", 15.5), Column("任期", 6), Column("届满时间", 15.5), Column("提醒时间", 15.5),
    Column("请示/批复文号", 14), Column("延期原因", 18), Column("新一届选举时间", 15.5), Column("委员及分工", 40, left=True),
)  # fmt: skip


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    rows = [_row(work, house, wanted, branch) for branch in branches(work, wanted)]
    return workbook(Listing("换届台账", COLUMNS, rows, wanted))


def _row(work: Work, house: House, wanted: WantedDocument, branch: Branch) -> list[Cell]:
    """The term that runs on the day; what follows it is written in by hand, or stands there once it has begun."""
    members = list(work.people.roster().members(branch.name, wanted.as_of))
    committee = [person for person in members if person.on_committee(wanted.as_of)]
    posts = wording.listed(_post(person, wanted) for person in committee)
    terms = terms_of(work, house, branch, wanted.as_of)
    if not terms:
        return [branch.name, *[None] * 7, posts]
    term = terms[-1]
    ends = last_day(term.starts_on, term.years)
    remind = ends - timedelta(days=max(house.standard.terms.remind_before_days, default=0))
    extended = f"经批准延期至{wording.full_day(term.extended_to)}" if term.extended_to else ""
    return [branch.name, term.starts_on, f"{term.years}年", ends, remind, "", extended, None, posts]


def _post(person: Person, wanted: WantedDocument) -> str:
    offices = person.offices_on(wanted.as_of) & COMMITTEE_OFFICES
    return f"{person.name}（{wording.listed(name for one, name in OFFICE_NAMES.items() if one in offices)}）"
