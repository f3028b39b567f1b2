"""三会一课完成情况表: branches by duties, held or missing, as the office puts it on the wall."""

from collections.abc import Collection, Iterable

from bot import wording
from bot.affairs.duties import kept
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.forms.scope import branches
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.activity import Event
from bot.domain.duties import Duty
from bot.domain.measures.outcome import periods
from bot.store.work import Work

COUNTED = {
    Event.GROUP_MEETING: "党小组会", Event.PARTY_LECTURE: "党课", Event.THEME_DAY: "主题党日", Event.FRIDAY_STUDY: "周五学习",
}  # fmt: skip
COLUMNS = (
    Column("支部", 13), *(Column(f"支委会{month}月", 4.7) for month in range(1, 13)),
    *(Column(f"党员大会{quarter}季度", 5) for quarter in "一二三四"),
    *(Column(name, 6.2) for name in COUNTED.values()), Column("缺项", 26, left=True),
)  # fmt: skip
HELD, MISSING, AHEAD, NOT_OWED = "√", "缺", "待开", "—"


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    rows = []
    for branch in branches(work, wanted):
        owed = kept(work, house, wanted.by, branch, wanted.first, wanted.last, wanted.as_of)
        rows.append(_row(wanted, branch.name, owed))
    when = f"{wanted.time}（截至{wording.day(wanted.as_of)}）"
    title = "“三会一课”完成情况表"
    return workbook(Listing("三会一课完成情况表", COLUMNS, rows, wanted, title=title, when=when, size=10))


def _row(wanted: WantedDocument, branch: str, owed: Collection[tuple[Duty, bool]]) -> list[Cell]:
    settled = [(duty, done) for duty, done in owed if done or duty.is_over(wanted.today)]

    def each(event: Event, kind: str) -> list[Cell]:
        """A word for each month or quarter that has begun."""
        known = {
            duty.period.first: _state(wanted, duty, done=done) for duty, done in owed if duty.event is event
        }
        return [
            known.get(period.first, NOT_OWED if wanted.first <= period.first <= wanted.as_of else "")
            for period in periods(wanted.year, kind)
        ]

    return [
        branch, *each(Event.COMMITTEE_MEETING, "month"), *each(Event.BRANCH_ASSEMBLY, "quarter"),
        *(_count(done for duty, done in settled if duty.event is event) for event in COUNTED), _lacking(wanted, owed),
    ]  # fmt: skip


def _state(wanted: WantedDocument, duty: Duty, *, done: bool) -> str:
    if done:
        return HELD
    return MISSING if duty.is_over(wanted.today) else AHEAD


def _count(done: Iterable[bool]) -> str:
    """3/4: so many held of those whose time is over, or that were held before."""
    found = list(done)
    return f"{sum(found)}/{len(found)}" if found else NOT_OWED


def _lacking(wanted: WantedDocument, owed: Iterable[tuple[Duty, bool]]) -> str:
    """What should have been held and was not: 支委会10月；第二党小组会3月、5月."""
    missed: dict[str, list[str]] = {}
    for duty, done in owed:
        if _state(wanted, duty, done=done) == MISSING:
            missed.setdefault(wording.event_name(duty.event, duty.group), []).append(duty.period.name)
    return "；".join(f"{name}{wording.listed(when)}" for name, when in missed.items())
