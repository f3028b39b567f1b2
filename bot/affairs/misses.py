"""What the bot did not understand, kept without the people in it, until somebody tells what was meant."""

from collections.abc import Sequence
from datetime import datetime

from bot.affairs.house import House
from bot.domain.people import Person
from bot.language.choice.taught import ALIKE, likeness
from bot.language.marking.impersonal import impersonal
from bot.language.understand import Reader
from bot.store.sayings import KeptSaying
from bot.store.work import Work


def not_understood(work: Work, house: House, speaker: Person, text: str, at: datetime) -> None:
    """Somebody was told that he was not understood, or says so himself. A unit may do without (`[privacy] keep_misses`)."""
    if not house.keeps_misses:
        return
    said = Reader(work.people.roster(), house.calendar, house.standard).marked(text, speaker, at)
    kept = impersonal(said)
    if kept:
        work.sayings.keep(kept, _what_he_is(speaker, at))


def alike(misses: Sequence[KeptSaying]) -> list[list[KeptSaying]]:
    """Those that say much the same together, in the order of the first of each."""
    groups: list[list[KeptSaying]] = []
    for one in misses:
        group = next((group for group in groups if likeness(group[0].text, one.text) >= ALIKE), None)
        if group is None:
            groups.append([one])
        else:
            group.append(one)
    return groups


def _what_he_is(speaker: Person, at: datetime) -> str:
    """So coarse that it tells nobody who it was."""
    if speaker.roles:
        return "organ"
    return "branch" if speaker.offices_on(at.date()) else "member"
