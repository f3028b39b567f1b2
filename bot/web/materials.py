"""/branch/{id}/materials: a file or a link for a session; /material/{id}: the file itself."""

from dataclasses import dataclass

from bot import wording
from bot.affairs import entering, materials
from bot.affairs.materials import Target
from bot.domain import permissions
from bot.domain.activity import Activity, Event
from bot.domain.refusal import NotFound
from bot.domain.refused_work import NothingToAttach
from bot.store.materials import EveryBranch
from bot.web.branch import branch_of
from bot.web.decisions import back
from bot.web.visit import Download, GoTo, Look, Page, Press, Visit

OFFERED = 8


@dataclass(frozen=True, slots=True)
class SessionChoice:
    """A session that material can be given to; `code` is its kind, day and group."""

    code: str
    name: str


def show(visit: Visit) -> Page:
    branch = branch_of(visit).name
    permissions.require_giving_material(visit.person, branch, visit.today)
    lessons = materials.lessons(visit.work, visit.house, branch, visit.today)
    return Page(
        "materials.html",
        {
            "branch": branch,
            "lessons": [one for one in lessons if one.materials],
            "sessions": [
                SessionChoice(_code(one), wording.what_and_when(one)) for one in _open_to(visit, branch)
            ],
        },
    )


def _open_to(visit: Visit, branch: str) -> list[Activity]:
    return materials.sessions(visit.work, visit.house, branch, visit.today)[:OFFERED]


def _code(session: Activity) -> str:
    return f"{session.event}-{session.held_on}-{session.group or ''}"


def give(visit: Visit) -> GoTo:
    branch, code = branch_of(visit).name, visit.fields.get("session", "")
    session = next((one for one in _open_to(visit, branch) if _code(one) == code), None)
    if session is None:
        raise NotFound("这次学习")
    _give(visit, session)
    return GoTo(visit.here)


def show_all(visit: Visit) -> Page:
    """The same for every branch."""
    permissions.require_taking_over(visit.person)
    coming = materials.for_every_branch(visit.work, visit.house, visit.today)
    choices = [
        SessionChoice(one.session.held_on.isoformat(), wording.what_and_when(one.session)) for one in coming
    ]
    given = [one for one in coming if one.materials]
    return Page("materials.html", {"branch": "各支部", "lessons": given, "sessions": choices})


def give_all(visit: Visit) -> GoTo:
    coming = materials.for_every_branch(visit.work, visit.house, visit.today)
    days = {one.session.held_on.isoformat(): one.session.held_on for one in coming}
    on = days.get(visit.fields.get("session", ""))
    if on is None:
        raise NotFound("这次学习")
    _give(visit, EveryBranch(Event.FRIDAY_STUDY, on))
    return GoTo(visit.here)


def give_lecture(visit: Visit) -> GoTo:
    _give(visit, None)
    return GoTo("/handbook")


def _give(visit: Visit, to: Target) -> None:
    """Every file that was chosen, and the link."""
    files = [one for one in visit.files.values() if one.data]
    url = visit.fields.get("url", "").strip()
    if not files and not url:
        raise NothingToAttach
    for file in files:
        materials.give_file(visit.work, visit.house, visit.person, to, file.name, file.data, visit.at)
    if url:
        title = visit.fields.get("title", "")
        materials.give_link(visit.work, visit.person, to, url, title, visit.at)


def withdraw(visit: Visit) -> GoTo:
    found = materials.to_read(visit.work, visit.person, int(visit.place["id"]), visit.today)
    materials.withdraw(visit.work, visit.person, found, visit.at)
    return back(visit)


def file(visit: Visit) -> Download:
    number = int(visit.place["id"])
    return Download(*materials.content(visit.work, visit.house, visit.person, number, visit.today))


ALL = entering.MOST * entering.MB + 1024 * 1024
"""One that is as large as it may be, and what the form says beside it."""

PAGES = (
    Look("/branch/{id}/materials", show),
    Press("/branch/{id}/materials", give, ALL),
    Look("/board/materials", show_all),
    Press("/board/materials", give_all, ALL),
    Press("/handbook/lectures", give_lecture, ALL),
    Look("/material/{id:[0-9]{1,9}}", file),
    Press("/material/{id:[0-9]{1,9}}/withdrawn", withdraw),
)
