"""What somebody recorded himself, newest first in mind: it can be spoken of, put right and taken back."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, datetime
from typing import TYPE_CHECKING, Any

from sqlalchemy import bindparam, or_, select

from bot.domain.activity import THERE, Activity, Attendance, Event, Presence, State, StudyEntry
from bot.store.entry import OwnRecord
from bot.store.marks import away_again, own_word_again, signed_in_before
from bot.store.prepared import Prepared
from bot.store.revising import version
from bot.store.tables import activities, attendance

if TYPE_CHECKING:
    from bot.store.work import Work

_a, _m = activities.c, attendance.c
MOST = 10

_last_meeting = Prepared(
    select(_a.id, _a.recorded_at)
    .where(_a.recorded_by == bindparam("account"), _a.recorded_at >= bindparam("since"))
    .where(or_(*(_a.state == one.value for one in (State.LOGGED, State.CONFIRMED, State.PLANNED))))
    .where(_a.due.is_not(None) | _a.starts_at.is_not(None))
    .order_by(_a.recorded_at.desc(), _a.due.is_(None), _a.id.desc())
    .limit(bindparam("most"))
)
_marked_by_him = (
    _m.recorded_by == bindparam("account"),
    _m.recorded_at >= bindparam("since"),
    _m.state != State.REVOKED.value,
)
_own_marks = Prepared(
    select(_m.id, _m.activity_id, _m.recorded_at)
    .where(*_marked_by_him, _m.member_id == bindparam("member"))
    .where(_m.presence != Presence.ON_LEAVE.value)  # it goes with the leave, or with the meeting
    .where(
        _m.at.is_not(None) | ((_m.presence != Presence.ABSENT.value) & (_m.presence != Presence.LATE.value))
    )
    .order_by(_m.recorded_at.desc(), _m.id.desc())
    .limit(bindparam("most"))
)
_last_signed_in = Prepared(
    select(_m.activity_id, _m.recorded_at)
    .join(activities, _a.id == _m.activity_id)
    .where(*_marked_by_him, _m.member_id != bindparam("member"))
    .where(_m.presence == Presence.PRESENT.value, _a.due.is_(None))
    .order_by(_m.recorded_at.desc(), _m.id)
    .limit(1)
)


class Own:
    def __init__(self, work: "Work") -> None:
        self._work = work

    def last(self, account: str, since: datetime) -> OwnRecord | None:
        """The newest thing this account recorded since then and has not taken back, with all that it said of it."""
        studied = self._work.studies.own(account, since)
        found = [
            *self._meeting(account, since),
            *self._signed_in(account, since),
            *self._marks(account, since, 1),
            *studied,
            *self._work.ledger.own(account, since),
        ]
        newest = max(found, key=_place, default=None)
        if newest is None or newest.mark is None:
            return newest
        beside = (one for one in studied if one.kind == "study" and one.recorded_at == newest.recorded_at)
        return replace(newest, study=next((one.study for one in beside), None))

    def last_meeting(self, account: str, since: datetime) -> OwnRecord | None:
        """The newest meeting this account wrote down since then, whatever else it has recorded."""
        return next(iter(self._meeting(account, since)), None)

    def plan_before(self, now: Activity) -> Activity | None:
        """When and where it was to be, before it was moved or called off; None where it was no plan."""
        row = version(self._work, "activity", now.id, now.revision - 1)
        if row is None or row["state"] != State.PLANNED.value:
            return None
        on = date.fromisoformat(row["held_on"])
        place, topic = row["place"] or "", row["topic"] or ""
        return replace(
            now, held_on=on, starts_at=row["starts_at"], place=place, topic=topic, state=State.PLANNED
        )

    def was_logged_before(self, now: Activity) -> bool:
        """Its newest version took the place of one that counted already."""
        row = version(self._work, "activity", now.id, now.revision - 1)
        return now.due is not None and row is not None and row["due"] is not None

    def was_logged_by_groups(self, now: Activity) -> bool:
        """The whole branch's report has taken the place of theirs."""
        rows = (version(self._work, "activity", now.id, one) for one in range(1, now.revision))
        return now.group is None and any(row and row["group_no"] and row["due"] for row in rows)

    def first_logged(self, now: Activity) -> tuple[str, datetime | None]:
        """By whom and when: to put a meeting right does not make it one's own entry."""
        who, when = now.recorded_by, now.recorded_at
        for revision in range(now.revision - 1, 0, -1):
            row = version(self._work, "activity", now.id, revision)
            if row is None or row["due"] is None:
                break
            who, when = row["recorded_by"], datetime.fromisoformat(row["recorded_at"])
        return who, when

    def was_overruled(self, account: str, since: datetime) -> bool:
        """He has signed in after that moment, and a report has put its own word in the place of his."""
        marks = (mark for _, mark in self._work.records.attended(account, since.date(), self._work.today))
        return any(
            (at := signed_in_before(self._work, one)) and at > since for one in marks if one.at is None
        )

    def lately(self, account: str, since: datetime) -> list[OwnRecord]:
        """All of it, in the order in which it was recorded. What is taken back together is one."""
        told = self._work.studies.own(account, since, MOST)
        marks = [
            replace(one, study=next((each.study for each in told if _goes_with(each, one)), None))
            for one in self._marks(account, since, MOST)
            if one.mark is not None and one.mark.presence in {*THERE, Presence.MADE_UP}
        ]
        # an older plan is called off, so that people hear of it
        meetings = self._meeting(account, since, MOST)
        with_a_mark = {one.study for one in marks if one.study is not None}
        talks = {(one.recorded_at, one.talk.on): one for one in told if one.talk is not None}
        found = [
            *meetings[:1],
            *(one for one in meetings[1:] if one.activity is not None and one.activity.due is not None),
            *self._signed_in(account, since),
            *marks,
            *(one for one in told if one.kind in ("study", "leave") and one.study not in with_a_mark),
            *{one.trainings: one for one in reversed(told) if one.trainings}.values(),
            *talks.values(),
            *self._work.ledger.own(account, since),
            *self._work.ledger.earlier_services(account, since),
        ]
        return sorted(found, key=_place)

    def take_back(self, entry: OwnRecord) -> None:
        """Kept, not counted. What others said of themselves stays: their session is planned again."""
        if entry.others:
            for mark in entry.others:
                self._work.records.unmark(mark)
        elif entry.mark is not None:
            self._unmark(entry.activity, entry.mark)
        elif entry.study is not None:
            self._not_made_up(entry.study)
        elif entry.activity is not None and entry.activity.due is not None:
            self._not_held(entry.activity)
        elif entry.activity is not None:
            self._work.records.revoke(entry.activity)
        for record in entry.books:
            self._work.ledger.take_back(record)
        if entry.study or entry.leave or entry.talk or entry.trainings:
            self._work.studies.revoke(entry)

    def _not_held(self, logged: Activity) -> None:
        """All that its reports said of people goes. What they said themselves, and what was announced, stands again."""
        records = self._work.records
        for mark in records.attendance(logged.id):
            is_his_own = mark.at is not None or mark.presence is Presence.MADE_UP
            if not is_his_own and not own_word_again(self._work, mark):
                records.unmark(mark)
        if (row := self._announcement(logged)) is not None:
            records.as_it_was(logged, row)
        elif records.attendance(logged.id):
            records.strip(logged)
        else:
            records.revoke(logged)

    def _announcement(self, logged: Activity) -> Mapping[str, Any] | None:
        rows = (version(self._work, "activity", logged.id, one) for one in range(logged.revision - 1, 0, -1))
        plans = (one for one in rows if one is not None and one["state"] == State.PLANNED.value)
        row = next(plans, None)
        return row if row is not None and (row["starts_at"] or row["place"] or row["topic"]) else None

    def _unmark(self, session: Activity | None, mark: Attendance) -> None:
        """To say something and take it back wipes out no absence. Who came to what is not logged yet gave up his leave."""
        logged = session is not None and session.state is not State.PLANNED
        if not ((logged or mark.presence is Presence.MADE_UP) and away_again(self._work, mark)):
            self._work.records.unmark(mark)

    def _not_made_up(self, study: StudyEntry) -> None:
        """Of a make-up that somebody else wrote down."""
        missed = study.make_up_for
        for session, mark in self._work.records.attended(study.account, missed, missed) if missed else ():
            if mark.presence is Presence.MADE_UP and mark.made_up_on == study.on:
                self._unmark(session, mark)

    def _his(self, account: str, since: datetime) -> dict[str, object]:
        return {"account": account, "member": self._work.people.member_id(account), "since": since}

    def _meeting(self, account: str, since: datetime, most: int = 1) -> list[OwnRecord]:
        rows = _last_meeting(self._work.connection, account=account, since=since, most=most)
        return [OwnRecord("activity", id_, at, activity=self._work.records.get(id_)) for id_, at in rows]

    def _marks(self, account: str, since: datetime, most: int) -> list[OwnRecord]:
        rows = _own_marks(self._work.connection, most=most, **self._his(account, since))
        records = self._work.records
        return [
            OwnRecord(
                "attendance", id_, at, activity=records.get(of), mark=records.attendance_of(of, account)
            )
            for id_, of, at in rows
        ]

    def _signed_in(self, account: str, since: datetime) -> list[OwnRecord]:
        """Those whom this account said to be there at one moment; what a logged meeting says of people belongs to that."""
        found = _last_signed_in(self._work.connection, **self._his(account, since))
        if not found:
            return []
        of, at = found[0]
        together = select(_m.id).where(_m.activity_id == of, _m.recorded_at == at, _m.recorded_by == account)
        ids = set(self._work.connection.execute(together).scalars())
        marks = tuple(mark for mark in self._work.records.attendance(of) if mark.id in ids)
        return [OwnRecord("signed_in", marks[-1].id, at, activity=self._work.records.get(of), others=marks)]


def _place(entry: OwnRecord) -> tuple[datetime, bool, int]:
    return entry.recorded_at, entry.kind not in ("activity", "study"), entry.id


def _goes_with(told: OwnRecord, marked: OwnRecord) -> bool:
    """What he said to have studied at a session, or to make up for it."""
    if told.study is None or marked.activity is None:
        return False
    if told.study.make_up_for is not None:
        return told.study.make_up_for == marked.activity.held_on
    is_of_it = marked.activity.event is Event.FRIDAY_STUDY and told.study.on == marked.activity.held_on
    return is_of_it and told.recorded_at == marked.recorded_at
