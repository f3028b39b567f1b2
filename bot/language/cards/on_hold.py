"""书记说先等等; 我再核对一下: the card is neither right nor wrong yet [decision 150]."""

from bot.language.phrase import phrase

_WAIT = phrase(
    "(?<![别不])(?<!不用)(?:等一?[等下会]|等我|稍[等候后]|缓一?缓|放一?放)|[不别莫]着?[急忙]|慢着|且慢"
    "|[我俺][先再去得要]*(?:[问看想查]一?[问看想查下]|核[对实]|请示|商量|确认一?下)"
)
_OVER, _IS_WRONG = phrase("[过完好行][了啦]|过.{1,3}了|[对实示]了"), phrase("不对|错|有误|改")


def asks_to_wait(words: str) -> bool:
    """Of words that are known to be no yes, no no and no change."""
    return _WAIT.search(words) is not None and not is_over(words) and not _IS_WRONG.search(words)


def is_over(words: str) -> bool:
    """我核对过了; 好了"""
    return _OVER.search(words) is not None
