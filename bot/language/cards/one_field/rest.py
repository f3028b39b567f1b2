"""What he says beside a change: talk, or another fact or matter."""

from collections.abc import Sequence
from dataclasses import replace

from bot.language.cards.one_field.change import NewValue
from bot.language.cards.one_field.fields import Holds
from bot.language.cards.one_field.value import (
    is_talk,
)
from bot.language.marking.marks import BRANCH, DAY, LENGTH, NAME, NUMBER, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ANOTHER_CHANGE = phrase(
    "[改换挪][成为到]|[^给你我请再整修]改(?![一下改了正日天期])..|推迟|提前|再?[加补添][上一个]|[去删]掉|另外|顺便|还有|较重|严重|抽查|专项|通知[大一]|[取撤][消销]|线上|[吗？]$"
)
_A_FACT = phrase(
    f".{{0,4}}(?:{DAY}|{TIME}|{LENGTH})(?:.{{0,4}}(?:{DAY}|{TIME}|{LENGTH}))?.{{0,3}}|.{{0,3}}{BRANCH}.?"
    f"|.{{0,4}}{NUMBER}(?:个?人|学时)?[吧了]?|.*(?:[应实]到|{NAME}.{{0,6}}(?:请假|缺席|没[来到去]|也[来去在]|参加|主[持讲]|记录|[负牵][责头])|[是让由给]{NAME}).*"
)
A_DEED = 5
"""Fewer characters than that, beside a change, say what it is of: 退回, 还是退回."""


def tells_a_fact(clause: Said, changes: Sequence[NewValue]) -> bool:
    """Of one of the `rest`: it changes something else, or asks."""
    if _ANOTHER_CHANGE.search(clause.words):
        return True
    return not is_only_talk(clause.words, changes) and _A_FACT.fullmatch(clause.text) is not None


def is_only_talk(clause: str, changes: Sequence[NewValue]) -> bool:
    is_told = any(is_talk(clause, replace(one.field, holds=Holds.NOTE), one.value) for one in changes)
    return is_told or len(clause) < A_DEED


_ONE_MORE = phrase("还有|另[外一]|再[加补添来有]|[加补添][个一上]|第[二三]|下一|下次")
_A_MATTER = phrase(
    "请假|党[费课日]|谈[心话]|志愿|培训|[自补]学|周五学习|延期|异议|退回|提醒|通知|转告|支委会|党员大会|小组会|生活会"
)


def is_of_another_matter(lead: str, shown: str) -> bool:
    """请假理由是… after a request for more time; 还有个议题是…."""
    return _ONE_MORE.search(lead) is not None or any(one not in shown for one in _A_MATTER.findall(lead))
