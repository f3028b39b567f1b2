"""However politely a thing is said, and with whatever full stop, it is the same thing [decision 77]."""

from collections.abc import Callable

import pytest

from bot.language.intents import Intent, Reading, Settles, Waiting
from bot.language.text.courtesy import without_courtesy
from learning.examples import comparable, lines, reader

MANNERS: dict[str, Callable[[str], str]] = {
    "thanks": "{}谢谢你".format,
    "sorry to trouble": "{}，给你添麻烦了同志".format,
    "greeting": "同志你好{}".format,
    "apology": "不好意思啊{}".format,
    "full stop": "{}。".format,
    "exclaimed": "{}！！".format,
}
BARE = [
    line
    for line in lines("week-10")
    if line.text[-1].isalnum() and without_courtesy(line.text) == line.text
    if {one.intent for one in line.readings}.isdisjoint({Intent.OTHER, Intent.CANCEL, Intent.NOTIFY})
]
CARD = Waiting(
    (Reading(Intent.LOG_MEETING, {"event": "committee_meeting", "date": "2026-11-23", "present": "all"}),)
)


@pytest.mark.parametrize("manner", MANNERS)
def test_a_weeks_messages_are_read_alike(manner: str) -> None:
    def read(text: str, at: int) -> list[str]:
        return comparable(reader().read(text, BARE[at].speaker, BARE[at].at).readings)

    assert len(BARE) > 100
    others = [
        one.text for at, one in enumerate(BARE) if read(MANNERS[manner](one.text), at) != read(one.text, at)
    ]
    assert others == []


@pytest.mark.parametrize(
    ("words", "how"),
    [
        ("确认了麻烦你了", Settles.CONFIRM),
        ("好的确认谢谢你同志", Settles.CONFIRM),
        ("确认。。。", Settles.CONFIRM),
        ("取消哈", Settles.CANCEL),
        ("取消……", Settles.CANCEL),
        ("对，不过……", Settles.ASIDE),
        ("谢谢你", Settles.ASIDE),
        ("你好", Settles.ASIDE),
    ],
)
def test_what_it_is_to_a_card(words: str, how: Settles) -> None:
    assert reader().settle(words, BARE[0].speaker, BARE[0].at, CARD).how is how


@pytest.mark.parametrize(
    "words",
    [
        "你好像记错了",
        "不用麻烦你了",
        "替我跟书记说声谢谢",
        "太麻烦了",
        "签到了吗？",
        "谢谢你",
        "支委会\n应到：5\n实到：5",
    ],
)
def test_what_only_looks_like_manners_stays(words: str) -> None:
    assert without_courtesy(words) == words
