"""A record is taken back: 刚才那条撤销 [talk 16]."""

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, PART, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

LONGEST = 30


def revoke(said: Said) -> Reading:
    """Which record; without a day the last one."""
    event = said.event()
    tense = Tense.FUTURE if _OF_WHAT_IS_TO_COME.search(said.words) else Tense.PAST
    day = None if event is not None and event.on_friday and said.first(DAY) is None else said.day(tense)
    of_leave = _LEAVE_OF.search(said.text)
    day = said.part(of_leave[0]).day(tense) if of_leave is not None else day
    return reading(
        Intent.REVOKE,
        event=said.event_code(),
        date=None if moment_of_logging(said) else day,
        branch=said.branch_name(default=False),
    )


_A_KIND = "志愿(?:服务|活动)|(?:结对)?共建(?:活动)?|微党课|自学|补学|谈心谈话|谈[心话]|(?:先锋)?创绩|[承践评]诺|(?:党务)?培训|党费(?:收缴)?"
_WHICH = f"(?:{DAY}|{PERIOD}|{PART}|刚[才刚]?|[登报记录]的|[那这]一?[条个次笔]|我|的)*"
_ONE = f"{_WHICH}(?:{_A_KIND}|{EVENT})(?:的|[那这]一?[条个次笔]|登记|记录)*"
_GO = "(?:[撤删][销回除掉了]|作废|去掉|[撤删](?=一下|吧))"
_WHY = "(?:是?我?(?:登记?|[记录报弄搞填])(?:[错重]|重复)[了的]|重复了|多[登记录]了|(?:其实)?还?没有?[搞做去办]成?)"
_PLEASE = "(?:[请你也都先就全]|麻烦|[帮给]我|一起)*"
_NAMES_WHAT_GOES = phrase(
    f"(?=.*(?:{_A_KIND})){_PLEASE}(?:{_GO}{_ONE}(?:[、和跟]{_ONE})*|把?{_ONE}(?:[、和跟]{_ONE})*(?:[， ]?{_WHY})?[， ]?{_PLEASE}"
    f"(?:{_GO}|(?<=[条个次笔录记]){_PLEASE}不要了))(?:一下|一[条个次]|[了吧啊哈])*(?:[， ]{_WHY})?。?"
)


def names_what_goes(said: Said) -> bool:
    """今天的结对共建也删掉: however much its name speaks for logging it [decision 184]."""
    return len(said.text) <= LONGEST and _NAMES_WHAT_GOES.fullmatch(said.text) is not None and not said.asks


def moment_of_logging(said: Said) -> bool:
    """今天登的支委会: the day of the entry, not of the meeting. What was entered yesterday was mostly of yesterday."""
    found = _LOGGED.search(said.text)
    return found is not None and said.marks.value(found[1]).shift == 0


_LEAVE_OF = phrase(
    rf"(?<![到至和、-]){DAY}(?:(?:[那这]?一?天)?(?:起|开始|以后)?的假|(?:的|那[次天个])?不用?请了)"
)
"""明晚就回来，星期五那天的假不要了"""
_OF_WHAT_IS_TO_COME = phrase("(?<![造作虚])假|请了|保留|能(?:来|去|参加|赶上)")
_LOGGED = phrase(rf"({DAY})(?:{PART})?(?:我)?(?:刚|才|误|错)?(?:登|报|录|填|写|补登|签|记)(?:的|错)")


_STAYS = phrase(
    f"保留(?:{DAY}[、和]?)+|{DAY}(?:的假?|那[个次天])?(?:照旧|保留|留着|不[变动]|(?:不[要用]|别)[动撤改])"
)


def without_what_stays(said: Said) -> Said:
    """撤回28日，保留29日; 8号的照旧: its days are plain words."""
    return said.part(_STAYS.sub(lambda found: said.marks.plain(found[0]), said.text))
