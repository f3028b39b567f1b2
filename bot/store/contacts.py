"""The address book: where a person is reached, which is where he last spoke to us.

Only who is met elsewhere than on the unit's own platform has a row; everybody else is reached there by his account.
"""

from typing import TYPE_CHECKING

from sqlalchemy import bindparam, select

from bot.chat import Address
from bot.config.platforms import TITLES
from bot.domain.people import Person
from bot.store.dialects import put
from bot.store.prepared import Prepared
from bot.store.tables import contacts

if TYPE_CHECKING:
    from bot.store.work import Work

_find = Prepared(select(contacts.c.address).where(contacts.c.member_id == bindparam("member")))
_put = put(contacts, "member_id", ("address", "met_at"))


def reach(work: "Work", person: Person) -> Address:
    """Where this person is written to in private: never under an account that has ceased to be his."""
    rows, roster = _find(work.connection, member=person.id), work.people.roster()
    if rows:
        met = Address.parse(rows[0][0])
        owner = roster.at(met.platform, met.user)
        if met.platform in TITLES and owner is not None and owner.id == person.id:
            return met
    return Address(roster.home, person.account_on(roster.home))


def meet(work: "Work", person: Person, address: Address) -> None:
    """Remember where this person spoke, where that is news; at the server's terminal nobody is reached."""
    before = reach(work, person)
    if address.platform in TITLES and before != address.private:
        _put(work.connection, member_id=person.id, address=str(address.private), met_at=work.at)
        work.promises.release(before)  # what waited for him there follows him
