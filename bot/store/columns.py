"""What the tables have in common: one metadata with the names of constraints, CHECKs of codes, and where a fact came from."""

from collections.abc import Iterable

from sqlalchemy import CheckConstraint, Column, Index, MetaData, String
from sqlalchemy.schema import SchemaItem

from bot.store.types import Moment

metadata = MetaData(
    naming_convention={
        "ix": "ix_%(table_name)s_%(column_0_N_name)s",
        "uq": "uq_%(table_name)s_%(column_0_N_name)s",
        "ck": "ck_%(table_name)s_%(constraint_name)s",
        "fk": "fk_%(table_name)s_%(column_0_N_name)s_%(referred_table_name)s",
        "pk": "pk_%(table_name)s",
    }
)


def one_of(column: str, values: Iterable[str], *, often: bool = False) -> CheckConstraint:
    """A CHECK that a column holds one of the codes.

    Of an IN list SQLite makes a little table at every insert; where rows are written `often`, that costs more than the row.
    """
    codes = [repr(str(value)) for value in values]
    spelled = (
        " OR ".join(f"{column} = {code}" for code in codes) if often else f"{column} IN ({', '.join(codes)})"
    )
    return CheckConstraint(spelled, name=column)


_said = (
    ("state", String(20), False),
    ("source", String(20), True),
    ("message_id", String(255), True),
    ("recorded_by", String(64), True),
)


def recorded() -> list[SchemaItem]:
    """The columns every small fact has: where it came from, and whether it stands."""
    return [
        *(Column(n, t, nullable=nullable) for n, t, nullable in _said),
        Column("recorded_at", Moment, nullable=False),
        by_who_recorded(),
    ]


def by_who_recorded() -> Index:
    """Nearly every message may be of what its sender recorded last [decision 149]."""
    return Index(None, "recorded_by", "recorded_at")
