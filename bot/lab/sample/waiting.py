"""What waits for somebody on the day the sandbox is furnished: problems on their way, and a secretary's leave.

Nothing of it concerns the branch whose people have the phones: what they say there begins from nothing.
"""

from datetime import date, timedelta

from bot.domain.activity import Event, Leave, Reason
from bot.domain.calendar import WorkCalendar
from bot.domain.rectification import Item, Manner, Severity
from bot.store.work import Work

_FOUND = (
    (8, "D03", "活动室投影机不能用", Severity.SERIOUS, 20, 6),
    (10, "D04", "党务公开栏没有更新", Severity.MINOR, 4, None),
    (12, "B05", "10月主题党日没有签到表", Severity.MINOR, 10, None),
    (18, "D04", "三季度台账没有归档", Severity.SERIOUS, 21, None),
    (20, "C06", "流动党员缺联系记录", Severity.MINOR, 5, 1),
)
"""Which branch, what, found so many days ago, and handed in so many days ago."""
_DAYS = {Severity.MINOR: 7, Severity.SERIOUS: 15, Severity.GRAVE: 30}
_AWAY = 9
"""The branch whose secretary asks for leave."""


def let_wait(work: Work, today: date, calendar: WorkCalendar) -> None:
    branches = work.people.roster().branches
    last = len(branches) - 1  # in a small organ it stands for those that there are not
    work.ledger.save(
        Item(
            f"{today.year}-抽-{place:02d}",
            branches[min(number, last)].name,
            found := today - timedelta(days=ago),
            problem,
            severity,
            calendar.next_workday(found + timedelta(days=_DAYS[severity])),
            Manner.SPOT_CHECK,
            indicator,
            handed_in_on=None if handed_in is None else today - timedelta(days=handed_in),
        )
        for place, (number, indicator, problem, severity, ago, handed_in) in enumerate(_FOUND, 1)
    )
    secretary = work.people.roster().secretary(branches[min(_AWAY, last)].name, today)
    friday = today + timedelta(days=(4 - today.weekday()) % 7)
    if secretary is not None and calendar.is_study_friday(friday):
        asked = Leave(secretary.account, friday, friday, Event.FRIDAY_STUDY, Reason.OFFICIAL_DUTY)
        work.studies.ask_leave(asked)
