"""等下, 记不清了, 我问问李娜, 下周三不行: said to our question, and no answer to it, whatever value it names [decision 175]."""

import re

from bot.language.intents import Intent, Waiting
from bot.language.marking.marks import DAY, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WHEN = f"(?:{DAY}|{PERIOD}|{PART}|回头|晚点|待会儿?|等会儿?)"
_ONCE = f"(?:{NUMBER}|一)?下"
_STALLS = phrase(
    f"(?:[嗯哦呃额，]|在开[庭会]，){{0,3}}(?:等{_ONCE}|等等|稍等(?:{_ONCE})?|等我{LENGTH}|我?还?(?:不知道|不清楚|没想好)|我?(?:忘了|记不清了?|想不起来了?)|随便"
    f"|我[先再去]?(?:问问|问{_ONCE}|看看|查查|想想){NAME}?|我[先再]看看(?:{ITEM}|{DAY})|{NAME}知道|{_WHEN}(?:才知道|再?告诉你)|回头说"
    f"|(?:{ITEM}|{DAY})(?:再看看|还没好)|没[到来]齐)[啊呢吧哈。]*"
)
_RULES_IT_OUT = phrase(f"(?:{DAY}|{LENGTH})不[行够][啊呢吧哈。]*")
_ONLY_NODS = phrase("(?:好的?|嗯+|哦|收到)。?")
_IS_A_REASON = phrase(
    "(?!我|.*(?:算了|不用|不退|通过|可以|没问题|[吗谁哪几？]))(?:当[天时]|那天|明明|让他们|[^，]{2,8}(?:还是|仍然?|依然)(?=[坏没不缺旧空])).{2,40}"
)
_WITH_A_REASON = (Intent.RETURN_ITEM, Intent.OBJECT_ITEM)


def stalls(said: Said, waiting: Waiting) -> bool:
    """好的 is neither a reason nor the opposite verdict. Of a leave, 明天不行 does tell the day."""
    is_a_nod = _asks_for_a_reason(waiting) and _ONLY_NODS.fullmatch(said.words)
    rules_it_out = waiting.readings[0].intent is not Intent.LEAVE and _RULES_IT_OUT.fullmatch(said.text)
    return bool(is_a_nod or rules_it_out or _STALLS.fullmatch(said.text))


def is_the_reason(words: str, waiting: Waiting) -> bool:
    """当天主持人请假了 asks for no list of who is on leave."""
    return _asks_for_a_reason(waiting) and _IS_A_REASON.fullmatch(words) is not None


def _asks_for_a_reason(waiting: Waiting) -> bool:
    return waiting.fills == "note" and [one.intent in _WITH_A_REASON for one in waiting.readings] == [True]


def _in_the_end(value: str, behind: str = "") -> re.Pattern[str]:
    before = f"(?:嗯|我看了下|不是{value}|{value}，(?:不对|哦不|说错了))，"
    return phrase(f"(?:{before})?(?:应该)?是?(?P<value>{value}){behind}(?:，谢谢)?。?")


_A_COUNT = _in_the_end("[0-9]{1,3}(?:个人?|人)")
_A_CHOICE = _in_the_end("[0-9]{1,3}号?")
_A_MOMENT = _in_the_end(f"{DAY}{PART}?{TIME}?", "(?:提醒我)?")
MAY_BE_ROUNDABOUT = phrase(
    "^(?=.{2,40}$).*(?:[0-9][个人号]*(?:，谢谢|。)?$|提醒我|不对|哦不|当[天时]|那天|明明)"
)


def bare_answer(said: Said, waiting: Waiting) -> str:
    """不是2，是3; 明天8点，不对，明天9点: what was asked for, and no more. Empty where it is anything else."""
    first = waiting.readings[0]
    if first.intent is Intent.LOG_MEETING and "实到几人" in waiting.question:
        found = _A_COUNT.fullmatch(said.source)
        return f"实到{found['value']}" if found and {"due", "present"}.isdisjoint(first.slots) else ""
    if first.slots.get("what") == "remind_me":
        found = _A_MOMENT.fullmatch(said.text)
    else:
        found = _A_CHOICE.fullmatch(said.source) if waiting.choices and "哪一条" in waiting.question else None
    return said.marks.plain(found["value"]) if found else ""
