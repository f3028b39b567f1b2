"""The weights by which messages are read: they belong to what they were made from, and stay small."""

import importlib.util
from pathlib import Path

import pytest

from bot.language.marking import events
from bot.language.weighed.weighing import Table
from learning import origin
from learning.tables import Lesson, learnt

MOST, MOST_DRIFT = 2_000_000, 0.01
TAUGHT = [
    Lesson("", (word, ending), ("plain",), answer)
    for word, answer in (("到", "here"), ("来", "here"), ("假", "away"))
    for ending in "了啦哈"
]


def test_the_weights_belong_to_the_corpora() -> None:
    """Else: make reader"""
    assert origin.digests().items() <= origin.written().items()


def test_messages_are_still_marked_and_read_as_when_they_were_learnt() -> None:
    """Else: make reader"""
    assert origin.drift() <= MOST_DRIFT


def test_another_way_of_marking_is_noticed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        "bot.language.marker.mark_events",
        lambda text, marks: events.mark_events(text.replace("党课", "课"), marks),
    )
    assert origin.drift() > MOST_DRIFT


def test_they_are_small_and_only_who_learns_needs_the_corpora() -> None:
    assert sum(path.stat().st_size for path in origin.FOLDER.glob("*.bin")) <= MOST
    program = Path(str(importlib.util.find_spec("bot").submodule_search_locations[0]))  # type: ignore[union-attr, index]
    learns = [
        path.name for path in program.rglob("*.py") if "from learning" in path.read_text(encoding="utf-8")
    ]
    assert learns == ["learn.py"]


def test_a_table_gives_back_what_it_was_taught() -> None:
    table = Table(learnt(TAUGHT, 0.2))
    weights = table.weighed(["假", "\ud800"], ["plain"])
    assert weights["here"] < 0 < weights["away"]
    assert (table.knows("到"), table.knows("无")) == (True, False)


def test_the_order_of_the_lessons_does_not_matter() -> None:
    assert learnt(TAUGHT, 0.2, telling=True) == learnt(TAUGHT[::-1], 0.2, telling=True)
