"""The first tables, which all others lean on: pauses, intents, the parts of a report, gists, seams, rivals, free words."""

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cache

from bot.domain.people import Person
from bot.ground.almanac import load_calendar
from bot.language.exactly import gists, two_answers
from bot.language.intents import WRITES, Intent, Reading, Slots
from bot.language.marking.items import as_items
from bot.language.marking.said import Said
from bot.language.slots import tallying
from bot.language.slots.fills import OF_ITEMS, is_study_attended
from bot.language.slots.tallying import AWAY, NOTHING, ROLES, Tally
from bot.language.slots.topics import take_topic
from bot.language.understand import Reader
from bot.language.weighed import (
    dictation,
    free_words,
    matters,
    reasons,
    sifting,
    weighing,
    which,
)
from bot.standards import shipped_standard
from learning import absences, conversations, gatherings, house, pauses, seams, slips, ways
from learning import free_words as of_words
from learning import gists as of_gists
from learning import rivals as of_rivals
from learning import two_answers as of_answers
from learning.examples import WAITING, Line, by_the_rules, lines, names, reader
from learning.house import PROMISED, SURELY
from learning.tables import Lesson, Made, learnt

FACTS = {
    "pauses": 0.0,
    "intents": 0.15,
    "numbers": 0.4,
    "names": 0.4,
    "away": 0.4,
    "everyone": 0.6,
    "reasons": 0.1,
    "gists": 0.15,
    "seams": 0.2,
    "rivals": 0.2,
    "answers": 0.3,
    "words": 1.0,
}
"""The tables in the order in which they are made, and what a fact counts in each."""
FAINT = {"intents": 0.093, "gists": 0.113, "rivals": 0.04, "pauses": 0.3, "words": 0.32, "seams": 0.1}
"""Smaller weights of the large tables are left out."""
MOST = {"intents": 345_000, "gists": 171_000, "pauses": 56_000}
ONLY = {"pauses": dictation.PAUSE, "seams": matters.CUT, "rivals": sifting.STRAY}

UNSIFTED = ("-8", "-9", "-11", "-12", "-13", "-14", "-16", "-17")
"""Nobody has looked for gists in the questions of these corpora, so they do not teach that there are none."""
FEW = 15
"""An intent with fewer examples is left to the grammar."""


def lessons() -> Iterator[tuple[str, Lesson]]:
    """What every message teaches, and the table that it is for."""
    yield from _house_lessons()
    yield from _of_conversations()
    for corpus, line in _lines():
        yield from _taught_by(corpus, line)


def _of_conversations() -> Iterator[tuple[str, Lesson]]:
    by = conversations.reader()
    for one in conversations.of_one_matter():
        yield "intents", _of_intent(conversations.NAME, _heard(by, one.text, one.speaker, one.at), one.intent)
        if len(one.text) <= gists.LONGEST:
            yield (
                "gists",
                of_gists.lesson(conversations.NAME, by.whole(one.text, one.speaker, one.at), one.gist),
            )


def _house_lessons() -> Iterator[tuple[str, Lesson]]:
    """The house's own sentences, read against its own people."""
    home = at_home()
    for name in house.collections():
        for one in house.utterances(name):
            readings = tuple(Reading(Intent(given["intent"]), given["slots"]) for given in one.readings)
            yield from _taught(
                "house", _heard(home, one.text, house.roster().named(one.who)[0], one.at), readings
            )
    promised = {text for name in PROMISED for *_, text in house.sayings(name)}
    for code, who, at, text in house.short_sayings():
        speaker = house.roster().named(who)[0]
        said = _heard(home, text, speaker, at)
        yield (
            "intents",
            replace(_of_intent("house", said, Intent(code)), counts=SURELY if text in promised else 1),
        )
        yield from _without_gist("house", home.whole(text, speaker, at), text)
    yield from (("gists", lesson) for lesson in of_gists.lessons(home))
    yield from _lessons_put_together(home)
    for intent, speaker, text in ways.said():
        yield "intents", _of_intent("house", home.whole(text, speaker, ways.WEDNESDAY), intent)
    for words, why in absences.said():
        said = home.whole(words, ways.MEMBER, ways.WEDNESDAY)
        yield "reasons", Lesson("house", *_both(reasons.of_reason(said)), why)


NAMES_IN = 3
"""One report of so many teaches of names, too; what is said beside names is learnt better from people."""


def _lessons_put_together(home: Reader) -> Iterator[tuple[str, Lesson]]:
    def taught(text: str, slots: Slots) -> Iterator[tuple[str, Lesson]]:
        whole = home.whole(text, ways.SECRETARY, ways.WEDNESDAY)
        return _taught_by_meeting("house", tallying.tally(take_topic(whole)[1]), slots)

    for number, (text, slots) in enumerate(gatherings.reports()):
        for table, lesson in taught(text, slots):
            if table in ("numbers", "everyone") or number % NAMES_IN == 0:
                yield table, lesson
    for text, slots in gatherings.absences():
        yield from ((table, lesson) for table, lesson in taught(text, slots) if table == "away")


def _of_intent(corpus: str, said: Said, intent: Intent) -> Lesson:
    """我参加了周五学习 is taught like 我参加了党课: split between two intents, little spoke for either."""
    if intent is Intent.LOG_STUDY and is_study_attended(said) and said.minutes() is None:
        intent = Intent.CHECK_IN
    return Lesson(corpus, tuple(which.words_of(said)), tuple(which.facts_of(said)), intent.value)


def _taught_by(corpus: str, line: Line) -> Iterator[tuple[str, Lesson]]:
    yield from _taught(corpus, _heard(reader(), line.text, line.speaker, line.at), line.readings)
    if not corpus.endswith(UNSIFTED) or {one.intent for one in line.readings} <= WRITES - {Intent.NOTIFY}:
        yield from _without_gist(corpus, reader().whole(line.text, line.speaker, line.at), line.text)


def _without_gist(corpus: str, said: Said, text: str) -> Iterator[tuple[str, Lesson]]:
    if text not in of_gists.examples() and len(text) <= gists.LONGEST:
        yield "gists", of_gists.lesson(corpus, said)


def _taught(corpus: str, said: Said, readings: Sequence[Reading]) -> Iterator[tuple[str, Lesson]]:
    intents = {reading.intent for reading in readings}
    if len(intents) != 1:
        return
    (intent,) = intents
    yield "intents", _of_intent(corpus, said, intent)
    if len(readings) > 1:
        return
    slots = readings[0].slots
    if intent is Intent.LEAVE:
        yield "reasons", Lesson(corpus, *_both(reasons.of_reason(said)), slots.get("reason", NOTHING))
    if intent is Intent.LOG_MEETING:
        yield from _taught_by_meeting(corpus, tallying.tally(take_topic(said)[1]), slots)


def _taught_by_meeting(corpus: str, whole: Tally, slots: Slots) -> Iterator[tuple[str, Lesson]]:
    played = _numbers(whole, slots)
    for place, part in played.items():
        yield "numbers", Lesson(corpus, *_both(tallying.of_number(whole, place)), part)
    gap = tallying.unexplained(whole, played)
    for place in whole.names:
        person = whole.person(place)
        part, why = _part(slots, person.name if person is not None else "")
        yield "names", Lesson(corpus, *_both(tallying.of_name(whole, place, gap)), part)
        if part == AWAY:
            yield "away", Lesson(corpus, *_both(tallying.of_absence(whole, place)), why)
    if not isinstance(slots.get("present"), int):
        all_came = tallying.EVERYONE if slots.get("present") == tallying.EVERYONE else tallying.SOME
        yield "everyone", Lesson(corpus, *_both(tallying.of_everyone(whole)), all_came)


def _both(noticed: weighing.Noticed) -> tuple[tuple[str, ...], tuple[str, ...]]:
    words, facts = noticed
    return tuple(words), tuple(facts)


_HINTS = {
    "due": "应", "present": "实到来", "leave": "假", "absent": "缺没", "late": "迟晚", "observers": "席听", "yes": "意成", "no": "对", "abstain": "权",
}  # fmt: skip
"""Characters beside a number that tell which of two equal ones is meant."""


def _numbers(whole: Tally, slots: Slots) -> dict[int, str]:
    """The part that each number plays, so that the right slots come out."""
    played = dict.fromkeys(whole.numbers, NOTHING)
    for part in ("yes", "no", "abstain", "observers", "due", "present", "leave", "absent", "late"):
        fitting = [
            place
            for place, known in played.items()
            if known == NOTHING and _says(whole, place, part, slots.get(part))
        ]
        if fitting:
            played[min(fitting, key=lambda place: _distance(whole, place, part))] = part
    return played


def _says(whole: Tally, place: int, part: str, value: object) -> bool:
    """缺俩，A开庭，B出差: the number of those who are named, too, is the number of the absent."""
    if isinstance(value, list):
        return whole.number(place) == len(value) and _distance(whole, place, part)[0] < BESIDE_NOTHING
    return value == whole.number(place)


BESIDE_NOTHING = 2


def _distance(whole: Tally, place: int, part: str) -> tuple[int, int]:
    before, behind = whole.text[max(0, place - 4) : place], whole.text[place + 1 : place + 4]
    beside = (
        0
        if any(one in before for one in _HINTS[part])
        else 1
        if any(one in behind for one in _HINTS[part])
        else BESIDE_NOTHING
    )
    return beside, -place if part == "present" else place


def _part(slots: Slots, name: str) -> tuple[str, str]:
    """What somebody did at the meeting; and why he was away."""
    for part in (*ROLES, "late", "absent"):
        value = slots.get(part)
        if name and (value == name or (isinstance(value, list) and name in value)):
            return (AWAY, tallying.UNEXCUSED) if part == "absent" else (part, "")
    on_leave = slots.get("leave")
    for one in on_leave if isinstance(on_leave, list) else []:
        if one["name"] == name:
            return AWAY, one.get("reason", tallying.UNEXPLAINED)
    return NOTHING, ""


@cache
def _all_lessons() -> list[tuple[str, Lesson]]:
    taught = list(lessons())
    heard = Counter(lesson.answer for table, lesson in taught if table == which.TABLE)
    return [
        (table, lesson) for table, lesson in taught if table != which.TABLE or heard[lesson.answer] >= FEW
    ]


def tables(without: str = "", but: Container[str] = ()) -> Made:
    """Each table `but` some, learnt `without` one corpus."""
    for name in (one for one in FACTS if one not in but):
        yield name, _of_free_words() if name == free_words.TABLE else _learnt(name, without)


def _learnt(name: str, without: str) -> bytes:
    return learnt(
        [lesson for lesson in _lessons_of(name) if lesson.corpus != without],
        FACTS[name],
        FAINT.get(name, weighing.STEP / 2),
        telling=name == which.TABLE,
        only=ONLY.get(name, ""),
        most=MOST.get(name, 0),
    )


def _of_free_words() -> bytes:
    marked = of_words.examples(conversations.reader(), sorted((house.HERE / "words").glob("*.tsv")))
    promised = list(of_words.examples(conversations.reader(), [house.HERE / "words" / "dialogs.tsv"]))
    labelled = (
        one for _, said, meant in messages(with_slots=True) for one in of_words.of_a_corpus(said, meant)
    )
    return of_words.learnt([*marked, *labelled, *promised * SURELY], FAINT[free_words.TABLE])


def _lessons_of(name: str) -> Iterable[Lesson]:
    """Most tables weigh what those before them say, so none is made before its turn."""
    match name:
        case dictation.TABLE:
            marked = {said.text: corpus for corpus, said, _ in messages()}
            return (one for text, corpus in marked.items() for one in pauses.lessons(corpus, text))
        case matters.TABLE:
            as_said = (
                one
                for corpus, said, meant in messages()
                for one in seams.lessons(corpus, dictation.with_its_pauses(said), meant)
            )
            return (*as_said, *seams.of_pairs(_lines()))
        case sifting.TABLE:
            return _of_rivals()
        case two_answers.TABLE:
            return of_answers.lessons(at_home())
        case _:
            return (lesson for table, lesson in _all_lessons() if table == name)


def _of_rivals() -> Iterator[Lesson]:
    """Only what has its slots written down can teach it; the house's own sentences must come out right."""
    for corpus, said, meant in messages(with_slots=True):
        for one in of_rivals.lessons(corpus, dictation.with_its_pauses(said).in_its_mood(), meant):
            yield replace(one, counts=SURELY) if corpus == "house" else one
    home = at_home()
    for text, plain in slips.said():
        said = _heard(home, text, ways.SECRETARY, ways.WEDNESDAY)
        yield from of_rivals.lessons(
            "house", said, _plainly(_heard(home, plain, ways.SECRETARY, ways.WEDNESDAY))
        )


def _plainly(said: Said) -> Sequence[Reading]:
    """By the rules alone: the table that is being made is not asked."""
    spoken_for = which.likely(said)
    intent = max(spoken_for, key=spoken_for.__getitem__)
    return by_the_rules(as_items(said) if intent in OF_ITEMS else said, intent)


def messages(*, with_slots: bool = False) -> Iterator[tuple[str, Said, Sequence[Reading]]]:
    """All that people have said, marked, with its corpus and what it is about."""
    for corpus, said, meant in _marked(with_slots):
        yield corpus, replace(said, marks=said.marks.copy(), questions=[]), meant  # who reads it adds to both


@cache
def _marked(with_slots: bool) -> list[tuple[str, Said, Sequence[Reading]]]:
    return list(_each_marked(with_slots))


def _each_marked(with_slots: bool) -> Iterator[tuple[str, Said, Sequence[Reading]]]:
    home, people = at_home(), house.roster()
    for collection in house.collections():
        for one in house.utterances(collection):
            said = home.marked(one.text, people.named(one.who)[0], one.at)
            yield "house", said, [Reading(Intent(given["intent"]), given["slots"]) for given in one.readings]
    for code, who, at, text in () if with_slots else house.short_sayings():
        yield "house", home.marked(text, people.named(who)[0], at), [Reading(Intent(code))]
    for corpus, line in _lines():
        yield corpus, reader().marked(line.text, line.speaker, line.at), line.readings


def _lines() -> Iterator[tuple[str, Line]]:
    return ((name, line) for name in names() if not name.startswith(WAITING) for line in lines(name))


def at_home() -> Reader:
    return Reader(house.roster(), load_calendar(), shipped_standard())


def _heard(by: Reader, text: str, speaker: Person, at: datetime) -> Said:
    """As it is weighed: with its pauses, in its mood."""
    return dictation.with_its_pauses(by.marked(text, speaker, at)).in_its_mood()
