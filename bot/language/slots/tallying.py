"""Who came to a meeting that is known to be reported: every number and every name plays the part its neighbours speak for.

What the rules of attendance.py make of it is one of the things that speak.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.domain.people import Person
from bot.language.intents import Values
from bot.language.marking import away
from bot.language.marking.colleagues import NameSaid
from bot.language.marking.marks import NAME, NUMBER, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.attendance import WhoCame, attendance, only_named_came, who_came
from bot.language.slots.by_rules import by_rules, reason_by_rules
from bot.language.slots.parts_played import PartsPlayed, part_behind
from bot.language.weighed.weighing import Noticed, pieces, shipped, shown

NOTHING = "-"
COUNTS = ("due", "present", "observers", "yes", "no", "abstain")
MISSING = ("leave", "absent", "late")
ROLES = ("chair", "recorder", "lecturer")
AWAY = "away"
UNEXCUSED, UNEXPLAINED = "absent", "leave"
EVERYONE, SOME = "all", "some"

_ME = phrase("(?<![给帮替])我(?!们|支部|组|院|庭|这|那边|的|处|局|家)")
_KEYS = phrase(
    "应|实|到|来|假|缺|没|迟|晚|列席|旁听|主持|记录|讲|学|同意|赞成|反对|弃权|组|除|其|剩|都|全|差|出席|参|共|齐|流动|领"
)
_CLAUSES = phrase("[，。；/（）]")
_LISTED = phrase("[NW、和跟与及同，, ]*")
_ANY_NAME = phrase("[NW]")
_BARE = phrase(f"(?>{away.LEAVE}|{away.ABSENT}|缺|差|少|人员|同志|[了的是有也都M位个人名：，。 ])*")
"""Nothing but that somebody was not there: no reason is given."""
_TO_OTHERS = phrase("[NW；/]|其[余他它]|剩|别的|应到|实到|主持|议题|都[到来在]")
_A_LONG_LIST = phrase(f"(?:{NAME}、){{4}}{NAME}[^，。（\n]{{0,6}}(?:{away.LEAVE}|{away.ABSENT})")
"""Its first names stand too far from the word that is said of them all."""
NEAR = 12
MOST = 24
"""So many numbers and so many names are weighed."""


@dataclass(frozen=True)
class Tally:
    """A report with what is noticed about it. `text` is as long as `said.text`; 我 is W in it."""

    said: Said
    text: str
    rules: WhoCame
    numbers: tuple[int, ...]
    names: tuple[int, ...]

    def number(self, place: int) -> int:
        return int(self.said.marks.value(self.said.text[place]))

    def person(self, place: int) -> Person | None:
        found: NameSaid = self.said.marks.value(self.said.text[place])
        return found.person


def tally(said: Said) -> Tally:
    me = NameSaid("我", (said.speaker,))
    said = said.part(_ME.sub(lambda _: said.marks.put(MarkKind.NAME, me, "我"), said.text))
    asked = len(said.questions)
    rules = attendance(said)
    del said.questions[asked:]  # who is unknown is asked once it is known that he plays a part
    text = "".join(
        "W" if letter == "N" and said.marks.plain(one) == "我" else letter
        for letter, one in zip(shown(said), said.text, strict=True)
    )
    numbers = [found.start() for found in re.finditer(NUMBER, said.text)]
    whole = tuple(place for place in numbers if isinstance(said.marks.value(said.text[place]), int))
    names = tuple(found.start() for found in re.finditer(NAME, said.text))
    return Tally(said, text, rules, whole[:MOST], names[:MOST])


def tallied(said: Said) -> WhoCame:
    """Slots as a reading has them, and what does not fit. Where the numbers add up by the rules, nothing is weighed."""
    asked = len(said.questions)
    rules = attendance(said)
    if rules.unknown or adds_up(rules.slots) or said.has(_A_LONG_LIST):
        return rules
    whole = tally(said)
    if explained(whole):
        return rules
    del said.questions[asked:]
    meant = max(_accounts(whole), key=lambda one: one.weight)
    counts: Values = {part: whole.number(place) for place, part in meant.numbers.items() if part in COUNTS}
    missing = {part: whole.number(place) for place, part in meant.numbers.items() if part in MISSING}
    if meant.everyone and not only_named_came(whole.said.text):
        counts["present"] = EVERYONE
    return who_came(counts, missing, _parts_played(whole, meant.names))


@dataclass(frozen=True, slots=True)
class Account:
    """One way to take a report: the part of every number and every name, and how much speaks for all of it together."""

    weight: float
    numbers: dict[int, str]
    names: dict[int, str]
    everyone: bool


Likely = dict[int, dict[str, float]]
"""How much speaks for every part of each name."""
WAYS, LIKELIEST = 12, 4
"""So many ways to take the numbers are followed, and so many parts of each number."""
FITS = 0.5
"""So much speaks for an account that adds up."""


def _accounts(whole: Tally) -> Iterator[Account]:
    of_names: dict[str, tuple[Likely, dict[int, str]]] = {}
    spoken_for = shipped("everyone").weighed(*of_everyone(whole))
    all_came = spoken_for[EVERYONE] - spoken_for[SOME]
    for weight, numbers in _ways_of_numbers(whole):
        gap = unexplained(whole, numbers)
        if gap == "0" and _AWAY_IN_WORDS.search(whole.said.words):
            gap = "unknown"  # 应到11实到11，A请假: what contradicts itself is asked about
        if gap not in of_names:
            table = shipped("names")
            likely = {place: table.weighed(*of_name(whole, place, gap)) for place in whole.names}
            of_names[gap] = likely, _parts_of_names(whole, likely, gap)
        likely, names = of_names[gap]
        counted = {"present", "leave", "absent"} & set(numbers.values())
        away = {whole.person(place) for place, part in names.items() if part == AWAY}
        if away or counted:
            fits = FITS * _fit(whole, numbers, len(away))
            speaks = weight + sum(likely[place][part] for place, part in names.items())
            yield Account(speaks + fits, numbers, names, everyone=False)
        if not counted:
            names = {place: _without(likely[place], AWAY) for place in names}
            enough = -SELDOM_OPEN if "due" in numbers.values() else 0
            speaks = weight + sum(likely[place][part] for place, part in names.items())
            yield Account(speaks + all_came + SELDOM_OPEN, numbers, names, everyone=all_came > enough)


_AWAY_IN_WORDS = phrase(f"{away.LEAVE}|{away.ABSENT}")
SELDOM_OPEN = 0.3
"""Reports that count who was due and name nobody away seldom leave open whether all came; so much less may speak for it."""


def _without(weights: dict[str, float], part: str) -> str:
    """The likeliest of the others."""
    return max((one for one in weights if one != part), key=lambda one: weights[one])


def _fit(whole: Tally, numbers: dict[int, str], away: int) -> bool:
    """As many came and were away as were due. Numbers that contradict each other are asked about, so nothing speaks against them."""
    counts = {part: whole.number(place) for place, part in numbers.items()}
    if "due" not in counts or "present" not in counts:
        return False
    missing = counts.get("leave", 0) + counts.get("absent", 0)
    return counts["due"] - counts["present"] == max(missing, away)


_HEARD = {
    "yes": phrase("同意|赞成|票|通过"),
    "no": phrase("反对|不同意|不赞成|票"),
    "abstain": phrase("弃权"),
    "observers": phrase("列席|旁听"),
    "late": phrase("迟|晚"),
}
"""Parts that nobody plays without their word."""


def _ways_of_numbers(whole: Tally) -> list[tuple[float, dict[int, str]]]:
    """The likeliest ways to give every number a part; every part is played once."""
    unheard = {part for part, words in _HEARD.items() if not words.search(whole.said.words)}
    ways: list[tuple[float, dict[int, str]]] = [(0.0, {})]
    for place in whole.numbers:
        weights = shipped("numbers").weighed(*of_number(whole, place))
        weights = {part: one for part, one in weights.items() if part not in unheard}
        parts = sorted(weights, key=lambda part: -weights[part])[:LIKELIEST]
        parts += [] if NOTHING in parts else [NOTHING]
        ways = [
            (weight + weights[part], {**played, place: part})
            for weight, played in ways
            for part in parts
            if part == NOTHING or part not in played.values()
        ]
        ways = sorted(ways, key=lambda way: -way[0])[:WAYS]
    return ways


def adds_up(slots: Values) -> bool:
    """As many came and were away as were due."""
    away = sum(
        one if isinstance(one, int) else len(one)
        for one in (slots.get(part, 0) for part in ("leave", "absent"))
    )
    due, present = slots.get("due"), slots.get("present")
    return isinstance(due, int) and (
        due == present + away if isinstance(present, int) else present == EVERYONE and not away
    )


def explained(whole: Tally) -> bool:
    """Nobody is named, and every number has its part by the rules."""
    counted = [slot for slot in whole.rules.slots.values() if isinstance(slot, int)]
    plain = not whole.names and whole.rules.problem is None
    return plain and 0 < len(counted) == len(whole.numbers)


def _parts_played(whole: Tally, names: dict[int, str]) -> PartsPlayed:
    found = PartsPlayed()
    away: dict[str, tuple[Person, list[int]]] = {}
    for place, weighed in names.items():
        part = (weighed == AWAY and part_behind(whole.said.text, place)) or weighed
        if part == NOTHING:
            continue
        person = whole.said.who(whole.said.text[place])
        if person is None:
            found.unknown += part == AWAY
        elif part in ROLES:
            found.roles.setdefault(part, person)
        elif part == "late":
            found.late.append(person)
        else:
            away.setdefault(person.account, (person, []))
    for place in whole.names:
        who = whole.person(place)
        if who is not None and who.account in away:
            away[who.account][1].append(place)
    for person, places in away.values():
        why = _why_away(whole, places)
        (found.absent if why == UNEXCUSED else found.leave).append(person)
        if why not in (UNEXCUSED, UNEXPLAINED):
            found.reasons[person.account] = why
    return found


def _why_away(whole: Tally, places: Sequence[int]) -> str:
    """除了老舒都来了，老舒去送材料: of whoever is named twice, the reason given beside either name."""
    if all(_is_merely_missing(whole.text, place) for place in places):
        return UNEXCUSED
    places = sorted(places, key=lambda place: _EXCEPTED.search(whole.text, 0, place) is not None)
    each = [shipped("away").weighed(*of_absence(whole, place)) for place in places]
    reasons = [max(one, key=lambda why: one[why]) for one in each]
    return next((why for why in reasons if why not in (UNEXCUSED, UNEXPLAINED)), reasons[0])


_EXCEPTED = phrase("除[了去开]?[^，。； ]{0,6}$")
"""What is said of him afterwards comes first."""
_EXCEPT = phrase("(?:今天|刚才|还|也|是)*(?:除[了去开]?|就|只|单|差|少|缺)+(?:有|是|[的了])*")


def _is_merely_missing(text: str, place: int) -> bool:
    """除了张明都在: not a word of why."""
    begins, ends = _list_around(text, place)
    behind = _TO_OTHERS.split(text[ends : ends + 24])[0]
    before = re.split("[，。；：\n ]", text[:begins])[-1]
    merely = _BARE.fullmatch(behind) is not None and "假" not in behind
    return merely and _EXCEPT.fullmatch(before) is not None


_ABSENT = phrase(f"{away.LEAVE}|{away.ABSENT}|{away.REASON}|假|没|缺|除|差|少|不在|未|剩|其他|其余")
"""Without any such word, and with nobody missing, whoever is named was there: 选了李娜当副书记."""
DOUBTFUL = 1.0
"""So much less may speak for somebody's absence, where somebody must have been away."""
HARDLY = 0.5
"""Where everybody who was away is known, so much must speak for one more; what is said clearly is asked about."""


def _parts_of_names(whole: Tally, likely: Likely, gap: str) -> dict[int, str]:
    """The part that each name plays; as many of them were away as did not come, where that is in doubt."""
    parts = {place: max(weights, key=lambda part: weights[part]) for place, weights in likely.items()}
    if not _ABSENT.search(whole.said.words) and gap in ("unknown", "0"):
        return {place: _without(likely[place], AWAY) for place in parts}
    if gap == "unknown":
        return parts
    missing = len(whole.names) if gap == "as named" else int(gap)
    doubt = {place: one[AWAY] - one[_without(one, AWAY)] for place, one in likely.items()}
    for place in sorted(doubt, key=lambda place: -doubt[place]):
        away = len({whole.person(one) for one, part in parts.items() if part == AWAY})
        if away < missing and parts[place] == NOTHING and doubt[place] > -DOUBTFUL:
            parts[place] = AWAY
    for place in sorted(doubt, key=lambda place: doubt[place]):
        away = len({whole.person(one) for one, part in parts.items() if part == AWAY})
        if away > missing >= 0 and parts[place] == AWAY and doubt[place] < HARDLY and gap != "4":
            parts[place] = _without(likely[place], AWAY)
    return parts


# ---------------------------------------------------------------------- what is noticed


def of_number(whole: Tally, place: int) -> Noticed:
    """Its neighbours, and how it stands to the other numbers."""
    value = whole.number(place)
    others = [whole.number(one) for one in whole.numbers if one != place]
    slots = [name for name, slot in whole.rules.slots.items() if slot == value and not isinstance(slot, bool)]
    facts = [f"rules {slot}" for slot in slots] or ["rules nothing"]
    facts.append(f"nth {min(whole.numbers.index(place), 4)}")
    facts.append(f"of {min(len(whole.numbers), 5)}")
    facts += ["largest" if all(value >= one for one in others) else "smaller"]
    facts += ["again"] if value in others else []
    facts += ["sum"] if any(a + b == value for at, a in enumerate(others) for b in others[:at]) else []
    facts += (
        ["difference"] if any(abs(a - b) == value for at, a in enumerate(others) for b in others[:at]) else []
    )
    facts.append("few" if value < 4 else "many" if value > 40 else "some")
    return list(_beside(whole.text, place)), facts


def of_name(whole: Tally, place: int, gap: str) -> Noticed:
    """Its neighbours, and those of the list in which it stands."""
    person = whole.person(place)
    facts = [f"rules {by_rules(whole.rules.slots, person)}", f"gap {gap}", whole.text[place]]
    begins, ends = _list_around(whole.text, place)
    before, behind = whole.text[max(0, begins - NEAR) : begins], whole.text[ends : ends + NEAR]
    words = [f"list <{before[-size:]}" for size in (1, 2, 3)] + [
        f"list >{behind[:size]}" for size in (1, 2, 3)
    ]
    words += [f"list {key}" for key in _KEYS.findall(behind)[:1]]
    words += [f"list <{key}" for key in _KEYS.findall(before)[-1:]]
    listed = len(_ANY_NAME.findall(whole.text[begins:ends]))
    facts.append(f"listed {min(listed, 4)}")
    if listed > 1 and listed in map(whole.number, whole.numbers):
        facts.append("counted")
    return [*_beside(whole.text, place), *words], facts


def _list_around(text: str, place: int) -> tuple[int, int]:
    """Where the names begin and end that are listed together with this one."""
    begins = place
    while begins and _LISTED.fullmatch(text[begins - 1]):
        begins -= 1
    joined = _LISTED.match(text, place + 1)
    return begins, joined.end() if joined else place + 1


def of_absence(whole: Tally, place: int) -> Noticed:
    """What is said of somebody who was not there, and of everybody in the same list."""
    begins, ends = _list_around(whole.text, place)
    behind = _TO_OTHERS.split(whole.text[ends : ends + 24])[0]
    before = _TO_OTHERS.split(whole.text[max(0, begins - NEAR) : begins])[-1]
    person = whole.person(place)
    facts = [f"rules {by_rules(whole.rules.slots, person)} {reason_by_rules(whole.rules.slots, person)}"]
    for name, words in (("behind", behind), ("before", before)):
        reason = away.reason(words)
        facts.append(f"{name} {reason.value if reason else NOTHING}")
        facts.append(f"{name} {'假' in words} {bool(re.search('没|未|缺|无故', words))}")
    facts.append(f"bare {_BARE.fullmatch(behind) is not None} {_BARE.fullmatch(before) is not None}")
    return [*pieces(behind, 3), *(f"<{piece}" for piece in pieces(before, 2))], facts


def of_everyone(whole: Tally) -> Noticed:
    """What stands around every word by which all or none can be meant."""
    rules = whole.rules.slots.get("present") == EVERYONE
    text = f"^{whole.text[:200]}$"
    words = [
        piece
        for found in _OF_ALL.finditer(text)
        for piece in pieces(text[max(0, found.start() - 3) : found.end() + 3], 4)
        if len(piece) > 1
    ]
    return list(dict.fromkeys(words)), [
        f"rules {rules}",
        f"names {min(3, len(whole.names))}",
        f"numbers {min(4, len(whole.numbers))}",
        f"rest {_REST.search(text) is not None}",
        f"away {_ABSENT.search(whole.said.words) is not None}",
    ]


_OF_ALL = phrase("都|全|齐|一个|M个|满|悉数|无|没|整")
_REST = phrase("其[余他它]|剩|别的|除|另外")


def unexplained(whole: Tally, played: dict[int, str]) -> str:
    """How many of those who were due did not come."""
    by_part = {part: whole.number(place) for place, part in played.items()}
    missing = by_part.get("leave", 0) + by_part.get("absent", 0)
    if "due" in by_part and "present" in by_part:
        missing = by_part["due"] - by_part["present"]
    elif not missing:
        return "unknown"
    return "as named" if missing == len(whole.names) else str(max(-1, min(missing, 4)))


def _beside(text: str, place: int) -> Iterator[str]:
    """What stands before and behind a place: a few characters, the clause, the nearest word that tells of attendance."""
    before, behind = f"^{text[:place]}"[-NEAR:], f"{text[place + 1 :]}$"[:NEAR]
    for size in (1, 2, 3, 4):
        yield f"<{before[-size:]}"
        yield f">{behind[:size]}"
    for left, right in ((1, 1), (2, 2), (2, 1), (1, 2)):
        yield f"{before[-left:]}_{behind[:right]}"
    for sign, clause in (("-", _CLAUSES.split(before)[-1]), ("+", _CLAUSES.split(behind)[0])):
        yield from (f"{sign}{piece}" for piece in pieces(clause, 2))
    yield from (f"near <{key}" for key in _KEYS.findall(before)[-1:])
    yield from (f"near >{key}" for key in _KEYS.findall(behind)[:1])
