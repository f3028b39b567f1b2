"""佐证材料: what was sent is kept, put to the problem it proves something of, and shown to who sees to it."""

from dataclasses import replace
from datetime import date, datetime, timedelta
from itertools import takewhile

from bot import wording
from bot.affairs import problems
from bot.affairs.house import House
from bot.chat import Address, Attachment, Document, Picture, Reply
from bot.domain import permissions
from bot.domain.case import Case
from bot.domain.people import Person
from bot.domain.refusal import NotAllowed, NotFound
from bot.domain.refused_work import SecretMatter
from bot.ground.photos import is_picture, without_traces
from bot.language.text.secrecy import must_not_enter
from bot.store.evidence import PAGES, SCENE, Piece
from bot.store.work import Work

LOOSE = timedelta(days=1)
"""So long after it was sent may be said what it belongs to."""


def may_add(person: Person, case: Case, today: date) -> bool:
    """Evidence is added until the problem is closed, by the branch's officers and who puts it right."""
    return case.open and permissions.may_add_evidence(person, case.item.branch, case.responsible, today)


def receive(work: Work, by: Person, platform: str, sent: Attachment, case: Case | None, at: datetime) -> None:
    """Keep what somebody sent. Where it is not known yet of which problem it is, he says so afterwards.

    Raises:
        NotAllowed
    """
    if case is not None:
        _require(by, case, at.date())
    piece = work.evidence.add(platform, by.account, sent)
    if case is not None:
        work.evidence.assign([piece], case.item.id)


def put_to(work: Work, by: Person, case: Case, at: datetime) -> int:
    """All that he sent lately and that belongs to nothing yet is of this problem. How many pieces that are.

    Raises:
        NotAllowed
    """
    _require(by, case, at.date())
    pieces = work.evidence.loose(by.account, at - LOOSE)
    work.evidence.assign(pieces, case.item.id)
    return len(pieces)


def filed_elsewhere(
    work: Work, by: Person, case: Case, since: datetime, today: date
) -> tuple[Case, list[Piece]] | None:
    """What he sent last, with what came before it for the same other problem, while he may still add to that."""
    sent = work.evidence.sent(by.account, since)
    others = (one for one in work.cases.of_branch(case.item.branch) if one.item.id != case.item.id)
    other = next(
        (one for one in others if sent and one.item.id == sent[-1].item_id and may_add(by, one, today)), None
    )
    if other is None:
        return None
    return other, [*takewhile(lambda one: one.item_id == other.item.id, reversed(sent))][::-1]


def upload(work: Work, house: House, by: Person, case: Case, name: str, data: bytes, at: datetime) -> None:
    """Keep what came whole, from a page.

    Raises:
        NotAllowed
        SecretMatter: its name says what it is.
    """
    _require(by, case, at.date())
    if must_not_enter(name):
        raise SecretMatter
    _keep(work, house, by, case, Attachment("image" if is_picture(data) else "file", "", name), data)


def keep_scene(work: Work, house: House, by: Person, case: Case, data: bytes) -> None:
    """The picture that an inspector took of what he found."""
    _keep(work, house, by, case, Attachment(SCENE, ""), data)


def just_found(work: Work, by: Person, since: datetime) -> Case | None:
    """The problem that this inspector handed out last, if he has done nothing to another since."""
    case = next(iter(work.cases.touched(by.account, since)), None)
    return case if case is not None and case.inspector == by.account and case.being_worked_on else None


def receive_scene(work: Work, by: Person, platform: str, sent: Attachment, case: Case) -> None:
    """His picture of it, sent in the chat."""
    work.evidence.add(platform, by.account, replace(sent, kind=SCENE), case.item.id)


def _keep(work: Work, house: House, by: Person, case: Case, sent: Attachment, data: bytes) -> None:
    """The same file may show something of several problems: its handle is the problem's."""
    data = without_traces(data)
    digest = house.files.keep(data)
    handle = replace(sent, media_id=f"{case.item.id}:{digest}")
    piece = work.evidence.add(PAGES, by.account, handle, case.item.id)
    work.evidence.kept(piece, digest, len(data))


def show(work: Work, house: House, by: Person, case: Case, to: Address, at: datetime) -> int:
    """Send what is kept of a problem, each piece as a message of its own. How many those are.

    Raises:
        NotAllowed: the reader does not see to the problem.
    """
    require_seeing(by, case, at.date())
    pieces = [piece for piece in work.evidence.of_item(case.item.id) if piece.state == "kept"]
    asked_with = work.origin.message_id or at.isoformat()
    for place, piece in enumerate(pieces, 1):
        sent = _sent(piece, _name(case, piece, place), house.files.read(piece.sha256))
        work.promises.add(f"evidence:{piece.id}:{asked_with}", to, sent, urgent=True)
    if pieces:
        work.audit.note("evidence_shown", f"item:{case.item.id}", None, len(pieces))
    return len(pieces)


def piece(work: Work, house: House, by: Person, case: Case, id_: str, today: date) -> tuple[str, bytes]:
    """The name and the bytes of one piece.

    Raises:
        NotAllowed: the reader does not see to the problem.
        NotFound
    """
    require_seeing(by, case, today)
    pieces = [*work.evidence.of_item(case.item.id), *work.evidence.scenes(case.item.id)]
    for place, one in enumerate(pieces, 1):
        if str(one.id) == id_ and one.state == "kept":
            return _name(case, one, place), house.files.read(one.sha256)
    raise NotFound("这份材料")


def require_seeing(by: Person, case: Case, today: date) -> None:
    """Raises NotAllowed unless the reader sees to the problem."""
    officer = permissions.may_add_evidence(by, case.item.branch, case.responsible, today)
    if not officer and not by.roles & problems.LOOKS_EVERYWHERE:
        raise NotAllowed("检查员、机关党委或该支部支委")


def _require(person: Person, case: Case, today: date) -> None:
    if not may_add(person, case, today):
        raise NotAllowed("支部书记、支委或整改责任人")


def _sent(piece: Piece, name: str, data: bytes) -> Reply:
    if piece.kind == "image":
        return Reply("", picture=Picture(name, data))
    return Reply("", document=Document(name, data))


def _name(case: Case, piece: Piece, place: int) -> str:
    """As it was called; else 3号材料1.jpg."""
    return piece.name or f"{wording.item_number(case.item.number)}材料{place}{_SUFFIX.get(piece.kind, '')}"


_SUFFIX = {"image": ".jpg", SCENE: ".jpg", "video": ".mp4"}
