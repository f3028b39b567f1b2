"""/board: what the organ committee has to decide today, and how the year goes in all branches."""

from collections.abc import Sequence
from datetime import date

from bot import wording
from bot.affairs import glance, problems
from bot.affairs.kept import NAMED, ThisYear, Whole
from bot.affairs.unreached import unreached
from bot.domain.activity import Event
from bot.domain.duties import kinds
from bot.domain.people import Branch
from bot.domain.standard import Standard
from bot.store.standings import Sum
from bot.web import duties, inspection, problem_list, rating_steps, stars, tasks
from bot.web.near import When
from bot.web.sheet import ListSheet, searched
from bot.web.tasks import Task
from bot.web.visit import Look, Page, Visit


def show(visit: Visit) -> Page:
    """Tasks and sums are of all branches; the tables have those of one page, or those that were searched for."""
    year = ThisYear(visit.work, visit.house, visit.person, visit.today)
    fitting = searched(visit)
    sheet = ListSheet.of(visit, len(fitting))
    listed = year.of(sheet.part(fitting))
    whole = year.whole()
    rated = [stars.row(now) for now in listed]
    return Page(
        "board.html",
        {
            "tasks": [
                *_not_applied(whole, visit),
                *rating_steps.to_decide(visit),
                *inspection.to_decide(visit),
                *tasks.to_decide(visit),
            ],
            **rating_steps.last_year(visit, sheet.part(fitting)),
            "years": stars.of_the_years(visit, whole),
            "sheet": sheet,
            "behind": whole.behind,
            "rows": [duties.row(now) for now in listed],
            "totals": duties.totals(whole, visit.house.standard),
            **_missing(whole, visit.house.standard),
            **_problems(visit),
            "aim": "申报的星级" if whole[glance.APPLIED].lacking else "应有的星级",
            "falling_short": whole[glance.FALLS_SHORT].lacking,
            "short_of": [row for row in rated if row.short_of],
            "unreached": _unreached(visit, sheet.part(fitting)),
            "others": [row for row in rated if not row.short_of],
        },
    )


def leader(visit: Visit) -> Page:
    """One page of paper: is it going well, and what is wanted of me?"""
    whole = ThisYear(visit.work, visit.house, visit.person, visit.today).whole()
    totals = duties.totals(whole, visit.house.standard)
    beside = (duties.short(Event.FRIDAY_STUDY), duties.TALKS)
    meetings = [total for total in totals if total.duty not in beside]
    required, done = (sum(getattr(total.whole, what) for total in meetings) for what in ("required", "done"))
    return Page(
        "leader.html",
        {
            "meetings": meetings,
            "whole": duties.Total("以上合计", Sum(required, done)),
            "beside": [total for total in totals if total not in meetings],
            **_problems(visit),
            "asks": _asks(whole),
        },
    )


def _unreached(visit: Visit, listed: Sequence[Branch]) -> dict[str, list[str]]:
    """By branch, the names of those whom no notice can reach."""
    names: dict[str, list[str]] = {branch.name: [] for branch in listed}
    for person in unreached(visit.work, visit.house.known_only):
        if person.branch in names:
            names[person.branch].append(person.name)
    return {branch: people for branch, people in names.items() if people}


def _problems(visit: Visit) -> dict[str, object]:
    """What is open, and how many were found this year."""
    cases, year = problems.open_of_all(visit.work, visit.person), visit.today.year
    found = visit.work.cases.count_found(date(year, 1, 1), date(year, 12, 31))
    groups = problem_list.groups(visit, cases, named=False)
    return {
        "problems": groups,
        "ages": problem_list.by_age(groups, visit.today),
        "found": found,
        "closed": found - sum(case.item.found_on.year == year for case in cases),
        "open": problem_list.count(groups),
        "late": problem_list.count(groups, problem_list.OVERDUE),
        "overdue": [row for group in groups if group.name == problem_list.OVERDUE for row in group.rows],
    }


def _missing(whole: Whole, standard: Standard) -> dict[str, int]:
    """How many meetings, how much study, and in how many branches."""
    return {
        "missing": sum(whole[event].missing for event in kinds(standard)),
        "missing_study": whole[Event.FRIDAY_STUDY].missing,
        "lacking": whole[glance.LACKING].lacking,
    }


def _not_applied(whole: Whole, visit: Visit) -> list[Task]:
    """Nobody else will see to it. Very many are one matter."""
    silent, why = whole[glance.NOT_APPLIED], "申报已经截止，按规定列为后进党支部。"
    each = [branch.name for branch, _ in silent.first] if silent.lacking <= NAMED else [_some(silent)]
    return [Task(visit.today, When("请研究"), f"{who}没有申报星级", why) for who in each]


def _some(whole: Sum) -> str:
    """第三、第九党支部; of very many the first: 第一、第二、…党支部等312个支部"""
    named = duties.together(branch for branch, _ in whole.first)
    return named if whole.lacking == len(whole.first) else f"{named}等{whole.lacking}个支部"


def _asks(whole: Whole) -> list[tuple[str, str]]:
    """What only the committee can decide: a heading, and what follows if it does not."""
    found = []
    if whole[glance.NOT_APPLIED].lacking:
        silent = f"{_some(whole[glance.NOT_APPLIED])}没有申报星级。"
        found.append((silent, "按规定列为后进党支部，限期整改。"))
    for name in sorted(name for name in whole.sums if name.startswith(glance.BARRED)):
        what = f"{_some(whole[name])}的基本制度没有得满分。"
        star = wording.star(int(name.removeprefix(glance.BARRED)))
        found.append((what, f"不豁免，最高评{star}。是否豁免，请提交机关党委会议研究。"))
    return found


PAGES = (Look("/board", show), Look("/board/leader", leader))
