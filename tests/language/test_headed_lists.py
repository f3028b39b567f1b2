"""A list is put before its head, and only where all of a message is such lists [decision 193]."""

import pytest

from bot.language.plain_forms.headed_lists import with_their_heads_last

NAMES = frozenset({"张明", "孙涛", "刘洋"})


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("同意的：张明、孙涛。不同意的：刘洋", "张明、孙涛的请假同意；刘洋的请假不同意"),
        ("【同意】张明【不同意】刘洋", "张明的请假同意；刘洋的请假不同意"),
        ("不同意补学的是刘洋，同意的有张明", "刘洋的补学不同意；张明的补学同意"),
        ("同意：张明\n不同意：无", "张明的请假同意"),
        ("通过 1 3 退回 2 缺照片", "1号、3号通过；2号退回，缺照片"),
        ("通过：1号；退回：2号（缺照片）、3号（缺签名）", "1号通过；2号退回，缺照片；3号退回，缺签名"),
        ("11月党费，交了的：张明。没交的：刘洋", "11月党费，张明交了；刘洋没交"),
    ],
)
def test_every_head_comes_behind_its_own_list(typed: str, meant: str) -> None:
    assert with_their_heads_last(typed, NAMES) == meant


@pytest.mark.parametrize(
    "typed",
    [
        "主持人：张明；记录人：孙涛",
        "昨天党员大会表决，同意的有张明、孙涛，不同意的是刘洋",
        "告诉李娜，同意的有张明，不同意的是刘洋",
        "同意的是张明，不同意的是刘洋吗？",
        "同意的：张明。不同意的：王五",
        "本周完成：1号\n下周完成：2号",
        "去的人：张明 孙涛，2人；没去：刘洋",
        "同意 张明 孙涛 不同意",
    ],
)
def test_anything_else_stays_as_it_was_typed(typed: str) -> None:
    assert with_their_heads_last(typed, NAMES) == typed
