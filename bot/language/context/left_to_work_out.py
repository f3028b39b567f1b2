"""早中晚各二十分钟; 支委会第二天请假: the value that is named is not the one that is meant. So it is shown first [decision 216]."""

from datetime import date

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LATELY, FAR_OFF = 7, 20
_STEPS_FROM_IT = {
    Intent.LOG_STUDY: phrase("(?:来回|早中?晚|两趟)[^，。]{0,5}各|分之|一半"),
    Intent.CHECK_IN: phrase("也补[了完]|补[完学]了"),
    Intent.LEAVE: phrase("再?往[前后]一[周天]|[会课日]的?(?:第二天|[前后]一天)|周[1-5]到[2-7]"),
}
_MAY_BE_TODAY = phrase("刚|现在|这会|早上|[上中]午|不是|[补假缺]|学习|[会课]")
"""He points at today, or the other day is that of something else."""


def is_left_to_work_out(said: Said, deed: Reading) -> bool:
    steps = _STEPS_FROM_IT.get(deed.intent)
    return steps is not None and (bool(steps.search(said.words)) or likelier_day(said, deed) is not None)


def likelier_day(said: Said, deed: Reading) -> date | None:
    """Of the last few: 周二庭取消了，自学了俩小时 is hardly of today; nor is 16号, said on the 17th, of next month."""
    if deed.intent not in (Intent.LOG_STUDY, Intent.LEAVE) or "date" not in deed.slots:
        return None
    named = {one.on(said.today, Tense.PAST, said.calendar) for one in as_days(said).values(DAY)}
    past, ahead = next(iter(named), None), (date.fromisoformat(deed.slots["date"]) - said.today).days
    if len(named) != 1 or past is None or not 0 < (said.today - past).days <= LATELY:
        return None
    is_unlikely = (
        ahead > FAR_OFF if deed.intent is Intent.LEAVE else not ahead and not _MAY_BE_TODAY.search(said.words)
    )
    return past if is_unlikely else None
