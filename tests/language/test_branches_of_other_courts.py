"""Branches that go by their departments are known by what people make of such names [decision 154]."""

import re

import pytest

from bot.domain.people import Branch, Roster
from bot.language.marking.branches import BranchNames
from bot.language.marking.marks import BRANCH, Marks

NAMES = (
    "第一党支部", "执行局第一党支部", "机关第三党支部", "民一庭党支部", "刑庭党支部", "城关人民法庭联合党支部", "离退休党支部",
    "审管办党支部", "立案庭（诉服中心）党支部", "河东法庭党支部", "河东局党支部",
)  # fmt: skip


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("一支部几分", ["第一党支部"]),
        ("执行局一支部几分", ["执行局第一党支部"]),
        ("三支部几分", ["机关第三党支部"]),
        ("民一支部几分", ["民一庭党支部"]),
        ("刑庭多少分", ["刑庭党支部"]),
        ("城关法庭支部几分", ["城关人民法庭联合党支部"]),
        ("退休支部几分", ["离退休党支部"]),
        ("立案庭支部几分", ["立案庭（诉服中心）党支部"]),
        ("审管办支部还有哪些问题", ["审管办党支部"]),
        ("河东支部几分", []),
    ],
)
def test_a_short_name_counts_where_it_fits_one_branch(text: str, meant: list[str]) -> None:
    roster, marks = Roster(tuple(Branch(name, "", has_committee=False, groups=0) for name in NAMES)), Marks()
    marked = BranchNames(roster).mark(text, marks)
    assert [marks.value(one) for one in re.findall(BRANCH, marked)] == meant
