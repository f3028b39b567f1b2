"""党务干部（培训）登记: who runs the branches, since when, and what each was trained in."""

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.forms.scope import members
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.activity import Training
from bot.domain.people import COMMITTEE_OFFICES, OFFICE_NAMES, Office, Person, Role
from bot.store.work import Work

COLUMNS = (
    Column("姓名", 9), Column("支部", 14), Column("职务", 16), Column("专/兼", 6), Column("任职时间", 15.5),
    Column("培训班", 28, left=True), Column("主办单位", 18), Column("时间", 15.5), Column("学时", 7),
)  # fmt: skip
CADRES = COMMITTEE_OFFICES | {Office.PART_TIME_CADRE}


def make(work: Work, _house: House, wanted: WantedDocument) -> bytes:
    rows = []
    for person in members(work, wanted):
        if person.offices_on(wanted.as_of) & CADRES:
            trained = work.studies.trainings(person.account, wanted.first, wanted.as_of)
            rows += [_row(wanted, person, training) for training in trained or (None,)]
    return workbook(Listing("党务干部（培训）登记", COLUMNS, rows, wanted))


def _row(wanted: WantedDocument, person: Person, training: Training | None) -> list[Cell]:
    """Whoever was in several classes has a line for each; whoever was in none has one to fill in."""
    offices = person.offices_on(wanted.as_of) & CADRES
    posts = wording.listed(name for one, name in OFFICE_NAMES.items() if one in offices)
    full_time = "专" if Role.FULL_TIME_DEPUTY in person.roles else "兼"
    known: list[Cell] = [person.name, person.branch, posts, full_time, person.office_from]
    if training is None:
        return [*known, "", "", None, None]
    return [*known, training.title, "", training.on, training.hours]
