"""A branch's meetings with their numbers and the names of those away, as its books show them."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date

from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.domain.activity import COUNTED, Activity, Attendance, Event, Presence
from bot.domain.facts import Expected, Session, existed, sessions_of
from bot.store.marks import away_marks
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class Minute:
    """One confirmed meeting, with the marks of those who were away."""

    session: Session
    marks: Sequence[Attendance]

    @property
    def activity(self) -> Activity:
        return self.session.activity

    @property
    def on_leave(self) -> list[str]:
        return self._named(self.session.leave)

    @property
    def absent(self) -> list[str]:
        return self._named(self.session.absent)

    @property
    def made_up(self) -> list[tuple[str, date | None]]:
        """Who made up for it in time, and when."""
        return [
            (mark.name, mark.made_up_on)
            for mark in self.marks
            if mark.presence is Presence.MADE_UP and mark.account in self.session.made_up
        ]

    def _named(self, accounts: Collection[str]) -> list[str]:
        return list(dict.fromkeys(mark.name for mark in self.marks if mark.account in accounts))


def minutes(work: Work, house: House, wanted: WantedDocument, *events: Event) -> list[Minute]:
    """Everything confirmed of a branch in the time, once each, by day and beginning; of these kinds where some are named."""
    branch, roster = wanted.branch, work.people.roster()
    found = [
        activity
        for activity in work.records.find(branch, wanted.first, wanted.as_of, states=COUNTED)
        if (not events or activity.event in events) and existed(roster.branch(branch), activity.held_on)
    ]
    marks = away_marks(work, [branch], wanted.first, wanted.as_of)
    sessions = sessions_of(found, marks, Expected(roster.ever_in(branch)), wanted.today, house.standard)
    return [Minute(session, marks.get(session.activity.id, ())) for session in sessions]
