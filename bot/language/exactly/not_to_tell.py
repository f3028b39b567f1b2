"""这事不用告诉书记; 我自己跟他讲，别转告了: what is not to be passed on is no word for anybody [decision 180]."""

from bot.language.intents import Intent, Reading
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

NOT_TOLD = "not told"
_WHOM = f"(?:{NAME}(?:[、和]?{NAME})*(?:同志)?|[他她]们?)"
_TELLS = f"(?:告诉|转告|转给|惊动){_WHOM}?|[跟和给向]{_WHOM}[说讲提]|带话"
_NOT_TO = phrase(
    f"(?<![要用需])(?:不用|不要|不必|不需要|用不着|[别甭莫]|先不|没让你)(?:再|去|[帮替]我)*(?:{_TELLS})(?=[了啦啊哈呀吧哦]*(?:$|[，。！ ]))"
    f"|^(?:那个?|刚才)?给{_WHOM}的(?:那[句个条]话?|话)先?(?:不[用要]|别)发了?[吧。]*$"
    "|(?:^|[，。 ])转告(?:啥|什么)[啊呀]?(?=$|[，。！ ])"
)
_ANOTHER_ORDER = phrase(
    f"{_TELLS}|通知|提醒|[让叫请]{NAME}|[跟和对给][^，。 ]{{1,5}}[说讲]|[改换][成为]|发给|只[发给]|："
)
_A_YES = phrase("确认|发|[对是好行]|可以")
_HIMSELF = phrase(f"我(?:自己|当面|直接|回头|来|去)+(?:{_TELLS})")


def wants_nobody_told(said: Said) -> bool:
    """Not 告诉李娜这事别跟书记说, where that is what she is to hear."""
    rest, denials = _NOT_TO.subn("，", said.text)
    return bool(denials) and not said.asks and not _ANOTHER_ORDER.search(_HIMSELF.sub("", rest))


def calls_it_off(said: Said, card: Reading) -> bool:
    """Of a card with words for somebody; where he names other people than it does, it is still for somebody."""
    if card.intent is not Intent.NOTIFY or WORDS not in card.slots or not wants_nobody_told(said):
        return False
    if _A_YES.match(said.words):
        return False  # 确认，不用告诉他们: it is of others
    named, is_for = {one.name for one in said.known()}, set(card.slots.get("names", ()))
    return bool(is_for) and (said.first(NAME) is None or named == is_for)
