"""What the help tells people to say is understood as that, in a conversation and not only by `fivestar parse`."""

from datetime import datetime

import pytest

from bot.conversation.router import Audience, Route
from bot.ground.clock import ZONE
from handlers import all_routes
from learning import house
from learning.conversations import reader

FRIDAY = datetime(2026, 12, 11, 17, tzinfo=ZONE)
SPEAKERS = {Audience.EVERYONE: "张明", Audience.BRANCH: "张华"}


@pytest.mark.parametrize(
    "route", [one for one in all_routes() if one.examples], ids=lambda one: one.intent.value
)
def test_an_example_of_the_help_leads_to_its_own_handler(route: Route) -> None:
    (speaker, *_) = house.roster(house.SAMPLE).named(SPEAKERS.get(route.audience, "许立新"))
    for example in route.examples:
        read = reader().closely(example, speaker, FRIDAY)
        assert (read.readings[0].intent, read.asked) == (route.intent, None), example
