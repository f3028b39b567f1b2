"""What teaches whether words correct a record, and which (bot/language/cards/on_record.py)."""

from collections.abc import Iterator

from bot.language.cards import on_record
from bot.language.intents import Intent
from bot.language.weighed.free_words import is_weighed
from bot.language.weighed.weighing import YES
from learning import conversations, corrections
from learning.reader import messages
from learning.tables import Lesson, Made, learnt, yes_or_no

FACT, FAINT = 0.3, 0.07
A_CORRECTION = 3
"""Few of all messages are one, and each counts so much more."""


def lessons() -> Iterator[Lesson]:
    for one in corrections.of_records():
        yield yes_or_no(on_record.of_the_message(one.said), one.meant is not None, A_CORRECTION)
        for record in one.records if one.meant is not None else ():
            yield yes_or_no(on_record.of_a_record(one.said, record, one.records), record is one.meant)
    for _, said, meant in messages():
        if said.speaker.offices and is_weighed(said) and all(one.intent is not Intent.AMEND for one in meant):
            yield yes_or_no(on_record.of_the_message(said), False)
    for other in conversations.of_one_matter():
        if other.speaker.offices and other.intent not in (Intent.AMEND, Intent.OTHER):
            said = conversations.reader().marked(other.text, other.speaker, other.at)
            yield yes_or_no(on_record.of_the_message(said), False)


def tables() -> Made:
    yield on_record.TABLE, learnt(list(lessons()), FACT, FAINT, only=YES)
