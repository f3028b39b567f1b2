"""支委会第二天上党课; 党课那周的周五我请假: a day that is counted from a meeting which is planned [decision 200]."""

import re
from datetime import date, timedelta
from typing import NamedTuple

from bot.domain.activity import Event
from bot.language.marking.dates import weekday_of
from bot.language.marking.days import in_the_week_of
from bot.language.marking.marks import EVENT
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_BE_ONE = phrase("[会课日]的?(?:第二天|次日|[前后][一两三]天|那个?(?:周|星期|礼拜))")
_COUNTED = phrase(
    "的?(?:(?P<next>第二天|次日)|(?P<side>[前后])(?P<many>[一两三])天|那个?(?:周|星期|礼拜)的?(?=(?:周|星期|礼拜)(?P<weekday>[一二三四五六日天])))"
    "(?P<same>的?同一时间)?(?P<rest>.+)"
)
_IS_AHEAD = phrase("^(?!.*(?:[了吗么？]|提醒|通知))(?:.*请个?假|.*[开上搞办](?![庭班]))")
_ITS_WEEKDAY = phrase("^(?:周|星期|礼拜)[一二三四五六日天]")


class FromAPlan(NamedTuple):
    event: Event
    found: re.Match[str]

    def in_full(self, on: date, at: str | None) -> str:
        """With the date, for a meeting on that day and at that hour."""
        found, rest = self.found, self.found["rest"]
        if found["weekday"]:
            day, rest = in_the_week_of(on, weekday_of(found["weekday"])), _ITS_WEEKDAY.sub("", rest)
        else:
            day = on + timedelta(days=small(found["many"] or "1") * (-1 if found["side"] == "前" else 1))
        hour = at if found["same"] and at else ""
        return f"{day.month}月{day.day}日{hour}{rest}"


def from_a_plan(said: Said) -> FromAPlan | None:
    """Of leave, or of another meeting. Two days before or after may be both of them, which matters only for leave."""
    event = said.marks.value(said.text[0]).event if re.match(EVENT, said.text) else None
    found = _COUNTED.fullmatch(said.marks.plain(said.text[1:])) if event else None
    if event is None or event is Event.FRIDAY_STUDY or found is None or not _IS_AHEAD.match(found["rest"]):
        return None
    return None if found["many"] not in (None, "一") and "假" in found["rest"] else FromAPlan(event, found)
