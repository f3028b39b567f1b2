"""是八支部，算较重，限十天: a message to a card, taken apart into what it says of each fact [decision 189].

Only the form of a correction is known here. What it changes is found as if it had been said alone.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from enum import Enum, auto
from itertools import pairwise

from bot.language.cards.other_facts import A_PLACE, SHIFT
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

LONGEST, MOST = 90, 6


class Fact(Enum):
    """In the order in which they are put right: a score has to fit its part, a head count its meeting."""

    WHOSE = auto()
    WHEN = auto()
    SHIFTED = auto()
    KIND = auto()
    HOW_LONG = auto()
    PLACE = auto()
    WORDING = auto()
    ADDITION = auto()
    PEOPLE = auto()
    CHAIR = auto()
    RECORDER = auto()
    LECTURER = auto()
    HOW = auto()
    POINTS = auto()


@dataclass(frozen=True, slots=True)
class Changes:
    """`is_all`: nothing else was said. `is_outright`: they cannot be meant as one more row of the card."""

    each: tuple[str, ...]
    is_all: bool
    is_outright: bool


# ---------------------------------------------------------------------- the forms

_SET = "[改换挪调定写填记降升放][成为到至在]?|给到"
_TO = f"(?:也|就|还|应该|其实|要)?(?:{_SET}|[是为算按叫在到：])"
_WRONG = "(?:也?(?:[写记说打填弄搞]?错了|不对)[， ]?)?"
_FREE = "[^，。；！ \n]"
_ONE = f"(?:{NAME}|我)(?:同志)?"
_SOME = f"{_ONE}(?:[、和跟]?{_ONE})*"
_BRANCHES = f"{BRANCH}(?:[、和跟]?{BRANCH})*"
_MOMENT = f"(?:(?:{DAY}|{ITEM}|{PART})[， ]?){{0,3}}(?:{DAY}|{ITEM}|{PART}|{TIME})"
_TERM = f"(?:{DAY}|{ITEM}|{LENGTH}|{NUMBER}号)(?:[之以]?[前内])?"
_GRADE = "(?:一般|较重|严重)(?:问题)?"
_BY_ITS_NAME = (
    "地点|时间|日期|时长|学时|主题|议题|题目|名称|主持人?|记录人|主讲人?|参加人|支部|程度|期限|分数|方式"
)


def _value(names: str, value: str, behind: str = "") -> str:
    """周四; 日期改成周四; 不是周三，是周四; 是周四，不是周三"""
    value = f"(?:{value})"
    return (
        f"(?:(?:{names}){_WRONG})?(?:不[是在]{value}[， ]?而?[是在]|把?{value}[改换][成为到]?|{_TO})?{value}"
        f"(?:{behind})?的?(?:[， ]?不是{value}(?![， ]?而?是))?"
    )


def _part(name: str, deed: str) -> str:
    """主持人换成赵磊; 赵磊主持的"""
    return f"(?=(?:{name})){_value(name, _ONE)}|(?:{_TO}|改?由|[让请])?{_ONE}来?(?:{deed})的?"


def _words(names: str) -> str:
    return f"(?:{names}){_WRONG}(?:{_TO})?：?{_FREE}{{2,40}}"


_REWORDED = f"不是{_FREE}{{2,12}}[， ]?而?是{_FREE}{{2,20}}|把{_FREE}{{2,12}}[改换][成为]{_FREE}{{2,20}}"
_JOINS = f"(?:还有|再?加上?个?|漏了个?|去掉|删掉|只有){_SOME}|(?!{_ONE}$){_value('参加人员?|人员?', _SOME)}"
_WAS = f"请[了的过]?[病事公]?假|没有?(?:[来到去]|参加)|缺席|迟到|[来到去]了|参加了|{away.REASON}"
_ROLL = (
    f"(?:漏了)?{_SOME}(?:其实|后来|那天|[也都是])*(?:(?:{_WAS})[了的]?){{1,2}}"
    f"|(?=请假的|缺席的|迟到的){_value('..的', _SOME)}|(?:应到|实到|列席)(?:{_TO})?{NUMBER}个?人?"
)
_OF_A_DAY = {
    Fact.WHEN: _value("时间|日期|日子|会", _MOMENT, "开始|[开上去搞办学]"),
    Fact.SHIFTED: SHIFT,
}
_HOW_LONG = (
    f"(?:一?共|只)?(?:[开学做干搞]了|[多少]算了)?{_value('时长|学时|时间', LENGTH)}|学时(?:{_TO})?{NUMBER}个?"
)
_OF_A_MEETING = {
    **_OF_A_DAY,
    Fact.KIND: f"(?!{EVENT}的?$){_value('类型|开的', EVENT)}",
    Fact.CHAIR: _part("主持[人的]?", "主持"),
    Fact.RECORDER: _part("记录[人的]?", "做?的?记录|记(?=的)"),
    Fact.LECTURER: _part("主讲[人的]?|讲课的", "主?讲课?"),
    Fact.PLACE: f"去?{_value('去的', A_PLACE, '[开上办搞]')}|{_words('地点|地方')}",
    Fact.WORDING: _words("主题|议题|题目|内容|[学讲]的(?=是)"),
}
_WHOSE = f"{_value('支部', BRANCH)}|支部{_TO}第?{NUMBER}"
_SOURCES: Mapping[Intent, Mapping[Fact, str]] = {
    Intent.LOG_MEETING: {Fact.HOW_LONG: _HOW_LONG, Fact.PEOPLE: _ROLL, **_OF_A_MEETING},
    Intent.PLAN_MEETING: _OF_A_MEETING,
    Intent.MOVE_MEETING: _OF_A_MEETING,
    Intent.LOG_ACTIVITY: {
        **_OF_A_DAY,
        Fact.HOW_LONG: _HOW_LONG,
        Fact.PEOPLE: f"{_JOINS}|{_ROLL}",
        Fact.HOW: _value("方式|形式", "线[上下]|网[络上]|集中|现场", f"培训|学|{EVENT}"),
        Fact.WORDING: _words("主题|内容|名称|班次|[做学]的(?=是)"),
    },
    Intent.CHECK_IN: {Fact.PEOPLE: f"{_JOINS}|把?{_SOME}(?:去掉|删掉|不用签)(?:[， ][他她]们?自己签)?"},
    Intent.LOG_DUES: {
        Fact.WHEN: _value("月份", PERIOD),
        Fact.HOW: f"(?:还?没有?|已经|都)[收交]齐|{_SOME}[还也]*没交",
    },
    Intent.ADD_FINDING: {
        Fact.WHOSE: _WHOSE,
        Fact.HOW: _value("程度|级别|性质", _GRADE),
        Fact.WHEN: f"(?:限期?|给他?们?|放宽|宽限|延)?{_value('(?:整改)?期限给?|时限|时间', _TERM, '整?改[完好]?|完成')}",
        Fact.SHIFTED: SHIFT,
        Fact.WORDING: f"{_words(f'(?:问题|内容|描述){{1,2}}(?={_TO})')}|{_REWORDED}",
    },
    Intent.GRADE: {
        Fact.WHOSE: _WHOSE,
        Fact.POINTS: f"只?[给打]?{_value('分数|得分', f'{NUMBER}分?|[满零]分')}",
        Fact.KIND: f"{_words('项目|指标|评的')}|{_REWORDED}",
    },
    Intent.LOG_BALLOTS: {
        Fact.KIND: f"这?是{_FREE}{{2,6}}[投评]的|{_words('测评组')}",
        Fact.POINTS: f"(?:较?好|一般|差)(?:{_TO}|有)?{NUMBER}票?|{NUMBER}票(?:较?好|一般|差)",
    },
    Intent.NOTIFY: {
        Fact.WHOSE: f"(?:只|不用|别|改)(?:发给?|通知){_FREE}{{1,12}}|(?:再?加上|去掉)(?:{_BRANCHES}|{_SOME})"
        f"|(?:{_BRANCHES}|{_SOME})(?:就?不用|[也都])(?:发|通知)",
        Fact.WHEN: f"(?=.*(?:[改换]|不是)){_value('时间|日期|期限|截止..', f'{_MOMENT}(?:之?前)?')}",
        Fact.PLACE: _words("地点(?=[改换])"),
        Fact.ADDITION: f"(?:后面|最后|末尾)?再?[加补]上?(?:{NUMBER}|一)?句：?{_FREE}{{2,40}}",
        Fact.WORDING: f"{_REWORDED}|(?!内容|通知){_FREE}{{2,8}}[改换][成为]{_FREE}{{2,12}}",
    },
}
_FORMS = {
    intent: {fact: phrase(f"(?:{form})(?:就行)?[了吧啊哈呀]*") for fact, form in forms.items()}
    for intent, forms in _SOURCES.items()
}
_IN_FREE_WORDS = frozenset({Fact.PLACE, Fact.WORDING, Fact.ADDITION})
_LEADS_IN = phrase(
    "(?:[，。；！ \n哦噢呃哎]|不对|对了|等等|我?[说写记打弄搞]?错了|不好意思|另外|而且|然后|同时|再就是|就是(?=漏)"
    f"|还有(?!{_SOME}(?:[，。； ]|$))|(?:再加[上个]?|补[上个]|和)(?={_BY_ITS_NAME})|(?:别的|其[他它余]的?)都?(?:对|没错|没问题))*"
)
_PAUSE = phrase("[，。；！ \n]|$")
_PLAINLY_THE_NEXT = phrase(
    f"(?:另外|还有|然后|和)?(?:(?:{_BY_ITS_NAME})(?:{_SET}|[是为到：\ue000-\uf8ff])|地点|(?<=[室厅馆])主题|{_ONE}(?:主持|记录|主讲)"
    "|再?加.?句|算(?:一般|较重|严重)|只发|不用发|不是[\ue000-\uf8ff]+[， ]?是)"
)
"""What ends free words though no pause does."""
_TAKES_BACK = phrase(
    "算了(?![\ue000-\uf8ff])|取消|不[改用要][了改]|别改|如果|要是|的话|或者|[“”]|重[新说]|再[登记开].?[个条次场]|另.?[个条次场]|下.?[个条]|就说"
)
_OUTRIGHT = phrase("^(?:不对|我?.?错了|不是|应该是|是|(?:支部|项目|指标)[是改换])")
_BEARS_ON = {
    Fact.WHOSE: phrase(f"{BRANCH}|{NAME}|[发组]|通知"),
    Fact.WHEN: phrase(f"{_MOMENT}|{PERIOD}|{LENGTH}"),
    Fact.SHIFTED: phrase(f"{DAY}|{TIME}|{LENGTH}"),
    Fact.KIND: phrase(EVENT),
    Fact.HOW_LONG: phrase(f"{LENGTH}|{NAME}"),
    Fact.PLACE: phrase("[室厅楼馆占]|法庭|地[点方]"),
    Fact.PEOPLE: phrase(f"{NAME}|{NUMBER}|[他她假来到]|{away.REASON}"),
    Fact.HOW: phrase(_GRADE),
    Fact.POINTS: phrase(f"{NUMBER}分"),
}
"""Other words that have these may qualify what is said of a fact: it is then left to the message as a whole."""


# ---------------------------------------------------------------------- taking it apart


def changes_in(said: Said, card: Reading) -> Changes | None:
    """None where it says one thing only, or has no correction that could stand alone."""
    forms = _FORMS.get(card.intent) if card.intent is not Intent.NOTIFY or WORDS in card.slots else None
    if forms is None or len(said.words) > LONGEST or said.has(_TAKES_BACK) or said.in_its_mood().asks:
        return None
    found = list(_parts(said.text, forms))
    rest = "，".join(text for fact, text in found if fact is None)
    told = [(fact, text) for fact in Fact for of, text in found if of is fact]
    # numbers and names have to add up at each step; and 孙涛没去，是李婧 is one change
    if card.intent in (Intent.LOG_MEETING, Intent.LOG_ACTIVITY):
        roll = "，".join(text for fact, text in told if fact is Fact.PEOPLE)
        told = [*(one for one in told if one[0] is not Fact.PEOPLE), (Fact.PEOPLE, roll)]
    left = {fact for fact, words in _BEARS_ON.items() if words.search(rest)}
    left |= {fact for (fact, _), (behind, _) in pairwise(found) if fact in _IN_FREE_WORDS and behind is None}
    each = tuple(said.marks.plain(text) for fact, text in told if text and fact not in left)
    is_outright = _OUTRIGHT.search(said.words) is not None
    return Changes(each, not rest, is_outright) if each and 2 <= len(each) + bool(rest) <= MOST else None


Part = tuple[Fact | None, str]
Forms = Mapping[Fact, re.Pattern[str]]


def _parts(text: str, forms: Forms) -> Iterator[Part]:
    """From one pause to another there are corrections and nothing else, or words of no fact."""
    while text := _LEADS_IN.sub("", text, count=1):
        pause = len(_PAUSE.split(text, maxsplit=1)[0])
        parts, text = _up_to_a_pause(text, forms, {}) or ([(None, text[:pause])], text[pause:])
        yield from parts


Run = tuple[list[Part], str]


def _up_to_a_pause(text: str, forms: Forms, known: dict[str, Run | None]) -> Run | None:
    """The corrections that the text begins with, and what is behind them. No end of it is looked at twice."""
    if text not in known:
        known[text] = None
        for fact, end in _beginnings(text, forms):
            behind = text[end:]
            more = (
                ([], behind)
                if _PAUSE.match(behind)
                else _up_to_a_pause(_LEADS_IN.sub("", behind, count=1), forms, known)
            )
            if more is not None:
                known[text] = [(fact, text[:end]), *more[0]], more[1]
                break
    return known[text]


def _beginnings(text: str, forms: Forms) -> Iterator[tuple[Fact, int]]:
    """Of a value the longest; of free words the shortest that something plainly ends."""
    ends = range(1, len(text) + 1)
    plain = [end for end in ends if _PAUSE.match(text, end) or _PLAINLY_THE_NEXT.match(text, end)]
    for fact, form in forms.items():
        rooms = [end for end in ends if fact is Fact.PLACE and text[end - 1] in "室厅"]
        for end in sorted({*plain, *rooms}) if fact in _IN_FREE_WORDS else reversed(ends):
            if form.fullmatch(text, 0, end):
                yield fact, end
