"""15号也开了支委会; 七支部的问题是…: the next matter of the card's own kind takes nothing from the card [decision 80]."""

import re

from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.marks import DAY, ITEM, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_PUTS_IT_RIGHT = phrase(
    "不对|不是|错|改[成为到]|换[成到]|应该|其实|[漏落]了|加上|补充|一样|同上|也有|也是|再加|^还有(?!一[个条]问题)|^是|一共|说反|^确认|[提推]前点|[早晚]点"
)
_ONE_MORE = phrase("[也又][要再]?[开上搞办](?![庭展始班])|还[开上搞]了")
_ANOTHER_FAULT = phrase("^(?:还有|另外?|下)一[个条]|支部(?:的|存在的|，)问题[是：]")
_ONE_MORE_REMINDER = phrase("^(?:再|另外，?)提醒我")
_ALSO_THEN = phrase(
    f"(?:{DAY}|{TIME}|{PERIOD}|{ITEM})[^，。]{{0,3}}(?:[也又]|再(?=[来加定设催叫喊]|提醒|开.[个次场]))|^(?:再[加来定设]|另外?[，加]?)[一个条次]*(?:{DAY}|{TIME}|{PERIOD})"
)
_IS_A_CHANGE = phrase("不|没|错|[改换挪推调]|提前|应该|其实|也[行成好可]|开庭|出差|有事|再(?:开|上|搞)吧?$")


def says_one_more(said: Said) -> bool:
    """周四也要; 5点再催我一回. 周四也行 only offers another day."""
    is_one_time = len(re.findall(DAY, said.text)) < 2
    return is_one_time and said.has(_ALSO_THEN) and not said.asks and not _IS_A_CHANGE.search(said.words)


def is_the_next_one(said: Said, alone: Understanding, card: Reading) -> bool:
    """`alone`: what the words would be if nothing waited."""
    if len(alone.readings) != 1 or said.asks or _PUTS_IT_RIGHT.search(said.words):
        return False
    told, shown = alone.readings[0].slots, card.slots
    if alone.readings[0].intent is not card.intent:
        return False

    def differs(slot: str) -> bool:
        return slot in told and slot in shown and told[slot] != shown[slot]

    on_another_day = said.names_a_day() and differs("date")
    match card.intent:
        case Intent.ADD_FINDING:
            is_of_the_same = "支部" in said.words and not differs("branch")
            return differs("text") and not is_of_the_same and _ANOTHER_FAULT.search(said.words) is not None
        case Intent.LOG_MEETING | Intent.PLAN_MEETING:
            is_one_more = _ONE_MORE.search(said.words) is not None
            return (is_one_more and on_another_day) or (differs("group") and (is_one_more or on_another_day))
        case Intent.LOG_ACTIVITY:
            are_others = differs("names") and set(told["names"]).isdisjoint(shown["names"])
            return are_others and (on_another_day or differs("minutes"))
        case _:
            return (
                told.get("what") == "remind_me"
                and differs("note")
                and bool(_ONE_MORE_REMINDER.match(said.words))
            )
