"""A correction is known by its new value, whatever excuse stands beside it [decision 215]."""

import pytest

from bot.language.cards.after_all import after_all, may_be_one
from bot.language.intents import Intent, Reading
from learning.examples import reader, roster
from tests.language.test_plain_forms import THURSDAY

STUDY = Reading(Intent.LOG_STUDY, {"date": "2026-12-16", "minutes": 60})
LEAVE = Reading(Intent.LEAVE, {"date": "2026-12-18", "event": "friday_study"})
TALK = Reading(Intent.LOG_TALK, {"date": "2026-12-16", "names": ["高翔"]})
PASSED = Reading(Intent.VERIFY_ITEM, {"item": 5})
NOTICE = Reading(Intent.NOTIFY, {"to": "all", "words": "周五前交笔记"})


def plainly(words: str, deed: Reading) -> str | None:
    said = reader().marked(words, roster().named("张华")[0], THURSDAY)
    told = after_all(said, deed) if may_be_one(said) else None
    return told.plainly if told else None


@pytest.mark.parametrize("excuse", ["", "瞧我这记性，", "刚翻了翻本子，", "对不起，忙晕了，"])
@pytest.mark.parametrize("frame", ["是{}", "写{}吧", "{}才对"])
@pytest.mark.parametrize(("deed", "value"), [(STUDY, "50分钟"), (STUDY, "周二"), (LEAVE, "下周五")])
def test_the_excuse_does_not_matter(deed: Reading, value: str, frame: str, excuse: str) -> None:
    assert plainly(excuse + frame.format(value), deed) == f"不对，是{value}"


@pytest.mark.parametrize(
    ("deed", "words"),
    [
        (STUDY, "下周还得学两小时吧"),  # only mentioned
        (STUDY, "是一小时"),  # nothing new
        (STUDY, "周一那条是两小时"),  # another record
        (STUDY, "志愿服务是两小时"),
        (STUDY, "周二也是"),  # one more
        (STUDY, "是周二吗"),
        (LEAVE, "不对，是两小时"),  # no place for it
        (TALK, "孙涛"),
        (PASSED, "4号"),
        (PASSED, "错了，4号撤回"),
        (NOTICE, "不对，是周一"),
    ],
)
def test_other_values_put_nothing_right(deed: Reading, words: str) -> None:
    assert plainly(words, deed) is None
