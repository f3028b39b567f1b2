"""Activities and attendance. Nothing is overwritten: an older version goes to the revisions, a revoked one stays."""

import json
from collections.abc import Collection, Iterator, Mapping
from dataclasses import fields, replace
from datetime import date, datetime
from functools import cache
from typing import TYPE_CHECKING, Any

from sqlalchemy import Table, Text, bindparam, cast, false, insert, or_, select, update

from bot.domain.activity import Activity, Attendance, Event, Presence, Reason, State
from bot.domain.people import Person
from bot.store.book_rows import restored
from bot.store.dialects import insert_once
from bot.store.marks import AWAY
from bot.store.origin import recorded_values
from bot.store.prepared import Prepared, Row
from bot.store.revising import keep
from bot.store.tables import activities, attendance
from bot.store.types import Columns

if TYPE_CHECKING:
    from bot.store.work import Work

STANDING = frozenset(State) - {State.REVOKED}
REMEMBERED = 200
"""So many look-ups a transaction keeps: one that goes through a whole province asks none of them twice."""

_a, _m = activities.c, attendance.c
_FIELDS = (
    "branch_id", "event", "held_on", "group_no", "starts_at", "minutes", "place", "topic", "chair", "recorder",
    "lecturers", "party_work", "due", "present", "observers", "yes", "no", "abstain", "steps", "excellent",
    "more_topics", "points", "resolutions", "state", "source", "recorded_by", "recorded_at", "revision", "id",
)  # fmt: skip
"""In the order of `Activity`."""
_LISTS = frozenset({"lecturers", "steps", "more_topics", "points", "resolutions"})
"""Read as text: nearly all are empty, and to decode them all would cost more than to read the rest."""
_activity_columns = tuple(
    cast(activities.c[name], Text) if name in _LISTS else activities.c[name] for name in _FIELDS
)
_scored_columns = (
    _a.id, _a.branch_id, _a.event, _a.held_on, _a.group_no, _a.starts_at, _a.minutes, cast(_a.lecturers, Text),
    _a.party_work, _a.due, _a.present, cast(_a.steps, Text), _a.excellent, _a.state,
)  # fmt: skip
_to_score = (
    select(*_scored_columns)
    .where(_a.branch_id.in_(bindparam("branches", expanding=True)))
    .where(_a.held_on.between(bindparam("first"), bindparam("last")))
    .where(_a.state.in_(bindparam("states", expanding=True)))
    .where(_a.event.in_(bindparam("events", expanding=True)))
    .order_by(_a.held_on, _a.starts_at, _a.id)
)
_mark_columns = (_m.id, _m.activity_id, _m.member_id, _m.presence, _m.reason, _m.at, _m.made_up_on)

_on_day = Prepared(
    select(*_activity_columns)
    .where(
        _a.branch_id == bindparam("branch"),
        _a.held_on == bindparam("day"),
        _a.state != State.REVOKED.value,
    )
    .order_by(_a.starts_at, _a.id)
)
_get = Prepared(select(*_activity_columns).where(_a.id == bindparam("row")))
_mark_of = Prepared(
    select(*_mark_columns, _m.state, _m.revision).where(
        _m.activity_id == bindparam("activity"), _m.member_id == bindparam("member")
    )
)
_attended = Prepared(
    select(*_activity_columns, *_mark_columns)
    .join(attendance, _m.activity_id == _a.id)
    .where(_m.member_id == bindparam("member"), _m.state != State.REVOKED.value)
    .where(_a.state != State.REVOKED.value, _a.held_on.between(bindparam("first"), bindparam("last")))
    .order_by(_a.held_on, _a.starts_at, _a.id)
)
_add = Prepared(
    insert(activities)
    .values({name: bindparam(name) for name in (*_FIELDS[:-1], "message_id")})
    .returning(activities.c.id)
)
_MARK_VALUES = (
    "activity_id", "member_id", "presence", "reason", "at", "made_up_on", "state", "source", "message_id", "recorded_by",
    "recorded_at", "revision",
)  # fmt: skip
_add_mark = insert_once(attendance, _MARK_VALUES, numbered=True)
_change_mark = Prepared(
    update(attendance)
    .where(_m.id == bindparam("row"))
    .values({name: bindparam(name) for name in _MARK_VALUES})
)


@cache
def _between(states: frozenset[State], event: Event | None) -> Prepared:
    """A turn of a conversation asks this many times."""
    return Prepared(
        select(*_activity_columns)
        .where(_a.branch_id == bindparam("branch"), _a.held_on.between(bindparam("first"), bindparam("last")))
        .where(or_(false(), *(_a.state == one.value for one in sorted(states))))
        .where(*([_a.event == event.value] if event is not None else []))
        .order_by(_a.held_on, _a.starts_at, _a.id)
    )


class Records:
    def __init__(self, work: "Work") -> None:
        self._work = work

    # ------------------------------------------------------------------ activities

    def on_day(self, branch: str, day: date, event: Event | None = None) -> list[Activity]:
        """What stands for a branch on a day, of one kind where asked, in order of its beginning."""
        days = self._work.transaction.days
        if (branch, day) not in days:
            rows = _on_day(self._work.connection, branch=self._work.people.branch_id(branch), day=day)
            days[branch, day] = [self._activity(row) for row in rows]
        return [one for one in days[branch, day] if event in (None, one.event)]

    def find(
        self,
        branch: str,
        first: date,
        last: date,
        *,
        event: Event | None = None,
        states: Collection[State] = STANDING,
    ) -> list[Activity]:
        """The activities of a branch from `first` to `last`, both included, by day and beginning."""
        statement, its_id = _between(frozenset(states), event), self._work.people.branch_id(branch)
        days, asked = self._work.transaction.days, (statement, branch, first, last)
        if asked in days:
            return days[asked].copy()
        rows = statement(self._work.connection, branch=its_id, first=first, last=last)
        found = [self._activity(row) for row in rows]
        if len(days) < REMEMBERED:
            days[asked] = found.copy()
        return found

    def of_branches(
        self, branches: Collection[str], first: date, last: date, states: Collection[State]
    ) -> list[Activity]:
        """The same of several branches."""
        statement = (
            select(*_activity_columns)
            .where(_a.branch_id.in_([self._work.people.branch_id(name) for name in branches]))
            .where(_a.held_on.between(first, last), _a.state.in_([state.value for state in states]))
            .order_by(_a.held_on, _a.starts_at, _a.id)
        )
        return [self._activity(tuple(row)) for row in self._work.connection.execute(statement)]

    def to_score(
        self,
        branches: Collection[str],
        first: date,
        last: date,
        states: Collection[State],
        events: Collection[Event] = frozenset(Event),
    ) -> Iterator[Activity]:
        """The same, only with what rules look at: a whole organ's records are read for its rating.

        Nothing of where, what about, who took the chair, the votes, and who recorded it.
        """
        if not branches:
            return
        branch_name = self._work.people.branch_name
        wanted = {
            "branches": [self._work.people.branch_id(name) for name in branches],
            "first": first,
            "last": last,
            "states": [state.value for state in states],
            "events": [event.value for event in events],
        }
        for row in self._work.connection.execute(_to_score, wanted):
            (
                id_, branch, event, on, group, starts, minutes, lecturers, party_work, due, present, steps, excellent, state
            ) = row  # fmt: skip
            yield Activity(
                branch_name(branch),
                Event(event),
                on,
                group,
                starts,
                minutes,
                lecturers=_listed(lecturers),
                party_work=party_work,
                due=due,
                present=present,
                steps=_listed(steps),
                excellent=excellent,
                state=State(state),
                id=id_,
            )

    def get(self, id_: int) -> Activity | None:
        rows = _get(self._work.connection, row=id_)
        return self._activity(rows[0]) if rows else None

    def add(self, activity: Activity) -> Activity:
        """Write down a new activity; who recorded it, when and through which door comes from the transaction."""
        origin = self._work.origin
        stored = replace(
            activity, source=origin.source, recorded_by=origin.actor, recorded_at=self._work.at, revision=1
        )
        values = {**self._values(stored), "message_id": origin.message_id or None}
        stored = replace(stored, id=_add(self._work.connection, **values)[0][0])
        self._work.transaction.days.clear()
        self._work.audit.note("activity_added", f"activity:{stored.id}", None, _shallow(stored))
        return stored

    def change(self, activity: Activity, reason: str = "") -> Activity:
        """A new revision of the activity of the same id; the old one is kept.

        Raises:
            LookupError: there is no such activity.
        """
        before = self.get(activity.id)
        if before is None:
            raise LookupError(f"activity {activity.id}")
        origin = self._work.origin
        stored = replace(
            activity,
            source=origin.source,
            recorded_by=origin.actor,
            recorded_at=self._work.at,
            revision=before.revision + 1,
        )
        keep(self._work, activities, "activity", before.id, reason)
        values = {**self._values(stored), "message_id": origin.message_id or None}
        self._work.connection.execute(update(activities).where(_a.id == stored.id).values(values))
        self._work.transaction.days.clear()
        self._work.audit.note("activity_changed", f"activity:{stored.id}", _shallow(before), _shallow(stored))
        return stored

    def as_it_was(self, now: Activity, earlier: Mapping[str, Any]) -> None:
        """An earlier version stands again, as the word of whoever gave it then. Groups that have parted stay apart."""
        revision = keep(self._work, activities, "activity", now.id, "撤销")
        values = {name: restored(column, earlier[name]) for name, column in _a.items() if name in earlier}
        del values["id"], values["group_no"]
        values["revision"] = revision + 1
        self._work.connection.execute(update(activities).where(_a.id == now.id).values(values))
        self._work.transaction.days.clear()
        self._work.audit.note("activity_taken_back", f"activity:{now.id}", _shallow(now))

    # ------------------------------------------------------------------ attendance

    def attendance(self, activity_id: int) -> list[Attendance]:
        statement = (
            select(*_mark_columns)
            .where(_m.activity_id == activity_id, _m.state != State.REVOKED.value)
            .order_by(_m.id)
        )
        return [self._mark(tuple(row)) for row in self._work.connection.execute(statement)]

    def attendance_of(self, activity_id: int, account: str) -> Attendance | None:
        rows = _mark_of(
            self._work.connection, activity=activity_id, member=self._work.people.member_id(account)
        )
        return self._mark(rows[0][:7]) if rows and rows[0][7] != State.REVOKED.value else None

    def attended(self, account: str, first: date, last: date) -> list[tuple[Activity, Attendance]]:
        """Everything this member has a mark for, in order of the days."""
        member, width = self._work.people.member_id(account), len(_activity_columns)
        rows = _attended(self._work.connection, member=member, first=first, last=last)
        return [(self._activity(row[:width]), self._mark(row[width:])) for row in rows]

    def mark(
        self,
        activity: Activity,
        person: Person,
        presence: Presence,
        *,
        reason: Reason | None = None,
        at: datetime | None = None,
        made_up_on: date | None = None,
        unless: Collection[Presence] = (),
    ) -> Attendance | None:
        """One person at one activity; an earlier mark becomes a superseded revision.

        One that says `unless` stays as it is, and is returned: so nobody has to ask for it first.
        """
        connection = self._work.connection
        values: Columns = {
            "activity_id": activity.id,
            "member_id": person.id,
            "presence": presence.value,
            "reason": reason.value if reason else None,
            "at": at,
            "made_up_on": made_up_on,
            "revision": 1,
            **recorded_values(self._work, State.CONFIRMED.value),
        }
        id_ = _add_mark.added(connection, **values)
        if id_ is None:
            (earlier,) = _mark_of(connection, activity=activity.id, member=person.id)
            if earlier[3] in unless and earlier[7] != State.REVOKED.value:
                return self._mark(earlier[:7])
            id_, values["revision"] = earlier[0], earlier[8] + 1
            keep(self._work, attendance, "attendance", id_)
            _change_mark(connection, row=id_, **values)
        self._work.audit.note(
            "attendance_marked",
            f"attendance:{id_}",
            None,
            (activity.id, person.account, presence.value),
            weighty=values["revision"] > 1 or presence in AWAY,  # that somebody came changes nothing
        )
        return None

    def carry(self, mark: Attendance, person: Person, to: Activity) -> None:
        """To another record of the same session; it remains the word of whoever made it."""
        connection = self._work.connection
        if _mark_of(connection, activity=to.id, member=person.id):
            self.unmark(mark)
            self.mark(to, person, mark.presence, reason=mark.reason, at=mark.at, made_up_on=mark.made_up_on)
            return
        connection.execute(update(attendance).where(_m.id == mark.id).values(activity_id=to.id))
        self._work.audit.note("attendance_moved", f"attendance:{mark.id}", mark.activity_id, to.id)

    def unmark(self, mark: Attendance) -> None:
        """Revoke a mark: kept, no longer counted."""
        self._revoke(attendance, "attendance", mark.id)

    def revoke(self, activity: Activity) -> None:
        """Undo a logged meeting with the marks of the same moment; a session with other marks is merely planned."""
        together = (_m.activity_id == activity.id, _m.recorded_at == activity.recorded_at)
        self._work.connection.execute(update(attendance).where(*together).values(state=State.REVOKED.value))
        if self.attendance(activity.id):
            self.strip(activity)
        else:
            self._revoke(activities, "activity", activity.id)

    def strip(self, activity: Activity) -> None:
        """Nothing stays of what was said of it; the session does, for the marks that people have there."""
        bare = Activity(activity.branch, activity.event, activity.held_on, activity.group, id=activity.id)
        self.change(replace(bare, state=State.PLANNED), reason="撤销")

    def void(self, activity: Activity) -> None:
        """A meeting that was not held as it is logged, with whatever anybody has said of being there."""
        its_marks = update(attendance).where(_m.activity_id == activity.id)
        self._work.connection.execute(its_marks.values(state=State.REVOKED.value))
        self._revoke(activities, "activity", activity.id)

    def _revoke(self, table: Table, kind: str, id_: int) -> None:
        self._work.connection.execute(
            update(table).where(table.c.id == id_).values(state=State.REVOKED.value)
        )
        self._work.transaction.days.clear()
        self._work.audit.note(f"{kind}_revoked", f"{kind}:{id_}")

    # ------------------------------------------------------------------ rows and values

    def _activity(self, row: Row) -> Activity:
        (
            branch, event, on, group, starts, minutes, place, topic, chair, recorder, lecturers, party_work, due, present,
            observers, yes, no, abstain, steps, excellent, more, points, resolutions, state, source, by, at, revision, id_,
        ) = row  # fmt: skip
        return Activity(
            self._work.people.branch_name(branch), Event(event), on, group, starts, minutes, place or "", topic or "",
            chair or "", recorder or "", _listed(lecturers), party_work, due, present, observers, yes, no, abstain,
            _listed(steps), excellent, _listed(more), _listed(points), _listed(resolutions),
            State(state), source or "", by or "", at, revision, id_,
        )  # fmt: skip

    def _values(self, activity: Activity) -> Columns:
        values = _shallow(activity)
        values["branch_id"] = self._work.people.branch_id(values.pop("branch"))
        values["group_no"] = values.pop("group")
        del values["id"]
        values["lecturers"], values["steps"] = list(activity.lecturers), list(activity.steps)
        return {name: None if value in ("", ()) else value for name, value in values.items()}

    def _mark(self, row: Row) -> Attendance:
        id_, activity_id, member_id, presence, reason, at, made_up_on = row
        account, name = self._work.people.member(member_id)
        why = Reason(reason) if reason else None
        return Attendance(activity_id, account, name, Presence(presence), why, at, made_up_on, id_)


def _listed(text: str | None) -> tuple[str, ...]:
    return () if text in (None, "[]") else tuple(json.loads(text))


def _shallow(activity: Activity) -> Columns:
    """Its fields; what they hold cannot change, so nothing needs to be copied."""
    return {field.name: getattr(activity, field.name) for field in fields(activity)}
