"""A problem is chosen by its whole number, and not by a day that ends in it."""

import pytest

from bot.language.cards.choosing import chosen
from bot.language.intents import Choice, Intent, Reading, Waiting

WHICH = Waiting(
    (Reading(Intent.EXTEND_ITEM),),
    question="请问是哪一条？",
    choices=(Choice("1号 记录没有签字"), Choice("2号 公开栏未更新"), Choice("3号 笔记未交")),
)


@pytest.mark.parametrize("words", ["就延到12月31号吧", "延到1月3号", "22号之前", "宽限到23号就行"])
def test_a_term_chooses_no_problem(words: str) -> None:
    assert chosen(words, WHICH) is None


@pytest.mark.parametrize(("words", "place"), [("2号那个延到31号", 1), ("是3号那条", 2), ("公开栏那个", 1)])
def test_a_problem_beside_it_is_chosen(words: str, place: int) -> None:
    assert chosen(words, WHICH) == place
