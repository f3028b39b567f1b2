"""最后那个扣在哪, after a list of branches: of that one, and not of the asker's own [decision 177]."""

from bot.language.marking.mood import asks
from bot.language.marking.numbers import small
from bot.language.phrase import phrase

BY_ITS_PLACE = phrase(
    "那?(?:(?P<back>倒数)?[第头](?P<place>[一二三四五1-5])|最后那?一?)[个家](?:支部)?(?![月周问]|星期)的?(?P<rest>[^，。]{2,12})$"
)
_OF_A_BRANCH = phrase("[扣分星]|书记|否决|出勤|到会|[少几]个?(?:人|党员)")
_HEADS_A_LINE = phrase("(?m)^(?:[0-9]+[.、] ?)?([^：\\n ]{1,12}党支部)：.*分")


def with_its_name(words: str, shown: str) -> str:
    """Empty where no ranking is shown, or none stands there."""
    found, listed = BY_ITS_PLACE.match(words), _HEADS_A_LINE.findall(shown)
    if found is None or len(listed) < 2 or not asks(words) or not _OF_A_BRANCH.search(found["rest"]):
        return ""
    place = small(found["place"] or "1")
    is_from_the_top = (
        found["place"] and not found["back"]
    ) or "排在最后" in shown  # there the last stands first
    in_order = listed if is_from_the_top else listed[::-1]
    return f"{in_order[place - 1]}{found['rest']}" if place <= len(listed) else ""
