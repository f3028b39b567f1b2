"""attendance_rate: how many of those due came, over all records [scoring 11]."""

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from bot.domain.activity import EVENT_NAMES
from bot.domain.document import TomlTable
from bot.domain.facts import BranchYear, Session
from bot.domain.measures.kind import Kind, OfRecords
from bot.domain.measures.outcome import NOT_APPLICABLE, Loss, Outcome, month_day, percent, periods
from bot.domain.standard import Indicator, Standard, values
from bot.domain.standard.parameters import Rows, Words, named, parameter

_BANDS = Rows(
    key="min",
    title=lambda row: f"到会率{values.share(row.get('min'))}以上",
    noun="档次 ",
    brief=lambda row: f"（{values.POINTS.say(row.get('points'))}）",
    places={"points": Words("{row}得分", values.POINTS.say)},
)


def _read_bands(table: TomlTable, name: str) -> tuple[tuple[Decimal, Decimal], ...]:
    bands = tuple((band.number("min", most=1), band.number("points")) for band in table.tables(name))
    if list(bands) != sorted(bands, reverse=True) or len({least for least, _ in bands}) < len(bands):
        table.wrong(name, "各档应由高到低排列，不得重复")
    return bands


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceRate(OfRecords):
    """`bands` are least rates with their points, the best first."""

    bands: tuple[tuple[Decimal, Decimal], ...] = parameter(_read_bands, _BANDS)
    deduct_unexcused: Decimal = named("无故缺席每人次", values.OFF)
    deduct_unexcused_max: Decimal = named("无故缺席扣分上限", values.POINTS)
    count_makeup_as_present: bool = named("补学的", values.either("计为到会", "不计为到会"), default=True)

    def most(self, _standard: Standard) -> Decimal:
        return max((points for _, points in self.bands), default=Decimal(0))


def measure(facts: BranchYear, indicator: Indicator, given: AttendanceRate) -> Outcome:
    """Records that do not count are taken too: to keep a badly attended meeting out of the books must not pay."""
    points = Fraction(indicator.points)
    sessions = facts.of_year(*given.events)
    rate = attendance(sessions, with_made_up=given.count_makeup_as_present)
    if rate is None and not any(facts.required(month.first) for month in periods(facts.year, "month")):
        return NOT_APPLICABLE
    reached = [worth for least, worth in given.bands if rate is not None and rate >= least]
    band = Fraction(max(reached, default=0))
    unexcused = _unexcused(sessions)
    fine = min(Fraction(given.deduct_unexcused_max), Fraction(given.deduct_unexcused) * len(unexcused))
    losses = []
    if facts.year_over and band < points:
        losses.append(Loss(_low(rate), points - band))
    if fine:
        losses.append(Loss(f"无故缺席{len(unexcused)}人次", fine, _days(unexcused)))
    best = band if facts.year_over else points
    return Outcome(band - fine, best - fine, tuple(losses), done=facts.year_over)


def attendance(sessions: Sequence[Session], *, with_made_up: bool = True) -> Fraction | None:
    """Present and made up of all due; None when nobody was due."""
    due = sum(session.due for session in sessions)
    there = sum(session.present for session in sessions)
    if with_made_up:
        there += sum(min(len(session.made_up), session.due - session.present) for session in sessions)
    return Fraction(there, due) if due else None


def _unexcused(sessions: Sequence[Session]) -> list[Session]:
    """A record for each person absent without a reason, once per session: a merged session is one fact [meetings 9]."""
    found = {(session.sitting, account): session for session in sessions for account in session.absent}
    return list(found.values())


# ---------------------------------------------------------------------- the sentences


def _low(rate: Fraction | None) -> str:
    return "全年没有到会记录" if rate is None else f"平均到会率{percent(rate)}"


def _days(unexcused: Sequence[Session]) -> tuple[str, ...]:
    """When it was, never who it was."""
    return tuple(dict.fromkeys(f"{month_day(s.on)}{EVENT_NAMES[s.event]}" for s in unexcused))


ATTENDANCE_RATE = Kind("按到会率", AttendanceRate, measure)
