"""确认。另外明天我请假; 是前天，对了我们几分: a word to what waits, and then something else [decision 50]."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from bot.language.cards.no_yes import is_no_yes
from bot.language.phrase import phrase

_FIRM = (
    "(?:请|麻烦|那?就|你|给我|帮我)*(?:确认(?:无误|登记|提交)?|确定|(?:登记?|记上?|提交|[发报](?:出去|上去)?)(?=[吧呗])|予以?登记"
    "|这[回次下]对了|就这样|就这么[着办定登记]|(?:内容|信息)?(?:无误|没错|没问题|没毛病))"
)
_MILD = "(?:好嘞|好|行|中|成|要得|可以|嗯++|恩++|对(?!了)|是(?=[的啊呀])|没得问题|ok(?:ay)?|👌|👍)"
_WORD = f"(?:{_FIRM}|{_MILD})(?:[的吧呀啊滴哒哈呗啦]|(?<!对)了)*"
_PAUSE = "[，。；！、,.!;~～… \n]"
_TURN = "另外|此外|对了|还有(?:一?[个件]事儿?|就是)|再[就一][是个]|[顺捎][便带]|然后|接下来|另(?=[请，有])|再(?=[帮给问把查看麻]|[跟和](?![他她大])[^，。 ]{2,3}[说讲].{6}|(?:告诉|转告)(?![他她大]).{7})"
_YES_FIRST = phrase(
    f"(?P<yes>(?:{_WORD}{_PAUSE}*){{0,3}}?{_WORD})(?:{_PAUSE}+(?:(?:谢谢你?|多谢|辛苦了?){_PAUSE}+)?|(?={_TURN}))"
    f"(?!(?:{_WORD})+(?:{_PAUSE}|$|{_TURN}))(?P<turn>(?:(?:{_TURN}){_PAUSE}*)*)(?P<rest>.{{3,}})",
    re.DOTALL | re.IGNORECASE,
)
_IS_FIRM = phrase(_FIRM)
_RESERVATION = phrase(
    "不过|但|可是|只是|就是|等[等一下会我]|先[别不等放]|慢着|算了|不对|好像|不是|别[登记发]|那个?就?不"
)


_SEAM = phrase(
    f"(?:(?P<end>[。；！？!?;\\n])|[，, ]){_PAUSE}*(?P<turn>(?:(?:{_TURN}|还有|再){_PAUSE}*)*)|(?P<bare>另外|顺便)"
)
_YES_LAST = phrase(
    f"(?:{_MILD}的?{_PAUSE}+)?(?P<head>.{{2,}}?){_PAUSE}+(?:(?:其[他它余]的?|别的|剩下的)都?(?:不变|不动|不用改|对的?|没错|没问题|可以){_PAUSE}*)?"
    f"(?:然后|改完|改好)?(?:{_WORD}{_PAUSE}*){{0,2}}(?:再?通知一?下?大家[吧。]*)?",
    re.DOTALL | re.IGNORECASE,
)
LONGEST, MOST_SEAMS = 120, 6


class AndMore(NamedTuple):
    """`turns`: he says that something else follows. `firm`: a yes that can only be to a card, or the end of a sentence."""

    head: str
    rest: str
    firm: bool
    turns: bool


_MORE_TO_SETTLE = phrase(
    "(?:[对是行好嗯]+的?|没错|可以)[，,。 ]+(?:我[再先去来]*(?:问|核|查|确认)[一问下对实](?![过了])|还有[^，。]{1,3}(?:请假|缺席|没[来到])"
    "|[多再]给[^，。]{0,4}(?:天|周|时间))"
)


def has_more_to_settle(text: str) -> bool:
    """可以，多给他们几天; 好的，我问下谁请假: the card is not as it should be yet."""
    return _MORE_TO_SETTLE.match(text.strip()) is not None


RUNS_ON = phrase(
    "确认(?!.*[吗么没？?])(?:[改登]完了?|完了|(?!一?下)(?=[^，。,]{2,12}也(?:批|同意|通过)))(?P<rest>[一-鿿].{3,})"
)
"""确认改完跟大家说一声: dictated, the yes has no pause behind it."""


def yes_first(text: str) -> AndMore | None:
    """None where there is no yes, nothing behind it, or what is behind it takes it back."""
    found = _YES_FIRST.fullmatch(text.strip())
    if found is None or _RESERVATION.match(found["rest"]) or (not found["turn"] and is_no_yes(text)):
        return None
    return AndMore(
        found["yes"], found["rest"], _IS_FIRM.search(found["yes"]) is not None, bool(found["turn"])
    )


def cuts(text: str) -> Iterator[AndMore]:
    """Wherever another matter may begin; first where he says so."""
    seams = [one for one in _SEAM.finditer(text) if one.start() and len(text) - one.end() > 2]
    if len(text) <= LONGEST and len(seams) <= MOST_SEAMS:
        for one in sorted(seams, key=lambda one: not (one["turn"] or one["bare"])):
            yield AndMore(
                text[: one.start()], text[one.end() :], bool(one["end"]), bool(one["turn"] or one["bare"])
            )


def before_a_yes(text: str) -> str:
    """是前天开的，确认: what is said before the yes may change what it is said to. Empty where it ends with none."""
    found = _YES_LAST.fullmatch(text.strip()) if len(text) <= LONGEST else None
    return (
        found["head"] if found is not None and text[found.end("head") :].strip("，。；！、,.!;~～… ") else ""
    )


_RIGHT_AND_ONE_CLAUSE = phrase("(?:对的?|是的|没错|确认)[，。！ ]+[^，。； 不没别]+。?")


def is_right_and_no_more(words: str) -> bool:
    """对。这个支部也查完了; and not 好了, which may as well end the matter."""
    return _RIGHT_AND_ONE_CLAUSE.fullmatch(words) is not None
