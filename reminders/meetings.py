"""会议: the notice of the day before, of every planned meeting as of Friday's study [reminders 2]."""

from collections.abc import Iterable
from datetime import date, timedelta

from bot.affairs.announcements import (
    ANNOUNCED,
    begins,
    day_of_notice,
    expected,
    invitation,
    key_of_its_notice,
)
from bot.affairs.house import House
from bot.affairs.materials import mention
from bot.domain.activity import Event, State
from bot.store.work import Work
from reminders.kind import FREE_DAYS, Notice, Reminder, at


def due(work: Work, day: date, house: House) -> Iterable[Notice]:
    """On the working day before it, 16:00, to everybody who is expected."""
    for branch in work.people.roster().branches:
        coming = work.records.find(
            branch.name, day + timedelta(days=1), day + FREE_DAYS, states=[State.PLANNED]
        )
        for meeting in coming:
            if meeting.event is Event.FRIDAY_STUDY or day_of_notice(house, meeting) != day:
                continue
            key = key_of_its_notice(meeting)
            to_read = mention(work, house, meeting)
            for person in expected(work, meeting):
                yield Notice(
                    key, person.account, invitation(meeting, to_read), at(day, ANNOUNCED), "已预告的会议提前一个工作日通知",
                    apart=True, invites=True, until=at(meeting.held_on, begins(meeting)), shared=not (meeting.group or meeting.event is Event.COMMITTEE_MEETING),
                )  # fmt: skip


MEETING_NOTICE = Reminder("meeting_notice", due, (ANNOUNCED,))
