"""Whether a file is wanted, and which: few know its title, most say what is in it [decision 110].

The weights are made by learning/described.py.
"""

from bot.language.marking.branches import ALL
from bot.language.marking.marks import ANY_MARK, MarkKind, kind_of
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.weighing import Noticed, lettered, pieces, shipped, speaks_for

WHETHER, WHICH = "file_wanted", "documents"
SAME, ANOTHER_KIND = "same", "other"
"""The one that he has just got, of another branch or time; and one that is not made here."""
LONGEST = 80
_TURNED_DOWN = phrase(
    "(?:不是|不要|并非|[无不][需须用]要?|别给)[^，。； ]{1,14}?(?=[，。； ]|[而我]?[就只]?[是要]|$)"
)


def _spelt(said: Said) -> str:
    """Meetings by their words, for these tell the paper; whatever else is marked, by a letter."""

    def of(mark: str) -> str:
        if kind_of(mark) is MarkKind.EVENT:
            return said.marks.plain(mark)
        return "各支部" if kind_of(mark) is MarkKind.BRANCH and said.marks.value(mark) == ALL else mark

    return lettered(ANY_MARK.sub(lambda found: of(found[0]), said.text))


def of_the_wish(said: Said) -> Noticed:
    return pieces(f"^{_spelt(said)}$", 3), []


def of_the_document(said: Said) -> Noticed:
    return pieces(_TURNED_DOWN.sub("", _spelt(said)), 3), []


def wish(said: Said) -> float:
    """Above zero, more speaks for a file than against it."""
    return speaks_for(WHETHER, of_the_wish(said))


def documents(said: Said) -> dict[str, float]:
    """The likeliest first."""
    weights = shipped(WHICH).weighed(*of_the_document(said))
    return dict(sorted(weights.items(), key=lambda one: -one[1]))
