"""What `fivestar serve` loads before anybody has said a word."""

import subprocess
import sys

from bot.platforms import MAKERS

LATE = (
    "alembic", "jinja2", "procrastinate", "psycopg", "pypinyin", "python_calamine", "requests", "resvg_py", "rich",
    "sqlalchemy.dialects.postgresql", "xlsxwriter", "rapidfuzz", "bot.web.pages", *MAKERS.values(),
)  # fmt: skip
"""Loaded by whoever needs it first; each costs every start up to a tenth of a second and ten megabytes."""


def test_a_start_loads_nothing_that_only_some_need() -> None:
    loaded = subprocess.run(
        [sys.executable, "-c", "import sys, bot.__main__, bot.commands.serve; print(*sys.modules)"],
        capture_output=True,
        check=True,
        text=True,
    ).stdout.split()

    assert set(LATE) & set(loaded) == set()
