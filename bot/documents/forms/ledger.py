"""组织生活台账: every confirmed meeting of a branch, once; behind it the same as `import ledger` reads it."""

from collections import defaultdict
from collections.abc import Iterable
from fractions import Fraction

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.minute_books import Minute, minutes
from bot.documents.ledger.meetings import LAYOUT
from bot.documents.listing import Cell, Column, Listing, carried, workbook
from bot.domain.activity import EVENT_NAMES, Attendance, Presence
from bot.domain.facts import Session, Sitting
from bot.domain.measures.yearly_meeting import STEP_NAMES
from bot.domain.people import Roster
from bot.store.work import Work

COLUMNS = (
    Column("序号", 5), Column("月份", 6), Column("类型", 14), Column("时间", 16), Column("地点", 14), Column("主题", 28, left=True),
    Column("主持", 8), Column("应到", 6), Column("实到", 6), Column("到会率", 8.5), Column("记录页码/编号", 9), Column("备注", 17),
)  # fmt: skip


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    held = minutes(work, house, wanted)
    together = defaultdict[Sitting, list[Session]](list)
    for one in held:
        together[one.session.sitting].append(one.session)
    rows = [_row(number, one.session, together[one.session.sitting]) for number, one in enumerate(held, 1)]
    roster = work.people.roster()
    again = carried(LAYOUT, (_to_import(one, roster) for one in held), wanted)
    return workbook(Listing("组织生活台账", COLUMNS, rows, wanted), again)


def _row(number: int, session: Session, same: list[Session]) -> list[Cell]:
    activity = session.activity
    rate = Fraction(session.present, session.due) if session.due else None
    others = [wording.event_name(one.event, one.activity.group) for one in same if one is not session]
    return [
        number, f"{session.on.month}月", wording.event_name(session.event, activity.group), session.on, activity.place,
        activity.topic, activity.chair, session.due, session.present, rate, str(activity.id),
        f"与{wording.listed(others)}合并召开" if others else "",
    ]  # fmt: skip


def _to_import(one: Minute, roster: Roster) -> dict[str, Cell]:
    """A row of the sheet 组织生活 [workbooks 4]: as it was recorded, without what is computed from it."""
    held = one.activity
    called = {mark.account: _called(mark, held.branch, roster) for mark in one.marks}
    absent = {mark.account for mark in one.marks if mark.presence is Presence.ABSENT}
    made_up = [
        f"{called[mark.account]}({mark.made_up_on.isoformat()})" if mark.made_up_on else called[mark.account]
        for mark in one.marks
        if mark.presence is Presence.MADE_UP
    ]
    return {
        "支部": held.branch, "类型": EVENT_NAMES[held.event], "日期": held.held_on, "开始": held.starts_at, "时长": held.minutes,
        "地点": held.place, "主题": held.topic, "党小组": held.group, "主持": held.chair, "记录": held.recorder,
        "主讲": wording.listed(held.lecturers), "专题研究党建": "是" if held.party_work else "", "应到": held.due,
        "实到": held.present, "请假": wording.listed(called[account] for account in called if account not in absent), "缺席": wording.listed(called[account] for account in called if account in absent),
        "补学": wording.listed(made_up), "环节": _steps(held.steps), "优秀人数": held.excellent,
    }  # fmt: skip


def _called(mark: Attendance, branch: str, roster: Roster) -> str:
    """By name; of two people of one name by account."""
    person = roster.who(branch, mark.name)
    return mark.name if person is not None and person.account == mark.account else mark.account


def _steps(codes: Iterable[str]) -> str:
    return wording.listed(STEP_NAMES[code] for code in codes if code in STEP_NAMES)
