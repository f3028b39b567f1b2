"""What is written at once has the days, the people and the problem that were meant, amid whatever else is told."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import WRITES, Understanding
from learning.examples import reader, roster

THURSDAY = datetime(2026, 12, 17, 12, tzinfo=ZONE)


def read(who: str, text: str) -> Understanding:
    return reader().read(text, roster().named(who)[0], THURSDAY)


@pytest.mark.parametrize(
    ("text", "days"),
    [
        ("搬家定在28号，我从12月25号请到12月30号，事假", {"from": "2026-12-25", "to": "2026-12-30"}),
        ("我妈九十了，我请假到12月27号，我姐后天也往回赶", {"from": "2026-12-17", "to": "2026-12-27"}),
        ("12月23号住院12月27号出，给我请上假", {"from": "2026-12-23", "to": "2026-12-27"}),
        ("考试提前到下周三了，请事假一天", {"date": "2026-12-23"}),
        ("明天上午的党课我参加，下午的学习要去押解，学习请假", {"date": "2026-12-18"}),
    ],
)
def test_the_days_of_a_leave(text: str, days: dict[str, str]) -> None:
    (leave,) = read("高翔", text).readings
    assert {name: one for name, one in leave.slots.items() if name in ("date", "from", "to")} == days


def test_a_stretch_that_ends_the_day_before_it_begins_is_asked_about() -> None:
    assert read("高翔", "24号到23号出差请假").asked is not None


def test_who_stays_behind_has_no_leave() -> None:
    found = read("高翔", "孙涛留在庭里看家，我和李强明天去外地保全，我俩学习都请假")
    assert [one.slots.get("name") for one in found.readings] == [None, "李强"]


@pytest.mark.parametrize(
    ("who", "text"),
    [
        ("高翔", "我妈叫我明天请假陪她看房，我说不行"),
        ("高翔", "今天自学了半小时党章的那位可不是我"),
        ("张华", "早就想找高翔聊聊，总抽不出空"),
    ],
)
def test_what_is_only_urged_or_wished_is_not_written(who: str, text: str) -> None:
    assert WRITES.isdisjoint(one.intent for one in read(who, text).readings)


@pytest.mark.parametrize(
    ("who", "text", "slot", "meant"),
    [
        ("张华", "原定周一跟高翔谈话，他有庭，推到周三才谈成", "date", ["2026-12-16"]),
        ("高翔", "忘了跟你讲了！上周五学习我参加了的！一个小时", "date", ["2026-12-11"]),
        ("张华", "5号快好了，6号也快了，能交的只有7号，提交7号", "item", [7]),
        ("许立新", "10号退回，应到14实到12，另外2个人没写去向", "item", [10]),
        ("许立新", "民二庭那俩，9号10号，都过了", "item", [9, 10]),
        ("许立新", "第5条系退回后重报，此次已无问题，验收通过", "item", [5]),
        ("许立新", "第2条、第3条、第5条我都看了，第3条通过，另外两条再斟酌", "item", [3]),
    ],
)
def test_the_value_that_was_meant(who: str, text: str, slot: str, meant: list[object]) -> None:
    assert [one.slots.get(slot) for one in read(who, text).readings] == meant
