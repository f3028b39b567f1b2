"""Small facts about members: what they studied, when they were on leave, whom they talked with, trainings."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import TYPE_CHECKING, Any

from sqlalchemy import ColumnElement, RowMapping, Select, Table, bindparam, insert, select, update

from bot.domain.activity import Event, Leave, Reason, State, StudyEntry, Talk, Training
from bot.domain.people import Person
from bot.store.entry import OwnRecord
from bot.store.origin import recorded_values
from bot.store.prepared import Prepared
from bot.store.tables import LOOKED_UP, audit, leaves, memberships, study_entries, talks, trainings

if TYPE_CHECKING:
    from bot.store.work import Work

STANDS, REVOKED = State.CONFIRMED.value, State.REVOKED.value
_DEALT_WITH = ("leave_approved", "leave_refused", "leave_revoked")
_c = leaves.c
_of_a_day = Prepared(
    select(_c.member_id)
    .join(memberships, memberships.c.member_id == _c.member_id)
    .where(memberships.c.branch_id == bindparam("branch"))
    .where(_c.start_on == bindparam("day"), _c.end_on == bindparam("day"))
)
_touching = (
    select(leaves)
    .where(_c.start_on <= bindparam("last"), _c.end_on >= bindparam("first"), _c.state != REVOKED)
    .order_by(_c.id)
)
_his_leaves = Prepared(_touching.where(_c.member_id == bindparam("member")))
_its_members = select(memberships.c.member_id).where(
    memberships.c.branch_id == bindparam("branch"), memberships.c.current
)
_its_leaves = Prepared(_touching.where(_c.member_id.in_(_its_members)))
_its_trainings = Prepared(
    select(trainings)
    .where(trainings.c.member_id.in_(_its_members), trainings.c.state != REVOKED)
    .where(trainings.c.on_day >= bindparam("first"), trainings.c.on_day <= bindparam("last"))
    .order_by(trainings.c.id)
)
_pending = Prepared(_touching.where(_c.state == "pending"))
_OWN = {"study": study_entries, "leave": leaves, "talk": talks, "training": trainings}
"""What members record themselves, by the kind of an entry."""
Row = RowMapping | Mapping[str, Any]


def _may_take_back(table: Table) -> ColumnElement[bool]:
    own = table.c.recorded_by == bindparam("account")
    if table is talks:
        return own
    if table is trainings:  # a workbook is undone as a whole
        return own & table.c.message_id.is_not(None)
    his = table.c.member_id == bindparam("member")
    if table is study_entries:  # a make-up that was told of him
        return own | (his & table.c.make_up_for.is_not(None) & table.c.message_id.is_not(None))
    return own | his


_TO_TAKE_BACK = {
    kind: Prepared(
        select(table)
        .where(_may_take_back(table), table.c.recorded_at >= bindparam("since"), table.c.state != REVOKED)
        .order_by(table.c.recorded_at.desc(), table.c.id.desc())
        .limit(bindparam("most"))
    )
    for kind, table in _OWN.items()
}


class Studies:
    def __init__(self, work: "Work") -> None:
        self._work = work

    # ------------------------------------------------------------------ study entries

    def log(self, entry: StudyEntry) -> StudyEntry:
        id_ = self._add(
            study_entries,
            "study",
            STANDS,
            member_id=self._work.people.member_id(entry.account),
            on_day=entry.on,
            minutes=entry.minutes,
            topic=entry.topic or None,
            make_up_for=entry.make_up_for,
            alone=entry.alone,
        )
        return replace(entry, id=id_)

    def entries(self, account: str, first: date, last: date) -> list[StudyEntry]:
        columns = study_entries.c
        statement = self._of_member(study_entries, account).where(columns.on_day.between(first, last))
        return [self._entry(row) for row in self._rows(statement.order_by(columns.on_day, columns.id))]

    # ------------------------------------------------------------------ leave

    def ask_leave(self, leave: Leave) -> Leave:
        self._work.transaction.asked_off.clear()
        id_ = self._add(
            leaves,
            "leave",
            leave.state,
            member_id=self._work.people.member_id(leave.account),
            start_on=leave.start,
            end_on=leave.end,
            event=leave.event.value if leave.event else None,
            reason=leave.reason.value if leave.reason else None,
        )
        return replace(leave, id=id_)

    def leaves(self, account: str, first: date, last: date) -> list[Leave]:
        """Requests of a member that touch the time, newest last."""
        return self._leaves(_his_leaves, member=self._work.people.member_id(account), first=first, last=last)

    def has_asked_for(self, person: Person, day: date) -> bool:
        """Whether leave of that one day was ever asked for, whatever became of it. Asked at every check-in."""
        work, known = self._work, self._work.transaction.asked_off
        if (person.branch, day) not in known:
            rows = _of_a_day(work.connection, branch=work.people.branch_id(person.branch), day=day)
            known[person.branch, day] = {row[0] for row in rows}
        return person.id in known[person.branch, day]

    def given_up(self, account: str, day: date, moment: datetime) -> list[Leave]:
        """His requests of that one day which were taken back at that very moment, in the state that they had until then."""
        of_it = (_c.member_id == self._work.people.member_id(account), _c.start_on == day, _c.end_on == day)
        found = []
        for row in self._rows(select(leaves).where(*of_it, _c.state == REVOKED)):
            noted = select(audit.c.action, audit.c.at).where(
                LOOKED_UP, audit.c.object == f"leave:{row['id']}"
            )
            steps = {one["action"]: one["at"] for one in self._rows(noted.order_by(audit.c.id))}
            if steps.get("leave_revoked") == moment:
                state = "approved" if "leave_approved" in steps else "pending"
                found.append(replace(self._leave(row), state=state))
        return found

    def dealt_with(self, account: str, since: datetime) -> list[tuple[Leave, datetime]]:
        """Those that this person granted, refused or took back since then, and that stand so; the last one first."""
        done = (LOOKED_UP, audit.c.actor == account, audit.c.at >= since, audit.c.action.in_(_DEALT_WITH))
        noted = select(audit.c.object, audit.c.action, audit.c.at).where(*done).order_by(audit.c.id.desc())
        found: dict[int, tuple[Leave, datetime]] = {}
        for one in self._rows(noted):
            (row,) = self._rows(select(leaves).where(_c.id == int(one["object"].partition(":")[2])))
            if one["action"] == f"leave_{row['state']}":
                found.setdefault(row["id"], (self._leave(row), one["at"]))
        return list(found.values())

    def leaves_of_branch(self, branch: str, first: date, last: date) -> list[Leave]:
        """Requests of all members of a branch that touch the time, newest last."""
        return self._leaves(_its_leaves, branch=self._work.people.branch_id(branch), first=first, last=last)

    def pending_leaves(self, first: date, last: date, branch: str = "") -> list[Leave]:
        """Requests that touch the time and wait for an answer, of one branch or of all, newest last."""
        if branch:  # asked by their state, SQLite would go through those of all branches
            return [one for one in self.leaves_of_branch(branch, first, last) if one.state == "pending"]
        return self._leaves(_pending, first=first, last=last)

    def _leaves(self, statement: Prepared, **values: object) -> list[Leave]:
        rows, names = statement(self._work.connection, **values), _c.keys()
        return [self._leave(dict(zip(names, row, strict=True))) for row in rows]

    def decide_leave(self, id_: int, state: str) -> None:
        """`state` is approved, refused or revoked; pending where it stands again."""
        self._work.connection.execute(update(leaves).where(leaves.c.id == id_).values(state=state))
        self._work.audit.note(f"leave_{state}", f"leave:{id_}")

    def explain_leave(self, id_: int, reason: Reason | None) -> None:
        """Why, where it was not said at first, or wrongly."""
        code = reason.value if reason is not None else None
        self._work.connection.execute(update(leaves).where(leaves.c.id == id_).values(reason=code))
        self._work.audit.note("leave_explained", f"leave:{id_}")

    # ------------------------------------------------------------------ talks and trainings

    def add_talk(self, talk: Talk) -> Talk:
        id_ = self._add(
            talks,
            "talk",
            STANDS,
            branch_id=self._work.people.branch_id(talk.branch),
            on_day=talk.on,
            speakers=list(talk.speakers),
            partners=list(talk.partners),
        )
        return replace(talk, id=id_)

    def talks(self, branch: str, first: date, last: date) -> list[Talk]:
        held = (
            select(talks)
            .where(talks.c.branch_id == self._work.people.branch_id(branch), talks.c.state != REVOKED)
            .where(talks.c.on_day.between(first, last))
            .order_by(talks.c.on_day, talks.c.id)
        )
        return [self._talk(row) for row in self._rows(held)]

    def add_training(self, training: Training) -> Training:
        id_ = self._add(
            trainings,
            "training",
            STANDS,
            member_id=self._work.people.member_id(training.account),
            on_day=training.on,
            title=training.title or None,
            hours=training.hours,
            online=training.online,
        )
        return replace(training, id=id_)

    def change_training(self, before: Training, training: Training) -> Training:
        """The same class with other hours: the earlier record stays, revoked."""
        self._work.connection.execute(
            update(trainings).where(trainings.c.id == before.id).values(state=REVOKED)
        )
        self._work.audit.note("training_revoked", f"training:{before.id}", before)
        return self.add_training(training)

    def trainings(self, account: str | None, first: date, last: date) -> list[Training]:
        """Of one member, or of everybody."""
        columns = trainings.c
        attended = (
            select(trainings).where(columns.state != REVOKED)
            if account is None
            else self._of_member(trainings, account)
        )
        rows = self._rows(attended.where(columns.on_day.between(first, last)).order_by(columns.id))
        return [self._training(row) for row in rows]

    def trainings_of_branch(self, branch: str, first: date, last: date) -> list[Training]:
        """Of those who are its members now."""
        values = {"branch": self._work.people.branch_id(branch), "first": first, "last": last}
        rows, names = _its_trainings(self._work.connection, **values), trainings.c.keys()
        return [self._training(dict(zip(names, row, strict=True))) for row in rows]

    # ------------------------------------------------------------------ taking back

    def own(self, account: str, since: datetime, most: int = 1) -> list[OwnRecord]:
        """The newest entries of each kind that this account recorded itself since then, and leave asked for him."""
        values = {
            "account": account,
            "member": self._work.people.member_id(account),
            "since": since,
            "most": most,
        }
        return [
            self._own_entry(kind, dict(zip(table.c.keys(), row, strict=True)))
            for kind, table in _OWN.items()
            for row in _TO_TAKE_BACK[kind](self._work.connection, **values)
        ]

    def own_study(self, account: str, since: datetime, missed: date | None = None) -> OwnRecord | None:
        """The newest study he recorded since then that makes up for that day, or for nothing."""
        entries = study_entries.c
        rows = self._rows(
            select(study_entries)
            .where(entries.recorded_by == account, entries.make_up_for == missed)
            .where(entries.recorded_at >= since, entries.state != REVOKED)
            .order_by(entries.recorded_at.desc(), entries.id.desc())
            .limit(1)
        )
        return next((self._own_entry("study", row) for row in rows), None)

    def _own_entry(self, kind: str, row: Row) -> OwnRecord:
        return OwnRecord(
            kind,
            row["id"],
            row["recorded_at"],
            study=self._entry(row) if kind == "study" else None,
            leave=self._leave(row) if kind == "leave" else None,
            talk=self._talk(row) if kind == "talk" else None,
            trainings=self._trained_with(row) if kind == "training" else (),
        )

    def _trained_with(self, row: Row) -> tuple[Training, ...]:
        alike = (trainings.c[name] == row[name] for name in ("recorded_by", "recorded_at", "on_day"))
        found = select(trainings).where(trainings.c.state != REVOKED, *alike).order_by(trainings.c.id)
        return tuple(map(self._training, self._rows(found)))

    def revoke(self, entry: OwnRecord) -> None:
        together = [("talk", one) for one in self.told_with(entry.talk)] if entry.talk is not None else []
        trained = (("training", one) for one in entry.trainings)
        for kind, fact in (("study", entry.study), ("leave", entry.leave), *together, *trained):
            if fact is not None:
                self._revoke(kind, fact.id)
        for training in entry.trainings:
            self._as_before(training, entry.recorded_at)

    def _as_before(self, gone: Training, written_at: datetime) -> None:
        """The record of the same class whose place it had taken counts again."""
        columns, member = trainings.c, self._work.people.member_id(gone.account)
        earlier = select(columns.id).where(
            columns.member_id == member, columns.on_day == gone.on, columns.id < gone.id
        )
        for id_ in self._work.connection.execute(earlier.where(columns.state == REVOKED)).scalars().all():
            replaced = (
                audit.c.object == f"training:{id_}",
                audit.c.at == written_at,
                audit.c.before_hash.is_not(None),
            )
            if self._rows(select(audit.c.id).where(LOOKED_UP, *replaced)):
                self._work.connection.execute(update(trainings).where(columns.id == id_).values(state=STANDS))
                self._work.audit.note("training_restored", f"training:{id_}")

    def revoke_talk(self, talk: Talk) -> None:
        """This one alone, whatever was told with it."""
        self._revoke("talk", talk.id)

    def revoke_training(self, training: Training) -> None:
        """Of this one person."""
        self._revoke("training", training.id)

    def _revoke(self, kind: str, id_: int) -> None:
        table = _OWN[kind]
        self._work.connection.execute(update(table).where(table.c.id == id_).values(state=REVOKED))
        self._work.audit.note(f"{kind}_revoked", f"{kind}:{id_}")

    def told_with(self, talk: Talk) -> list[Talk]:
        """和张明、李娜各谈了一次: the talks of its day that were told in the same breath, itself among them."""
        it = talks.alias()
        alike = (talks.c[name] == it.c[name] for name in ("recorded_by", "recorded_at", "on_day"))
        found = select(talks).where(it.c.id == talk.id, talks.c.state != REVOKED, *alike).order_by(talks.c.id)
        return [self._talk(row) for row in self._rows(found)]

    # ------------------------------------------------------------------ rows and values

    def _add(self, table: Table, kind: str, state: str, **values: object) -> int:
        values |= recorded_values(self._work, state)
        statement = insert(table).values(values).returning(table.c.id)
        id_ = int(self._work.connection.execute(statement).scalar_one())
        self._work.audit.note(f"{kind}_added", f"{kind}:{id_}", None, {k: str(v) for k, v in values.items()})
        return id_

    def _rows(self, statement: Select[Any]) -> Sequence[RowMapping]:
        return self._work.connection.execute(statement).mappings().all()

    def _of_member(self, table: Table, account: str) -> Select[Any]:
        return select(table).where(
            table.c.member_id == self._work.people.member_id(account), table.c.state != REVOKED
        )

    def _account(self, row: Row) -> str:
        return self._work.people.member(row["member_id"])[0]

    def _entry(self, row: Row) -> StudyEntry:
        return StudyEntry(
            self._account(row),
            row["on_day"],
            row["minutes"],
            row["topic"] or "",
            row["make_up_for"],
            row["id"],
            alone=bool(row["alone"]),
        )

    def _leave(self, row: Row) -> Leave:
        return Leave(
            self._account(row),
            row["start_on"],
            row["end_on"],
            Event(row["event"]) if row["event"] else None,
            Reason(row["reason"]) if row["reason"] else None,
            row["state"],
            row["recorded_by"] or "",
            row["id"],
            row["recorded_at"],
        )

    def _talk(self, row: Row) -> Talk:
        branch = self._work.people.branch_name(row["branch_id"])
        return Talk(branch, row["on_day"], tuple(row["speakers"]), tuple(row["partners"]), row["id"])

    def _training(self, row: Row) -> Training:
        account, title = self._account(row), row["title"] or ""
        return Training(account, row["on_day"], title, row["hours"], row["online"], row["id"])
