"""五楼那个会推迟一天, 下周的两个会都取消: which of the planned meetings is to be changed, and how [decision 61].

What it is called stands before the verb, and what is new behind it.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from bot.domain.activity import Activity, Event
from bot.language.context.referring import is_at_that_time
from bot.language.intents import Asked, Values
from bot.language.marking.days import LAST, Day, Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.changes import in_that_week
from bot.language.slots.restating import SHIFTED
from bot.language.slots.topics import place

LONGEST, AFTER_LUNCH, NOON = 40, "14:00", "12:00"
AT_ITS_END, MOST = timedelta(days=7), 5
_CALLS_OFF = "取消|不[开上学搞办]了|暂停|停[一了]"
_MOVES = "改[到在去回]|[挪换调推][到至在去]|推迟|提[前早]|往[前后][提推挪]|顺延|延[期后]"
_MAY_BE = phrase(f"{_CALLS_OFF}|{_MOVES}|[改换]|不[在去].{{2,8}}[，, ][在到去]")
_VERB = phrase(f"(?P<off>{_CALLS_OFF})|(?P<ahead>{_MOVES})|(?<![不整修更批])[改换](?!届)[成为]?")
_OF_A_RECORD = phrase(
    "登记|记录|[记写登报弄]错|[实应]到|上[次回周]|上个?月|[昨前]天|已经开|开过|才开|后来|[开上]的是|请假|假|问题|整改|通知|提醒|主题(?!党日)|议[题程]|环节|主[讲持]"
)
_STAYS = phrase("[，。 ][^，。 ]*照[常旧][^，。 ]*")
_WILL_NOT_DO = phrase(
    f"(?<=[，。 ]){DAY}[^，。 ]{{0,4}}(?:没空|不行|有[事庭会]|冲突|开庭|出差|不在)[，。 ](?=就?[改挪推放])"
)
_TELL_THEM = phrase(
    f"(?:^|[，。 ])(?:请|帮我|麻烦)?(?:通知一?下?大家一?下?|[跟和给]大家[说讲](?:一|{NUMBER})?[声下])[吧啊]?(?:[，。 ]|$)"
)
_OFF_AND_MOVED = phrase(f"(?:{_CALLS_OFF})了?[，。 ](?=[改挪推换][到至]?(?:{DAY}|{PART}|{TIME}))")
_VERB_FIRST = phrase("^(?:请|帮我|麻烦)*(取消)掉?([^，。 ]+会)[吧。]*$")
_ELSEWHERE = phrase("(?:不[在去][^，。 ]{2,8}|换个?地方)[，。 ](?:改?[在到去])")
_BUT = phrase(f"除了({EVENT})以?外?[，。 ]?")
_A_MEETING = phrase(f"{EVENT}|会(?![儿上后]|议室)|活动")
_ALL = phrase(f"都|全部?|(?<!第){NUMBER}[个场次]|几个|剩下")
_OURS = phrase("我们组|咱们?组")
_HIS_GROUP = phrase(f"({NAME})他?们?组")
_ROOM = phrase("[0-9]{3,4}|[一二三四五六七八九十0-9]楼")
_NEW_PLACE = phrase(f"[成为到在去至]?(?P<where>{NUMBER}(?:会议)?室?|线上)(?:开|吧|了)*(?=$|[，。 ])")
_A_PLACE = phrase("[室厅楼馆园院堂庭区地心场0-9]$")
_ROOM_BEHIND = phrase(f"[，。 ](?P<where>{NUMBER}(?:会议)?室)")


@dataclass(frozen=True, slots=True)
class Replanned:
    """`meant` are all of them, or one of them where it `is_open`; `new` is the marked text from the verb on."""

    meant: tuple[Activity, ...]
    is_open: bool
    calls_off: bool
    new: str


def may_change_one(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and _MAY_BE.search(text) is not None


def replanned(said: Said, coming: Sequence[Activity]) -> Replanned | None:
    """None where the words are of none of these, or of two changes."""
    said = as_days(said.part(_in_plain_words(said.text)))
    spared = _BUT.search(said.text)
    if spared is not None:
        coming = [one for one in coming if not is_called(said.part(spared[1]), one)]
        said = said.part(said.text.replace(spared[0], ""))
    verb = _VERB.search(said.text)
    if verb is None or _OF_A_RECORD.search(said.words) or re.search(EVENT, said.text[verb.end() :]):
        return None
    called = next(
        (one for one in reversed(re.split("[，。 ]", said.text[: verb.start()])) if _A_MEETING.search(one)),
        "",
    )
    fits = [one for one in coming if called and is_called(said.part(called), one)]
    of_study = bool(fits) and all(one.event is Event.FRIDAY_STUDY for one in fits)
    if not fits or (of_study and not (verb["off"] or verb["ahead"])):
        return None  # 改成 is as often of the last one's record
    of_all = _ALL.search(called) is not None or len(re.findall(f"{EVENT}|{DAY}", called)) >= 2 * len(fits) > 2
    of_all = of_all and not (of_study and len(fits) > MOST)  # 以后的学习都…: the card shows the next
    of_all = of_all or len(re.findall(DAY, called)) == len({one.held_on for one in fits}) > 1
    of_all = of_all or len({(one.held_on, one.starts_at) for one in fits}) == 1  # held as one
    is_open = len(fits) > 1 and not of_all and not of_study
    return Replanned(
        tuple(fits if of_all or is_open else fits[:1]), is_open, bool(verb["off"]), said.text[verb.start() :]
    )


def _in_plain_words(text: str) -> str:
    """Without what stays and whom to tell; 不开了，改到周三 moves it, and so does 不在三楼了，去五楼."""
    text = _VERB_FIRST.sub(r"\2\1", _TELL_THEM.sub("", _STAYS.sub("", text)))
    return _ELSEWHERE.sub("改在", _OFF_AND_MOVED.sub("", text))


def each_change(said: Said) -> list[Said]:
    """支委会改10点，党员大会改4点: clause by clause, where each has a meeting and a verb of its own."""
    clauses = [one for one in re.split("[，。； ]", _in_plain_words(said.text)) if one]
    are_whole = all(re.search(EVENT, one) and _VERB.search(one) for one in clauses)
    return [said.part(one) for one in clauses] if len(clauses) > 1 and are_whole else [said]


_HAS_BEEN = phrase("(?:上[次回周]|上个?月|[昨前]天|已经开过)[^，。没未原本]*[改换]")


def is_of_one_held(text: str) -> bool:
    """上个月的党员大会地点改为报告厅"""
    return _HAS_BEEN.match(text) is not None


def tells_them_too(said: Said) -> bool:
    return _TELL_THEM.search(said.text) is not None


def is_called(called: Said, one: Activity) -> bool:
    """Whether kind, group, day and room fit it, as far as they are said."""
    events = {each.event for each in called.values(EVENT) if each.event is not None}
    if (one.event not in events) if events else (one.event is Event.FRIDAY_STUDY or called.outside()):
        return False
    his = _HIS_GROUP.search(called.text)
    whose = (
        called.speaker if _OURS.search(called.words) else next(iter(called.known()), None) if his else None
    )
    if (whose.group if whose else called.group()) not in (None, one.group):
        return False
    if re.search(PART, called.text) and not is_at_that_time(called.words, one.starts_at or AFTER_LUNCH):
        return False
    rooms = _ROOM.findall(called.marks.plain(re.sub(f"{DAY}|{TIME}|{PERIOD}", "", called.text)))
    return all(room in one.place for room in rooms) and _is_then(called, one.held_on)


def _is_then(called: Said, on: date) -> bool:
    """周三的 is of the first Wednesday that has one; an hour or half a day without a day is of today."""
    days: list[Day] = list(called.values(DAY))
    if days:
        return any(_is_that_day(called, day, on) for day in days)
    span = called.aside().span(Tense.FUTURE)
    if span is not None:
        return bool(span["from"] <= str(on) <= span["to"])
    return on == called.today or not re.search(PART, called.text)


def _is_that_day(called: Said, day: Day, on: date) -> bool:
    named = day.on(called.today, Tense.FUTURE, called.calendar)
    if named is not None and day.day == LAST and day.then is None:
        return named - AT_ITS_END <= on <= named
    return on == named or (
        named == called.today and day.week is None and on == named + AT_ITS_END and bool(day.weekday)
    )


def what_is_new(new: Said, one: Activity) -> Values:
    """Day, hour and place. Half a day that its hour does not lie in is an hour that is not known: `time` is None."""
    told: Values = {}
    new = new.part(_WILL_NOT_DO.sub("", new.text))
    target, shifted, time = new.first(DAY), SHIFTED.search(new.text), new.time()
    if target is not None:
        told["to"] = in_that_week(new, target, one.held_on, new.aside().day(Tense.FUTURE))
    elif shifted is not None and (length := new.marks.value(shifted["by"])):
        sign = -1 if shifted["sooner"] else 1
        day = length.moved(one.held_on, sign, new.calendar)
        told |= {"to": day} if day != one.held_on else _shifted(one, (length.minutes or 0) * sign)
    elif (week := new.first(PERIOD)) is not None and week.unit == "week" and "同一" in new.words:
        told["to"] = week.span(new.today, Tense.FUTURE)[0] + timedelta(days=one.held_on.weekday())
    if "to" in told and (by_the_clock := _by_minutes(new, one)):
        told |= by_the_clock
    if time is not None:
        told["time"] = time.at
    elif re.search(PART, new.text) and one.starts_at and not _lies_in(new.words, one.starts_at):
        told["time"] = None
    room = _NEW_PLACE.search(_VERB.sub("", new.text)) or _ROOM_BEHIND.search(new.text)
    where = place(new.part(re.sub(f"^[改换挪调][成为到在去至]?(?!{LENGTH})", "在", new.text)))
    where = where if where and (_A_PLACE.search(where) or new.words.startswith(("改去", "改在"))) else None
    where = re.sub("^改[在到去]", "", where or "") or (new.plain(room["where"]) if room else "")
    return told | ({"place": where} if where else {})


def what_he_has_not_said(new: Said, told: Values) -> Asked | None:
    """党员大会改下午; 换个地方"""
    if told.get("time", "") is None:
        return Asked("请问改到几点？", lacks="time")
    if not told and re.fullmatch("要?[改换]个?(?:地方|地点|会议室|房间|屋)吧?。?", new.words):
        return Asked("请问改到哪里？", fills="place")
    is_open = not told and re.fullmatch("改(?:一?下|个?时间)吧?。?", new.words)
    return Asked("请问改到哪一天、几点？", lacks="date") if is_open else None


def _by_minutes(new: Said, one: Activity) -> Values:
    """改到周三，提前半小时; not 提前十分钟到"""
    for found in SHIFTED.finditer(new.text):
        length = new.marks.value(found["by"])
        if length.minutes and not length.days and re.match("开?始?吧?(?:[，。]|$)", new.text[found.end() :]):
            return _shifted(one, length.minutes * (-1 if found["sooner"] else 1))
    return {}


def _shifted(one: Activity, minutes: int) -> Values:
    if not one.starts_at:
        return {"time": None}
    hour, minute = divmod(int(one.starts_at[:2]) * 60 + int(one.starts_at[3:]) + minutes, 60)
    return {"time": f"{hour:02}:{minute:02}"} if 0 <= hour < 24 else {}


def _lies_in(words: str, starts_at: str) -> bool:
    return starts_at >= "18:00" if "晚" in words else is_at_that_time(words, starts_at)
