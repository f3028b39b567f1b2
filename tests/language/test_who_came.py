"""Reports of meetings whose words leave it to their numbers, days and names to say who came when."""

from datetime import datetime
from typing import Any

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import Intent
from bot.language.slots.fills import fill
from learning.examples import reader, roster

FRIDAY = datetime(2026, 11, 27, 17, tzinfo=ZONE)


def told(text: str) -> list[dict[str, Any]]:
    said = reader().whole(text, roster().named("张华")[0], FRIDAY)
    return [dict(one.slots) for one in fill(said, Intent.LOG_MEETING)]


@pytest.mark.parametrize(
    ("text", "slots"),
    [
        ("支委会5/5", {"due": 5, "present": 5, "date": "2026-11-27"}),
        ("昨天的支委会，4/5，李强出差", {"due": 5, "present": 4, "date": "2026-11-26"}),
        ("11/26 支委会 应到5实到5", {"due": 5, "present": 5, "date": "2026-11-26"}),
        ("明天停电，支委会今天开了，应到5实到5", {"date": "2026-11-27"}),
        ("支委会三点开始，四点散的，5个人都到了", {"time": "15:00", "minutes": 60}),
    ],
)
def test_a_share_is_no_day_and_a_day_to_come_not_the_meetings(text: str, slots: dict[str, Any]) -> None:
    (one,) = told(text)
    assert slots.items() <= one.items()


def test_what_contradicts_itself_is_not_put_right() -> None:
    (one,) = told("支委会应到5实到5，李强请假")
    assert one["leave"] == [{"name": "李强"}]
    assert (one["due"], one["present"]) == (5, 5)
