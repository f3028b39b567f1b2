"""14、15号各一小时; 3号刘洋，4号张明，都谈了; 老党5号两小时，12号三小时: studies, talks or services, as a table [decision 208].

Each row is put as a plain sentence, and that is read. Where a word has no place in the table, nothing is read here.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date

from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.lists import entry_words, table
from bot.language.lists.cells import ME, Tabulated, as_cells
from bot.language.lists.past_days import with_figures_as_days
from bot.language.lists.table import Cell, Heading, NoTable, Row
from bot.language.marking.marks import MarkKind
from bot.language.marking.mood import supposes
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, MOST = 160, 10
INTENTS = {"studies": Intent.LOG_STUDY, "talks": Intent.LOG_TALK, "serves": Intent.LOG_ACTIVITY}
_NEEDED = {
    "studies": (Heading.DAYS, Heading.LENGTHS),
    "talks": (Heading.DAYS, Heading.PEOPLE),
    "serves": (Heading.DAYS, Heading.LENGTHS),
}
_TAKEN_FOR = frozenset({Intent.OTHER, Intent.MAKE_UP, Intent.LOG_STUDY, Intent.CHECK_IN})
"""What the weights make of a list whose rows have no verb."""
_MAY_BE = phrase("[学看读谈]|志愿|义工")


@dataclass(frozen=True, slots=True)
class ListedDeed:
    """One study, talk or service. A talk without a `leader` is the speaker's."""

    intent: Intent
    day: date
    minutes: int = 0
    people: tuple[str, ...] = ()
    leader: str = ME
    topic: str = ""

    def sentence(self, *, is_alone: bool) -> str:
        on, people = f"{self.day.year}年{self.day.month}月{self.day.day}日", "、".join(self.people)
        how_long = f"{self.minutes}分钟" if self.minutes else ""
        if self.intent is Intent.LOG_TALK:
            return f"{on}{self.leader}和{people}谈了话"
        if self.intent is Intent.LOG_STUDY:
            return f"{on}{'自' * is_alone}学了{f'《{self.topic}》' if self.topic else ''}{how_long}"
        return f"{on}{people or ME}参加志愿服务{how_long}{f'，内容是{self.topic}' if self.topic else ''}"


def each_entry(
    said: Said, as_read: Understanding, read: Callable[[str], Understanding]
) -> Understanding | None:
    """None where it is no such list. Unless it has been read so anyway, what it comes to is shown before it is written."""
    deed = _its_deed(said, as_read)
    if deed is None:
        return None
    try:
        told = as_cells(with_figures_as_days(said), deed)
        entries = _checked(list(_entries(told, INTENTS[deed], _NEEDED[deed])), told)
    except NoTable:
        return None
    is_a_guess = as_read.asked is not None or as_read.readings[0].intent is not INTENTS[deed]
    if not _may_overrule(as_read, told, entries, is_a_guess=is_a_guess):
        return None
    is_alone = said.has(entry_words.BY_HIMSELF)
    sentences = [_with_its_topic(one, as_read, len(entries)).sentence(is_alone=is_alone) for one in entries]
    parts = tuple(PartSaid(one, read(one)) for one in sentences)
    readings = tuple(one for part in parts for one in part.understanding.readings)
    if [one.intent for one in readings] != [INTENTS[deed]] * len(parts):
        return None
    if any(one.understanding.asked for one in parts):
        return None
    is_as_read = deed != "serves" and not is_a_guess and _his_facts(readings) == _his_facts(as_read.readings)
    return as_read if is_as_read else Understanding(readings, rows=parts)


def _may_overrule(
    as_read: Understanding, told: Tabulated, entries: Sequence[ListedDeed], *, is_a_guess: bool
) -> bool:
    """What was taken for mere talk must have no unknown word at all. A single entry is left to the weights, unless they fail."""
    if as_read.asked is None and as_read.readings[0].intent is Intent.OTHER:
        return told.is_plain and not told.has_remarks
    if len(entries) > 1:
        return True
    is_of_another_day = [one.slots.get("date") for one in as_read.readings] != [str(entries[0].day)]
    return told.is_plain and (
        is_a_guess or told.has_other_things or (is_of_another_day and not told.has_remarks)
    )


def _his_facts(readings: Sequence[Reading]) -> list[str]:
    each = (one.slots for one in readings if "by" not in one.slots)
    return sorted(
        str([one.get("date"), one.get("minutes"), one.get("alone"), sorted(one.get("names") or ())])
        for one in each
    )


def _its_deed(said: Said, as_read: Understanding) -> str | None:
    may_be = said.marks.has(MarkKind.DAY) or said.marks.has(MarkKind.NUMBER)
    if not may_be or len(said.text) > LONGEST or not _MAY_BE.search(said.words):
        return None
    words, intents = re.sub(entry_words.A_TITLE, "", said.source), {one.intent for one in as_read.readings}
    named = [deed for deed, its in entry_words.NAMES_ITS_DEED.items() if its.search(words)]
    named = named or [deed for deed, intent in INTENTS.items() if intents == {intent} and deed != "serves"]
    if len(named) != 1 or (intents - _TAKEN_FOR - {INTENTS[named[0]]} and not as_read.asked):
        return None
    if (
        entry_words.IS_NO_LIST.search(words)
        or said.in_its_mood().asks
        or supposes(words.replace("谈的话", "谈了话"))
    ):
        return None
    return named[0]


def _entries(told: Tabulated, intent: Intent, needed: Sequence[Heading]) -> Iterator[ListedDeed]:
    rows = table.with_what_holds_for_all(table.with_their_heads(table.rows(told.cells)))
    leader, before = ME, None
    for row in table.without_summaries(rows, needed):
        leader = row[Heading.LEADER].values[0] if Heading.LEADER in row else leader
        row = {**_likewise(row, before, needed, told), **row}
        if any(column not in row for column in needed):
            raise NoTable
        yield from (replace(one, leader=leader) for one in _of_a_row(row, intent, told))
        before = row


def _likewise(row: Row, before: Row | None, needed: Sequence[Heading], told: Tabulated) -> Row:
    """…，昨天又谈了一次; …，周三也是"""
    days = row.get(Heading.DAYS)
    if before is None or days is None or told.likewise.isdisjoint(days.clauses):
        return {}
    return {column: before[column] for column in needed}


def _of_a_row(row: Row, intent: Intent, told: Tabulated) -> Iterator[ListedDeed]:
    days = [one for one in row[Heading.DAYS].values if one not in told.left_out]
    in_turn = any(not told.in_turn.isdisjoint(cell.clauses) for cell in row.values())
    of_each = in_turn or any(not told.of_each.isdisjoint(cell.clauses) for cell in row.values())
    lengths, people, titles = (
        row.get(one, Cell(one, [])).values for one in (Heading.LENGTHS, Heading.PEOPLE, Heading.TITLES)
    )
    if len(lengths) > 1 and len(lengths) != len(days):
        raise NoTable
    if len(days) > 1 and not of_each and (len(lengths) == 1 or (not lengths and len(people) > 1)):
        raise NoTable  # it may be of all the days together
    for at, day in enumerate(days):
        are_paired = in_turn and len(days) > 1 and not lengths[1:]
        yield ListedDeed(
            intent,
            day,
            minutes=lengths[at % len(lengths)] if lengths else 0,
            people=tuple([people[at]] if are_paired and len(people) == len(days) else people),
            topic="》《".join([titles[at]] if are_paired and len(titles) == len(days) else titles),
        )


def _checked(entries: list[ListedDeed], told: Tabulated) -> list[ListedDeed]:
    """Against what he has counted himself. Talks of one day are one entry; two lengths of one day are no list."""
    sizes = {len(entries), len({one.day for one in entries}), *(len(one.values) for one in told.cells)}
    sizes |= {1, sum(len(one.people) for one in entries)}
    who_and_when = [
        (one.day, one.leader, name) for one in entries for name in ([ME] if one.minutes else one.people)
    ]
    is_sound = len(set(who_and_when)) == len(who_and_when) and 0 < len(entries) <= MOST
    if not is_sound or not told.counts <= sizes or told.totals - {sum(one.minutes for one in entries)}:
        raise NoTable
    if entries[0].intent is not Intent.LOG_TALK:
        return entries
    talks: dict[tuple[date, str], ListedDeed] = {}
    for one in entries:
        first = talks.setdefault((one.day, one.leader), replace(one, people=()))
        talks[one.day, one.leader] = replace(first, people=first.people + one.people)
    return list(talks.values())


def _with_its_topic(entry: ListedDeed, as_read: Understanding, many: int) -> ListedDeed:
    """What it was about may be in words that no table holds. They count where the rows were told apart before."""
    if entry.topic or len(as_read.readings) != many:
        return entry
    topics = (
        one.slots.get("topic", "") for one in as_read.readings if one.slots.get("date") == str(entry.day)
    )
    return replace(entry, topic=next(topics, ""))
