"""What `fivestar serve` loads before anybody has said a word."""

import subprocess
import sys

from bot.platforms import MAKERS
from bot.tasks import STEPS_AT_A_TIME, Warmer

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


async def test_what_messages_need_is_prepared_only_while_nobody_writes() -> None:
    steps = iter(range(STEPS_AT_A_TIME + 1))
    warmer = Warmer(steps, heard=iter((0, 3, 3, 3)).__next__)

    assert [await warmer.round() for _ in range(4)] == [STEPS_AT_A_TIME, 0, 1, 0]
