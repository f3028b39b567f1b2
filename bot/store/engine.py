"""The engine of a data base: SQLite tuned for one writer who loses nothing, PostgreSQL with a small pool."""

from pathlib import Path
from typing import Any

from sqlalchemy import create_engine, event
from sqlalchemy.engine import Connection, Engine, make_url

from bot.store.trouble import NoFile

CONNECT_S = "5"
"""So long a server that does not answer is waited for: else it would be minutes."""
STATEMENTS = 512
"""So many stay parsed on a connection to SQLite. Its own 128 are fewer than a day's messages use."""
BUSY_MS = 10_000
"""So long SQLite waits for another process that writes."""


def make_engine(url: str, *, read_only: bool = False) -> Engine:
    """The engine of a data base, by the configuration's address: sqlite:///… or postgresql://…"""
    address = make_url(url)
    if address.get_backend_name() == "sqlite":
        return _sqlite_engine(url, read_only=read_only)
    if address.drivername == "postgresql":
        address = address.set(drivername="postgresql+psycopg")
    if "connect_timeout" not in address.query:
        address = address.update_query_dict({"connect_timeout": CONNECT_S})
    return create_engine(address, pool_size=8, max_overflow=4, pool_pre_ping=True)


def file_of(url: str) -> Path | None:
    """Where the data base lies, if it is a file."""
    address = make_url(url)
    return Path(address.database or "") if address.get_backend_name() == "sqlite" else None


def _sqlite_engine(url: str, *, read_only: bool) -> Engine:
    path = Path(make_url(url).database or "")
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        if not path.exists():
            path.touch(mode=0o600)
    except OSError as error:
        raise NoFile(str(path), error.strerror or "") from error
    engine = create_engine(url, connect_args={"check_same_thread": False, "cached_statements": STATEMENTS})

    @event.listens_for(engine, "connect")
    def configure(connection: Any, _record: Any) -> None:
        connection.isolation_level = None  # we say BEGIN ourselves
        cursor = connection.cursor()
        for pragma in (f"busy_timeout={BUSY_MS}", "journal_mode=WAL", "synchronous=FULL", "foreign_keys=ON"):
            cursor.execute(f"PRAGMA {pragma}")
        if read_only:
            cursor.execute("PRAGMA query_only=ON")
        cursor.close()

    @event.listens_for(engine, "begin")
    def begin(connection: Connection) -> None:
        # a deferred BEGIN that writes later loses against another writer; the lock is taken at once
        connection.exec_driver_sql("BEGIN" if read_only else "BEGIN IMMEDIATE")

    return engine
