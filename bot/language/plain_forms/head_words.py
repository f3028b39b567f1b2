"""The words with which heads are counted."""

from bot.language.marking.marks import MarkKind
from bot.language.marking.said import Said

HEADS = "[个名位]?(?:人|同志|党员)?"
CAME = "(?:实到|到[会场]了?|[到来]了?|参[加会]了?|出席了?)"
WITHOUT_ME = "(?:不[算含]我|不包括我|除了?我[以之]?外|我[以之]外(?=还))，?还?"
NOT_COUNTED = "基本都到了"
"""It stays a report, and who came is asked."""


def counted(said: Said, label: str, many: int) -> str:
    """实到14人, marked."""
    return f"{label}{said.marks.put(MarkKind.NUMBER, many, str(many))}人"
