"""Who was away from which meeting, of several branches at once."""

from collections.abc import Collection, Iterator, Sequence
from datetime import date, datetime
from typing import TYPE_CHECKING, TypeVar

from sqlalchemy import select, update

from bot.domain.activity import Attendance, Presence, State
from bot.store.revising import UNDONE, keep
from bot.store.tables import activities, attendance, revisions
from bot.store.types import Columns

if TYPE_CHECKING:
    from bot.store.work import Work

T = TypeVar("T")

AWAY = (Presence.ON_LEAVE, Presence.ABSENT, Presence.MADE_UP)
TAKEN_BACK, _WHY = "撤销", "replaced_because"
_IN = 10_000
"""So many values in one statement at the most."""


def away_marks(
    work: "Work", branches: Collection[str], first: date, last: date
) -> dict[int, list[Attendance]]:
    """The marks of everybody who was away, by activity. Who made up for an absence has both marks."""
    columns = attendance.c
    statement = (
        select(columns.id, columns.activity_id, columns.member_id, columns.presence, columns.made_up_on)
        .join(activities, activities.c.id == columns.activity_id)
        .where(activities.c.branch_id.in_([work.people.branch_id(name) for name in branches]))
        .where(activities.c.held_on.between(first, last), activities.c.state != State.REVOKED.value)
        .where(columns.state != State.REVOKED.value, columns.presence.in_([one.value for one in AWAY]))
    )
    rows = work.connection.execute(statement).all()
    were_absent = _once_absent(work, [row.id for row in rows if row.presence == Presence.MADE_UP.value])
    marks: dict[int, list[Attendance]] = {}
    for id_, activity_id, member_id, presence, made_up_on in rows:
        account, name = work.people.member(member_id)
        here = marks.setdefault(activity_id, [])
        here.append(Attendance(activity_id, account, name, Presence(presence), made_up_on=made_up_on))
        if id_ in were_absent:
            here.append(Attendance(activity_id, account, name, Presence.ABSENT))
    return marks


def _once_absent(work: "Work", made_up: Sequence[int]) -> set[int]:
    """Those made-up marks that were 缺席 before: a make-up does not cancel an absence without leave [meetings 9]."""
    last: dict[int, str] = {}
    for some in portions(made_up):
        statement = (
            select(revisions.c.fact_id, revisions.c.before)
            .where(revisions.c.kind == "attendance", revisions.c.fact_id.in_(some))
            .where(revisions.c.reason.is_distinct_from(UNDONE))
            .order_by(revisions.c.revision)
        )
        # several make-ups in a row change nothing: what counts is the last mark that was none
        last |= {
            id_: before["presence"]
            for id_, before in work.connection.execute(statement)
            if before["presence"] != Presence.MADE_UP.value
        }
    return {id_ for id_, presence in last.items() if presence == Presence.ABSENT.value}


def away_again(work: "Work", mark: Attendance) -> bool:
    """The leave or absence that a mark took the place of stands again, as whoever wrote it then. False: there was none."""
    before = next((row for row in _earlier(work, mark) if row["presence"] != mark.presence.value), None)
    if before is None or before["presence"] not in AWAY or _is_revoked(before):
        return False
    _restore(work, mark, before)
    return True


def own_word_again(work: "Work", mark: Attendance) -> bool:
    """The check-in that a report had overruled stands again. False: there was none, or he took it back himself."""
    before = _own_word(work, mark)
    if before is not None:
        _restore(work, mark, before)
    return before is not None


def signed_in_before(work: "Work", mark: Attendance) -> datetime | None:
    """When that check-in was recorded."""
    before = _own_word(work, mark)
    return datetime.fromisoformat(before["recorded_at"]) if before is not None else None


def _own_word(work: "Work", mark: Attendance) -> Columns | None:
    before = next((row for row in _earlier(work, mark) if row["at"] or _is_revoked(row)), None)
    return None if before is None or _is_revoked(before) or before[_WHY] == TAKEN_BACK else before


def as_before(work: "Work", mark: Attendance, written_at: datetime) -> None:
    """What was written of somebody at that moment is undone; what was written at another stays."""
    statement = select(attendance.c.recorded_at).where(attendance.c.id == mark.id)
    if work.connection.execute(statement).scalar_one() != written_at:
        return
    before = next(iter(_earlier(work, mark)), None)
    if before is None or _is_revoked(before):
        work.records.unmark(mark)
    else:
        _restore(work, mark, before)


def _earlier(work: "Work", mark: Attendance) -> Sequence[Columns]:
    """The newest first, each with why it was replaced."""
    statement = (
        select(revisions.c.before, revisions.c.reason)
        .where(revisions.c.kind == "attendance", revisions.c.fact_id == mark.id)
        .where(revisions.c.reason.is_distinct_from(UNDONE))
        .order_by(revisions.c.revision.desc())
    )
    return [{**before, _WHY: why} for before, why in work.connection.execute(statement)]


def _is_revoked(row: Columns) -> bool:
    return bool(row["state"] == State.REVOKED.value)


def _restore(work: "Work", mark: Attendance, before: Columns) -> None:
    values = {
        name: before[name] for name in ("presence", "reason", "state", "source", "message_id", "recorded_by")
    }
    values["recorded_at"] = datetime.fromisoformat(before["recorded_at"])
    values["at"] = before["at"] and datetime.fromisoformat(before["at"])
    values["made_up_on"] = before["made_up_on"] and date.fromisoformat(before["made_up_on"])
    revision = keep(work, attendance, "attendance", mark.id, TAKEN_BACK)
    work.connection.execute(
        update(attendance).where(attendance.c.id == mark.id).values(**values, revision=revision + 1)
    )
    work.audit.note(
        "attendance_restored",
        f"attendance:{mark.id}",
        None,
        (mark.activity_id, mark.account, before["presence"]),
    )


def portions(values: Sequence[T]) -> Iterator[Sequence[T]]:
    for start in range(0, len(values), _IN):
        yield values[start : start + _IN]
