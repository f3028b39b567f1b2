"""What teaches what a message is to the exchange before it (bot/language/weighed/sequels.py)."""

from collections.abc import Iterator

from bot.language.intents import Intent
from bot.language.marking.said import Said
from bot.language.weighed import sequels
from bot.language.weighed.free_words import is_weighed
from bot.language.weighed.sequels import Before, Sequel
from learning import conversations, house, ways
from learning.examples import lot
from learning.reader import messages
from learning.tables import Lesson, Made, learnt

FACT, FAINT = 0.2, 0.16
A_SEQUEL, ONE_IN = 2, 3
"""One in so many messages of the other corpora teaches what stands for itself; a sequel counts so much more."""
_EITHER = frozenset({Intent.OTHER, Intent.AMEND, Intent.NOTIFY, Intent.CONFIRM, Intent.CANCEL})
"""What is labelled so may well be one."""


def lessons() -> Iterator[Lesson]:
    speaker = house.roster(house.SAMPLE).named("李娜")[0]
    for file in sorted((house.HERE / "sequels").glob("*.tsv")):
        for before, one, text in house.rows(file):
            said = conversations.reader().marked(text, speaker, ways.WEDNESDAY)
            yield _lesson(said, Before(before), Sequel(one), A_SEQUEL)
    befores = list(Before)
    for _, said, meant in messages():
        its_turn, after = divmod(lot(said.words, ONE_IN * len(befores)), len(befores))
        if its_turn == 0 and is_weighed(said) and _EITHER.isdisjoint(one.intent for one in meant):
            yield _lesson(said, befores[after], Sequel.NEW, 1)


def _lesson(said: Said, before: Before, one: Sequel, counts: int) -> Lesson:
    words, facts = sequels.noticed(said, before)
    return Lesson("", tuple(words), tuple(facts), one.value, counts)


def tables() -> Made:
    yield sequels.TABLE, learnt(list(lessons()), FACT, FAINT)
