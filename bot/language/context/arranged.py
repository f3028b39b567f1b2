"""请李娜同志于下周二前补齐: who takes a problem, by when and how; and what of that is changed a moment later [decision 103].

The words that name the problem are gone: `IT` stands in their place.
"""

import re
from dataclasses import dataclass
from datetime import date

from bot.domain.people import Person
from bot.language.context.plainly import CLAUSE
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

IT, A_NOUN = "它", 3
_HIMSELF = "(?<![帮替跟和问])(?:我(?![们的])(?:自己个?|本人|亲自|自个儿?)?|本人)"
SOMEBODY = f"(?:{NAME}|{_HIMSELF})"
_GIVES = "(?:责任人|负责人)[是为：]?|安排|指定|辛苦|麻烦|拜托|[交分派]给?|[换改][成为由请]?|(?<![发转])给|[由归让叫喊请找]"
_A_DUTY = "负责|牵头|处理|办理|落实|整改|跟进|接手|跑一趟|[管弄办抓跟盯改干搞做接]"
_TAKES_IT = phrase(
    f"(?P<gives>{_GIVES})?(?P<who>{SOMEBODY})(?:同志)?(?:[去来]|具体|一[并起块]|抓紧)*(?P<duty>{_A_DUTY}|上$)?(?:一下|着)?"
)
_ANSWERS_FOR_IT = phrase(f"[责负][任责]人[是为：]?{SOMEBODY}|{SOMEBODY}(?:同志)?来?(?:负责|牵头|跟进)")
_GOES_AT_IT = phrase("[去来]?(?:挨个|逐|[收催换补把要])")
_AND_HE = phrase(f"(?:[、和跟]{NAME}){{1,4}}")
_SEVERAL_TAKE_IT = phrase(f"{NAME}[、和跟]{NAME}(?:一起|共同)?(?:{_A_DUTY})")
_TO_BE_DONE = (
    "(?:就?[得要能须]|必须|全部|都|给我)*(?:整改|[弄改搞做办整补])?(?:完[成毕]?|好|到位|办结|搞定|拿下|落实)"
)
_BY_WHEN = phrase(
    f"(?<!每)(?<!每[月周])(?P<day>{PERIOD}?{DAY})(?:{PART}|{TIME}|下班)*(?P<term>[之以]?[前内](?:{_TO_BE_DONE})?|{_TO_BE_DONE})?"
)
_SAYS_NOTHING = phrase(
    f"{_A_DUTY}|[时期]限|时间|完成|任务|分工|统一|全部|然后|另外|还是|自己|好了|算了|得了|就[行好]|要得|为妥|问题|计划|争取|最[迟晚]|必须|务必|麻烦|这[个块事]|那个"
    f"|[{IT}的就也都均全是在于把将并须要请除外那嗯哦啊呀吧嘛哈啦呗儿：、—-]"
)
_IS_A_REPORT = phrase("[了过没未]|已|说|问|在[外忙]|不|别|出差|开庭|忙|看[看一]|的$")
_HAS_DONE_IT = phrase("已经?[由请找].{0,3}$")
_IS_REFUSED = phrase("(?:[别不没]|不[用要是能])$")
_IS_A_MEASURE = phrase(
    "[补收催贴换核建查写找填录订改装修拍印归放学盖发]|更新|完善|整理|加强|组织|开展|督促|规范|定期|每[月周]|举一反三|[签审制]|重[新做排]"
)
_IS_NO_MEASURE = phrase(
    "了[吧啊哈]?$|[分记催弄办发]一?下$|分工|[他她]们?[说讲]|[跟和给催喊让叫][他她]|^[他她]|没空|不在|不[过了完及]|是.*的$|反馈的|^收到$|^别|还在|[谢忙熟]|辛苦|出差|开庭"
)
_EDGE = phrase(
    f"^(?:[的就也都并请再要：、-]|措施[是为：]?|{IT}(?![^，]*把))+|(?:[吧嘛哈啦呗啊]|就行|就?是?{IT}$)+$"
)
SLIPPED = phrase("不对|不是|算了|还是|[换改]成")


@dataclass(frozen=True, slots=True)
class Arranged:
    """`is_an_order` where a word tells that he takes it, and not his name alone."""

    who: Person | None = None
    by: date | None = None
    measures: str = ""
    is_an_order: bool = False


_IS_A_ROUTINE = phrase("(?:[今以往此]后|每)(?![^，。]*(?:负责|牵头)[，。]?$).{4}")
"""今后归档前由组织委员复核: she does not answer for the problem, and it has no day."""


def arranged(said: Said) -> Arranged:
    """Who is named first counts: whoever is named behind him, or in the reason, takes nothing over."""
    takers: list[tuple[Person, bool]] = []
    days: list[date] = []
    measures: list[str] = []
    for clause in CLAUSE.findall(said.text):
        if measures and _IS_A_ROUTINE.match(clause):
            measures.append(said.plain(clause))
            continue
        rest, day = _without_its_day(
            said, _AND_HE.sub("", clause) if _SEVERAL_TAKE_IT.search(clause) else clause
        )
        may_take = (not takers or said.has(SLIPPED)) and (
            _ANSWERS_FOR_IT.search(clause) or not said.has(_ANSWERS_FOR_IT)
        )
        taken = _taken(said, rest) if may_take else None
        if taken is not None:
            found, who = taken
            rest = rest[found.end() :]
            is_of_it = _is_empty(rest) or _as_a_measure(said, rest)
            takers.append((who, bool((found["gives"] or found["duty"]) and is_of_it)))
        days += [day] if day else []
        measures += (
            [words] if (words := _as_a_measure(said, rest, is_behind_him=bool(takers) and not taken)) else []
        )
    who_takes, is_an_order = takers[-1] if takers else (None, False)
    return Arranged(who_takes, days[-1] if days else None, "，".join(measures), is_an_order)


def _taken(said: Said, clause: str) -> tuple[re.Match[str], Person] | None:
    for found in _TAKES_IT.finditer(clause):
        before, behind = clause[: found.start()], clause[found.end() :]
        is_bare = _is_empty(before) and _is_empty(behind)
        is_told_to = found["gives"] or found["duty"] or _GOES_AT_IT.match(clause, found.end("who"))
        is_for_him = found["gives"] == "给" and found["who"] == "我" and not _is_empty(behind)
        is_so = is_bare or (
            is_told_to and not is_for_him and not _IS_A_REPORT.search(_SAYS_NOTHING.sub("", behind))
        )
        is_so = is_so and not _HAS_DONE_IT.search(clause, 0, found.start("who"))
        if is_so and not _IS_REFUSED.search(before) and not behind.startswith(("的", "了", "、", "和", "跟")):
            return (found, who) if (who := _person(said, found["who"])) else None
    return None


def _without_its_day(said: Said, clause: str) -> tuple[str, date | None]:
    for found in _BY_WHEN.finditer(clause):
        rest = clause[: found.start()] + clause[found.end() :]
        if found["term"] or _is_empty(_TAKES_IT.sub("", rest)):
            return re.sub("[于在]$", "", clause[: found.start()]) + clause[found.end() :], _day(
                said, found["day"]
            )
    return clause, None


def may_be_no_measure(words: str) -> bool:
    """Whatever stood beside the name and the day; it has no word of doing. So few characters only name the problem."""
    return len(words) > A_NOUN and not _IS_A_MEASURE.search(words)


def _as_a_measure(said: Said, rest: str, *, is_behind_him: bool = False) -> str:
    """Behind whoever takes it, it needs no word of doing."""
    words = said.marks.plain(_EDGE.sub("", rest))
    told = _SAYS_NOTHING.sub("", rest)
    is_one = (
        len(told) > 1 and (is_behind_him or _IS_A_MEASURE.search(told)) and not _IS_NO_MEASURE.search(words)
    )
    return words if is_one else ""


def _is_empty(text: str) -> bool:
    return not _SAYS_NOTHING.sub("", text)


def _person(said: Said, who: str) -> Person | None:
    person: Person | None = said.marks.value(who).person if re.fullmatch(NAME, who) else said.speaker
    return person


def _day(said: Said, marks: str) -> date | None:
    return said.part(marks).glance(Tense.FUTURE)


# ---------------------------------------------------------------------- a moment later

_IS_OF_SOMETHING_ELSE = phrase(
    f"{EVENT}|请假|的假|签到|提醒|通知|告诉|转告|谈|党费|申请|延期|措施|志愿|培训|自学|补学|批|撤|取消|完成了|整改完成(?!时)|[好完齐]了$(?<!给.好了)|[查看问]一?下|如果|要是|开会|值班|[好完]了?交|^.$|^{IT}是"
)
_ENDS = f"(?:同志)?(?:[去来]|{_A_DUTY}|上|一下)*(?:[吧嘛哈啦呗啊呀]|算了|好了|得了|为妥)*(?=$|[，。； ]|不是|时间|{DAY})"
_NOW_HE = phrase(
    f"(?:(?<![不别没])(?<!不[用要能])(?!找|辛苦|麻烦)(?:{_GIVES}|是|为|成)|(?<![^，。； {IT}：]))(?:还是)?(?P<who>{SOMEBODY}|[他她](?=[好吧，。]|负责|$)){_ENDS}"
)
_NOW_BY = phrase(
    f"(?:[改提换调定推延宽]前?[到至成为在]?|应[为是]|(?<!不)是)(?P<day>{PERIOD}?{DAY})(?!太|开庭|出差|有)|(?<!不是)(?P<term>{PERIOD}?{DAY})(?:{PART}|下班)?[之以]?前(?!太|来不|[弄做]不|完不)"
)
_SWAPPED = phrase("[说整弄搞写记]反|反了|对[调换]|互换|[调换]个个|调换|[他她]俩换")
_TOO = phrase("也")


_NOT_THAT = phrase(f"不是(?:{NAME}|{DAY})")
_BESIDE_A_CHANGE = phrase(
    f"这?{NUMBER}[个项条]|(?:[打说搞弄][错岔]了|不[对行]|抱歉|对了|哎|更正|调整|刚才|[该此]项|再加个|往[前后][提推]+|一[起下块]|责任人|[换人到再应放让改]|{_TO_BE_DONE})"
)


def _is_all_of_its_clause(said: Said, now: Arranged) -> bool:
    """Not so 明天领学换成王芳. Why he who has it cannot may stand in the same breath."""
    he = [one for one in re.findall(NAME, said.text) if said.marks.value(one).person == now.who]
    why = f"[他她{''.join(he)}][^，。 换改给让{NAME[1:-1]}]{{0,8}}"
    changing = [one for one in CLAUSE.findall(said.text) if _NOW_HE.search(one) or _NOW_BY.search(one)]
    rest = (_NOW_BY.sub("", _NOW_HE.sub("", _NOT_THAT.sub("，", one))).replace("，", "") for one in changing)
    has_a_measure = any(_as_a_measure(said, one) for one in CLAUSE.findall(said.text) if one not in changing)
    return not has_a_measure and all(
        _is_empty(_BESIDE_A_CHANGE.sub("", re.sub(why, "", one))) for one in rest
    )


def rearranged(said: Said, now: Arranged) -> Arranged | None:
    """李强出差，换王芳; 太紧了，改周三: what is to be otherwise than `now`. 也给他 is who has the last."""
    if said.asks or said.has(_IS_OF_SOMETHING_ELSE) or not _is_all_of_its_clause(said, now):
        return None
    people = [
        now.who if found["who"] in "他她" else _person(said, found["who"])
        for found in _NOW_HE.finditer(said.text)
        if found["who"] not in "他她" or said.has(_TOO)
    ]
    others = [one for one in people if (one == now.who) == said.has(_TOO)]
    days = [_day(said, found["day"] or found["term"]) for found in _NOW_BY.finditer(said.text)]
    days = [one for one in days if one != now.by]
    return Arranged(others[-1] if others else None, days[-1] if days else None) if others or days else None


def are_swapped(said: Said) -> bool:
    return said.has(_SWAPPED) and not said.asks and not said.has(_IS_OF_SOMETHING_ELSE)


_ONLY_HANDS_IT_OVER = phrase("(?:[改换][成为由给]?|来?[抓管弄办]|牵头)(?:，|$)")


def is_no_measure(note: str) -> bool:
    """Of 改成王芳负责, 让李娜来抓: what is left beside the name."""
    return _ONLY_HANDS_IT_OVER.match(note) is not None
