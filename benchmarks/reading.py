"""How people are read whom the reader has not met: each collection by weights that were made without it.

python -m benchmarks.reading [NAME …]      each takes a minute or two
"""

import json
import sys
from collections.abc import Sequence
from time import process_time

from bot.ground.almanac import load_calendar
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.understand import Reader
from bot.standards import shipped_standard
from learning.examples import WAITING, Line, lines, names, roster
from learning.reader import tables

NOT_COMPARED = frozenset({"topic", "place", "text", "note", "kind", "detail", "notify", "alone"})
"""Words as they were said, and what only makes a reply fit."""


def main() -> None:
    for name in sys.argv[1:] or [name for name in names() if not name.startswith(WAITING)]:
        dict(tables(without=name))
        said = list(lines(name))
        print(f"{name}: {len(said)} messages, {_measured(said)}", flush=True)


def _measured(said: Sequence[Line]) -> str:
    reader = Reader(roster(), load_calendar(), shipped_standard())
    began = process_time()
    read = [reader.read(line.text, line.speaker, line.at) for line in said]
    each = (process_time() - began) / len(said)
    pairs = list(zip(said, read, strict=True))
    exact = sum(_same(line, one.readings) for line, one in pairs)
    one_tap = sum(_same(line, one.readings) or _is_offered(line, one) for line, one in pairs)
    needlessly = sum(one.asked is not None and not line.unclear for line, one in pairs)
    false = sum(_writes(one) and not _meant_to(line) for line, one in pairs)
    return (
        f"{exact / len(said):6.1%} exact, {one_tap / len(said):.1%} after one tap, {needlessly / len(said):.1%} asked needlessly, "
        f"{false} times written unasked what nobody said, {each * 1e6:.0f} µs a message"
    )


def _same(line: Line, readings: Sequence[Reading]) -> bool:
    return _comparable(line.readings) == _comparable(readings)


def _is_offered(line: Line, one: Understanding) -> bool:
    """One of the first three buttons is exactly what was meant; who wants nothing has 都不是."""
    offers = [choice.readings for choice in one.asked.choices if choice.readings] if one.asked else []
    wants_nothing = all(reading.intent is Intent.OTHER for reading in line.readings)
    return any(_same(line, readings) for readings in offers[:3]) or (wants_nothing and bool(offers))


def _writes(one: Understanding) -> bool:
    return one.asked is None and any(reading.intent in WRITES for reading in one.readings)


def _meant_to(line: Line) -> bool:
    return any(reading.intent in WRITES for reading in line.readings)


def _comparable(readings: Sequence[Reading]) -> list[str]:
    return sorted(
        json.dumps(
            [one.intent, {k: v for k, v in one.slots.items() if k not in NOT_COMPARED}], sort_keys=True
        )
        for one in readings
    )


if __name__ == "__main__":
    main()
