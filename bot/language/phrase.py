"""Patterns of what people say, compiled when they are first looked for: there are thousands, and a start would wait for them all."""

import re
from collections.abc import Callable, Iterator
from itertools import chain
from typing import Any, cast
from weakref import WeakSet

from bot.language.openings import ANYTHING, openings


class _Pattern:
    """Keeps the compiled pattern's own methods, so that from the second time on nothing is in the way."""

    __slots__ = (
        "__weakref__",
        "_flags",
        "_source",
        "findall",
        "finditer",
        "fullmatch",
        "match",
        "search",
        "split",
        "sub",
        "subn",
    )

    def __init__(self, source: str, flags: int) -> None:
        self._source, self._flags = source, flags
        _ALL.add(self)

    def __reduce__(self) -> tuple[type, tuple[str, int]]:
        """Those who learn hand marked messages from one process to another."""
        return _Pattern, (self._source, self._flags)

    def __getattr__(self, name: str) -> Any:
        """Whatever is not there yet, or never is."""
        if name == "pattern":  # to build another one from it
            return self._source
        compiled = self._compiled()
        for slot in _Pattern.__slots__[3:]:
            setattr(self, slot, getattr(compiled, slot))
        return getattr(compiled, name)

    def _compiled(self) -> re.Pattern[str]:
        return re.compile(self._source, self._flags)


class _OfManyWays(_Pattern):
    __slots__ = ()

    def _compiled(self) -> re.Pattern[str]:
        opening = openings(self._source, self._flags)
        source = self._source if opening == ANYTHING else f"(?=[{opening}])(?:{self._source})"
        return re.compile(source, self._flags)


_ALL: WeakSet[_Pattern] = WeakSet()
"""Those that are made for a roster go with it."""
TO_BE_PREPARED: list[Callable[[], object]] = []
"""What else the first message would wait for."""


def preparations() -> Iterator[object]:
    """Each step prepares one of those that there are now."""
    return chain((one.search("") for one in list(_ALL)), (prepare() for prepare in TO_BE_PREPARED))


def compile_all() -> None:
    """Now, so that no message waits for it."""
    for _ in preparations():
        pass


def phrase(source: str, flags: int = 0) -> re.Pattern[str]:
    """As `re.compile`, later."""
    return cast(re.Pattern[str], _Pattern(source, flags))


def many_ways(source: str, flags: int = 0) -> re.Pattern[str]:
    """The same of a long one that every message is searched for: it is tried only where it can begin."""
    return cast(re.Pattern[str], _OfManyWays(source, flags))
