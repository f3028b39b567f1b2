"""One field with its new value."""

from collections.abc import Callable
from dataclasses import dataclass

from bot.language.cards.one_field.fields import DeedField, Holds
from bot.language.cards.one_field.value import (
    clauses_of,
)
from bot.language.marking.marks import BRANCH, DAY, LENGTH, NAME, NUMBER, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

Marked = Callable[[str], Said]
A_MESSAGE, A_TITLE = 5, 6
"""So many characters may be all of one."""
IS_SAID_OF_IT = phrase("也[要得]|[写加补]上|还有|都要|沿用|照旧|一样|[应实]到|请假|缺席|没定|待定")
"""No value."""
ONLY_FACTS = phrase(f"(?:{DAY}|{TIME}|{NUMBER}|{LENGTH}|{BRANCH}|{NAME}|[前的到 ，、]|之前|以前)+")
"""They have rules of their own."""


@dataclass(frozen=True, slots=True)
class NewValue:
    """From `start` to `end` of the message. `value` is all of the field; `put_in` its new part, where the rest has stayed."""

    field: DeedField
    value: str
    start: int
    end: int
    put_in: str = ""

    def is_done_by(self, value: str) -> bool:
        """Where a part begins and ends may be judged otherwise, and so may where a title ends."""
        mine, other = ("".join(clauses_of(one.replace("、", "，"))) for one in (self.value, value))
        if self.field.holds is Holds.TITLE and mine.startswith(other) and len(other) >= A_TITLE:
            return value != self.field.now
        is_as_good = bool(self.put_in) and self.put_in in value and value != self.field.now
        return mine == other or (is_as_good and set(value) <= {*self.field.now, *self.put_in})
