"""What a branch did in a time and what was found there, in sentences: where a report or an application begins."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.minute_books import Minute, minutes
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.case import Case, Stage
from bot.domain.ledger import SERVICE_NAMES, Service
from bot.domain.rectification import SEVERITY_NAMES
from bot.store.work import Work

SHOWN = 10
"""So many problems are told one by one."""


def since_january(wanted: WantedDocument) -> WantedDocument:
    """A paper that is headed with a year tells of all of it so far, whichever quarter was chosen."""
    return replace(wanted, first=date(wanted.year, 1, 1))


def work_done(work: Work, house: House, wanted: WantedDocument) -> list[str]:
    """Numbers alone, and only of what is recorded."""
    held = minutes(work, house, wanted)
    services = Counter(
        one.kind
        for one in work.ledger.of_branch(Service, wanted.branch)
        if one.on in wanted and one.on <= wanted.as_of
    )
    talks = len(work.studies.talks(wanted.branch, wanted.first, wanted.as_of))
    return [
        f"{sentence}。"
        for sentence in (
            _meetings(work, wanted, held),
            f"开展谈心谈话{talks}次" if talks else "",
            wording.listed(
                f"{name}{services[kind]}次" for kind, name in SERVICE_NAMES.items() if services[kind]
            ),
        )
        if sentence
    ]


def _meetings(work: Work, wanted: WantedDocument, held: Sequence[Minute]) -> str:
    times = Counter(minute.activity.event for minute in held)
    if not times:
        return ""
    counted = wording.listed(f"{name}{times[event]}次" for event, name in EVENT_NAMES.items() if times[event])
    due, present = sum(one.session.due for one in held), sum(one.session.present for one in held)
    turnout = f"，平均到会率{100 * present / due:.1f}%" if due else ""
    secretary = work.people.roster().secretary(wanted.branch, wanted.as_of)
    lectures = [one.activity for one in held if one.activity.event is Event.PARTY_LECTURE]
    own = sum(secretary.name in lecture.lecturers for lecture in lectures) if secretary is not None else 0
    lectured = f"，其中书记讲党课{own}次" if own else ""
    return f"截至{wording.day(wanted.as_of)}，开展{counted}{lectured}{turnout}"


def cases_found(work: Work, wanted: WantedDocument) -> list[Case]:
    """Of the branch, else of all; what was taken back as issued in error is none."""
    cases = work.cases.of_branch(wanted.branch) if wanted.branch else work.cases.all()
    return [case for case in cases if case.item.found_on in wanted and case.stage is not Stage.CANCELLED]


def problems_found(work: Work, wanted: WantedDocument) -> list[str]:
    cases = cases_found(work, wanted)
    return [
        *_told(cases[:SHOWN]),
        *([f"其余{len(cases) - SHOWN}项见整改台账。"] if len(cases) > SHOWN else []),
    ]


def _told(cases: Sequence[Case]) -> Iterator[str]:
    for case in cases:
        state = "已销号" if case.stage is Stage.CLOSED else "正在整改"
        yield f"{case.item.problem}（{SEVERITY_NAMES[case.item.severity]}，{state}）"
