"""/board/import: workbooks of the office. What will be written is shown before anything is; faults are put right on the page."""

import binascii
from base64 import b64decode, b64encode
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import PurePath

from bot import wording
from bot.affairs import undoing
from bot.documents import limits
from bot.documents.extent import BadWorkbook
from bot.documents.faults import Fault, rows, together, told
from bot.documents.imports import IMPORTS, TakenIn, put_right, tables_in, take_in
from bot.documents.marked import Excerpt, around, marked, text_at
from bot.documents.read_as import read_as
from bot.documents.workbook import Table
from bot.domain.people import Roster
from bot.domain.refusal import NotAllowed
from bot.store.books import SaveCounts
from bot.web.near import When
from bot.web.tasks import FormButton, Task
from bot.web.visit import Download, GoTo, Look, NotHere, Page, Press, Upload, Visit

MOST = limits.MAX_BYTES * 4 // 3 + 1024 * 1024
"""The largest workbook as the page sends it along from one press to the next: the server keeps none that is not written."""

SHOWN = 30
"""So many faults can be put right on the page; more are easier in the workbook."""

CURE = "cell:"
"""Begins the names of fields that hold another text for a cell, or for several that say the same: cell:组织生活!C18 C20."""

Cures = Mapping[str, str]
"""What these fields say."""


@dataclass(frozen=True, slots=True)
class ShownFault:
    """A fault with the cells around it; `field` is what another text for it is sent as, empty where that is no cure.

    `alike` are the rows with the same fault, where there are several; one text is the cure of them all.
    """

    fault: Fault
    piece: Excerpt | None
    field: str
    alike: str


def choose(visit: Visit) -> Page:
    open_to = {kind: one.title for kind, one in IMPORTS.items() if one.may(visit.person)}
    if not open_to:
        raise NotAllowed("检查员、专职副书记或机关党委办公室")
    return _written(visit) or Page("import.html", {"kinds": open_to, "undoable": _undoable(visit)})


def _written(visit: Visit) -> Page | None:
    """What `write` leads to, as long as that import can be undone."""
    count, path = visit.fields.get("written", ""), f"/board/import/{visit.fields.get('number')}/undo"
    task = next((one for one in _undoable(visit) if one.buttons[0].path == path), None)
    if count.isdecimal() and (task is not None or count == "0"):
        return Page("written.html", {"count": count, "task": task})
    return None


def _undoable(visit: Visit) -> list[Task]:
    """What was imported during the last day, when and by whom, with the button that undoes it."""
    roster = visit.work.people.roster()
    return [
        Task(
            visit.today,
            When(f"{'今天' if one.at.date() == visit.today else '昨天'}{wording.clock_time(one.at)}"),
            IMPORTS[one.kind].title,
            f"{one.file}，{_who(roster, one.by)}写入",
            (FormButton("撤销这次导入", f"/board/import/{one.id}/undo"),),
        )
        for one in undoing.undoable(visit.work, visit.person)
    ]


def _who(roster: Roster, account: str) -> str:
    person = roster.person(account)
    return person.name if person is not None else "系统管理员"


def undo(visit: Visit) -> Page:
    taken = undoing.undo(visit.work, visit.house, visit.person, int(visit.place["number"]), visit.at)
    what = (
        "问题已作废，会告诉各支部书记。"
        if taken.kind == undoing.FINDINGS
        else "写入的内容都恢复到了导入以前。"
    )
    facts = {"heading": "这次导入已撤销", "sentence": f"{taken.file}：{what}", "back": "/board/import"}
    return Page("done.html", facts)


def blank(visit: Visit) -> Download:
    kind = _kind(visit.place["kind"], visit)
    return Download(f"{IMPORTS[kind].title}.xlsx", IMPORTS[kind].blank())


def look(visit: Visit) -> Page:
    """What the workbook would change: it is done, and taken back."""
    sent, cures = _sent(visit), _cures(visit)
    return _page(visit, sent, cures, *_take(visit, sent, cures, keep=False))


def write(visit: Visit) -> Page | GoTo:
    """What was written is told at an address of its own: loading that again writes nothing."""
    sent, cures = _sent(visit), _cures(visit)
    before = visit.work.imports.recent()
    tables, taken = _take(visit, sent, cures, keep=True)
    if taken.faults:
        return _page(visit, sent, cures, tables, taken)
    new = [one for one in undoing.undoable(visit.work, visit.person) if one not in before]
    total = sum((taken.kept or {}).values(), SaveCounts())
    return GoTo(f"/board/import?written={total.added + total.changed}&number={new[0].id if new else ''}")


def with_marks(visit: Visit) -> Download:
    """The same workbook, its faults in red."""
    sent, cures = _sent(visit), _cures(visit)
    tables, taken = _take(visit, sent, cures, keep=False)
    return Download(f"{PurePath(sent.name).stem}_标出错处.xlsx", marked(tables, taken.faults))


def _page(visit: Visit, sent: Upload, cures: Cures, tables: Mapping[str, Table], taken: TakenIn) -> Page:
    kinds = together(taken.faults, lambda fault: text_at(tables, fault))
    faults = [_shown(tables, alike) for alike in kinds[:SHOWN]]
    asked = {one.field for one in faults}
    kept = taken.kept or {}
    return Page(
        "imported.html",
        {
            "kind": visit.fields["kind"],
            "name": sent.name,
            "book": b64encode(sent.data).decode(),
            "faults": faults,
            "count": len(kinds),
            "can_mark": any(one.piece for one in faults),
            "cured": {field: said for field, said in cures.items() if field not in asked},
            "warnings": list(told(taken.warnings)),
            "kept": kept,
            "total": sum(kept.values(), SaveCounts()),
            "notes": taken.notes,
            "read_as": read_as(tables, IMPORTS[visit.fields["kind"]].layouts),
        },
    )


def _take(visit: Visit, sent: Upload, cures: Cures, *, keep: bool) -> tuple[Mapping[str, Table], TakenIn]:
    kind = _kind(visit.fields.get("kind", ""), visit)
    try:
        tables = put_right(tables_in(sent.data), _by_cell(cures))
    except BadWorkbook as bad:
        return {}, TakenIn([Fault("", "", bad.reason)])
    with visit.work.savepoint(keep=keep):
        return tables, take_in(visit.work, visit.house, visit.person, kind, tables, sent.name)


def _kind(kind: str, visit: Visit) -> str:
    """One that the person may bring; for others there is no such page."""
    if kind not in IMPORTS or not IMPORTS[kind].may(visit.person):
        raise NotHere
    return kind


def _sent(visit: Visit) -> Upload:
    """As it was just chosen, or as the page before sent it along."""
    if "file" in visit.files:
        return visit.files["file"]
    try:
        return Upload(visit.fields.get("name", ""), b64decode(visit.fields.get("book", ""), validate=True))
    except (binascii.Error, ValueError):
        return Upload("", b"")


def _cures(visit: Visit) -> Cures:
    return {field: visit.fields[field] for field in visit.fields if field.startswith(CURE)}


def _by_cell(cures: Cures) -> dict[tuple[str, str], str]:
    found: dict[tuple[str, str], str] = {}
    for field, said in cures.items():
        sheet, _, cells = field.removeprefix(CURE).rpartition("!")
        found |= {(sheet, cell): said for cell in cells.split(" ")}
    return found


def _shown(tables: Mapping[str, Table], alike: Sequence[Fault]) -> ShownFault:
    first = alike[0]
    piece = around(tables, first)
    cells = " ".join(fault.cell for fault in alike)
    return ShownFault(
        first,
        piece,
        f"{CURE}{first.sheet}!{cells}" if piece is not None and first.header else "",
        rows(alike) if len(alike) > 1 else "",
    )


PAGES = (
    Look("/board/import", choose),
    Look("/board/import/{kind}.xlsx", blank),
    Press("/board/import", look, MOST),
    Press("/board/import/write", write, MOST),
    Press("/board/import/marked", with_marks, MOST),
    Press("/board/import/{number:[0-9]{1,18}}/undo", undo),
)
