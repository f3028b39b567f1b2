"""/problem/{number}: one problem with its evidence and what the reader can do about it; /board/problems: all that wait for his word."""

from dataclasses import dataclass
from datetime import date, timedelta

from bot import wording
from bot.affairs import evidence, problems, rectification, todo, verification
from bot.affairs.on_site import written
from bot.domain import permissions
from bot.domain.case import Case, Stage
from bot.domain.people import Person
from bot.domain.permissions import allows
from bot.domain.rectification import SEVERITY_NAMES
from bot.domain.refused_work import NothingWritten
from bot.store.evidence import Piece
from bot.web.decisions import case_of
from bot.web.near import When
from bot.web.problem_list import address, state, story
from bot.web.sheet import ListSheet
from bot.web.visit import GoTo, Look, Page, Press, Visit

FILES = 30 * 1024 * 1024


@dataclass(frozen=True, slots=True)
class ShownProblem:
    """`question` is what waits for the reader's decision: verification, extension, objection; `may_hand_in` his own work."""

    case: Case
    severity: str
    now: When
    due: date
    story: tuple[str, ...]
    scenes: tuple[tuple[Piece, str], ...]
    proofs: tuple[tuple[Piece, str], ...]
    question: str
    may_hand_in: bool
    may_reopen: bool

    @property
    def name(self) -> str:
        """3号问题; one that was taken over has its own mark."""
        number = self.case.item.number
        return f"{wording.item_number(number)}问题" if number.isdecimal() else f"问题{number}"

    @property
    def page(self) -> str:
        return address(self.case.item.number)


def one(visit: Visit) -> Page:
    return Page("problem.html", {"shown": _shown(visit, case_of(visit))})


def waiting(visit: Visit) -> Page:
    """The same as in the chat: nobody is shown what another has to decide."""
    since = visit.today - timedelta(days=visit.house.standard.rectifying.reopen_window_days)
    lately = visit.work.cases.closed_since(since) if visit.person.roles else []
    closed, open_ = [case for case in lately if _may_reopen(visit, case)], to_decide(visit)
    sheet = ListSheet.of(visit, max(len(closed), len(open_)))
    return Page(
        "waiting.html",
        {
            "sheet": sheet,
            "to_decide": len(open_),
            "waiting": [_shown(visit, case) for case in sheet.part(open_)],
            "closed": len(closed),
            "again": [(case, address(case.item.number)) for case in sheet.part(closed)],
        },
    )


def to_decide(visit: Visit) -> list[Case]:
    found = todo.of(visit.work, visit.house, visit.person, visit.today)
    cases = {case.item.id: case for case in (*found.to_verify, *found.extensions, *found.objections)}
    return list(cases.values())


def _shown(visit: Visit, case: Case) -> ShownProblem:
    by, item, today = visit.person, case.item, visit.today
    in_detail = permissions.may_read_detail(by, item.branch, today) or by.account == case.responsible
    if in_detail and case.steps:
        visit.sees_people_of(item.branch)
    store, sees_pieces = visit.work.evidence, allows(evidence.require_seeing, by, case, today)
    return ShownProblem(
        case,
        SEVERITY_NAMES[item.severity],
        state(visit, case),
        problems.due(visit.house, case),
        tuple(story(visit, case, named=in_detail)),
        _kept(case, store.scenes(item.id)) if sees_pieces else (),
        _kept(case, store.of_item(item.id)) if sees_pieces else (),
        _question(by, case, today),
        case.being_worked_on and evidence.may_add(by, case, today),
        _may_reopen(visit, case),
    )


def _may_reopen(visit: Visit, case: Case) -> bool:
    """回头看: so long after 销号 somebody from elsewhere may find it again."""
    closed = case.item.closed_on
    window = timedelta(days=visit.house.standard.rectifying.reopen_window_days)
    looks = allows(permissions.require_verifying, visit.person, case.item.branch, visit.today)
    return looks and case.stage is Stage.CLOSED and closed is not None and visit.today <= closed + window


def _kept(case: Case, pieces: list[Piece]) -> tuple[tuple[Piece, str], ...]:
    return tuple(
        (piece, address(case.item.number, "evidence", str(piece.id)))
        for piece in pieces
        if piece.state == "kept"
    )


def _question(by: Person, case: Case, today: date) -> str:
    """The first that this person may answer."""
    if case.stage is Stage.SUBMITTED and allows(permissions.require_verifying, by, case.item.branch, today):
        return "verification"
    if case.request is not None and allows(permissions.require_granting, by):
        return "extension"
    return "objection" if case.objection is not None and allows(permissions.require_proposing, by) else ""


def look_again(visit: Visit) -> GoTo:
    """It is there again."""
    case, note = case_of(visit), written(visit.fields.get("note", ""))
    if not note:
        raise NothingWritten
    verification.reopen(visit.work, visit.house, visit.person, case, note, visit.at)
    return GoTo(address(case.item.number))


def hand_in(visit: Visit) -> GoTo:
    """With what shows it."""
    case, note = case_of(visit), written(visit.fields.get("note", ""))
    for file in visit.files.values():
        if file.data:
            evidence.upload(visit.work, visit.house, visit.person, case, file.name, file.data, visit.at)
    rectification.hand_in(visit.work, visit.house, visit.person, case, note, visit.at)
    return GoTo(address(case.item.number))


PAGES = (
    Look("/board/problems", waiting),
    Look("/problem/{number}", one),
    Press("/problem/{number}/work", hand_in, FILES),
    Press("/problem/{number}/relapse", look_again),
)
