"""我请假批了没, 还欠不欠补学, 怎么没有我: how one's own leave, make-up studies and entries stand."""

import re

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, PART, PERIOD, TIME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

HIMSELF = phrase("(?<![帮给替])我(?!们)|[帮给替]我[登记签]")
"""帮我看看 is not of the speaker."""
_DECIDED = "(?:批|准|同意|通过|处理)(?:下来|了|好|过|完)*"
_LEAVE = phrase(
    f"假[^，。？]{{0,12}}?{_DECIDED}(?:没|吗|不|冇|是吧|吧|[？?])|(?:^|[，。？ ])(?:书记|组长)?批(?:下来)?了?(?:没有?|吗|冇)"
    "|假[^，。？]{0,8}(?:没批|待审批|待批|卡)|有我的假"
    "|请(?:了|过)?(?:几|多少)(?:次|回|天)(?:的)?假|请假(?:了)?(?:几|多少)(?:次|回|天)"
)
_OWED = phrase(
    "(?:欠|差|缺(?!没缺))(?:着)?(?:不(?:欠|差)|几次|几回|一次|别的|没有)?[^，。？]{0,6}(?:补学|补课|没补|要补|的课|课)|欠不欠"
    "|(?:欠|差)(?:着)?(?:几|多少)(?:次|回|堂|节)|欠别的|没补的(?:课|学习|学)?|(?:别的|什么|哪次)要补"
    "|补学?[^，。？]{0,8}(?:算|确认|齐|补上|补完)[^，。？]{0,6}(?:没|吗|伐|了|不)|有一?次要补|哪次没补"
)
_NOT_THERE = phrase(
    "(?:怎么|为什么|为啥|咋)就?(?:没有?|没记|没登|不见)(?:上|着)?我(?!们)|(?:怎么|咋)[^，。？]{0,4}(?:说|算)我(?:没|缺)|考勤|出勤情况|我不是也?[在去到来]"
)


def own_state(words: str) -> str | None:
    """What is asked of one's own, where it is how something stands."""
    return next((what for what, pattern in _STATES if pattern.search(words)), None)


_MADE_UP_FOR_IT = phrase("假[^，。？]{0,4}我?补[了过完][吗没]")
_STATES = (("attendance", _NOT_THERE), ("make_up", _MADE_UP_FOR_IT), ("leave", _LEAVE), ("make_up", _OWED))


def own(said: Said) -> list[Reading]:
    """Which of one's records, and of what time: leave may still be to come, everything else is past."""
    what = "all" if _wants_all(said.words) else own_state(said.words) or _record(said.words)
    what = "hours" if what == "make_up" and _OF_HOURS_TOO.match(said.words) else what
    what = "attendance" if what == "make_up" and _HOW_OFTEN_THERE.search(said.words) else what
    coming = what == "leave" and not re.search("几|请过", said.words)
    asked = said.part(_HANDED_IN.sub("", said.text)).up_to(_ASKED_FOR.get(what, _ANY_RECORD))
    return [reading(Intent.QUERY_OWN, what=what, period=asked.span(Tense.FUTURE if coming else Tense.PAST))]


_HANDED_IN = phrase(
    f"(?:{DAY}|{PERIOD})(?=[递交提]的|交给你|就报上|不是记|(?:{PART}|{TIME}|多)*报的)|都{DAY}了"
)
"""When it was asked for, and how late it is, are not what is asked about."""
_OF_HOURS_TOO = phrase("(?!.*(?:补|不是学时)).*学时")
_HOW_OFTEN_THERE = phrase("(?:缺|参加|到)了(?:几|多少)[次回]会?(?!补|[没要]补)")
_EVERYTHING = phrase("(?:所有|全部|各种|什么)的?[^，。？]{0,4}记录|啥都")


def _wants_all(words: str) -> bool:
    named = {one[0] for one in re.findall("学时|[考出]勤|签到|请假|补[学课]|自学|志愿", words)}
    return (
        len(named) > 2 or ({"出", "请"} <= named and "几次" in words) or _EVERYTHING.search(words) is not None
    )


def _record(words: str) -> str:
    named = [what for what, pattern in _RECORDS if pattern.search(words)]
    return "hours" if _HOURS.search(words) else named[0] if named else "all"


_HOURS = phrase(
    "几个?钟头|学时|课时|学了(?:多久|多少|几)|学够|累计|多少(?:个)?小时|几(?:个)?小时|学习时[长间]|还?(?:差|欠|缺)(?:着)?多少|够[0-9]+"
)
_ATTENDED = phrase(
    "到会|开会|全勤|来了(?:几|多少)|(?:次|回|堂|节)都?没[缺落漏]|缺没缺|名[字单]|到了(?:几|多少)|几回|参加|出勤|考勤|签到|签[上起]|签没签|打[上起过]?卡|请假|请(?:了|过)?(?:几|多少)|缺[过席勤课]"
    "|缺(?:几|多少)|迟到|几次|多少次|哪几次|登上|记上|到了没|旷|补学|补上|算[上到]?"
)
_RECORDS = (
    ("make_up", phrase("补学|补课|[要欠没]补|补(?:完|上|齐)")),
    ("leave", phrase("假|批(?:了|没|吗|下来|过)")),
    ("attendance", _ATTENDED),
    ("hours", phrase("学时|课时")),
)
"""What is kept of a person, the particular first; whoever names more than two of them wants all."""
_ASKED_FOR = {"hours": _HOURS, "attendance": _ATTENDED}
_ANY_RECORD = phrase("记录|假|补|欠|差|课|情况")
