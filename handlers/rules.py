"""What the rules say: from the standard in force, else quoted from the handbook and the unit's own rules, never from memory."""

from bot import wording
from bot.chat import Reply
from bot.conversation import quoting, whom
from bot.conversation.in_doubt import NOT_SURE
from bot.conversation.router import Message, Router
from bot.domain.activity import Event, due_people
from bot.domain.measures.checklist import Checklist
from bot.domain.measures.outcome import ZERO
from bot.domain.measures.yearly_meeting import YearlyMeeting
from bot.domain.people import Status
from bot.domain.quorum import Majority, Quorum
from bot.domain.standard import Indicator, Standard
from bot.language.handbook.rule_questions import OfStudy
from bot.language.intents import Intent
from bot.language.rulebook.question import RULE_OF
from bot.store.work import Work

routes = Router()

_DECISIONS = {
    "election": "选举",
    "admission_vote": "接收预备党员、转正",
    "committee": "支委会",
    "assembly_vote": "党员大会表决",
}
"""What a standard states a quorum for, and what it is called."""


@routes.on(
    Intent.QUERY_RULE,
    title="规定",
    examples=("党小组会多久开一次", "今天表决，应到16到了8个行不行"),
    reads=True,
)
def rule(message: Message, work: Work) -> Reply:
    standard = message.house.standard
    asked = message.particulars.of_the_rules(str(message.slots.get("topic", "")), standard)
    if asked.of_a_groups_quorum:
        return Reply(
            f"党小组会最少要到几个人，标准里没有规定；到的人少，影响的是到会率。\n{wording.by_the_standard(standard.year)}"
        )
    in_force = _quorum(message, asked.decision) or _study(standard, asked.study)
    quoted = None if in_force or asked.of_points else quoting.quoted(message, work, asked.topic)
    if quoted is not None and not _is_of_something_else(quoted, message, asked.indicator):
        return quoted
    if not in_force and asked.of_long_leave:
        return Reply(
            f"时间长的假，说一次起止日期就行，如“1月5日到2月26日请假”。别的手续请问{whom.to_ask(message)}。"
        )
    told = in_force or _indicator(standard, asked.indicator)
    if not told:
        return Reply(_not_known(message), aside="这个我不知道，联系人已私信给您。")
    return Reply(f"{told}\n{wording.by_the_standard(standard.year)}")


@routes.on(Intent.QUERY_RULE, title="这一项怎么规定", reads=True, about=RULE_OF)
def rule_of(message: Message, work: Work) -> Reply:
    """Of one indicator, or of an aspect [decision 176]."""
    standard, slots = message.house.standard, message.slots
    indicator = standard.indicator(slots.get("indicator", ""))
    quoted = quoting.quoted(message, work) if slots.get("may_quote") else None
    if quoted is not None and not _is_of_something_else(quoted, message, slots["indicator"]):
        return quoted
    if indicator is None:
        lines = [_aspect(standard, slots["aspect"])]
    else:
        lines = [
            NOT_SURE if slots.get("in_doubt") else "",
            _indicator(standard, indicator.id),
            _for_the_stars(standard, indicator) if slots.get("of_stars") else "",
            f"要看的材料：{wording.listed(indicator.evidence)}。"
            if slots.get("of_proof") and indicator.evidence
            else "",
        ]
    return Reply("\n".join(filter(None, [*lines, wording.by_the_standard(standard.year)])))


def _is_of_something_else(quoted: Reply, message: Message, id_: str | None) -> bool:
    """He names an indicator, and the passage does not: the standard answers him better."""
    indicator = message.house.standard.indicator(id_ or "")
    name = wording.short(indicator.name) if indicator is not None and indicator.requirement else ""
    return bool(name) and quoted.card is None and message.particulars.names(name) and name not in quoted.text


def _not_known(message: Message) -> str:
    return f"这个我不知道，手册和制度里没有找到。可以问{whom.to_ask(message)}。"


# ---------------------------------------------------------------------- how many must be there


def _quorum(message: Message, code: str) -> str:
    """Whether a meeting may decide, with the numbers said; without them, how many the branch needs today."""
    quorum = message.house.standard.meetings.quorums.get(code)
    if quorum is None:
        return ""
    due, present = message.slots.get("due"), message.slots.get("present")
    people = (
        due_people(message.roster, Event.COMMITTEE_MEETING, message.sender.branch, message.today)
        if code == "committee"
        else message.roster.voters(message.sender.branch, message.today)
    )
    expected = len(people)
    whole = due if isinstance(due, int) else expected
    needed = quorum.least(whole)
    who = "委员" if code == "committee" else "应到会有表决权的党员"
    head = f"{_DECISIONS[code]}：{_share(quorum, who)}到会方可进行。"
    passing = _passing(message.house.standard, code, whole, present)
    if not isinstance(present, int):
        basis = f"应到{whole}人" if isinstance(due, int) else f"本支部现有{whole}人"
        his = "您是预备党员，可以参加，没有表决权，不在其中。" * (
            message.sender.status is Status.PROBATIONARY
        )
        return f"{head}{basis}，至少到{needed}人。{passing}{his}"
    met = quorum.is_met(whole, present)
    verdict = f"应到{whole}人，至少到{needed}人，实到{present}人，{'符合' if met else '不够'}。"
    edge = "恰为半数，表决是否有效请向机关党委确认。" if met and quorum.is_exact(whole, present) else ""
    return f"{head}{verdict}{edge}{passing if met else ''}"


def _share(quorum: Quorum, who: str) -> str:
    share = quorum.share
    if share.numerator * 2 == share.denominator:
        return f"须超过半数的{who}" if quorum.strict else f"须有半数以上的{who}"
    part = f"{_numeral(share.denominator)}分之{_numeral(share.numerator)}"
    return f"须超过{part}的{who}" if quorum.strict else f"须有不少于{part}的{who}"


def _numeral(value: int) -> str:
    return wording.ordinal(value).removeprefix("第")


def _passing(standard: Standard, code: str, due: int, present: int | None) -> str:
    majority: Majority | None = standard.meetings.majorities.get(
        "election" if code == "election" else "assembly"
    )
    if majority is None or code == "committee":
        return ""
    base = due if majority.of == "due_voters" else present
    whose = "应到会有表决权党员" if majority.of == "due_voters" else "实到会有选举权党员"
    if not isinstance(base, int):
        return f"赞成票须超过{whose}的半数。"
    least = majority.needed.least(base)
    too_few = f"现到会{present}人，不可能通过。" if isinstance(present, int) and present < least else ""
    return f"赞成票须超过{whose}的半数，即至少{least}票。{too_few}"


# ---------------------------------------------------------------------- study


def _study(standard: Standard, asked: OfStudy | None) -> str:
    study = standard.study
    if asked is OfStudy.HOURS:
        return (
            f"学时按支部登记的时长算：{study.minutes_per_hour}分钟1学时，不满{wording.number(study.credit_step)}学时的不计；"
            f"没登记时长的，一次算{wording.number(study.session_hours)}学时。按期补学的一样计。"
        )
    if asked is OfStudy.MAKE_UP:
        return f"请假或缺席的，应在活动之后{study.makeup_within_days}天内补学；按期补学的计入参学率，超过的只保留记录。"
    if asked is OfStudy.COST_OF_LEAVE:
        return wording.cost_of_leave(standard)
    return ""


# ---------------------------------------------------------------------- the indicator's own words


def _indicator(standard: Standard, id_: str | None) -> str:
    """What the standard requires of the subject, and how points are taken off."""
    indicator = standard.indicator(id_) if id_ is not None else None
    if indicator is None or not indicator.requirement:
        return ""
    return _in_words(indicator) + _beside_its_words(standard, indicator)


def _beside_its_words(standard: Standard, indicator: Indicator) -> str:
    """What they only refer to."""
    measure = indicator.measure
    if isinstance(measure, YearlyMeeting):
        (month, day), (last_month, last_day) = measure.window
        return f"在{month}月{day}日至次年{last_month}月{last_day}日之间开。"
    if isinstance(measure, Checklist) and measure.items_from:
        return f"各项是：{wording.listed(one.name for one in standard.room)}。"
    return ""


def _for_the_stars(standard: Standard, indicator: Indicator) -> str:
    vetoes = [one for one in standard.vetoes if one.enabled and indicator.id in one.indicators]
    if not vetoes:
        return "这一项不属于一票否决，只影响得分。"
    return "".join(
        f"这一项关系一票否决（{one.name}）：做不到的，最高评{wording.star(one.cap_star)}。" for one in vetoes
    )


def _aspect(standard: Standard, id_: str) -> str:
    its = [one for one in standard.indicators if one.aspect == id_]
    each = wording.listed(wording.short(one.name) + wording.points(one.points) for one in its)
    return f"{standard.aspect_name(id_)}共{wording.points(sum((one.points for one in its), ZERO))}：{each}。"


def _in_words(indicator: Indicator) -> str:
    return (
        f"{indicator.name}（{indicator.id}，{wording.points(indicator.points)}）：{wording.punctuated(indicator.requirement)}。"
        f"计分：{wording.punctuated(indicator.deduction)}。"
    )
