"""那倒不麻烦; 等收齐了我一块儿录: what somebody says to an answer, and wants nothing done about."""

import re

from bot.language.marking.marks import EVENT, ITEM, LENGTH, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

SHORTEST = 5
_WANTS_SOMETHING = phrase(
    "[帮给替发]我|帮忙|麻烦(?<!不麻烦)|请|你|把|[登记录报签加补查列算](?:一?下|上|个|出)|[登更][记正]|改[成为到]|[撤删导催]|取消|提醒|(?<!等)通知|转告|同意|批准|通过|退回"
    "|不对|不是|(?<![不解记])错|漏|不了|[来到]了，|同[上理]|也一样|[少多没]算|^我[得要]|也要$|这[么样]办|一并|放行|[0-9]"
)
_ASKS = phrase(
    "[吗么不没啵？?]$|谁|多少|多久|(?<![这那好结])几[个次分点号天条]|(?<![没住])[啥哪]|(?<![是没])什么|(?<![不说])怎么|咋|(.)[不没]\\1|是否|有无"
)
_SOUNDS_SPOKEN = phrase("[我咱他她了吧啊呀呗嘛就都也还挺真倒得太蛮很再]")
"""思想汇报 模板 is none."""


def wants_to_know(words: str) -> bool:
    return _ASKS.search(words.removesuffix("给我不")) is not None


def may_be_one(said: Said) -> bool:
    words = said.words.rstrip("。！~ ")
    if len(words) < SHORTEST or _WANTS_SOMETHING.search(words) or _ASKS.search(words):
        return False
    has_particulars = re.search(f"{ITEM}|{TIME}|{EVENT}|{LENGTH}", said.text)
    return (
        not has_particulars and _SOUNDS_SPOKEN.search(words) is not None and not re.match(".{1,6}呢$", words)
    )


_AN_ERRAND = phrase(
    "[你帮替请催捎带让叫喊发报问]|麻烦|劳驾|拜托|这[么样]办|(?<![信已])转|告|(?<!等)通知|提[醒个一]|反映|说(?![的过])|讲|招呼(?<!过招呼)|[一吱]声|知会|联系|找|[跟给和][他她]"
)


def asks_no_errand(said: Said) -> bool:
    """也就一顿饭钱: none of its words has anything passed on."""
    return len(said.words) >= SHORTEST - 1 and not _AN_ERRAND.search(said.words) and "就行" not in said.words
