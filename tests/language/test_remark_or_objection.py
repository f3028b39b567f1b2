"""Where a yes ends, and where the point of an objection lies [decision 221]."""

import pytest

from bot.language.cards import objections
from bot.language.cards.behind_a_yes import yes_and_rest
from bot.language.cards.go_ahead import go_ahead
from bot.language.cards.shown import Shown
from bot.language.intents import Intent, Reading
from bot.language.marking.said import Said
from learning import conversations, house
from learning.conversations import A_THURSDAY


def marked(words: str) -> Said:
    return conversations.reader().marked(words, house.roster(house.SAMPLE).named("张华")[0], A_THURSDAY)


@pytest.mark.parametrize(
    ("words", "parts"),
    [
        ("好的，确认，孙涛没来", ("好的，确认", "孙涛没来")),
        ("记吧 是周日", ("记吧", "是周日")),
        ("确认", ("确认", "")),
        ("不对，是周日", ("", "不对，是周日")),
        ("谢谢，是周日", ("", "谢谢，是周日")),
    ],
)
def test_a_yes_ends_with_its_last_clause(words: str, parts: tuple[str, str]) -> None:
    assert yes_and_rest(words) == parts


@pytest.mark.parametrize(
    ("clause", "change"),
    [("要不干脆提到周一上午", "改成周一上午"), ("周二我要开庭", ""), ("周一到周三", ""), ("每周五都要", "")],
)
def test_a_time_is_no_change_where_he_cannot_then(clause: str, change: str) -> None:
    assert objections.its_time(marked(clause)) == change


TWO_PLANS = Shown(
    [Reading(Intent.PLAN_MEETING, {"event": event}) for event in ("committee_meeting", "theme_day")],
    ["预告支委会：1月15日。", "预告主题党日：1月20日。"],
    is_in_sight=True,
)


@pytest.mark.parametrize(
    "words", ["那就定吧", "两个都不用改", "支委会那个确认", "我确认一下", "确认了吗？", "先别定"]
)
def test_only_an_order_for_all_of_the_card_is_a_yes(words: str) -> None:
    assert (go_ahead(marked(words), TWO_PLANS) is not None) == (words == "那就定吧")
