"""Short words that are said to a card, and only there make sense: 把“回答你的”去掉, 就3号."""

import re

from bot.language.intents import Reading, Waiting
from bot.language.phrase import phrase

_Q = "[“”‘’'「」『』]*"
_STRIKE = phrase(
    f"(?:不对|嗯|好|那)?[，。 ]*(?:把|将)?(?:(?:问题|主题|内容|描述|备注)(?:[里中后][面头]?的?))?(?:[前后]面的?|开头的?|最后的?)?{_Q}(?P<words>.{{1,40}}?){_Q}(?:[这那]?[几两三四五六]?个?字|这句话?)?"
    "(?:去掉|去了|删掉|删了|拿掉|划掉|不要写?)(?:吧|了|就行)?[。！ ]*"
)
_IN_WORDS = ("text", "topic", "note", "place")
_ONLY_A_NUMBER = phrase("(?:就|是|对|嗯|说的是|[，。 ])*(?:第)?(\\d{1,4})[号条](?:吧|的|那[条个])?[。！ ]*")


def only_a_number(text: str) -> str | None:
    """Of a problem."""
    number = _ONLY_A_NUMBER.fullmatch(text)
    return number[1] if number else None


def struck_out(text: str, waits: Waiting) -> tuple[Reading, ...]:
    """把“回答你的”去掉: the card without these words; nothing where they do not stand on it."""
    found = _STRIKE.fullmatch(text)
    if found is None or len(waits.readings) != 1:
        return ()
    (reading,), words = waits.readings, found["words"].strip()
    changed = {
        name: re.sub("^[，。、 ]+|[，。、 ]+$", "", value.replace(words, ""))
        for name in _IN_WORDS
        if isinstance(value := reading.slots.get(name), str) and words in value
    }
    return (Reading(reading.intent, {**reading.slots, **changed}),) if any(changed.values()) else ()
