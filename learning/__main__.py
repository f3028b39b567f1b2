"""`make reader`: all weights (bot/language/weights/), from the corpora and from no weights before them [decision 191]."""

import gc
from collections.abc import Callable
from multiprocessing import set_start_method

from bot.language.weighed import weighing
from learning import (
    abridging,
    cast,
    described,
    earnest,
    edits,
    leaves_it,
    origin,
    reader,
    records,
    relays,
    sequels,
    settling,
    twice,
)
from learning.tables import Made

STEPS: tuple[Callable[[], Made], ...] = (
    reader.tables, twice.tables, cast.tables, described.tables, abridging.tables, edits.tables, settling.tables,
    relays.tables, records.tables, sequels.tables, earnest.tables, leaves_it.tables,
)  # fmt: skip
"""Each may weigh by the tables of those before it."""


class NotMadeYet(Exception):
    """What is learnt by an old table depends on what happened to lie there."""


class _OnlyNewOnes(dict[str, weighing.Table]):
    def __missing__(self, name: str) -> weighing.Table:
        raise NotMadeYet(name)


def main() -> None:
    """Nothing is written until all are made."""
    set_start_method("fork")  # so that those who help have the new tables, too
    gc.set_threshold(100_000, 50, 1_000)
    weighing.IN_USE = _OnlyNewOnes()
    made = {}
    for name, packed in (table for step in STEPS for table in step()):
        made[name], weighing.IN_USE[name] = packed, weighing.Table(packed)
        print(f"{name:14}{len(packed):8} bytes", flush=True)
    for name, packed in made.items():
        (origin.FOLDER / f"{name}.bin").write_bytes(packed)
    origin.write()


if __name__ == "__main__":
    main()
