"""A reported meeting that still waits: numbers, names, day and parts played are said again, or for the first time."""

import re
from collections.abc import Sequence
from datetime import date
from typing import Any

from bot.domain.activity import Event
from bot.language.cards.card_words import new_words
from bot.language.cards.new_values import new_event, new_place, what_is_new
from bot.language.cards.roll import AWAY, how_many_away, name_of
from bot.language.intents import Slots, Values
from bot.language.marking import away
from bot.language.marking.colleagues import NameSaid
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, TIME, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.asides import without_asides
from bot.language.slots.attendance import attendance
from bot.language.slots.changes import by_his_name, came, played_a_part
from bot.language.slots.headcount import REST
from bot.language.slots.held import LONGEST
from bot.language.slots.near_it import near
from bot.language.slots.shares import with_shares
from bot.language.slots.topics import take_topic

_IN_ADDITION = phrase("也|都请|还有|另外|加上|再加|再减|又|少了?一个")
_SWAPPED = phrase("主持.{0,6}记录.{0,4}反|记录.{0,6}主持.{0,4}反")


ON_ROSTER = "on_roster"
"""The slot for how many the roster expects, where another number was said: 哦那就11个 takes it over."""

ADDED_UP = "added_up"
"""The slot that says that nobody has told how many were due: it is those who came and those who were named."""
_WRITE_DOWN = phrase(f"(?<=[人持录讲学])(?:写|填|[改换][成为]?)(?={NAME}|我)")
_THESE_ARE_THEY = phrase("的是|只有|就是|只|不是|应该是|搞错|说错|改成|换成|不对")


def changed_meeting(said: Said, before: Slots, wanted: Sequence[str]) -> Values:
    """The meeting's slots with what was said laid over them."""
    if ADDED_UP in before:
        before = {name: value for name, value in before.items() if name not in (ADDED_UP, "due")}
    if _SWAPPED.search(said.text) and {"chair", "recorder"} <= set(before):
        return {**before, "chair": before["recorder"], "recorder": before["chair"]}
    new = what_is_new(_written_out(without_asides(said), wanted), before)
    topic, rest = take_topic(new)
    told = attendance(rest.part(_WRITE_DOWN.sub("", _SET_TO.sub(r"\1", rest.text)))).slots
    told = _by_name(rest, before, told, wanted) | told
    slots = {**before, **_when_and_where(new, before), **_parts(told)}
    if (event := new_event(rest, before) or (None if "event" in before else new.event_code())) is not None:
        slots["event"] = event
    if topic is not None:
        slots["topic"] = with_topic(said.words, before, topic.text)
    slots |= new_words(said, "topic") if topic is None else {}
    if _AS_ANNOUNCED.search(said.words):  # a report without a topic keeps that of the plan
        slots.pop("topic", None)
    if "主持" in said.words and (there := played_a_part(said)):
        slots["chair"] = there[0]
    missing = _missing(said, before, told)
    counts = _counts(said, rest, before, told, wanted, named=bool(missing))
    slots |= missing | counts
    if missing and "present" not in counts and not _still_unnamed(before, slots):
        slots = _recounted(slots)
        if not how_many_away(slots):  # 王芳后来来了, and she was the one who was away
            slots.setdefault("present", "all")
    return slots if REST.search(said.text) and not missing else _agreeing(slots, counts, told)


_AS_ANNOUNCED = phrase("[用按照]我?(?:原[先来定]|之前|前几天|预告|通知)[^，。]{0,6}(?:题目|主题)")
_HE_HIMSELF = phrase(
    f"(?<![跟给和向找帮替])我(?:自己|本人)?(?=(?:那天|当时)?(?:[和、]{NAME}(?:[和、]?{NAME})*)?[也都是]*(?:请了?假|请的假|没[去到来参]|迟到|缺席))|(?<=(?:请假|迟到|缺席|没[去到来])的是)我(?!们)"
)
_BOTH_COUNTS = phrase(f"应到[、和跟]?实到(?:人数)?[都均全](?:[是为写填]|改[成为]?)?({NUMBER})")


def _written_out(said: Said, wanted: Sequence[str]) -> Said:
    """应到实到都是14; 6/6, where heads were asked for; 我也请假了, of who reports it."""
    said = said.part(_BOTH_COUNTS.sub(r"应到\1实到\1", said.text))
    if said.has(_HE_HIMSELF):
        himself = said.marks.put(MarkKind.NAME, NameSaid("我", (said.speaker,)), "我")
        said = said.part(_HE_HIMSELF.sub(himself, said.text))
    return with_shares(said, surely=True) if "present" in wanted else said


_SET_TO = phrase(
    f"(应到|实到|列席)(?:的|人数)*(?:[打写报说记填弄搞数]?[错多少]了?，?)?(?:应该?|要|也|其实|只有)*(?:改[成为到]?|写成?|填|记|是|算)?(?={NUMBER})"
)
"""实到打错了，也是12"""


def _counts(
    said: Said, rest: Said, before: Slots, told: Values, wanted: Sequence[str], *, named: bool
) -> Values:
    """The numbers that are said. `named`: those who were away are others now."""
    counts: Values = {
        name: told[name] for name in ("due", "present", "observers", "yes", "no", "abstain") if name in told
    }
    if wanted and not told and not named and REST.search(rest.text):
        counts = {
            "present": "all"
        }  # 其他人也到了, where it was asked who was away, and nobody is known to have been
    elif not counts and ((not told and not named) or "due" in wanted):
        counts = _number_alone(rest, [one for one in wanted if one not in before] or wanted, told)
    known, present = before.get(ON_ROSTER), before.get("present")
    if known is not None and "due" not in counts and known in said.values(NUMBER):
        counts = {"due": known}
        if not named and isinstance(present, int):
            counts["present"] = min(known, present)
    return counts


def names_away(slots: Slots) -> list[str]:
    return [name_of(one) for name in AWAY if isinstance(slots.get(name), list) for one in slots[name]]


def _still_unnamed(before: Slots, now: Slots) -> bool:
    """Of two who are missing one is named: the other has not come for that."""
    due, present = now.get("due"), now.get("present")
    return (
        isinstance(due, int)
        and isinstance(present, int)
        and how_many_away(before) <= how_many_away(now) < due - present
    )


def _agreeing(slots: Values, counts: Values, told: Values) -> Values:
    """Where all are now said to have come, nobody stays on the card as away."""
    all_came = "present" in counts and counts["present"] in ("all", slots.get("due"))
    gone = [name for name in AWAY if all_came and name not in told]
    return {name: value for name, value in slots.items() if value != [] and name not in gone}


_ONE_MORE = phrase(
    "题[^，。]{0,3}(?:再|还有|加)|(?:题|内容)补充?一[条个项点]|(?<!参)加(?:上|一?[条个项])[^，。]{0,2}题|补充一[条个项][^，。]{0,2}题|(?:再|还|^)加[^，。]{0,4}题|还(?:议|讲|学|研究|讨论)了|[少漏][记写登]?了?一[条个项]|也[要得]?[写加记]上|[两俩三几]个都[要写]"
    "|增加一[条个项]|也放进|(?:再|顺便|另外要?|还要)(?:议|研究|讨论|商量)"
)


def with_topic(words: str, before: Slots, topic: str) -> str:
    """主题加上三季度总结: behind the one that is known."""
    known = str(before.get("topic", ""))
    return f"{known}、{topic}" if known and known != topic and _ONE_MORE.search(words) else topic


_HE_WENT = phrase(f"(?:{NAME}|[他她])[^，。；]{{0,3}}[去在]")
_CAME_THEN = phrase(f"{NAME}[^，。；]{{0,4}}{TIME}[^，。；]{{0,3}}(?:到|来|进|走)")
"""刘洋是四点到的: his hour, not the meeting's."""


_UNTIL_THEN = phrase(f"(?<![改挪换推提调])[到至]{DAY}|(?:啥子?|什么|哪来的){DAY}")
"""党校学习到31号: how long somebody is away."""


def _when_and_where(said: Said, before: Slots) -> Values:
    found: Values = {}
    of_it = said.part(_UNTIL_THEN.sub("", said.text))
    if of_it.first(DAY) is not None and (day := of_it.day(Tense.PAST)) is not None:
        found["date"] = str(near(of_it, day, date.fromisoformat(before["date"])) if "date" in before else day)
    if (time := said.time()) is not None and not said.has(_CAME_THEN):
        found["time"] = time.at
    if (minutes := said.minutes()) is not None and minutes < LONGEST and "了半天" not in said.words:
        found["minutes"] = minutes
    if (where := new_place(said, before)) is not None and not said.has(_HE_WENT):
        found["place"] = where
    if {before.get("event"), said.event_code()} & {Event.GROUP_MEETING, Event.FRIDAY_STUDY}:
        group = said.group()
        if group is not None:
            found["group"] = group
    return found


def _parts(told: Values) -> Values:
    return {name: told[name] for name in ("chair", "recorder", "lecturer", "late") if name in told}


def _missing(said: Said, before: Slots, told: Values) -> Values:
    """Who was away now: 王芳也请假了 adds to those named, 请假的是王芳 says who they are, 孙涛来了 takes one out."""
    there = {
        *came(said.part(by_his_name(said.text))),
        *came(said),
        *(told["late"] if isinstance(told.get("late"), list) else ()),
    }
    if said.has(_NOT_HIM):  # 请假的不是熊欣，是刘芳
        there |= {one.name for found in _NOT_HIM.finditer(said.text) for one in said.part(found[0]).named()}
    found: Values = {}
    for name in ("leave", "absent"):
        known, more = before.get(name), told.get(name)
        if isinstance(more, list):
            added = isinstance(known, list) and _adds(said, before, more)
            others = known if isinstance(known, list) and (added or there or _all_known(more, before)) else []
            found[name] = [one for one in united(others, more) if name_of(one) not in there]
        elif more is not None:
            found[name] = known if isinstance(known, list) and len(known) == more else more
        elif isinstance(known, list) and there:
            found[name] = [one for one in known if name_of(one) not in there]
    elsewhere = {name_of(one) for name in found if isinstance(told.get(name), list) for one in told[name]}
    for name in ("leave", "absent"):  # not absent but on duty: out of one list, into the other
        known = found.get(name, before.get(name))
        if isinstance(known, list) and name not in told and any(name_of(one) in elsewhere for one in known):
            found[name] = [one for one in known if name_of(one) not in elsewhere]
    return {name: value for name, value in found.items() if value != before.get(name)}


_NOT_HIM = phrase(f"不是{NAME}(?![主记讲])")


def _all_known(more: list[Any], before: Slots) -> bool:
    """Only why they were away is new."""
    return all(
        isinstance(one, dict) and "reason" in one and one["name"] in names_away(before) for one in more
    )


def _adds(said: Said, before: Slots, more: list[Any]) -> bool:
    """Further people beside those named: unless it is said who they are, or that they are all."""
    if _IN_ADDITION.search(said.words) and "的是" not in said.words:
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
    by_name = {name_of(one): one for one in known}
    by_name |= {
        name_of(one): one
        for one in more
        if isinstance(one, str) or len(one) > 1 or name_of(one) not in by_name
    }
    return list(by_name.values())


def _recounted(slots: Values) -> Values:
    """As many came as were due, less those who were away; unknown where somebody has no name."""
    slots = {name: value for name, value in slots.items() if value != []}
    due, present = slots.get("due"), slots.get("present")
    if isinstance(due, int):
        return slots | {"present": due - how_many_away(slots)}
    return (
        {name: value for name, value in slots.items() if name != "present"} if present is not None else slots
    )


def _by_name(said: Said, before: Slots, told: Values, wanted: Sequence[str]) -> Values:
    """韦佳, where it was asked who did not come: a name without a part plays the one that is spoken of."""
    if set(_PARTS) & set(told):
        return {}
    if "late" not in told and re.search(f"{away.LATE}|[晚迟]了{LENGTH}", said.text) and came(said):
        return {"late": came(said)}
    part = _part_meant(said, before, wanted)
    if part is None or "late" in told or (part in AWAY and came(said)):
        return {}
    named = [person.name for person in said.named()]
    if part not in AWAY:
        new = [name for name in named if name != before.get(part)] or [said.speaker.name] * said.has(_MYSELF)
        return {part: new[0]} if new else {}
    if not named and len(names_away(before)) == 1 and ("reason" in wanted or said.has(_WHY)):
        named = names_away(before)
    why = away.reason(said.words)
    if part == "absent" and why is None:
        return {part: named} if named else {}
    return (
        {"leave": [{"name": name, **({"reason": why.value} if why else {})} for name in named]}
        if named
        else {}
    )


_MYSELF = phrase("^[就是]*我(?:自己|本人|亲自|来|$)|[是写]我(?!们)")
_WHY = phrase("理由|原因|事由|(?<!其)[他她](?!们)|人家")
_OF_A_PART = (
    ("chair", phrase("主持")),
    ("recorder", phrase(f"[记纪]录|{NAME}记的。?$")),
    ("lecturer", phrase("主讲|[讲授]课|讲的")),
)


def _part_meant(said: Said, before: Slots, wanted: Sequence[str]) -> str | None:
    """The one that was asked for, else the only one that is named, else that of those whom the card names."""
    asked = next((name for name in wanted if name in _PARTS), None)
    named = [part for part, words in _OF_A_PART if said.has(words)]
    if asked is not None or named:
        return asked or (named[0] if len(named) == 1 else None)
    if away.reason(said.words) is not None:
        return "leave"
    lists = [name for name in AWAY if isinstance(before.get(name), list)]
    return lists[0] if len(lists) == 1 and _ONLY_NAMES.fullmatch(said.text) else None


_ONLY_NAMES = phrase(
    f"(?:[，。 ]|不对|错了|哦)*(?:还有|漏了个?|再?加上?个?|是|应该是)(?:{NAME}[、和]?)+[，。 啊哈]*"
)
_PARTS = ("leave", "absent", "chair", "recorder", "lecturer")
_ALONE = phrase(
    f"^[^{NAME[1:-1]}]{{0,4}}{NUMBER}(?![楼层室庭期章节课页篇项条次遍票])(?:个|名|位|人)*.{{0,2}}$|{NUMBER}(?:个|名|位)?(?:人|同志|党员)"
)


_OF_THOSE_AWAY = phrase(
    f"(?<={NAME})(?:[他她]们|这|等)*{NUMBER}(?=[个位人名]|都)|{NUMBER}(?=[个位人名]+(?:同志)?都?(?:请了?[病事公]?假|没[来到]|缺席))"
)
"""张华、孙涛、李婧三个请假"""


def _number_alone(said: Said, wanted: Sequence[str], told: Values) -> Values:
    """4个人: what was asked for, else how many came. 再加一句 counts nobody."""
    said = said.part(re.sub(f"([改查看数对]){NUMBER}\\1", r"\1", said.text))  # 把人数改一改
    said = said if "group" in wanted[:1] else said.part(re.sub(f"{NUMBER}党?小?组", "", said.text))
    said = said.part(_OF_THOSE_AWAY.sub("", said.text))
    asked = not {"due", "present", "group", "observers"}.isdisjoint(wanted)
    numbers = [int(number) for number in said.values(NUMBER)] if asked or said.has(_ALONE) else []
    numbers = [number for number in numbers if number not in told.values()]
    if len(numbers) == 2 and {"due", "present"} <= set(wanted):
        return dict(zip(("due", "present"), numbers, strict=True))
    slot = next((name for name in wanted if name in ("due", "present", "group", "observers")), "present")
    return {slot: numbers[-1]} if numbers else {}
