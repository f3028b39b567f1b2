"""Quarterly inspections and campaigns: opened, their inspectors exchanged, each branch and each phase one step further."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from bot import wording
from bot.affairs import problems
from bot.affairs.branches import branch_called
from bot.affairs.house import House
from bot.affairs.inspection_plans import Wanted, plan, window
from bot.affairs.notices import opening, tell_secretaries
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.case import Case, Stage
from bot.domain.inspection import (
    PROGRESS_NAMES,
    Assignment,
    Inspection,
    VisitProgress,
    inspectors_of,
)
from bot.domain.people import Person, Role, Roster
from bot.domain.rectification import Manner
from bot.domain.refusal import NotAllowed
from bot.domain.refused_work import (
    InspectorsNeeded,
    InspectsAtHome,
    NoCampaign,
    NoInspector,
    NoSuchInspection,
    NotInspected,
    NotTheNextStep,
)
from bot.domain.standard.conduct import Inspecting
from bot.store.work import Work

LINES = 10


# ---------------------------------------------------------------------- opening


def open_inspection(
    work: Work, house: House, by: Person, wanted: Wanted, at: datetime, not_before: datetime | None = None
) -> Inspection:
    """Open it, and tell inspectors whom they inspect and secretaries who comes: now, or from a moment on.

    Raises:
        as `plan` does
    """
    opened = work.inspections.open(plan(work, house, by, wanted, at))
    roster = work.people.roster()

    def announced(branch: str, _secretary: Person) -> Reply | None:
        duty = opened.duty(branch)
        return Reply(_announced(opened, names(duty, roster))) if duty is not None else None

    tell_inspectors(work, opened, _assigned, not_before)
    branches = [duty.branch for duty in opened.duties]
    tell_secretaries(work, branches, announced, f"inspection:{opened.id}:branch", at.date(), not_before)
    return opened


# ---------------------------------------------------------------------- going on


@dataclass(frozen=True, slots=True)
class Moved:
    """A branch one step further; once it is signed, by when its issue list has to follow."""

    branch: str
    issue_by: date | None


def move(
    work: Work, house: House, by: Person, number: int, branch: str, wanted: VisitProgress, at: datetime
) -> Moved:
    """Scores are handed in by whoever inspected, signed by the full-time deputy, issued by the office.

    Raises:
        NoSuchInspection, NoSuchBranch, NotInspected, NotAllowed, NotTheNextStep
    """
    inspection, duty = _duty(work, number, branch, at)
    if wanted is VisitProgress.SIGNED:
        permissions.require_deputy(by)
    elif wanted is VisitProgress.ISSUED:
        permissions.require_opening(by)
    elif by.account not in duty.inspectors or Role.INSPECTOR not in by.roles:
        raise NotAllowed("承担任务的检查员")
    work.inspections.move(inspection, duty.branch, wanted)
    if wanted is VisitProgress.ISSUED:
        _tell_result(work, house, inspection, [duty.branch], at)
    if wanted is not VisitProgress.SIGNED:
        return Moved(duty.branch, None)
    days = house.standard.inspecting.issue_within_workdays
    return Moved(duty.branch, house.calendar.add_workdays(at.date(), days))


def ready(inspection: Inspection, by: Person) -> list[Assignment]:
    """The branches whose lists this person can issue now: the signed ones, and the full-time deputy also what he signs with it."""
    stages = {VisitProgress.SIGNED} | ({VisitProgress.SCORED} if Role.FULL_TIME_DEPUTY in by.roles else set())
    return [duty for duty in inspection.duties if duty.progress in stages]


def issue_lists(work: Work, house: House, by: Person, number: int, at: datetime) -> list[str]:
    """签发: everything that is ready, in one; gives the branches.

    Raises:
        NotAllowed, NoSuchInspection
        NotTheNextStep: no branch is ready.
    """
    permissions.require_opening(by)
    inspection = going_on(work, number, at)
    duties = ready(inspection, by)
    if not duties:
        raise NotTheNextStep(PROGRESS_NAMES[VisitProgress.IN_PROGRESS], PROGRESS_NAMES[VisitProgress.SIGNED])
    for duty in duties:
        if duty.progress is VisitProgress.SCORED:
            work.inspections.move(inspection, duty.branch, VisitProgress.SIGNED)
    signed = going_on(work, number, at)
    for duty in duties:
        work.inspections.move(signed, duty.branch, VisitProgress.ISSUED)
    branches = [duty.branch for duty in duties]
    _tell_result(work, house, inspection, branches, at)
    return branches


def _tell_result(
    work: Work, house: House, inspection: Inspection, branches: Sequence[str], at: datetime
) -> None:
    """Each problem was told when it was found; that these are all, or that there is none, is told here."""
    found = found_in(inspection, work.cases.found(inspection.first, inspection.last))

    def result(branch: str, _secretary: Person) -> Reply:
        return Reply(_result(inspection, found[branch]))

    key = f"inspection:{inspection.id}:result"
    tell_secretaries(work, branches, result, key, at.date(), opening(house, at))


def found_in(inspection: Inspection, cases: Iterable[Case]) -> dict[str, list[Case]]:
    """What was found, by branch; what was issued in error is left out."""
    found: dict[str, list[Case]] = {duty.branch: [] for duty in inspection.duties}
    for case in cases:
        item = case.item
        within = item.manner is inspection.kind and inspection.first <= item.found_on <= inspection.last
        if within and item.branch in found and case.stage is not Stage.CANCELLED:
            found[item.branch].append(case)
    return found


def reassign(
    work: Work,
    house: House,
    by: Person,
    number: int,
    branch: str,
    accounts: Sequence[str],
    at: datetime,
    not_before: datetime | None = None,
) -> Assignment:
    """Other inspectors for a branch, who are told what they have to do from here on; so are those who need not go.

    Raises:
        NotAllowed, NoSuchInspection, NoSuchBranch, NotInspected, NoInspector, InspectsAtHome, InspectorsNeeded
    """
    permissions.require_opening(by)
    inspection, duty = _duty(work, number, branch, at)
    chosen = tuple(dict.fromkeys(account.lower() for account in accounts))
    _require_able(work.people.roster(), house.standard.inspecting, chosen, duty.branch, at.date())
    work.inspections.reassign(inspection, duty.branch, chosen)
    after = work.inspections.get(inspection.id) or inspection
    _tell_reassigned(work, after, chosen, at, not_before)
    relieved = {one: f"{one}:{at.isoformat()}" for one in duty.inspectors if one not in chosen}
    _tell(work, after, relieved, lambda *_: _relieved(after, duty.branch), not_before)
    return Assignment(duty.branch, chosen)


def _require_able(roster: Roster, rules: Inspecting, chosen: Sequence[str], branch: str, today: date) -> None:
    """As many inspectors as the standard asks for, and none who belongs to the branch."""
    able = {one.account: one for one in inspectors_of(roster, today)}
    for account in chosen:
        if account not in able:
            raise NoInspector(account)
        if rules.own_branch_forbidden and able[account].branch_on(today) == branch:
            raise InspectsAtHome(able[account].name, branch)
    if len(chosen) < rules.inspectors_per_branch:
        raise InspectorsNeeded(rules.inspectors_per_branch)


def advance(work: Work, by: Person, number: int, at: datetime) -> Inspection:
    """A campaign enters its next phase.

    Raises:
        NotAllowed, NoSuchInspection, NoCampaign, NotTheNextStep
    """
    permissions.require_opening(by)
    campaign = going_on(work, number, at)
    if campaign.phase is None:
        raise NoCampaign(campaign.title)
    return replace(campaign, phase=work.inspections.advance(campaign))


def going_on(work: Work, number: int, at: datetime) -> Inspection:
    """Of this year or the last one; a spot check is not among them."""
    for year in (at.year, at.year - 1):
        for inspection in work.inspections.of_year(year):
            if inspection.id == number:
                return inspection
    raise NoSuchInspection(number)


def _duty(work: Work, number: int, branch: str, at: datetime) -> tuple[Inspection, Assignment]:
    inspection, name = going_on(work, number, at), branch_called(work.people.roster(), branch)
    duty = inspection.duty(name)
    if duty is None:
        raise NotInspected(inspection.title, name)
    return inspection, duty


# ---------------------------------------------------------------------- telling the inspectors

Words = Callable[[Inspection, Person, Roster], str]


def tell_inspectors(
    work: Work, inspection: Inspection, words: Words, not_before: datetime | None = None
) -> None:
    """Promise each inspector his branches, in private."""
    accounts = dict.fromkeys(account for duty in inspection.duties for account in duty.inspectors)
    _tell(work, inspection, {account: account for account in accounts}, words, not_before)


def _tell_reassigned(
    work: Work, inspection: Inspection, chosen: Sequence[str], at: datetime, not_before: datetime | None
) -> None:
    """Each change is said, however often somebody was told before."""
    keys = {account: f"{account}:{at.isoformat()}" for account in chosen}
    _tell(work, inspection, keys, _assigned, not_before)


def _tell(
    work: Work, inspection: Inspection, keys: Mapping[str, str], words: Words, not_before: datetime | None
) -> None:
    roster = work.people.roster()
    for account, key in keys.items():
        inspector = roster.person(account)
        if inspector is not None:
            text = Reply(words(inspection, inspector, roster))
            to = work.people.reach(inspector)
            work.promises.add(f"inspection:{inspection.id}:inspector:{key}", to, text, not_before=not_before)


# ---------------------------------------------------------------------- the sentences


def names(duty: Assignment, roster: Roster) -> str:
    """赵立军、吕志良"""
    return wording.listed(
        person.name if (person := roster.person(account)) is not None else account
        for account in duty.inspectors
    )


def by_branch(inspection: Inspection, roster: Roster) -> str:
    """A line for each branch with its inspectors, as many as a phone shows at once."""
    lines = [f"{duty.branch}：{names(duty, roster)}" for duty in inspection.duties[:LINES]]
    more = len(inspection.duties) - len(lines)
    return "\n".join([*lines, *([f"另有{more}个支部，见网页“检查”。"] if more > 0 else [])])


def own_branches(inspection: Inspection, inspector: Person, roster: Roster) -> str:
    """第三党支部（同组：吕志良）、…"""
    return wording.listed(
        duty.branch + (f"（同组：{others}）" if others else "")
        for duty in inspection.of_inspector(inspector.account)
        for others in [_others(duty, inspector, roster)]
    )


def _others(duty: Assignment, inspector: Person, roster: Roster) -> str:
    mates = tuple(account for account in duty.inspectors if account != inspector.account)
    return names(Assignment(duty.branch, mates), roster)


def _assigned(inspection: Inspection, inspector: Person, roster: Roster) -> str:
    return f"【检查安排】{inspection.title}（{window(inspection)}），请您检查{own_branches(inspection, inspector, roster)}。"


def _relieved(inspection: Inspection, branch: str) -> str:
    return f"【检查安排】{inspection.title}，{branch}改由其他同志检查，您不用去了。"


def _result(inspection: Inspection, cases: Sequence[Case]) -> str:
    if not cases:
        return f"【检查结果】{inspection.title}没有发现本支部的问题。"
    which = wording.listed(problems.label(case.item) for case in cases[:LINES])
    more = "等" if len(cases) > LINES else ""
    return f"【检查结果】{inspection.title}发现本支部{len(cases)}个问题：{which}{more}，请按各自的期限整改。"


def _announced(inspection: Inspection, inspectors: str) -> str:
    against = "检查要求" if inspection.kind is Manner.CAMPAIGN else "评定标准"
    return (
        f"【检查通知】{inspection.title}{window(inspection)}进行，检查组：{inspectors}。"
        f"请先对照{against}自查，备好会议记录和台账。"
    )
