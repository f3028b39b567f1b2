"""What the weights were made from, as `make reader` has written it down [decision 191].

The corpora and the way of learning must be just the same. The rules that mark and fill are changed every week, and most
changes concern few messages: of them it is counted how many of a sample are now marked or read otherwise.
"""

import hashlib
import json
from collections.abc import Iterable, Iterator
from pathlib import Path
from zlib import crc32

from bot.ground.almanac import load_calendar
from bot.language import weights
from bot.language.understand import Reader
from bot.language.weighed import which
from bot.standards import shipped_standard
from learning.examples import comparable, lines, lot, names, roster

HERE, FOLDER = Path(__file__).parent, Path(weights.__file__).parent
FILE = HERE / "origin.json"
ONE_IN = 20
"""Of all messages of the corpora."""
_TEACH = (".py", ".jsonl", ".tsv", ".json", ".xlsx")


def digests() -> dict[str, str]:
    taught = (path for path in HERE.rglob("*") if path.suffix in _TEACH and path != FILE)
    return {"learning": _digest(taught), "weights": _digest(FOLDER.glob("*.bin"))}


def _digest(files: Iterable[Path]) -> str:
    digest = hashlib.sha256()
    for path in sorted(files):
        digest.update(path.name.encode() + path.read_bytes())
    return digest.hexdigest()


def sample() -> Iterator[str]:
    """A checksum for each message: of what the first table sees of it, and of its reading."""
    reader = Reader(roster(), load_calendar(), shipped_standard())
    for line in (line for name in names() for line in lines(name) if lot(line.text, ONE_IN) == 0):
        said = reader.whole(line.text, line.speaker, line.at)
        read = reader.read(line.text, line.speaker, line.at)
        seen = [which.words_of(said), sorted(which.facts_of(said)), comparable(read.readings)]
        yield f"{crc32(json.dumps(seen).encode()) & 0xFFFF:04x}"


def write() -> None:
    FILE.write_text(json.dumps({**digests(), "sample": " ".join(sample())}, indent=1) + "\n")


def written() -> dict[str, str]:
    return dict(json.loads(FILE.read_text()))


def drift() -> float:
    """The share of the sample that is not as it was then."""
    pairs = list(zip(written()["sample"].split(), sample(), strict=True))
    return sum(then != now for then, now in pairs) / len(pairs)
