"""刚才那个提醒帮我定上; 支委会那个我看了没错，记上吧: who comes back to a card names it first [decision 101]."""

from bot.language.marking.marks import EVENT, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 32
_WELL = "(?:[嗯哦啊好的，。 ]|对了|知道了|等下|那个?(?=刚)|接着说)*"
_BEFORE = f"(?:(?:刚才?刚?|前面|之前|上面)说?的?(?:那{NUMBER}?[个条堂])?|上(?:一|{NUMBER})[条个])"
_KINDS = {"闹钟": "提醒", "活动": "应到", "改时间": "改期"}
"""What it is called, and what then stands on its card."""
_KIND = f"{EVENT}|提醒|闹钟|通知|预告|活动|改时间|大会|课"
_POINTS = phrase(
    f"{_WELL}(?:{_BEFORE}(?P<kind>{_KIND})?|(?P<of>[^，。 ]{{1,5}}?)(?:那个|的)(?P<its_kind>提醒|闹钟)|(?P<meeting>{EVENT})那[个条])[啊，。 ]*(?P<rest>.+)"
)
_SO_BE_IT = phrase(
    "(?:(?:我看了)?(?:没[错啥]?(?:问题|要改的)?|还算数|对的?|还?[忘没]了?点?确认[了呢]?)[，。 ]?)?(?:现在|就|可以|[帮给]我|你)*"
    "(?:确认|那么改|登记上?|[定设记登存录][上进好]?去?|入账|发[布出]?|按那个时间)(?:一下|[吧哈啊。])*"
)
_NOT_AT_ALL = phrase("(?:算了|就|先|[，。 ])*(?:不[用要记登定发]了|作废|算了|取消)[吧哈。]*")


def rest_of(said: Said, card: str) -> str:
    """What he says to it; empty where he names none, or another than this one."""
    found = _POINTS.fullmatch(said.text) if len(said.words) <= LONGEST and not said.asks else None
    if found is None:
        return ""
    named = [said.marks.plain(one) for one in found.group("kind", "of", "its_kind", "meeting") if one]
    is_this_one = all(_KINDS.get(one, one) in card for one in named)
    return said.marks.plain(found["rest"]) if is_this_one else ""


def is_a_yes(rest: str) -> bool:
    return _SO_BE_IT.fullmatch(rest) is not None


def is_a_no(rest: str) -> bool:
    return _NOT_AT_ALL.fullmatch(rest) is not None
