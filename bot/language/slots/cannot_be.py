"""韦娜请假、高平住院; 张书记有事改成我讲: what the weights give to somebody in a report, and the words rule out [decision 131]."""

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading, Values
from bot.language.marking import away
from bot.language.marking.marks import DAY, EVENT, NAME, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.attendance import WhoCame
from bot.language.slots.several import has_no_object

_ONLY_ON_LEAVE = phrase(f"(?:^|[，。； 除了])({NAME})(?:同志)?请假了?[、，](?={NAME})")
_IN_HIS_STEAD = {
    part: phrase(f"(?:(?<![修整])[改换][成为由]*|临时由)(?P<who>我|{NAME})(?:同志)?来?(?:代为?)?(?:{verb})")
    for part, verb in (("lecturer", "主?讲|上的|领学"), ("chair", "主持"), ("recorder", "记录?的|做?记录"))
}


def without_what_cannot_be(said: Said, come: WhoCame) -> WhoCame:
    slots = _with_who_stood_in(said, _with_the_whole_row(said, _without_borrowed_reasons(said, come.slots)))
    slots = _with_who_gave_no_word(said, _as_they_are_labelled(said, slots))
    return come if slots is come.slots else replace(come, slots=slots)


def _without_borrowed_reasons(said: Said, slots: Values) -> Values:
    """Of whom nothing but 请假 is said before the next name has no reason that no word names."""
    bare = {one.name for mark in _ONLY_ON_LEAVE.findall(said.text) for one in said.part(mark).known()}
    if not bare or not isinstance(slots.get("leave"), list):
        return slots
    named = {away.reason(clause) for clause in re.split("[，。；、 ]", said.words)}
    leave = [
        {"name": one["name"]} if one["name"] in bare and one.get("reason") not in named else one
        for one in slots["leave"]
    ]
    return {**slots, "leave": leave}


def _with_who_stood_in(said: Said, slots: Values) -> Values:
    """Only where the one who was given that part is away."""
    gone = {name for part in ("leave", "absent") for name in _names(slots.get(part))}
    for part, in_his_stead in _IN_HIS_STEAD.items():
        found = in_his_stead.search(said.text) if slots.get(part) in gone else None
        who = found and ([said.speaker] if found["who"] == "我" else said.part(found["who"]).known())
        slots = {**slots, part: who[0].name} if who else slots
    return slots


def _names(listed: object) -> list[str]:
    """Empty where only their number was said."""
    return (
        [one["name"] if isinstance(one, dict) else one for one in listed] if isinstance(listed, list) else []
    )


def makes_up_a_study(said: Said, readings: Sequence[Reading]) -> bool:
    """今天党员大会学习了党章: where 学习 has an object and another meeting is named, it is what was done there."""
    events = {one.slots.get("event") for one in readings if one.intent is Intent.LOG_MEETING}
    if Event.FRIDAY_STUDY not in events or len(events) < 2:
        return False
    named = [
        one for one in re.finditer(EVENT, said.text) if said.marks.value(one[0]).event is Event.FRIDAY_STUDY
    ]
    return bool(named) and all(
        not said.marks.value(one[0]).on_friday
        and not has_no_object(said.text[one.end() :])
        and not _ON_ITS_OWN_DAY.search(said.text, 0, one.start())
        for one in named
    )


_ON_ITS_OWN_DAY = phrase(f"(?:{DAY}|{PART})[的又还再]?$")


def _with_the_whole_row(said: Said, slots: Values) -> Values:
    """刘洋孙涛高翔请假: none in the middle of such a row has come."""
    if not isinstance(slots.get("leave"), list):
        return slots
    listed = _names(slots["leave"])
    told = {*listed, *_names(slots.get("absent")), *_names(slots.get("late"))}
    rows = ([one.name for one in said.part(row).known()] for row in _A_ROW_ON_LEAVE.findall(said.text))
    lost = [name for row in rows if row[:1] and row[0] in listed for name in row if name not in told]
    return {**slots, "leave": [*slots["leave"], *({"name": name} for name in lost)]} if lost else slots


_A_ROW_ON_LEAVE = phrase(f"((?:{NAME}、?){{3,}})请假")


_GAVE_NO_WORD = phrase(
    f"(?:^|[，。； ])((?:{NAME}[、和]?)+)(?:同志)?(?:给?忘了|没打招呼|联系不上|没消息|没影儿?|不知道?(?:去哪儿?了|什么情况|咋回事)|不见人)(?=$|[，。； ])"
)
_LABEL_FIRST = phrase(f"(请假|缺席|迟到)((?:{NAME}、?)+)(?=$|[，。； ])")
_LABELLED = {"请假": "leave", "缺席": "absent", "迟到": "late"}


def _with_who_gave_no_word(said: Said, slots: Values) -> Values:
    """孙涛忘了; 孙涛联系不上: he was not there, and has no share in the reason of the one before him."""
    names = [one.name for row in _GAVE_NO_WORD.findall(said.text) for one in said.part(row).known()]
    return _put(slots, "absent", names) if names and {"leave", "absent"} & set(slots) else slots


def _as_they_are_labelled(said: Said, slots: Values) -> Values:
    """请假张明，缺席孙涛: of two such lists or more, the names are behind their word."""
    lists = _LABEL_FIRST.findall(said.text)
    if len(lists) < 2 or sum(len(re.findall(NAME, row)) for _, row in lists) != len(
        re.findall(NAME, said.text)
    ):
        return slots
    for label, row in lists:
        slots = _put(slots, _LABELLED[label], [one.name for one in said.part(row).known()])
    return slots


def _put(slots: Values, part: str, names: Sequence[str]) -> Values:
    """Into that part and out of the others; as it was where a part is only counted."""
    if any(isinstance(slots.get(one), int) for one in _LABELLED.values()):
        return slots
    parts = {
        one: [
            each
            for each, name in zip(slots.get(one, []), _names(slots.get(one)), strict=True)
            if one == part or name not in names
        ]
        for one in _LABELLED.values()
    }
    parts[part] += [
        {"name": name} if part == "leave" else name for name in names if name not in _names(parts[part])
    ]
    told = {name: value for name, value in {**slots, **parts}.items() if value != []}
    return {
        name: value for name, value in told.items() if (name, value) != ("present", "all") or part == "late"
    }


_IN_DOUBT = phrase(
    f"(?:^|[，。； ])((?:{NAME}[、和]?)+)(?:同志)?[^，。； ]{{0,6}}(?:早退|(?<![出后])走[了的]|先走|一半|在?接待|不在)[^，。； ]{{0,6}}"
)


def not_there_throughout(said: Said) -> list[str]:
    """孙涛早退; 张明听了一半去开庭了: there is no mark for that."""
    return [one.name for row in _IN_DOUBT.findall(said.text) for one in said.part(row).known()]
