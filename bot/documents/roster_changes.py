"""What is proposed for the roster, as a workbook that is read, corrected and imported like any other [workbooks 7]."""

from collections.abc import Sequence
from datetime import date

from bot.affairs.comparing import Difference
from bot.affairs.exports import WantedDocument
from bot.documents.forms.roster import branch_cells, person_cells
from bot.documents.listing import carried, workbook
from bot.documents.roster import BRANCHES, PEOPLE
from bot.domain.people import Person, Roster


def roster_changes(roster: Roster, differences: Sequence[Difference], organ: str, today: date) -> bytes:
    """The people of whom something is proposed, as they would stand; all others stay as they are on the roster."""
    people = {one.becomes.account: one.becomes for one in differences if one.becomes is not None}
    wanted = WantedDocument(Person("", "", ""), organ, today, today, today)
    return workbook(
        carried(PEOPLE, map(person_cells, people.values()), wanted),
        carried(BRANCHES, map(branch_cells, roster.branches), wanted),
    )
