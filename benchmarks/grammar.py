"""The grammar of ordered patterns that read messages before the weights did, taken from the repository's history.

It, or any other revision, runs in a process of its own, where `bot` is the program of that day: this file uses only what both have.
"""

import io
import json
import os
import subprocess
import sys
import tarfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time

from bot.documents.roster import read_roster
from bot.ground.almanac import load_calendar
from bot.language.intents import Asked, Intent, Reading, Understanding
from bot.language.understand import Reader
from bot.standards import shipped_standard

FIRST_WEIGHED = "bot/language/weighing.py"
"""Where it stood when it was first written; it has moved since."""

Spoken = tuple[str, str, datetime]
"""The words, the speaker's account, the moment."""
Timed = tuple[list[Understanding], list[float]]
"""The readings, and the seconds that each took."""


def timed(roster: Path, said: Sequence[Spoken]) -> Timed:
    """As this process reads them."""
    people = read_roster(roster).roster
    by_account = {person.account: person for person in people.people}
    reader, found, seconds = Reader(people, load_calendar(), shipped_standard()), [], []
    for text, account, at in said:
        began = process_time()
        found.append(reader.read(text, by_account[account], at))
        seconds.append(process_time() - began)
    return found, seconds


def its_last_day() -> str:
    """The revision before the first weights; empty in a copy without history."""
    added = _git("log", "--diff-filter=A", "--format=%H", "--", FIRST_WEIGHED).split()
    return f"{added[-1].decode()}~" if added else ""


@contextmanager
def unpacked(revision: str) -> Iterator[Path | None]:
    """A folder with the program as it was then; None where there is no such revision."""
    archive = _git("archive", revision, "bot") if revision else b""
    with TemporaryDirectory() as folder:
        if archive:
            with tarfile.open(fileobj=io.BytesIO(archive)) as files:
                files.extractall(folder)
        yield Path(folder) if archive else None


def by_the_program(program: Path, roster: Path, said: Sequence[Spoken]) -> Timed:
    """Like `timed`. Its questions offer no readings."""
    answered = subprocess.run(
        [sys.executable, "-P", __file__, str(roster)],
        input=json.dumps([(text, account, at.isoformat()) for text, account, at in said]).encode(),
        env={**os.environ, "PYTHONPATH": str(program)},
        stdout=subprocess.PIPE,
        check=True,
    )
    found, each = json.loads(answered.stdout)
    return [
        Understanding(
            tuple(Reading(Intent(intent), slots) for intent, slots in readings),
            Asked(question) if question else None,
        )
        for readings, question in found
    ], each


def _git(*words: str) -> bytes:
    try:
        return subprocess.run(
            ["git", *words], cwd=Path(__file__).parents[1], capture_output=True, check=True
        ).stdout
    except (OSError, subprocess.CalledProcessError):
        return b""


def main() -> None:
    said = [(text, account, datetime.fromisoformat(at)) for text, account, at in json.load(sys.stdin)]
    found, each = timed(Path(sys.argv[1]), said)
    told = [([(one.intent, dict(one.slots)) for one in read.readings], read.question) for read in found]
    json.dump([told, each], sys.stdout)


if __name__ == "__main__":
    main()
