"""Earlier versions: the row as it stands goes to the revisions before it is changed."""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from functools import cache
from typing import TYPE_CHECKING, Any

from sqlalchemy import Select, Table, bindparam, insert, select

from bot.store.prepared import Prepared
from bot.store.tables import revisions

if TYPE_CHECKING:
    from bot.store.work import Work


UNDONE = "撤销导入"
"""Why a version was replaced that an import had written by mistake: it says nothing of what was."""

_VALUES = ("kind", "fact_id", "revision", "before", "reason", "replaced_by", "replaced_at")
_add = Prepared(insert(revisions).values({name: bindparam(name) for name in _VALUES}))


@cache
def _row_of(table: Table) -> Select[Any]:
    """Always the very same statement, which is then compiled once."""
    return select(table).where(table.c.id == bindparam("row"))


def keep(work: "Work", table: Table, kind: str, id_: int, reason: str = "") -> int:
    """Keep the row of this id; returns its revision.

    Raises:
        NoResultFound: there is no such row.
    """
    row = work.connection.execute(_row_of(table), {"row": id_}).mappings().one()
    if "branch_id" in row:
        work.standings.changes(row["branch_id"])
    _add(
        work.connection,
        kind=kind,
        fact_id=id_,
        revision=row["revision"],
        before={name: plain(value) for name, value in row.items()},
        reason=reason or None,
        replaced_by=work.origin.actor or None,
        replaced_at=work.at,
    )
    return int(row["revision"])


def plain(value: object) -> Any:
    """As JSON can hold it."""
    if isinstance(value, date):
        return value.isoformat()
    return str(value) if isinstance(value, Decimal) else value


def version(work: "Work", kind: str, id_: int, revision: int) -> Mapping[str, Any] | None:
    """The row as it stood then."""
    of_it = (revisions.c.kind == kind, revisions.c.fact_id == id_, revisions.c.revision == revision)
    row: Mapping[str, Any] | None = work.connection.execute(select(revisions.c.before).where(*of_it)).scalar()
    return row
