"""下周二早上八点提醒我交笔记: when somebody wants to be reminded, and of what."""

import re
from dataclasses import replace
from datetime import date, timedelta

from bot.language.intents import Slots
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, EVENING = 60, 18
_A_PART_OF_THE_DAY = phrase("[早晨午]|上班")
REMIND_ME = f"(?:(?:提醒|提示|招呼|[叫喊催吱]|通知)(?:(?:{NUMBER}|一)?[下声])?[我俺](?!们)|给[我俺]提个醒)"
_HOURS = {
    "[早晨]|上班": "08:30",
    "上午": "09:00",
    "中午": "12:00",
    "下班": "17:00",
    "下午|午后": "14:30",
    "晚|夜": "19:00",
}
"""For a part of the day."""
_WHEN = f"(?:以后|每(?:天|个(?!月))?|个月|周(?:{NUMBER}|[一二三四五六日])|{DAY}(?:[早晚](?![点一]))?|{PERIOD}|{PART}|{TIME}|[过等]{LENGTH}[之以]?后?(?=(?:再|记得)?[提叫喊])|{LENGTH}[之以]?[后前]|{NUMBER}?[上下]班[之以]?[前后时]?|的时候|这个?(?:点|时[候间])|左右|那天|到时候?|[的在 ])"
_ASKING = phrase(
    f"(?:麻烦|请于?|劳驾|帮忙|你|您|记得|能不能|可以|能|再|也|都|{_WHEN})*{REMIND_ME}(?:(?:{NUMBER}|一)?[下声遍](?!班)|(?<=再提醒我){NUMBER}次(?!性))?{_WHEN}*"
)
_OF_THE_DAY = f"(?:{PART}|[早晚]|{NUMBER}?一?上班)"
_ONE_TIME_AND_ANOTHER = phrase(
    f"^(?:(?:{DAY}{_OF_THE_DAY}?|{PART}){TIME}?{REMIND_ME}(?={DAY}[早晚]?{TIME}?(?:{EVENT}|[^，。{TIME[1:-1]}{PART[1:-1]}]{{2}}))"
    f"|{DAY}?{_OF_THE_DAY}{REMIND_ME}(?={TIME}[开上有去]))"
)
"""周一提醒我周二三点开会: the second is that of the matter."""
_BESIDE = phrase(
    "^(?:[，。 ]|那个(?=[，。 ]|$)|我是说|晕(?![车船])|唉|哎呀?|哦|嗯|(?:好[吧的嘞滴]|行吧)[，。 ]+(?:那(?=[补交去学开]))?|啊？|那?(?:再|重新)[设定]一[下个]|一次(?!性)|对了|那就|好了|请?[自从].{1,3}起(?=[，。 ]|$)|我说的是提醒|不是[^，。]{1,6}[，。 ]+是?)+|(?:[，。？！ 吧呗啊哈呀]|吗(?=，我?怕|。?$)|行[不吗]行?|好[不吗]好?|可以[不吗]|要得不|谢谢|我?老是?忘|我?(?:怕|别)(?:我|到时候|又)?(?:忙|一忙起来就)?忘[了记]+|我记性不好)+$"
)
_ONLY_LEADS_IN = phrase("(?:^|(?<=[，。 ]))那么?就?$")
_WHY_HE_NEEDS_IT = phrase(
    "(?:^|[，。 ])(?:(?:我|[省免]得|不然|要不)(?![^，。 ]*[别不][要能]?忘)[^，。 ]{0,10}(?:[就老总爱会易又给我]忘|记不住|记性)[^，。 ]{0,3}"
    "|我?(?:眼[睛神]|耳朵)[^，。 ]{0,3}(?:不好使?|花了|背)|我?(?:年纪|岁数)大了)(?=[，。 ]|$)"
    "|(?:^|[，。 ]|(?=我怕|不然|[省免]得))(?:我?(?:手上)?事[儿情]?太[多杂]了?)?(?:我?怕|不然|[省免]得|我准)[^，。 ]{0,14}(?:忘[了记]*|漏了?|过头了|拖过去了)(?=[，。 ]|$)"
    "|[，。 ](?:[莫别](?:让我|给?搞)?忘[记了]+|辛苦[你您]?了?)(?=[，。 ]|$)"
)
_LEANS_ON_THE_STORY = phrase(
    "^[^，。 ]{0,4}[这那他她它]|^(?:[别不莫谢要我到]|[省免]得|[^，。 ]{1,2}(?:[，。 ]|$)(?<!补学))"
)
_WHEN_FIRST = phrase(f"^[，。 ]*(?:{DAY}|{PART}|{TIME})+[，。 ]")
_ONLY_WHEN = phrase(f"(?:{DAY}|{PART}|{TIME}|[，。 ])+")
_EVERY_WEEK = phrase("每(?:个?(?:周|星期|礼拜))([一二三四五六日天])")
_MIDNIGHT = phrase("(?:晚上?|夜里|半夜)(?:12|十二)[点:]")
_EVERY_MONTH = phrase("每个?月")
_IN = phrase(f"({LENGTH})[之以]?后|[过等]({LENGTH})")


def own_reminder(said: Said) -> Slots:
    """The time beside 提醒我, else any that is named."""
    asking = _ASKING.search(said.text)
    asking = _before_another_time(said) or asking
    when = said.part(asking[0]) if asking is not None else said
    is_on_another_day = (
        _day(when) is not None and len(re.findall(DAY, said.text)) > 1 and said.has(_ONE_TIME_AND_ANOTHER)
    )
    is_tonight = said.has(_ONE_TIME_AND_ANOTHER) and when.first(DAY) is None and hour_of(when) is not None
    day = _day(when) or (None if is_tonight else _day(said))
    hour = hour_of(when) or (None if is_on_another_day else hour_of(said))
    later = _IN.search(when.text)
    length = said.marks.value(later[1] or later[2]) if later is not None else None
    if length is not None and not length.days and length.minutes:
        moment = said.at + timedelta(minutes=length.minutes)
        day, hour = moment.date(), f"{moment:%H:%M}"
    elif length is not None and length.days:
        day = said.today + timedelta(days=length.days)
    if hour is None and _SAME_HOUR.search(when.words.partition("提醒")[0]):
        hour = f"{said.at:%H:%M}"
    if day is None and hour is not None and "再" in when.words and not _A_PART_OF_THE_DAY.search(said.words):
        hour = _this_evening(said, hour)
    if hour is not None and hour.startswith("12") and _MIDNIGHT.search(said.words):
        day, hour = (day or said.today) + timedelta(days=1), f"00{hour[2:]}"
    if day is None and hour is not None:
        day = said.today + timedelta(days=hour <= f"{said.at:%H:%M}")
    before, _, behind = said.text.partition(asking[0]) if asking is not None else ("", "", said.text)
    before = "" if behind_the_wish(said) else _WHY_HE_NEEDS_IT.sub("", _ONLY_LEADS_IN.sub("", before))
    rest = before + _WHY_HE_NEEDS_IT.sub("", behind)
    note = "" if _ONLY_WHEN.fullmatch(rest) else note_of(said.part(rest))
    return {"date": day, "time": hour, "note": note or None}


def behind_the_wish(said: Said) -> str:
    """What he is to be reminded of, where that follows 提醒我 and does not lean on the story before it [decision 235]."""
    asking = _before_another_time(said) or _ASKING.search(said.text)
    behind = _WHY_HE_NEEDS_IT.sub("", said.text[asking.end() :]) if asking else ""
    words = note_of(said.part(_WHEN_FIRST.sub("", behind)))
    return "" if _ONLY_WHEN.fullmatch(behind) or _LEANS_ON_THE_STORY.search(words) else words


def _before_another_time(said: Said) -> re.Match[str] | None:
    """Not 下午提醒我两点开会, where the usual hour of the afternoon is too late."""
    found, then = _ONE_TIME_AND_ANOTHER.match(said.text), said.time()
    if found is None or then is None or re.match(DAY, said.text[found.end() :]):
        return found
    return found if (hour_of(said.part(found[0])) or "") < then.at else None


def _this_evening(said: Said, hour: str) -> str:
    """10点半再提醒我, said at nine in the evening."""
    later = f"{int(hour[:2]) + 12}{hour[2:]}"
    return later if said.at.hour >= EVENING and f"{said.at:%H:%M}" < later < "24" else hour


def note_of(said: Said) -> str:
    """Without what only leads to it, or away."""
    note = _BESIDE.sub("", said.words)[:LONGEST]
    return note if len(note) > 1 else ""


def _day(said: Said) -> date | None:
    weekly = _EVERY_WEEK.search(said.words)
    if weekly is not None:
        weekday = min("一二三四五六日天".index(weekly[1]), 6)
        return said.today + timedelta(days=(weekday - said.today.weekday()) % 7)
    day = said.glance(Tense.FUTURE)
    if day == said.today and _EVERY_MONTH.search(said.words):
        return replace(said, at=said.at + timedelta(days=1)).glance(Tense.FUTURE)
    span = said.part(said.text).span(Tense.FUTURE) if day is None and said.first(PERIOD) else None
    return day or (max(date.fromisoformat(span["from"]), said.today) if span else None)


def hour_of(said: Said) -> str | None:
    """As it is named, or the usual one of a part of the day."""
    time = said.time()
    return time.at if time else next((at for part, at in _HOURS.items() if re.search(part, said.words)), None)


OR_ELSE_OF = "or_else_of"
"""The slot with what he is to be reminded of, where no reminder stands that could be moved."""
_MOVED = phrase(
    f"(?:改[到成在为]?|(?<=提醒)[挪推换][到成]|提醒不要了[，。 ]*|提醒的?(?:时间|日期|日子)?(?:不对|[定设说写弄]?错了)[，。 ]*(?:应该)?是)((?:{DAY}|{PART}|{TIME})+)"
)


def moved_reminder(said: Said, words: str = "") -> Slots:
    """改下午两点提醒: the new day or hour of one that stands; nothing where none is moved."""
    to = _MOVED.search(said.text) if "提醒" in said.words and said.event() is None else None
    is_what_it_is_of = to is not None and re.search("提醒我把", said.text[: to.start()])
    when = said.part(to[1]) if to is not None and not is_what_it_is_of else None
    or_else_of = re.sub("[，。 ]*改[到成在为]?$", "", words) or None  # 今天查不了改到
    if when is None:
        return {}
    asking = _ASKING.search(said.text)
    hour = hour_of(when) or (hour_of(said.part(asking[0])) if asking else None)
    return {"date": _day(when), "time": hour, OR_ELSE_OF: or_else_of}


def once_more(said: Said) -> Slots:
    """过一个钟再喊我, 十点吧, of one that has just come: an hour of this evening is not one of tomorrow morning."""
    day, hour, length = _day(said), said.time(), said.length()
    if hour is None and length is not None and length.minutes and not length.days:
        moment = said.at + timedelta(minutes=length.minutes)
        return {"date": moment.date(), "time": f"{moment:%H:%M}"}
    last_named = [said.part(one).glance(Tense.FUTURE) for one in re.findall(DAY, said.text)]
    day, now = max(filter(None, last_named), default=day), f"{said.at:%H:%M}"
    at = hour.at if hour else now if day and _SAME_HOUR.search(said.words) else hour_of(said) if day else None
    if at is None or day not in (None, said.today):
        return {"date": day, "time": at}
    later = next((one for one in (at, f"{int(at[:2]) + 12}{at[2:]}") if now < one < "24"), None)
    return {"date": said.today + timedelta(days=later is None), "time": later or at}


_SAME_HOUR = phrase("这个?(?:点|时[候间])|同一时间")


_FOR_OTHERS = phrase("^不是提醒我[，。 ].*大家|^(?:那|就|帮我|请)*(?:(?:通知|发给)大家吧?。?$|现在就?发)")


def is_for_others(words: str) -> bool:
    """通知大家, 现在就发: no yes to a reminder for oneself, and no change of it."""
    return _FOR_OTHERS.search(words) is not None
