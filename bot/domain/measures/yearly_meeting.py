"""org_life and appraisal: one meeting in its window, with all its steps [scoring 9]."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from fractions import Fraction

from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.document import TomlTable
from bot.domain.facts import BranchYear, Session
from bot.domain.measures.kind import Kind, OfRecords
from bot.domain.measures.outcome import NOT_APPLICABLE, Advice, Loss, Outcome, month_day
from bot.domain.people import Person, Status
from bot.domain.standard import Indicator, Standard, values
from bot.domain.standard.parameters import Words, named, parameter
from bot.domain.standard.values import Day, Value

STEP_NAMES = {
    "pre_study": "会前学习", "talks": "谈心谈话", "opinions": "听取意见", "problems_and_criticism": "查摆批评",
    "rectification_list": "整改清单", "self_assessment": "自评", "peer_review": "互评", "ballot": "测评", "conclusion": "结论",
}  # fmt: skip
"""环节, as the ledger writes them."""


def _read_window(table: TomlTable, name: str) -> tuple[Day, Day]:
    days = table.table(name)
    return days.month_day("from"), days.month_day("to_next_year")


@dataclass(frozen=True, slots=True, kw_only=True)
class YearlyMeeting(OfRecords):
    """`window` is from a day of one year to a day of the next."""

    window: tuple[Day, Day] = parameter(
        _read_window,
        {
            "from": Words("召开时段开始", values.day),
            "to_next_year": Words("召开时段截止", values.DATE_NEXT_YEAR.say),
        },
    )
    cycle: str = named(
        "所属年度",
        values.choice({"opens_in_year": "召开时段开始的年度", "closes_in_year": "召开时段截止的年度"}),
    )
    pending_at_evaluation: str = named(
        "评定时召开时段未满的",
        values.choice({"full_if_scheduled": "已有安排的先按满分计", "hold_result": "暂不评定"}),
    )
    steps: tuple[str, ...] = named("应有的环节", Value(TomlTable.texts, values.each(values.code(STEP_NAMES))))
    deduct_per_missing_step: Decimal = named("每缺1个环节", values.OFF)


@dataclass(frozen=True, slots=True, kw_only=True)
class Appraisal(YearlyMeeting):
    excellent_max: Fraction = named("“优秀”比例上限", values.SHARE)
    excellent_base: str = named("“优秀”比例的基数", values.choice({"full_members": "正式党员"}))
    deduct_over_ratio: Decimal = named("“优秀”超比例", values.OFF)

    def most_excellent(self, members: Iterable[Person]) -> int:
        return int(sum(person.status is Status.FULL for person in members) * self.excellent_max)


def measure(facts: BranchYear, indicator: Indicator, given: YearlyMeeting) -> Outcome:
    first, last = window(given, facts.year)
    if facts.branch.founded_on is not None and facts.branch.founded_on > last:
        return NOT_APPLICABLE
    points = Fraction(indicator.points)
    inside = [s for s in facts.sessions if s.event in given.events and first <= s.on <= last]
    held = [s for s in inside if s.counts and s.on <= facts.as_of]
    planned = [s for s in inside if s.on > facts.as_of]
    if held:
        losses = min((_losses(facts, given, s) for s in held), key=_sum)
        value = points - _sum(losses)
        return Outcome(value, value, losses, done=True)
    name = "、".join(EVENT_NAMES[event] for event in given.events)
    if facts.over(last):
        return Outcome(Fraction(0), Fraction(0), (Loss(_not_held(name, first, last), points),), done=True)
    scheduled = given.pending_at_evaluation == "full_if_scheduled" and facts.year_over and bool(planned)
    steps = (Advice(f"召开{name}", points, last),) if facts.as_of >= first else ()
    return Outcome(points if scheduled else Fraction(0), points, steps=steps)


def window(given: YearlyMeeting, year: int) -> tuple[date, date]:
    """The days within which the meeting belongs to the year, both included."""
    opens = year - (given.cycle == "closes_in_year")
    first, last = given.window
    return date(opens, *first), date(opens + 1, *last)


def rule_of(standard: Standard, event: Event | None) -> YearlyMeeting | None:
    measures = (one.measure for one in standard.indicators)
    return next((one for one in measures if isinstance(one, YearlyMeeting) and event in one.events), None)


def span(standard: Standard, year: int) -> tuple[date, date]:
    """The days from which a year's score takes its records: the year, its windows, and the grace after its end."""
    windows = [
        window(one.measure, year) for one in standard.indicators if isinstance(one.measure, YearlyMeeting)
    ]
    grace = timedelta(days=standard.meetings.month_grace_days)
    first = min([date(year, 1, 1), *(opens for opens, _ in windows)])
    return first, max([date(year, 12, 31) + grace, *(closes for _, closes in windows)])


def _losses(facts: BranchYear, given: YearlyMeeting, session: Session) -> tuple[Loss, ...]:
    """What this meeting lacks."""
    activity, name = session.activity, EVENT_NAMES[session.event]
    each = Fraction(given.deduct_per_missing_step)
    missing = [step for step in given.steps if step not in activity.steps]
    losses = [Loss(f"{name}缺“{STEP_NAMES.get(step, step)}”环节", each) for step in missing]
    if isinstance(given, Appraisal) and activity.excellent is not None:
        most = given.most_excellent(facts.roster.members(facts.branch.name, session.on))
        if activity.excellent > most:
            losses.append(Loss(_too_many(activity.excellent, most), Fraction(given.deduct_over_ratio)))
    return tuple(losses)


def _sum(losses: tuple[Loss, ...]) -> Fraction:
    return sum((loss.points for loss in losses), Fraction(0))


def _not_held(name: str, first: date, last: date) -> str:
    return f"{month_day(first)}至次年{month_day(last)}未召开{name}"


def _too_many(excellent: int, most: int) -> str:
    return f"评为“优秀”{excellent}人，最多{most}人"


ORG_LIFE = Kind("按组织生活会召开情况", YearlyMeeting, measure)
APPRAISAL = Kind("按民主评议开展情况", Appraisal, measure)
