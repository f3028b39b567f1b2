"""除了十九支部还有哪些逾期了; 哪些支部没有一票否决: a question about all but something [decision 86]."""

from collections.abc import Callable

from bot.language.intents import WRITES, Intent, Understanding
from bot.language.phrase import phrase

_BUT = phrase(
    "(?:(?:除了|不算)[^，。我]{2,10}?(?:[以之]?外)?|[^，。我]{2,8}?[以之]外)，?(?P<rest>(?:还|哪|今年|上个?月|本月|[这本]个?月)[^，。]{4,})"
)
_NO_QUESTION = WRITES | {Intent.OTHER, Intent.HELP, Intent.QUERY_RULE, Intent.EXPORT}


def of_all_as_well(
    text: str, read: Understanding, anew: Callable[[str], Understanding]
) -> Understanding | None:
    """Of all, the exception too: the answer names each, and the exception alone would be the wrong one."""
    found = _BUT.fullmatch(text) if _NO_QUESTION.isdisjoint(one.intent for one in read.readings) else None
    whole = anew(found["rest"]) if found else None
    if found is None or whole is None or whole.asked is not None:
        return None
    is_the_same = [one.intent for one in whole.readings] == [one.intent for one in read.readings]
    return whole if is_the_same else None


_THE_OPPOSITE = phrase(
    "支部[^，。]{0,4}(?<!有)(?:没有?被?一票否决|没有?逾期|没有?人请假|都?已?经?(?:达标|全覆盖)了)|(?:没有?被?一票否决|没有?逾期|已经?(?:达标|全覆盖))的支部"
)


def asks_for_the_other_branches(words: str) -> bool:
    """Than those that are at fault."""
    return _THE_OPPOSITE.search(words) is not None and ("哪" in words or "几个" in words)
