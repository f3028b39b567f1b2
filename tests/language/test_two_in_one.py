"""Two messages sent as one say what they said alone [decision 92]."""

import pytest

from benchmarks.reading import UNSEEN
from bot.language.intents import Intent
from learning.examples import Line, comparable, lines, reader

WEEK = [one for one in lines("o-week", UNSEEN) if len(one.readings) == 1 and not one.unclear]
LEAVES = [one for one in WEEK if one.readings[0].intent is Intent.LEAVE and "reason" in one.readings[0].slots]
QUESTIONS = ("我们支部现在多少分", "我今年学了多少学时", "党课在哪个会议室")


def read(text: str, of: Line) -> list[str]:
    return comparable(reader().read(text, of.speaker, of.at).readings)


@pytest.mark.parametrize("join", ["。", "；", "\n", "，另外", "，对了，"])
def test_a_leave_behind_a_question_keeps_its_day_and_its_reason(join: str) -> None:
    pairs = [(QUESTIONS[at % len(QUESTIONS)], leave) for at, leave in enumerate(LEAVES)]
    others = [
        question + join + leave.text
        for question, leave in pairs
        if read(question + join + leave.text, leave)
        != sorted(read(question, leave) + read(leave.text, leave))
    ]
    assert len(pairs) > 20
    assert len(others) <= len(pairs) // 10, others
