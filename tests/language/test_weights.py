"""The weights by which messages are read: they belong to what they were made from, and stay small."""

import importlib.util
from pathlib import Path

from bot.language.weighing import shipped
from learning.reader import FACTS, FOLDER, fingerprint

MOST = 2_000_000


def test_the_weights_belong_to_the_corpora() -> None:
    """Else: make reader"""
    assert {shipped(name).made_from for name in FACTS} == {fingerprint()}


def test_they_are_small_and_only_who_learns_needs_the_corpora() -> None:
    assert sum(path.stat().st_size for path in FOLDER.glob("*.bin")) <= MOST
    program = Path(str(importlib.util.find_spec("bot").submodule_search_locations[0]))  # type: ignore[union-attr, index]
    learns = [
        path.name for path in program.rglob("*.py") if "from learning" in path.read_text(encoding="utf-8")
    ]
    assert learns == ["learn.py"]
