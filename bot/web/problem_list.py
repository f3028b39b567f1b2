"""Problems by state and age, each with what was done about it."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from urllib.parse import quote

from bot import wording
from bot.affairs import problems, verification
from bot.domain.case import Action, Case, Stage
from bot.domain.rectification import SEVERITY_NAMES
from bot.store.evidence import Piece
from bot.web.counts import Counts
from bot.web.near import When, left_until
from bot.web.visit import Visit

OVERDUE, TO_VERIFY, UNDER_WAY, TO_SIGN, CLOSED = "逾期", "待验收", "整改中", "待签收", "已销号"


def address(number: str, *more: str) -> str:
    """Where a problem is dealt with; a number taken over from a ledger may hold any sign."""
    return "/".join(["/problem", *(quote(part, safe="") for part in (number, *more))])


@dataclass(frozen=True, slots=True)
class ProblemRow:
    number: str
    branch: str
    problem: str
    severity: str
    responsible: str
    due: date
    now: When
    story: tuple[str, ...]
    pieces: tuple[Piece, ...] = ()

    @property
    def page(self) -> str:
        return address(self.number)

    def evidence(self, piece: Piece) -> str:
        return address(self.number, "evidence", str(piece.id))


AGES, AGE_NAMES = (7, 15, 30), ("7天内", "8–15天", "16–30天", "更久")
SHOWN = 50
"""So many of one state on a page; the others are counted."""


@dataclass(frozen=True, slots=True)
class ProblemGroup:
    """`rows` are the most urgent of `size` problems; `found_on` is of them all."""

    name: str
    size: int
    rows: tuple[ProblemRow, ...]
    found_on: tuple[date, ...]


def groups(visit: Visit, cases: Iterable[Case], *, named: bool) -> list[ProblemGroup]:
    """By state, the most urgent first in each group. `named`: with those who did something."""
    found: dict[str, list[Case]] = {name: [] for name in (OVERDUE, TO_VERIFY, UNDER_WAY, TO_SIGN, CLOSED)}
    for case in cases:
        if case.stage is not Stage.CANCELLED:
            found[_group(visit, case)].append(case)
    return [
        ProblemGroup(
            name, len(its), _rows(visit, its, named=named), tuple(case.item.found_on for case in its)
        )
        for name, its in found.items()
        if its
    ]


def _rows(visit: Visit, cases: Sequence[Case], *, named: bool) -> tuple[ProblemRow, ...]:
    urgent = sorted(cases, key=lambda case: problems.due(visit.house, case))[:SHOWN]
    return tuple(_row(visit, case, named=named) for case in urgent)


def count(listed: Sequence[ProblemGroup], *names: str) -> int:
    """How many there are in these groups, or in all."""
    return sum(group.size for group in listed if not names or group.name in names)


def by_age(listed: Sequence[ProblemGroup], today: date) -> Counts:
    def counted(group: ProblemGroup) -> list[int]:
        ages = Counter(bisect_left(AGES, (today - day).days) for day in group.found_on)
        return [ages[place] for place in range(len(AGE_NAMES))]

    return Counts("发现多久了", "现在", AGE_NAMES, {one.name: counted(one) for one in listed}, OVERDUE)


def with_pieces(visit: Visit, listed: Sequence[ProblemGroup], cases: Iterable[Case]) -> list[ProblemGroup]:
    """Also with the evidence that was kept."""
    ids = {case.item.number: case.item.id for case in cases}

    def kept(row: ProblemRow) -> ProblemRow:
        pieces = visit.work.evidence.of_item(ids[row.number])
        return replace(row, pieces=tuple(piece for piece in pieces if piece.state == "kept"))

    return [replace(group, rows=tuple(map(kept, group.rows))) for group in listed]


def _group(visit: Visit, case: Case) -> str:
    if case.stage is Stage.CLOSED:
        return CLOSED
    if case.stage is Stage.SUBMITTED:
        return TO_VERIFY
    if case.overdue(visit.house.standard.rectifying, visit.house.calendar, visit.today):
        return OVERDUE
    return TO_SIGN if case.stage is Stage.ISSUED else UNDER_WAY


def _row(visit: Visit, case: Case, *, named: bool) -> ProblemRow:
    item, roster = case.item, visit.work.people.roster()
    person = roster.person(case.responsible) if named else None
    return ProblemRow(
        item.number,
        item.branch,
        item.problem,
        SEVERITY_NAMES[item.severity],
        person.name if person is not None else "",
        problems.due(visit.house, case),
        state(visit, case),
        tuple(story(visit, case, named=named)),
    )


# ---------------------------------------------------------------------- the sentences


def state(visit: Visit, case: Case) -> When:
    if case.stage is Stage.CLOSED:
        on = wording.day(case.item.closed_on) if case.item.closed_on is not None else ""
        return When(f"{on}销号", "done")
    if case.stage is Stage.SUBMITTED:
        return When(f"等验收，{wording.day(verification.due(visit.house, case, visit.today))}前")
    left = left_until(problems.due(visit.house, case), visit.today)
    if case.stage is Stage.EXTENSION_PENDING:
        return When(f"{left.words}，申请延期待批", left.state)
    return left


def story(visit: Visit, case: Case, *, named: bool) -> Iterable[str]:
    item = case.item
    if not case.steps:  # taken over from a ledger, which knows the days alone
        yield f"{wording.day(item.found_on)}检查发现"
        if item.handed_in_on is not None:
            yield f"{wording.day(item.handed_in_on)}提交整改"
        if item.closed_on is not None:
            yield f"{wording.day(item.closed_on)}销号"
    for step in (
        one for one in case.steps if named or one.action is not Action.PROGRESS
    ):  # it may name people
        person = visit.work.people.roster().person(step.by) if named else None
        who = f"{person.name} " if person is not None else ""
        note = f"：{step.note}" if step.note else ""
        yield f"{wording.day(step.at.date())} {who}{problems.STEP_NAMES[step.action]}{note}"
