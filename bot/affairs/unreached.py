"""Who has never written to the bot, where a platform lets it speak only to who has: no notice reaches them."""

from collections.abc import Collection, Sequence

from bot import wording
from bot.domain.people import Person, names
from bot.store.work import Work


def unreached(work: Work, known_only: Collection[str]) -> list[Person]:
    """In roster order; nobody where we may write first."""
    if not known_only:
        return []
    written = work.chats.all_open()
    people = ((person, work.people.reach(person)) for person in work.people.roster().people)
    return [
        person
        for person, address in people
        if person.branch_on(work.today) and address.platform in known_only and str(address) not in written
    ]


def where_all_are(people: Sequence[Person], address: str) -> str:
    """For a sentence that names only the first few; empty where it names them all."""
    everybody = names(people)
    if wording.people(everybody) == wording.listed(everybody):
        return ""
    return "完整名单在机关党委的“今日”网页" + (f"（ {address}/board#unreached ）" if address else "")
