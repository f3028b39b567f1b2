"""党费收缴登记: a tick for each month whose dues are in. Who owes, and how much, is kept nowhere [privacy 3]."""

from datetime import date

from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.ledger import Dues
from bot.domain.measures.outcome import periods
from bot.domain.people import Person
from bot.store.work import Work

COLUMNS = (Column("姓名", 14), *(Column(f"{month}月", 9) for month in range(1, 13)))


def make(work: Work, _house: House, wanted: WantedDocument) -> bytes:
    """A month that is not complete stays empty for all: the organisation member ticks it by hand."""
    complete = {dues.month for dues in work.ledger.of_branch(Dues, wanted.branch) if dues.complete}
    people = work.people.roster().members(wanted.branch, wanted.as_of)
    rows = [[person.name, *_months(wanted, person, complete)] for person in people]
    title = f"{wanted.year}年党费收缴登记"
    foot = ("组织委员", "支部书记")
    return workbook(
        Listing("党费收缴登记", COLUMNS, rows, wanted, title=title, when=f"{wanted.year}年", foot=foot)
    )


def _months(wanted: WantedDocument, person: Person, complete: set[date]) -> list[Cell]:
    return [
        "√" if month.first in complete and person.branch_on(month.last) == wanted.branch else ""
        for month in periods(wanted.year, "month")
    ]
