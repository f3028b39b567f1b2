"""What the rules say: from the standard in force, else quoted from the handbook and the unit's own rules, never from memory."""

import re

from bot import wording
from bot.chat import Reply
from bot.conversation import quoting, whom
from bot.conversation.router import Message, Router
from bot.domain.activity import EVENT_NAMES, Event, due_people
from bot.domain.quorum import Majority, Quorum
from bot.domain.standard import Indicator, Standard
from bot.language import questions
from bot.language.intents import Intent
from bot.language.phrase import phrase
from bot.language.subjects import Subjects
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
    topic = str(message.slots.get("topic", message.text))
    words = f"{topic}{message.text}"
    standard = message.house.standard
    in_force = _quorum(message, words) or _study(standard, words)
    quoted = None if in_force or _of_points(words) else quoting.quoted(message, work, topic)
    if quoted is not None:
        return quoted
    if not in_force and _OF_A_LONG_LEAVE.search(message.text):
        return Reply(
            f"时间长的假，说一次起止日期就行，如“1月5日到2月26日请假”。别的手续请问{whom.to_ask(message)}。"
        )
    told = in_force or _indicator(message, words)
    if not told:
        return Reply(_not_known(message), aside="这个我不知道，可以问谁已私信您。")
    return Reply(f"{told}\n以上按{standard.year}年度标准，以机关党委解释为准。")


_OF_A_LONG_LEAVE = phrase("(?:产假|长假|长期|[几两三半]个多?月|半年).*(?:请假|手续|怎么办)")
_HOW_OFTEN = phrase("多久|多长|多少|频|几(?!号)|[至最]少|最低|每[年月季]|一次|要求|标准|条件|环节|八有")
"""What the words of an indicator tell; whether somebody may do a thing in another way they do not."""


def _of_points(words: str) -> bool:
    """What costs points stands in the standard, not in the handbook."""
    return re.search("扣|[几计得加多]分|分值|一票否决|星", words) is not None


def _not_known(message: Message) -> str:
    return f"这个我不知道，手册和制度里没有找到。可以问{whom.to_ask(message)}。"


# ---------------------------------------------------------------------- how many must be there


def _quorum(message: Message, words: str) -> str:
    """Whether a meeting may decide, with the numbers said; without them, how many the branch needs today."""
    code = questions.decision(words)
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
        return f"{head}{basis}，至少到{needed}人。{passing}"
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


def _study(standard: Standard, words: str) -> str:
    if not questions.about_study(words):
        return ""
    study = standard.study
    if questions.how_hours_are_counted(words):
        return (
            f"学时按支部登记的时长算：{study.minutes_per_hour}分钟1学时，不满{wording.number(study.credit_step)}学时的不计；"
            f"没登记时长的，一次算{wording.number(study.session_hours)}学时。按期补学的一样计。"
        )
    if questions.about_make_up(words):
        return f"请假或缺席的，应在活动之后{study.makeup_within_days}天内补学；按期补学的计入参学率，超过的只保留记录。"
    if questions.about_cost_of_leave(words):
        return wording.cost_of_leave(study.makeup_within_days)
    return ""


# ---------------------------------------------------------------------- the indicator's own words


def _indicator(message: Message, words: str) -> str:
    """What the standard requires of the subject, and how points are taken off."""
    standard = message.house.standard
    event = next((event for event, name in EVENT_NAMES.items() if name in words), None)
    id_ = Subjects(standard).indicator(words, event)
    indicator = standard.indicator(id_) if id_ is not None else None
    told = indicator is not None and indicator.requirement and (_HOW_OFTEN.search(words) or _of_points(words))
    return _in_words(indicator) if indicator is not None and told else ""


def _in_words(indicator: Indicator) -> str:
    return (
        f"{indicator.name}（{indicator.id}，{wording.points(indicator.points)}）：{_chinese(indicator.requirement)}。"
        f"计分：{_chinese(indicator.deduction)}。"
    )


def _chinese(text: str) -> str:
    """Half-width punctuation of the standard's file as people read it."""
    text = re.sub(r"(?<=[\u4e00-\u9fff]) (?=\d)|(?<=[\u4e00-\u9fff\d]) (?=[\u4e00-\u9fff])", "", text)
    return text.replace("; ", "；").replace(";", "；").replace(", ", "，").replace(",", "，")
