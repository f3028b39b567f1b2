"""The sections of a standard that say how points become stars: sums, daily checks, quota, application, what follows.

Each is a record of its parameters in the order of the file; what they need of each other is checked where they are read.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from bot.domain.document import TomlTable
from bot.domain.people import Role
from bot.domain.rectification import Severity
from bot.domain.standard import values
from bot.domain.standard.conduct import SECRETARY, by_severity
from bot.domain.standard.parameters import named, noted, prose, read
from bot.domain.standard.values import Day, Value

LATE_WORKING_DAYS = 5
"""How long after the closing day an application with a reason is taken where a standard does not say [workbooks 5]."""

STANDINGS = {"laggard": "后进党支部", "talk_required": "应约谈", "adjust_proposed": "提请调整"}
MATERIALS = {"self_score": "自评分", "self_report": "自评报告", "evidence_index": "佐证材料目录"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Scoring:
    """How indicators and daily checks become one number; weights in percent."""

    rounding: str = named("得分取整办法", values.choice({"half_up": "四舍五入"}))
    decimals: object = noted("得分保留小数", values.count("位"))
    not_applicable: str = named("不适用的指标", values.choice(values.NOT_APPLICABLE))
    combine: str = named(
        "总分合成办法",
        values.choice({"weighted": "年度考评和日常检查加权", "deduct": "年度考评减去日常检查扣分"}),
    )
    weight_annual: Decimal = named("年度考评权重", values.PERCENT)
    weight_daily: Decimal = named("日常检查权重", values.PERCENT)
    self_score_counts: object = noted("自评分", values.either("计入总分", "只作参考"))
    self_score_review_gap: object = noted("须复核的自评分与考评分差距", values.POINTS)
    provisional_until_published: object = noted("公布以前的得分", values.either("过程数据", "正式得分"))
    new_branch: object = noted(
        "新成立的支部", values.choice({"periods_after_established": "只考核成立以后的时段"})
    )


def read_scoring(section: TomlTable) -> Scoring:
    scoring = read(Scoring, section)
    whole_weight = scoring.weight_annual + scoring.weight_daily
    if whole_weight != 100:
        section.wrong("weight_annual、weight_daily", f"合计应为100，实际是{whole_weight}")
    return scoring


@dataclass(frozen=True, slots=True, kw_only=True)
class Daily:
    """日常检查分: what a quarter begins with, and what each confirmed finding takes off."""

    base: Decimal = named("日常检查分每季度起始分", values.positive(values.POINTS))
    floor: Decimal = named("日常检查分最低分", values.POINTS)
    aggregate: str = named("日常检查分全年合成办法", values.choice({"mean_of_quarters": "各季度平均"}))
    deduction: Mapping[Severity, Decimal] = by_severity(
        values.OFF, "日常检查{}问题每项", key="severity_deduction"
    )
    restored: Fraction = named(
        "日常检查问题按期销号返还扣分的比例", values.SHARE, key="restore_if_closed_on_time"
    )
    overdue_extra: Decimal = named("日常检查问题每逾期满1周加扣分值", values.POINTS)
    overdue_extra_max: Decimal = named("日常检查问题逾期加扣上限", values.POINTS)
    same_fact_once: object = noted("同一事实在同一类得分中", values.either("只扣一次", "可以重复扣分"))
    appeal_working_days: object = noted("日常检查扣分申诉期限", values.WORKING_DAYS)


def _ties(chain: object) -> str:
    return "、".join(map(_tie, chain)) if isinstance(chain, list) else values.written(chain)


def _tie(value: object) -> str:
    """What decides between equals. Aspects by their letter: renaming one is told elsewhere."""
    kind, _, what = str(value).partition(":")
    if kind in ("aspect", "indicator"):
        return f"{what}{'方面' if kind == 'aspect' else ''}得分"
    return values.code({"daily_score": "日常检查分", "overdue_items:asc": "逾期整改项数（少的在前）"})(value)


@dataclass(frozen=True, slots=True, kw_only=True)
class Quota:
    """No more than so many of the best; `tie_break` decides between equals in its order."""

    star: int = named("名额限定的星级", values.STARS)
    max_percent: Decimal = named("{star}名额", values.PERCENT.within(most=100))
    base: str = named(
        "{star}名额的基数",
        values.choice(
            {"all_branches": "全部支部", "applicants": "申报的支部", "five_star_applicants": "申报五星的支部"}
        ),
    )
    rounding: str = named("{star}名额取整办法", values.choice({"floor": "舍去小数"}))
    min_places: int = named("{star}名额最少", values.count("个"))
    overflow_to: int = named("超出{star}名额的支部评定的星级", values.STARS)
    tie_break: tuple[str, ...] = named("{star}名额同分时依次比较的内容", Value(TomlTable.texts, _ties))
    unresolved_tie: str = named(
        "{star}名额仍然同分时", values.choice({"committee_decides": "机关党委决定", "all_below": "均不列入"})
    )
    source: object = noted(prose("名额规定的依据"))

    @property
    def committee_decides(self) -> bool:
        """Whether a tie that stays is left to the committee; otherwise nobody of it is in."""
        return self.unresolved_tie == "committee_decides"


def read_quota(
    section: TomlTable, *, highest: int, aspects: Sequence[str], indicators: Collection[str]
) -> Quota:
    """A possible quota, and tie-breaks that name what there is."""
    known = [*(f"aspect:{id_}" for id_ in aspects), *(f"indicator:{id_}" for id_ in indicators)]
    quota = read(
        Quota,
        section,
        star=section.whole("star", most=highest),
        overflow_to=section.whole("overflow_to", most=highest),
        tie_break=section.texts("tie_break", ["daily_score", "overdue_items:asc", *known]),
    )
    if quota.overflow_to >= quota.star > 0:
        section.wrong("overflow_to", f"应低于{quota.star}星")
    return quota


@dataclass(frozen=True, slots=True, kw_only=True)
class Applying:
    """When branches apply for stars, and how long a late one with a reason is taken."""

    opens: Day = named("申报开始", values.DATE)
    closes: Day = named("申报截止", values.DATE)
    required_materials: object = noted("申报材料", values.choices(MATERIALS))
    late_allowed: bool = named(
        "有理由的逾期申报", values.either("可以受理", "不予受理"), key="late_allowed_with_reason"
    )
    late_working_days: int = named("有理由的逾期申报期限", values.WORKING_DAYS, default=LATE_WORKING_DAYS)
    not_applied_status: object = noted("对未申报支部的认定", values.choice(STANDINGS))


def read_applying(section: TomlTable) -> Applying:
    before = len(section.faults)
    applying = read(Applying, section)
    if applying.closes < applying.opens and len(section.faults) == before:
        section.wrong("closes", "不得早于 opens")
    return applying


@dataclass(frozen=True, slots=True, kw_only=True)
class Publishing:
    notice_working_days: int = named("公示期", values.WORKING_DAYS)
    objection_channel: str = named("公示异议受理部门", values.TEXT)
    decided_by: object = noted("评定决定机构", values.choice({"organ_committee_meeting": "机关党委会议"}))


TRIGGERS = {
    "not_applied": "未申报",
    "star_below": "低于规定星级",
    "consecutive_years_below": "连续低于规定星级",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Sanction:
    """What follows from a bad result: its trigger, its words, the days for what has to follow, and who is told."""

    id: str = named("编号", values.TEXT)
    trigger: str = named("情形", values.choice(TRIGGERS))
    star: int = named("规定星级", values.STARS)
    years: object = noted("连续年数", values.YEARS)
    status: object = noted("认定", values.choice(STANDINGS))
    label: str = named("处理办法", values.TEXT)
    rectify_days: int | None = named("整改期限", values.DAYS.within(least=1), default=None)
    talk_within_working_days: int | None = named(
        "约谈期限", values.WORKING_DAYS.within(least=1), default=None
    )
    talk_by: object = noted("约谈人", values.choices(values.PEOPLE))
    follow_up_days: int | None = named("跟踪期限", values.DAYS.within(least=1), default=None)
    notify: tuple[str, ...] = named("通知对象", values.choices(values.PEOPLE, SECRETARY, *Role), default=())
    source: object = noted(prose("依据"))


def read_sanction(row: TomlTable, *, highest: int) -> Sanction:
    trigger = row.one_of("trigger", tuple(TRIGGERS))
    if trigger == "consecutive_years_below" and row.whole("years", least=1) != 2:
        row.wrong("years", "只能为2：系统只知道上一年的星级")
    return read(Sanction, row, star=row.whole("star", most=highest) if trigger != "not_applied" else 0)


TRANSITIONS = {
    "promote": "升星", "restore": "复星", "keep": "保星", "demote": "降星", "first_rating": "首次定星",
    "plaque_award": "授牌", "plaque_restore": "复牌", "plaque_keep": "保牌", "plaque_remove": "摘牌",
}  # fmt: skip


def read_labels(section: TomlTable) -> dict[str, str]:
    """What transitions and plaques are called: promote 升星, plaque_award 授牌, …"""
    labels = section.table("labels")
    return {name: labels.text(name) for name in TRANSITIONS}
