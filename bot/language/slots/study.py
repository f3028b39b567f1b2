"""One's own attendance: check-in, study, make-up [talk 12]."""

import re
from datetime import date, timedelta

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense, monday, nearest_weekday
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import FRIDAY, Said, reading
from bot.language.phrase import phrase
from bot.language.slots.apart import each_clause, each_dated_length
from bot.language.slots.held import lasted
from bot.language.slots.home_study import is_by_himself, is_no_attendance
from bot.language.slots.lengths import in_all, is_of_something_else
from bot.language.slots.topics import take_topic

_FEELING = phrase(
    "收获|感触|感想|真是|真好|太好|满满|哈哈|精彩|受益|有意思|辛苦|讲得|真不错|不错|很好|有点长|好累|无聊|(?:感谢|谢谢)(?!.{0,3}(?:批准|提醒|理解))|期待"
)


def praises(text: str) -> bool:
    """How it was, not that one was there: 今天的学习收获满满."""
    return _FEELING.search(text) is not None


def make_up(said: Said) -> Reading:
    """The day that was missed, and what was learnt instead."""
    event = said.event()
    topic, rest = take_topic(said, studied=True)
    if topic is not None and not _may_be_studied(topic.text):
        topic = None
    day = next(
        (
            day
            for one in ((said,) if said.has(_NAMED_WITH_ITS_DAY) and not rest.first(DAY) else (rest, said))
            if (day := one.part(_without_day_of_doing(one)).session_day(event, Tense.PAST)) is not None
        ),
        None,
    )
    if day is None and _is_of_an_earlier_month(said):
        said.ask("请问补的是哪一天的？请说日期，如“11月20日的学习补了”。")
    said.check_not_future(day)
    said.check_session(event, day)
    return reading(
        Intent.MAKE_UP,
        event=said.event_code() or None,
        date=day,
        topic=topic.text if topic else None,
        minutes=rest.minutes(),
    )


_NAMED_WITH_ITS_DAY = phrase(f"{DAY}的?{EVENT}")
_SOME_OF_A_TIME = phrase(f"{PERIOD}[^，。]{{0,8}}[那这的](?:{NUMBER}|几)?[次回]")
"""上个月请假的那两次: which they were is not guessed."""


def _is_of_an_earlier_month(said: Said) -> bool:
    found = _SOME_OF_A_TIME.search(said.text)
    span = said.part(found[0]).span(Tense.PAST) if found is not None else None
    return span is not None and span["to"] < said.today.replace(day=1).isoformat() and "月" in said.words


_OF_WHAT_WAS_MISSED = phrase(
    f"(?:{PART})?(?:的|那|这|(?:{BRANCH}|支部)的?{EVENT}|{EVENT}|缺|没|未|落|欠|请|漏|错过|因)"
)


_WEEKEND = (6, 7)
_AFTER_ITS_WEEK = phrase(f"(?:{PERIOD}的?{EVENT}|[缺落欠]下?的那?[次回])我?{DAY}补|^{DAY}我?把{PERIOD}")
_WHEN_DONE = phrase(
    f"于{DAY}(?=完成了?补学)|(?:趁着?|利用){DAY}|{DAY}(?:{PART})?(?:在家|抽空|我|就|已经?)*(?=把{DAY})"
)


_THEN_FOR_THAT_DAY = phrase(f"^我?{DAY}(?:{PART})?(?=(?:在家|[花用]了?{LENGTH})+补学?了?，?{DAY})")


def for_the_day_missed(said: Said) -> Said:
    """前天花了一小时补学11号的内容: the first day is no rival of the second."""
    return said.part(_THEN_FOR_THAT_DAY.sub("", said.text)) if said.has(_THEN_FOR_THAT_DAY) else said


def _without_day_of_doing(said: Said) -> str:
    """昨晚补的, 趁周日把…: when it was made up for, unless what was missed is said to be of that day."""

    def kept(found: re.Match[str]) -> str:
        day = said.marks.value(found[0])
        recent = day.shift in (0, -1) or day.weekday in _WEEKEND or bool(_AFTER_ITS_WEEK.search(said.text))
        return "" if recent and not _OF_WHAT_WAS_MISSED.match(said.text, found.end()) else found[0]

    return re.sub(DAY, kept, _WHEN_DONE.sub("", said.text))


_SESSIONS = phrase(
    rf"{DAY}(?:{PART})?的?{EVENT}(?:[ ，、]?(?:和|及|跟|与|还有|，|、| ){DAY}(?:{PART})?的?{EVENT})+"
)


def each_session(said: Said) -> list[Said]:
    """我参加了6月3日的主题党日和6月5日的学习: one part for each, with the same words around it."""
    found = _SESSIONS.search(said.text)
    if found is None:
        return [said]
    return [
        said.part(f"{said.text[: found.start()]}{one}{said.text[found.end() :]}")
        for one in re.findall(rf"{DAY}(?:{PART})?的?{EVENT}", found[0])
    ]


_STUDIED = f"{PART}[又还再]?(?:自学|{EVENT}|学|看|读)[^，。]{{0,10}}{LENGTH}"
_TWICE_THAT_DAY = phrase(f"^我?{DAY}?{_STUDIED}，{_STUDIED}。?$")
"""上午自学1小时，下午自学2小时"""


_TWICE_ALIKE = phrase(f"^我?{DAY}?{PART}(自学了?|[学看读]了){LENGTH}，{PART}[又还再]?\\1{LENGTH}。?$")


def _twice_as_long(said: Said) -> int | None:
    """Two that are alike would be taken for one said twice: they are one entry."""
    lengths = [one.minutes for one in said.values(LENGTH)] if said.has(_TWICE_ALIKE) else []
    return sum(lengths) if len(lengths) == 2 and lengths[0] and lengths[0] == lengths[1] else None


def each_day_of_it(said: Said) -> list[Said]:
    """周一学了四十分钟，周二一小时; but 前天堵了三个小时 tells of no study."""
    parts = each_dated_length(said)
    parts = [one for one in parts if one.minutes() is not None] or parts
    if len(parts) > 1 or not said.has(_TWICE_THAT_DAY) or _twice_as_long(said):
        return parts
    day = "".join(re.findall(DAY, said.text)[:1])
    return [
        one if one.first(DAY) else one.part(day + one.text)
        for one in each_clause(said, f"{PART}[^，]*{LENGTH}")
    ]


_FORGOT_THE_LAST = phrase(
    "^我?上(?:[次回]|个?(?P<week>周|星期|礼拜))[^，。]*(?:，[^，。]*)?(?:[忘漏][了记]*签到?|没签[到上])了?(?:，[^，。]{0,4}补[^，。]*)?。?$"
)
"""上次学习忘签到了: not today's."""


def _that_he_forgot(said: Said) -> date | None:
    found = _FORGOT_THE_LAST.match(said.words)
    if found is None or said.event_code() not in (None, Event.FRIDAY_STUDY):
        return None
    before = monday(said.today) if found["week"] else said.today
    return nearest_weekday(before - timedelta(days=1), FRIDAY, Tense.PAST)


def check_in(said: Said) -> Reading:
    day = said.day(Tense.PAST) or _that_he_forgot(said)
    said.check_not_future(day)
    return reading(Intent.CHECK_IN, event=said.event_code(), date=day)


def study(said: Said) -> Reading:
    """When, how long, and what."""
    topic, rest = take_topic(said, studied=True)
    event = said.event()
    if topic and rest.first(DAY) is None and (its_day := _DAY_IN_A_TOPIC.search(said.text)):
        topic, rest = take_topic(said.part(said.text.replace(its_day[0], "，")), studied=True)
        rest = rest.part(its_day[0] + rest.text)
    day = rest.session_day(event, Tense.PAST) or (
        _unless_last_night(rest) if rest.first(DAY) is None else None
    )
    if day == said.today and said.at.hour < DAWN and _TONIGHT.search(said.words):
        day -= timedelta(days=1)
    if day and event and event.event is Event.FRIDAY_STUDY and day.isoweekday() != FRIDAY:
        coming = said.other_day_of_that_name(day)
        day = (
            coming
            if coming and said.calendar.is_study_friday(coming) and day.month != said.today.month
            else day
        )
    said.check_not_future(day)
    said.check_session(event, day)
    text = _LEFT_OF_A_LENGTH.sub("", topic.text) if topic and _may_be_studied(topic.text) else None
    alone = (event is None and is_no_attendance(said, day)) or is_by_himself(said, day) or None
    minutes = (
        in_all(said) or rest.minutes() or (lasted(said) if said.has(_FROM_ONE_HOUR_TO_ANOTHER) else None)
    )
    minutes = (
        None if is_of_something_else(said) else _twice_as_long(said) or minutes or _so_many_minutes(said)
    )
    return reading(Intent.LOG_STUDY, date=day, minutes=minutes, topic=text, alone=alone)


_DAY_IN_A_TOPIC = phrase(f"(?<=[！|/+]){DAY}(?:{PART}|[早晚])?(?=[|/]|{LENGTH})")
"""自学卡！昨晚45分钟: a sign sets it off, though that is no pause."""
_SO_MANY = phrase(f"(?:自学|[学看读]了|{EVENT}了?)({NUMBER})分(?:[，。 ]|$)")


_OF_POINTS, _LIKE_MINUTES = phrase("强国|积分|平台|[考答]"), range(10, 91)


def _so_many_minutes(said: Said) -> int | None:
    """自学40分; of 学习强国 it may be points."""
    found = _SO_MANY.search(said.text) if not _OF_POINTS.search(said.words) else None
    many = said.marks.value(found[1]) if found else 0
    return int(many) if many in _LIKE_MINUTES else None


_LEFT_OF_A_LENGTH = phrase("(?<=..)(?:[那这]+|将近|接近|差不多|大[约概]|各|[两三][次回遍])$")
_FROM_ONE_HOUR_TO_ANOTHER = phrase(f"{TIME}(?:一直)?[学看读]到{TIME}")
_IN_THE_EVENING = phrase("^我?(?:晚上|夜里)[^，。]*[了过]")
_TONIGHT = phrase("今天?晚")
DAWN, NOON = 5, 12


def _unless_last_night(said: Said) -> date:
    """晚上自学了一小时, said in the morning."""
    return said.today - timedelta(days=bool(said.at.hour < NOON and _IN_THE_EVENING.match(said.words)))


def _may_be_studied(topic: str) -> bool:
    """算补25号的 and 上礼拜五的补好 tell what is to be recorded, not what it was about."""
    if (
        topic.startswith("我")
        or _OF_THAT_DAY.fullmatch(topic)
        or not _WORDS.search(topic)
        or _NOT_A_TOPIC_OF_STUDY.fullmatch(topic)
    ):
        return False
    return "《" in topic or _OF_THE_RECORD.search(topic) is None


_WORDS = phrase("[\u4e00-\u9fff]{2}|[A-Za-z]{2}")
_OF_THE_RECORD = phrase(
    r"补(?!充|偿)|登记|登一|记一|记上|钟头|请假|忘了|没来|没去|^算|算(?:是)?\d|改成|帮我|麻烦|上个?(?:礼拜|星期|周)|顶(?:上|替)|才(?:看|学)"
)
_OF_THAT_DAY = phrase("[0-9月日号上周五那天次]+的?(?:学习)?(?:内容|材料|课)")
_NOT_A_TOPIC_OF_STUDY = phrase(
    "(?:了|的|完|成|参加|已|已经|过|一下|日|活动|录像|视频|回放|课|内容|学习|缺的|上|好|补完|补上|齐|全部"
    "|材料|做|弄|打卡|都|搞定|完事|记上|登记|记录|麻烦|啦|啊|呀)*"
)
