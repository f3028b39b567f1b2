"""What is better seen than read: how many there are of each kind (templates/counts.html)."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Counts:
    """`by` says what the rows are; `late` is the name of one that should not be there."""

    title: str
    by: str
    heads: Sequence[str]
    rows: Mapping[str, Sequence[int]]
    late: str = ""
