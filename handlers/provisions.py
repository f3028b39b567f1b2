"""Deadlines, limits and consequences, each in a sentence or two with the values of the standard in force [decision 176]."""

from collections.abc import Callable, Mapping
from decimal import Decimal
from string import Formatter
from typing import TYPE_CHECKING

from bot import wording
from bot.chat import Reply
from bot.conversation import quoting, whom
from bot.conversation.router import Message, Router
from bot.domain.case import OBJECTION_WORKING_DAYS
from bot.domain.measures.duty_review import DutyReview
from bot.domain.measures.rectification import Rectification
from bot.domain.measures.study_hours import StudyHours
from bot.domain.rating import places_for
from bot.domain.rectification import SEVERITY_NAMES
from bot.domain.standard import Standard, values
from bot.domain.standard.parameters import in_words
from bot.language.intents import Intent, Slots
from bot.language.rulebook.provisions import Provision
from bot.language.rulebook.question import PROVISION
from bot.store.work import Work

if TYPE_CHECKING:
    from _typeshed import DataclassInstance

routes = Router()


@routes.on(Intent.QUERY_RULE, title="标准怎么规定", reads=True, about=PROVISION)
def provision(message: Message, work: Work) -> Reply:
    standard, asked = message.house.standard, Provision[message.slots["provision"]]
    if message.slots.get("may_quote") and (passage := quoting.quoted(message, work)):
        return passage
    told = _of_his_number(asked, message.slots, standard) + PROVISIONS[asked](standard)
    if not told:
        return Reply(f"{standard.year}年度标准里没有这项规定，请问{whom.office(message)}。")
    return Reply(f"{told}\n{wording.by_the_standard(standard.year)}")


def _of_his_number(asked: Provision, slots: Slots, standard: Standard) -> str:
    if asked in (Provision.BANDS, Provision.ROUNDING) and "score" in slots:
        return f"单看分数，{slots['score']}分是{standard.band(Decimal(slots['score'])).label}。"
    if asked is Provision.QUOTA and "so_many" in slots and standard.quota.base == "all_branches":
        return f"{slots['so_many']}个支部最多{places_for(standard, [None] * int(slots['so_many']))}个。"
    return ""


def _told(section: "DataclassInstance | None", *sentences: str) -> str:
    """Each with the section's fields in its braces; none of which the standard is silent."""
    if section is None:
        return ""
    told = ""
    for one in sentences:
        said = {name: in_words(section, name) for _, name, _, _ in Formatter().parse(one) if name}
        told += one.format_map(said) * all(said.values())
    return told


def _day(day: tuple[int, int]) -> str:
    return f"{day[0]}月{day[1]}日"


# ---------------------------------------------------------------------- the year's stars

_SANCTIONED = {
    "not_applied": "到期没有申报星级的：",
    "star_below": "低于{star}的：",
    "consecutive_years_below": "连续{years}低于{star}的：",
}


def _sanctions(standard: Standard, *triggers: str) -> str:
    return "\n".join(
        f"{_told(one, _SANCTIONED[one.trigger])}{wording.punctuated(one.label)}"
        + _told(
            one,
            "，期限{rectify_days}",
            "，{talk_within_working_days}内谈",
            "，约谈人是{talk_by}",
            "，跟踪{follow_up_days}",
            "。",
        )
        for one in standard.sanctions
        if one.trigger in triggers
    )


def _plaque(standard: Standard) -> str:
    return (
        "评上{star}{plaque_award}，保持住的{plaque_keep}，掉到{star}以下{plaque_remove}，以后再评上{plaque_restore}。"
        "星级比上年高、又超过历年最高的叫{promote}，没超过的叫{restore}；和上年一样叫{keep}，比上年低叫{demote}。"
    ).format(star=wording.star(standard.plaque_min_star), **standard.labels)


def _rewards(standard: Standard) -> str:
    rows = standard.incentives if isinstance(standard.incentives, list) else []
    return "".join(
        f"评上{values.stars(row.get('star'))}的：{wording.punctuated('；'.join(map(str, row['items'])))}。"
        for row in rows
        if isinstance(row, Mapping) and isinstance(row.get("items"), list)
    )


def _tie(standard: Standard) -> str:
    names = {
        "daily_score": "日常检查分",
        "overdue_items:asc": "逾期整改项数（少的在前）",
        **{f"aspect:{one.id}": f"{one.name}得分" for one in standard.aspects},
        **{f"indicator:{one.id}": f"{wording.short(one.name)}得分" for one in standard.indicators},
    }
    chain = wording.listed(names[one] for one in standard.quota.tie_break)
    return f"争名额时同分的，依次比：{chain}。" * bool(chain) + _told(
        standard.quota, "分不出先后的，{unresolved_tie}。"
    )


def _bands(standard: Standard) -> str:
    bands = wording.listed(
        f"{wording.star(one.star)}{wording.points(one.min)}" for one in standard.bands if one.min
    )
    return f"综合得分至少要：{bands}，再低是{standard.bands[-1].label}。还要看申报、名额和一票否决。"


def _weights(standard: Standard) -> str:
    if standard.scoring.combine != "weighted":
        return _told(standard.scoring, "综合得分是{combine}。")
    return _told(
        standard.scoring, "综合得分里，年度考评占{weight_annual}，日常检查占{weight_daily}。"
    ) + _daily(standard)


def _basics(standard: Standard) -> str:
    return "\n".join(
        f"一票否决“{veto.name}”："
        + wording.listed(wording.short(one.name) for one in standard.indicators if one.id in veto.indicators)
        + ("，哪一项扣了分，" if veto.condition == "full_marks" else "有这种情况的，")
        + f"最高评{wording.star(veto.cap_star)}。"
        + ("确有客观原因的，可以由机关党委会议决定豁免。" if veto.waiver_allowed else "不能豁免。")
        for veto in standard.vetoes
        if veto.enabled
    )


def _late_application(standard: Standard) -> str:
    rules = standard.applying
    late = (
        f"有理由的，截止后{rules.late_working_days}个工作日内还可以补报"
        if rules.late_allowed
        else "过期不再受理"
    )
    return f"申报{_day(rules.closes)}截止，{late}。{_sanctions(standard, 'not_applied')}"


# ---------------------------------------------------------------------- inspections and problems


def _daily(standard: Standard) -> str:
    return _told(standard.daily, "日常检查分每季度从{base}起，查出问题就扣，最低{floor}；全年取{aggregate}。")


def _daily_loss(standard: Standard) -> str:
    each = wording.listed(
        f"{SEVERITY_NAMES[one]}{wording.points(off)}" for one, off in standard.daily.deduction.items()
    )
    return f"检查问题从当季的日常检查分里扣，每项{each}。" + _told(
        standard.daily,
        "按期销号的返还{restored}；逾期每满一周加扣{overdue_extra}，最多加扣{overdue_extra_max}。",
    )


def _windows(standard: Standard) -> str:
    windows = sorted(standard.inspecting.windows.items())
    each = "；".join(f"{values.QUARTERS[one]}{_day(first)}至{_day(last)}" for one, (first, last) in windows)
    return f"每季度检查一次：{each}。"


def _deadlines(standard: Standard) -> str:
    rules = standard.rectifying
    each = wording.listed(f"{SEVERITY_NAMES[one]}{days}天" for one, days in rules.default_days.items())
    return f"整改期限：{each}，立行立改的{rules.immediate_working_days}个工作日。另定了期限的按定的算。"


def _escalation(standard: Standard) -> str:
    rules = standard.rectifying
    each = (
        f"逾期{days}天通知{wording.listed(values.PEOPLE[one] for one in told)}；"
        for days, told in rules.escalate
    )
    return f"整改{''.join(each)}逾期{rules.report_after_days}天列入通报。"


def _returns(standard: Standard) -> str:
    scored = standard.measure_of(Rectification)
    costs = (
        f"退回超过{scored.max_returns}次的，每项扣{wording.points(scored.deduct_over_returned)}。"
        if scored
        else ""
    )
    return _told(standard.rectifying, "验收退回超过{max_returns}，上报专职副书记。") + costs


def _reminding(standard: Standard) -> str:
    days = (f"{one}天" if one else "到期当天" for one in standard.rectifying.remind_before_days)
    return f"整改在到期前{wording.listed(days)}提醒。" * bool(standard.rectifying.remind_before_days)


# ---------------------------------------------------------------------- the branch and its meetings


def _review(standard: Standard) -> str:
    rules, scored = standard.reviewing, standard.measure_of(DutyReview)
    weights = rules.weights.get(scored.level, {}) if scored else {}
    whole = sum(weights.values())
    who = wording.listed(f"{values.PEOPLE[group]}占{weight / whole:.0%}" for group, weight in weights.items())
    grades = wording.listed(
        f"{values.GRADES[one]}{wording.points(worth)}" for one, worth in rules.grades.items()
    )
    return (
        f"支部书记述职评议：{who}。" * bool(who)
        + f"每票折合：{grades}。"
        + _told(
            rules, "有效票至少{min_ballots}。", "测评{anonymous_ballots}。", "述职人{own_vote_forbidden}。"
        )
    )


def _pro_rata(standard: Standard) -> str:
    scored = standard.measure_of(StudyHours)
    how = "按在支部的月数折算" if scored and scored.pro_rata_months else "不折算"
    return _told(
        scored,
        f"年中转入的，学时要求{how}。",
        "全年是：党员{member_hours}，支委{committee_hours}，书记{secretary_hours}。",
    )


def _elected(standard: Standard) -> str:
    majority = standard.meetings.pass_election
    if majority is None:
        return ""
    whose, share = (
        "应到" if majority.of == "due_voters" else "实到",
        values.share(majority.needed.share).replace("50%", "半数"),
    )
    return f"得赞成票{'超过' if majority.needed.strict else '达到'}{whose}会有选举权党员的{share}，才能当选。"


def _of(section: str, *sentences: str) -> Callable[[Standard], str]:
    return lambda standard: _told(getattr(standard, section), *sentences)


PROVISIONS: Mapping[Provision, Callable[[Standard], str]] = {
    Provision.LAGGARD: lambda standard: _sanctions(standard, "not_applied"),
    Provision.SUMMONS: lambda standard: _sanctions(standard, "star_below", "consecutive_years_below"),
    Provision.PLAQUE: _plaque,
    Provision.REWARDS: _rewards,
    Provision.TIE: _tie,
    Provision.QUOTA: _of(
        "quota", "{star}名额是{base}的{max_percent}，{rounding}。按综合得分排，超出名额的列为{overflow_to}。"
    ),
    Provision.ROUNDING: _of(
        "scoring", "每项得分{rounding}", "，保留{decimals}小数", "；评星时不再凑成整数。"
    ),
    Provision.CAPPED: lambda standard: (
        "申报几星，最高评几星：分数再高，评定也不高于申报。"
        if standard.award_is_capped
        else "评定按得分，不受申报的星级限制。"
    ),
    Provision.WEIGHTS: _weights,
    Provision.BANDS: _bands,
    Provision.OWN_SCORE: _of(
        "scoring", "自评分{self_score_counts}。", "和考评分相差{self_score_review_gap}以上的，要复核。"
    ),
    Provision.PAPERS: _of("applying", "申报星级要交：{required_materials}。"),
    Provision.LATE_APPLICATION: _late_application,
    Provision.NOTICE: _of("publishing", "星级公示{notice_working_days}，有意见可以向{objection_channel}提。"),
    Provision.WAIVER: _basics,
    Provision.BASICS: _basics,
    Provision.NOT_APPLICABLE: _of(
        "scoring", "不设支委会、不划党小组的支部，相应的指标不适用。不适用的指标{not_applicable}。"
    ),
    Provision.NEW_BRANCH: _of("scoring", "新成立的支部{new_branch}。"),
    Provision.ASPECTS: lambda standard: (
        f"各方面的分值：{wording.listed(one.name + wording.points(one.points) for one in standard.aspects)}。"
    ),
    Provision.SPOT_CHECK: _of(
        "drawing",
        "每月随机抽查{percent}的支部，至少{least}，全年{cover_all}。",
        "{announce_to_branch}。",
        "名单只有{reveal_to}知道。",
    ),
    Provision.INSPECTORS: _of(
        "inspecting", "季度检查每个支部派检查员{inspectors_per_branch}；检查员{own_branch_forbidden}。"
    ),
    Provision.WINDOWS: _windows,
    Provision.ISSUING: _of("inspecting", "检查后{issue_within_workdays}内下达问题清单。"),
    Provision.SIGNING: _of(
        "rectifying", "问题清单下达后，请在{acknowledge_working_days}内签收。不签，整改期限也照算。"
    ),
    Provision.REOPENING: _of("rectifying", "销号后{reopen_window_days}内可以回头看，反弹的重新整改。"),
    Provision.RETURNS: _returns,
    Provision.VERIFYING: _of(
        "rectifying",
        "整改提交后{verify_working_days}内验收。验收人{verifier_differs}，所在支部{verifier_from_elsewhere}。",
    ),
    Provision.OBJECTING: lambda standard: (
        f"对检查问题有异议，在下达后{OBJECTION_WORKING_DAYS}个工作日内提，如“2号有异议，当天有签到表”。"
        + _told(standard.daily, "对日常检查扣分的申诉期限是{appeal_working_days}。")
    ),
    Provision.ON_A_FREE_DAY: _of("rectifying", "整改期限的最后一天是休息日的，{due_on_non_workday}。"),
    Provision.ESCALATION: _escalation,
    Provision.REMINDING: _reminding,
    Provision.TERM: _of(
        "terms",
        "支部每届{branch_years}",
        "，机关党委每届{organ_committee_years}",
        "。延期换届须经批准，最多{extension_max_days}。",
        "届满前{remind_before_days}各提醒一次。",
    ),
    Provision.EXTENDING: _of(
        "rectifying",
        "整改延期最多{extension_max_times}、{extension_max_days}，{extension_before_due}，由专职副书记批。",
    ),
    Provision.DAILY_LOSS: _daily_loss,
    Provision.DAILY: _daily,
    Provision.ONCE: _of(
        "daily", "同一件事，在日常检查分里{same_fact_once}，在年度考评里也{same_fact_once}；两边分别计算。"
    ),
    Provision.DEADLINES: _deadlines,
    Provision.VACANCY: _of("terms", "书记、委员出现空缺，应在{vacancy_fill_days}内补选。"),
    Provision.REVIEW: _review,
    Provision.LOCK: _of(
        "meetings",
        "会议登记超过{lock_after_days}就锁定。之前说一声就能更正；之后须由书记说明原因，专职副书记批准。",
    ),
    Provision.LOGGING: _of(
        "meetings",
        "会后请在{log_within_working_days}内登记。",
        "晚了也照样算分；过了{late_after_days}才登记的标为补登，检查员看得到。",
    ),
    Provision.MERGED_HOURS: lambda _standard: "合并开的活动，学时只算一次。",
    Provision.ONLINE_HOURS: _of("study", "网络培训最多占全年学时要求的{online_share}，由书记或支委登记。"),
    Provision.TRAINING_HOURS: _of(
        "study",
        "培训半天算{half_day_hours}，全天算{full_day_hours}。",
        "按时长算的，{minutes_per_hour}是1学时。自学不计学时。",
    ),
    Provision.PRO_RATA: _pro_rata,
    Provision.HOLIDAYS: _of(
        "study", "周五遇上放假，那一次学习{holiday_rule}。", "调休上班的日子{makeup_weekend_is_study_day}。"
    ),
    Provision.ANOTHER_DAY: _of(
        "study", "周五学习挪到同一周其他工作日的，{move_within_week}次数。要改请说“学习日挪到周四”。"
    ),
    Provision.ELECTED: _elected,
}
