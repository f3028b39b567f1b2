"""Standings that were computed, kept beside the facts they follow from."""

from sqlalchemy import BigInteger, Column, Date, ForeignKey, Index, Integer, LargeBinary, String, Table, Text

from bot.store.columns import metadata

touches = Table(
    "touches",
    metadata,
    Column("branch_id", ForeignKey("branches.id"), primary_key=True),
    Column(
        "times", BigInteger, nullable=False
    ),  # so often something was written that its standing follows from
)

standings = Table(
    "standings",
    metadata,
    Column("branch_id", ForeignKey("branches.id"), primary_key=True),
    Column("year", Integer, primary_key=True, autoincrement=False),
    Column("as_of", Date, nullable=False),
    Column(
        "rules", String(64), nullable=False
    ),  # a hash of the standard, the calendar and how points are counted
    Column("roster", Integer, nullable=False),  # its version
    Column("times", BigInteger, nullable=False),  # the touches that were known then
    Column("told", LargeBinary, nullable=False),
)

entrants = Table(
    "entrants",  # of the same standings what a rating of all needs of each: apart, so that it is read quickly
    metadata,
    Column("year", Integer, primary_key=True, autoincrement=False),
    Column("branch_id", ForeignKey("branches.id"), primary_key=True),
    Column("entrant", Text, nullable=False),
    Column("noticed_on", Date),  # while a notice is up: the day it goes by,
    Column("outcome", Text),  # and what the records give for that day
)

figures = Table(
    "figures",
    metadata,
    Column("year", Integer, primary_key=True, autoincrement=False),
    Column("name", String(30), primary_key=True),
    Column("branch_id", ForeignKey("branches.id"), primary_key=True),
    Column("required", Integer, nullable=False),
    Column("done", Integer, nullable=False),
    Column("missing", Integer, nullable=False),
    Index(None, "branch_id"),
    sqlite_with_rowid=False,  # the rows lie in this order: to add them up is to read them once
)
