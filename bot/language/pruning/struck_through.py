"""6号、7号通过，7号说错了，是9号: whatever has been made of a message, what he strikes through in it is not written [decision 195].

The other ways of mending a slip read the words once more. This one comes last and looks at the reading: where it still holds
the value, the one that he puts in its place is taken; where there is none, he is asked.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from bot.language.choice.offering import CARDS, shall_i
from bot.language.intents import WRITES, Asked, Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.items import as_items
from bot.language.marking.marks import ANY_MARK, DAY, ITEM, LENGTH, NAME, MarkKind, kind_of
from bot.language.marking.said import Said
from bot.language.marking.turns import OH, PAUSE
from bot.language.phrase import phrase
from bot.language.weighed.deeds import DEEDS

LONGEST = 80
_AT_ONCE = (WRITES - CARDS) & DEEDS.keys()
_SLOTS: Mapping[MarkKind, tuple[str, ...]] = {
    MarkKind.ITEM: ("item",),
    MarkKind.NAME: ("name", "names"),
    MarkKind.DAY: ("date", "from", "to", "until"),
    MarkKind.LENGTH: ("minutes",),
}
_VALUE = f"(?:{ITEM}|{NAME}|{DAY}|{LENGTH})"
_SLIPPED = "(?:[说讲打][错岔串少多早晚]|说秃噜嘴|口误|嘴瓢)了?|不对(?![外劲头])|重说|[哦噢啊]不(?![是对行用])"
_TURN = phrase(
    f"不(?:是|含|包括)(?P<denied>{_VALUE})(?!的[^，。 ]|那天)|(?P<named>{_VALUE})(?:那[个条]|的)?(?:{_SLIPPED}|没请)|{_SLIPPED}|不好意思"
)
_MAY_TURN = phrase(f"不(?:是|含|包括|好意思)|没请|{_SLIPPED}")
_IN_ITS_PLACE = phrase(
    f"(?:[{PAUSE}{OH}]|{_SLIPPED}|应该|[改换]成|是|我?说的)*(?:[跟和找]|(?P<end>[请延]?到))?(?P<run>{_VALUE}(?:[、和跟]{_VALUE})*)"
)
_NO_MORE_OF_IT = phrase(f"(?:那[个条天次])?(?:整改|问题)?[的吧啊哈才对]*(?:[{PAUSE}]|$)")
_GOES_ON = phrase(f"{DAY}[到至]{DAY}|还是(?:[跟和找]|[请延]?到)?{_VALUE}")
"""He says a whole stretch anew, or thinks again."""
_AND_ANOTHER = phrase(f"[、和跟到]{_VALUE}")
_MAY_BE_A_PROBLEM, _BARE_NUMBER = phrase(f"{ITEM}|(?<![到至]){DAY}(?!前)"), phrase("[^月]+号")


@dataclass(frozen=True, slots=True)
class Stroke:
    """`wrong` gives way to `right`, of which there may be none."""

    kind: MarkKind
    wrong: object
    right: Sequence[object]
    words: str


def without_what_is_struck(whole: Said, as_spoken: Callable[[], Said], read: Understanding) -> Understanding:
    """`as_spoken`: marked with all its slips. What is put right so is shown before it is written."""
    is_sure = read.asked is None or read.doubtful
    if len(whole.text) > LONGEST or not is_sure or any(one.intent not in _AT_ONCE for one in read.readings):
        return read
    if not _MAY_TURN.search(whole.source):
        return read
    said = (
        _number_by_number(as_spoken()) if all("item" in one.slots for one in read.readings) else as_spoken()
    )
    stroke = next(
        filter(None, (_stroke(said, one, read.readings) for one in _TURN.finditer(said.text))), None
    )
    if stroke is None:
        return read
    readings = _put_right(read.readings, stroke)
    if not readings:
        return replace(read, asked=Asked(shall_i(read.readings[0])), doubtful=True)
    return Understanding(readings, stands=whole.words, turned=True)


def _number_by_number(said: Said) -> Said:
    """Each problem has a mark of its own, though 不是六号十六号 names two in one breath."""

    def each(found: re.Match[str]) -> str:
        words = said.marks.plain(found[0])
        if kind_of(found[0]) is MarkKind.ITEM:
            numbers = said.marks.value(found[0])
        else:
            numbers = [said.marks.value(found[0]).day] if _BARE_NUMBER.fullmatch(words) else []
        return "".join(said.marks.put(MarkKind.ITEM, (one,), f"{one}号") for one in numbers) or found[0]

    return said.part(_MAY_BE_A_PROBLEM.sub(each, as_items(said).text))


def _stroke(said: Said, turn: re.Match[str], readings: Sequence[Reading]) -> Stroke | None:
    before, struck = said.text[: turn.start()], turn["denied"] or turn["named"]
    is_named_again = bool(struck and _values(said, struck) & _values(said, before))
    new = _IN_ITS_PLACE.match(said.text, turn.end())
    mark = struck if is_named_again else new["run"][0] if new and not turn["denied"] else ""
    if not mark:
        return None
    kind = kind_of(mark)
    last = "".join([one for one in ANY_MARK.findall(before + (struck or "")) if kind_of(one) is kind][-1:])
    olds = _values(said, struck if is_named_again else last, kind) & _held(readings, kind)
    if new and new["end"] and not is_named_again:
        olds &= {one.slots.get("to") or one.slots.get("until") for one in readings}
    if len(olds) != 1 or _GOES_ON.search(said.text, turn.end()):
        return None
    (wrong,) = olds
    is_of_it = new is not None and kind_of(new["run"][0]) is kind and _says_no_more(said, new)
    right = _anew(said, new["run"], wrong, readings[0].intent) if new and is_of_it else []
    if wrong in right or not (right or (is_named_again and _is_dropped(said, turn, wrong))):
        return None
    return Stroke(kind, wrong, right, said.marks.plain(turn[0]))


def _says_no_more(said: Said, new: re.Match[str]) -> bool:
    """Or the deed once more, or what is the matter with the wrong one."""
    behind = said.text[new.end() :]
    words = said.marks.plain(re.split(f"[{PAUSE}]|{_VALUE}", behind)[0]).rstrip("的了吧啊")
    return bool(_NO_MORE_OF_IT.match(behind)) or words in said.marks.plain(said.text[: new.start()])


def _is_dropped(said: Said, turn: re.Match[str], wrong: object) -> bool:
    """Not 不是周二和周四, which is of how they hang together."""
    behind = said.text[turn.end() :]
    return wrong not in _values(said, behind) and not _AND_ANOTHER.match(behind)


def _values(said: Said, text: str, kind: MarkKind | None = None) -> set[object]:
    """In every form that a slot may hold them in."""
    marks = [one for one in ANY_MARK.findall(text) if kind_of(one) in ((kind,) if kind else _SLOTS)]
    return {value for one in marks for tense in Tense for value in _of_a_mark(said, one, tense)}


def _of_a_mark(said: Said, mark: str, tense: Tense) -> list[object]:
    value = said.marks.value(mark)
    match kind_of(mark):
        case MarkKind.ITEM:
            return list(value)
        case MarkKind.NAME:
            return [value.person.name] if value.person and value.person != said.speaker else []
        case MarkKind.DAY:
            return [str(day)] if (day := value.on(said.today, tense, said.calendar)) else []
        case _:
            return [value.minutes] if value.minutes else []


def _anew(said: Said, run: str, wrong: object, intent: Intent) -> list[object]:
    """A bare day is of the week or the month of the one that it replaces."""
    first = said.marks.value(run[0])
    if kind_of(run[0]) is MarkKind.DAY and len(run) == 1 and first.is_bare:
        return [str(day)] if (day := first.beside(date.fromisoformat(str(wrong)))) else []
    marks = [one for one in ANY_MARK.findall(run) if kind_of(one) is kind_of(run[0])]
    return [value for one in marks for value in _of_a_mark(said, one, DEEDS[intent].tense)]


def _held(readings: Sequence[Reading], kind: MarkKind) -> set[object]:
    slots = (one.slots.get(name) for one in readings for name in _SLOTS[kind])
    each = (one for slot in slots for one in (slot if isinstance(slot, list) else [slot]))
    return {one for one in each if isinstance(one, str | int)}


def _put_right(readings: Sequence[Reading], stroke: Stroke) -> tuple[Reading, ...]:
    """Nothing where it cannot be done."""
    is_single = stroke.kind in (MarkKind.DAY, MarkKind.LENGTH)
    if not stroke.right or (is_single and (stroke.right[1:] or readings[1:])):
        return ()
    found: list[Reading] = []
    for one in (new for old in readings for new in _instead(old, stroke)):
        if one.slots.get("from", "") > one.slots.get("to", "9"):
            return ()
        if one not in found:
            found.append(one)
    return tuple(found)


def _instead(old: Reading, stroke: Stroke) -> Iterator[Reading]:
    slots = {name: one for name, one in old.slots.items() if name != "note" or stroke.words not in one}
    if stroke.wrong in (names := slots.get("names", ())):
        names = [new for one in names for new in (stroke.right if one == stroke.wrong else [one])]
        yield Reading(old.intent, {**slots, "names": list(dict.fromkeys(names))})
        return
    its = [name for name in _SLOTS[stroke.kind] if slots.get(name) == stroke.wrong][-1:]
    for right in stroke.right:
        yield Reading(old.intent, {**slots, **dict.fromkeys(its, right)})
