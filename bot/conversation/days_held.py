"""上上次学习: the days on which a kind of session was held, to count back along them [decision 171]."""

from datetime import date, timedelta

from bot.affairs.study import is_study_day
from bot.domain import permissions
from bot.domain.activity import Event, State
from bot.language.marking.branches import OWN
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said
from bot.store.work import Work

A_MONTH, A_YEAR = 28, 360


def days_held(said: Said, event: Event, work: Work) -> list[date]:
    """A Friday counts also where nobody has logged it yet. Several branches have no other days in common."""
    by, today, named = said.speaker, said.today, set(said.values(BRANCH))
    branch = said.branch_name() or by.branch
    lately = [today - timedelta(days=back) for back in range(A_MONTH, 0, -1) if event is Event.FRIDAY_STUDY]
    is_of_one = len(named) == 1 if by.roles else named <= {OWN, by.branch}
    may_know = branch == by.branch or permissions.may_rank(by)
    if not (is_of_one and may_know and work.people.roster().branch(branch)):
        return list(filter(said.calendar.is_study_friday, lately))
    group = said.group() or (by.group if branch == by.branch else None)
    logged = {
        one.held_on
        for one in work.records.find(branch, today - timedelta(days=A_YEAR), today, event=event)
        if one.state is not State.PLANNED and (group is None or one.group in (None, group))
    }
    return sorted(logged | {one for one in lately if is_study_day(work, said.calendar, branch, one)})
