"""What is a member's own in a text that others have written most of [decision 58]."""

import pytest

from bot.language.context.among_many import apart_from_its_quote, own_line

LEAVE = "#接龙\n周五学习请假接龙\n1. 孙涛 出差\n2. 张明 开庭"
SIGNING = "#接龙\n今天学习签到\n1. 张明\n2. 孙涛（出差）\n3. 刘洋 请假"


@pytest.mark.parametrize(
    ("text", "name", "his"),
    [
        (LEAVE, "张明", "周五学习请假，开庭"),
        (LEAVE, "高翔", LEAVE),
        (SIGNING, "张明", "今天学习签到"),
        (SIGNING, "孙涛", "今天学习请假，出差"),
        (SIGNING, "刘洋", "今天学习，请假"),
    ],
)
def test_of_a_list_his_own_line_is_read_with_its_heading(text: str, name: str, his: str) -> None:
    assert own_line(text, name) == his


def test_a_quote_is_not_what_is_said() -> None:
    assert apart_from_its_quote("「张华：请大家签到」\n- - - - - - - -\n到") == ("张华：请大家签到", "到")
    assert apart_from_its_quote("支委会\n- 全到") is None
