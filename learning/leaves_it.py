"""What teaches whether some words leave a card as it is (bot/language/cards/leaves_it.py).

In a file of corpora/house/beside-a-card a line `#`, speaker, message makes a card; the lines below it are words said to it:
`k` keeps it, `c` changes it or holds it back, `m` is another matter, `x` is for somebody else.
"""

from collections.abc import Iterator
from dataclasses import replace

from bot.language.cards import leaves_it
from bot.language.cards.behind_a_yes import yes_and_rest
from bot.language.intents import WRITES, Settles, Waiting
from bot.language.text.normalise import clean
from bot.language.weighed.weighing import YES
from learning import conversations, examples, house
from learning.conversations import A_THURSDAY
from learning.tables import Lesson, Made, learnt, yes_or_no

FACT, MOST = 0.07, 3_900
WITHOUT_A_YES = 0.3
"""What such an answer of the corpora counts: most are plain."""
HEAD, KEEPS = "#", "k"


def lessons() -> Iterator[Lesson]:
    yield from _of_their_own()
    yield from _of_answers_to_cards()


def _of_answers_to_cards() -> Iterator[Lesson]:
    """Talk without a yes teaches nothing: it may be a remark, or for somebody else."""
    reader = examples.reader()
    for name in (one for one in examples.names() if one.startswith(examples.WAITING)):
        for line in examples.lines(name):
            yes, rest = yes_and_rest(clean(line.text))
            if rest and line.waiting and not line.waiting.question and (yes or line.settles != Settles.ASIDE):
                said, alone = (
                    reader.marked(rest, line.speaker, line.at),
                    reader.read(rest, line.speaker, line.at),
                )
                found = leaves_it.noticed(said, alone, line.waiting)
                yield yes_or_no(found, line.settles == Settles.CONFIRM, 1 if yes else WITHOUT_A_YES)


def _of_their_own() -> Iterator[Lesson]:
    """A first message that makes no card teaches nothing."""
    reader, people = conversations.reader(), house.roster(house.SAMPLE)
    for file in sorted((house.HERE / "beside-a-card").glob("*.tsv")):
        for block in f"\n{file.read_text(encoding='utf-8')}".split(f"\n{HEAD}\t")[1:]:
            (who, first), *rows = (line.split("\t") for line in block.splitlines())
            speaker = people.named(who)[0]
            card = Waiting(reader.closely(first, speaker, A_THURSDAY).readings)
            for sign, text in rows if card.readings[0].intent in WRITES else ():
                said, alone = reader.marked(text, speaker, A_THURSDAY), reader.read(text, speaker, A_THURSDAY)
                yield replace(
                    yes_or_no(leaves_it.noticed(said, alone, card), sign == KEEPS), corpus=file.stem
                )


def tables() -> Made:
    yield leaves_it.TABLE, learnt(list(lessons()), FACT, telling=True, only=YES, most=MOST)
