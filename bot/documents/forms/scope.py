"""Which branches and people a document shows that may be of one branch or of all."""

from bot.affairs.exports import WantedDocument
from bot.domain.facts import existed
from bot.domain.people import Branch, Person
from bot.store.work import Work


def branches(work: Work, wanted: WantedDocument) -> list[Branch]:
    """The one asked for, else all that existed on the day."""
    return [
        branch
        for branch in work.people.roster().branches
        if wanted.branch in ("", branch.name) and existed(branch, wanted.as_of)
    ]


def members(work: Work, wanted: WantedDocument) -> list[Person]:
    """Their members on the day, branch by branch."""
    roster = work.people.roster()
    return [
        person for branch in branches(work, wanted) for person in roster.members(branch.name, wanted.as_of)
    ]
