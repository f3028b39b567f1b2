"""What is offered where it is not clear what somebody wants, and what an answer to it does."""

import json
from datetime import datetime

import pytest
from typer.testing import CliRunner

from bot.__main__ import build
from bot.ground.clock import ZONE
from bot.language.cards.choosing import wanted
from bot.language.choice.labels import LONGEST, label
from bot.language.choice.offering import shall_i
from bot.language.intents import NONE_OF_THESE, WRITES, Choice, Intent, Reading, Settles, Waiting
from learning.examples import CORPORA, lines, reader, roster

AT = datetime(2026, 11, 25, 16, tzinfo=ZONE)
SECRETARY = roster().named("张华")[0]
LEAVE = Reading(Intent.LEAVE, {"event": "friday_study", "date": "2026-11-27"})
HOURS = Reading(Intent.QUERY_OWN, {"what": "hours"})
OFFER = Waiting(
    (LEAVE,),
    "您是想……？",
    (Choice("请假：11月27日", readings=(LEAVE,)), Choice("查我的学时", readings=(HOURS,)), NONE_OF_THESE),
)


@pytest.mark.parametrize("corpus", ["mix-5a", "office-3", "members-3"])
def test_a_label_is_short_and_says_something(corpus: str) -> None:
    nothing_to_do = (Intent.OTHER, Intent.CONFIRM, Intent.CANCEL, Intent.REFUSE_SECRET)
    for line in lines(corpus):
        if line.readings and line.readings[0].intent not in nothing_to_do:
            assert 2 <= len(label(line.readings, line.at.date())) <= LONGEST, line.text


def test_a_yes_answers_the_question_whether_to_do_it() -> None:
    """It must not sound as if it asked for a reason, a group or a number."""
    assert [intent for intent in WRITES if wanted(shall_i(Reading(intent)))] == []


@pytest.mark.parametrize("answer", ["查我的学时", "2", "第二个"])
def test_a_tap_a_number_or_words_do_exactly_what_was_offered(answer: str) -> None:
    settled = reader().settle(answer, SECRETARY, AT, OFFER)
    assert (settled.how, settled.readings, settled.asked) == (Settles.ANSWER, (HOURS,), None)


@pytest.mark.parametrize("answer", ["都不是", "3"])
def test_none_of_these_drops_what_waited(answer: str) -> None:
    settled = reader().settle(answer, SECRETARY, AT, OFFER)
    assert (settled.how, settled.readings) == (Settles.CANCEL, ())


def test_a_bare_yes_to_several_offers_chooses_none() -> None:
    settled = reader().settle("对", SECRETARY, AT, OFFER)
    assert settled.asked is not None or settled.how is Settles.ASIDE


@pytest.mark.parametrize("question", ["请假记录", "我的请假记录", "周五学习谁请假"])
def test_a_question_that_shares_words_with_an_offered_deed_does_not_choose_it(question: str) -> None:
    undo = Reading(Intent.REVOKE, {"event": "friday_study"})
    offer = Waiting(
        (undo,), "您是想……？", (Choice("撤回请假或登记：周五学习", readings=(undo,)), NONE_OF_THESE)
    )
    assert reader().settle(question, SECRETARY, AT, offer).how is Settles.NEW


def test_parse_prints_what_is_offered_and_takes_it_back() -> None:
    def parsed(line: dict[str, object]) -> dict[str, object]:
        arguments = ["parse", "--roster", str(CORPORA / "roster-a.xlsx"), "--json", "--batch", "-"]
        printed = CliRunner().invoke(build(["parse", "chat"]), arguments, input=json.dumps(line))
        document: dict[str, object] = json.loads(printed.stdout)
        return document

    said = {"as": "张华", "at": "2026-11-25T16:00"}
    asked = parsed({**said, "text": "今天支委会的事"})
    choices = asked["choices"]
    assert isinstance(choices, list)
    assert set(choices[0]) == {"label", "readings"}
    answered = parsed({**said, "text": choices[0]["label"], "waiting": asked})
    assert (answered["settles"], answered["readings"]) == ("answer", choices[0]["readings"])
