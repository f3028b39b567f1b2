"""What a branch's papers of a time still lack: said in the list of contents, before an inspector says it."""

from collections.abc import Callable, Iterator, Mapping

from bot import wording
from bot.affairs import lacking
from bot.affairs.duties import kept
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.minute_books import minutes
from bot.documents.papers.minutes import KEPT_IN_MINUTES
from bot.documents.papers.year import cases_found
from bot.domain.activity import Activity
from bot.domain.ledger import Dues
from bot.domain.measures.outcome import periods
from bot.store.work import Work

Finds = Callable[[Work, House, WantedDocument], Iterator[str]]


def missing(work: Work, house: House, wanted: WantedDocument, document: str) -> list[str]:
    """Of one document; nothing where all is there, or where nobody can know."""
    return list(_OF[document](work, house, wanted)) if document in _OF else []


def _meetings(work: Work, house: House, wanted: WantedDocument) -> Iterator[str]:
    """缺支委会10月, of periods that are over."""
    branch = work.people.roster().branch(wanted.branch)
    if branch is None:
        return
    missed: dict[str, list[str]] = {}
    for duty, done in kept(work, house, wanted.by, branch, wanted.first, wanted.last, wanted.as_of):
        if not done and duty.is_over(wanted.today):
            missed.setdefault(wording.event_name(duty.event, duty.group), []).append(duty.period.name)
    for name, when in missed.items():
        yield f"缺{name}{wording.listed(when)}"


_HEAD: Mapping[str, Callable[[Activity], object]] = {
    "主持人": lambda one: one.chair,
    "记录人": lambda one: one.recorder,
    "地点": lambda one: one.place,
    "议题": lambda one: one.topic,
}


def _heads(work: Work, house: House, wanted: WantedDocument) -> Iterator[str]:
    """2次会议没有记录人: an incomplete record costs points."""
    held = [minute.activity for minute in minutes(work, house, wanted, *KEPT_IN_MINUTES)]
    for name, told in _HEAD.items():
        without = sum(not told(meeting) for meeting in held)
        if without:
            yield f"{without}次没有登记{name}"


def _people(duty: str) -> Finds:
    def find(work: Work, house: House, wanted: WantedDocument) -> Iterator[str]:
        for one in lacking.of_branch(work, house, wanted.by, duty, wanted.branch, wanted.year, wanted.as_of):
            if one.count:
                yield f"{one.count}人{one.lack}"

    return find


def _dues(work: Work, _house: House, wanted: WantedDocument) -> Iterator[str]:
    paid = {one.month for one in work.ledger.of_branch(Dues, wanted.branch) if one.complete}
    over = (
        period
        for period in periods(wanted.year, "month")
        if period.first in wanted and period.last < wanted.today
    )
    unpaid = [period.name for period in over if period.first not in paid]
    if unpaid:
        yield f"{wording.listed(unpaid)}没有登记收齐"


def _problems(work: Work, _house: House, wanted: WantedDocument) -> Iterator[str]:
    left = sum(case.open for case in cases_found(work, wanted))
    if left:
        yield f"{left}项没有销号"


_OF: Mapping[str, Finds] = {
    "minutes": _heads,
    "ledger": _meetings,
    "cadres": _people("training"),
    "talks": _people("talk"),
    "services": _people("volunteering"),
    "dues": _dues,
    "rectification": _problems,
}
