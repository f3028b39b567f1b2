"""张静的假上周准过了，吴东海的同意; 13号给过，14号悬: several requests or problems are gone through [talk 32].

No list of the ways to leave one undecided is ever whole. So each is read with its own words alone, and a step is
taken only where those words take it.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto

from bot.language.choice.offering import for_others, shall_i
from bot.language.intents import WRITES, Asked, Intent, Reading, Understanding
from bot.language.marking.items import as_items
from bot.language.marking.marks import DAY, ITEM, LENGTH, NAME, PERIOD
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.marking.turns import OH, PAUSE, SLIPS, TAKES_BACK
from bot.language.phrase import phrase
from bot.language.pruning.portions import A_REQUEST, OfOne, portions
from bot.language.pruning.step_words import A_STEP, IS_FRAMED, IS_OF_NOW, PUT_OFF, is_no_step, with_a_step
from bot.language.weighed.rivals import all_named, is_in

Read = Callable[[str], Understanding]
LONGEST = 120
STEPS = frozenset({
    Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM,
    Intent.ACKNOWLEDGE_ITEM, Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM,
})  # fmt: skip
_OF_ALL = phrase("[都全说如]|要是")
_TOLD_BY_ANOTHER = phrase("[^我先再来就]说$")
_GOES_ON = phrase("也[是行]|一样|同样|同上|照[此办]")
_SAYS_NOTHING = phrase(f"{ITEM}|{DAY}|{NAME}|{LENGTH}|{PERIOD}|同志|[请的假到至不也都呢和跟、{PAUSE}]")
_TURNS_BACK = phrase(
    f"{TAKES_BACK.pattern}|^[^{PAUSE}]*(?:{SLIPS.pattern})|不是(?!没)|更正|(?<![了吧意])[{OH}]|我说的|多[按打]|漏了|看错|，(?:两个|俩)?都(?:同意|批|通过)。?$"
)
_LACKS = phrase("[缺少糊]|不[全齐行对]|看不清|重[新做]|没[签盖附]")


class StepTold(Enum):
    STEP = auto()
    PERHAPS = auto()
    LEFT = auto()  # in so many words
    NOTHING = auto()
    UNCLEAR = auto()


@dataclass(frozen=True, slots=True)
class WhatIsTold:
    told: StepTold
    words: str
    readings: tuple[Reading, ...] = ()


def each_by_its_own_words(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """None where it is no such message, where something in it is unclear, or where it has been read so anyway."""
    intents = {one.intent for one in as_said.readings}
    if len(said.text) > LONGEST or not intents & WRITES <= STEPS:
        return None
    head, each = portions(said)
    if len(each) < 2 or not said.has(A_STEP) or said.has(_TURNS_BACK) or _holds_for_all(head):
        return None
    if intents.isdisjoint(STEPS) and for_others(said):
        return None
    if _TOLD_BY_ANOTHER.search(each[0].lead):
        return _asked_if_of_one(said, as_said, each)
    heard = [_heard(said, one, read) for one in each]
    readings = tuple(one for its in heard for one in its.readings)
    if (
        not readings
        or any(one.told is StepTold.UNCLEAR for one in heard)
        or _frames_the_others(each, heard[0])
    ):
        left = [one for one, its in zip(each, heard, strict=True) if its.told is StepTold.LEFT]
        return _asked_if_of_one(said, as_said, left)
    surely = [one for its in heard if its.told is StepTold.STEP for one in its.readings]
    if as_said.asked is None and any(_holds_them_all(as_said, its, heard) for its in (readings, surely)):
        return None
    unsure = next((Asked(shall_i(one.readings[0])) for one in heard if one.told is StepTold.PERHAPS), None)
    stands = said.marks.plain(head) + "；".join(one.words for one in heard if one.readings)
    return Understanding(readings, unsure, stands=stands)


def _asked_if_of_one(said: Said, as_said: Understanding, left: Sequence[OfOne]) -> Understanding | None:
    """Whatever the rest may say, no step is taken at once with one that is left aside."""
    theirs = [one for each in left for one in all_named(as_items(said.part(each.subject)))]
    steps = [one for one in as_said.readings if one.intent in STEPS]
    if as_said.asked is not None or not any(is_in(steps, one, said) for one in theirs):
        return None
    return replace(as_said, asked=Asked(shall_i(as_said.readings[0])), stands=said.words, turned=True)


def _holds_them_all(as_said: Understanding, readings: Sequence[Reading], heard: Sequence[WhatIsTold]) -> bool:
    """And where it holds more, nothing tells that those are left aside: 9号打转去 is a step in words that we lack."""
    anew, before = set(map(_but_its_note, readings)), set(map(_but_its_note, as_said.readings))
    if anew == before:  # but each reason is to stay with its own
        return any(one.told is StepTold.NOTHING for one in heard) or list(readings) == list(as_said.readings)
    return bool(anew) and anew < before and not any(one.told is StepTold.LEFT for one in heard)


def _holds_for_all(head: str) -> bool:
    """都批了，…; 如果这样，…"""
    return bool(
        A_STEP.search(A_REQUEST.sub("", head)) or IS_FRAMED.search(head) or _OF_ALL.search(head) or asks(head)
    )


def _frames_the_others(each: Sequence[OfOne], first: WhatIsTold) -> bool:
    """本来想1号通过，2号退回: what stands before the first may be said of all."""
    is_framed = first.told is not StepTold.STEP and IS_FRAMED.search(each[0].lead) is not None
    return is_framed and not any(IS_OF_NOW.search(one.text) for one in each[1:])


def _heard(said: Said, one: OfOne, read: Read) -> WhatIsTold:
    words = said.marks.plain(one.text).rstrip(PAUSE)
    if not _SAYS_NOTHING.sub("", one.text.replace("补学", "")) or (
        _GOES_ON.search(one.rest) and not A_STEP.search(one.rest)
    ):
        return WhatIsTold(StepTold.UNCLEAR, words)
    holding = with_a_step(said, one)
    if holding and all(is_no_step(said, each, one) for each in holding):
        return WhatIsTold(StepTold.UNCLEAR if _LACKS.search(one.rest) else StepTold.LEFT, words)
    alone = read(words)
    intents, is_put_off = (
        {each.intent for each in alone.readings},
        PUT_OFF.search(one.lead + one.rest) is not None,
    )
    if intents <= STEPS and alone.asked is None and (holding or not is_put_off):
        return WhatIsTold(StepTold.STEP, words, alone.readings)
    if intents <= STEPS and holding and not asks(words) and alone.asked is not None and not alone.asked.lacks:
        return WhatIsTold(StepTold.PERHAPS, words, alone.readings)
    is_a_matter = bool(intents - STEPS - {Intent.OTHER}) and (asks(words) or bool(intents & WRITES))
    if holding or _LACKS.search(one.rest) or re.search(LENGTH, one.rest) or (is_a_matter and not is_put_off):
        return WhatIsTold(StepTold.UNCLEAR, words)
    return WhatIsTold(StepTold.LEFT if is_put_off else StepTold.NOTHING, words)


def _but_its_note(one: Reading) -> str:
    return f"{one.intent} {sorted((name, str(value)) for name, value in one.slots.items() if name != 'note')}"
