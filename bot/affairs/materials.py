"""What is studied: files and pages that belong to a session, and 微党课 for everybody. Nobody counts who read them."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from pathlib import PurePath
from urllib.parse import urlsplit

from bot.affairs import plans
from bot.affairs.entering import MB, keep, require_entering, require_kind
from bot.affairs.house import House
from bot.affairs.meetings import session_of
from bot.affairs.today import is_for
from bot.domain import permissions
from bot.domain.activity import Activity, Event, State
from bot.domain.calendar import days
from bot.domain.people import Person
from bot.domain.refusal import NotFound
from bot.domain.refused_work import NothingToAttach, SecretMatter
from bot.language.text.secrecy import must_not_enter
from bot.store.evidence import Piece
from bot.store.materials import EveryBranch, Material
from bot.store.work import Work

AHEAD, BEHIND = timedelta(days=14), timedelta(days=14)
"""Material is given to sessions that near; whoever missed one finds it as long."""
SENT = timedelta(days=1)
"""So long after a file was sent may be said what it is."""
FOR_A_CHAT = 5 * MB
"""What is sent to each who asks, as a file; more is fetched from its page."""
LONGEST_TITLE = 80


@dataclass(frozen=True, slots=True)
class Lesson:
    """A session, and what is studied there."""

    session: Activity
    materials: Sequence[Material]


Target = Activity | EveryBranch | None
"""What material is given to: a session, every branch's, or neither: then it is a 微党课 for the whole organ."""


# ---------------------------------------------------------------------- giving


def give_file(work: Work, house: House, by: Person, to: Target, name: str, data: bytes, at: datetime) -> None:
    """A file that came whole.

    Raises:
        NotAllowed, TooLarge, Unreadable, SecretMatter
    """
    _require(by, to, at.date())
    require_entering(name, data)
    piece = keep(work, house, by, name, data)
    work.materials.add(by, name, _place(work, to), piece_id=piece.id)


def give_link(work: Work, by: Person, to: Target, url: str, title: str, at: datetime) -> None:
    """The address of a page or a film.

    Raises:
        NotAllowed, SecretMatter
        NothingToAttach: it is no address.
    """
    _require(by, to, at.date())
    if not is_address(url):
        raise NothingToAttach
    title = " ".join(title.split())[:LONGEST_TITLE]
    if must_not_enter(title):
        raise SecretMatter
    work.materials.add(by, title or urlsplit(url).netloc, _place(work, to), url=url)


def is_address(text: str) -> bool:
    try:
        parts = urlsplit(text)
    except ValueError:
        return False
    return parts.scheme in ("http", "https") and "." in parts.netloc and not any(map(str.isspace, text))


def give_sent(work: Work, by: Person, to: Target, at: datetime) -> list[str]:
    """What he sent lately in the chat; the names of it, none where there is nothing.

    A file that went to a problem by itself, as the only thing it could prove, comes back from there.

    Raises:
        NotAllowed, Unreadable
    """
    _require(by, to, at.date())
    pieces = work.evidence.loose(by.account, at - SENT) or _just_put_to_a_problem(work, by, at)
    for piece in pieces:
        if piece.name:
            require_kind(piece.name)
        if piece.item_id is not None:
            work.evidence.release(piece)
        work.materials.add(by, piece.name or unnamed(piece.received_at), _place(work, to), piece_id=piece.id)
    return [piece.name or unnamed(piece.received_at) for piece in pieces]


def _just_put_to_a_problem(work: Work, by: Person, at: datetime) -> list[Piece]:
    """The last file, as long as nobody has looked at it there."""
    open_ = {case.item.id for case in work.cases.of_branch(by.branch) if case.being_worked_on}
    return [piece for piece in work.evidence.last_of(by.account, at - SENT) if piece.item_id in open_]


def unnamed(at: datetime) -> str:
    return f"{at.month}月{at.day}日的图片"


def withdraw(work: Work, by: Person, material: Material, at: datetime) -> None:
    """It was the wrong one.

    Raises:
        NotAllowed
    """
    session = work.records.get(material.activity_id) if material.activity_id is not None else None
    _require(by, session or material.every, at.date())
    work.materials.withdraw(material)


def _require(by: Person, to: Target, on: date) -> None:
    if isinstance(to, EveryBranch):
        permissions.require_taking_over(by)
    else:
        permissions.require_giving_material(by, to.branch if to is not None else by.branch, on)


def _place(work: Work, to: Target) -> int | EveryBranch | None:
    """A Friday's study is written down only now that something belongs to it."""
    if not isinstance(to, Activity):
        return to
    return to.id or session_of(work, to.branch, to.event, to.held_on).id


# ---------------------------------------------------------------------- finding


def sessions(work: Work, house: House, branch: str, on: date) -> list[Activity]:
    """What material can be given to: what is to come, the next first, then what was held lately."""
    held = work.records.find(branch, on - BEHIND, on - timedelta(days=1))
    return [*plans.agenda(work, house, branch, on, on + AHEAD), *held[::-1]]


def lessons(work: Work, house: House, branch: str, on: date) -> list[Lesson]:
    """The sessions of a branch to come, with what is studied there."""
    return _with_material(work, plans.agenda(work, house, branch, on, on + AHEAD))


def for_every_branch(work: Work, house: House, on: date) -> list[Lesson]:
    """The Fridays to come, with what the office gave everybody."""
    found = work.materials.for_every_branch(on)
    fridays = [day for day in days(on, on + 2 * AHEAD) if house.calendar.is_study_friday(day)]
    sessions = [Activity("", Event.FRIDAY_STUDY, day, state=State.PLANNED) for day in fridays]
    return [Lesson(one, [material for material in found if material.is_for(one)]) for one in sessions]


def next_lesson(work: Work, house: House, person: Person, on: date) -> Lesson | None:
    """What this person studies next, today first: of several sessions the one that there is something to read for."""
    coming = [one for one in lessons(work, house, person.branch, on) if is_for(work, one.session, person)]
    return next((one for one in coming if one.materials), next(iter(coming), None))


def missed(work: Work, person: Person, on: date) -> list[Lesson]:
    """What was studied lately: for whoever was not there."""
    held = [
        one
        for one in work.records.find(person.branch, on - BEHIND, on - timedelta(days=1))
        if is_for(work, one, person)
    ]
    return [one for one in _with_material(work, held) if one.materials][::-1]


def _with_material(work: Work, sessions: Sequence[Activity]) -> list[Lesson]:
    found = work.materials.of(sessions)
    return [Lesson(one, [material for material in found if material.is_for(one)]) for one in sessions]


def content(work: Work, house: House, by: Person, id_: int, on: date) -> tuple[str, bytes]:
    """The name and bytes of a file; for the session's branch, and whoever oversees all.

    Raises:
        NotFound: there is none, or none for him.
    """
    material = to_read(work, by, id_, on)
    if not material.sha256:
        raise NotFound("这份材料")
    return material.title, house.files.read(material.sha256)


def to_read(work: Work, by: Person, id_: int, on: date) -> Material:
    """Raises NotFound where there is none, or none for him."""
    material = work.materials.get(id_)
    session = (
        work.records.get(material.activity_id) if material is not None and material.activity_id else None
    )
    if material is None or (session is not None and not _may_read(work, by, session, on)):
        raise NotFound("这份材料")
    return material


def _may_read(work: Work, by: Person, session: Activity, on: date) -> bool:
    own = by.branch_on(on) == session.branch and is_for(work, session, by)
    return own or permissions.may_rank(by) or permissions.may_give_material(by, session.branch, on)


# ---------------------------------------------------------------------- the sentences


def address(house: House, material: Material) -> str:
    """Where it is read."""
    return material.url or f"{house.address}/material/{material.id}"


def mention(work: Work, house: House, session: Activity) -> str:
    """What a notice says of it: nothing where there is none."""
    found = work.materials.of([session])
    return f"。材料：{quoted(found)}，在这里看：{house.address}/me" if found else ""


def quoted(materials: Sequence[Material]) -> str:
    """“讲稿.docx”、“视频”"""
    return "、".join(f"“{PurePath(one.title).name}”" for one in materials)
