"""Which free words of a card a message edits, where they are no notice: its topic, its fault, its note [decision 233]."""

from dataclasses import dataclass

from bot.language.cards.drafting.orders import redrafted
from bot.language.cards.drafting.values import Marked
from bot.language.intents import Intent, Reading, Slots, Values
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.text.secrecy import without_numbers

_CALLED = {
    "topic": "主题(?!党日)|议题|题目|内容",
    "text": "问题|描述|表述|内容",
    "note": "附言|整改情况|理由|措施|备注|提醒的?(?:话|内容)|内容",
    "place": "地点",
}
"""The slots, the likeliest first, and their names."""
_NAMES_IT = {slot: phrase(words) for slot, words in _CALLED.items()}
_BY_ITS_NAME = {
    slot: phrase(f"(?:(?<![^，。 ])|(?<=把))(?:那个|后面)*(?:{words})(?:[里中][面头]?的?|的)?(?=[^，。 ])")
    for slot, words in _CALLED.items()
}
_IS_OF_THE_WORDS = phrase(
    "“|[个俩二的]字|[这那个用]词|句|[那这]一?项|[前后][面边头]?再?[加补添写]|开头|末尾|结尾|接着写|说法|表述|写(?:具体|完整|清楚)|重新?[写填]|括号"
)
_IS_OF_THE_MATTER = phrase("[改换挪]到|不[用必要]?[交报收]了")
"""党员大会改到周五, 材料不用交了: of the thing, and not of the words for it."""
_OF_A_SENTENCE = phrase("[一那这半两]句")
_AWAY = "(?:[去删拿划]掉|删[了除]|不用写)"
_NO_PAUSE = phrase(
    f"(?<=[^，。 给我你请就再也先烦])(?=把[^，。 ]+{_AWAY})|(?<=删了吧|去掉吧|不用写)(?=[^，。 了进上吧啦啊哈])"
)
"""Where a voice has left out the comma before an order, or behind it."""
_ONE_TOO_MANY = phrase(
    "(?:[前后][面边头]|开头|最后|末尾)?多[打写]?[了出]了?一?个?“?([^，。 “”]{1,20}?)”?(?:这?[几两三]?个?字)?[，。 ]*[给请]?(?:[去删拿]掉|删了|$)"
)
_IS_AN_ORDER = phrase(
    "[去删拿划]掉|删[了去除]|多了|[改换][成为]|不要(?:了|$)|[那这]半?句|只留|[加添写]上|[补写]进去|添到|就写|直接写|^应该是|^完整点|[俩个]字"
)


@dataclass(frozen=True, slots=True)
class Edited:
    """The `card` with other words in one `slot`. `is_to_the_letter`: the message quotes words of it, or speaks of its wording."""

    card: Reading
    slot: str
    remarks: list[str]
    is_to_the_letter: bool


def free_words(slots: Slots, slot: str) -> str:
    """The topics of a meeting are one text."""
    more = slots.get("more_topics", ()) if slot == "topic" else ()
    return "；".join(one for one in (slots.get(slot), *more) if isinstance(one, str) and one)


def _with(card: Reading, slot: str, words: str) -> Values:
    if slot != "topic" or card.intent is not Intent.LOG_MEETING:
        return {slot: words}
    first, *more = words.split("；")
    return {slot: first, "more_topics": more}


def has_taken_an_order(before: str, now: str) -> bool:
    """后面多了一个字, 去掉 is said of a topic, and is none."""
    return any(one not in before for one in _IS_AN_ORDER.findall(now))


def edited(card: Reading, message: str, marked: Marked) -> Edited | None:
    if WORDS in card.slots or card.intent in (Intent.AMEND, Intent.REVOKE, Intent.LEAVE):
        return None
    if _IS_OF_THE_MATTER.search(message):
        return None
    slots = [one for one in _CALLED if free_words(card.slots, one)]
    named = [one for one in slots if _NAMES_IT[one].search(message)]
    if card.slots.get("notify") and not named and _OF_A_SENTENCE.search(message):
        named = ["note"]  # a sentence is for those who are told, and no part of the topic
    orders = _ONE_TOO_MANY.sub(r"“\1”去掉", _NO_PAUSE.sub("，", message))
    for slot in named or slots:
        text, is_the_one = free_words(card.slots, slot), slot == (named or slots)[0] and slot != "place"
        found = redrafted(text, _BY_ITS_NAME[slot].sub("", orders), marked, by_values=False, literally=True)
        if found and (found.quotes or is_the_one) and not has_taken_an_order(text, found.text):
            now = Reading(card.intent, {**card.slots, **_with(card, slot, without_numbers(found.text))})
            is_plain = found.quotes or _IS_OF_THE_WORDS.search(message) is not None
            return Edited(now, slot, found.remarks, is_plain)
    return None
