"""谈心谈话登记: who with whom and when, never what about; names for the branch's own secretary and deputy alone [privacy 1]."""

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.ledger.people import TALKS
from bot.documents.listing import Cell, Column, Listing, carried, workbook
from bot.domain import permissions
from bot.domain.activity import Talk
from bot.domain.people import Roster
from bot.store.work import Work

COLUMNS = (
    Column("时间", 18), Column("谈话人", 24), Column("谈话对象", 36), Column("类型", 22), Column("备注", 32),
)  # fmt: skip
WITHHELD = "姓名由支部掌握"


def make(work: Work, _house: House, wanted: WantedDocument) -> bytes:
    held = work.studies.talks(wanted.branch, wanted.first, wanted.as_of)
    roster = work.people.roster()
    if not permissions.may_read_talks(wanted.by, wanted.branch, wanted.today):
        rows: list[list[Cell]] = [[talk.on, "", "", _kind(roster, talk), WITHHELD] for talk in held]
        return workbook(Listing("谈心谈话登记", COLUMNS, rows, wanted))
    listed = [[*_names(talk), _kind(roster, talk), ""] for talk in held]
    again = carried(TALKS, map(_to_import, held), wanted)
    return workbook(Listing("谈心谈话登记", COLUMNS, listed, wanted), again)


def _names(talk: Talk) -> list[Cell]:
    return [talk.on, wording.listed(talk.speakers), wording.listed(talk.partners)]


def _kind(roster: Roster, talk: Talk) -> str:
    """委员间, 委员与党员, 党员间: by the offices of that day."""
    people = [roster.who(talk.branch, name) for name in (*talk.speakers, *talk.partners)]
    members = [person is not None and person.on_committee(talk.on) for person in people]
    return "委员间" if all(members) else "委员与党员" if any(members) else "党员间"


def _to_import(talk: Talk) -> dict[str, Cell]:
    """A row of the sheet 谈心谈话 [workbooks 4]."""
    return dict(zip(TALKS.columns, [talk.branch, *_names(talk)], strict=True))
