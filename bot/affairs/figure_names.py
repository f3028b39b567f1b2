"""What a figure is called, how it is rounded and how it was counted: the same in the chat and on a sheet."""

from dataclasses import dataclass
from datetime import date
from fractions import Fraction

from bot import wording
from bot.affairs.figures import Counting
from bot.domain import figures, permissions
from bot.domain.activity import EVENT_NAMES
from bot.domain.figures import Across, Quantity
from bot.domain.measures.outcome import rounded

_CALLED = {
    Quantity.TURNOUT: ("到会率", "%"),
    Quantity.STUDY_RATE: ("参学率", "%"),
    Quantity.LEAVE_RATE: ("请假率", "%"),
    Quantity.CAME: ("实到", "人次"),
    Quantity.LEAVE: ("请假", "人次"),
    Quantity.ABSENT: ("无故缺席", "人次"),
    Quantity.AWAY: ("请假和缺席", "人次"),
    Quantity.IN_A_ROW: ("连续请假或缺席", "次"),
    Quantity.HELD: ("次数", "次"),
    Quantity.HOURS: ("集中学习", "学时"),
    Quantity.SERVICES: ("志愿服务", "次"),
    Quantity.SERVED: ("参加志愿服务", "人次"),
    Quantity.SERVICE_HOURS: ("志愿服务时长", "小时"),
    Quantity.TALKS: ("谈心谈话", "次"),
    Quantity.DUES: ("党费收齐", "个月"),
    Quantity.TALKED: ("谈心谈话覆盖率", "%"),
    Quantity.MEMBERS: ("党员", "人"),
    Quantity.PROBATIONARY: ("预备党员", "人"),
    Quantity.POINTS: ("综合分（最高可达）", "分"),
    Quantity.LOST: ("扣分", "分"),
    Quantity.FOUND: ("查出问题", "项"),
    Quantity.OPEN: ("查出的问题未销号", "项"),
    Quantity.OVERDUE: ("查出的问题逾期", "项"),
    Quantity.CLOSED: ("查出的问题已销号", "项"),
    Quantity.CLOSED_RATE: ("整改完成率", "%"),
}
_COLUMNS = {
    Quantity.CAME: "实到人次",
    Quantity.LEAVE: "请假人次",
    Quantity.ABSENT: "无故缺席人次",
    Quantity.HOURS: "学时",
    Quantity.SERVICES: "志愿服务次数",
    Quantity.SERVED: "志愿服务人次",
    Quantity.TALKS: "谈心谈话次数",
    Quantity.DUES: "党费收齐月数",
    Quantity.MEMBERS: "党员人数",
    Quantity.PROBATIONARY: "预备党员人数",
    Quantity.FOUND: "查出问题数",
    Quantity.OPEN: "未销号问题数",
    Quantity.OVERDUE: "逾期问题数",
    Quantity.CLOSED: "已销号问题数",
}


@dataclass(frozen=True, slots=True)
class FigureName:
    of: Counting

    @property
    def name(self) -> str:
        return self._of_what + _CALLED[self.of.figure][0]

    @property
    def as_a_column(self) -> str:
        """There it stands by itself, without a number behind it."""
        its_own = (
            _COLUMNS.get(self.of.figure) if not self.of.per_head or self.of.figure is Quantity.HOURS else None
        )
        return self._of_what + its_own if its_own else self.name

    @property
    def _of_what(self) -> str:
        of = self.of
        events = wording.listed(EVENT_NAMES[one] for one in of.events) or "会议和学习" * (
            of.figure is Quantity.HELD
        )
        events = "三会一课" if tuple(of.events) == figures.THREE_AND_ONE else events
        each = (of.per_head or of.figure is Quantity.HOURS) and of.across is not Across.PERSON
        return events + "人均" * each

    @property
    def unit(self) -> str:
        unit = _CALLED[self.of.figure][1]
        if self.of.across is Across.PERSON or self.of.per_head:
            return unit.replace("人次", "次")
        return unit.replace("人次", "人") if self.of.across is Across.MEETING else unit

    @property
    def whose(self) -> str:
        """Empty where each branch has its row."""
        of = self.of
        if of.across is Across.BRANCH:
            return ""
        if len(of.branches) == len(of.work.people.roster().branches) > 1:
            return "全部支部"
        reads_all = permissions.may_rank(of.by) or of.by.on_committee(of.work.today)
        group = wording.group_name(of.by.group) if of.by.group and of.by_name and not reads_all else ""
        return wording.listed(of.branches) + group

    @property
    def when(self) -> str:
        of, today = self.of, self.of.work.today
        if of.first == date.min or (of.figure in figures.OF_THE_ROSTER and of.last >= today):
            return ""
        told = wording.stretch(of.first, of.last)
        return told if told[:4].isdecimal() or of.first.year == today.year else f"{of.first.year}年{told}"

    @property
    def basis(self) -> str:
        of, today = self.of, self.of.work.today
        if of.figure in figures.OF_POINTS:
            return wording.DISCLAIMER
        notes = {
            "按名册算" if of.figure in figures.OF_THE_ROSTER else "按已登记的算": True,
            "含补学" if of.with_made_up else "不含补学": of.figure in (Quantity.TURNOUT, Quantity.STUDY_RATE),
            "只算记了姓名的": of.figure in (Quantity.LEAVE, Quantity.LEAVE_RATE, Quantity.ABSENT),
            f"截至{wording.day(today)}": of.last >= today,
        }
        return "，".join(note for note, holds in notes.items() if holds) + "。"

    @property
    def why_no_row(self) -> str:
        return {Quantity.CLOSED_RATE: "没有查出问题", Quantity.HELD: "不涉及"}.get(self.of.figure, "没有登记")

    def as_shown(self, value: Fraction) -> Fraction:
        """A difference is that of the two numbers before it."""
        scale = Fraction(10) if self.unit == "%" else Fraction(1, 1 if self.unit == "分" else 10)
        return Fraction(rounded(value * scale)) / scale
