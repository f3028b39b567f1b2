"""Several meetings announced in one message: which words are of which, and what they share."""

import re

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, PART, TIME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots import leave, reports, study
from bot.language.slots.apart import each
from bot.language.slots.topics import take_topic

_STUDIED_THERE = phrase("主要是?学习[^，。 ]{2}|[，。 ]学习(?:党章|党规|条例|《|.{0,12}精神)")


def _each_meeting(said: Said) -> list[Said]:
    """What is studied at a meeting (主题是学习党章) is no meeting beside it."""
    topic, rest = take_topic(said)
    if _STUDIED_THERE.search(said.words) and len(re.findall(EVENT, said.text)) == 2:
        return [said]
    if topic is not None and len({event.event for event in rest.values(EVENT)}) == 1:
        return [said]
    return [one for part in study.each_session(said) for one in leave.each_event(part)]


HELD_WITH_IT = phrase(f"[，。 ]{EVENT}(?:也|就|跟着)*(?:一[块起并]儿?|合并)[办开搞]了?吧?(?=$|[，。 ])")


_WHO_LECTURES = phrase(f"[， ]{EVENT}(?=由?(?:我|{NAME})[来主]?讲(?:$|[，。 ]))")
"""主题党日和党课，党课我讲: no third meeting."""


_WHEN_IT_IS_OVER = phrase(f"^(?:{DAY}|{PART}|的)*{EVENT}(?:结束|完了?)[之以]?后")
"""明天学习结束后开支委会: the study only tells when."""


_NOT_ITS_BEGINNING = phrase(
    f"[， ](?:大[概约]|预计|估计|争取|请|大家)*(?:{TIME}(?:左右|[之以]?前|开始|起)*(?:结束|散会|开完|[到入进]场|到[齐位]|签到)|开到{TIME})(?=$|[，。 ])"
)


def without_other_hours(said: Said) -> Said:
    """两点开会，一点五十签到，四点结束: it begins at two."""
    other = _NOT_ITS_BEGINNING.search(said.text)
    is_behind_it = other is not None and re.search(TIME, said.text[: other.start()]) is not None
    return said.part(_NOT_ITS_BEGINNING.sub("", said.text)) if is_behind_it else said


_DAYS_LISTED = phrase(f"^{DAY}(?:[和跟、]{DAY})+(?![^，。]*(?:选|或|之间|两天的))[^{DAY[1:-1]}]*$")


def _on_each_day(said: Said) -> list[Said]:
    """下周二和周四下午三点开支委会: two meetings."""
    is_of_one_kind = len(re.findall(EVENT, said.text)) == 1 and len(re.findall(TIME, said.text)) < 2
    days = {said.part(one).glance(Tense.FUTURE) for one in re.findall(DAY, said.text)}
    return each(said, DAY) if is_of_one_kind and len(days) > 1 and said.has(_DAYS_LISTED) else []


def plans(said: Said) -> list[Reading]:
    """What follows on the same day is in the same room, unless another is named."""
    if len(re.findall(EVENT, said.text)) > 2:
        said = said.part(_WHO_LECTURES.sub("，", said.text))
    if (beside := HELD_WITH_IT.search(said.text)) and len(re.findall(EVENT, said.text)) > 1:
        *_, main = planned = plans(said.part(said.text.replace(beside[0], "")))
        shared = {name: value for name, value in main.slots.items() if name in ("date", "time", "place")}
        return [*planned, reading(Intent.PLAN_MEETING, event=said.part(beside[0]).event_code(), **shared)]
    first, *others = map(reports.plan, _on_each_day(said) or _each_meeting(said))
    if others and first.slots.get("event") == Event.FRIDAY_STUDY and said.has(_WHEN_IT_IS_OVER):
        day = {"date": first.slots["date"]} if "date" in first.slots else {}
        return [Reading(one.intent, {**day, **one.slots}) for one in others]
    room = {"place": first.slots["place"]} if "place" in first.slots else {}
    return [
        first,
        *(
            Reading(one.intent, {**room, **one.slots})
            if one.slots.get("date") == first.slots.get("date")
            else one
            for one in others
        ),
    ]
