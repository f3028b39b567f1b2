"""What denies a yes, puts it off or asks about it confirms no card, whatever is on it."""

import pytest

from bot.language.intents import Settles
from learning.examples import Line, lines, reader

NO_YES = (
    "不确认", "先不确认", "不想确认", "还不能确定", "别确认", "我还没确认呢", "等会确认", "明天再确认", "待确认",
    "怎么确认", "为什么要确认", "确认啥", "都不是", "都不对", "好像不对", "不得行", "没有", "没好",
)  # fmt: skip


@pytest.fixture(scope="module")
def cards() -> list[Line]:
    """One of each kind."""
    shown = (one for one in lines("waiting-9") if one.waiting is not None and not one.waiting.question)
    return list({one.waiting.readings[0].intent: one for one in shown if one.waiting is not None}.values())


def confirmed(words: str, cards: list[Line]) -> list[str]:
    return [
        one.waiting.readings[0].intent
        for one in cards
        if one.waiting and reader().settle(words, one.speaker, one.at, one.waiting).how is Settles.CONFIRM
    ]


@pytest.mark.parametrize("words", NO_YES)
def test_it_is_no_yes(words: str, cards: list[Line]) -> None:
    assert confirmed(words, cards) == []


@pytest.mark.parametrize("words", ["确认", "确认无误", "好的，确认"])
def test_a_yes_is_one(words: str, cards: list[Line]) -> None:
    assert len(confirmed(words, cards)) == len(cards) > 10
