"""三支部张华; 老陈: a slot holds the name alone, and the words tell which of two who bear it is meant [decision 151]."""

from bot.domain.people import Person
from bot.language.marking.branches import OWN
from bot.language.marking.marks import BRANCH, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_CALLED = phrase(f"(?:(?P<branch>{BRANCH})的?(?:副?书记)?)?(?P<name>{NAME})")


def may_be_meant(said: Said, person: Person) -> bool:
    """Unless wherever his name is spoken of, it is with another branch, or by what only another is called."""
    fits = []
    for found in _CALLED.finditer(said.text):
        called = said.marks.value(found["name"])
        if all(one.name != person.name for one in called.people):
            continue
        branch = said.marks.value(found["branch"]) if found["branch"] else person.branch
        is_there = person.branch == (said.speaker.branch if branch == OWN else branch)
        fits.append(is_there and (called.words == person.name or person in called.people))
    return any(fits) or not fits
