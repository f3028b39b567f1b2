"""The characters at which a pattern can be found [decision 129].

`re` passes over the others only where every way of a pattern begins with a plain character. One bracket or one look
back at its head, and all ways are tried at every place of a message.
"""

import importlib
import re
from collections.abc import Iterable
from typing import Any

_parser = importlib.import_module("re._parser")
_REPEATS = (_parser.MAX_REPEAT, _parser.MIN_REPEAT, _parser.POSSESSIVE_REPEAT)
_TAKE_NOTHING = (_parser.AT, _parser.ASSERT, _parser.ASSERT_NOT)
ANYTHING = r"\s\S"

Node = tuple[Any, Any]
"""As `re` parses a pattern. What is not known here may begin with anything."""


def openings(source: str, flags: int = 0) -> str:
    """What stands between the brackets of a class of them; ANYTHING where it cannot be told, or nothing is taken."""
    parsed = _parser.parse(source, flags)
    found: dict[str, None] = {}
    may_be_empty = _gather(parsed, found, either_case=bool(parsed.state.flags & re.IGNORECASE))
    return ANYTHING if may_be_empty or ANYTHING in found else "".join(found)


def _gather(nodes: Iterable[Node], found: dict[str, None], *, either_case: bool) -> bool:
    """Adds what they begin with. Whether they may take no character, so that what follows them begins."""
    for kind, value in nodes:
        if kind in _TAKE_NOTHING:
            continue
        if kind is _parser.BRANCH:
            may_be_empty = True in [_gather(way, found, either_case=either_case) for way in value[1]]
        elif kind is _parser.SUBPATTERN:
            may_be_empty = _gather(value[3], found, either_case=either_case or bool(value[1] & re.IGNORECASE))
        elif kind in _REPEATS:
            may_be_empty = _gather(value[2], found, either_case=either_case) or value[0] == 0
        else:
            members = value if kind is _parser.IN else [(kind, value)]
            found.update(dict.fromkeys(_member(*one, either_case=either_case) for one in members))
            may_be_empty = False
        if not may_be_empty:
            return False
    return True


def _member(kind: Any, value: Any, *, either_case: bool) -> str:
    if kind is _parser.LITERAL:
        return re.escape(chr(value)) + (chr(value).swapcase() if either_case and chr(value).isalpha() else "")
    if kind is _parser.RANGE and not either_case:
        return "-".join(re.escape(chr(end)) for end in value)
    return r"\d" if kind is _parser.CATEGORY and value is _parser.CATEGORY_DIGIT else ANYTHING
