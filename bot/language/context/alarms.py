"""支委会前一天下午提醒我; 三点再来一次; 第一个删掉: a reminder of one's own that is told by something else [decision 98]."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, time, timedelta
from itertools import pairwise

from bot.language.cards.new_values import new_time
from bot.language.context.following_up import by_their_place
from bot.language.exactly.reminding import LONGEST, REMIND_ME, hour_of, note_of
from bot.language.marking import away, times
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.likeness import likest_of

A_MESSAGE = 120
"""More characters are a document, whatever it reminds of."""
MAY_BE_ONE = phrase(f"提醒|闹钟|{REMIND_ME}")

# ---------------------------------------------------------------------- counted from a meeting or a term

_ME = f"{REMIND_ME}(?:一?[下声](?!班))?"
_SPAN = r"半个?(?:小时|钟头)|(?:\d{1,3}|[一二两三四五六七八九十俩]{1,3})个?半?(?:小时|钟头|分钟|min|刻钟|天|周|星期|礼拜)"
_JUST_BEFORE = f"(?:(?<=学习)|(?<=开始)|(?<=[会课]))[之提]?前(?={REMIND_ME})"
_ONLY_BEFORE, _HAS_ITS_TIME = ("前", "之前", "提前"), phrase("[点:：].*[， ]|上午|早上")
SHORTLY = timedelta(minutes=30)
_APART = f"(?:提[前早]个?|[之以]?前|头)(?:{_SPAN})|(?:{_SPAN})[之以]?前|头天|[前头]一?(?=晚)|还[有剩差](?:{_SPAN})|[当那]天|当(?=晚)|第二天|次日|{_JUST_BEFORE}"
_COUNTED = phrase(
    f"(?P<of>.*?)的?(?P<apart>(?:{_APART})(?:[和跟、，](?:{_APART}))*)(?P<hour>[^，。]{{0,9}}?)[， ]?(?:的时候|左右|记得|麻烦|[都各再也就你请])*{_ME}(?P<rest>.*)"
)
_COUNTED_BEHIND = phrase(
    f"(?P<of>.*?)(?:记得|麻烦|[你请])*(?P<rest>{_ME}.*?)[， ]?(?P<apart>提[前早]个?(?:{_SPAN}))(?P<hour>[^，。]{{0,9}}?)(?:就行|就好|[吧哈。])*"
)
_AN_HOUR = phrase(f"(?:{PART}|{TIME}|{NUMBER}?[上下]班[前时]?|时候|[的晚早一 ])*(?:吧|就行|就好|。)*")
_A_LENGTH = phrase(times.LENGTH, re.VERBOSE)
_A_TERM = phrase("到期|截止|期限|限期|最后")
_A_MEETING = phrase("(?:开会|^会|的会议?)(?:开始)?[， ]?$")


@dataclass(frozen=True, slots=True)
class CountedFrom:
    """So long before (or after) what the words `of` name; `hour` and `note` are still to be marked."""

    of: str
    apart: tuple[timedelta, ...]
    hour: str
    note: str

    @property
    def is_of_a_term(self) -> bool:
        return _A_TERM.search(self.of) is not None

    @property
    def is_of_a_meeting(self) -> bool:
        return _A_MEETING.search(self.of) is not None


def counted(words: str) -> CountedFrom | None:
    """Whether `hour` is one, only its marks tell."""
    if len(words) > A_MESSAGE:
        return None
    if found := _COUNTED.fullmatch(words):
        rest = found["rest"]
    elif (found := _COUNTED_BEHIND.fullmatch(words)) and not re.search("点半?$", found["of"]):
        rest = re.sub(_ME, "", found["rest"], count=1)
    else:
        return None
    if found["apart"] in _ONLY_BEFORE and _HAS_ITS_TIME.search(found["of"]):
        return None
    each = re.split("[和跟、，]", found["apart"])
    return CountedFrom(found["of"], tuple(map(_apart, each)), found["hour"], rest)


def _apart(words: str) -> timedelta:
    if span := re.search(_SPAN, words):
        return -_length(span[0].replace("min", "分钟"))
    if words in _ONLY_BEFORE:
        return -SHORTLY
    return timedelta(days=1 if words in ("第二天", "次日") else 0 if words[0] in "当那" else -1)


def _length(words: str) -> timedelta:
    found = _A_LENGTH.fullmatch(words)
    length = (times.length(found) if found else None) or times.Length()
    return timedelta(days=length.days) if length.days else timedelta(minutes=length.minutes or 0)


def is_an_hour(said: Said) -> bool:
    """Or nothing."""
    return _AN_HOUR.fullmatch(said.text) is not None


def hour_and_note(hour: Said, rest: Said) -> tuple[str | None, str]:
    """提前两天提醒我收笔记，上午九点"""
    note, _, last = rest.text.rpartition("，")
    if not hour.text and last and is_an_hour(rest.part(last)):
        return hour_of(rest.part(last)), note_of(rest.part(note))
    return hour_of(hour), note_of(rest)


# ---------------------------------------------------------------------- several

_WHEN = f"(?:{PERIOD}?(?:{DAY}|{PART}|{TIME}|{LENGTH}[之以]?后)[的晚早 ]?)+"
_ASKS = phrase(f"(?P<when>{_WHEN}(?:[和跟、]{_WHEN})*)?(?:的时候|左右|[都各再也你])*{REMIND_ME}")
_SO_MANY = phrase(f"[^，。]{{0,4}}[定设]置?(?:{NUMBER}|几)个(?:提醒|闹钟)[，。： ]*")
_EACH_CLAUSE = phrase(
    f"(?:^|(?<=[，。； ]))(?:{NUMBER}个是?)?({_WHEN})(?![^，。； ]*{REMIND_ME})(?=[^，。； ])"
)
_PUTS_IT_RIGHT = phrase("不对|不是|错|算了|改[到成]|还是|不[用要]|别")
_AND = phrase("^(?:[，。； ]|另外|还有|然后|顺便)+|(?:[，。； ]|另外|还有|然后|顺便)+$")


def each_reminder(said: Said) -> list[str]:
    """The words of each, where several are asked for; an hour alone is of the day that was named before it."""
    text = said.text
    if so_many := _SO_MANY.match(text):
        text = _EACH_CLAUSE.sub(r"\1提醒我", text[so_many.end() :])
    asks = list(_ASKS.finditer(text))
    if not asks or _PUTS_IT_RIGHT.search(said.words) or any(map(_is_said_of_somebody, asks[1:])):
        return []
    pauses = [
        max(text.rfind(pause, before.end(), one.start()) for pause in "，。； ")
        for before, one in pairwise(asks)
    ]
    starts = [0, *(one.start() if pause < 0 else pause for one, pause in zip(asks[1:], pauses, strict=True))]
    each, day = [], ""
    for one, start, end in zip(asks, starts, [*starts[1:], len(text)], strict=True):
        for when in _each_when(one["when"] or ""):
            words = _AND.sub("", f"{text[start : one.start()]}{when}提醒我{text[one.end() : end]}")
            is_an_hour_alone = words.startswith(when) and not re.search(f"{DAY}|{PERIOD}|{LENGTH}|^$", when)
            each.append(day * is_an_hour_alone + words)
            day = "".join(re.findall(DAY, when)[:1]) or day
    return [said.marks.plain(one) for one in each] if each[1:] else []


def _is_said_of_somebody(asks: re.Match[str]) -> bool:
    """领导下午叫我去"""
    return "提醒" not in asks[0] and asks.string[asks.start() - 1] not in "，。； "


_BETWEEN_TWO = phrase(f"[和跟、]|(?<={DAY}|{TIME})(?={DAY})")


def _each_when(text: str) -> list[str]:
    """周一周二早上九点: the hour at the end is of both days."""
    *first, last = _BETWEEN_TWO.split(text)
    hour = re.sub(f"{DAY}|{PERIOD}", "", last)
    return [*(one + hour if re.fullmatch(DAY, one) else one for one in first), last]


def apart_from_a_question(said: Said) -> tuple[str, str] | None:
    """谈话还剩谁，周一九点提醒我整理台账: what may be a question, and the reminder behind it."""
    found = _ASKS.search(said.text)
    before = _AND.sub("", said.text[: found.start()]) if found and found["when"] else ""
    if found is None or not _A_QUESTION.search(before):
        return None
    return said.marks.plain(before), said.marks.plain(said.text[found.start() :])


_A_QUESTION = phrase("谁|哪|几[分个]|多少|[了过][吗没]？?$")
_WANTS_ONE = phrase(
    f"(?:[，。 ]|[帮给]我|我?[想要]|麻烦|请|你|再|能不能|能|可以)*[定设加]置?(?:{NUMBER}?个)?(?:提醒|闹钟)[吧吗呗？。]*"
)


def wants_one(said: Said) -> bool:
    """帮我设个提醒, and no more."""
    return _WANTS_ONE.fullmatch(said.text) is not None


_IS_NO_NOTE = phrase("假|通知|^就[行好可]|^左右|[吗？]|^[行好]")
_WHEN_AND_WHAT = phrase(f"({_WHEN})吧?[，。 ]?(?![^，。]*{REMIND_ME})([^，。 吧啊].{{1,{LONGEST}}})")


def in_full(said: Said) -> str:
    """今晚七点写体会, of who has been asked when."""
    found = _WHEN_AND_WHAT.fullmatch(said.text)
    if found is None or not re.search(TIME, found[1]) or _IS_NO_NOTE.search(found[2]):
        return ""
    return said.marks.plain(f"{found[1]}提醒我{found[2]}")


# ---------------------------------------------------------------------- by the one that has just been set

_SO = "(?:[，。 ]|好的?|对了|哦|那就?|还是|干脆|要不|帮我|给我|麻烦|你)*"
_FROM_IT = f"(?:(?P<sooner>提[前早]|早|往前[提挪推调]?)|隔|过|晚|[推延][后迟]?|往后[推延挪调]?)个?(?P<by>{LENGTH})[之以]?后?"
_ANEW = phrase(
    f"{_SO}(?:时间|日期|提醒)?{_SO}(?P<moves>[改换挪推调][到成为在]?)?[再也]?(?:{_FROM_IT}|(?P<when>{_WHEN})(?:同(?:一|{NUMBER})个?时间|这个?(?:点|时[候间]))?)(?:的时候|左右)?"
    f"(?P<again>[再也还]*(?:{REMIND_ME}|提醒|来|要|是|一样|[定设加])(?:{NUMBER}|一)?[下次遍回个声]?)?[吧啊哈呗]*"
)
_ONCE_MORE = phrase("再(?![往推延提晚早])|再提醒|也|还(?!是)")
_IS_WRONG = phrase("太[早晚迟]|[早晚]了|不对|错|不要了|不行|来不及")
_BESIDE_IT = phrase(f"怕|万一|免得|以防|保险|谢谢|不变|{away.REASON}|{_IS_WRONG.pattern}")
_CLAUSE = phrase("太[早晚]了|(?:(?!太[早晚]了)[^，。； ])+")


def anew(said: Said, was: datetime) -> tuple[datetime, bool] | None:
    """When else, and whether that is instead. What he does not say stays as it was."""
    clauses = _CLAUSE.findall(said.text)
    found = next(filter(None, map(_ANEW.fullmatch, clauses)), None)
    if found is None or said.asks or _names_more(said):
        return None
    others = [said.marks.plain(one) for one in clauses if one != found[0]]
    if not all(map(_BESIDE_IT.search, others)):
        return None
    once_more = _ONCE_MORE.search(found[0]) is not None
    instead = bool(
        found["moves"]
        or any(map(_IS_WRONG.search, others))
        or "还是" in found[0]
        or (found["by"] and not once_more)
    )
    if not instead and not once_more:
        return None
    if found["by"]:
        by = _length(said.marks.plain(found["by"]))
        return was - by if found["sooner"] else was + by, instead
    when = said.part(found["when"])
    if when.length() is not None:
        return None  # 一小时后 is counted from now
    hour = new_time(when, {"time": f"{was:%H:%M}"}) or hour_of(when)
    day = when.glance(Tense.FUTURE) or was.date()
    return datetime.combine(day, time.fromisoformat(hour) if hour else was.time(), was.tzinfo), instead


_ONCE_AGAIN = phrase("[再也]提醒我?一?[下次遍]?[吧。]*$")


def is_once_more(said: Said) -> bool:
    """我记性不好，下班前再提醒一次"""
    return _ONCE_AGAIN.search(said.words) is not None and not _names_more(said)


_ONE_MORE_TO_SET = phrase(f"{_SO}再{_SO}[定设加来记]{NUMBER}?个(?:提醒|闹钟)?[，。： ]+")


def one_more(said: Said) -> str:
    """再帮我定一个，周一九点交材料: as it is said in full."""
    found = _ONE_MORE_TO_SET.match(said.text)
    return in_full(said.part(said.text[found.end() :])) if found else ""


_NOT_WANTED = phrase(
    "(?:算了|还是|那就|帮我|给我|把|刚才的?|刚定的|[这那][个条])*(?:[^，。 ]{0,10}(?:提醒|闹钟))?也?(?:删|取?消|撤|去掉|关|用不着|(?:不[用要]|别)(?:提醒我?|叫我)?)[掉除销了吧]+"
    "|取消|算了"
)
_WHY_NOT = phrase("了$|记得住|自己记|算了|谢谢")


def is_not_wanted(said: Said) -> bool:
    """已经交了，不用提醒了; 刚才那个删了吧"""
    *others, last = re.findall("[^，。； ]+", said.words) or [""]
    is_of_it = not said.asks and not _names_more(said)
    return is_of_it and bool(_NOT_WANTED.fullmatch(last)) and all(map(_WHY_NOT.search, others))


def _names_more(said: Said) -> bool:
    return said.event() is not None or "假" in said.words or bool(said.known())


# ---------------------------------------------------------------------- which of those that stand

_DROPS_SOME = phrase(
    "[，。 、和把那这都全部也就帮给我的第0-9一二两三四五个条些最前后面]+(?:删|取消|撤|去掉|不要|不用|关)[掉除销了吧。]*"
    "|(?:删[掉除了]?|取消|撤[掉销]|去掉)[、和那这第0-9一二两三四五个条最后全部]+[吧。]*"
)
_VERB = phrase("删[掉除了]?|取消|撤[掉销]?|去掉|不[要用]|关|[把了吧。]")
_MOVED_TO = phrase("[挪推换][到成为]|(?<!整)改")


def only_drops(words: str) -> bool:
    """Said to the list of them."""
    return _DROPS_SOME.fullmatch(words) is not None


def by_place(words: str, listed: Sequence[str]) -> list[str]:
    return by_their_place(_VERB.sub("", words), listed)


def by_what_it_is(said: Said, standing: Sequence[tuple[datetime, str]]) -> list[bool]:
    """For each, whether it is named by its words, or by its day and hour."""
    named = said.part(_MOVED_TO.split(said.text)[0])
    by_words = likest_of(named.words.replace("提醒", "，"), [words for _, words in standing])
    day, hour = named.glance(Tense.FUTURE), named.time()
    fits = [
        day in (None, at.date()) and (hour is None or f"{at:%I:%M}" == f"{time.fromisoformat(hour.at):%I:%M}")
        for at, _ in standing
    ]
    return by_words if any(by_words) else [one and bool(day or hour) for one in fits]


_OF_REMINDING = phrase("提醒")


def speaks_of_reminding(words: str) -> bool:
    return _OF_REMINDING.search(words) is not None


_NONE_CAME = phrase(
    "(?:你|我|[今昨]天的?|[这上]次|学习|开会){0,3}(?:(?:为[啥什]么?|[咋怎]么?)(?:又|都)?(?:没有?|不)(?:提醒|通知)我|(?:怎么|咋|一直)?(?:没有?收到|收不到)(?:你的)?提醒|提醒(?:怎么|咋|一直)?(?:收不到|没收到))[了啊呀呢？。！]*"
)


def misses_ours(words: str) -> bool:
    """咋没提醒我: he wants to know why, and no new one."""
    return _NONE_CAME.fullmatch(words) is not None


_WHEN_IT_IS_TIME = phrase(
    f"(?P<what>[^？]*?(?P<when>{DAY}(?:{PART})?(?:{TIME})?)[^？]*?)[，。 ]+到时候?你?(?:记得)?提醒我(?:一下|{NUMBER}下)?[吧啊。]*"
)


def when_it_is_time(said: Said) -> str:
    """我下周一找他谈，到时候提醒我: the same with its day first; empty for anything else."""
    found = _WHEN_IT_IS_TIME.fullmatch(said.text) if len(re.findall(DAY, said.text)) == 1 else None
    return (
        said.marks.plain(f"{found['when']}提醒我{found['what'].replace(found['when'], '')}") if found else ""
    )


_NEEDS_NONE = phrase(f"(?:算了，?|那)?{DAY}(?:{PART}|{TIME}|的|那个|就)*不(?:用|必|需要)(?:提醒|叫)我?了。?")


def needs_none_that_day(said: Said) -> bool:
    return _NEEDS_NONE.fullmatch(said.text) is not None


def may_be_at(said: Said, moment: datetime) -> bool:
    """By the hour or the half of the day that is named."""
    if (hour := said.time()) is not None:
        return f"{moment:%I:%M}" == f"{time.fromisoformat(hour.at):%I:%M}"
    return not re.search("下午|晚" if moment.hour < 12 else "上午|早", said.words)
