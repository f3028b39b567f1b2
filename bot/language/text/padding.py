"""张　华: in a column a name of two characters is padded to the width of one of three."""

import re
from collections.abc import Container

from bot.language.phrase import phrase

_PADDED = phrase(
    r"(?<=([一-鿿]))(?:\u3000| {2})(?=([一-鿿]))|(?<=(?<![一-鿿])([一-鿿])) (?=([一-鿿])(?![一-鿿]))"
)
"""One narrow blank parts words too often: there the two must stand by themselves."""


def closed_up(text: str, names: Container[str]) -> str:
    def gap(found: re.Match[str]) -> str:
        return "" if "".join(filter(None, found.groups())) in names else found[0]

    return _PADDED.sub(gap, text)
