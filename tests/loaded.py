"""The whole program, loaded once in a process of its own; each `fivestar serve` or `fivestar demo` of a test is a fork of that one."""

import gc
import sys
from importlib import import_module

from bot.__main__ import main
from bot.delivery import held
from bot.language.phrase import compile_all
from bot.language.weighed.weighing import load_all
from bot.platforms import MAKERS

for module in ("bot.commands.serve", "bot.commands.demo", *MAKERS.values()):
    import_module(module)
compile_all()
load_all()
gc.freeze()


def run(words: list[str]) -> None:
    """Who is frozen loses his connection sooner than in real use, in the same proportion."""
    held.LEASE_S, held.LOOK_EVERY_S = held.LEASE_S * 0.4, held.LOOK_EVERY_S * 0.4
    sys.argv = ["fivestar", *words]
    main()
