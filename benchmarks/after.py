"""Whether a message that needs no context still does the same after another exchange [decision 81].

python -m benchmarks.after [--misses] [collection …]

Each labelled message is said to the whole program by its speaker: first, and then after each thing that he may just have done.
Counted is what then reaches another handler than it did first, unless that is the label's. Some of those are right: 算了, after a leave.
"""

import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import groupby
from unittest.mock import patch

from benchmarks.plainly import Chat, in_a_court
from benchmarks.reading import UNSEEN
from bot.conversation import to_its_handler
from bot.domain.people import Office, Person, Roster
from bot.language.intents import WRITES, Intent
from bot.store import Work
from learning.examples import CORPORA, Line, lines, roster

COLLECTIONS = ("mix-5e", "o-week", "e-hard")
Exchange = Sequence[tuple[Person, str]]


@dataclass(frozen=True, slots=True)
class Handled:
    intents: frozenset[Intent]
    answer: str
    wrote: bool


def exchanges(who: Person, people: Roster) -> Iterator[tuple[str, Exchange]]:
    """What somebody in his position may just have said, or been asked."""
    yield "his leave", [(who, "25号周五学习请假，要出差")]
    yield "his study", [(who, "昨晚自学党章一小时")]
    if who.offices:
        meeting = "党小组会" if who.offices == {Office.GROUP_LEADER} else "支委会"
        yield "a report", [(who, f"昨天开了{meeting}，全到"), (who, "确认")]
        yield "a plan", [(who, f"下周二下午三点开{meeting}"), (who, "确认")]
        his = [
            one
            for one in people.people
            if (one.branch, one.group) == (who.branch, who.group) and not one.offices
        ]
        yield "a request", [(one, "明天学习请假，要开庭") for one in his[-1:]]
    if who.roles:
        yield "a branch", [(who, "第十一支部扣在哪儿了")]
        yield "a list", [(who, "哪些支部党课还没上")]


def handled(chat: Chat, work: Work, line: Line, at: datetime) -> Handled:
    work.at, noted = at, work.audit.noted
    with (
        work.savepoint(keep=False),
        patch.object(to_its_handler, "handled", wraps=to_its_handler.handled) as calls,
    ):
        answer = chat.says(line.speaker, line.text).text
        intents = frozenset(call.args[0].intent for call in calls.call_args_list)
        return Handled(
            intents,
            answer,
            work.audit.noted > noted and "【请确认】" not in answer and bool(intents & WRITES),
        )


def measured(work: Work, said: Sequence[Line], *, misses: bool) -> Iterator[str]:
    chat, began, people = Chat(work), work.at, work.people.roster()
    counted: Counter[tuple[str, str]] = Counter()
    for who, of_him in groupby(sorted(said, key=lambda one: one.speaker.account), lambda one: one.speaker):
        first = [(line, handled(chat, work, line, began)) for line in of_him]
        for name, exchange in exchanges(who, people):
            work.at = began
            with work.savepoint(keep=False):
                for step in exchange:
                    chat.says(*step)
                at = work.at
                for line, alone in first:
                    now = handled(chat, work, line, at)
                    strays = now.intents not in (alone.intents, {one.intent for one in line.readings})
                    counted.update(
                        {(name, "said"): 1, (name, "strays"): strays, (name, "wrote"): strays and now.wrote}
                    )
                    if misses and strays:
                        yield f"{name}: {line.text}\n    {alone.answer!r}\n    {now.answer!r}"
    yield f"{'after':12}{'messages':>9}{'another matter':>16}{'written at once':>17}"
    for name in dict.fromkeys(name for name, _ in counted):
        yield f"{name:12}{counted[name, 'said']:9}{counted[name, 'strays']:16}{counted[name, 'wrote']:17}"


def main(arguments: Sequence[str]) -> None:
    names = [one for one in arguments if one != "--misses"] or COLLECTIONS
    said = [
        one
        for name in names
        for one in lines(name, UNSEEN if (UNSEEN / f"{name}.jsonl").exists() else CORPORA)
    ]

    def run(work: Work) -> None:
        work.people.save(roster())
        print("\n".join(measured(work, said, misses="--misses" in arguments)))

    in_a_court(run)


if __name__ == "__main__":
    main(sys.argv[1:])
