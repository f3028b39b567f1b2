"""What one matter of a message names holds for the next, where that one leaves it out."""

import re
from collections.abc import Sequence
from datetime import date

from bot.domain.activity import Event
from bot.language.intents import Asked, Intent, Reading
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, NAME
from bot.language.marking.said import FRIDAY, Said
from bot.language.phrase import phrase


def going_on(readings: Sequence[Reading], before: Sequence[Reading], questions: list[Asked]) -> list[Reading]:
    return [
        _like(before[-1], one) if before else one for one in _of_the_same_item(readings, before, questions)
    ]


def _like(before: Reading, one: Reading) -> Reading:
    """上周的学习补了，这周五还得请假; 党费差邹健，催他一下; 谁没补学，挨个提醒一下."""
    studied = before.slots.get("event") == Event.FRIDAY_STUDY
    on_friday = "date" in one.slots and date.fromisoformat(one.slots["date"]).isoweekday() == FRIDAY
    if one.intent is Intent.LEAVE and studied and on_friday:
        return Reading(one.intent, {"event": Event.FRIDAY_STUDY.value, **one.slots})
    if one == Reading(Intent.MUTE) and before.intent is Intent.LEAVE and "to" in before.slots:
        return Reading(one.intent, {"until": before.slots["to"]})
    owing = before.slots.get("unpaid")
    if one.intent is Intent.NOTIFY and isinstance(owing, list) and set(one.slots) == {"what"}:
        return Reading(one.intent, {"what": "dues", "names": owing})
    of_a_group = before.intent is Intent.QUERY_MISSING and before.slots.get("event") == Event.GROUP_MEETING
    if one.intent is Intent.NOTIFY and of_a_group and set(one.slots) == {"what", "names"}:
        return Reading(one.intent, {**one.slots, "event": Event.GROUP_MEETING.value})
    listed = "item" if before.intent is Intent.QUERY_ITEMS else before.slots.get("duty")
    if one.intent is Intent.NOTIFY and one.slots == {"what": "event"} and listed in ("item", "make_up"):
        return Reading(one.intent, {"what": listed})
    return one


def _of_the_same_item(
    readings: Sequence[Reading], before: Sequence[Reading], questions: list[Asked]
) -> Sequence[Reading]:
    """2号收到了，让李娜去办: the second matter is of 2号, too."""
    item = before[-1].slots.get("item") if before else None
    if item is None or not questions or questions[-1].lacks != "item":
        return readings
    questions.pop()
    return [Reading(one.intent, {"item": item, **one.slots}) for one in readings]


_OF_HIM = phrase("[他她](?![们俩家]).*(?:学时|出勤|几次|转正|入党)")


def with_their_branch(text: str, whole: Said) -> str:
    """十四支部几分，他们有没有超期的: the branch, or the one person, that was named in a matter before."""
    people = re.findall(NAME, whole.text.partition(text)[0]) if _OF_HIM.match(text) else []
    if len(people) == 1:
        return str(people[0]) + text[1:]
    they = next((words for words in ("他们", "他家") if words in text), "")
    named = re.findall(BRANCH, whole.text.partition(text)[0]) if they else []
    return text.replace(they, named[-1], 1) if named else text


_AFTER_THAT = phrase(
    "[，。； ]*(?:还|又|顺[便带]|[散开]完?会[以之]?后|会后|之后|然后|接着)[^，。；]*(?:[谈聊学][了过]|[谈聊学][^，。；]{1,4}了)"
)


def with_its_day(text: str, whole: Said) -> str:
    """昨天自学仨小时，还和张明谈了心: the day that has been named for the deed before it."""
    goes_on = _AFTER_THAT.match(text) and not re.search(DAY, text)
    before = whole.text.partition(text)[0] if goes_on else ""
    days = re.findall(DAY, before)
    day = whole.part(days[0]).glance(Tense.PAST) if len(days) == 1 and not Cue.LEAVE.is_in(before) else None
    return f"{days[0]}{text.lstrip('，。； ')}" if day is not None and day < whole.today else text


_TOLD_OF = frozenset({Intent.LOG_ACTIVITY, Intent.LOG_STUDY, Intent.REVOKE})


def without_overruled(readings: Sequence[Reading], words: str) -> list[Reading]:
    """8号通过，慢着，退回去: what is sent back in the same message has not passed.

    轮训今天一天，参加了: to have been there is of what was told, and no check-in beside it.
    """
    if "签到" not in words and not _TOLD_OF.isdisjoint(one.intent for one in readings):
        readings = [one for one in readings if one != Reading(Intent.CHECK_IN)]
    returned = [one.slots.get("item") for one in readings if one.intent is Intent.RETURN_ITEM]
    return [
        one
        for one in readings
        if one.intent is not Intent.VERIFY_ITEM or one.slots.get("item", 0) not in returned
    ]
