"""What was said unasked: each reminder is noted once, whoever rings the alarm first; what it became can be told."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import TYPE_CHECKING, Any

from sqlalchemy import bindparam, delete, func, select

from bot.store.coding import reply_from_json
from bot.store.dialects import insert_once, put
from bot.store.prepared import Prepared
from bot.store.reminder_tables import later_mutes, mutes, reminded, ticks
from bot.store.tables import promises

if TYPE_CHECKING:
    from bot.store.work import Work

_PLANNER = "reminders"
_note = insert_once(reminded, ("key", "kind", "account", "due_at", "why", "outcome", "promise", "noted_at"))
_tick = put(ticks, "name", ("at",))
_ticked = Prepared(select(ticks.c.at).where(ticks.c.name == bindparam("n")))
_mute_later = put(later_mutes, "account", ("since", "until"))
_mute = put(mutes, "account", ("until", "asked_at"))


@dataclass(frozen=True, slots=True)
class ReminderCounts:
    """Of the reminders of one kind that fell due in a time: how many were owed, reached their person, wait, or did not."""

    kind: str
    owed: int = 0
    reached: int = 0
    waiting: int = 0
    expired: int = 0
    dead: int = 0
    dropped: int = 0  # nobody was there to send them within a day


def total(tallies: Sequence[ReminderCounts]) -> ReminderCounts:
    """Of all kinds together."""
    return ReminderCounts(
        "",
        sum(tally.owed for tally in tallies),
        sum(tally.reached for tally in tallies),
        sum(tally.waiting for tally in tallies),
        sum(tally.expired for tally in tallies),
        sum(tally.dead for tally in tallies),
        sum(tally.dropped for tally in tallies),
    )


@dataclass(frozen=True, slots=True)
class SentReminder:
    """One reminder that became a message."""

    key: str
    kind: str
    account: str
    due_at: datetime
    why: str
    promise: str
    state: str
    text: str
    sent_at: datetime | None


class Reminded:
    def __init__(self, work: "Work") -> None:
        self._work = work

    # ------------------------------------------------------------------ noting

    def note(
        self, key: str, kind: str, account: str, due_at: datetime, why: str, promise: str | None
    ) -> bool:
        """This reminder is dealt with: promised, or dropped where `promise` is None. False when it was before."""
        added = _note.changed(
            self._work.connection,
            key=key,
            kind=kind,
            account=account,
            due_at=due_at,
            why=why,
            outcome="dropped" if promise is None else "promised",
            promise=promise,
            noted_at=self._work.at,
        )
        if added and promise is None:
            self._work.audit.note("reminder_dropped", f"reminder:{kind}", None, key)
        return added == 1

    def known(self, keys: Collection[str]) -> set[str]:
        """Which of these were dealt with already."""
        found: set[str] = set()
        wanted = sorted(keys)
        for start in range(0, len(wanted), CHUNK):
            some = wanted[start : start + CHUNK]
            found |= set(
                self._work.connection.execute(
                    select(reminded.c.key).where(reminded.c.key.in_(some))
                ).scalars()
            )
        return found

    def tick(self) -> datetime | None:
        """The moment up to which everything was planned; None before the first time."""
        rows = _ticked(self._work.connection, n=_PLANNER)
        return rows[0][0] if rows else None

    def move_tick(self, at: datetime) -> None:
        _tick(self._work.connection, name=_PLANNER, at=at)

    # ------------------------------------------------------------------ being left alone

    def mute(self, account: str, until: date) -> None:
        """From now on, in the place of a pause that begins before its end."""
        begun = (later_mutes.c.account == account, later_mutes.c.since <= until)
        self._work.connection.execute(delete(later_mutes).where(*begun))
        _mute(self._work.connection, account=account, until=until, asked_at=self._work.at)
        self._work.audit.note("muted", f"member:{account}", None, until)

    def mute_later(self, account: str, since: date, until: date) -> None:
        """In the place of one that has not begun; one that has, goes on."""
        before = self.later_pause(account)
        if before is not None and before[0] <= self._work.today:
            running = select(mutes.c.until).where(mutes.c.account == account)
            self.mute(account, max([before[1], *self._work.connection.execute(running).scalars()]))
        _mute_later(self._work.connection, account=account, since=since, until=until)
        self._work.audit.note("muted", f"member:{account}", None, f"{since}/{until}")

    def later_pause(self, account: str) -> tuple[date, date] | None:
        """The one that he has asked for ahead, unless it is over."""
        his = select(later_mutes).where(
            later_mutes.c.account == account, later_mutes.c.until >= self._work.today
        )
        found = self._work.connection.execute(his).first()
        return (found.since, found.until) if found else None

    def unmute(self, account: str) -> bool:
        each = (delete(one).where(one.c.account == account) for one in (mutes, later_mutes))
        done = sum(self._work.connection.execute(one).rowcount for one in each) > 0
        if done:
            self._work.audit.note("unmuted", f"member:{account}")
        return done

    def muted(self, day: date) -> set[str]:
        """The accounts that want no reminder on a day."""
        later = select(later_mutes.c.account).where(later_mutes.c.since <= day, later_mutes.c.until >= day)
        both = select(mutes.c.account).where(mutes.c.until >= day).union(later)
        return set(self._work.connection.execute(both).scalars())

    # ------------------------------------------------------------------ telling

    def report(self, first: datetime, last: datetime) -> list[ReminderCounts]:
        """What became of the reminders that fell due in a time, by kind."""
        statement = (
            select(reminded.c.kind, reminded.c.outcome, promises.c.state, func.count())
            .select_from(reminded.outerjoin(promises, promises.c.key == reminded.c.promise))
            .where(reminded.c.due_at >= first, reminded.c.due_at <= last)
            .group_by(reminded.c.kind, reminded.c.outcome, promises.c.state)
        )
        counts: dict[str, dict[str, int]] = defaultdict(lambda: defaultdict(int))
        for kind, outcome, state, count in self._work.connection.execute(statement):
            counts[kind]["owed"] += count
            counts[kind]["dropped" if outcome == "dropped" else _BECAME.get(state, "waiting")] += count
        return [ReminderCounts(kind, **became) for kind, became in sorted(counts.items())]

    def said(self, first: datetime, last: datetime) -> list[SentReminder]:
        """The reminders of a time that became messages, with what was sent."""
        statement = (
            select(
                reminded.c.key, reminded.c.kind, reminded.c.account, reminded.c.due_at, reminded.c.why,
                promises.c.key, promises.c.state, promises.c.reply, promises.c.settled_at,
            )
            .select_from(reminded.join(promises, promises.c.key == reminded.c.promise))
            .where(reminded.c.due_at >= first, reminded.c.due_at <= last)
            .order_by(reminded.c.due_at, reminded.c.key)
        )  # fmt: skip
        return [
            SentReminder(
                key,
                kind,
                account,
                due_at,
                why,
                promise,
                state,
                reply_from_json(reply).text,
                settled if state == "sent" else None,
            )
            for key, kind, account, due_at, why, promise, state, reply, settled in self._work.connection.execute(
                statement
            )
        ]


CHUNK = 500
_BECAME: dict[Any, str] = {"sent": "reached", "dead": "dead", "expired": "expired"}
