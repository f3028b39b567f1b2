"""老党那回缺勤不对，我准了的: a meeting that has been written down is put right in any words at all [decision 45].

Whether the words correct a record is weighed, and which of the recent ones fits them; that one is then changed as its card would
have been (editing.py). The weights are made by learning/records.py.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from bot.language.cards import roll
from bot.language.cards.card_changes import with_changes
from bot.language.cards.editing import edited
from bot.language.cards.mentions import people
from bot.language.cards.reworded import reworded
from bot.language.intents import Intent, Reading, Settles, Slots, Values, Waiting
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.weighing import Noticed, bearings, pieces, shown, speaks_for

TABLE = "records"
_CLAUSE = phrase("[^，。；！？ ]+")
_AS_IT_IS = {"leave": phrase("假"), "absent": phrase(f"{away.ABSENT}|缺|旷"), "late": phrase("迟到|晚")}
_IS_DONE_WITH = phrase("没[错问毛]|[就这]样|好了|对[的了]|不[是用]说?|不动|可以了|行了")
_JUST_NOW = phrase("刚才?[登记报那这]|这[条个次场]")
_CALLED = phrase(
    "(?P<party_lecture>[堂节讲听上]课)|(?P<committee_meeting>支委)|(?P<group_meeting>组[那的开])"
)
_ANOTHER = phrase("另外|还有|对了|顺[便手]|那[次回条场天]|倒是")


@dataclass(frozen=True, slots=True)
class Logged:
    """A record as its card would show it, with who was expected. `just`: the speaker has written it a moment ago."""

    id: int
    card: Reading
    expected: frozenset[str]
    just: bool = False

    @property
    def day(self) -> date:
        return date.fromisoformat(self.card.slots["date"])


def weight(noticed: Noticed) -> float:
    return speaks_for(TABLE, noticed)


def of_the_message(said: Said) -> Noticed:
    """What speaks for its being a correction, whatever is on record."""
    text = shown(said).replace(" ", "，")
    days = [one.on(said.today, Tense.PAST, said.calendar) for one in said.values(DAY)]
    ahead = any(day is not None and day > said.today for day in days)
    facts = ["message", f"days {min(len(days), 2)} {ahead}", f"asks {said.in_its_mood().asks}"]
    return [*pieces(f"^{text}$", 2), *bearings(text)], [*facts, f"names {min(text.count('N'), 2)}"]


def meant(said: Said, records: Sequence[Logged]) -> Logged | None:
    """Of equally fitting ones the last; None where all speaks against each."""
    weighed = [(weight(of_a_record(said, one, records)), at) for at, one in enumerate(records)]
    best, at = max(weighed, default=(UNFITTING, 0))
    return records[at] if best > UNFITTING else None


UNFITTING = -0.7


def of_a_record(said: Said, record: Logged, all_of_them: Sequence[Logged]) -> Noticed:
    """How it fits what is named."""
    slots, named = record.card.slots, list(_named(said, record))
    later = [one for one in all_of_them if one.day > record.day]
    kinds = {kind: [fits for of, fits, _ in named if of == kind] for kind in ("event", "day", "group")}
    fit = {kind: any(each) if each else None for kind, each in kinds.items()}
    of_people = sorted(set(_of_people(said, record, all_of_them)))
    is_newest = all(one.card.slots["event"] != slots["event"] for one in later)
    alike = max(_in_common(str(slots.get(name, "")), said.words) for name in ("topic", "place"))
    facts = [
        f"fits {fit}",
        f"just {record.just} {fit['event']} {fit['day']}",
        f"just {record.just} {any(one.just for one in all_of_them)} {said.has(_JUST_NOW)} {said.has(_ANOTHER)}",
        f"newest {is_newest} {fit['event']} {fit['day']}",
        f"later {min(len(later), 2)} {fit['event']} {fit['day']}",
        f"its words {min(alike, 5)}",
        f"its words {alike > 2} {fit['event']} {fit['day']}",
        *(f"{kind} {fits} done with {done}" for kind, fits, done in named),
        *(f"last {kind} {each[-1]} of {min(len(each), 2)}" for kind, each in kinds.items() if each),
        *of_people,
        *(f"{one} {bool(named)}" for one in of_people),
    ]
    return [], [f"record {one}" for one in dict.fromkeys(facts)]


def _named(said: Said, record: Logged) -> Iterator[tuple[str, bool, bool]]:
    """Of each meeting, day and group: whether it is this one's, and whether its clause only sets it aside."""
    slots = record.card.slots
    for clause in _CLAUSE.findall(said.text):
        part, done = said.part(clause), _IS_DONE_WITH.search(clause) is not None
        for mark in re.findall(EVENT, clause):
            if (event := said.part(mark).event_code()) is not None:
                yield "event", event == slots["event"], done
        for mark in re.findall(DAY, clause):
            yield "day", said.part(mark).glance(Tense.PAST) == record.day, done
        if part.first(PART) is not None and not said.names_a_day():
            yield "day", record.day == said.today, done
        if part.event() is None and (called := _CALLED.search(clause)):
            yield "event", called.lastgroup == slots["event"], done
        if (group := part.group()) is not None:
            yield "group", group == slots.get("group"), done


def _in_common(words: str, said: str) -> int:
    """The most characters in a row."""
    return max((len(one) for one in pieces(words, 5) if one in said), default=0)


def _of_people(said: Said, record: Logged, all_of_them: Sequence[Logged]) -> Iterator[str]:
    """Who is down as away in this one alone, and is spoken of as such, tells which is meant."""
    for at, one in enumerate(one for one in people(said, record.card) if one.value != said.speaker.name):
        part = roll.part_of(record.card.slots, one.value) if one.value in record.expected else "not expected"
        recalled = [other for other in all_of_them if _is_recalled(said, other, one.value)]
        where = "here" if record in recalled else "elsewhere" if recalled else "nowhere"
        yield f"person {min(at, 1)} {'away' if part in _AS_IT_IS else part} recalled {where}"


def _is_recalled(said: Said, record: Logged, name: str) -> bool:
    words = _AS_IT_IS.get(roll.part_of(record.card.slots, name))
    return words is not None and said.has(words)


# ---------------------------------------------------------------------- what is otherwise

_VALUES = ("time", "minutes", "chair", "recorder", "lecturer", "place", "topic")
_LABELS = {
    "place": phrase("地[点方儿]|[室厅]|法庭[开上]|在.楼"), "topic": phrase("题|内容|[学议讲论究]的"), "lecturer": phrase("[讲授]"),
    "chair": phrase("主持"), "recorder": phrase("记录|记的"), "minutes": phrase("时[长间]|[讲开学上]了"),
}  # fmt: skip


def _in_its_week(said: Said, held: str) -> str:
    """上周五的学习其实是周四开的: a bare weekday is one of the week of the meeting."""
    *_, last = said.values(DAY) if said.first(DAY) else (None,)
    if last is None or last.weekday is None or last.week is not None:
        return ""
    on = date.fromisoformat(held)
    day = on + timedelta(days=last.weekday - on.isoweekday())
    return str(day) if on != day <= said.today else ""


def changes(said: Said, record: Logged) -> Slots:
    """As the slots of a correction; nothing where the words change nothing."""
    waiting = Waiting((record.card,))
    by_rules = with_changes(Settles.AMEND, said.aside(), waiting).readings
    (now, *_) = reworded(said, waiting.readings, edited(said, waiting, by_rules))
    before = record.card.slots
    new: Values = {
        name: now.slots[name] for name in _VALUES if now.slots.get(name, before.get(name)) != before.get(name)
    }
    if "place" in new and new.get("topic") == new["place"]:  # 主题党日的地点改成…
        del new["topic"]
    if said.first(NAME) is not None:  # where he was, and what he did there, is nothing of the meeting
        new = {name: one for name, one in new.items() if name not in _LABELS or said.has(_LABELS[name])}
    if now.intent is Intent.LOG_MEETING and now.slots.get("date", before["date"]) != before["date"]:
        new["to"] = _in_its_week(said, before["date"]) or now.slots["date"]
    for name in dict.fromkeys([*roll.names_on(before), *roll.names_on(now.slots)]):
        part, why = roll.part_of(now.slots, name), roll.reason_of(now.slots, name)
        if name in new.values() and part != roll.THERE and not said.has(_AS_IT_IS[part]):
            continue  # 主持人不对，是王芳
        if name in record.expected and part != roll.part_of(before, name):
            new = roll.put(new, name, "names" if part == roll.THERE else part, why)
    return new
