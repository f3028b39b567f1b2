"""Of which month's dues the last answer was, and the word by which he says that they are in."""

from bot.language.phrase import phrase

_NO_DUES = phrase("部((?:[0-9]{4}年)?[0-9]{1,2}月)党费还没有登记收齐")
_ARE_IN = phrase(
    "(?:[哦嗯，。 ]|其实|早就?|已经|都|全)*[收交缴]?[齐完]了[啊呀的，。 ]*(?:忘了?[登记]+了?[，。 ]*)?(?:(?:[帮给]我|麻烦|你|请)*(?:登记?|记|补登?)(?:一下|上)吧?)?。?"
)


def month_without_dues(shown: str) -> str:
    found = _NO_DUES.search(shown) if "\n" not in shown else None
    return found[1] if found else ""


def says_they_are_in(words: str) -> bool:
    return _ARE_IN.fullmatch(words) is not None


_MONTH_OF_DUES = phrase("((?:[0-9]{4}年)?[0-9]{1,2}月)党费")


def month_of_dues(shown: str) -> str:
    """Of a short answer about the dues of one month; else empty."""
    months = set(_MONTH_OF_DUES.findall(shown)) if shown.count("\n") <= 1 else set()
    return months.pop() if len(months) == 1 else ""


def keeps_no_sums(shown: str) -> bool:
    """The last answer has said that nobody's own dues are recorded."""
    return shown.startswith("知道了。个人的党费")
