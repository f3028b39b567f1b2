"""Whether a message does the same as the plain sentences that it means, said one by one in the same court.

python -m benchmarks.plainly [--misses] [collection.tsv …]

A line is the speaker, the message (after ‖ one that goes on from it) and its plain sentences. Every card gets its yes.
Compared is what was written and who is told, without the free words; of a question, the first two facts of its answer;
of a file or a comparison, its first two lines.
Lines whose plain sentences lead nowhere tell nothing, and are left out.
"""

import json
import re
import sys
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple, Protocol

from sqlalchemy import text as sql

from benchmarks.reading import UNSEEN
from bot.affairs.house import House
from bot.chat import Address, Incoming, Reply
from bot.conversation.turn import Dialogue
from bot.domain.people import Person
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.lab.courts import COURTS
from bot.lab.sample import furnish
from bot.lab.sample.waiting import let_wait
from bot.standards import shipped_standard
from bot.store import Store, Work
from bot.store.audit import write_chain
from bot.store.schema import upgrade
from handlers import all_routes

IN_SCENE = UNSEEN / "in-scene"
MORNING, BETWEEN = datetime(2026, 12, 17, 9, 0, tzinfo=ZONE), timedelta(seconds=5)
THEN, YES, MOST_CARDS = " ‖ ", "确认", 3
COURT = COURTS[0]

_WRITTEN = {
    "activities": "branch_id, event, held_on, group_no, starts_at, place, due, present, CAST(lecturers AS TEXT), state",
    "attendance": "member_id, presence, made_up_on, state",
    "leaves": "member_id, start_on, end_on, coalesce(event, 'friday_study'), state",
    "item_steps": "CASE action WHEN 'issue' THEN 0 ELSE item_id END, action, until, responsible",
    "rectification_items": "branch_id, severity, due_on, extended_to, state",
    "grades": "branch_id, indicator, score",
    "talks": "on_day, speakers, partners, state",
    "services": "on_day, participants, hours, state",
    "study_entries": "member_id, on_day, minutes, make_up_for, state",
    "dues": "branch_id, month, complete",
    "inspection_duties": "branch_id, progress",
    "promises": "DISTINCT recipient, substr(not_before, 1, 13), state",
}
_FREE_WORDS = ("SELECT note FROM item_steps", "SELECT topic FROM study_entries", "SELECT topic FROM services")
_AGENDAS = "SELECT topic, more_topics, points, resolutions FROM activities WHERE held_on > '2026-11-15'"
_LEFT_OPEN = re.compile("没有?(?:听懂|听明白|把握|登记|另外登记|找到|看出|发出|办)|不知道|请问|只登记了|吗？")
_FACT = re.compile(r"第.{1,3}党支部|[\d.]+[分项个次人件月]")
_IS_COUNTED = re.compile("按(?:已登记的|名册)算[^：]*。$")

Rows = Counter[tuple[object, ...]]


class Mark(StrEnum):
    SAME = "the same"
    SAYS_SO = "less, and says so"
    SILENT = "less, unsaid"
    SHOWN = "other, on a card"
    WRONG = "other, at once"


def heading(marks: Iterable[str]) -> str:
    return f"{'lines':>22}" + "".join(f"{one:>19}" for one in marks)


HEADING = heading(Mark)


@dataclass(frozen=True, slots=True)
class Outcome:
    written: Rows
    at_once: Rows
    answers: list[Reply]
    told: list[str]
    """What each answer that wrote nothing begins with."""

    @property
    def text(self) -> str:
        return " ⇒ ".join(one.text for one in self.answers)

    @property
    def is_open(self) -> bool:
        return any(_LEFT_OPEN.search(one.text) for one in self.answers if not _is_a_card(one))

    def against(self, meant: "Outcome") -> Mark:
        if self.written - meant.written:
            return Mark.WRONG if self.at_once - meant.written else Mark.SHOWN
        if self.written == meant.written and all(one in self.text for one in meant.told):
            return Mark.SAME
        return Mark.SAYS_SO if self.is_open else Mark.SILENT


class Talk(NamedTuple):
    """What it has `written`, the `words` that meetings have got by it, and its last `answer` before the yes."""

    written: Rows
    words: str
    answer: str


class Turn(NamedTuple):
    """Of the last message: what it has written `at_once`, and whether a card waits then; the rest is once that has its yes."""

    answers: list[str]
    at_once: Rows
    card_waits: bool
    written: Rows
    sent: dict[str, str]
    kept: list[str]


class Chat:
    """The whole program within one transaction."""

    def __init__(self, work: Work) -> None:
        self.house = House(shipped_standard(), load_calendar())
        self.work, self._dialogue = work, Dialogue(all_routes(), self.house)

    def says(self, who: Person, text: str) -> Reply:
        work, address = self.work, Address(COURT.home, who.account)
        work.at += BETWEEN
        heard = self._dialogue.hear(
            Incoming(f"{work.at:%F %X}", address, work.at, text), work.people.roster()
        )
        if heard.sense.only_reads:
            self._dialogue.remember(heard, work)
        reply = self._dialogue.turn(heard, work)
        work.inbox.first_time(heard.incoming.id, reply, str(address))
        work.audit.write()  # as a commit would: a verdict is found again by its note
        write_chain(work.transaction)
        return reply


class Court:
    """The sample court in one transaction, so that whatever is said there can be unsaid."""

    def __init__(self, work: Work) -> None:
        self._work, self.chat = work, Chat(work)
        house = self.chat.house
        furnish(work, work.today, house.calendar, house.standard, COURT.tables)
        let_wait(work, work.today, house.calendar)
        for line in (IN_SCENE / "scene.txt").read_text(encoding="utf-8").splitlines():
            self._says(*line.split("：", 1))
        work.at += timedelta(hours=3)
        self._before = self._rows()

    def outcome(self, name: str, messages: Sequence[str], before: Sequence[str] = ()) -> Outcome:
        at_once, answers, told, began = Rows(), list[Reply](), list[str](), self._work.at
        with self._work.savepoint(keep=False):
            for one in before:
                self._says(name, one)
            rows = self._rows()
            for one in messages:
                answers.append(self._says(name, one))
                at_once += (now := self._rows()) - rows
                if now == rows and not _is_a_card(answers[-1]):
                    told += _what_it_tells(answers[-1])
                for _ in range(MOST_CARDS):
                    if _is_a_card(answers[-1]):
                        answers.append(self._says(name, YES))
                        now = self._rows()
                rows = now
        self._work.at = began
        gone = Rows(("gone", *one) for one in self._before - rows if one[0] in ("leaves", "activities"))
        return Outcome(rows - self._before + gone, at_once, answers, told)

    def answers(
        self, name: str, messages: Sequence[str], before_the_last: timedelta = timedelta()
    ) -> list[str]:
        began = self._work.at
        with self._work.savepoint(keep=False):
            answers = [self._says(name, one).text for one in messages[:-1]]
            self._work.at += before_the_last
            answers.append(self._says(name, messages[-1]).text)
        self._work.at = began
        return answers

    def sent(self, name: str, message: str) -> tuple[str, list[str]]:
        """The answer, and all that other people get once its card has its yes."""
        began, (*earlier, message) = self._work.at, message.split(THEN)
        with self._work.savepoint(keep=False):
            for one in earlier:
                self._says(name, one)
            before = {one.key for one in self._work.promises.under("", began)}
            answer = self._says(name, message)
            if _is_a_card(answer):
                self._says(name, YES)
            sent = [one.reply.text for one in self._work.promises.under("", began) if one.key not in before]
        self._work.at = began
        return answer.text, sent

    def kept(self, name: str, message: str) -> tuple[str, list[str]]:
        """The answer, and the free words that are on record, or in his reminder, once its card has its yes."""
        began = self._work.at
        with self._work.savepoint(keep=False):
            before, answer = self._free_words(), self._says(name, message)
            if _is_a_card(answer):
                self._says(name, YES)
            kept = list(self._free_words() - before)
        self._work.at = began
        return answer.text, kept

    def talk(self, name: str, messages: Sequence[str]) -> Talk:
        """Its last card gets a yes."""
        began = self._work.at
        with self._work.savepoint(keep=False):
            before, (*_, answer) = self._agendas(), [self._says(name, one) for one in messages]
            if _is_a_card(answer):
                self._says(name, YES)
            found = Talk(self._rows() - self._before, "\n".join(self._agendas() - before), answer.text)
        self._work.at = began
        return found

    def last_turn(self, name: str, messages: Sequence[str], later: timedelta = timedelta()) -> Turn:
        work, began, roster = self._work, self._work.at, self._work.people.roster()
        with work.savepoint(keep=False):
            work.at += later
            answers = [self._says(name, one) for one in messages[:-1]]
            rows, words, keys = (
                self._rows(),
                self._free_words(),
                {one.key for one in work.promises.under("", began)},
            )
            answers.append(self._says(name, messages[-1]))
            at_once = self._rows() - rows
            waits = work.pending.get(str(Address(COURT.home, roster.named(name)[0].account)))
            if _is_a_card(answers[-1]):
                self._says(name, YES)
            promised = (one for one in work.promises.under("", began) if one.key not in keys)
            sent = {to.name: one.reply.text for one in promised if (to := roster.person(one.to.user))}
            written, kept = self._rows() - rows, list(self._free_words() - words)
        work.at = began
        return Turn([one.text for one in answers], at_once, bool(waits and waits.shown), written, sent, kept)

    def branch_of(self, name: str) -> set[str]:
        roster = self._work.people.roster()
        return {one.name for one in roster.members(roster.named(name)[0].branch, self._work.today)}

    def _agendas(self) -> Counter[str]:
        rows = self._work.connection.execute(sql(_AGENDAS))
        return Counter(str([topic, *(json.loads(one or "0") for one in lists)]) for topic, *lists in rows)

    def _free_words(self) -> Counter[str]:
        rows = (row for query in _FREE_WORDS for row in self._work.connection.execute(sql(query)))
        reminders = (one.reply.text for one in self._work.promises.under("own:", self._work.at))
        return Counter([*(row[0] or "" for row in rows), *reminders])

    def _says(self, name: str, text: str) -> Reply:
        return self.chat.says(self._work.people.roster().named(name)[0], text)

    def _rows(self) -> Rows:
        return Counter(
            (table, *row)
            for table, columns in _WRITTEN.items()
            for row in self._work.connection.execute(sql(f"SELECT {columns} FROM {table}"))
            if {"revoked", "expired"}.isdisjoint(row)
        )


def _what_it_tells(reply: Reply) -> list[str]:
    lines = reply.text.split("\n")
    if reply.document is not None or _IS_COUNTED.search(lines[-1]):
        return lines[:2]
    return _FACT.findall(lines[0])[:2] or lines[:1]


def _is_a_card(reply: Reply) -> bool:
    return "【请确认】" in reply.text


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    counted: Counter[Mark] = Counter()
    for line in lines:
        name, said, *plain = line.split("\t")
        *before, message = said.split(THEN)
        meant = court.outcome(name, plain)
        if meant.is_open:
            continue
        found = court.outcome(name, [message], before)
        counted[mark := found.against(meant)] += 1
        if misses and mark is not Mark.SAME:
            yield f"{mark.name} {name}：{said}\n    = {' + '.join(plain)}\n    → {found.text!r}"
    yield f"{title:16}{counted.total():6}" + "".join(f"{counted[one]:19}" for one in Mark)


class Measure(Protocol):
    def __call__(self, court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]: ...


def report(arguments: Sequence[str], folder: Path, marks: Iterable[str], measure: Measure) -> None:
    """Of the collections that are named, else of all in the folder."""
    collections = [Path(one) for one in arguments if one != "--misses"] or sorted(folder.glob("*.tsv"))

    def run(work: Work) -> None:
        court = Court(work)
        print(heading(marks))
        for one in collections:
            lines = one.read_text(encoding="utf-8").splitlines()
            print("\n".join(measure(court, one.stem, lines, misses="--misses" in arguments)), flush=True)

    in_a_court(run)


def in_a_court(run: Callable[[Work], None]) -> None:
    """On a data base that is empty, and gone afterwards."""
    with TemporaryDirectory() as folder:
        upgrade(url := f"sqlite:///{folder}/fivestar.db")
        store = Store.open(url, lambda: MORNING, COURT.home)
        store.run_now(run)
        store.close()


if __name__ == "__main__":
    report(sys.argv[1:], IN_SCENE, Mark, measured)
