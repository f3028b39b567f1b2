"""说反了; 不是王芳是赵磊; 后面那个改成迟到: who was away, put right by pointing at the card [decision 96]."""

import re

from bot.language.cards import roll
from bot.language.intents import Intent, Reading, Slots
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_PARTS = {"leave": "请[了过]?假|有假", "absent": "缺席|缺勤|旷|无故", "late": "迟到|来晚|晚到"}
_A_PART = phrase("|".join(f"(?P<{part}>{words})" for part, words in _PARTS.items()))
_DENIED = phrase("(?:[没未不别莫]|啥|什么|哪是)[^，。 是]{0,6}$|不是$")
_NO_LEAVE = phrase("[没未][^，。 ]{0,4}请[^，。 ]{0,2}假")
_TELLS_HOW = phrase(f"{_A_PART.pattern}|[来到在]|假|主[持讲]|记录|讲")
_TURNED_ROUND = phrase(
    "^(?!.*(?:主[持讲]|记录|[应实]到|时间|地点|题)).*(?:(?<!没)[说记弄搞写报]?反了|对调|调个[个儿]|互换)"
)
_NOT_HIM_BUT = phrase(f"不是(?P<old>{NAME})[啊哈， ]*而?是(?P<new>{NAME})(?=$|[，。 啊哈])")
_HE_TOO = phrase(f"^(?:[哦对了，。 ]|还有)*(?P<who>{NAME})也(?:是|一样)(?=$|[，。 啊哈])(?P<rest>.*)")
_ALL_CAME = phrase("(?:其实|结果|^|[，。 ])(?:那天|人)?(?:全|都)+[到来]齐?了。?$")
_THAT_ROW_GOES = phrase("[那这][条个](?:不要了?|去掉|删[掉了])")
_EACH_OF_THEM = phrase(
    f"[他她]们|[他她这那]俩|(?:{NUMBER}|两)[个位]?人?都|一律|都(?=[是算记改按]|{_A_PART.pattern})"
)
_BY_PLACE = phrase("(?P<first>前[面头]?那|第一|头一)个|后[面头]?那个")
_THAT_ONE = phrase("[他她]|人家")
_BESIDES = phrase(f"除了(?P<who>{NAME}|[他她])(?P<more>还有)?")


def by_pointing(said: Said, card: Reading) -> Slots | None:
    """Where the words say nothing of how anybody was, only who. None for any others."""
    away = roll.names_on(card.slots) if _lists_them(said, card) else []
    parts = [roll.part_of(card.slots, one) for one in away]
    if (
        _TURNED_ROUND.search(said.words)
        and len(set(parts)) == len(away) == 2
        and not re.search(NAME, said.text)
    ):
        return roll.put(roll.put(card.slots, away[0], parts[1]), away[1], parts[0])
    other, too = _NOT_HIM_BUT.search(said.text), _HE_TOO.match(said.text)
    if other and not _TELLS_HOW.search(said.words) and len(people := said.part(other[0]).known()) == 2:
        old, new = (one.name for one in people)
        moved = roll.put(roll.put(card.slots, old, roll.THERE), new, roll.part_of(card.slots, old))
        return moved if old in away and new not in away else None
    if too and len(set(parts)) == 1 and not _A_PART.search(too["rest"]) and len(said.known()) == 1:
        return _put(card.slots, [said.known()[0].name], parts[0])
    return None


def in_one_word(said: Said, card: Reading) -> Slots | None:
    """The last that is said of being away, of whoever is named or pointed at. For words of which nothing else was made."""
    if not _lists_them(said, card):
        return None
    away, named = roll.names_on(card.slots), [one.name for one in said.known()]
    told = [one for one in _A_PART.finditer(said.words) if not _DENIED.search(said.words[: one.start()])]
    if not named and any(_THOSE_WHO.match(said.words, one.end()) for one in _A_PART.finditer(said.words)):
        return None  # it is said of those who are on that list already
    if not named and not told and _ALL_CAME.search(said.words):
        return _put(card.slots, away, roll.THERE)
    if told and _THAT_ROW_GOES.match(said.words, told[0].end()):
        return _put(
            card.slots,
            [one for one in away if roll.part_of(card.slots, one) == told[0].lastgroup],
            roll.THERE,
        )
    part = told[-1].lastgroup if told else "absent" if _NO_LEAVE.search(said.words) else None
    people = _those_meant(said, named, away) if len({one.lastgroup for one in told}) < 2 else []
    return _put(card.slots, people, part) if part and people else None


_HAD_ASKED = phrase(
    f"({NAME})(?:同志)?也?没[来到][， ]?[他她]?(?:是|也|事先|提前|跟我)*请(?!假的[ ：])(?:[了过]?假了?的?|了)(?=$|[，。 ]|(?<=[了的]){NAME}|然后)"
)


def with_their_leave(said: Said, report: Reading) -> Reading:
    """王芳没来，她是请过假的: she is not absent."""
    excused = [one.name for one in said.part("".join(_HAD_ASKED.findall(said.text))).known()]
    slots = report.slots
    for name in (one for one in excused if roll.part_of(report.slots, one) == "absent"):
        slots = roll.put(slots, name, "leave")
    return Reading(report.intent, slots)


_THOSE_WHO = phrase("的[^，。 ]")


def _lists_them(said: Said, card: Reading) -> bool:
    is_of_it = (
        card.intent is Intent.LOG_MEETING and not said.asks and not re.search(f"{DAY}|{EVENT}", said.text)
    )
    is_counted = isinstance(card.slots.get("present"), int) or "due" in card.slots
    return is_of_it and bool(roll.parts_of(card)) and not is_counted


def _those_meant(said: Said, named: list[str], away: list[str]) -> list[str]:
    if besides := _BESIDES.search(said.text):
        return named if besides["more"] else [one for one in away if one not in named]
    if named:
        return named if len(named) == 1 else []
    if (place := _BY_PLACE.search(said.words)) and len(away) == 2:
        return [away[0] if place["first"] else away[1]]
    is_of_all = _EACH_OF_THEM.search(said.text) or (len(away) == 1 and _THAT_ONE.search(said.words))
    return away if is_of_all else []


def _put(slots: Slots, people: list[str], part: str) -> Slots:
    """A number of those present follows from the lists."""
    for one in people:
        slots = roll.put(slots, one, part, roll.reason_of(slots, one))
    slots = {name: one for name, one in slots.items() if name != "present"}
    return slots if roll.how_many_away(slots) else {**slots, "present": "all"}
