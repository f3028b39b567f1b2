"""What teaches where free words begin and end (bot/language/weighed/free_words.py): messages in which they are {t:marked}.

A span is right or wrong as a whole, so this table is learnt way by way (an averaged perceptron), not character by character.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from zlib import crc32

from bot.domain.people import Person
from bot.language.cards.card_changes import with_changes
from bot.language.exactly.reminding import own_reminder
from bot.language.intents import Intent, Reading, Settles, Waiting
from bot.language.marking.items import as_items
from bot.language.marking.said import Said, reading
from bot.language.slots.fills import fill
from bot.language.slots.free import SLOTS, proposed, span_of
from bot.language.understand import Reader
from bot.language.weighed import free_words
from bot.language.weighed.dictation import as_dictated, with_its_pauses
from bot.language.weighed.free_words import ANSWERS, COLUMN, FIRST, HOLDS, LAST, MIDDLE, Free, Span, Told
from bot.language.weighed.which import likely
from learning import house, ways
from learning.tables import packed_weights

ROUNDS, SELDOM = 8, 2
MARGIN = 40.0
"""By so much, for each character, the right way is to be better than any other."""
SCALE = 0.05
"""What one step of learning is worth."""
_MARKED = re.compile(r"\{([tpfn]):([^{}]*)\}")


@dataclass(frozen=True)
class Example:
    told: Told
    said: Said
    spans: tuple[Span, ...]


def examples(reader: Reader, files: Iterable[Path]) -> Iterator[Example]:
    speaker = house.roster(house.SAMPLE).people[0]
    for kind, text in (row for file in files for row in house.rows(file)):
        yield from example(reader, Told(kind), speaker, text)


def unmarked(text: str) -> str:
    return _MARKED.sub(r"\2", text)


def example(reader: Reader, kind: Told, speaker: Person, text: str) -> Iterator[Example]:
    """None where its words begin or end within a mark."""
    said = reader.marked(unmarked(text), speaker, ways.WEDNESDAY)
    found = [
        span_of(
            said,
            Free(mark[1]),
            re.escape(reader.marked(mark[2], speaker, ways.WEDNESDAY).words.strip("，。 ")),
            near=len(unmarked(text[: mark.start()])),
        )
        for mark in _MARKED.finditer(text)
        if mark[1] in HOLDS[kind]
    ]
    if all(one and one.end - one.start > 1 for one in found):
        yield Example(kind, said, tuple(one for one in found if one))


_TOLD = {
    **dict.fromkeys((Intent.LOG_MEETING, Intent.PLAN_MEETING), Told.MEETING),
    **dict.fromkeys((Intent.LOG_STUDY, Intent.MAKE_UP), Told.STUDY),
    Intent.ADD_FINDING: Told.FINDING,
}
_ITS_VERB = re.compile("^(?:传达学习|学习|研究|讨论|传达)了?(?=...)")


def of_a_corpus(said: Said, right: Sequence[Reading]) -> Iterator[Example]:
    """A message of one matter whose labelled words stand in it just so."""
    (told, *others) = {_TOLD.get(one.intent) for one in right} or {None}
    if told is None or others or not free_words.is_weighed(said):
        return
    labelled = {
        (what, str(one.slots[slot])) for one in right for what, slot in SLOTS.items() if slot in one.slots
    }
    found = [
        span_of(said, what, re.escape(_ITS_VERB.sub("", words) if f"：{words}" not in said.words else words))
        for what, words in sorted(labelled)
        if what in HOLDS[told]
    ]
    if all(one and one.end - one.start > 1 for one in found):
        yield Example(told, said, tuple(one for one in found if one))


_INTENTS = {
    Told.MEETING: (Intent.LOG_MEETING, Intent.PLAN_MEETING),
    Told.STUDY: (Intent.LOG_STUDY, Intent.MAKE_UP),
    Told.SERVICE: (Intent.LOG_ACTIVITY,),
    Told.FINDING: (Intent.ADD_FINDING,),
    Told.ITEM: (Intent.SUBMIT_ITEM, Intent.RETURN_ITEM, Intent.CANCEL_ITEM),
}
_CARDS = {Told.TO_A_MEETING: Intent.PLAN_MEETING, Told.TO_A_FINDING: Intent.ADD_FINDING}


def by_rules(said: Said, told: Told) -> Sequence[Reading]:
    """What they make of a message that is known to be about this."""
    if told in _CARDS:
        return with_changes(Settles.AMEND, said.aside(), Waiting((Reading(_CARDS[told]),))).readings
    if told is Told.REMINDER:
        return [reading(Intent.NOTIFY, **own_reminder(said.aside()))]
    if told not in _INTENTS:
        return []
    heard = with_its_pauses(said).aside().in_its_mood()
    intent = max(_INTENTS[told], key=likely(heard).__getitem__)
    return [
        as_dictated(one, said.source) for one in fill(as_items(heard) if told is Told.ITEM else heard, intent)
    ]


def _noticed(one: Example) -> list[list[str]]:
    known = proposed(one.said, one.told, by_rules(one.said, one.told))
    return list(free_words.noticed(one.said, one.told, [each.span for each in known]))


def learnt(taught: Sequence[Example], faint: float) -> bytes:
    noticed = [_noticed(one) for one in taught]
    seen = Counter(fact for message in noticed for fact in {fact for facts in message for fact in facts})
    now = {fact: [0] * len(ANSWERS) for fact, times in seen.items() if times > SELDOM}
    late = {fact: [0] * len(ANSWERS) for fact in now}
    known = [[[fact for fact in facts if fact in now] for facts in message] for message in noticed]
    order = sorted(
        (number, crc32(f"{number} {one.said.words}".encode()), at)
        for number in range(ROUNDS)
        for at, one in enumerate(taught)
    )
    for step, (_, _, at) in enumerate(order):
        right = _columns(taught[at].spans, len(known[at]))
        weights = [
            _against(column, [now[fact] for fact in facts])
            for column, facts in zip(right, known[at], strict=True)
        ]
        taken = _columns(free_words.best_way(weights, HOLDS[taught[at].told]), len(right))
        for facts, meant, instead in zip(known[at], right, taken, strict=True):
            for column, by in ((meant, 1), (instead, -1)) if meant != instead else ():
                for fact in facts if column is not None else ():
                    now[fact][column or 0] += by
                    late[fact][column or 0] += by * step
    mean = {
        f" {fact}": [
            SCALE * (one - later / len(order)) for one, later in zip(now[fact], late[fact], strict=True)
        ]
        for fact in now
    }
    return packed_weights(mean, ANSWERS, [0.0] * len(ANSWERS), fact=1.0, faint=faint)


def _against(right: int | None, rows: Sequence[Sequence[int]]) -> list[float]:
    """The weights of one character, with a start for whatever is wrong."""
    weights: list[float] = [*map(sum, zip(*rows, strict=True))]
    if right is None:
        return [one + MARGIN for one in weights]
    weights[right] -= MARGIN
    return weights


def _columns(spans: Iterable[Span], length: int) -> list[int | None]:
    """What each character is; None outside."""
    columns: list[int | None] = [None] * length
    for one in spans:
        for at in range(one.start, one.end):
            part = FIRST if at == one.start else LAST if at == one.end - 1 else MIDDLE
            columns[at] = COLUMN[one.what] + part
    return columns
