"""A leave gets another reason, or other days."""

from dataclasses import replace
from datetime import datetime, timedelta

from bot.affairs import leave_requests
from bot.affairs.house import House
from bot.affairs.leave import ask, shorten, standing, withdraw
from bot.affairs.leave_requests import Request
from bot.affairs.plans import agenda
from bot.affairs.today import is_for
from bot.domain import permissions
from bot.domain.activity import Leave
from bot.domain.people import Person
from bot.domain.refusal import NothingThatDay
from bot.store.work import Work


def change(work: Work, house: House, by: Person, before: Leave, now: Leave, at: datetime) -> Request:
    """A request that one has made, as it is now said to be. A reason alone is added to it; other days, or what was refused, are asked for anew.

    Raises:
        LeaveKnown, NothingThatDay: as for `ask`.
    """
    if before.state == "refused":
        return ask(work, house, by, now, at)
    if stays_granted(by, before, now):
        return _on_the_granted_one(work, house, by, before, now, at)
    if (before.start, before.end, before.event) != (now.start, now.end, now.event):
        withdraw(work, by, before)
        try:
            return ask(work, house, by, now, at)
        except NothingThatDay as free:  # the refusal undoes all of it, so the first leave stands
            raise replace(free, leave_stands=before.start if before.start == before.end else None) from None
    work.studies.explain_leave(before.id, now.reason)
    roster, waits = work.people.roster(), before.state == "pending"
    person = roster.person(before.account) or by
    approver = permissions.leave_approver(roster, person, at.date()) if waits else None
    request = Request(replace(before, reason=now.reason), person, approver)
    if approver is not None:
        leave_requests.tell_again(work, request, approver, at)
    return request


def stays_granted(by: Person, before: Leave, now: Leave) -> bool:
    """With another last day, his own days that were granted stay so: only more days are asked for."""
    is_his = before.state == "approved" and before.account == by.account and before.start < before.end
    return is_his and (now.start, now.event) == (before.start, before.event) and now.end != before.end


def _on_the_granted_one(
    work: Work, house: House, by: Person, before: Leave, now: Leave, at: datetime
) -> Request:
    day = timedelta(days=1)
    if now.end > before.end:
        return ask(work, house, by, replace(now, start=before.end + day), at)
    shorten(work, house, by, before, (now.end + day, before.end), at)
    return Request(replace(before, end=now.end), by, None)


def asked_before(work: Work, house: House, wanted: Leave) -> Leave | None:
    """明天真去不了, while leave from tomorrow's study waits: where the day has nothing else, it is that one told anew."""
    person = work.people.roster().person(wanted.account)
    if person is None or wanted.event is not None or wanted.start != wanted.end:
        return None
    known = [one for one in standing(work, person, wanted.start, wanted.end) if one.start == one.end]
    on = {
        one.event
        for one in agenda(work, house, person.branch, wanted.start, wanted.end)
        if is_for(work, one, person)
    }
    return known[0] if len(known) == 1 and known[0].state == "pending" and on == {known[0].event} else None
