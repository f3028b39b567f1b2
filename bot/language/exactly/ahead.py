"""Questions of what is still to come, and of the year that it will count for."""

from bot.language.intents import WRITES, Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_MUST_HOLD = phrase("(?:必须|[应该要需得])(?:完成|召?开|组织|搞)的?(?:哪些|什么|啥|几个)(?:会|组织生活|活动)")


def what_is_owed(said: Said, understanding: Understanding) -> Understanding | None:
    """一月必须完成哪些组织生活"""
    if not (said.first(PERIOD) and said.speaker.offices and _MUST_HOLD.search(said.words)):
        return None
    ahead = said.span(Tense.FUTURE)
    to_come = (
        ahead is not None
        and ahead["from"] > str(said.today)
        and understanding.readings[0].intent not in WRITES
    )
    return Understanding((reading(Intent.QUERY_MISSING, what="owed", period=ahead),)) if to_come else None


_ANNOUNCED = phrase(
    "(?:我们?|支部|现在|目前|[，。 ])*(?:(?:接下来|后面|往后|之后|以后|接着)[还都]*(?:有|安排了?)(?:什么|啥|哪些|几个)(?:会|活动|安排)(?:要开)?"
    "|(?:已经|都)?(?:预告|定)了(?:什么|啥|哪些|哪?几个)会|有(?:什么|啥|哪些)预告|(?:查看?|看看?|看一下)?[已的]?预告的?会?)议?[啊呀呢？。]*"
)


def what_is_announced(said: Said, understanding: Understanding) -> Understanding | None:
    """接下来有什么会 is not of what is owed."""
    is_read_so = understanding.readings[0].intent is Intent.QUERY_CALENDAR
    return (
        Understanding((reading(Intent.QUERY_CALENDAR),))
        if not is_read_so and _ANNOUNCED.fullmatch(said.words) and said.words != "预告"
        else None
    )


_A_YEAR = "(?:[去今明上]年|20[0-9]{2}年?|哪一?个?年)"
_COUNTS_FOR = phrase(
    f"(?:算不算|算|计入|[记计]在)[在到作是进]?{_A_YEAR}[^，。]{{0,4}}(?:[，。？吗么嘛吧不呢]|还是|$)|去年[^。？]*补[做开谈]?[^，。]{{0,2}}算不算"
    "|去年的?(?:材料|台账|记录|东西|会议?|扣分)[^。？]{0,3}(?:最晚|截止|什么时候|啥时候|还能|还来得及|还可以|[怎咋]么?)[^。？]{0,6}补"
)


def for_which_year(said: Said, understanding: Understanding) -> Understanding | None:
    """组织生活会1月开算去年的吗; 去年的材料最晚什么时候补完"""
    is_a_deed = understanding.readings[0].intent in WRITES and understanding.asked is None
    asks = said.puts_a_question or understanding.readings[0].intent is Intent.QUERY_RULE
    meant = asks and not is_a_deed and _COUNTS_FOR.search(said.words)
    return Understanding((reading(Intent.QUERY_RULE, what="which_year"),)) if meant else None
