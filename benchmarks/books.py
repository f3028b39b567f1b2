"""Whether a service, a training or a talk that has stood in the books for a week is put right as it is said [decision 252].

python -m benchmarks.books [--misses] [collection.tsv …]

A line is the speaker, his message, the letter of the entry and how it shall be: `gone`, or the fields that change.
A dash is a message that only looks like it, and must leave the entries as they are. Every card gets its yes.
"""

import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from enum import StrEnum

from benchmarks.plainly import YES, Court, report
from benchmarks.reading import UNSEEN
from bot.affairs import book_entries
from bot.domain.activity import Talk, Training
from bot.domain.book_entry import BookEntry, WhichBook
from bot.domain.ledger import Service, ServiceKind
from bot.store import Work

SECRETARY, LATER = "张华", timedelta(days=4)
ENTRIES = {
    "A": BookEntry(
        WhichBook.VOLUNTEERING,
        date(2026, 12, 5),
        ("李娜", "王芳", "陈立", "孙涛"),
        Decimal(2),
        "社区普法宣传",
    ),
    "B": BookEntry(WhichBook.TRAINING, date(2026, 12, 8), ("孙涛", "张明"), Decimal(8), "省高院执行业务培训"),
    "C": BookEntry(WhichBook.TALK, date(2026, 12, 9), ("高翔",), speakers=("张华",)),
    "D": BookEntry(WhichBook.TALK, date(2026, 12, 10), ("祁佳",), speakers=("李娜",)),
    "E": BookEntry(WhichBook.PAIRED_BUILDING, date(2026, 12, 2), ("张华", "李强"), Decimal(3), "江边社区"),
    "F": BookEntry(WhichBook.MICRO_LECTURE, date(2026, 12, 4), ("王芳",)),
}
_WHO_MAY = ("整条撤销由支部书记或副书记办理", "由谈话人本人更正")


class Mark(StrEnum):
    RIGHT = "right"
    NOT_HIS = "told who may"
    NOTHING = "not done"
    SHOWN = "other, on a card"
    WRONG = "other, at once"


def _enter(work: Work) -> None:
    roster, now = work.people.roster(), work.at
    branch = roster.named(SECRETARY)[0].branch
    work.at -= LATER
    for one in ENTRIES.values():
        if one.book is WhichBook.TALK:
            work.studies.add_talk(Talk(branch, one.on, one.speakers, one.people))
        elif one.book is WhichBook.TRAINING:
            for name in one.people:
                account = roster.named(name)[0].account
                work.studies.add_training(Training(account, one.on, one.topic, one.hours or Decimal()))
        else:
            work.ledger.save(
                [Service(branch, one.on, ServiceKind(one.book), one.people, one.hours, one.topic)]
            )
    work.at = now


def _alike(entry: BookEntry) -> BookEntry:
    return replace(entry, people=tuple(sorted(entry.people)))


def _standing(work: Work) -> set[BookEntry]:
    by = work.people.roster().named(SECRETARY)[0]
    return {_alike(one.entry) for one in book_entries.within_reach(work, by, work.today)}


def _wanted(before: set[BookEntry], letter: str, how: str) -> set[BookEntry]:
    was = ENTRIES[letter]
    fields = dict(one.split("=") for one in how.split() if one != "gone")
    now = replace(
        was,
        on=date.fromisoformat(f"2026-{fields.get('date', f'{was.on:%m-%d}')}"),
        people=tuple(fields.get("people", ",".join(was.people)).split(",")),
        hours=Decimal(fields["hours"]) if "hours" in fields else was.hours,
        topic=fields.get("topic", was.topic),
    )
    return before - {_alike(was)} | ({_alike(now)} if fields else set())


def _tried(court: Court, line: str) -> tuple[Mark, str]:
    work, (name, message, letter, how) = court.chat.work, line.split("\t")
    who, before = work.people.roster().named(name)[0], _standing(work)
    answer = court.chat.says(who, message).text
    at_once = _standing(work)
    if "【请确认】" in answer:
        court.chat.says(who, YES)
    after = _standing(work)
    if before <= after if letter == "-" else after == _wanted(before, letter, how):
        return Mark.RIGHT, answer
    if after == before:
        return Mark.NOT_HIS if any(one in answer for one in _WHO_MAY) else Mark.NOTHING, answer
    return Mark.SHOWN if at_once == before else Mark.WRONG, answer


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    work, counted = court.chat.work, Counter[Mark]()
    for line in lines:
        with work.savepoint(keep=False):
            _enter(work)
            mark, answer = _tried(court, line)
        counted[mark] += 1
        if misses and mark is not Mark.RIGHT:
            yield f"{mark.name} {line} → {answer[:110]!r}"
    yield f"{title:18}{counted.total():4}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "books", Mark, measured)
