"""谁还没补学，催一下他们: who is asked for in the first half is to be reminded by the second."""

from typing import NamedTuple

from bot.language.context.asked_twice import cutting
from bot.language.marking import mood
from bot.language.phrase import phrase
from bot.language.text.normalise import clean


class AskedAndUrged(NamedTuple):
    question: str
    order: str


_URGES = "催|提醒(?!我)|督促|敲打|[让叫](?:他们|大家|各)|通知(?:一?下)?(?:他们|这|那)"
MAY_URGE = phrase(_URGES)
_ORDER_BEGINS = phrase(
    f"(?:(?<=[，。；？！ ])[^，。；？！ ]*?|(?<=[吗啊呀呢的完齐学交开课会话诺够收期查改谁个家些]))"
    f"(?:有的话|然后|顺[便手]|并且?|再|麻烦你?|请|你|[帮替]我|[都就也先]|一[起并块]儿?|挨个|给他们|发个?)*(?:{_URGES})"
)
_ONLY_LEADS_TO_IT = phrase(
    "^(?:(?:如果|要是|若|如)?还?有的?话?(?=[，就都帮请麻给催提])|查[到出完][来了]?(?:[以之]?后)?|看完|列出来|有几个|然后|顺[便手]|并且?|再|[，就])+"
)
_WANTS_A_LIST = phrase("谁|哪|有没有|[查看列]|名单|[吗没]$|几[个家]")
_IS_NO_ORDER = phrase("[催醒][过了的]|[不别甭]用?要?再?(?:催|提醒)了?$|要不要|[怎咋]么|：")
_OF_ANOTHER_MATTER = phrase("另外|对了|还有.{0,2}事")


def halves(typed: str) -> AskedAndUrged | None:
    if len(typed) > cutting.LONGEST or not MAY_URGE.search(typed) or mood.forwarded(typed):
        return None
    words = clean(typed)
    begins = _ORDER_BEGINS.search(words, cutting.SHORTEST // 2)
    if begins is None:
        return None
    question, order = words[: begins.start()].rstrip("，。； "), words[begins.start() :]
    if MAY_URGE.search(question) or _IS_NO_ORDER.search(order) or _OF_ANOTHER_MATTER.search(order):
        return None
    if not _WANTS_A_LIST.search(question.rstrip("？")):
        return None
    return AskedAndUrged(question, _ONLY_LEADS_TO_IT.sub("", order))
