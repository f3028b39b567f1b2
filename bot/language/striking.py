"""Short words that are said to a card, and only there make sense: 把“回答你的”去掉, 就3号."""

import re

from bot.language.intents import Reading, Waiting
from bot.language.phrase import phrase
from bot.language.secrecy import without_numbers

_Q = "[“”‘’'「」『』]*"
_STRIKE = phrase(
    f"(?:不对|嗯|好|那)?[，。 ]*(?:把|将)?(?:(?:问题|主题|内容|描述|备注)(?:[里中后][面头]?的?))?(?:[前后]面的?|开头的?|最后的?)?{_Q}(?P<words>.{{1,40}}?){_Q}(?:[这那]?[几两三四五六]?个?字|这句话?)?"
    "(?:去掉|去了|删掉|删了|拿掉|划掉|不要写?)(?:吧|了|就行)?[。！ ]*"
)
_STRIKE_THESE = phrase(
    "(?:地点|主题|题目|内容|问题)?[里中]?(?:去掉|删掉|删去|删除)[“「](?P<words>[^”」]{1,40})[”」](?:[这那]?.?个?字)?[。！ ]*"
)
_CALLED = {
    "地点": ("place",), "主题": ("topic",), "题目": ("topic",), "内容": ("words", "text", "topic", "note"),
}  # fmt: skip
_QUOTED = phrase(
    f"(?P<what>{'|'.join(_CALLED)})(?:(?:不全|不对|有误|错了)[，,])?"
    "(?:(?P<more>后[面头]再?[加补]上?)|只?(?:保留|留|要|写)|应该?[为是]|改[为成])[：:]?[“「](?P<words>[^”」]{1,60})[”」](?:就行|即可)?[。！ ]*"
)
_BEHIND_A_COLON = phrase("[^：:]{0,12}(?P<what>内容)(?P<more>)[改换][成为][：:] *(?P<words>.{4,300})")
_IN_WORDS = ("text", "topic", "note", "place")
_ONLY_A_NUMBER = phrase("(?:就|是|对|嗯|说的是|[，。 ])*(?:第)?(\\d{1,4})[号条](?:吧|的|那[条个])?[。！ ]*")


def only_a_number(text: str) -> str | None:
    """Of a problem."""
    number = _ONLY_A_NUMBER.fullmatch(text)
    return number[1] if number else None


def struck_out(text: str, waits: Waiting) -> tuple[Reading, ...]:
    """把“回答你的”去掉: the card without these words; nothing where they do not stand on it."""
    found = _STRIKE.fullmatch(text) or _STRIKE_THESE.fullmatch(text)
    changed = tuple(_without(one, found["words"].strip()) for one in waits.readings) if found else ()
    return changed if changed != waits.readings else ()


def quoted_anew(text: str, waits: Waiting) -> tuple[Reading, ...]:
    """内容只保留“准备课件”, 主题后面加上“第六章”: what stands in quotation marks is taken as it is."""
    found = _QUOTED.fullmatch(text.strip()) or _BEHIND_A_COLON.fullmatch(text.strip())
    if found is None or waits.question or (len(waits.readings) > 1 and found["what"] != "地点"):
        return ()  # of several matters only the place is that of all
    changed = []
    for one in waits.readings:
        slot = next((name for name in _CALLED[found["what"]] if name in one.slots), "")
        words = f"{one.slots.get(slot, '') if found['more'] else ''}{found['words']}"
        changed.append(Reading(one.intent, {**one.slots, slot: without_numbers(words)}) if slot else one)
    return tuple(changed) if tuple(changed) != waits.readings else ()


def _without(reading: Reading, words: str) -> Reading:
    changed = {
        name: re.sub("^[，。、 ]+|[，。、 ]+$", "", value.replace(words, ""))
        for name in _IN_WORDS
        if isinstance(value := reading.slots.get(name), str) and words in value
    }
    return Reading(reading.intent, {**reading.slots, **changed}) if any(changed.values()) else reading
