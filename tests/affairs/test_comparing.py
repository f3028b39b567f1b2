"""The roster beside the lists of two platforms."""

from dataclasses import replace

from bot.affairs.comparing import Difference, KindToCompare, of_all
from bot.domain.people import Person

MEMBER = Person("张明", "zhangming", "第三党支部")
LEFT = Difference(KindToCompare.LEFT, MEMBER, MEMBER)
RENAMED = Difference(KindToCompare.RENAMED, MEMBER, replace(MEMBER, name="张铭"))


def test_who_is_on_one_platform_only_has_not_left() -> None:
    assert of_all([[LEFT], []]) == []
    assert of_all([[LEFT], [LEFT]]) == [LEFT]


def test_what_both_tell_is_said_once() -> None:
    assert of_all([[RENAMED], [RENAMED]]) == [RENAMED]
