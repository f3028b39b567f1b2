"""Statements compiled once, run on the driver's own cursor.

SQLAlchemy Core owns tables, types and dialects; on the path of every message its execution costs more than the
data base does. A prepared statement is compiled once for each dialect, and its parameters and columns pass
through the very processors Core would use.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Numeric, Select
from sqlalchemy.engine import Connection, Dialect
from sqlalchemy.sql import ClauseElement

Row = tuple[Any, ...]
Processor = Callable[[Any], Any]


@dataclass(frozen=True, slots=True)
class _Compiled:
    sql: str
    positional: bool
    names: tuple[str, ...]  # in the order of the statement
    binds: tuple[tuple[int, Processor], ...]  # values that need converting, by position
    constants: dict[str, Any]
    returns: bool
    columns: tuple[tuple[int, Processor], ...]  # those that need converting, by position


class Prepared:
    """`Prepared(select(...).where(c.x == bindparam("x")))`; run with `rows = statement(connection, x=1)`.

    Where data bases spell it differently, a function from the dialect's name to the statement stands in its place.
    """

    __slots__ = ("_compiled", "_spell")

    def __init__(self, statement: ClauseElement | Callable[[str], ClauseElement]) -> None:
        self._spell = (lambda _dialect: statement) if isinstance(statement, ClauseElement) else statement
        self._compiled: dict[str, _Compiled] = {}

    def __call__(self, connection: Connection, **values: object) -> list[Row]:
        """All rows, or none for a statement that returns none."""
        compiled = self._for(connection)
        cursor = _cursor(connection)
        cursor.execute(compiled.sql, _bound(compiled, values))
        if not compiled.returns:
            return []
        rows: list[Row] = cursor.fetchall()
        return _converted(rows, compiled.columns) if rows and compiled.columns else rows

    def changed(self, connection: Connection, **values: object) -> int:
        """How many rows the statement touched."""
        compiled = self._for(connection)
        cursor = _cursor(connection)
        cursor.execute(compiled.sql, _bound(compiled, values))
        return int(cursor.rowcount)

    def added(self, connection: Connection, **values: object) -> int | None:
        """The number of the row that an INSERT made; None where it made none."""
        compiled = self._for(connection)
        cursor = _cursor(connection)
        cursor.execute(compiled.sql, _bound(compiled, values))
        if compiled.returns:
            row = cursor.fetchone()
            return int(row[0]) if row else None
        return int(cursor.lastrowid) if cursor.rowcount else None

    def many(self, connection: Connection, rows: Sequence[Mapping[str, object]]) -> None:
        """The same for each of these sets of values, in one go."""
        compiled = self._for(connection)
        _cursor(connection).executemany(compiled.sql, [_bound(compiled, row) for row in rows])

    def _for(self, connection: Connection) -> _Compiled:
        dialect = connection.dialect
        compiled = self._compiled.get(dialect.name)
        if compiled is None:
            compiled = self._compiled[dialect.name] = _compile(self._spell(dialect.name), dialect)
        return compiled


def _cursor(connection: Connection) -> Any:
    """The driver's own; it is let go, and so closed, by whoever asked for it."""
    return connection.connection.dbapi_connection.cursor()  # type: ignore[union-attr]


def _bound(compiled: _Compiled, values: Mapping[str, object]) -> Any:
    """The values as the driver takes them."""
    if compiled.constants:
        values = {**compiled.constants, **values}
    given = list(map(values.__getitem__, compiled.names))
    for index, process in compiled.binds:
        given[index] = process(given[index])
    return given if compiled.positional else dict(zip(compiled.names, given, strict=True))


def _compile(statement: ClauseElement, dialect: Dialect) -> _Compiled:
    compiled: Any = statement.compile(dialect=dialect)
    binds = {
        name: bind.type.dialect_impl(dialect).bind_processor(dialect)
        for bind, name in compiled.bind_names.items()
    }
    names = tuple(compiled.positiontup if compiled.positional else binds)
    types = _types(statement)
    processors = [_reading(kind, dialect) for kind in types]
    return _Compiled(
        sql=str(compiled),
        positional=compiled.positional,
        names=names,
        binds=tuple(
            (index, process) for index, name in enumerate(names) if (process := binds[name]) is not None
        ),
        constants={name: bind.value for bind, name in compiled.bind_names.items() if not bind.required},
        returns=bool(types),
        columns=tuple((index, process) for index, process in enumerate(processors) if process is not None),
    )


def _reading(kind: Any, dialect: Dialect) -> Processor | None:
    """Core learns from the cursor what to make of a number; PostgreSQL's driver gives decimals as they are."""
    if isinstance(kind, Numeric) and kind.asdecimal and dialect.name == "postgresql":
        return None
    found: Processor | None = kind.dialect_impl(dialect).result_processor(dialect, None)
    return found


def _converted(rows: list[Row], columns: tuple[tuple[int, Processor], ...]) -> list[Row]:
    converted = []
    for row in rows:
        values = list(row)
        for index, process in columns:
            values[index] = process(values[index])
        converted.append(tuple(values))
    return converted


def _types(statement: Any) -> list[Any]:
    """The types of the columns a statement returns."""
    if isinstance(statement, Select):
        return [column.type for column in statement.selected_columns]
    return [described["type"] for described in statement.returning_column_descriptions]
