"""What a member pays a month, by the rule of 2008 [members 10]. The whole base is paid at the rate of its band."""

from decimal import Decimal
from typing import NamedTuple


class DuesBand(NamedTuple):
    """The last one is not `up_to` anything."""

    up_to: int | None
    percent: Decimal


AT_WORK = (
    DuesBand(3_000, Decimal("0.5")),
    DuesBand(5_000, Decimal(1)),
    DuesBand(10_000, Decimal("1.5")),
    DuesBand(None, Decimal(2)),
)
RETIRED = (DuesBand(5_000, Decimal("0.5")), DuesBand(None, Decimal(1)))


def percent_of(base: int, *, is_retired: bool) -> Decimal:
    bands = RETIRED if is_retired else AT_WORK
    return next(one.percent for one in bands if one.up_to is None or base <= one.up_to)
