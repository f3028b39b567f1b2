"""Any way to have something told goes with any people and any words."""

import pytest

from bot.language.exactly.addressees import BUT, circles_of
from tests.language.test_plain_forms import slots_of

FRAMES = [
    "通知{}{}",
    "跟{}说一声，{}",
    "给{}发条消息，{}",
    "发个通知给{}，内容是{}",
    "让{}{}",
    "催一下{}，{}",
]
PEOPLE: dict[str, list[dict[str, object]]] = {
    "大家": [{"to": "all"}],
    "二组": [{"to": "group", "group": 2}],
    "支委和党小组长": [{"to": "committee"}, {"to": "leaders"}],
    "孙涛和张明": [{"to": "passed_on", "names": ["孙涛", "张明"]}],
    "预备党员": [{"to": "all", "who": "probationary"}],
    "除孙涛外的党员": [{"to": "all"}],
}


@pytest.mark.parametrize("words", ["下班前把民主评议表交给王芳", "明天带党徽"])
@pytest.mark.parametrize("people", PEOPLE)
@pytest.mark.parametrize("frame", FRAMES)
def test_all_who_are_named_get_all_the_words(frame: str, people: str, words: str) -> None:
    slots = slots_of(frame.format(people, words))
    assert circles_of(slots) == PEOPLE[people]
    assert slots.get(BUT, []) == ["孙涛"] * people.startswith("除")
    assert slots["words"].lstrip("请您") == words


@pytest.mark.parametrize(
    "text", ["催一下没补学的，语气客气点", "让组长代签行不行", "提醒大家明天学习", "让大家请假怎么请"]
)
def test_what_is_said_to_the_bot_is_sent_to_nobody(text: str) -> None:
    assert "words" not in slots_of(text)


MOMENTS = {
    "明天上午十点": ("2026-12-18", "10:00"),
    "半小时后": ("2026-12-17", "12:30"),
    "一周后": ("2026-12-24", None),
}


@pytest.mark.parametrize("note", ["批高翔的假", "通知大家开会", "订周二下午两点的会议室"])
@pytest.mark.parametrize("when", MOMENTS)
@pytest.mark.parametrize("frame", ["{}提醒我{}", "帮我设个提醒，{}{}", "我{}要{}，到时候提醒我"])
def test_a_reminder_is_no_deed_and_has_its_own_time(frame: str, when: str, note: str) -> None:
    slots = slots_of(frame.format(when, note))
    assert (slots["date"], slots.get("time"), slots["note"]) == (*MOMENTS[when], note)
