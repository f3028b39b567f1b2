"""The handbook of the sandbox: written for it, in words of our own."""

from pathlib import Path

from bot.affairs import handbook
from bot.affairs.house import House
from bot.domain.people import Role
from bot.store.work import Work

HANDBOOK = Path(__file__).with_name("handbook.txt")
CALLED = "应知应会"


def lay_out(work: Work, house: House) -> None:
    """As the organ committee's office would have uploaded it."""
    (office, *_) = work.people.roster().holders(Role.ORGAN_OFFICE, work.today)
    work.acting(actor=office.account, source="import")
    handbook.take_in(work, house, office, handbook.read(CALLED, f"{CALLED}.txt", HANDBOOK.read_bytes()))
