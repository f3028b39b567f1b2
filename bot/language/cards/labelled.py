"""改到周三，李娜讲; 主题改为学习党章: clauses that say by themselves what they change, whatever the others do [decision 87]."""

import re
from itertools import pairwise

from bot.language.intents import Values
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

CLAUSE = phrase("[^，。；！\n]+")
_ITS = f"(?:{DAY}|{EVENT}|的)*"
_TO = "(?:[改换][成为到]|是(?!不是)|：|定[为在])"
_WHO = f"(?P<who>{NAME}|我)(?:同志)?"
_LECTURES = phrase(
    f"{_ITS}(?:(?:[改换][成为]?|改?由|[让请])?{_WHO}来?主?讲(?:党?课)?|主讲人?{_TO}(?P<he>{NAME}|我))[吧了]?"
)
_IN_HIS_PLACE = phrase(f"[讲上]不了了?，[改换][成为]?{_WHO}(?=，|。?$)")
_TOPIC = phrase(
    f"(?:{_ITS}(?:主题|题目|议题|内容){_TO}|(?:主题(?!党日)|主要(?:研究|讨论)|研究|讨论|[学看讲]的是)(?![了过一不改]|..?$)|学习?(?=《|[一-鿿]*(?:精神|党章|条例|讲话|思想|法典?)$))(?P<words>.{{2,40}}?)吧?"
)
_PLACE = phrase(f"{_ITS}地点{_TO}在?(?P<words>.{{2,20}}?)吧?")


def labelled(said: Said) -> Values:
    """Who lectures, the topic and the place."""
    told: Values = {}
    for clause in CLAUSE.findall(said.text) if not said.asks else ():
        if (found := _LECTURES.fullmatch(clause)) and (name := _called(said, found["who"] or found["he"])):
            told["lecturer"] = name
        for slot, label in (("topic", _TOPIC), ("place", _PLACE)):
            if (found := label.fullmatch(clause)) and not _IS_NO_VALUE.search(found["words"]):
                told[slot] = without_numbers(said.plain(found["words"]))
    instead = _IN_HIS_PLACE.search(said.text)
    return told | ({"lecturer": name} if instead and (name := _called(said, instead["who"])) else {})


_IS_NO_VALUE = phrase(
    f"^(?:对|错|这|啥|什么|待定|一样|原来|老地方|之前|上次|同一|不[是了对])|那[个间里]|[吗么的]$|不变|地点|主[持讲]|时间| |{NAME}"
)


def _called(said: Said, who: str) -> str:
    return said.speaker.name if who == "我" else next((one.name for one in said.part(who).known()), "")


_ITS_TOPIC = phrase(f"((?:主题|题目|议题|内容)(?:[写记]错了，(?:应该)?)?{_TO})([^，。；]+)")


def with_its_topic_as_words(said: Said) -> Said:
    """主题是学习党章 names no study."""
    return said.part(_ITS_TOPIC.sub(lambda found: found[1] + said.marks.plain(found[2]), said.text))


_BEGINS_WITH_A_MEETING = phrase(f"(?:^|(?<=[，。；]))(?:把|还有|另外)?(?:{DAY}(?:{PART})?的?)?{EVENT}")


def each_meeting(said: Said) -> list[Said]:
    """支委会王芳请假，党员大会在三楼: from each clause that begins with another meeting; none where there is but one."""
    text = with_its_topic_as_words(said).text
    heads = list(_BEGINS_WITH_A_MEETING.finditer(text))
    which = [(said.part(one[0]).event_code(), re.sub(f"[^{DAY[1:-1]}]", "", one[0])) for one in heads]
    if (
        len(heads) < 2
        or heads[0].start()
        or len(set(which)) < len(which)
        or not all(code for code, _ in which)
    ):
        return []
    cuts = [*(one.start() for one in heads), len(text)]
    return [said.part(text[first:last].rstrip("，。；")) for first, last in pairwise(cuts)]


_IS_OFF = phrase(f"{_ITS}(?:就|先)?(?:不[开上搞要]了?|取消|去掉)[了吧]?")
_CHANGES = phrase("[改换挪]|推迟|提前|不[开上搞]了|取消")
_IS_AWAY = phrase(f"{NAME}(?:[、和]?{NAME})*[^，。没不未{NAME[1:-1]}]{{0,4}}请假了?|我请假了")


_WAS_AWAY = phrase(
    f"(?:还有)?{NAME}(?:[、和]?{NAME})*也?(?:有事)?(?:请假|没[来到]|缺席|迟到|出差|开庭|生?病|休假)了?。?"
)
_DOUBTS = phrase("不是|好像|等一?[下等]|不确定|记不")


def doubts(said: Said) -> bool:
    return _DOUBTS.search(said.words) is not None


def only_tells_who_was_away(said: Said) -> bool:
    return _WAS_AWAY.fullmatch(said.text) is not None


def is_called_off(said: Said) -> bool:
    return _IS_OFF.fullmatch(said.text) is not None


def may_be_of_several(words: str) -> bool:
    return len(_CHANGES.findall(words)) > 1


def changes_it(said: Said) -> bool:
    return not said.asks and _CHANGES.search(said.words) is not None


def those_on_leave(said: Said) -> list[str]:
    """The clauses that say nothing but that, beside others."""
    clauses = CLAUSE.findall(said.text)
    return [said.marks.plain(one) for one in clauses if clauses[1:] and _IS_AWAY.fullmatch(one)]


_ONE_MORE_LEAVE = phrase(
    f"(?:还有|再?加上?|(?=.{{1,2}}也))(?P<who>{NAME})(?:也(?:要?请假?|是|一样))?(?:[， ](?P<why>[^，。]{{2,12}}))?。?"
)


def one_more_on_leave(said: Said) -> tuple[str, str] | None:
    """还有孙涛，开庭: his name, and what else is said of him."""
    found = _ONE_MORE_LEAVE.fullmatch(said.text)
    name = _called(said, found["who"]) if found else ""
    return (name, said.marks.plain(found["why"] or "")) if found and name else None


_ANOTHER_KIND = phrase(
    f"不是(?P<old>{EVENT})[， ]?而?是(?P<new>{EVENT})|(?<!不)是(?P<but>{EVENT})[， ]?不是(?P<not_that>{EVENT})"
)


def of_another_kind(said: Said) -> tuple[str | None, str | None]:
    """不是党员大会，是党课: the kind that it is not, and the one that it is."""
    is_to_come = (said.glance(Tense.PAST) or said.today) > said.today or re.search(
        "下个?(?:周|星期|礼拜|月)|[明后]天", said.words
    )
    found = _ANOTHER_KIND.search(said.text) if not said.asks and not is_to_come else None
    old, new = (found["old"] or found["not_that"], found["new"] or found["but"]) if found else ("", "")
    return said.part(old).event_code(), said.part(new).event_code()
