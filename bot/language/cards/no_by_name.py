"""请取消这项更正; 此项问题作废: a no that names what the card before him is, and says nothing else [decision 251]."""

from bot.language.cards.shown import Shown
from bot.language.intents import Intent
from bot.language.phrase import phrase

_THIS = "(?:[这此本][一]?[项条次个]|该[项条次]?|上述)(?P<noun>[一-鿿]{2,4}?)"
_AWAY = "(?:取消|撤[销回]|作废)掉?"
_PLEASE, _END = "(?:请|麻烦|烦请|[帮给]我)*", "[吧了]?(?:，(?:予以取消|谢谢))?[。！]?"
_WAYS = tuple(
    phrase(f"{_PLEASE}{one}{_END}")
    for one in (f"(?:{_AWAY}|不[要用]办理){_THIS}", f"[将把]?{_THIS}(?:予以)?(?:{_AWAY}|不予办理)")
)
MAY_BE_ONE = phrase("取消|撤[销回]|作废|办理|动")
_LEAVE_IT = phrase(
    "(?:不对|不是|错了|算了|[，。！ ])*(?:[这那][条个]|原来的|记录|(?P<name>[一-鿿]{1,5}[会日课习]))?(?:你|先)?(?:别|不要|不用|不能)动[它啊了]*[。！]*"
)
"""小组会别动, to a card that would change it."""
_THIS_NOTICE = phrase(f"{_PLEASE}取消这[个条]通知{_END}")
"""Also of a reminder, and after another answer."""
_ANY_CARD = ("操作", "卡片")
_OF_A_CHANGE = ("更正", "修改", "改期", "更改")
"""Where the card changes a meeting, its other names are of the meeting itself."""
_UNDOES = frozenset({Intent.CANCEL_MEETING, Intent.REVOKE, Intent.CANCEL_ITEM})


def is_one(words: str, card: Shown) -> bool:
    """To a card that takes something back, the same words are a yes."""
    if _THIS_NOTICE.fullmatch(words) and all(one.intent is Intent.NOTIFY for one in card.readings):
        return not any(one.slots.get("what") == "forget_reminder" for one in card.readings)
    if not card.is_in_sight:
        return False
    if leave_it := _LEAVE_IT.fullmatch(words):
        is_a_change = all(one.intent in (Intent.AMEND, Intent.MOVE_MEETING) for one in card.readings)
        return (
            is_a_change
            and len(card.lines) == 1
            and (leave_it["name"] or "") in card.lines[0].partition("：")[0]
        )
    found = next(filter(None, (way.fullmatch(words) for way in _WAYS)), None)
    (first, *others), noun = card.readings, found["noun"] if found else ""
    if not noun or others or first.intent in _UNDOES or first.slots.get("what") == "forget_reminder":
        return False
    if first.intent in (Intent.AMEND, Intent.MOVE_MEETING):
        return noun in (*_ANY_CARD, *_OF_A_CHANGE)
    name = noun.removesuffix("登记")
    return noun in _ANY_CARD or name in card.lines[0].partition("：")[0] or bool(card.rows_called(name))
