"""Whether a card stays as it is when its reader asks about something else [decision 157].

python -m benchmarks.beside [--misses] [--seed N] [--each N]

Labelled questions of the corpora are said to the whole program while a card waits. None may confirm, change or drop it.
"""

import argparse
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import partial
from random import Random

from benchmarks.plainly import COURT, Court, in_a_court
from bot.chat import Address
from bot.conversation.last_question import QUESTIONS
from bot.language.intents import SAID, SHOWN_FIRST
from bot.store import Work
from bot.store.pendings import Pending
from learning.examples import CORPORA, lines

CARDS = (
    ("张华", "昨天开了党员大会，孙涛请假，其他都到了"),
    ("张华", "下周三下午三点在五楼上党课"),
    ("张华", "下周二的支委会改到下周四"),
    ("张华", "昨天主题党日孙涛改成请假"),
    ("张华", "通知大家明天带笔记本"),
    ("张华", "催一下没补学的"),
    ("李娜", "12月党费没收齐，孙涛没交"),
    ("孙涛", "昨天去社区做志愿服务两个小时"),
    ("赵明远", "二十三支部11月主题党日没开，严重，月底前改"),
    ("赵明远", "除了6号都通过"),
    ("赵明远", "三支部C04微党课给0.5分"),
    ("许立新", "催一下十九支部的整改"),
)
COLLECTIONS = (
    "questions-3",
    "members-3",
    "office-3",
    "secretaries-2",
    "mix-5a",
    "mix-5b",
    "mix-5c",
    "mix-5d",
)
FATES = ("stays", "changed", "gone")


def measured(work: Work, asked: Sequence[str], chosen: argparse.Namespace) -> Iterator[str]:
    chat, began, chance = Court(work).chat, work.at, Random(chosen.seed)
    counted: Counter[str] = Counter()
    for name, words in CARDS:
        who, work.at = work.people.roster().named(name)[0], began
        waiting = partial(work.pending.get, str(Address(COURT.home, who.account)))
        with work.savepoint(keep=False):
            chat.says(who, words)
            card, at = waiting(), work.at
            if card is None or not card.shown:
                raise LookupError(f"no card: {words}")
            for question in chance.sample(asked, chosen.each):
                work.at = at
                with work.savepoint(keep=False):
                    answer, now = chat.says(who, question).text, waiting()
                fate = (
                    "gone"
                    if now is None or not now.shown
                    else "stays"
                    if _its(now) == _its(card)
                    else "changed"
                )
                counted[fate] += 1
                if chosen.misses and fate != "stays":
                    yield f"{fate}\t{name}：{words} ‖ {question}\t{answer!r}"
    yield ", ".join(f"{fate} {counted[fate]}" for fate in FATES)


def _its(card: Pending) -> list[object]:
    """Without how it came about."""
    return [
        (
            one["intent"],
            {name: value for name, value in one["slots"].items() if name not in (SAID, SHOWN_FIRST)},
        )
        for one in card.readings
    ]


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--misses", action="store_true")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--each", type=int, default=300)
    chosen = parser.parse_args()
    asked = {
        line.text
        for name in COLLECTIONS
        for line in lines(name, CORPORA)
        if line.readings and all(one.intent in QUESTIONS for one in line.readings)
    }
    in_a_court(lambda work: print("\n".join(measured(work, sorted(asked), chosen))))


if __name__ == "__main__":
    main()
