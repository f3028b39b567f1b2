"""What teaches whether a deed is meant (bot/language/weighed/earnest.py): messages that are as wordy either way."""

import re
from collections.abc import Iterator
from dataclasses import replace

from bot.language.intents import WRITES, Intent
from bot.language.weighed import earnest
from bot.language.weighed.weighing import YES
from learning import conversations
from learning.conversations import A_THURSDAY, NOBODY, Saying
from learning.examples import lot
from learning.reader import messages
from learning.tables import Lesson, Made, learnt, yes_or_no

FACT, MOST = 0.1, 20_000
OF_A_CORPUS = 0.3
"""What a message of the corpora counts: most are plain, and they are three times as many."""
A_SHORT_QUESTION, BETWEEN = 14, "，。"
_ITS_WORDS = re.compile(r"\{n:|\}")


def lessons() -> Iterator[Lesson]:
    """A question teaches nothing by itself, and changes nothing of what is said before it."""
    for _, said, meant in messages():
        intents = {one.intent for one in meant}
        if intents & WRITES or intents == {Intent.OTHER}:
            yield yes_or_no(earnest.noticed(said.in_its_mood()), WRITES.isdisjoint(intents), OF_A_CORPUS)
    others = [one for one in conversations.of_one_matter() if one.intent is not Intent.OTHER]
    questions = [one.text for one in others if one.intent not in WRITES and len(one.text) <= A_SHORT_QUESTION]
    for one in (*conversations.meant_or_mentioned(), *(one for one in others if one.intent in WRITES)):
        pause, question = (among[lot(one.text, len(among))] for among in (BETWEEN, questions))
        yield _lesson(one, 1)
        yield _lesson(replace(one, text=one.text.rstrip("。") + pause + question), OF_A_CORPUS)
    for speaker, to, text in conversations.words_passed_on():
        if to != NOBODY:
            yield _lesson(
                Saying(Intent.NOTIFY, "", speaker, A_THURSDAY, _ITS_WORDS.sub("", text)), OF_A_CORPUS
            )


def _lesson(one: Saying, counts: float) -> Lesson:
    said = conversations.reader().whole(one.text, one.speaker, one.at)
    return yes_or_no(earnest.noticed(said), one.intent is Intent.OTHER, counts)


def tables() -> Made:
    yield earnest.TABLE, learnt(list(lessons()), FACT, telling=True, only=YES, most=MOST)
