"""元旦那天不用来了吧; 还没去呢: words that deny something, and what they are to a card [decision 222]."""

from bot.language.intents import Intent, Waiting
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_MUST_HE = phrase("[^，。]{1,8}不[用必](?P<what>来|去|学|参加|写|交|补|签到|请假|带)了?(?:是?吧|吗)[？。]?")
_KEEPS_IT = phrase(
    "(?:先?(?:别|不要|不用|不是)(?:取消|删掉?)|我没说取消|先留着|不用[写记](?:主[讲持]人?|记录人|地点|.{2,3}(?:请假|缺席)))[啊呀了。！]*"
)
_TAKE_BACK = frozenset({Intent.REVOKE, Intent.CANCEL_MEETING, Intent.CANCEL_ITEM, Intent.AMEND, Intent.OTHER})
_NEW_MATTERS = (None, "event", "remind_me")
_NOT_YET = phrase(
    "(?:^|[，。！ ])(?:我|我们|是|都)?还没有?(?:去|做|干|谈|学|补|搞)过?[呢啊呀]?(?=[，。！ ]|$)"
)


def asks_whether_he_must(said: Said, card: Waiting) -> bool:
    """Of something that is not on the card; it is no no to it."""
    found = _MUST_HE.fullmatch(said.words)
    may_be_of_it = {Intent.LEAVE, Intent.MAKE_UP, Intent.CHECK_IN, Intent.CANCEL_MEETING}
    return found is not None and may_be_of_it.isdisjoint(one.intent for one in card.readings)


def keeps_it(said: Said, card: Waiting) -> bool:
    """先别取消; 不用写主讲. To a card that takes something back, the first is the no."""
    takes_back = any(
        one.intent in _TAKE_BACK or one.slots.get("what") not in _NEW_MATTERS for one in card.readings
    )
    return not takes_back and _KEEPS_IT.fullmatch(said.words) is not None


def has_not_done_it_yet(said: Said) -> bool:
    return _NOT_YET.search(said.words) is not None and not said.puts_a_question
