"""A reported meeting that still waits: numbers, names, day and parts played are said again, or for the first time."""

from collections.abc import Sequence
from typing import Any

from bot.domain.activity import Event
from bot.language import away
from bot.language.attendance import attendance
from bot.language.changes import came, without_old_values
from bot.language.days import Tense
from bot.language.headcount import REST
from bot.language.intents import Slots, Values
from bot.language.marks import DAY, NAME, NUMBER, TIME
from bot.language.phrase import phrase
from bot.language.said import Said
from bot.language.topics import place, take_topic

_IN_ADDITION = phrase("也|还有|另外|加上|再加|再减|又|少了?一个")
_SWAPPED = phrase("主持.{0,6}记录.{0,4}反|记录.{0,6}主持.{0,4}反")


ON_ROSTER = "on_roster"
"""The slot for how many the roster expects, where another number was said: 哦那就11个 takes it over."""

_WRITE_DOWN = phrase(f"(?<=[人持录讲学])(?:写|填|[改换][成为])(?={NAME})")
_THESE_ARE_THEY = phrase("的是|只有|就是|只|不是|应该是|搞错|说错|改成|换成|不对")


def changed_meeting(said: Said, before: Slots, wanted: Sequence[str]) -> Values:
    """The meeting's slots with what was said laid over them."""
    new = said.part(without_old_values(said.text))
    topic, rest = take_topic(new)
    told = attendance(rest.part(_WRITE_DOWN.sub("", rest.text))).slots
    told |= _asked_by_name(rest, told, wanted)
    slots = {**before, **_when_and_where(new, before), **_parts(told)}
    if topic is not None:
        slots["topic"] = with_topic(said, before, topic.text)
    if _SWAPPED.search(said.text) and {"chair", "recorder"} <= set(before):
        slots["chair"], slots["recorder"] = before["recorder"], before["chair"]
    missing = _missing(said, before, told)
    counts: Values = {
        name: told[name] for name in ("due", "present", "observers", "yes", "no", "abstain") if name in told
    }
    if wanted and not told and not missing and REST.search(rest.text):
        counts = {
            "present": "all"
        }  # 其他人也到了, where it was asked who was away, and nobody is known to have been
    elif not told and not missing:
        counts = _number_alone(rest, wanted)
    known, present = before.get(ON_ROSTER), before.get("present")
    if known is not None and "due" not in counts and known in said.values(NUMBER):
        counts = {"due": known}
        if not missing and isinstance(present, int):
            counts["present"] = min(known, present)
    slots |= missing | counts
    if missing and "present" not in counts:
        slots = _recounted(slots)
    return slots


_ONE_MORE = phrase("题[^，。]{0,3}(?:再|还有|加)|(?:再|还)加[^，。]{0,4}题|还(?:议|讲|学|研究|讨论)了")


def with_topic(said: Said, before: Slots, topic: str) -> str:
    """主题加上三季度总结: behind the one that is known."""
    known = str(before.get("topic", ""))
    return f"{known}、{topic}" if known and known != topic and _ONE_MORE.search(said.words) else topic


_CAME_THEN = phrase(f"{NAME}[^，。；]{{0,4}}{TIME}[^，。；]{{0,3}}(?:到|来|进|走)")
"""刘洋是四点到的: his hour, not the meeting's."""


def _when_and_where(said: Said, before: Slots) -> Values:
    found: Values = {}
    if said.first(DAY) is not None and (day := said.day(Tense.PAST)) is not None:
        found["date"] = day.isoformat()
    if (time := said.time()) is not None and not said.has(_CAME_THEN):
        found["time"] = time.at
    if (minutes := said.minutes()) is not None:
        found["minutes"] = minutes
    if (where := place(said)) is not None:
        found["place"] = where
    if (event := said.event_code()) is not None and "event" not in before:
        found["event"] = event
    if before.get("event", found.get("event")) in (Event.GROUP_MEETING, Event.FRIDAY_STUDY):
        group = said.group()
        if group is not None:
            found["group"] = group
    return found


def _parts(told: Values) -> Values:
    return {name: told[name] for name in ("chair", "recorder", "lecturer", "late") if name in told}


def _missing(said: Said, before: Slots, told: Values) -> Values:
    """Who was away now: 王芳也请假了 adds to those named, 请假的是王芳 says who they are, 孙涛来了 takes one out."""
    there = set(came(said))
    found: Values = {}
    for name in ("leave", "absent"):
        known, more = before.get(name), told.get(name)
        if isinstance(more, list):
            added = isinstance(known, list) and _adds(said, before, more)
            found[name] = united(known if added and isinstance(known, list) else [], more)
        elif more is not None:
            found[name] = known if isinstance(known, list) and len(known) == more else more
        elif isinstance(known, list) and there:
            found[name] = [one for one in known if _name(one) not in there]
    elsewhere = {_name(one) for name in found if isinstance(told.get(name), list) for one in told[name]}
    for name in ("leave", "absent"):  # not absent but on duty: out of one list, into the other
        known = found.get(name, before.get(name))
        if isinstance(known, list) and name not in told and any(_name(one) in elsewhere for one in known):
            found[name] = [one for one in known if _name(one) not in elsewhere]
    return {name: value for name, value in found.items() if value != before.get(name)}


def _adds(said: Said, before: Slots, more: list[Any]) -> bool:
    """Further people beside those named: unless it is said who they are, or that they are all."""
    if _IN_ADDITION.search(said.words):
        return True
    if not _THESE_ARE_THEY.search(said.words):
        return True
    known = [
        one for name in ("leave", "absent") if isinstance(before.get(name), list) for one in before[name]
    ]
    due, present = before.get("due"), before.get("present")
    room = due - present if isinstance(due, int) and isinstance(present, int) else 0
    return len(known) + len(more) <= room


def united(known: list[Any], more: list[Any]) -> list[Any]:
    """Everybody once, with the most that is known of him."""
    by_name = {_name(one): one for one in known}
    by_name |= {
        _name(one): one for one in more if isinstance(one, str) or len(one) > 1 or _name(one) not in by_name
    }
    return list(by_name.values())


def _name(one: Any) -> str:
    return str(one["name"] if isinstance(one, dict) else one)


def _recounted(slots: Values) -> Values:
    """As many came as were due, less those who were away; unknown where somebody has no name."""
    slots = {name: value for name, value in slots.items() if value != []}
    missing = [slots.get(name, []) for name in ("leave", "absent")]
    count = sum(one if isinstance(one, int) else len(one) for one in missing)
    due, present = slots.get("due"), slots.get("present")
    if isinstance(due, int):
        return slots | {"present": due - count}
    return (
        {name: value for name, value in slots.items() if name != "present"} if present is not None else slots
    )


def _asked_by_name(said: Said, told: Values, wanted: Sequence[str]) -> Values:
    """韦佳, where it was asked who did not come: a name without a part plays the one that was asked for."""
    part = next((name for name in wanted if name in _PARTS), None)
    if part is None or set(_PARTS) & set(told) or (part in ("leave", "absent") and came(said)):
        return {}
    named = [person.name for person in said.named()]
    if not named:
        return {}
    reason = away.reason(said.words)
    more = {"reason": reason.value} if reason is not None else {}
    return {
        part: [{"name": name, **more} for name in named]
        if part == "leave"
        else named
        if part == "absent"
        else named[0]
    }


_PARTS = ("leave", "absent", "chair", "recorder", "lecturer")
_ALONE = phrase(f"^.{{0,4}}{NUMBER}(?:个|名|位|人)*.{{0,2}}$|{NUMBER}(?:个|名|位)?(?:人|同志|党员)")


def _number_alone(said: Said, wanted: Sequence[str]) -> Values:
    """4个人: what was asked for, else how many came. 再加一句 counts nobody."""
    numbers = [int(number) for number in said.values(NUMBER)] if wanted or said.has(_ALONE) else []
    if len(numbers) == 2 and {"due", "present"} <= set(wanted):
        return dict(zip(("due", "present"), numbers, strict=True))
    slot = next((name for name in wanted if name in ("due", "present", "group", "observers")), "present")
    return {slot: numbers[-1]} if numbers else {}
