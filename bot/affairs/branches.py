"""Which branches there are, and which one a name means."""

from datetime import date

from bot.domain.facts import existed
from bot.domain.people import Roster
from bot.domain.refused_work import NoSuchBranch
from bot.language.marking.branches import BranchNames
from bot.language.marking.marks import Marks


def all_branches(roster: Roster, today: date) -> list[str]:
    return [branch.name for branch in roster.branches if existed(branch, today)]


def branch_called(roster: Roster, name: str) -> str:
    """The full name of a branch that is called by it, by its short one, or as in the chat: 三支部.

    Raises:
        NoSuchBranch
    """
    branch = roster.branch(name) or roster.branch(_as_spoken(roster, name))
    if branch is None:
        raise NoSuchBranch(name)
    return branch.name


def _as_spoken(roster: Roster, name: str) -> str:
    """Empty where several fit: the chat takes the first of them, so it is asked from both ends of the list."""
    first, last = (_first_fitting(Roster(roster.branches[::step]), name) for step in (1, -1))
    return first if first == last else ""


def _first_fitting(roster: Roster, name: str) -> str:
    """The whole name has to fit: 十三支部 is not 三支部."""
    marks = Marks()
    marked = BranchNames(roster).mark(name, marks)
    return str(marks.value(marked)) if len(marked) == 1 and marked != name else ""
