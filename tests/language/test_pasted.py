"""However a paper is laid out, and whatever its agenda speaks of, it is of the one meeting in its title."""

from datetime import datetime
from itertools import product

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import Intent, Reading
from bot.language.text.padding import closed_up
from learning.examples import reader, roster

THURSDAY = datetime(2026, 12, 17, 9, tzinfo=ZONE)
KINDS = {"支委会": "committee_meeting", "党员大会": "branch_assembly", "组织生活会": "org_life_meeting"}
LAYOUTS = (
    "{label}：{words}",
    "{number}、{label}：{words}",
    "【{label}】{words}",
    "{label}\t{words}",
    "（{number}）{label}\n{words}",
)
AGENDAS = (
    "研究12月主题党日方案",
    "商量党费收缴的事",
    "部署民主评议党员工作",
    "与幸福社区结对共建事宜",
    "商量下周党课安排",
)


def read(text: str, who: str = "李娜") -> tuple[Reading, ...]:
    return reader().read(text, roster().named(who)[0], THURSDAY).readings


def is_a_paper(text: str) -> bool:
    return reader().pasted(text, roster().named("李娜")[0], THURSDAY, reader().read) is not None


def laid_out(title: str, layout: str, **fields: str) -> str:
    each = zip("一二三四五", fields.items(), strict=False)
    lines = (layout.format(number=number, label=label, words=words) for number, (label, words) in each)
    return "\n".join([title, *lines, "第三党支部", "2026年12月17日"])


@pytest.mark.parametrize(("kind", "layout"), list(product(KINDS, LAYOUTS)))
def test_a_notice_plans_its_meeting_and_no_other(kind: str, layout: str) -> None:
    for agenda in AGENDAS:
        text = laid_out(f"关于召开{kind}的通知", layout, 时间="12月22日上午9:00", 地点="508室", 议题=agenda)
        slots = {
            "event": KINDS[kind],
            "date": "2026-12-22",
            "time": "09:00",
            "place": "508室",
            "topic": agenda,
        }
        assert read(text) == (Reading(Intent.PLAN_MEETING, slots),), text


@pytest.mark.parametrize(("kind", "layout"), list(product(KINDS, LAYOUTS)))
def test_minutes_log_their_meeting_and_nothing_that_it_dealt_with(kind: str, layout: str) -> None:
    for agenda in AGENDAS:
        text = laid_out(
            f"{kind}记录", layout, 时间="12月14日", 应到="5人", 实到="4人", 请假="李　强（出差）", 议题=agenda
        )
        away = [{"name": "李强", "reason": "official_duty"}]
        slots = {
            "event": KINDS[kind],
            "date": "2026-12-14",
            "due": 5,
            "present": 4,
            "leave": away,
            "topic": agenda,
        }
        assert read(text) == (Reading(Intent.LOG_MEETING, slots),), text


@pytest.mark.parametrize("line", ["{}. {} {}", "{}、{}（{}）", "{}.{}——{}"])
def test_on_a_list_each_has_his_own_reason(line: str) -> None:
    said = (
        ("张华", "参加"),
        ("高翔", "去不了"),
        ("孙涛", "开庭"),
        ("王芳", "开庭，晚到"),
        ("李强", "可能请假"),
    )
    text = "\n".join(["#接龙", "明天学习", *(line.format(at, *one) for at, one in enumerate(said, 1))])
    assert [(one.intent, one.slots["name"], one.slots.get("reason")) for one in read(text)] == [
        (Intent.LEAVE, "高翔", None),
        (Intent.LEAVE, "孙涛", "official_duty"),
    ]


def test_two_meetings_stay_two() -> None:
    text = "12月安排\n支委会 12月21日 9:00\n主题党日 12月24日 14:00"
    assert [one.slots["event"] for one in read(text)] == ["committee_meeting", "theme_day"]


def test_what_must_not_enter_is_refused_though_its_frame_would_not_have_it() -> None:
    text = "支委会记录\n机密★\n时间：12月14日\n应到：5\n实到：5"
    assert read(text) == (Reading(Intent.REFUSE_SECRET),)


@pytest.mark.parametrize("agenda", ["传达机密级文件", "王某受贿案合议庭评议意见"])
def test_an_agenda_that_tells_of_a_case_is_not_copied(agenda: str) -> None:
    assert is_a_paper("支委会记录\n时间：12月16日\n应到5人，实到5人\n议题：学习党章")
    assert not is_a_paper(f"支委会记录\n时间：12月16日\n应到5人，实到5人\n议题：{agenda}")


def test_another_deed_is_not_swallowed() -> None:
    found = read("明天周五学习安排\n我请假，去省院开会\n张华主持")
    assert Intent.LEAVE in [one.intent for one in found]


@pytest.mark.parametrize(
    "heading", ["明天周五学习来不了的", "12月11日周五学习还没补学的", "昨天党员大会发言的"]
)
def test_a_list_is_of_what_its_heading_says(heading: str) -> None:
    assert not is_a_paper(f"{heading}\n孙涛\n高翔\n王芳\n李强")


def test_only_a_name_is_closed_up() -> None:
    names = {"张华", "李娜"}
    assert closed_up("张　华　李　娜　时　间", names) == "张华　李娜　时　间"
    assert closed_up("老张 华为的案子", names) == "老张 华为的案子"


def test_nobody_on_a_long_roll_is_taken_for_away() -> None:
    came = [one.name for one in roster().members("第三党支部", THURSDAY.date()) if one.name != "高翔"]
    (meeting,) = read(f"12月11日周五学习签到名单\n{' '.join(came)}\n请假：高翔")
    assert meeting.slots["leave"] == [{"name": "高翔"}]
