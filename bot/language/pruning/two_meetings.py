"""今天支委会全到，下次定在1月12日; 30号上午党员大会，下午组织生活会: the second meeting leans on the first [decision 99]."""

from dataclasses import replace
from datetime import date, timedelta

from bot.domain.activity import EVENT_NAMES, Event
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.marks import DAY, EVENT, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.pruning.standing import Read

_THE_NEXT_ONE = phrase(
    f"[，。； \n]*(?:下(?:一|{NUMBER})?[次回堂]的?(?:会议?)?|(?<=[，。； ]){PERIOD}的)(?:就?[定放排][在到于]?|是|安排在)?"
    f"(?P<when>{DAY}(?:{PART}|{TIME}|[开上吧， ])*(?:[^，。{EVENT[1:-1]}]{{1,12}}[室厅庭楼][开上]?)?)。?$"
)
_IS_OPEN = phrase("[吗？]|再[说定议]|待定|可能|大概|左右|或|假|不|没|前")
_THE_DAY_AFTER = phrase(f"(?:第({NUMBER})天|次日|隔天)(?:{PART}|{TIME}|[再开上搞])*{EVENT}")
_THE_DAY_COMES_FIRST = phrase(f"{DAY}.*[，。； ].*{EVENT}")
_FOR_BOTH = phrase("[，。 ](?:地[点方])?(?:都[在是]|在|：)?([^，。 ]{2,12})。?$")


def with_the_next_one(said: Said, as_read: Understanding, read: Read) -> Understanding | None:
    """Of the same kind, and of the same group."""
    found = _THE_NEXT_ONE.search(said.text)
    if found is None or not found.start() or _IS_OPEN.search(found["when"]) or said.has(TAKES_BACK):
        return None
    if as_read.asked is None and [one.intent for one in as_read.readings] == [
        Intent.LOG_MEETING,
        Intent.PLAN_MEETING,
    ]:
        return None
    held = read(said.marks.plain(said.text[: found.start()]))
    if [one.intent for one in held.readings] != [Intent.LOG_MEETING] or "event" not in held.readings[0].slots:
        return None
    which = {name: value for name, value in held.readings[0].slots.items() if name in ("event", "group")}
    plan = read(f"下次{EVENT_NAMES[Event(which['event'])]}定在{said.marks.plain(found['when'])}")
    (planned, *others) = plan.readings
    if (
        others
        or planned.intent is not Intent.PLAN_MEETING
        or planned.slots.get("date", "") <= str(said.today)
    ):
        return None
    return replace(held, readings=(*held.readings, Reading(planned.intent, {**planned.slots, **which})))


def of_one_day_and_room(said: Said, as_read: Understanding) -> Understanding | None:
    """Of two plans, the second names no day, or the room is named once, at the end."""
    if [one.intent for one in as_read.readings] != [Intent.PLAN_MEETING] * 2:
        return None
    first, second = (dict(one.slots) for one in as_read.readings)
    if (
        len(list(said.values(DAY))) == 1
        and "date" in first
        and said.has(_THE_DAY_COMES_FIRST)
        and said.first(PERIOD) is None
    ):
        after = _THE_DAY_AFTER.search(said.text)
        nth = (said.marks.value(after[1]) if after[1] else 2) if after else 1
        if nth not in range(1, 8):
            return None
        later = timedelta(days=nth - 1)
        second["date"] = str(date.fromisoformat(first["date"]) + later)
    if (room := _FOR_BOTH.search(said.words)) and room[1] == second.get("place"):
        first.setdefault("place", room[1])
    readings = (Reading(Intent.PLAN_MEETING, first), Reading(Intent.PLAN_MEETING, second))
    return replace(as_read, readings=readings) if readings != as_read.readings else None
