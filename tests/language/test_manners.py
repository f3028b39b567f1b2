"""However politely a thing is said, and with whatever full stop, it is the same thing [decision 77]."""

from collections.abc import Callable

import pytest

from bot.domain.people import Office
from bot.language.intents import Intent, Reading, Settles, Waiting
from bot.language.text.courtesy import without_courtesy
from learning.examples import Line, comparable, lines, reader, roster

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


LETTERS = {
    "is anybody there": "在吗？{said}",
    "salutation": "尊敬的{surname}书记：{said}",
    "report": "报告书记，{said}",
    "introduction": "我是{speaker}，{said}",
    "thanks to the secretary": "{said}，谢谢{surname}书记",
    "signature": "{said}。{speaker}",
    "signature and day": "{said}\n{speaker}\n{at.month}月{at.day}日",
}
DEEDS = [
    line
    for line in BARE
    if {one.intent for one in line.readings}
    <= {Intent.LEAVE, Intent.CHECK_IN, Intent.LOG_MEETING, Intent.MAKE_UP}
    if Office.SECRETARY not in line.speaker.offices and line.speaker.name not in line.text
    if reader().read(line.text, line.speaker, line.at).asked is None and "书记" not in line.text
]


@pytest.mark.parametrize("letter", LETTERS)
def test_who_is_greeted_thanked_or_signs_has_no_part_in_it(letter: str) -> None:
    """[decision 91]"""

    def differs(line: Line) -> bool:
        secretary = roster().secretary(line.speaker.branch, line.at.date())
        named = {"speaker": line.speaker.name, "surname": secretary.name[0] if secretary else ""}
        written = LETTERS[letter].format(said=line.text, at=line.at, **named)
        plain, framed = (reader().read(one, line.speaker, line.at).readings for one in (line.text, written))
        return comparable(plain) != comparable(framed)

    assert len(DEEDS) > 40
    assert [line.text for line in DEEDS if differs(line)] == []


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
