"""Who has granted or refused a leave may think better of it, for a day; of a no, until the leave is over [decision 48]."""

from dataclasses import dataclass, replace
from datetime import datetime

from bot import wording
from bot.affairs import leave
from bot.affairs.leave_requests import Request
from bot.affairs.records import REVOCABLE
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.activity import Leave, Presence
from bot.domain.people import Person
from bot.domain.refusal import NoLeaveWaits
from bot.store import marks
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class Ruling:
    leave: Leave
    person: Person
    at: datetime

    @property
    def name(self) -> str:
        """对高翔同志12月18日周五学习请假的批准"""
        verdict = "批准" if self.leave.state == "approved" else "不批准"
        return f"对{wording.comrade(self.person)}{wording.leave(self.leave)}的{verdict}"


def lately(work: Work, by: Person, at: datetime) -> list[Ruling]:
    """The last one first. What he asked for himself is withdrawn, not decided anew."""
    roster = work.people.roster()
    return [
        Ruling(one, person, moment)
        for one, moment in work.studies.dealt_with(by.account, at - leave.AHEAD)
        if one.state == "refused" or moment >= at - REVOCABLE
        if one.state != "revoked" and by.account not in (one.account, one.asked_by)
        if one.end >= at.date() or moment >= at - REVOCABLE
        if (person := roster.person(one.account)) is not None
        if permissions.may_approve_leave(roster, by, person, at.date())
    ]


def take_back(work: Work, by: Person, leave_id: int, at: datetime, *, tell: bool = True) -> Ruling:
    """The request waits again.

    Args:
        tell: the member, who otherwise hears the other verdict in the same breath.

    Raises:
        NoLeaveWaits: it is none of those, or stands otherwise now.
    """
    ruling = next((one for one in lately(work, by, at) if one.leave.id == leave_id), None)
    if ruling is None:
        raise NoLeaveWaits
    work.studies.decide_leave(leave_id, "pending")
    leave.unmark(work, ruling.leave)
    for session, mark in work.records.attended(ruling.person.account, ruling.leave.start, ruling.leave.end):
        if session.present is not None and mark.presence is Presence.ON_LEAVE:
            marks.as_before(work, mark, ruling.at)  # an absence that the grant had made a leave
    if tell:
        told = f"【更正】{wording.comrade(by)}撤销了刚才的答复，您的{wording.leave(ruling.leave)}还在等批准。"
        request = Request(replace(ruling.leave, state="pending"), ruling.person, by)
        leave.answer_request(work, request, "open", Reply(told))
    return ruling
