"""现场记问题: an inspector at a branch writes down what he finds, with a picture of it."""

from dataclasses import dataclass
from datetime import date, datetime

from bot.affairs import evidence, findings
from bot.affairs.house import House
from bot.domain import permissions
from bot.domain.case import Case, Stage, due_on
from bot.domain.people import Person
from bot.domain.rectification import SEVERITY_NAMES, Item, Severity, deadline
from bot.domain.refused_work import NothingWritten, SecretMatter
from bot.language.text.secrecy import must_not_enter
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class TimeToRectify:
    """How grave a problem is, and what follows: the day as it is set, and the working day on which it ends."""

    code: str
    name: str
    severity: Severity
    until: date
    last: date


@dataclass(frozen=True, slots=True)
class Observation:
    """What the inspector wrote: the words, how grave, and what else he knew."""

    words: str
    grade: str
    indicator: str = ""
    photo: bytes = b""


def terms(house: House, today: date) -> list[TimeToRectify]:
    """What an inspector chooses from, the shortest first."""
    rules = house.standard.rectifying
    at_once = house.calendar.add_workdays(today, rules.immediate_working_days)
    graded = [(code.value, name, code, due_on(code, today, rules)) for code, name in SEVERITY_NAMES.items()]
    return [
        TimeToRectify(code, name, severity, until, _last(house, severity, today, until))
        for code, name, severity, until in [("immediate", "立行立改", Severity.MINOR, at_once), *graded]
    ]


def note(work: Work, house: House, by: Person, branch: str, found: Observation, at: datetime) -> Case:
    """Hand it to the branch. Sent twice, as phones do where the signal is weak, it is one problem.

    Raises:
        NotAllowed, NothingWritten, SecretMatter
    """
    today = at.date()
    permissions.require_finding(by, branch, today)
    words = written(found.words)
    if not words:
        raise NothingWritten
    known = next((case for case in noted(work, by, branch, today) if case.item.problem == words), None)
    if known is not None:
        return known
    case = findings.issue(work, house, by, _item(work, house, by, branch, found, words, today), at)
    if found.photo:
        evidence.keep_scene(work, house, by, case, found.photo)
    return case


def written(text: str) -> str:
    """Words from a page, on one line.

    Raises:
        SecretMatter
    """
    if must_not_enter(text):
        raise SecretMatter
    return " ".join(text.split())


def noted(work: Work, by: Person, branch: str, today: date) -> list[Case]:
    """What he found there today."""
    return [
        case
        for case in work.cases.of_branch(branch)
        if case.item.found_on == today and case.inspector == by.account and case.stage is not Stage.CANCELLED
    ]


def _item(
    work: Work, house: House, by: Person, branch: str, found: Observation, words: str, today: date
) -> Item:
    choice = terms(house, today)
    term = next((one for one in choice if one.code == found.grade), None) or next(
        one for one in choice if one.code == Severity.MINOR.value
    )
    within = work.inspections.covering(branch, by.account, today)
    manner = within.manner if within is not None else None
    indicator = found.indicator if house.standard.indicator(found.indicator) is not None else ""
    return Item("", branch, today, words, term.severity, term.until, manner, indicator)


def _last(house: House, severity: Severity, today: date, until: date) -> date:
    return deadline(Item("", "", today, "", severity, until), house.standard.rectifying, house.calendar)
