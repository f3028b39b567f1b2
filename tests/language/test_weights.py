"""The weights by which messages are read: they belong to what they were made from, and stay small."""

import importlib.util
from pathlib import Path

from bot.language.weighed.weighing import Table, shipped
from learning import abridging, edits, records, relays, sequels, twice
from learning.reader import FACTS, FOLDER, fingerprint
from learning.tables import Lesson, learnt

MOST = 2_000_000


def test_the_weights_belong_to_the_corpora() -> None:
    """Else: make reader"""
    assert {shipped(name).made_from for name in FACTS} == {fingerprint()}
    for further in (twice, edits, relays, records, sequels):
        assert shipped(further.__name__.removeprefix("learning.")).made_from == further.fingerprint()
    assert {shipped(name).made_from for name in abridging.MOST} == {abridging.fingerprint()}


def test_they_are_small_and_only_who_learns_needs_the_corpora() -> None:
    assert sum(path.stat().st_size for path in FOLDER.glob("*.bin")) <= MOST
    program = Path(str(importlib.util.find_spec("bot").submodule_search_locations[0]))  # type: ignore[union-attr, index]
    learns = [
        path.name for path in program.rglob("*.py") if "from learning" in path.read_text(encoding="utf-8")
    ]
    assert learns == ["learn.py"]


def test_a_table_gives_back_what_it_was_taught() -> None:
    taught = [
        Lesson("", (word, "了"), ("plain",), answer) for word, answer in (("到", "here"), ("假", "away"))
    ]
    table = Table(learnt(taught * 2, 0.2, "these"))
    weights = table.weighed(["假", "\ud800"], ["plain"])
    assert weights["here"] < 0 < weights["away"]
    assert (table.knows("到"), table.knows("无")) == (True, False)
