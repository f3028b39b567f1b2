"""What costs a branch points soon, and is none of the meetings that are owed by month or quarter [decision 73]."""

from datetime import date, timedelta

from bot import wording
from bot.affairs import lacking
from bot.affairs.house import House
from bot.affairs.standings import is_still_to_be_rated, year_of
from bot.domain import permissions
from bot.domain.measures.activity_count import ActivityCount
from bot.domain.measures.cadre_training import CadreTraining
from bot.domain.measures.duty_review import DutyReview
from bot.domain.measures.meeting_count import MeetingCount
from bot.domain.measures.volunteer import Volunteering
from bot.domain.measures.yearly_meeting import YearlyMeeting
from bot.domain.people import Branch, Person
from bot.domain.scoring import standing
from bot.domain.standard import Measure
from bot.store.work import Work

NAMES = 10
SOON, IN_ITS_SEASON = timedelta(days=31), timedelta(days=121)
"""So long before its last day a thing is named; the year's meetings from December on."""


def due_soon(
    work: Work, house: House, by: Person, branch: Branch, today: date, *, only_meetings: bool = False
) -> dict[date, list[str]]:
    """Under its last day, the next step of each indicator; nothing for who may not read the detail."""
    if not permissions.may_read_detail(by, branch.name, today) or (branch.founded_on or today) > today:
        return {}
    years = [today.year - 1] * is_still_to_be_rated(work, [branch.name], today.year - 1, today) + [today.year]
    days: dict[date, list[str]] = {}
    for year in years:
        for score in standing(year_of(work, house, by, branch.name, year, today)).scores:
            ahead = _ahead(score.indicator.measure, only_meetings=only_meetings)
            if step := next((one for one in score.steps if today <= one.by < today + ahead), None):
                days.setdefault(step.by, []).append(step.text + f"（{year}年度）" * (year != today.year))
    return dict(sorted(days.items()))


def services_lacking(work: Work, house: House, by: Person, branch: str, today: date) -> str:
    """What the branch has still to do for the points of its volunteering; empty for who may not read the detail."""
    if not permissions.may_read_detail(by, branch, today):
        return ""
    scores = standing(year_of(work, house, by, branch, today.year, today)).scores
    steps = [step for one in scores if isinstance(one.indicator.measure, Volunteering) for step in one.steps]
    return "".join(
        f"\n支部要得满分：{one.text}，{wording.by(one.by, today)}。" for one in steps[:1] if one.by >= today
    )


def talks_lacking(work: Work, house: House, by: Person, branch: str, today: date) -> str:
    """As the year ends, for who may know with whom; else empty."""
    end = date(today.year, 12, 31)
    if end - today > SOON or not permissions.may_read_talks(by, branch, today):
        return ""
    return "".join(
        f"谈心谈话：还差{one.count}人（{wording.listed(each.name for each in one.named[:NAMES])}"
        f"{'等' * (one.count > NAMES)}），{wording.day(end)}前"
        for one in lacking.of_branch(work, house, by, "talk", branch, today.year, today)
        if one.count
    )


def _ahead(given: Measure, *, only_meetings: bool) -> timedelta:
    if isinstance(given, YearlyMeeting):
        return IN_ITS_SEASON
    is_by_topic = isinstance(given, MeetingCount) and given.topic_tag is not None
    is_no_meeting = isinstance(given, DutyReview | Volunteering | ActivityCount | CadreTraining)
    return SOON if is_by_topic or (is_no_meeting and not only_meetings) else timedelta(0)
