"""Who asks: that decides what a short question is of, where it names no branch."""

from bot.domain.people import Person, Role


def anybody(_speaker: Person) -> bool:
    return True


def a_member(speaker: Person) -> bool:
    return not speaker.offices and not speaker.roles


def an_officer(speaker: Person) -> bool:
    return bool(speaker.offices) and not speaker.roles


def of_the_organ(speaker: Person) -> bool:
    return bool(speaker.roles)


def an_inspector(speaker: Person) -> bool:
    return Role.INSPECTOR in speaker.roles
