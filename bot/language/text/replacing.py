"""Hundreds of replacements in one pass: at each character only those are tried that can begin with it."""

import re
from collections.abc import Callable, Sequence
from functools import cached_property

from bot.language.openings import openings
from bot.language.phrase import TO_BE_PREPARED, phrase

Replacement = tuple[re.Pattern[str], str]


class Replacements:
    """As one pattern of them all would do it: from the left, and at one place the first of the list."""

    def __init__(self, each: Sequence[tuple[str, str]]) -> None:
        self._each = [(phrase(heard), meant) for heard, meant in each]
        self._known: dict[str, list[Replacement]] = {}
        TO_BE_PREPARED.append(lambda: self._any_opening)

    def made(self, text: str, is_spared: Callable[[str, int, int], bool]) -> str:
        """`is_spared(text, start, end)`: those characters stay as they are."""
        parts, done = [], 0
        for place in self._any_opening.finditer(text):
            at = place.start()
            for heard, meant in self._beginning_with(place[0]) if at >= done else ():
                if found := heard.match(text, at):
                    parts += [text[done:at], found[0] if is_spared(text, at, found.end()) else meant]
                    done = found.end()
                    break
        return "".join(parts) + text[done:]

    def _beginning_with(self, character: str) -> list[Replacement]:
        if character not in self._known:
            each = zip(self._each, self._openings, strict=True)
            self._known[character] = [one for one, opening in each if opening.match(character)]
        return self._known[character]

    @cached_property
    def _openings(self) -> list[re.Pattern[str]]:
        return [re.compile(f"[{openings(heard.pattern)}]") for heard, _ in self._each]

    @cached_property
    def _any_opening(self) -> re.Pattern[str]:
        return re.compile(f"[{''.join(one.pattern[1:-1] for one in self._openings)}]")
