"""What was not understood is kept without the people in it, or not at all."""

from datetime import datetime

import pytest

from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.language.marking.impersonal import impersonal
from bot.language.understand import Reader
from bot.standards import shipped_standard
from learning.house import roster

READER = Reader(roster(), load_calendar(), shipped_standard())
SPEAKER = roster().named("张华")[0]
NOON = datetime(2026, 11, 25, 12, tzinfo=ZONE)

KEPT = {
    "李娜说她不去凑热闹了": "某某说她不去凑热闹了",
    "老李和李娜都溜了。": "某某和某某都溜了",
    "我是王小二，已经就位": "我是某某，已经就位",
    "书记呢，咱的家底亮一亮": "书记呢，咱的家底亮一亮",
    "六支部的家底咋样": "某支部的家底咋样",
    "我们支部的家底咋样": "我们支部的家底咋样",
    "有事打13800138000": "有事打某号",
    "有事打 138-0013-8000": "有事打 某号",
    "记一下110101199003071234": "记一下某号",
    "五个人到了四个": "五个人到了四个",
    "头疼得要命，周五那个我就免了吧": "身体不适，周五那个我就免了吧",
    "周五那个我就免了吧，要做透析": "周五那个我就免了吧，身体不适",
    "麻烦瞧瞧，谈心的事": "麻烦瞧瞧，谈心的事",
}


@pytest.mark.parametrize("said", KEPT)
def test_nobody_can_be_told_from_what_is_kept(said: str) -> None:
    assert impersonal(READER.marked(said, SPEAKER, NOON)) == KEPT[said]


@pytest.mark.parametrize(
    "said",
    [
        "【秘密】关于某专案的通报",
        "法党发〔2026〕7号",
        "被告家属又来了",
        "【转发】明天停水",
        "我住3号楼2单元",
        "瞧" * 80,
        "  ",
    ],
)
def test_secrets_cases_and_documents_are_not_kept(said: str) -> None:
    assert not impersonal(READER.marked(said, SPEAKER, NOON))
