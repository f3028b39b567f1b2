"""What is said while something waits: the decision, on messages of people who wrote before anybody knew the program."""

import json
from collections import Counter
from datetime import datetime

import pytest
from typer.testing import CliRunner

from bot.__main__ import build
from bot.ground.clock import ZONE
from bot.language.cards import settling
from bot.language.intents import Choice, Intent, Reading, Settles, Waiting
from learning.examples import CORPORA, Line, lines, reader

MONDAY = datetime(2026, 11, 23, 10, tzinfo=ZONE)
CARD = Waiting((Reading(Intent.LOG_MEETING, {"event": "committee_meeting", "date": "2026-11-23", "due": 5}),))


def settled(line: Line) -> Settles:
    assert line.waiting is not None
    return reader().settle(line.text, line.speaker, line.at, line.waiting).how


def test_what_waits_is_settled_as_it_was_meant_and_nothing_changes_that_nobody_meant() -> None:
    outcomes = Counter((Settles(line.settles), settled(line)) for line in lines("waiting-3"))
    right = sum(count for (meant, got), count in outcomes.items() if meant is got)
    unmeant = [
        (meant, got) for meant, got in outcomes if meant not in settling.CHANGES and got in settling.CHANGES
    ]
    assert right / outcomes.total() >= 0.9
    assert not unmeant


@pytest.mark.parametrize("text", ["", " ", "。", "👍" * 300, "对" * 700, "\x00\ue000\ue001", "张华" * 200])
def test_nothing_that_is_typed_breaks_it(text: str) -> None:
    line = next(lines("waiting-3"))
    questions = (CARD, Waiting(CARD.readings, "请问是哪一位？", (Choice("李娜"), Choice("李强"))))
    for waiting in questions:
        assert reader().settle(text, line.speaker, line.at, waiting).how in Settles


@pytest.mark.parametrize(
    ("intent", "labels", "text", "meant"),
    [
        (Intent.CHECK_IN, ("党员大会", "党课"), "听课那个，大会我没赶上", "party_lecture"),
        (Intent.CANCEL_MEETING, ("12月2日", "12月9日"), "前头那次，9号的照开", "2026-12-02"),
        (Intent.MAKE_UP, ("11月13日", "11月20日"), "上回那次，20号没去", "2026-11-20"),
    ],
)
def test_what_is_said_of_the_other_choice_does_not_choose_it(
    intent: Intent, labels: tuple[str, ...], text: str, meant: str
) -> None:
    waiting = Waiting(
        (Reading(intent, {} if intent is Intent.CHECK_IN else {"event": "committee_meeting"}),),
        "请问是哪一次？",
        tuple(map(Choice, labels)),
    )
    (now,) = reader().settle(text, next(lines("waiting-3")).speaker, MONDAY, waiting).readings
    assert meant in now.slots.values()


@pytest.mark.parametrize("text", ["28号是我儿子生日来着，我想想啊", "新到的打印机下周二才送过来"])
def test_a_day_of_something_else_is_not_that_of_the_meeting(text: str) -> None:
    waiting = Waiting((Reading(Intent.PLAN_MEETING, {"event": "party_lecture"}),), "请问定在哪一天？")
    assert (
        reader().settle(text, next(lines("waiting-3")).speaker, MONDAY, waiting).how not in settling.CHANGES
    )


def test_parse_says_what_a_line_settles() -> None:
    waiting = {
        "readings": [
            {"intent": "log_meeting", "slots": {"event": "committee_meeting", "due": 5, "present": 5}}
        ]
    }
    given = {"as": "张华", "at": "2026-11-23T16:40", "text": "不对，是4个人", "waiting": waiting}
    arguments = ["parse", "--roster", str(CORPORA / "roster-a.xlsx"), "--json", "--batch", "-"]
    printed = CliRunner().invoke(build(["parse", "chat"]), arguments, input=json.dumps(given))
    document = json.loads(printed.stdout)
    assert (document["settles"], document["question"]) == ("amend", None)
    assert document["readings"][0]["slots"]["present"] == 4
