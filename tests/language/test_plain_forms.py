"""Parts that are known each by itself are known in every combination."""

from datetime import date, datetime, timedelta
from typing import Any

import pytest

from bot.ground.clock import ZONE
from learning.examples import reader, roster

THURSDAY = datetime(2026, 12, 17, 12, tzinfo=ZONE)


def slots_of(text: str) -> dict[str, Any]:
    (one,) = reader().closely(text, roster().named("张华")[0], THURSDAY).readings
    return dict(one.slots)


BEGINNINGS = {
    "明天出差": 18, "明天起休年假": 18, "从下周一开始住院": 21, "下周二去北京培训": 22, "下周出差": 21, "周一就住院了": 14,
    "14号开始在党校培训": 14, "我在外地办案": 17, "下周一回老家": 21,
}  # fmt: skip
ENDS = {
    "28号才回，请个假": date(2026, 12, 28),
    "29号上班，请假": date(2026, 12, 28),
    "请假到月底": date(2026, 12, 31),
    "一直到1月5号，请假": date(2027, 1, 5),
    "元旦后回来，请假": date(2027, 1, 3),
    "请假两周": timedelta(days=13),
    "什么时候回来还不知道，请假": None,
}


@pytest.mark.parametrize("end", ENDS)
@pytest.mark.parametrize("beginning", BEGINNINGS)
def test_any_beginning_goes_with_any_end(beginning: str, end: str) -> None:
    first, last = date(2026, 12, BEGINNINGS[beginning]), ENDS[end]
    last = first + last if isinstance(last, timedelta) else last
    slots = slots_of(f"{beginning}，{end}")
    assert (slots["from"], slots.get("to")) == (str(first), last and str(last))


FATES = {
    "leave": "妹妹结婚，请假回去了|提前跟我打过招呼了|回老家了|被院长叫走了|没到，后来补了假|主持调解没来|跟班学习|去做庭审记录没来",
    "absent": "忘了，没来，算缺席|电话打不通|请假没批，也没来",
    "there": "出差回来了也参加了|虽然在出差，但连视频参加了|没请假，来了|分享了驻村体会|获评调解能手|通过腾讯会议参加",
}


@pytest.mark.parametrize(
    "frame", ["前天开了党员大会，高翔出差，孙涛{}", "前天党员大会孙涛{}，高翔病假，别人都参加了"]
)
@pytest.mark.parametrize(("part", "words"), [(part, one) for part in FATES for one in FATES[part].split("|")])
def test_the_last_word_on_somebody_holds(frame: str, part: str, words: str) -> None:
    slots = slots_of(frame.format(words))
    on_leave = {one["name"] for one in slots["leave"]}
    assert on_leave == {"高翔", *["孙涛"] * (part == "leave")}
    assert slots.get("absent", []) == ["孙涛"] * (part == "absent")


@pytest.mark.parametrize("likewise", ["也是", "也一样", "同上"])
@pytest.mark.parametrize("no", ["还没有", "出差了", "没来", "改到下周了", "下次再说"])
@pytest.mark.parametrize("deed", ["今天跟刘洋谈了话", "昨天志愿服务2小时，刘洋去了"])
def test_likewise_behind_a_no_is_a_no(deed: str, no: str, likewise: str) -> None:
    assert slots_of(f"{deed}，孙涛{no}，高翔{likewise}")["names"] == ["刘洋"]


@pytest.mark.parametrize("title", ["缅怀革命先烈，传承红色基因", "学党史 悟思想"])
@pytest.mark.parametrize("place", ["实验小学", "西柏坡", "和平社区党群服务中心"])
@pytest.mark.parametrize(
    "frame", ["赴{}开展了“{}”主题党日活动", "在{}开展了主题党日，主题是{}", "在{}开展了以{}为主题的党日活动"]
)
def test_title_and_place_are_whole(frame: str, place: str, title: str) -> None:
    slots = slots_of(f"前天{frame.format(place, title)}，全员参加")
    assert (slots["place"], slots["topic"], slots.get("more_topics")) == (place, title, None)


@pytest.mark.parametrize(
    "text",
    [
        "明天下午要写判决，审限到下周一，请假",
        "明天下午顶班，请假，同事下周三才回来",
        "明天去医院，咳嗽一周还没好，请假",
        "我婆婆明天出院，我得去接，请假",
        "下周一二审开庭，请假",
        "明天下午两点开始开庭，请个假",
        "周二开了党员大会，孙涛请假三天",
        "通知大家下周一起请假必须写假条",
        "跟大家说一下 下周开始请假要说明原因",
        "前天开了党员大会，孙涛在给法警讲课，其余都到了",
        "转告李娜：请就党费问题找孙涛谈一下",
        "今天我和孙涛谈了话，赵磊跟高翔谈的",
        "12月党费收齐了，昨天开了党员大会，孙涛没来",
        "前天开了党员大会，主题是廉政教育，无人缺席",
    ],
)
def test_what_only_looks_like_such_parts_stays_as_it_is(text: str) -> None:
    assert reader().marked(text, roster().named("张华")[0], THURSDAY).words == text


DEEDS = (
    "和张明谈了话",
    "自学党章两小时",
    "去社区做志愿服务两小时",
    "交了承诺书",
    "支委会全到",
    "上党课，全到",
)


@pytest.mark.parametrize("deed", DEEDS)
def test_a_day_that_is_jotted_down_is_not_today(deed: str) -> None:
    days = ("9号", "12.9", "12-9", "12/9", "12·9", "1209", "26.12.9")
    told = [f"{day}{between}{deed}" for day in days for between in ("", " ", "，", "已", "下午")]
    assert [one for one in told if slots_of(one).get("date") != "2026-12-09"] == []


@pytest.mark.parametrize(
    "days", ["12.21-25", "12/21-25", "12.21-25号", "12月21-25", "下周一至五", "下周一至周五"]
)
def test_a_stretch_that_is_jotted_down_has_both_its_ends(days: str) -> None:
    for told in (f"{days}出差，请假", f"我{days}休年假，请个假"):
        assert (slots_of(told).get("from"), slots_of(told).get("to")) == ("2026-12-21", "2026-12-25")


@pytest.mark.parametrize(
    ("told", "slot", "value"),
    [
        ("下周二下午3.30开支委会", "time", "15:30"),
        ("下周二15.30开支委会", "time", "15:30"),
        ("下周二3pm开支委会", "time", "15:00"),
        ("昨天自学党章2 小时", "minutes", 120),
        ("昨天自学党章1h30m", "minutes", 90),
        ("2026.11党费收齐了", "period", {"from": "2026-11-01", "to": "2026-11-30"}),
        ("三支部问题：台账不全，1.5之前整改", "due_on", "2027-01-05"),
        # and what only looks so
        ("1.5小时自学党章", "date", "2026-12-17"),
        ("0305会议室开了支委会，全到", "date", "2026-12-17"),
        ("三支部C04给1.5分", "points", 1.5),
        ("通知大家：12.21-25交材料", "words", "12.21-25交材料"),
    ],
)
def test_figures_are_read_as_they_are_meant(told: str, slot: str, value: object) -> None:
    assert slots_of(told).get(slot) == value
