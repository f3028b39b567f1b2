"""What words tell beside their reading, for those who answer: they see no text [decision 31].

Each is worked out when it is wanted: most messages want none.
"""

import re
from collections.abc import Sequence
from datetime import date, timedelta
from decimal import Decimal

from bot.domain.calendar import WorkCalendar
from bot.domain.ledger import PLEDGE_STEP_NAMES, PledgeStep
from bot.domain.people import Roster
from bot.domain.standard import Standard
from bot.language.cards.meeting_changes import with_topic
from bot.language.context import pointing, referring, verdicts
from bot.language.context.his_pay import monthly_pay
from bot.language.context.tone import BRIEF, Tone, tone_of
from bot.language.context.which_year import names_last_year
from bot.language.exactly import doubts
from bot.language.handbook.rule_questions import RuleQuestion, rule_question
from bot.language.intents import Slots
from bot.language.marking.numbers import small
from bot.language.phrase import phrase
from bot.language.slots import deciding, findings
from bot.language.slots.findings import severity_of
from bot.language.slots.inspection import time_of_it, who_inspects
from bot.language.slots.pledging import step_named
from bot.language.slots.room import Room, room_told
from bot.language.text.likeness import likest_of

_ANOTHER_PART = phrase("[上中]午|[早晚]上|[今明][早晚]")
_THE_DAYS_SUM = phrase(
    "^[^，。]{0,6}[今昨前][天日儿]我?(?:一共|总共|合计|加起来)自?学[^，。]*(?:小时|分钟|钟头)。?$|^(?:不对|错了)，(?:一共|总共)是"
)
_POST = phrase("副书记|组织委员|宣传委员|纪检委员|(?<!副)书记(?!员)|(?<![织传检])委员(?!会)")
_HELD, _OF_OURS = "(副书记|(?:组织|宣传|纪检)委员|组长)", "(?:[我咱俺]们?)?(?:支部|小?组)?的?(?:党?小)?"
_WHO_HOLDS_IT = phrase(f"(?:{_OF_OURS}{_HELD}是(?:谁|哪[位个])|谁是{_OF_OURS}{_HELD})[啊呀？?。]*")
_YEARS = phrase("任期([一二两三四五六七八九十0-9]{1,2})年")
_SO_MANY_LAST = phrase("(?:后|倒数|垫底的?|最[差低]的?)([两三四五六七八九十]|[0-9]{1,2})[名个位家]")
_OWED_THEN = phrase("(?:月份?|季度)(?![底末内前之以])[^，。]{0,8}[没未]")
_OF_EACH = phrase(
    "(?:每个?人|每位|各人|大家|所有人|全[体部])[^，。]{0,6}(?:分别|多少|各|列|情况|明细)|每个?人的学时"
    "|最[多少高低]|(?:不到|超过|[少多低高]于)[0-9]|[0-9]个?(?:学时)?以[上下]"
)
_A_PLAIN_DRAW = phrase(
    "(?:[请你再就那好，。 ]|麻烦|[帮给]我|现在|开始|随机|今年|这次)*抽[查取选签]?(?:一下)?[，。 ]?抽?(?:[0-9一二两三四五六七八九十]+[个家])?党?(?:支部)?[，]?(?:下周)?(?:出来|[检抽]?查)?(?:一下)?[吧。！]*"
)
_SELF_SCORE = phrase(r"自评(?:分|得分|总分)?(?:是|为|：|:)?\s*(\d{1,3}(?:\.\d{1,2})?)")
_OF_A_SEVERITY = phrase(
    "(?:[^，。]{1,5}支部的?)?(?:全院|我们|还?有哪[些几][条项个]?是?|有没有|有几[条项个]|[查看一下])*(一般|较重|严重)的?问题[^，。]*"
)
_DUE = phrase("应|该|除|共|全体|其中|[里中]有?[^，。]{0,6}[没请缺]")
_EACH_TIME = phrase(
    "^[^，。]{0,6}每[天晚次回]都?(?:自?学|看|读)?了?(?:[0-9.一两二三四五六十半]+个?半?(?:小时|钟头|分钟))(?!，[^，。]{2,5}(?:没学|除外|不算))"
)
_CATCHING_UP = phrase("补[上登录了齐开报]")
_ONLY_CATCHING_UP = phrase(
    "(?:那|如果|要是|都|全部?|把?[缺漏欠]的会?)*补[上登录了齐开报]{1,2}的?话?[，能可会后]"
)
_BECAUSE = phrase(r"(?:因为?|由于|原因(?:是|：|:)?)(.{2,60}?)(?:，|。|$)")
_RECORDS = {
    **{kind: phrase(kind) for kind in ("党费", "评分", "申报", "共建", "微党课")},
    "创绩": phrase("创绩|[承践评]诺"),
    "培训": phrase("^[^，。不假]*培训(?:的?(?:登记|记录|学时)|[也都]?(?:删|撤销(?!了)|作废)[^，。]*。?$)"),
    "志愿服务": phrase("志愿"),
    "谈心谈话": phrase("谈[心话]"),
    "学习登记": phrase("(?<!不是)自学"),
    **{
        kind: phrase(f"^(?!.*不用?请了).*(?<!不是){kind}(?![留不别照保了过])", re.DOTALL)
        for kind in ("签到", "补学")
    },
}
"""Those that a message names by words of their own."""


_NOBODY = Roster()


class Particulars:
    """Of one message."""

    __slots__ = ("_roster", "_words")

    def __init__(self, words: str, roster: Roster = _NOBODY) -> None:
        self._words, self._roster = words, roster

    def names(self, *names: str) -> bool:
        """Whether something is called by one of the names that the store or the standard has for it."""
        return any(name and name in self._roster.without_longer_names(self._words, name) for name in names)

    @property
    def monthly_pay(self) -> int | None:
        return monthly_pay(self._words)

    @property
    def may_miss_it(self) -> bool:
        """赶不到: its beginning, or all of it."""
        return "赶不" in self._words

    def beside(self, number: str) -> "Particulars":
        """Of the clauses alone that have this number, where any has."""
        own = [one for one in re.split("[，,。；; ]", self._words) if number in re.findall(r"[\d.]+", one)]
        return Particulars("，".join(own)) if own else self

    def speaks_of(self, subjects: Sequence[str]) -> list[bool]:
        """For each, whether it is the one that the words are about."""
        return likest_of(self._words, subjects)

    @property
    def says_when_it_was_owed(self) -> bool:
        """12月没开的, and not 12月底前开."""
        return _OWED_THEN.search(self._words) is not None

    @property
    def is_of_hours(self) -> bool:
        return "学时" in self._words

    @property
    def asks_of_each(self) -> bool:
        """每个人分别多少"""
        return _OF_EACH.search(self._words) is not None

    @property
    def so_many_last(self) -> int | None:
        """后五名"""
        found = _SO_MANY_LAST.search(self._words)
        return small(found[1]) if found else None

    # ------------------------------------------------------------------ small talk

    @property
    def tone(self) -> Tone:
        return tone_of(self._words)

    @property
    def is_brief(self) -> bool:
        return len(self._words) <= BRIEF

    @property
    def is_a_number(self) -> bool:
        """As an answer is chosen from a list."""
        return self._words.isdecimal()

    # ------------------------------------------------------------------ questions

    def of_the_rules(self, topic: str, standard: Standard) -> RuleQuestion:
        return rule_question(self._words, topic or self._words, standard)

    def by_when(self, today: date) -> date:
        """The day by which something is supposed to be done; without a word for it the end of the month."""
        if "今天" in self._words:
            return today
        if re.search("年底|年末|年内", self._words):
            return date(today.year, 12, 31)
        return date(today.year + today.month // 12, today.month % 12 + 1, 1) - timedelta(days=1)

    # ------------------------------------------------------------------ what is logged

    @property
    def pledge_step(self) -> PledgeStep:
        """What a day of 先锋创绩 is of; without any word for it, of the pledge itself."""
        return step_named(self._words) or PledgeStep.PLEDGED

    @property
    def pledges_owed(self) -> list[PledgeStep]:
        """What people are urged to tell; both where neither is named."""
        own = (PledgeStep.PLEDGED, PledgeStep.PROGRESS)
        return [step for step in own if PLEDGE_STEP_NAMES[step] in self._words] or list(own)

    @property
    def posts(self) -> tuple[str, ...]:
        """副书记、组织委员, in the order in which they are named."""
        return tuple(dict.fromkeys(_POST.findall(self._words)))

    @property
    def one_post(self) -> str:
        """组长, where he asks who that is and no more."""
        asked = _WHO_HOLDS_IT.fullmatch(self._words)
        return (asked[1] or asked[2]) if asked else ""

    @property
    def term_years(self) -> int | None:
        """任期三年"""
        years = _YEARS.search(self._words)
        return small(years[1]) if years is not None else None

    @property
    def is_only_of_who_has_not(self) -> bool:
        """张明还没评诺"""
        return (
            re.fullmatch("[^，。除就只都]{2,12}[没未][^，。]{0,3}诺[了呢]?(?:，[^诺都]*)?。?", self._words)
            is not None
        )

    @property
    def is_a_plain_draw(self) -> bool:
        """It cannot be undone: a question, a plan, or a wish that would not be met is shown first."""
        return _A_PLAIN_DRAW.fullmatch(self._words) is not None

    @property
    def only_names_the_room(self) -> bool:
        """登记八有检查 says nothing of what is there."""
        return re.fullmatch("(?:登记)?[^，。有过合]{0,8}八有(?:检查)?(?:登记)?。?", self._words) is not None

    def room(self, names: Sequence[str]) -> Room:
        return room_told(self._words, names)

    @property
    def self_score(self) -> Decimal | None:
        """自评95.5分"""
        score = _SELF_SCORE.search(self._words)
        return Decimal(score[1]) if score is not None else None

    @property
    def because(self) -> str:
        """因书记住院迟交 → 书记住院迟交"""
        reason = _BECAUSE.search(self._words)
        return reason[1] if reason is not None else ""

    @property
    def severity_asked_for(self) -> str | None:
        """较重的问题有哪些; not 严重不严重, nor 较重以上."""
        found = _OF_A_SEVERITY.fullmatch(self._words)
        return severity_of(found[1]) if found else None

    @property
    def says_how_many_were_due(self) -> bool:
        """In so many words; 支委会4人 may as well be those who came."""
        return _DUE.search(self._words) is not None

    @property
    def is_of_several_times(self) -> bool:
        """这周每天半小时; 三次，每次一小时"""
        return _EACH_TIME.search(self._words) is not None

    @property
    def is_of_catching_up(self) -> bool:
        """补上能加多少分"""
        return _CATCHING_UP.search(self._words) is not None

    @property
    def only_supposes_catching_up(self) -> bool:
        """Without saying with what."""
        return _ONLY_CATCHING_UP.match(self._words) is not None

    def topic(self, known: str, new: str) -> str:
        """The new one, or both where it is said to be one more."""
        return with_topic(self._words, {"topic": known}, new)

    # ------------------------------------------------------------------ what is taken back

    @property
    def records(self) -> list[str]:
        """撤销1月党费"""
        return [kind for kind, words in _RECORDS.items() if words.search(self._words)]

    def is_of_that_one(self, name: str) -> bool:
        """王芳的撤销, 撤销王芳那条"""
        return self._words.startswith(
            (
                f"{name}的",
                f"{name}那",
                f"{name}不请",
                f"{name}不用",
                f"把{name}",
                f"撤销{name}",
                f"撤回{name}",
            )
        )

    @property
    def called_by(self) -> str:
        return referring.called_by(self._words)

    @property
    def names_a_part_of_the_day(self) -> bool:
        """Other than the afternoon, in which meetings usually are."""
        return _ANOTHER_PART.search(self._words) is not None

    @property
    def is_the_days_sum(self) -> bool:
        return _THE_DAYS_SUM.search(self._words) is not None

    @property
    def is_of_leave(self) -> bool:
        return referring.of_leave(self._words)

    @property
    def is_of_a_problem(self) -> bool:
        return referring.of_problem(self._words)

    # ------------------------------------------------------------------ leave

    @property
    def reason_for_him(self) -> str:
        return deciding.reason_for_him(self._words)

    @property
    def gives_a_reason(self) -> bool:
        return deciding.gives_a_reason(self._words)

    @property
    def knows_of_no_leave(self) -> bool:
        return doubts.knows_of_no_leave(self._words)

    # ------------------------------------------------------------------ inspections and their problems

    def days_of_inspection(self, today: date, calendar: WorkCalendar) -> Slots:
        return time_of_it(self._words, today, calendar)

    def who_inspects(self, everybody: Sequence[str]) -> Slots:
        return who_inspects(self._words, everybody, everybody)

    @property
    def puts_right(self) -> bool:
        return findings.wrong_first(self._words)

    @property
    def same_term(self) -> bool:
        """同样期限"""
        return re.search(findings.SAME_TERM, self._words) is not None

    @property
    def is_of_what_he_was_given(self) -> bool:
        return self.names(
            "我负责",
            "我名下",
            "分给我",
            "交给我",
            "派给我",
            "归我",
            "让我整改",
            "让我改",
            "叫我改",
            "我要整改",
            "有我的活",
            "有我的事",
            "有我的任务",
        ) and not self.names("我们")

    @property
    def says_he_is_through(self) -> bool:
        return self.names("查完了", "看完了", "检查完毕")

    def is_for(self, name: str) -> bool:
        """给张华记一条"""
        return f"给{name}" in self._words

    @property
    def objection(self) -> str:
        return verdicts.why_not(self._words)

    @property
    def only_points(self) -> bool:
        return pointing.only_points(self._words)

    def names_the_year_before(self, year: int) -> bool:
        return names_last_year(self._words, year)

    @property
    def asks_for_points(self) -> bool:
        """Of one branch: 去年多少分，排第几."""
        return self.names("多少分", "几分") and not self.names(
            "支部", "都", "别", "第一", "最高", "最低", "平均"
        )

    @property
    def is_of_lateness(self) -> bool:
        return self.names("迟到", "来晚")

    def took_part(self, name: str) -> bool:
        return self.names(f"{name}参加")

    @property
    def is_of_meetings(self) -> bool:
        """还差哪些会 asks for less than 还缺什么."""
        return self.names("会", "开")

    @property
    def names_a_year(self) -> bool:
        return self.names("年", "现在", "目前")
