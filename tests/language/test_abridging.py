"""A message is read without its story or its slip, and some words are never passed over [decision 127]."""

from datetime import datetime

import pytest

from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.language.choice.offering import CARDS
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.understand import Reader
from bot.language.weighed.cuts import Wordy
from bot.standards import shipped_standard
from learning import stories
from learning.examples import comparable, reader, roster

THURSDAY = datetime(2026, 12, 17, 9, tzinfo=ZONE)


def remains(text: str, name: str = "张华") -> set[str]:
    said = (text, roster().named(name)[0], THURSDAY)
    message = Wordy(reader().marked(*said), reader().read(*said))
    return {message.words(cut) for cut in message.cuts() if not message.forbids(cut)}


@pytest.mark.parametrize(
    ("text", "abridged"),
    [
        ("八支部刚换完届，我们这届到什么时候", "我们这届到什么时候"),
        ("昨天和孙涛谈了心，输入法蹦的，高翔", "昨天和高翔谈了心"),
        ("今天自学400分钟，多敲了个零，40", "今天自学40分钟"),
        ("周四下午3点主题党日，收回，周三上午10点", "周三上午10点主题党日"),
    ],
)
def test_clauses_go_and_their_values_may_stay(text: str, abridged: str) -> None:
    assert abridged in remains(text)


@pytest.mark.parametrize(
    ("text", "name", "stays"),
    [
        ("今天跟高翔谈了心，这季度党课上了没有", "张华", "党课上了没有"),
        ("还有谁没补学，明天学习我请假", "张华", "谁没补学"),
        ("十二支部一分未扣，这事挺怪，为何只有三星", "韦娜", "十二支部"),
        ("开玩笑的，明天学习请假", "张华", "开玩笑"),
    ],
)
def test_some_words_are_never_cut(text: str, name: str, stays: str) -> None:
    assert {stays in one for one in remains(text, name)} == {True}


def _unasked(read: Understanding) -> set[Intent]:
    return set() if read.asked else {one.intent for one in read.readings} & WRITES - CARDS


def test_it_mends_far_more_than_it_breaks_and_writes_nothing_unseen() -> None:
    whole = Reader(roster(), load_calendar(), shipped_standard(), lambda _said, as_said, _read: as_said)
    mended = broken = 0
    for line in stories.wordy(stories.HERE / "wordy-witty.tsv", whole):
        then, now = (by.read(line.text, line.speaker, line.at) for by in (whole, reader()))
        assert _unasked(now) <= _unasked(then), line.text
        assert now.readings == then.readings or now.turned or not _unasked(now), line.text
        was_right, is_right = (comparable(one.readings) == comparable(line.readings) for one in (then, now))
        mended, broken = mended + (is_right > was_right), broken + (is_right < was_right)
    assert mended > 40
    assert broken < mended / 10
