"""党课下周五两点半 我讲 严格公正司法 五楼: in a message of keywords, the one that is nothing else is the topic."""

from bot.language.intents import Slots
from bot.language.marking import away
from bot.language.marking.marks import ANY_MARK
from bot.language.marking.said import Said
from bot.language.phrase import phrase

FEWEST, SHORTEST, LONGEST = 3, 5, 20
_ITS_NAME = phrase("^(?:题目|主题(?!党日|教育)|议题)[是为叫：]?(?=.{4})")
_SOMETHING_ELSE = phrase(
    f"{away.LEAVE}|{away.REASON}|[我你他她到来缺请谢吗吧啊呢了，。？！]|通知|大家|登记|补登|记[一下上录]|主[持讲]|参加|集合|[室楼厅]$|麻烦|照[旧常]|老[地时]|不变|合并|都在|剩下|其[他余]|[带穿戴]"
)


def left_over(said: Said, known: Slots) -> str | None:
    """None where the words are no keywords, or two of them could be meant. A card shows it."""
    pieces = said.text.split()
    unused = [
        one
        for one in pieces
        if SHORTEST <= len(one) <= LONGEST and not ANY_MARK.search(one) and not _SOMETHING_ELSE.search(one)
        if one != known.get("place")
    ]
    return _ITS_NAME.sub("", unused[0]) if len(pieces) >= FEWEST and len(unused) == 1 else None
