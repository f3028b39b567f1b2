"""周五学习算请假吧，当时在开庭, said on Monday; 上周的补完了: the study that is meant is told by its week [decision 141]."""

import re
from datetime import date, timedelta

from bot.language.intents import Intent, Reading
from bot.language.marking.dates import weekday_of
from bot.language.marking.days import Tense, in_the_week_of
from bot.language.marking.marks import DAY, EVENT, PART, PERIOD
from bot.language.marking.said import FRIDAY, Said
from bot.language.phrase import phrase

A_WEEK, FROM_MONDAY = 7, 4
_FRIDAY = phrase("(?:周|星期|礼拜)五")
_LOOKS_BACK = phrase(
    f"^(?:{DAY}|{PART}|{EVENT}|的|那[天次回])+(?:(?:我|孩子|娃)?(?:发烧|感冒|生?病)了(?![，。 ]?[要得])|我?(?:没(?:来|去|赶上|参加)|缺席了)[，。 ])"
    "|当时我?正?在"
)
_OF_THAT_WEEK = phrase(f"我?把?({PERIOD})的(?:我|已经?|都|也)*补")


def day_meant(said: Said, deed: Reading) -> date | None:
    """None where it is as it was read."""
    if deed.intent is Intent.LEAVE and "date" in deed.slots:
        read = date.fromisoformat(deed.slots["date"])
        if any(one.holiday for one in said.values(DAY)):
            return read  # how long it lasts may not be published yet, so he is shown the day
        return _the_friday_before(said, read) or _in_the_week_ahead(said, read)
    week = (
        _OF_THAT_WEEK.match(said.text) if deed.intent is Intent.MAKE_UP and "date" not in deed.slots else None
    )
    span = said.part(week[1]).span(Tense.PAST) if week else None
    if span is None:
        return None
    first, last = date.fromisoformat(span["from"]), date.fromisoformat(span["to"])
    friday = in_the_week_of(first, FRIDAY)
    return friday if (last - first).days == A_WEEK - 1 and friday <= said.today else None


def _the_friday_before(said: Said, coming: date) -> date | None:
    """No more than 周五 is said of the day, that is nearer behind than ahead, and the words look back."""
    is_bare = _FRIDAY.match(said.words) is not None and len(re.findall(DAY, said.text)) <= 1
    is_far = coming.isoweekday() == FRIDAY and FROM_MONDAY <= (coming - said.today).days < A_WEEK
    return coming - timedelta(days=A_WEEK) if is_bare and is_far and said.has(_LOOKS_BACK) else None


_THIS_WEEK = phrase("(?!.*(?:[补忘没]|当时|那天|[^不]了)).*[这本]个?(?:周|星期|礼拜)")


def _in_the_week_ahead(said: Said, past: date) -> date | None:
    """这周五要开庭, said on Sunday: for him the new week has begun."""
    is_such = said.today.isoweekday() == A_WEEK and 0 < (said.today - past).days < A_WEEK
    return past + timedelta(days=A_WEEK) if is_such and _THIS_WEEK.match(said.words) else None


_ONLY_A_DAY = phrase(
    "(?:好像|应该|大概|我?记得|就|是|在)*(?:(?:周|星期|礼拜)(?P<weekday>[一二三四五六日天])|(?P<day>[0-9]{1,2})[号日])(?:[上下]午|晚上)?(?:.{1,2}点半?)?"
    "(?:那天)?(?:[谈聊学去做开补看][了过]?)?的?[吧啊。]*"
)


def its_stretch(first: Said) -> str:
    """The words for the one week or month that is named; empty where a day is, or several."""
    named = re.findall(PERIOD, first.text)
    return first.marks.plain(named[0]) if len(named) == 1 and not first.names_a_day() else ""


_AHEAD = {
    Intent.PLAN_MEETING: phrase(f"{PERIOD}[^，。 ]*{EVENT}"),
    Intent.MOVE_MEETING: phrase(f"[到至]{PERIOD}"),
    Intent.LEAVE: phrase(f"{PERIOD}[^，。 ]*请"),
}
"""A stretch to come has to be that of the deed: 下周我出差 may only tell why."""
TENSES = {
    **dict.fromkeys(
        (Intent.LOG_ACTIVITY, Intent.LOG_MEETING, Intent.LOG_STUDY, Intent.LOG_TALK, Intent.MAKE_UP),
        Tense.PAST,
    ),
    **dict.fromkeys(_AHEAD, Tense.FUTURE),
}
"""Of the deeds whose day may be asked for."""


def stretch_of_a_leave(said: Said) -> str:
    """下个月, where that is when he wants it, and is still to begin."""
    span = said.aside().span(Tense.FUTURE) if said.has(_AHEAD[Intent.LEAVE]) else None
    return its_stretch(said) if span and span["from"] > str(said.today) else ""


def day_within(first: Said, answer: str, deed: Intent) -> date | None:
    """上周和张明谈了心 ‖ 周三: the day that is asked for is one of the week or month that he had named."""
    tense = TENSES[deed]
    is_its_own = tense is Tense.PAST or first.has(_AHEAD[deed])
    found = _ONLY_A_DAY.fullmatch(answer) if is_its_own else None
    span = first.span(tense) if found and its_stretch(first) else None
    if found is None or span is None:
        return None
    begins, ends = date.fromisoformat(span["from"]), date.fromisoformat(span["to"])
    days = [begins + timedelta(days=more) for more in range((ends - begins).days + 1)]
    fitting = [
        one
        for one in days
        if (
            one.isoweekday() == weekday_of(found["weekday"])
            if found["weekday"]
            else one.day == int(found["day"])
        )
    ]
    return fitting[0] if len(fitting) == 1 and (fitting[0] <= first.today) == (tense is Tense.PAST) else None
