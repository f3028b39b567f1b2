"""有照片吗; 2号李强贴出去了: words that the list of problems makes plain [decision 79]."""

from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.numbers import CHINESE
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WHETHER_THERE_IS_PROOF = phrase(
    "(?:那|他们|[，。 ])*(?:(?:有没有|[有传发带附])了?(?:照片|图片?|附件|佐证|材料)+(?:没有?|吗|不)?|(?:照片|图片?|附件|佐证|材料)+(?:呢|[有传发交]了?(?:没有?|吗)|在哪[里儿]?))[啊呀？。]*"
)
_HAS_BEEN_DONE = phrase("(?:出[去来]|上[去墙]?|[好完齐掉]|更新|公示|补签)[了啦][。！]?$")
_IS_TO_BE_DONE = phrase("负责|牵头|责任人|措施|交给|安排|[让叫派]|计划|准备|打算|就|快|要|会|等|没|不|给")
_THOSE_TO_VERIFY = phrase("待验收[^。]*(?:谁|哪位)[^，。]{0,3}(?:验|负责)")


def asks_whether_there_is_proof(words: str) -> bool:
    return _WHETHER_THERE_IS_PROOF.fullmatch(words) is not None


_ITS_NUMBER = phrase(f"^第?[0-9{CHINESE}]{{1,3}}[号条](?:问题|整改)?的?[，。： ]?")


def what_has_been_done(said: Said) -> str:
    """Of words that name a person and a day, and so resemble a plan; empty where anything is still to come."""
    is_over = said.first(DAY) is None or (said.glance(Tense.FUTURE) or said.today) <= said.today
    is_done = is_over and _HAS_BEEN_DONE.search(said.words) and not _IS_TO_BE_DONE.search(said.words)
    return _ITS_NUMBER.sub("", said.words).rstrip("。！") if is_done and not said.asks else ""


def asks_who_verifies_them(words: str) -> bool:
    return _THOSE_TO_VERIFY.search(words) is not None
