"""An inspection that takes place at another time than was said, and who hears of it."""

from dataclasses import replace
from datetime import date, datetime

from bot.affairs.house import House
from bot.affairs.inspection_plans import window
from bot.affairs.inspections import going_on
from bot.affairs.notices import opening
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.inspection import Inspection
from bot.domain.people import Person, Roster
from bot.domain.refused_work import EndsBeforeItBegins, OverAlready
from bot.store.work import Work


def reschedule(
    work: Work, house: House, by: Person, number: int, first: date, last: date, at: datetime
) -> Inspection:
    """Other days for an inspection. Once it has begun only its last day moves: what was found stays within it.

    Raises:
        NotAllowed, NoSuchInspection, EndsBeforeItBegins
        OverAlready: its new last day has passed.
    """
    permissions.require_opening(by)
    before, today = going_on(work, number, at), at.date()
    moved = replace(before, first=before.first if before.first <= today else first, last=last)
    if moved.last < moved.first:
        raise EndsBeforeItBegins
    if moved.last < today:
        raise OverAlready(moved.title, window(moved))
    if moved == before:
        return before
    work.inspections.reschedule(before, moved)
    _tell(work, house, moved, at)
    return moved


def _tell(work: Work, house: House, moved: Inspection, at: datetime) -> None:
    """Inspectors and secretaries, each once."""
    text = Reply(f"【检查改期】{moved.title}的时间改为{window(moved)}。")
    for person in _concerned(moved, work.people.roster(), at.date()):
        key = f"inspection:{moved.id}:days:{at.isoformat()}:{person.account}"
        work.promises.add(key, work.people.reach(person), text, not_before=opening(house, at))


def _concerned(inspection: Inspection, roster: Roster, today: date) -> list[Person]:
    inspectors = [roster.person(account) for duty in inspection.duties for account in duty.inspectors]
    secretaries = [roster.secretary(duty.branch, today) for duty in inspection.duties]
    found = {one.account: one for one in (*inspectors, *secretaries) if one is not None}
    return list(found.values())
