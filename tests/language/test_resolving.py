"""What a meeting decided is kept apart from what it dealt with, and from what nobody may keep."""

import pytest

from bot.language.slots.resolving import outcome, without_outcome

PEOPLE = ("张华", "李娜", "李强", "王芳")


@pytest.mark.parametrize(
    ("said", "topics", "points", "resolutions"),
    [
        ("会上研究了四季度党建工作，决定12月3日慰问老党员", ["四季度党建工作"], [], ["12月3日慰问老党员"]),
        ("支委会应到5实到5 通过了半年总结", [], [], ["通过半年总结"]),
        ("决定12月3日慰问老党员，由王芳负责，12月1日前完成，应到5实到5", [], [], ["12月3日慰问老党员，由王芳负责，12月1日前完成"]),
        ("会议强调两点：一是抓好学习，二是按时交党费", [], ["抓好学习", "按时交党费"], []),
        ("昨天党员大会选举张华为书记，李娜为副书记，应到18实到16", [], [], ["选举张华为书记，李娜为副书记"]),
        ("议题：1.研究发展对象 2.部署主题党日\n决议：1.同意列为发展对象；2.党日12月18日开展", ["研究发展对象", "部署主题党日"], [], ["同意列为发展对象", "党日12月18日开展"]),
    ],
)  # fmt: skip
def test_topics_points_and_resolutions_are_told_apart(
    said: str, topics: list[str], points: list[str], resolutions: list[str]
) -> None:
    found = outcome(said, PEOPLE)
    assert [list(found.topics), list(found.points), list(found.resolutions)] == [topics, points, resolutions]


@pytest.mark.parametrize(
    "said",
    [
        "研究了发展对象，还没决定",
        "形成决议1项",
        "学习了中央关于进一步全面深化改革的决定",
        "通过视频学习了党章",
        "第3条整改通过了没有",
        "我决定明天早点来",
    ],
)
def test_what_only_sounds_like_a_decision_is_none(said: str) -> None:
    assert not outcome(said, PEOPLE).resolutions


@pytest.mark.parametrize(
    "said", ["决定给予李强警告处分", "会议强调李强要注意作风", "会上对李强提出批评", "决定看望住院的老周"]
)
def test_nothing_is_kept_against_a_person_or_about_his_health(said: str) -> None:
    found = outcome(said, PEOPLE)
    assert (found.points, found.resolutions) == ((), ())


def test_speeches_are_noticed_and_left_out() -> None:
    found = outcome("议题：研究年底慰问\n李娜：名单要早点定。\n王芳：同意。\n决议：12月3日慰问", PEOPLE)
    assert found.has_speeches
    assert (found.topics, found.resolutions) == (("研究年底慰问",), ("12月3日慰问",))


def test_what_is_left_tells_of_the_meeting_alone() -> None:
    said = "昨天党员大会全到，决定12月18日开展主题党日，由王芳负责"
    assert without_outcome(said, PEOPLE) == "昨天党员大会全到"


@pytest.mark.parametrize(
    "said",
    [
        "发言要点：1.学习要结合办案 2.大家认为台账要及时登记",
        "发言要点\n一是学习要结合办案\n二是大家认为台账要及时登记",
    ],
)
def test_what_was_said_is_kept_where_it_is_summed_up_without_a_person(said: str) -> None:
    found = outcome(said, PEOPLE)
    assert (found.points, found.has_speeches) == (("学习要结合办案", "大家认为台账要及时登记"), False)


@pytest.mark.parametrize(
    "said",
    [
        "李娜：名单要早定\n经费也要早批",
        "老周学习不认真",
        "钱进认为名单要早定",
        "我学得不够",
        "名单要早定（王芳）",
    ],
)
def test_a_heading_does_not_let_in_what_one_person_said(said: str) -> None:
    found = outcome(f"发言要点：\n{said}", PEOPLE)
    assert (found.points, found.has_speeches) == ((), True)
