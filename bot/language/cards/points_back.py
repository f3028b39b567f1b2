"""确认; 刚才那个发吧; 支委会就这样: words that say which matter they agree to [decision 148]."""

from bot.language.intents import Intent, Waiting
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_BACK = phrase(
    "确认|确定|刚[才那]|方才|[前上]述|那个会|[这那][个条](?:提醒|通知)|那就?发吧?。?$|前面|之前|上面|上一?条|卡片"
)
_OF_ANY_CARD = phrase("通知|提醒|取消|作废|登记|转告|更[改正]|预告|撤[销回]|同志|问题")
_THIS_ONE = phrase("这[个条](?!提醒|通知)|也")
_ITS_VERB = {
    Intent.MOVE_MEETING: phrase("改期?吧"),
    Intent.NOTIFY: phrase("(?:通知|提醒|那个)[^，。]{0,4}发"),
}


def points_back(said: Said, waiting: Waiting, title: str) -> bool:
    """`title`: what the card is called."""
    verb = _ITS_VERB.get(waiting.readings[0].intent)
    if verb is not None and verb.search(said.words):
        return True
    if "item" in waiting.readings[0].slots and _THIS_ONE.search(said.words):
        return False  # 就是这个，确认: of the problem that he has looked at since
    names_its_meeting = any(said.event_code() == one.slots.get("event", "") for one in waiting.readings)
    return bool(_BACK.search(said.words)) or names_its_meeting or _names_its_matter(said.words, title)


def _names_its_matter(words: str, title: str) -> bool:
    its_own = _OF_ANY_CARD.sub("，", title)
    pairs = (its_own[at : at + 2] for at in range(len(its_own) - 1))
    return any(one in words for one in pairs if "，" not in one)


_WHAT_IT_IS = phrase(
    "那?([0-9]{1,3})号(?:问题)?(?:是|写的是?|说的是?)?(?:什么|啥|哪一?[个条])(?:问题|内容|情况|来着)?[啊呀？]*"
)


def only_asked_about(words: str) -> int | None:
    found = _WHAT_IT_IS.fullmatch(words)
    return int(found[1]) if found else None
