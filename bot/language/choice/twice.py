"""明天请假开庭，周四也请，拔牙: the same kind of matter twice, told from one that names two days.

Each way to part the sentence (slots/parting.py) is filled, and weighed by what comes of it: whether each part is that matter
by itself, lacks nothing, and holds what the whole had lost. The weights come from the corpora (learning/twice.py).
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from operator import add

from bot.language.intents import SOFT, WRITES, Asked, Intent, Reading
from bot.language.marking.mood import denies
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.fills import fill
from bot.language.slots.parting import Parting, partings
from bot.language.weighed.deeds import DEEDS
from bot.language.weighed.matters import LEVELS, LONGEST, Weigh
from bot.language.weighed.rivals import all_named, is_in
from bot.language.weighed.sifting import CORRECTS
from bot.language.weighed.weighing import Noticed, lettered, pieces, shipped

TABLE, TWICE, ONCE = "twice", "twice", "once"
MOST_SEAMS = 2
SHORTEST, HARDLY = 7, -1.1
"""So many characters tell something twice at least; so much must speak for the matter in each part."""
OPEN, PERHAPS, LIKELY, SURELY = -0.7, -0.1, 0.1, 0.45
"""So much speaks for it at first sight; and after that: to be offered, to be taken, and to be written without a card."""
_AGAIN = phrase("也|又|再|还有|另|都|均|各|分别|一[起并块]|[两俩仨][个次回条场项件]?|一个是")
_PARTED_BY_RULES = frozenset({Intent.LOG_MEETING, Intent.ADD_FINDING})
"""Where their own rules have found several, those stand."""
_ONCE_ONLY = frozenset(
    {
        Intent.OTHER, Intent.CONFIRM, Intent.CANCEL, Intent.REFUSE_SECRET, Intent.MUTE, Intent.UNMUTE, Intent.WHOAMI, Intent.PRIVACY,
        Intent.READ_STANDARD, Intent.DRAW_SPOT_CHECK, Intent.APPLY_STAR, Intent.ATTACH, Intent.HELP, Intent.QUERY_TODO,
        Intent.LOG_ROOM, Intent.LOG_BALLOTS, Intent.LOG_TERM, Intent.QUERY_MATERIAL,
    }
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class Portion:
    """One part, as it would be read by itself."""

    said: Said
    weight: float
    is_likeliest: bool
    readings: tuple[Reading, ...]


@dataclass(frozen=True, slots=True)
class Way:
    parting: Parting
    parts: tuple[Portion, ...]

    @property
    def readings(self) -> list[Reading]:
        return [one for part in self.parts for one in part.readings]


def twice(said: Said, intent: Intent, whole: Sequence[Reading], weigh: Weigh) -> tuple[float, Way] | None:
    """The likeliest way to part it, with what speaks for that; None where it plainly tells of one, or parting changes nothing."""
    table = shipped(TABLE)
    if whole[1:] and intent in _PARTED_BY_RULES:
        return None
    if not may_be_twice(said, intent) or table.weighed(*at_first_sight(said, intent, whole))[TWICE] < OPEN:
        return None
    weighed = (
        (table.weighed(*noticed(said, intent, whole, way))[TWICE], way) for way in ways(said, intent, weigh)
    )
    best = max(weighed, key=lambda one: one[0], default=None)
    if best is None or _the_same(best[1].readings, whole) or _has_each_person(best[1], whole):
        return None
    return best


def each_of(way: Way, intent: Intent, weigh: Weigh) -> tuple[list[Reading], list[Asked]]:
    """The readings of its parts and what they ask; a part may hold two again."""
    readings: list[Reading] = []
    questions: list[Asked] = []
    for part in way.parts:
        again = twice(part.said, intent, part.readings, weigh) if way.parting.how.startswith("cut") else None
        shorter = again is not None and all(len(one) < len(part.said.text) for one in again[1].parting.parts)
        if again is not None and shorter and again[0] > SURELY:
            found, asked = each_of(again[1], intent, weigh)
        else:
            found, asked = list(part.readings), part.said.questions
        readings += found
        questions += asked
    return readings, questions


def _the_same(parted: Sequence[Reading], whole: Sequence[Reading]) -> bool:
    """But for its free words, which the whole has in their place."""
    return len(parted) == len(whole) and all(_hard(one) in map(_hard, whole) for one in parted)


def _has_each_person(way: Way, whole: Sequence[Reading]) -> bool:
    """高翔和李强都请假，高翔培训，李强发烧: a row gives each all the words, and the rules have given each his own."""
    names = [one.slots.get("name") for one in whole]
    of_people = way.parting.how == "row" and len(set(names)) > 1
    return of_people and names == [one.slots.get("name") for one in way.readings]


def _hard(reading: Reading) -> Reading:
    return Reading(reading.intent, {name: one for name, one in reading.slots.items() if name not in SOFT})


def may_be_twice(said: Said, intent: Intent) -> bool:
    return intent not in _ONCE_ONLY and SHORTEST <= len(said.text) <= LONGEST


def at_first_sight(said: Said, intent: Intent, whole: Sequence[Reading]) -> Noticed:
    """Of the sentence as a whole: only where that leaves it open are its parts filled."""
    text = lettered(said.text)
    pairs = Counter(map(add, text, text[1:]))
    named = Counter((one.kind.name, is_in(whole, one, said)) for one in all_named(said))
    evidence = [
        f"readings {min(len(whole), 3)}",
        *(f"named {kind} {held} {min(many, 3)}" for (kind, held), many in named.items()),
        *(f"again {word}" for word in _AGAIN.findall(text)),
        f"alike {min(5, sum(many > 1 for many in pairs.values()))}",
        f"corrects {CORRECTS.search(text) is not None}",
        f"length {min(len(text) // 8, 5)}",
    ]
    words = [*pairs, *(f"twice {one}" for one, many in Counter(text).items() if many > 1)]
    return [f"~{one}" for one in words], ["~", *(f"~{of} {fact}" for fact in evidence for of in ("", intent))]


def ways(said: Said, intent: Intent, weigh: Weigh) -> Iterator[Way]:
    """Those in which each part may be of that matter, and no two say the same."""

    @cache
    def part(text: str) -> Portion:
        alone, weights = said.aside().in_its_mood(text), weigh(text.rstrip("，。； \n"))
        meant = max(alike(intent), key=weights.__getitem__)
        found = fill(alone, meant) if weights[meant] > HARDLY else ()
        return Portion(alone, weights[meant], weights[meant] == max(weights.values()), tuple(found))

    for parting in _likeliest(list(partings(said)), intent, weigh):
        if all(part(text).readings for text in parting.parts):
            way = Way(parting, tuple(map(part, parting.parts)))
            found = way.readings
            if all(one not in found[:at] for at, one in enumerate(found)):
                yield way


def _likeliest(partings: Sequence[Parting], intent: Intent, weigh: Weigh) -> list[Parting]:
    """To fill a part takes time: only the rows, and the cuts at the few seams whose sides are most plainly that matter."""

    def plainness(sides: tuple[str, str]) -> float:
        each = [max(weigh(side.rstrip("，。； \n"))[one] for one in alike(intent)) for side in sides]
        return min(each) + sum(each) / 4

    seams = dict.fromkeys((one.before, one.behind) for one in partings if one.how != "row")
    best = sorted(seams, key=plainness)[-MOST_SEAMS:] if len(seams) > MOST_SEAMS else seams
    return [one for one in partings if one.how == "row" or (one.before, one.behind) in best]


def alike(intent: Intent) -> tuple[Intent, ...]:
    both = (Intent.CHECK_IN, Intent.LOG_STUDY)
    return both if intent in both else (intent,)


def noticed(said: Said, intent: Intent, whole: Sequence[Reading], way: Way) -> Noticed:
    """`whole`: what is read of the sentence where it is not parted."""
    before, behind = lettered(way.parting.before), lettered(way.parting.behind)
    first, last = way.parts[0], way.parts[-1]
    words = [
        *(f"<{one}" for one in pieces(before[-8:], 2)),
        *(f">{one}" for one in pieces(behind[:20], 2)),
    ]
    kind = way.parting.how.split()[0]
    evidence = [
        *_of_what_is_held(said, whole, way.readings),
        *_of_the_difference(first.readings[-1], last.readings[0]),
        *_of_part("first", first, intent),
        *_of_part("last", last, intent),
        *(f"both above {level}" for level in LEVELS if min(first.weight, last.weight) > level),
        *(f"again {word}" for word in _AGAIN.findall(behind)),
        f"again {_AGAIN.search(behind) is not None} {_AGAIN.search(before) is not None}",
        f"corrects {CORRECTS.search(behind[:8]) is not None} {CORRECTS.search(before + behind) is not None}",
        f"alike {min(5, len({*pieces(before, 2)} & {*pieces(behind, 2)}) // 2)}",
    ]
    manner = "writes" if intent in WRITES else "reads"
    facts = [
        way.parting.how,
        f"{intent} {way.parting.how}",
        *(f"{kind} {before[-size:]}|" for size in (1, 2)),
        *(f"{kind} |{behind[:size]}" for size in (1, 2)),
        *evidence,
        *(f"{kind} {manner} {fact}" for fact in evidence),
        *(f"{intent} {fact}" for fact in evidence),
    ]
    return list(dict.fromkeys(words)), list(dict.fromkeys(facts))


def _of_what_is_held(said: Said, whole: Sequence[Reading], parted: Sequence[Reading]) -> Iterator[str]:
    """Which of the days, people and items that are named get into a slot this way, and which fall out."""
    yield f"readings {min(len(whole), 3)} {min(len(parted), 4)}"
    yield f"asked before {bool(said.questions)}"
    held = [(one.kind.name, is_in(whole, one, said), is_in(parted, one, said)) for one in all_named(said)]
    yield from (f"held {kind} {before} {now}" for kind, before, now in held if not (before and now))
    yield f"gains {any(now and not before for _, before, now in held)} all {all(now for *_, now in held)}"
    yield f"keeps {sum(one in parted for one in whole)} of {len(whole)}"


def _of_the_difference(first: Reading, last: Reading) -> Iterator[str]:
    one, other = first.slots, last.slots
    differ = [slot for slot in one if slot in other and one[slot] != other[slot]]
    yield f"differ in {min(2, len(set(differ) - SOFT))}"
    yield from (f"differ in {slot}" for slot in differ)
    yield from (f"only the first has {slot}" for slot in one if slot not in other)
    yield from (f"only the last has {slot}" for slot in other if slot not in one)
    yield f"same slots {set(one) - SOFT == set(other) - SOFT}"


def _of_part(name: str, part: Portion, intent: Intent) -> Iterator[str]:
    said = part.said
    yield f"{name} likeliest {part.is_likeliest}"
    yield from (f"{name} above {level}" for level in LEVELS if part.weight > level)
    yield f"{name} lacks {bool(said.questions)}"
    yield f"{name} {said.mood.value} {denies(said.words)}"
    yield f"{name} own words {intent not in DEEDS or bool(DEEDS[intent].words.search(said.text))}"
    yield f"{name} slots {min(3, len(set(part.readings[0].slots) - SOFT))}"
