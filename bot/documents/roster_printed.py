"""The first sheet of an exported roster. It has neither accounts nor dates, so nothing is taken from it, and that is said."""

import re
from collections.abc import Iterator, Mapping
from datetime import date

from bot import wording
from bot.documents import cells
from bot.documents.faults import Fault
from bot.documents.headings import Layout
from bot.documents.workbook import Row, Table, read_sheet
from bot.domain.people import OFFICE_NAMES, STATUS_NAMES, Person, Roster, Spell

PRINTED = Layout(
    "党员花名册", ("姓名", "支部/小组", "正式/预备", "职务", "流动/免除标注"), ("姓名",), re.compile("(?!)")
)


def printed(person: Person, day: date) -> dict[str, str]:
    """Somebody's line on a day, by column."""
    offices = person.offices_on(day)
    marks = [("流动", person.is_mobile(day)), ("免除", person.is_exempt(day))]
    return {
        "姓名": person.name,
        "支部/小组": f"{person.branch}{wording.group_name(person.group) if person.group else ''}",
        "正式/预备": STATUS_NAMES[person.status],
        "职务": wording.listed(name for office, name in OFFICE_NAMES.items() if office in offices),
        "流动/免除标注": wording.listed(name for name, there in marks if there),
    }


def not_taken(tables: Mapping[str, Table], roster: Roster) -> Iterator[Fault]:
    """That the sheet is not imported, and where it says something else than those that are [workbooks 8]."""
    if PRINTED.name not in tables:
        return
    yield Fault(PRINTED.name, "", "这张表只供打印，在这里增删、修改都不会写入；要改名册，请改后面的“党员”表")
    lines: dict[str, list[dict[str, str]]] = {}
    for person in roster.people:
        lines.setdefault(person.name, []).extend(printed(person, day) for day in _days(person))
    for row in read_sheet(tables[PRINTED.name], PRINTED).rows:
        if name := row.get("姓名", cells.name):
            yield from _differences(row, name, lines.get(name, []))


def _days(person: Person) -> list[date]:
    """One for each way his line may read: the file does not say of which day it is."""
    spans = (Spell(person.office_from, person.office_until), person.exempt, person.mobile)
    ends = [day for span in spans if span is not None for day in (span.start, span.end)]
    return [date.max, *filter(None, (*ends, person.joined_branch_on, person.joined_party_on)), date.min]


def _differences(row: Row, name: str, lines: list[dict[str, str]]) -> Iterator[Fault]:
    if not lines:
        yield Fault(PRINTED.name, row.place("姓名"), f"“党员”表里没有{name}，这一行不会写入")
        return
    said = {header: row.get(header, cells.text) or "" for header in row.sheet.columns if header != "姓名"}
    for header in min(([one for one in said if said[one] != line[one]] for line in lines), key=len):
        yield Fault(PRINTED.name, row.place(header), f"{name}的“{header}”与“党员”表不一致，以“党员”表为准")
