"""地铁上学了25分钟，记一下: a deed that the weights only offer, though the message has its words and its values [decision 216]."""

import re
from collections.abc import Mapping

from bot.language.choice.may_i import asks_leave_to
from bot.language.choice.offering import SAY_YES, STUDIED_HERE, WHICH, for_others
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking import mood
from bot.language.marking.marks import DAY, LENGTH, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_OF_A_REQUEST = ("假|延", ("name", "item"))
_IN_SO_MANY_WORDS: Mapping[Intent, tuple[str, tuple[str, ...]]] = {
    Intent.LOG_STUDY: (
        f"^(?=.*[学看读听刷念啃翻]).*(?:打卡|{STUDIED_HERE.pattern})|(?:^|[，。 又就才只]|{DAY}|{PART})学了{LENGTH}(?:$|[，。 ])",
        ("minutes",),
    ),
    Intent.LEAVE: ("请个?假|补.{0,16}[病事公]假|学习.{0,3}[去来]不了|[去来]不了学习", ("date", "from")),
    Intent.LOG_TALK: ("谈心|交心", ("names",)),
    Intent.EXTEND_ITEM: ("延|宽限", ("until", "days")),
    Intent.APPROVE: _OF_A_REQUEST,
    Intent.REFUSE: _OF_A_REQUEST,
}
"""Its words, and the values of which it needs one."""
_TO_BE_WORKED_OUT = phrase(f"{PERIOD}|{NUMBER}、|那(?:俩|{NUMBER})")
_MAY_NOT_BE = phrase("不[确一]定|说不[准好]|没定|再请|再说")
_NOT_ASKED = ("minutes", "until", "days")
_WORDS = {intent: phrase(words) for intent, (words, _) in _IN_SO_MANY_WORDS.items()}


def spelled_out_deeds(said: Said, read: Understanding) -> tuple[Reading, ...]:
    """All that he would be asked is whether he means them; nothing where that is in earnest doubt."""
    if read.asked is not None and read.asked.text.endswith(SAY_YES) and _hides_something(read.readings):
        return read.readings
    if read.asked is None or said.puts_a_question or asks_leave_to(said):
        return ()
    if for_others(said) or mood.held_back(said.words) or said.has(_MAY_NOT_BE):
        return ()
    offered = [one.readings for one in read.asked.choices if one.readings]
    only_whether = read.asked.text.endswith(SAY_YES)
    deeds = (
        read.readings if only_whether else offered[0] if read.asked.text == WHICH and not offered[1:] else ()
    )
    return deeds if all(_is_spelled_out(said, one) for one in deeds) and _has_no_rivals(said, deeds) else ()


def _hides_something(deeds: tuple[Reading, ...]) -> bool:
    """需要登记谈心谈话吗 does not say with whom, nor 需要撤回请假或登记吗 what: a yes would write it unseen [decision 227]."""
    if all(one.intent is Intent.REVOKE or not one.slots.keys().isdisjoint(_NOT_ASKED) for one in deeds):
        return True
    are_talks = all(one.intent is Intent.LOG_TALK and "names" in one.slots for one in deeds)
    return are_talks and sum(len(one.slots["names"]) for one in deeds) > 1


def _has_no_rivals(said: Said, deeds: tuple[Reading, ...]) -> bool:
    """No more days than deeds, and none to be worked out; a leave names its own."""
    days = len(re.findall(DAY, said.text))
    if any(one.intent is Intent.LEAVE for one in deeds) and not days:
        return False
    return days <= len(deeds) and not said.has(_TO_BE_WORKED_OUT)


def _is_spelled_out(said: Said, deed: Reading) -> bool:
    if deed.intent not in _WORDS or (deed.intent is Intent.LEAVE and "name" in deed.slots):
        return False
    has_its_values = not deed.slots.keys().isdisjoint(_IN_SO_MANY_WORDS[deed.intent][1])
    return has_its_values and any(map(_WORDS[deed.intent].search, (said.words, said.text)))
