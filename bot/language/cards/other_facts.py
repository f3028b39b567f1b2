"""线上的; 是应知应会; 开到五点: whatever a card shows can be put right, also by the name that it has there [decision 189]."""

import re

from bot.language.intents import PEOPLE, Intent, Reading, Values
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.places import on_another_floor
from bot.language.slots.registers import group_called
from bot.language.text.secrecy import without_numbers

HOUR = 60
A_PLACE = (
    f"(?:我(?=办公室)|(?![不是在去到改换挪没有的了把我你他她还就这那哪别也都请让用应为放定写选借找搬移来回要先]|地点|主题|议题|内容|参观|打扫|布置)[一-鿿A-Za-z]|{NUMBER})"
    "{1,10}(?:[室厅馆]|礼堂|法庭|基地|陵园|广场|旧址|中心)"
)
SHIFT = (
    "(?:日期|日子|时间|期限)?再?(?:(?P<sooner>提[前早]|早|往前[提挪推]?|少给|缩短)"
    f"|晚|往后[推延挪]?|推[迟后]?|顺延|延[后长]|多给|宽限|放宽)个?(?P<by>{LENGTH})"
)
_WELL = "(?:[好行嗯对哦，。 ]|不对|[说写记弄搞]?错了)*"
_TO = "(?:[改换写][成为到]?|(?:应该|其实|这|就)?是|叫|：)"
_END = "[的吧了啊哈。]*"
_NOT_THAT = "(?:不是[^，。]{1,12}?[， ]?而?(?=是))?"


def of_another_fact(said: Said, card: Reading) -> Values:
    """The slots that change; None for one that goes."""
    return next(filter(None, (way(said, card) for way in _WAYS.get(card.intent, ()))), {})


# ---------------------------------------------------------------------- a training, a service

_HOW = phrase(
    f"{_WELL}(?:方式|形式)?{_NOT_THAT}{_TO}?在?(?P<how>线[上下]|网[络上]|集中|现场)(?:培训|学习?|参加)?{_END}"
)
_HOURS = phrase(f"{_WELL}学时{_TO}?(?P<hours>{NUMBER})个?{_END}")
_TITLE = phrase(
    f"{_WELL}(?:(?:培训)?(?:名称|名字|班次){_TO}|{_NOT_THAT}{_TO}(?![这那个]|去|参加)(?=.{{2,}}培训班?{_END}$))"
    f"(?P<title>[^，。 ]{{2,30}}?){_END}"
)
_THESE_TOOK_PART = phrase(f"{_WELL}参加(?:人员?|的人?){_TO}?{NAME}(?:[、和跟]?{NAME})*{_END}")


def _of_a_training(said: Said, card: Reading) -> Values:
    if card.slots.get("activity") != "training":
        return {}
    if how := _HOW.fullmatch(said.words):
        return {"online": Cue.ONLINE.is_in(how["how"])}
    if hours := _HOURS.fullmatch(said.text):
        return {"minutes": int(said.marks.value(hours["hours"]) * HOUR)}
    title = None if re.search(f"{NAME}|{DAY}|{LENGTH}", said.text) else _TITLE.fullmatch(said.words)
    return {"topic": without_numbers(title["title"])} if title else {}


def _who_took_part(said: Said, card: Reading) -> Values:
    """Those, and not those as well."""
    names = [one.name for one in said.known()] if _THESE_TOOK_PART.fullmatch(said.text) else []
    is_all = PEOPLE in card.slots and names and len(names) == len(re.findall(NAME, said.text))
    return {PEOPLE: names, "names": names, "count": None} if is_all else {}


# ---------------------------------------------------------------------- a score, ballots

_CALLED = phrase(
    f"{_WELL}(?:项目|指标|评的|测评组)?{_NOT_THAT}{_TO}(?P<it>[^，。 ]{{2,8}}?)(?:那一?项|[投评])?{_END}"
)
_HIS_REPORT = phrase(
    f"{_WELL}(?:述职人|不是(?P<old>[一-鿿]{{2,4}}?)[， ]?(?=是)){_TO}(?P<who>[一-鿿]{{2,4}}?){_END}"
)
_A_FIGURE = phrase("[0-3]")


def _of_a_score(said: Said, card: Reading) -> Values:
    """1 alone is a score, and not the first branch."""
    if _A_FIGURE.fullmatch(said.words) and "points" in card.slots:
        return {"points": int(said.words)}
    called = None if said.has(ANY_MARK) or said.words.endswith("分") else _CALLED.fullmatch(said.words)
    part = said.subjects.part(called["it"]) if called else None
    return {"indicator": part[0], "part": part[1]} if part else {}


def _of_ballots(said: Said, card: Reading) -> Values:
    called, his = _CALLED.fullmatch(said.words), _HIS_REPORT.fullmatch(said.words)
    if called and (group := group_called(called["it"])):
        return {"group": group}
    return {"name": his["who"]} if his and his["old"] in (None, card.slots.get("name")) else {}


# ---------------------------------------------------------------------- a meeting

_THERE = phrase(f"{_WELL}(?:就?[是在去]){{0,2}}(?P<place>{A_PLACE})[开上办搞]?{_END}")
_ON_THE_NET = phrase(f"{_WELL}{_TO}?在?线上[开上]?{_END}")
_UNTIL = phrase(f"{_WELL}(?:(?:一直)?[开学讲]到{PART}?{TIME}|{PART}?{TIME}才?(?:结束|散的?会?|开完)){_END}")


def _where(said: Said, card: Reading) -> Values:
    if _ON_THE_NET.fullmatch(said.words):
        return {"place": "线上"}
    there, shown = _THERE.fullmatch(said.text), card.slots.get("place", "")
    place = said.plain(there["place"]) if there else ""
    return {} if place in shown else {"place": on_another_floor(shown, place)}


def _until(said: Said, card: Reading) -> Values:
    """The hour at which it ended is not that at which it began."""
    end = said.time() if "time" in card.slots and _UNTIL.fullmatch(said.text) else None
    if end is None:
        return {}
    first, last = (int(one[:2]) * HOUR + int(one[3:]) for one in (card.slots["time"], end.at))
    return {"minutes": (last - first) % (12 * HOUR) or None}


# ---------------------------------------------------------------------- a notice

_TO_ALL = phrase(f"{_WELL}(?:改?(?:发给?|通知){BRANCH}|{BRANCH}都要?(?:发|通知)){_END}")
_WHEN_AND_WHERE = phrase(
    f"{_WELL}(?:再?[加写]上|注明)[，： ]?(?P<words>(?:时间)?{PART}?{TIME}(?:开始)?(?:[， ]?(?:在|地点)?{A_PLACE})?){_END}"
)


def _of_a_notice(said: Said, card: Reading) -> Values:
    if "only" in card.slots and _TO_ALL.fullmatch(said.text) and said.first(BRANCH) == ALL:
        return {"only": None}
    more = _WHEN_AND_WHERE.fullmatch(said.text) if card.slots.get("what") == "event" else None
    if more is None:
        return {}
    return {"note": "，".join(filter(None, (card.slots.get("note"), said.plain(more["words"]))))}


_WAYS = {
    Intent.LOG_ACTIVITY: (_of_a_training, _who_took_part),
    Intent.GRADE: (_of_a_score,),
    Intent.LOG_BALLOTS: (_of_ballots,),
    Intent.LOG_MEETING: (_where, _until),
    Intent.PLAN_MEETING: (_where,),
    Intent.MOVE_MEETING: (_where,),
    Intent.NOTIFY: (_of_a_notice,),
}
