"""Each question that a short one is turned into is understood for sure, and only asks."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.context.short_questions.matters import A_PROBLEM, MATTERS, MatterAsked
from bot.language.intents import WRITES, Intent
from learning import house
from learning.conversations import reader

THURSDAY = datetime(2026, 12, 17, 12, tzinfo=ZONE)


@pytest.mark.parametrize("matter", MATTERS, ids=lambda one: one.name)
@pytest.mark.parametrize(("who", "where"), [("我", ""), ("高翔", "我们小组")])
def test_the_questions_of_a_matter_are_known(matter: MatterAsked, who: str, where: str) -> None:
    (secretary, *_) = house.roster(house.SAMPLE).named("张华")
    for question in matter.questions.values():
        words = question.format(it="2号" if matter is A_PROBLEM else "党课", who=who, where=where, all="")
        read = reader().closely(words, secretary, THURSDAY)
        assert read.asked is None, words
        assert not any(
            one.intent in WRITES or (one.intent is Intent.OTHER and not one.slots) for one in read.readings
        ), words
