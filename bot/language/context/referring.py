"""那天, 参加了, 我去不了: words whose day and meeting were named before, by the bot or by who speaks."""

import re
from datetime import date
from typing import NamedTuple

from bot.domain.activity import EVENT_NAMES, Event, Reason
from bot.language.intents import Intent, Understanding
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.some_day import names_some_day
from bot.language.slots.unmarked_day import with_its_unmarked_day
from bot.language.text.secrecy import without_numbers

SHORT = 24
"""Longer messages tell what they are about."""
_THAT_DAY = phrase("[那这](?:一)?(?:天|日(?!子)|次|回|场|堂)(?:的|个)?|那个(?=会|课|学习|活动)")
_BARE = phrase(
    "(?:[，。 ]|我|俺|本人|人|有|是|也|都|已经?|肯定|当时|其实|可能|估计|怕|要|得|想)*"
    "(?:参加|去|到|来|学|看|听|在|赶)(?:过|不)?(?:了|的|成|到|场|上|啦|咯|啊)+(?:[，。啊呀哦的 ]|[请补]个?假)*"
)
_OF_ONESELF = frozenset(
    {Intent.LEAVE, Intent.LOG_STUDY, Intent.CHECK_IN, Intent.MAKE_UP, Intent.REVOKE, Intent.QUERY_OWN}
)


def may_point_back(text: str) -> bool:
    """A first look, before its words are marked."""
    return _THAT_DAY.search(text) is not None


def can_come_after_all(said: Said) -> bool:
    """航班取消了，我还是来学习: who had asked for leave needs it no more."""
    can_come = _CAN_COME.search(said.words) is not None or away.keeps_him_no_more(said.text)
    is_sure = not said.puts_a_question and not _IF_HE_CAN.search(said.words)
    return len(said.words) <= LONG and is_sure and can_come


def takes_part(said: Said) -> bool:
    """Of the speaker and a meeting, not of a parcel that can come after all."""
    return (
        "我" in said.words
        and re.search("参加|学习|请假", said.words) is not None
        and said.first(NAME) is None
    )


def of_problem(text: str) -> bool:
    """刚才下的1号问题撤回: never a leave or a meeting instead."""
    return re.search("(?<![有没点])问题|整改|验收|销号", text) is not None


def of_leave(text: str) -> bool:
    """请假撤回, 不请了, 撤了 我去了: what is taken back is a leave."""
    if "签" in text:  # 签到点错了，撤了吧
        return False
    return "假" in text or _CAN_COME.search(text) is not None or _IS_THERE.search(text) is not None


_IS_THERE = phrase("我(?:还是|又|已经|都)?(?:去|来|到)了")
LONG = 40
_IF_HE_CAN = phrase("能(?:赶[上回]来?|来)就(?:来|去|参加)|能来上班")
_CAN_COME = phrase(
    "(?<!才)(?:又|还是|照常|正常|照样|准时|可以|能|还)(?:能|可以|会|要|得)?(?:来|去|到|参加|学习|赶[上回])(?![不年岁趟])|不(?:用|需要|必)?(?:再)?请假?了|赶得[上及到]|(?:庭|差|会)取消了[， ]*我(?:过|赶)?来|假(?:就)?(?:不用|不要|不请|免|作废)"
)


def names_no_time(said: Said) -> bool:
    return re.search(f"{DAY}|{PERIOD}", said.text) is None


def of_this_day(said: Said) -> bool:
    """下午来不了"""
    return names_no_time(said) and re.search(f"{PART}|{TIME}", said.text) is not None


def is_at_that_time(text: str, starts_at: str | None) -> bool:
    """Whether a meeting began in the half of the day that is named, and no other is."""
    morning, afternoon = re.search("上午|早上", text) is not None, "下午" in text
    return starts_at is not None and morning != afternoon and (starts_at < "12:00") == morning


def points_back(said: Said) -> bool:
    """Whether 那天 or 那次 stands for a day that the message does not name."""
    return names_no_time(said) and _THAT_DAY.search(said.words) is not None and not names_some_day(said.words)


def is_bare(said: Said, understanding: Understanding) -> bool:
    """Whether the day, or even the meeting, is all that is missing: 参加了, 我去不了."""
    if (
        len(said.words) > SHORT
        or said.puts_a_question
        or not names_no_time(said)
        or names_some_day(said.words)
    ):
        return False
    if re.search(f"{PART}|{TIME}", said.text) and said.event() is not None:
        return False  # 下午学习来不了 is of today
    asked = understanding.asked
    if asked is not None and asked.lacks == "date":
        return understanding.readings[0].intent in _OF_ONESELF
    return said.event() is None and _BARE.fullmatch(said.words) is not None


def reports_without_its_meeting(said: Said, understanding: Understanding) -> bool:
    """都去了，就潘俊杰没到"""
    lacks_it = understanding.asked is not None and understanding.asked.lacks == "event"
    return lacks_it and understanding.readings[0].intent is Intent.LOG_MEETING and names_no_time(said)


_OF_ITS_NAME = phrase(f"(?<={DAY}{TIME}){DAY}(?={EVENT})")
"""12月11日16:00周五学习 names one day."""


def session_named(shown: Said) -> str:
    """12月11日周五学习, where a text speaks of one day alone; empty where it speaks of several, or of none."""
    days = {shown.marks.plain(mark) for mark in re.findall(DAY, _OF_ITS_NAME.sub("", shown.text))}
    if len(days) != 1:
        return ""
    events = {said.event for said in shown.values(EVENT)}
    (event,) = events if len(events) == 1 else (None,)
    return days.pop() + (EVENT_NAMES[event] if event is not None else "")


def with_session(said: Said, session: str) -> str:
    """The message with what it refers to in its place: 那天我去了 → 12月11日周五学习我去了."""
    if points_back(said):
        return _THAT_DAY.sub(lambda _: session, said.words, count=1)
    return f"{session}{said.words}"


_ALSO = phrase(
    f"^(?P<before>(?:[，。 ]|还有|哦|对了|那)*(?:{DAY})(?:{PART})?)(?:(?:的|那?一?[次天场回])*也|那一?[次场回][呢喃]?(?=[， ]))(?:都|是|一样|同样)*(?:(?:召?开|上|学|搞|办)(?:过|了|的)*)?"
)


def another(said: Said, kind: Event) -> str:
    """10月15号也是，都到了: the same kind of meeting on another day, named; empty where nothing of that sort is said."""
    found = _ALSO.match(said.text) if said.event() is None else None
    if found is None:
        return ""
    return (
        f"{said.marks.plain(found['before'])}{EVENT_NAMES[kind]}{said.marks.plain(said.text[found.end() :])}"
    )


_ANOTHER_END = phrase(
    f"假(?:期|条)?[^，。]{{0,3}}(?:缩短|延长|[续延]|请(?=到{DAY}就))[到至]({DAY})|续假[到至]({DAY})"
    f"|(?:要|得|还)(?:拖|延|待|住)[到至]({DAY})(?:{PART})?才?能?(?:回|出院)"
)


_OTHER_DAYS = phrase(
    f"(?:不请了[， ](?:改请|[改换]成)(?={DAY})|假(?:期|条)?(?:给我|帮我|也|就|得|要|改(?:{NUMBER}|一)?下(?:时间|日子)?[， ]?|[往推提][^，。 ]{{1,7}}[， ])*[挪改换推调][到成至为])(.+)"
)


def new_days(said: Said) -> Said | None:
    """假给我挪到下礼拜一到礼拜四: what is said of the days that one's own leave is to be of instead."""
    found = _OTHER_DAYS.search(said.text) if said.first(NAME) is None and not said.asks else None
    return said.part(found[1]) if found else None


class LeaveMoved(NamedTuple):
    """The day of a leave, the words for its new days, and the reason if one is said behind them."""

    was_on: date
    to: Said
    reason: Reason | None


_FROM_ONE_DAY = phrase(
    f"(?:不是[^，。]{{1,4}}，是)?(?:麻烦|请|帮我)*把?(?:我|{NAME})?的?(?P<was>{DAY})(?:{EVENT})?的?(?:那个)?请?假[挪改换推调][到成至为](?P<to>[^，。 ]+)(?P<why>[，。 ].{{0,12}})?"
)


def moved_from_a_day(said: Said) -> LeaveMoved | None:
    """把于到25号的假改到1月8号，那天开庭"""
    found = _FROM_ONE_DAY.fullmatch(said.text) if not said.asks else None
    was_on = said.part(found["was"]).glance(Tense.FUTURE) if found else None
    if found is None or was_on is None:
        return None
    return LeaveMoved(was_on, said.part(found["to"]), away.reason(said.marks.plain(found["why"] or "")))


_DAYS_MORE = phrase(f"假[^，。]{{0,3}}(?:再?[加添续]|多请|延长?)({LENGTH})|(?:续假|[再多]请)({LENGTH})")


def days_more(said: Said) -> int:
    """那个假再加一天, 续假两天: by so many one's own leave gets longer."""
    found = _DAYS_MORE.search(said.text) if said.first(NAME) is None and not said.asks else None
    of_another_day = found is not None and re.search(DAY, said.text[: found.start()].rpartition("，")[2][-3:])
    return (said.marks.value(found[1] or found[2]).days or 0) if found and not of_another_day else 0


def new_last_day(said: Said) -> date | None:
    """Of one's own leave."""
    found = _ANOTHER_END.search(said.text) if said.first(NAME) is None and not said.asks else None
    return said.part(found[0]).glance(Tense.FUTURE) if found else None


_DESCRIBED = phrase("(?:^|[，。 把])([^，。 把]{2,10}?)的?那[条笔]")
_AN_EARLIER = phrase("第[一二1]个|第[一二1]条|上上[条个]|(?:前面|原来|原先|之前)的?(?=那[条个])")
_THE_LAST = phrase("刚|方才|[上前][面头边一]|最后|我|[登记报发说错]|[撤删]")


def called_by(text: str) -> str:
    """扫雪那条删了: by what a record is called; empty where it is only the last one."""
    if earlier := _AN_EARLIER.search(text):
        return earlier[0]
    found = _DESCRIBED.search(text)
    return found[1] if found and not _THE_LAST.search(found[1]) else ""


def days_ahead(said: Said, near: date) -> set[date]:
    """All that are named; a bare 15号 is of the month that is spoken of."""
    named = (
        one.on(max(said.today, near.replace(day=1)) if one.day else said.today, Tense.FUTURE, said.calendar)
        for one in said.values(DAY)
    )
    return {day for day in named if day is not None and day >= said.today}


_ONLY_A_DAY = phrase(f"[哦啊是，。 ]*{DAY}[的吧啊。 ]*")


def is_only_a_day(said: Said) -> bool:
    return _ONLY_A_DAY.fullmatch(said.text) is not None


_STUDIED_INSTEAD = phrase(
    "(?:内容|书名|题目|篇目)(?:(?:[写搞记弄]错了|不对|有误|不完整)[， ]*)?(?:应[该当]?[是为]|是|改[成为]|(?:更正|变更)为|写成)[：， ]*"
    "(?:(《[^》]+》第[^，。？ ]{2,12})|《?([^，。？ 《》你]{2,30}))"
)


def studied_instead(text: str) -> str:
    """书名搞错了，是……; empty where none is named."""
    found = _STUDIED_INSTEAD.search(text)
    return (found[1] or found[2]).rstrip("吧啊哈") if found else ""


_THAT_DAYS = phrase(f"(?<![是为成到])({DAY})(?:{PART}|{TIME}| )*(?:[开上搞]的|那[次个场天]的?|的)?{EVENT}")


def day_and_kind(said: Said) -> tuple[date, Event] | None:
    """Of the one meeting that the words name by its day; not the day that it is said to have instead."""
    found, event = _THAT_DAYS.search(said.text), said.event_code()
    if found is None or event is None or len({one.event for one in said.values(EVENT)}) > 1:
        return None
    day = said.part(found[1]).glance(Tense.PAST)
    return (day, Event(event)) if day is not None else None


_THAT_MONTHS = phrase(f"^(?:补登记?|登记)?[：，]?({PERIOD})份?的?[^，。 ]{{0,5}}?{EVENT}")


def month_of_a_meeting(said: Said) -> int | None:
    """Where a report names its month, and no day."""
    has_no_day = all(one.near is not None for one in said.values(DAY)) and said.first(PART) is None
    found = _THAT_MONTHS.search(said.text) if has_no_day else None
    span = said.part(found[1]).span(Tense.PAST) if found is not None else None
    is_a_month = span is not None and span["from"][:7] == span["to"][:7] and span["from"].endswith("-01")
    return date.fromisoformat(span["from"]).month if span is not None and is_a_month else None


_FOR_THE_NOTICE = phrase(
    "通知[里上中]面?再?(?:带上?|加上?|写上|补上?|捎上?)(?:一句话?|句话?)?[，： ]+(?P<words>.{4,200})"
)
_ONE_OF_THEM = phrase("第[一二三123]|[前后]面?一?[个场条那]|最后")


def for_the_notice(source: str) -> str:
    """通知里带上一句，……"""
    found = _FOR_THE_NOTICE.fullmatch(source)
    return without_numbers(found["words"].rstrip("。")) if found is not None else ""


def points_at_one(words: str) -> bool:
    return _ONE_OF_THEM.search(words) is not None


_ALL_CAME = phrase("(?:^|[，。 ])人?(?:全|都|全都|全员)到[了齐]+(?:$|[，。 ])")


def all_came(said: Said) -> bool:
    """Without any exception."""
    return _ALL_CAME.search(said.words) is not None and not re.search(
        f"除|{NAME}[^，。]{{0,6}}(?:假|没|缺)", said.text
    )


_A_RATE = phrase(f"每(?:个?月|[周年]|季度)[^，。]{{0,4}}{LENGTH}")


def is_a_rate(said: Said) -> bool:
    """应该是每月两小时吧: what is asked of everybody, and no length of his own study."""
    return said.has(_A_RATE)


_UNTIL_THEN = phrase(f"{DAY}[之以]?前")


def is_only_a_limit(said: Said) -> bool:
    """18号之前的请假都转给我: the one day that is named is none of a meeting."""
    return said.has(_UNTIL_THEN) and len(re.findall(DAY, said.text)) == 1 and said.event() is None


_A_COLLEAGUE_COMES = phrase(
    f"^{NAME}(?:同志)?(?:(?:{DAY}|也)*(?:不用?请|能|可以)[^，。我]*。?$|[^我]*，[他她](?:{DAY}|也)*(?:能|可以)[^我]*$)"
)


def is_of_a_colleague(said: Said) -> bool:
    """张明不请假了 says nothing of the speaker's leave."""
    return said.has(_A_COLLEAGUE_COMES) and said.speaker not in said.known()


_WITHIN_ITS_TOPIC = phrase(
    "(?:主题|议题|题目)[里中]的?“?([^“”，。]{1,12}?)”?(?:改[成为]|应该?[是为]|换成)“?([^“”，。]{1,20})”?。?$"
)


def words_of_its_topic(said: Said) -> tuple[str, str] | None:
    """主题里“进乡村”改为“进社区”: the wrong ones, and the right ones."""
    found = _WITHIN_ITS_TOPIC.search(said.words)
    return (found[1], found[2]) if found else None


def names_only_the_right_day(said: Said) -> bool:
    return (
        said.first(EVENT) is None
        and len(list(said.values(DAY))) == 1
        and not re.search("[会课]|活动", said.words)
    )


_COMES_THEN = phrase(
    f"(?:(?<=[，。； ])|(?<=回来))(?:{DAY}|{NUMBER}|(?<=回来){EVENT})(?:{EVENT}|[的我又])*(?:能|可以)(?:参加|[来去])"
)


def day_he_comes(said: Said) -> date | None:
    """培训改到11号，8号能参加: not the day of what kept him."""
    found = _COMES_THEN.search(said.text)
    if found is None:
        return None
    then = with_its_unmarked_day(said.aside().part(found[0]), Intent.LEAVE)
    return then.glance(Tense.FUTURE) or then.session_day(then.event(), Tense.FUTURE)
