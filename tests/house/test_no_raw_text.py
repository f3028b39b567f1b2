"""Those who answer go by what the language made of a message, never by its text [decision 31]."""

import ast
import re
from pathlib import Path

import pytest

from bot.language.marking.cues import Cue

ROOT = Path(__file__).parents[2]
HANDLERS = sorted((ROOT / "handlers").glob("*.py"))


def searches(source: str) -> list[int]:
    """The lines that take the text of a message, or look for words of their own in it."""
    values = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.expr))
    return sorted(node.lineno for node in values if _is_text(node) or _has_words(node))


def _is_text(node: ast.AST) -> bool:
    return isinstance(node, ast.Attribute) and ast.unparse(node) in ("message.text", "message.said")


def _has_words(node: ast.AST) -> bool:
    if not isinstance(node, ast.Call) or not ast.unparse(node.func).endswith("particulars.names"):
        return False
    return any(isinstance(one, ast.Constant | ast.JoinedStr) for one in node.args)


def test_a_search_is_found() -> None:
    source = "'图' in message.text\nmessage.particulars.names(part.name)\nmessage.particulars.names('图')"
    assert searches(source) == [1, 3]


@pytest.mark.parametrize("path", HANDLERS, ids=lambda path: path.stem)
def test_no_handler_looks_into_the_text(path: Path) -> None:
    assert searches(path.read_text(encoding="utf-8")) == []


@pytest.mark.parametrize(
    "path", sorted((ROOT / "bot" / "conversation").glob("*.py")), ids=lambda path: path.stem
)
def test_the_scene_looks_for_no_words_of_its_own(path: Path) -> None:
    nodes = ast.walk(ast.parse(path.read_text(encoding="utf-8")))
    compared = (ast.unparse(node) for node in nodes if isinstance(node, ast.Compare))
    assert [one for one in compared if re.search(r"\.(?:text|said|words)\b", one) and not one.isascii()] == []


def test_every_cue_is_asked_for() -> None:
    files = [*HANDLERS, *(ROOT / "bot").rglob("*.py")]
    nodes = (node for path in files for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))))
    asked = {one.attr for one in nodes if isinstance(one, ast.Attribute) and ast.unparse(one.value) == "Cue"}
    assert asked == {cue.name for cue in Cue}
