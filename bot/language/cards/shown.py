"""A card as its reader has it before him, and the words by which he calls its matters [decision 218]."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY
from bot.language.marking.said import Said


class Called(NamedTuple):
    """Patterns: the verb by which a matter is ordered, and the noun for it."""

    verb: str
    noun: str


_TO_LOG, _MEETING = "登记|[登记存]", "开?会议?|活动"
_CALLED = {
    Intent.LOG_MEETING: Called(_TO_LOG, f"{_MEETING}|[考出]勤|学习"),
    Intent.LOG_ACTIVITY: Called(_TO_LOG, "志愿(?:服务)?|活动"),
    Intent.LOG_DUES: Called(_TO_LOG, "党费"),
    Intent.LOG_TALK: Called(_TO_LOG, "谈心谈话|谈[心话]"),
    Intent.LOG_STUDY: Called(_TO_LOG, "自学|学习|更正"),
    Intent.MAKE_UP: Called(_TO_LOG, "补学"),
    Intent.AMEND: Called(_TO_LOG, "更正"),
    Intent.GRADE: Called(_TO_LOG, "[评打]分"),
    Intent.LEAVE: Called("提交|报", "请?假"),
    Intent.PLAN_MEETING: Called("定", f"{_MEETING}|预告|安排"),
    Intent.MOVE_MEETING: Called("定", f"{_MEETING}|改期|改时间"),
    Intent.SUBMIT_ITEM: Called("提?交|报", "整改|问题"),
    Intent.ADD_FINDING: Called("下[达发]?|发", "问题|单子"),
    Intent.PLAN_ITEM: Called("确认", "分工"),
    Intent.VERIFY_ITEM: Called("确认", "验收|销号"),
    Intent.APPROVE: Called("确认", "批?假|延期"),
    Intent.REVOKE: Called("删[掉除]?", "(?!)"),
    Intent.NOTIFY: Called("发送?|转告?|捎", "通知|提醒|消息|催办|转告|话"),
}
_A_REMINDER, _A_RESULT = Called("[定设]", "提醒|闹钟"), Called("签发?", "检查结果")
_ANY_OTHER = Called("确认", "(?!)")
ANY_NOUN = "|".join(dict.fromkeys(one.noun for one in (*_CALLED.values(), _A_REMINDER, _A_RESULT)))


@dataclass(frozen=True, slots=True)
class Shown:
    """Its matters, the line of each, whether nothing has been shown since, and whether it has pushed another card aside."""

    readings: Sequence[Reading]
    lines: Sequence[str]
    is_in_sight: bool
    has_replaced_one: bool = False

    @property
    def rows(self) -> range:
        return range(len(self.readings))

    def called(self, row: int) -> Called:
        what = self.readings[row].slots.get("what")
        if what in ("remind_me", "forget_reminder"):
            return _A_REMINDER if what == "remind_me" else _ANY_OTHER
        is_a_result = self.lines[row].startswith("签发")
        return _A_RESULT if is_a_result else _CALLED.get(self.readings[row].intent, _ANY_OTHER)

    def rows_called(self, noun: str) -> set[int]:
        return {at for at in self.rows if re.fullmatch(self.called(at).noun, noun)}

    def rows_with(self, mark: Said) -> set[int]:
        """That meeting, person, branch, problem or day."""
        if event := mark.event_code():
            return {at for at in self.rows if self.readings[at].slots.get("event") == event}
        words = next((one.name for one in mark.known()), None) or mark.first(BRANCH) or f"问题{mark.words}"
        days = {str(mark.glance(tense)) for tense in Tense} if mark.first(DAY) else set()
        return {
            at
            for at in self.rows
            if words in self.lines[at]
            or not days.isdisjoint(map(self.readings[at].slots.get, ("date", "to")))
        }
