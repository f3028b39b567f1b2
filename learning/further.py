"""What the tables have in common that are made after those of learning/reader.py, and by their help."""

import hashlib
from collections.abc import Iterable
from pathlib import Path

from bot.language.weighed import which
from bot.language.weighed.weighing import NO, YES, Noticed, shipped
from learning.reader import FOLDER
from learning.tables import Lesson


def made_from(corpora: Iterable[Path], code: Iterable[str]) -> str:
    """Of the first tables, the corpora and the files that say what is looked at: weights made from others do not belong here."""
    digest = hashlib.sha256(shipped(which.TABLE).made_from.encode())
    for path in [*corpora, *map(Path, code)]:
        digest.update(path.read_bytes())
    return digest.hexdigest()


def write(table: str, packed: bytes) -> None:
    (FOLDER / f"{table}.bin").write_bytes(packed)


def yes_or_no(noticed: Noticed, is_so: bool, counts: float = 1) -> Lesson:
    return Lesson("", tuple(noticed[0]), tuple(noticed[1]), YES if is_so else NO, counts)
