"""说错了，昨天是3小时; 只请明天的; 他们都不请了: said after one message has made several records [decision 89]."""

from bot.language.phrase import phrase

_SLIP = "(?:(?:不对|[说弄搞记写]?错了)[，。 ]+)"
_WHAT = "[^，。 是]{2,8}"
_NOT_THIS = phrase(f"{_SLIP}?不是(?P<it>{_WHAT}?)[， ]?而?是(?P<now>[^，。 ]{{1,12}})。?")
_THIS_IS = phrase(f"{_SLIP}?(?P<it>{_WHAT}?)的?(?:应该)?是(?P<now>[^，。 ]{{1,12}})。?")
_ONLY = phrase(f"{_SLIP}只[有请是](?P<it>[^，。 ]{{2,8}}?)(?:的|补了|请假)。?")
_ALL = "(?:[他她]们|[两三几俩][个次条]?|这[两三几][个次条])?(?:全部?|都)+"
_ALL_GO = phrase(f"{_SLIP}?{_ALL}(?:撤[销回掉]?|删掉?|不[请要算])了?吧?。?")
_ALL_ARE = phrase(
    f"{_SLIP}?{_ALL}(?P<now>(?:[改挪][到成为]|是)[^，。 ]{{1,10}})。?|{_SLIP}(?P<day>是[^，。 ]{{2,6}})。?"
)


def pointing_at_one(words: str) -> str:
    """The same in words that tell the record from what is said of it; empty where it is not put so."""
    if only := _ONLY.fullmatch(words):
        return f"{only['it']}的留着，别的都撤了"
    found = _NOT_THIS.fullmatch(words) or _THIS_IS.fullmatch(words)
    return f"{found['it']}那条改成{found['now']}" if found else ""


def all_go(words: str) -> bool:
    return _ALL_GO.fullmatch(words) is not None


def said_of_all(words: str) -> str:
    found = _ALL_ARE.fullmatch(words)
    return (found["now"] or found["day"]) if found else ""
