"""Column types: aware moments, and documents as JSON."""

from collections.abc import Callable
from datetime import UTC, datetime
from functools import lru_cache
from typing import Any

from sqlalchemy import BigInteger, DateTime, Integer
from sqlalchemy.engine import Dialect
from sqlalchemy.types import TypeDecorator

from bot.ground.clock import ZONE

BigId = BigInteger().with_variant(Integer, "sqlite")
"""A primary key that also counts up on SQLite."""


Columns = dict[str, Any]
"""A row by the names of its columns."""


class Moment(TypeDecorator[datetime]):
    """An aware moment: stored in UTC, given back in house time. Naive values are refused. SQLite keeps it as text."""

    impl = DateTime(timezone=True)
    cache_ok = True

    def bind_processor(self, dialect: Dialect) -> Callable[[datetime | None], Any]:
        return _as_text if dialect.name == "sqlite" else _as_utc

    def result_processor(self, dialect: Dialect, coltype: object) -> Callable[[Any], Any]:
        as_text = dialect.name == "sqlite"

        def process(value: Any) -> Any:
            if value is None:
                return None
            return _from_text(value) if as_text else value.astimezone(ZONE)

        return process


@lru_cache(maxsize=16)
def _from_text(text: str) -> datetime:
    return datetime.fromisoformat(text).replace(tzinfo=UTC).astimezone(ZONE)


def _as_utc(moment: datetime | None) -> datetime | None:
    if moment is None:
        return None
    if moment.tzinfo is None:
        raise ValueError("a moment needs its time zone")
    return moment.astimezone(UTC)


@lru_cache(maxsize=1024)
def _as_text(moment: datetime | None) -> str | None:
    """2026-11-27 04:00:00.000000. One message writes its moment into half a dozen rows, some of them with its whole batch."""
    utc = _as_utc(moment)
    return utc.isoformat(" ", "microseconds")[:26] if utc else None


def in_utc(moment: datetime) -> str:
    """2026-11-27T04:00:00.000000+00:00"""
    return f"{_as_text(moment)}+00:00".replace(" ", "T")
