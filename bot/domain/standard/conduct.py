"""The sections of a standard that say how things are done: meetings, study, rectification, inspections, reviews, terms.

Each is a record of its parameters in the order of the file.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import partial
from typing import TypeVar

from bot.domain.activity import Event
from bot.domain.document import TomlTable
from bot.domain.people import Role
from bot.domain.quorum import Majority, Quorum
from bot.domain.rectification import SEVERITY_NAMES, Severity
from bot.domain.standard import values
from bot.domain.standard.parameters import Rows, Words, named, noted, parameter, read
from bot.domain.standard.values import Day, Value

T = TypeVar("T")

CREDITED = (Event.FRIDAY_STUDY, Event.PARTY_LECTURE, Event.THEME_DAY)
"""What earns study hours where a standard does not say [workbooks 5]."""

SECRETARY = "secretary"
"""Whoever leads the branch concerned, among those a sanction or a late problem is told to."""


def _quorum(label: str) -> Quorum | None:
    words = {
        "present_over_due": Words(f"{label}到会比例", values.share),
        "strict": Words(f"{label}到会恰为规定比例", values.either("不算达到", "算达到").say),
    }
    return parameter(partial(_read_quorum, share="present_over_due"), words, default=None)


def _majority(label: str) -> Majority | None:
    words = {
        "yes_over": Words(f"{label}赞成比例的基数", values.code(_VOTERS)),
        "share": Words(f"{label}赞成比例", values.share),
        "strict": Words(f"{label}赞成恰为规定比例", values.either("不算通过", "算通过").say),
    }
    return parameter(_read_majority, words, default=None)


_VOTERS = {"due_voters": "应到会有表决权的党员", "present_voters": "实到会有表决权的党员"}


def _read_quorum(table: TomlTable, name: str, share: str) -> Quorum:
    given = table.table(name)
    return Quorum(given.share(share), given.flag("strict"))


def _read_majority(table: TomlTable, name: str) -> Majority:
    return Majority(table.table(name).one_of("yes_over", tuple(_VOTERS)), _read_quorum(table, name, "share"))


def _together(kinds: object) -> str:
    return "和".join(sorted(values.EVENTS.say(kinds)))


def _read_merged(table: TomlTable, name: str) -> frozenset[frozenset[Event]]:
    return frozenset(frozenset(map(Event, pair)) for pair in table.pairs(name, list(Event)))


@dataclass(frozen=True, slots=True, kw_only=True)
class Meetings:
    log_within_working_days: object = noted("会议登记期限", values.WORKING_DAYS)
    late_after_days: int = named("会议登记算作补登的界限", values.DAYS)
    lock_after_days: int = named("会议记录锁定期限", values.DAYS)
    month_grace_days: int = named("每月的会议顺延到下月的天数", values.DAYS.within(most=27))
    min_attendance: Fraction = named("会议计次的最低到会比例", values.SHARE, key="min_attendance_to_count")
    due_excludes: object = noted("会议应到不计入的党员", values.choices(values.NOT_DUE))
    quorum_assembly_vote: Quorum | None = _quorum("党员大会表决")
    quorum_admission_vote: Quorum | None = _quorum("接收预备党员、转正表决")
    quorum_election: Quorum | None = _quorum("选举")
    quorum_committee: Quorum | None = _quorum("支委会")
    pass_assembly: Majority | None = _majority("党员大会表决")
    pass_election: Majority | None = _majority("选举")
    merged: frozenset[frozenset[Event]] = named(
        "可以合并召开的活动", Value(_read_merged, values.each(_together)), key="merged_sessions_allowed"
    )
    merged_hours_counted_once: object = noted("合并召开的活动学时", values.either("只计一次", "分别计算"))

    @property
    def quorums(self) -> Mapping[str, Quorum]:
        """By what is decided, where the standard states one."""
        stated = {
            "assembly_vote": self.quorum_assembly_vote,
            "admission_vote": self.quorum_admission_vote,
            "election": self.quorum_election,
            "committee": self.quorum_committee,
        }
        return {decision: quorum for decision, quorum in stated.items() if quorum is not None}

    @property
    def majorities(self) -> Mapping[str, Majority]:
        stated = {"assembly": self.pass_assembly, "election": self.pass_election}
        return {decision: majority for decision, majority in stated.items() if majority is not None}


@dataclass(frozen=True, slots=True, kw_only=True)
class Study:
    session_hours: Decimal = named("周五学习每次的学时", values.HOURS, key="friday_session_hours")
    minutes_per_hour: int = named(
        "1学时的折合时间", values.count("分钟").within(least=1), key="minutes_per_credit_hour"
    )
    credit_step: Decimal = named("学时最小单位", values.positive(values.HOURS))
    half_day_hours: object = noted("半天学习的学时", values.HOURS)
    full_day_hours: object = noted("全天学习的学时", values.HOURS)
    member_hours_per_year: object = noted("学习规定的党员全年学时", values.HOURS)
    secretary_hours_per_year: object = noted("学习规定的书记全年学时", values.HOURS)
    committee_hours_per_year: object = noted("学习规定的支委全年学时", values.HOURS)
    online_share: Fraction = named("网络学习学时占比上限", values.SHARE, key="online_hours_max_share")
    holiday_rule: str = named(
        "遇放假的周五学习",
        values.choice(
            {"skip": "不组织", "previous_workday": "提前到上一个工作日", "next_workday": "顺延到下一个工作日"}
        ),
    )
    makeup_weekend_is_study_day: object = noted("调休上班日", values.either("作为学习日", "不作为学习日"))
    move_within_week: bool = named(
        "周五学习挪到同一周其他工作日", values.either("计入", "不计入"), key="move_within_same_week"
    )
    makeup_within_days: int = named("补学期限", values.DAYS)
    credited: tuple[Event, ...] = named(
        "计学时的活动", values.EVENTS, key="credited_events", default=CREDITED
    )


def by_severity(sort: Value[T], label: str, *, key: str = "") -> Mapping[Severity, T]:
    """A value for each severity; the label names it in braces."""

    def read_each(table: TomlTable, name: str) -> Mapping[Severity, T]:
        return {severity: sort.read(table.table(name), severity.value) for severity in Severity}

    words = {code.value: Words(label.format(name), sort.say) for code, name in SEVERITY_NAMES.items()}
    return parameter(read_each, words, key=key)


_LADDER = Rows(
    key="days",
    title=lambda row: f"逾期{values.DAYS.say(row.get('days'))}",
    noun="通知档次 ",
    places={"to": Words("整改{row}通知的对象", values.choices(values.PEOPLE).say)},
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Rectifying:
    """How long a problem may take, and how its deadline is counted."""

    default_days: Mapping[Severity, int] = by_severity(values.DAYS.within(least=1), "{}问题整改期限")
    immediate_working_days: int = named("立行立改期限", values.WORKING_DAYS)
    extension_max_times: int = named("整改延期次数上限", values.TIMES)
    extension_max_days: int = named("整改延期天数上限", values.DAYS)
    extension_before_due: bool = named(
        "整改延期", values.either("只能在到期前申请", "到期后也可申请"), key="extension_before_due_only"
    )
    extension_approver: object = noted("整改延期批准人", values.choice(values.PEOPLE))
    acknowledge_working_days: int = named("问题清单签收期限", values.WORKING_DAYS)
    verify_working_days: int = named("整改验收期限", values.WORKING_DAYS)
    max_returns: int = named(
        "整改退回不上报专职副书记的次数", values.TIMES, key="max_returns_before_escalation"
    )
    verifier_differs: bool = named(
        "整改验收人", values.either("不得是提交人", "可以是提交人"), key="verifier_must_differ_from_submitter"
    )
    verifier_from_elsewhere: bool = named(
        "整改验收人所在支部", values.either("须为其他支部", "不限"), key="verifier_from_other_branch"
    )
    reopen_window_days: int = named("整改“回头看”期限", values.DAYS)
    due_on_non_workday: str = named(
        "整改期限最后一日为休息日的",
        values.choice({"next_workday": "顺延到下一个工作日", "same_day": "不顺延"}),
    )
    remind_before_days: tuple[int, ...] = named("整改到期前提醒的天数", values.SOME_DAYS)
    escalate: tuple[tuple[int, tuple[str, ...]], ...] = parameter(
        lambda table, name: tuple(
            (row.whole("days", least=1), row.texts("to", (SECRETARY, *Role))) for row in table.tables(name)
        ),
        _LADDER,
        key="escalate_after_days",
    )  # days overdue → who is told: SECRETARY or codes of roles
    report_after_days: int = named("整改列入通报的逾期天数", values.DAYS.within(least=1))

    @property
    def moved_to_workday(self) -> bool:
        """Whether a deadline on a free day is the next working day."""
        return self.due_on_non_workday == "next_workday"


def _read_windows(table: TomlTable, name: str) -> Mapping[int, tuple[Day, Day]]:
    windows = {
        row.whole("q", least=1, most=4): (row.month_day("from"), row.month_day("to"))
        for row in table.tables(name)
    }
    if set(windows) != {1, 2, 3, 4}:
        table.wrong(name, "应有一至四季度各一个时段")
        windows |= {quarter: ((1, 1), (12, 31)) for quarter in range(1, 5) if quarter not in windows}
    return windows


@dataclass(frozen=True, slots=True)
class Inspecting:
    """When each quarter is inspected, by how many, and how soon the issue list follows."""

    windows: Mapping[int, tuple[Day, Day]] = parameter(
        _read_windows,
        Rows(
            key="q",
            title=lambda row: values.QUARTERS[row["q"]],
            noun="考核时段 ",
            places={"from": Words("{row}考核开始", values.day), "to": Words("{row}考核截止", values.day)},
        ),
        key="quarter_windows",
    )
    inspectors_per_branch: int = named("季度考核每个支部的检查员", values.count("人").within(least=1))
    own_branch_forbidden: bool = named(
        "检查员", values.either("不得检查本人所在支部", "可以检查本人所在支部")
    )
    issue_within_workdays: int = named(
        "季度考核下达问题清单的期限", values.WORKING_DAYS, key="issue_list_within_working_days"
    )

    def window(self, year: int, quarter: int) -> tuple[date, date]:
        first, last = self.windows[quarter]
        return date(year, *first), date(year, *last)


@dataclass(frozen=True, slots=True)
class Drawing:
    """How many branches a month's spot check takes, and whether all are to be seen within a year."""

    percent: int = named("每月抽查比例", values.count("%").within(most=100), key="per_month_percent")
    least: int = named("每月至少抽查支部", values.count("个"), key="per_month_min")
    cover_all: bool = named(
        "抽查全年", values.either("覆盖全部支部", "不要求覆盖全部支部"), key="cover_all_within_year"
    )
    draw: object = noted("抽查抽取办法", values.choice({"sha256_rank": "按可复核的随机数排序"}))
    publish_nonce: object = noted("抽查随机数公布时间", values.choice({"after_visit": "检查以后"}))
    announce_to_branch: object = noted("抽查", values.either("事先通知支部", "不事先通知支部"))
    reveal_to: object = noted("抽查名单的知悉人", values.choices(values.PEOPLE))


def read_drawing(section: TomlTable) -> Drawing:
    """The program knows one way to draw, and no other may be promised."""
    section.one_of("draw", ("sha256_rank",))
    section.one_of("publish_nonce", ("after_visit",))
    return read(Drawing, section)


_WEIGHTS = Rows(
    key="group",
    title=lambda row: values.code(values.PEOPLE)(row.get("group")),
    noun="评议主体 ",
    brief=lambda row: f"（权重{values.written(row.get('weight'))}）",
    places={"weight": Words("{row}评议权重")},
)
_LEVELS = Rows(
    title=lambda row: f"述职评议 {row.get('id')} {values.code(values.PEOPLE)(row.get('reporter'))}述职",
    heads=True,
    places={"reporter": Words("述职人", values.code(values.PEOPLE)), "reviewed_by": _WEIGHTS},
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Reviewing:
    """述职评议: what a ballot is worth, and how much each group weighs (in the standard's own measure)."""

    grades: Mapping[str, Decimal] = parameter(
        lambda table, name: {grade: table.table(name).number(grade) for grade in values.GRADES},
        {grade: Words(f"述职评议“{name}”折合", values.POINTS.say) for grade, name in values.GRADES.items()},
    )
    anonymous_ballots: object = noted("述职评议测评", values.either("无记名", "记名"))
    min_ballots: int = named("述职评议有效测评票最少", values.count("张"))
    weights: Mapping[str, Mapping[str, Decimal]] = parameter(
        lambda table, name: {
            level.text("id"): {
                group.one_of("group", values.REVIEW_GROUPS): group.positive("weight")
                for group in level.tables("reviewed_by")
            }
            for level in table.tables(name)
        },
        _LEVELS,
        key="levels",
    )  # by level (L1, L2, L3) and group
    own_vote_forbidden: object = noted("述职人", values.either("不得评议本人", "可以评议本人"))
    window: tuple[Day, Day] = parameter(
        lambda table, name: (table.table(name).month_day("from"), table.table(name).month_day("to")),
        {"from": Words("述职评议开始", values.day), "to": Words("述职评议截止", values.DATE_NEXT_YEAR.say)},
    )

    @property
    def closes(self) -> Day:
        """A day of the following year."""
        return self.window[1]


@dataclass(frozen=True, slots=True, kw_only=True)
class Terms:
    branch_years: int = named("支部任期", values.YEARS.within(least=1))
    organ_committee_years: object = noted("机关党委任期", values.YEARS)
    remind_before_days: tuple[int, ...] = named("任期届满前提醒的天数", values.SOME_DAYS)
    first_reminder_is_formal_notice: object = noted(
        "任期届满首次提醒", values.either("为正式通知", "不作为正式通知")
    )
    extension_max_days: int = named("延期换届天数上限", values.DAYS)
    vacancy_fill_days: int = named("职务空缺补选期限", values.DAYS)
