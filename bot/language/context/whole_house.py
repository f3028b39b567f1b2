"""机关党建最大的短板在哪: who leads all branches asks broadly, and of all of them [decision 183].

Such a question has few of the words that its answer goes by. Where nothing more exact was made of it, its subject decides.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from bot.domain.figures import Across, Quantity
from bot.language.exactly.overseeing import time_reported_on
from bot.language.intents import WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

LONGEST = 40
_I = Intent


@dataclass(frozen=True, slots=True)
class BroadSubject:
    """`words` must all be found. One `of_a_time` takes the time that is named, and else the year."""

    words: tuple[str, ...]
    intent: Intent
    slots: Mapping[str, object] = field(default_factory=dict)
    of_a_time: bool = False


_WHICH = "哪[个些几家]|几[个家]|谁|名单|列出|点.{0,2}名|有没有|支部有?[吗没]"
_A_BRANCH = "支部|哪家|几家|点谁"
_HOW = "[怎咋]么?样|如何|好不好|[正经]常|情况|大不大"
_SELDOM_THERE = {
    "what": "figures",
    "figure": Quantity.STUDY_RATE,
    "across": Across.PERSON,
    "limits": {"below": "60"},
}
"""The answer says where the line was drawn."""
_SUBJECTS = (
    BroadSubject(("否决", _WHICH), _I.QUERY_RULE, {"what": "veto", "branch": ALL, "each": True}),
    BroadSubject(
        ("(?:长期|经常|总是?|老是?|一直|连续.{0,4}|常年)(?:都?[不没未](?:参加|来|到)|缺[勤席课学])", "人|党员|同志|谁"),
        _I.QUERY_MISSING,
        _SELDOM_THERE,
        of_a_time=True,
    ),
    BroadSubject(("整改|问题", "[逾超]期|拖[得的着延]", _WHICH), _I.QUERY_ITEMS, {"branch": ALL, "state": "overdue"}),
    BroadSubject(("书记", "[讲上].?党课", f"们|都|{_WHICH}"), _I.QUERY_MISSING, {"what": "lecturing"}),
    BroadSubject(("平均.{0,4}分|得?分数?平均",), _I.QUERY_RANKING, {"mean": True}),
    BroadSubject(("(?:[没未]有?|不)被?扣过?分|一分.?没扣|满分", _WHICH, _A_BRANCH), _I.QUERY_RANKING, {"lost": 0}),
    BroadSubject(("[去上]年|往年", "进步|退步|保得?住|[降掉]星|下滑|星级.{0,2}[对比]"), _I.QUERY_RANKING, {"what": "falling"}),
    BroadSubject(("[评出有上](?:几|多少)[个家]?[三四五]星|[三四五]星.{0,4}(?:几|多少)[个家]",), _I.QUERY_RANKING, {"what": "star_counts"}),
    BroadSubject(
        ("短板|薄弱(?:环节|点|项|在)|弱项|哪[一]?[块项方].{0,2}最?[弱差]|(?:重点|该).{0,2}抓(?:什么|啥|哪)|容易出问题|容易[丢扣]分|扣分.*哪几?[项块]",),
        _I.QUERY_RANKING,
        {"what": "weak_everywhere"},
    ),
    BroadSubject(("[搞做抓干]得?最好|最好的|表扬|先进|典型|经验|标杆|亮点|差距", f"{_A_BRANCH}|亮点"), _I.QUERY_RANKING),
    BroadSubject(("盯紧?|该催|[要需].{0,2}(?:催|督促)", _WHICH, _A_BRANCH), _I.QUERY_MISSING, {"what": "behind"}),
    BroadSubject(("学习", f"风气|坚持|{_HOW}"), _I.QUERY_MISSING, {"what": "totals", "event": "friday_study"}, of_a_time=True),
    BroadSubject(("到会率|出勤率?|参加活动",), _I.QUERY_MISSING, {"what": "totals"}, of_a_time=True),
    BroadSubject(("述职|汇报|总结|讲话|报告", "数[据字]"), _I.QUERY_MISSING, {"what": "summary"}, of_a_time=True),
    BroadSubject(("各支部|党建|三会一课", "[抓干做搞]得|完成得|落实|面上|[总整]体|正常开|情况汇总"), _I.QUERY_MISSING, {"what": "summary"}, of_a_time=True),
)  # fmt: skip
"""The first that fits holds."""
_PATTERNS = tuple(tuple(map(phrase, one.words)) for one in _SUBJECTS)
_OF_A_RULE = phrase(
    "标准|规定|条件|要求|名额|[怎咋]么?[算计办弄处]|如何[算计处]|意思|什么[是叫]|会不会|[扣得加](?:几|多少)|算不算|[要用]不[要用]|可不可以|可以[^，。]*吗|影响[评得]|才[能算]|哪些情[形况]|要达到|算[^，。]{0,4}吗|如何开展|样?[写做]$|催[一催]|提醒|通知|处分|扣分[？。]?$|[怎咋]么?[评查]|写[个份篇]|负责"
)
_OF_SOME = phrase(
    "[我咱]们?的?(?:支部|庭|组)|本支部|(?<![给帮])我(?![们院]|[要想该怎]|[点说讲])|[他她]们?|[这那该]个?支部"
)
_OF_ALL = phrase("全院|机关|各支部|各家|哪[个些几]+支部|[哪几]家|的支部|院里|书记们")
_SAYS_LITTLE = frozenset({"branch", "period", "topic", "year"})
_OF_ONE_BRANCH = frozenset({_I.QUERY_STANDING, _I.QUERY_GAP})
_STAYS = WRITES | {_I.EXPORT, _I.REFUSE_SECRET, _I.CONFIRM, _I.CANCEL}


def by_its_subject(said: Said, usual: Understanding) -> Reading | None:
    """None where it names a branch or a person, asks for a rule, or has been read exactly."""
    words = said.words
    if (
        set(said.values(BRANCH)) - {ALL, OWN}
        or said.first(NAME)
        or _OF_SOME.search(words)
        or _OF_A_RULE.search(words)
    ):
        return None
    fitting = (
        one for one, each in zip(_SUBJECTS, _PATTERNS, strict=True) if all(it.search(words) for it in each)
    )
    subject = next(fitting, None)
    if subject is None or not _is_vague(said, usual, subject):
        return None
    return reading(subject.intent, **subject.slots, period=_its_time(said) if subject.of_a_time else None)


def is_of_all_in_so_many_words(words: str) -> bool:
    return _OF_ALL.search(words) is not None


def _is_vague(said: Said, usual: Understanding, subject: BroadSubject) -> bool:
    """A guess, a shrug, an answer of his own branch, or the list that stands for any question about all."""
    (first, *others), asked = usual.readings, usual.asked
    if others or (first.intent in _STAYS and asked is None) or "kind" in first.slots:
        return False
    if not said.puts_a_question and not _WANTS_IT.search(said.words):
        return False
    what = first.slots.get("what")
    is_ahead = (said.glance(Tense.FUTURE) or said.today) > said.today
    if first.intent is _I.QUERY_OWN or (subject.of_a_time and is_ahead):
        return False
    is_a_guess = asked is not None or (
        usual.sure is not Sure.QUITE and (what is None or not subject.of_a_time)
    )
    if is_a_guess or first.intent in _OF_ONE_BRANCH or what == "beyond":
        return True
    if first.slots.get("branch") == said.speaker.branch or (
        first.intent is _I.QUERY_RULE and "branch" not in first.slots
    ):
        return True
    is_of_all_meetings = first.intent is _I.QUERY_MISSING and (
        what == "totals" or first.slots.keys() <= _SAYS_LITTLE
    )
    is_more_exact = subject.slots.get("what") not in ("totals", "summary") or what is None
    return (
        first.intent is _I.OTHER
        or what == "lectured"
        or (is_of_all_meetings and is_more_exact and "event" not in first.slots)
    )


_WANTS_IT = phrase("[给帮]我|列出|点.{0,2}名|名单|[看说讲拉报]一?下|说说")


def _its_time(said: Said) -> dict[str, str]:
    return time_reported_on(said) or {"from": f"{said.today.year}-01-01", "to": f"{said.today.year}-12-31"}
