"""请假: what is still undecided on the day it is for is said once more to who decides [members 6]."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date

from bot import wording
from bot.affairs.house import House
from bot.affairs.plans import what_became_of
from bot.domain import permissions
from bot.domain.activity import Leave
from bot.domain.people import Person
from bot.store.work import Work
from reminders.kind import FREE_DAYS, Notice, Reminder, at


def due(work: Work, day: date, house: House) -> Iterable[Notice]:
    """On the morning of the day, once, to whoever was asked."""
    roster = work.people.roster()
    waiting: dict[str, list[tuple[Person, Leave]]] = defaultdict(list)
    for branch in roster.branches:
        for one in work.studies.leaves_of_branch(branch.name, day, day + FREE_DAYS):
            begins_now = day <= one.start and house.calendar.previous_workday(one.start) == day
            person = roster.person(one.account)
            if one.state != "pending" or not begins_now or person is None:
                continue
            approver = permissions.leave_approver(roster, person, day)
            if approver is not None and not what_became_of(work, person, one):
                waiting[approver.account].append((person, one))
    for account, requests in waiting.items():
        yield Notice(
            f"leave_waiting:{day}", account, _text(requests), at(day), "请假当天仍未批复",
            deadline=True, until=at(day, house.window.closes), concerns=tuple(one.account for one, _ in requests),
        )  # fmt: skip


def _text(requests: list[tuple[Person, Leave]]) -> str:
    whose = wording.listed(f"{person.name}{wording.leave(one)}" for person, one in requests)
    yes = "批准全部请假" if len(requests) > 1 else f"批准{requests[0][0].name}请假"
    return f"【请假待批】{whose}还在等您批准。同意请回复“{yes}”。"


LEAVE_WAITING = Reminder("leave_waiting", due)
