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


_A_MOMENT = phrase(
    "(?:(?:好的?|[嗯哦那你请先，。 ]){0,4}(?:稍[等候](?:一?下|片刻)?|等我?一?[等下会]儿?|我[先再去]?(?:想想|问问|核[对实]一?下))[啊哈吧，。！ ]*){1,2}"
)


def only_wants_a_moment(words: str) -> bool:
    return _A_MOMENT.fullmatch(words) is not None


_YES_OR_NO = phrase(r"(?:都?不[是对要用]|算了|取消|没事|确认|[是对好行嗯哦的了吧啊\d\W])+")


def only_yes_or_no(words: str) -> bool:
    """Or the number of a button."""
    return _YES_OR_NO.fullmatch(words) is not None
