"""A message is owed to a person, not to an account: where it cannot go as addressed, it goes where he can be reached."""

from collections.abc import Mapping
from datetime import timedelta

from bot.chat import Address, Postman
from bot.config.platforms import TITLES
from bot.store.promises import Promise
from bot.store.work import Work

NOT_SERVED = timedelta(minutes=5)


def can_go(work: Work, to: Address, postmen: Mapping[str, Postman]) -> bool:
    """Whether the platform is switched on, and lets us write there."""
    postman = postmen.get(to.platform)
    return postman is not None and (not postman.limits.known_only or work.chats.is_open(to))


def forward(work: Work, promise: Promise, postmen: Mapping[str, Postman]) -> None:
    """Without another way it waits: for his first word, or for the platform to be switched on."""
    if (to := _other_way(work, promise.to, postmen)) is not None:
        work.promises.forward(promise, to)
    elif promise.to.platform in postmen:
        work.promises.wait_for(promise)
    else:
        work.promises.held_back(promise, work.at + NOT_SERVED)


def _other_way(work: Work, to: Address, postmen: Mapping[str, Postman]) -> Address | None:
    """Where he spoke last, else an account that the roster gives him; there he is reached from now on."""
    roster = work.people.roster()
    person = roster.at(to.platform, to.user) if to.platform in TITLES and not to.chat else None
    if person is None:
        return None
    named = (Address(name, person.account_on(name)) for name in (roster.home, *dict(person.elsewhere)))
    for way in (work.people.reach(person), *named):
        if roster.at(way.platform, way.user) is person and can_go(work, way, postmen):
            work.people.meet(person, way)
            return way
    return None
