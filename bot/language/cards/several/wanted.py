"""宽一天; 给李强; 往上提一档; 跟第一条一样; 说反了: what some words would have on a row."""

import re
from collections.abc import Sequence
from datetime import datetime, timedelta

from bot.domain.rectification import SEVERITY_NAMES, Severity
from bot.language.cards.other_facts import A_PLACE
from bot.language.cards.several.on_a_row import ENTRIES, PROBLEMS, Facts, OnARow, RowFact, in_full
from bot.language.intents import Intent
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import ANY_MARK, DAY, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.findings import severity_of

_PEOPLE = (RowFact.OWNER, RowFact.PERSON)
LAST_DAY, MOST_UNREAD = 31, 10
_SHIFT = (
    "(?:(?P<sooner>提[前早]|还?要早|减去?|往前[提挪推调]?|少给|缩短|说晚了)"
    f"|往后[推延挪调]?|再加|推[迟后]?|顺延|延[后长]?|多给(?:他们|[他她])?|放?宽限?|说早了)个?(?P<by>{LENGTH})"
)
_VALUE = phrase(
    f"{_SHIFT}|(?P<step>(?:往?上(?:提|调)|[提升]高?|(?P<down>往?下[降调]|降低?)))(?:一|{NUMBER})个?[档级]"
    f"|(?P<grade>一般|较重|严重|轻微|较轻)|(?P<day>{DAY}|{PERIOD}[底末])|(?P<hour>{PART}?{TIME})"
    f"|(?P<place>{A_PLACE})|(?P<who>{NAME}|我(?:自己|本人)?(?=来|负责|办))|(?P<length>{LENGTH})|(?P<number>{NUMBER})"
)
_SAYS_NOTHING = phrase(
    "(?:时间|日期|日子|期限|人|地点|程度)都?不[变动换改]|同一时间|当天|别的就这样|[改换]个?(?:时间|地方)"
    "|其实|实际上?|而且|只有|时长|更正|请(?!假)|说是|[学看读谈干去来]的|请假的|(?<![又还再也])[学看读干]了|记|[上下]午(?=去|谈|的)|期限|时间|日期|日子|程度|地点|责任人|负责人?|应该?[是为]?|提前|推迟|顺延|放宽|宽限|还是|可以|我们|他们|咱们|完成|整改|之?前|问题"
    "|[改换挪推调放定提延限给归分交算按是成为到在至去用让由来也再就得要都那个把人开办行好了吧哈啊呢嗯呃哦→>-]"
)
_ITS_TOPIC = phrase(
    "(?:(?:内容|[学读看]的)(?:其实|应该?)?(?:[是为]|改[成为])|[学读看]的(?![时日不没])|是(?=《))《?(?P<it>[一-鿿]{2,20})》?"
)
_MERE_MANNER = phrase("(?:[学看读谈写切下的]|[这那][条次场回]|日期){0,4}")
_NOT_SO = phrase(f"不是(?:{DAY}|{TIME}|{LENGTH}|{NAME})")
_INSTEAD = phrase("^(?:人|谈的|请假的|来的|那天|其实|应该)*[是换改]")
_WORDS_ANEW = phrase("[“”：]|[改写][成为](?!.{0,2}$)|补充|[加补]上|注明|写清")
_FACT_CALLED = {
    RowFact.GRADE: phrase("程度|轻重|等级|档"),
    RowFact.PLACE: phrase("地[点方]|屋|会议室"),
    RowFact.HOUR: phrase("时间|钟点"),
    RowFact.DAY: phrase("日[期子]|期限|时间|同?一天"),
    RowFact.LENGTH: phrase("时长|小时|学时|一样长"),
    RowFact.TOPIC: phrase("内容"),
    RowFact.OWNER: phrase("人|[他她]们?俩|名字"),
    RowFact.PERSON: phrase("人|[他她]们?俩|名字|请假"),
}


def wanted_on(row: OnARow, said: Said) -> Facts:
    """Nothing unless every value in the words has its place on the row, and little else is said."""
    if row.intent is Intent.LOG_STUDY and (topic := _ITS_TOPIC.fullmatch(said.text)):
        return {RowFact.TOPIC: topic["it"]}
    wanted: Facts = {}
    said = said if row.item else as_days(said)
    said = said.part(_NOT_SO.sub("", said.text))
    for found in _VALUE.finditer(said.text) if row.facts else ():
        if not (one := _value(found, said, row)):
            return {}
        wanted |= one
    unread = _SAYS_NOTHING.sub("", _VALUE.sub("", said.text))
    beside_its_matter = "".join(one for one in unread if one not in row.matter)
    if unread in row.matter or (row.intent in ENTRIES and _MERE_MANNER.fullmatch(beside_its_matter)):
        unread = ""
    may_say_more = row.intent in PROBLEMS and len(unread) <= MOST_UNREAD and not ANY_MARK.search(unread)
    is_reworded = row.intent in PROBLEMS and _WORDS_ANEW.search(_VALUE.sub("", said.text)) and len(unread) > 3
    return wanted if not unread or (may_say_more and not is_reworded) else {}


def is_worked_out(said: Said) -> bool:
    """From what is on the row: so many days later, one degree less."""
    return any(one["by"] or one["step"] for one in _VALUE.finditer(said.text))


def _value(found: re.Match[str], said: Said, row: OnARow) -> Facts:
    part, is_a_plan = said.part(found[0]), row.intent is Intent.PLAN_MEETING
    if found["by"]:
        return _shifted(row, part, -1 if found["sooner"] else 1)
    if found["step"] or found["grade"]:
        return _graded(row, found) if RowFact.GRADE in row.facts else {}
    if found["hour"]:
        time = part.time()
        is_so = time and time.at == row.facts.get(RowFact.HOUR)
        return (
            {RowFact.HOUR: row.facts[RowFact.HOUR] if is_so else part.words}
            if row.has_an_hour_to_come
            else {}
        )
    if found["length"]:
        return {RowFact.LENGTH: str(part.minutes())} if RowFact.LENGTH in row.facts and part.minutes() else {}
    if found["who"]:
        return _person(row, part, said)
    number = part.first(NUMBER) if found["number"] else None
    if found["place"] or (number or 0) > LAST_DAY:
        room = re.sub("[0-9]{3,4}", part.words, row.facts.get(RowFact.PLACE, "")) if number else part.words
        return {RowFact.PLACE: room} if is_a_plan and part.words in room else {}
    if found["number"] and not (part.words.isdecimal() and len(part.words) == 2):
        return {}
    is_to_come = row.is_past and (part.glance(Tense.PAST) or said.today) > said.today
    return {} if is_to_come else {RowFact.DAY: _day(row, part)}


def _day(row: OnARow, said: Said) -> str:
    """In his own words, unless it is the day that is there: the card knows which month a bare 22号 is in."""
    named, tense = said.first(DAY), Tense.PAST if row.is_past else Tense.FUTURE
    bare = said.first(NUMBER) or (named and not named.month and named.day)
    if row.day is not None and (bare == row.day.day or said.glance(tense) == row.day):
        return in_full(row.day)
    return said.words + "号" * (said.first(NUMBER) is not None)


def _shifted(row: OnARow, said: Said, sign: int) -> Facts:
    length, hour = said.length(), row.facts.get(RowFact.HOUR)
    if length is not None and (length.days or length.workdays) and row.day is not None:
        return {RowFact.DAY: in_full(length.moved(row.day, sign, said.calendar))}
    if length is not None and length.minutes and RowFact.LENGTH in row.facts:
        lasted = int(row.facts[RowFact.LENGTH]) + length.minutes * sign
        return {RowFact.LENGTH: str(lasted)} if lasted > 0 else {}
    if length is None or not length.minutes or hour is None or not row.has_an_hour_to_come:
        return {}
    hours, minutes = map(int, hour.split(":"))
    then = datetime.combine(said.today, said.at.timetz()).replace(hour=hours, minute=minutes)
    return {RowFact.HOUR: f"{then + timedelta(minutes=length.minutes * sign):%H:%M}"}


def _graded(row: OnARow, found: re.Match[str]) -> Facts:
    grades = list(SEVERITY_NAMES.values())
    at = grades.index(row.facts[RowFact.GRADE]) + (-1 if found["down"] else 1)
    named = found["grade"] and SEVERITY_NAMES[Severity(severity_of(found["grade"]) or Severity.MINOR)]
    return {RowFact.GRADE: named or grades[min(max(at, 0), len(grades) - 1)]}


def _person(row: OnARow, who: Said, said: Said) -> Facts:
    names = [one.name for one in who.known()] if who.first(NAME) else [said.speaker.name]
    is_instead = RowFact.PERSON in row.facts and said.has(_INSTEAD)
    fact = RowFact.OWNER if row.intent is Intent.PLAN_ITEM else RowFact.PERSON if is_instead else None
    return {fact: names[0]} if fact and names else {}


def as_on(other: OnARow, row: OnARow, words: str) -> Facts:
    """The facts of the other row that the words name; if they name none, the one in which the two differ."""
    differ = [fact for fact, it in other.facts.items() if row.facts.get(fact, it) != it]
    named = [fact for fact in _FACT_CALLED if _FACT_CALLED[fact].search(words)]
    named = [one for one in named if one not in _PEOPLE] or named  # 两个人的日子
    meant: Sequence[RowFact] = [one for one in differ if one in named] if named or differ[1:] else differ
    return {fact: other.facts[fact] for fact in meant}
