"""1号我们准备请主持人补签; 3号措施：下发催交通知: what is to be done about a problem is not done now [decision 235]."""

import re
from collections.abc import Callable, Container

from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking import mood
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import ANY_MARK, EVENT, ITEM
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.measures import ITS_FRAME, LABELLED, its_plan

MAY_BE_FRAMED = phrase("[号题条项事个].*(?:措施|计划|方案|打算|准备|拟|想先|安排)")
A_MEASURE = 4
_IS_ANOTHER_STEP = phrase(
    "延[期到]|宽限|异议|申诉|销号|(?<![别不])(?<!不要)提交(?!情况)|撤[回销]|删|[？?]|什么|[啥哪吗]"
)
_IS_A_DAY = phrase(f"(?:{ANY_MARK.pattern}|[^，。]){{0,8}}?(?:{EVENT}|请假|开个?会|出差|自学|休假|志愿)")
"""25号准备开党员大会"""
_SAYS_PROBLEM = phrase("问题|整改|措施")
_THAT_ONE = phrase("问题|整改|措施|那个?事|那条")
_NEVER_MEANT_SO = frozenset(
    {Intent.LEAVE, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.REVOKE, Intent.EXPORT}
)


def as_measures(
    said: Said, usual: Understanding, ours: Container[str], by_words: Callable[[str], str]
) -> Reading | None:
    """Of the one problem that is named before them: by its number, if that is among `ours`, or `by_words`."""
    is_another = usual.asked is None and any(one.intent in _NEVER_MEANT_SO for one in usual.readings)
    if is_another or mood.forwarded(said.words) or mood.supposes(said.words):
        return None
    said = as_items(said)
    numbers, frame = set(numbered(said)), LABELLED.search(said.text) or ITS_FRAME.search(said.text)
    if frame is None or len(numbers) > 1 or (numbers and not re.search(ITEM, said.text[: frame.end()])):
        return None
    head = said.marks.plain(said.text[: frame.end()])
    number, told = numbers.pop() if numbers else by_words(head) * bool(_THAT_ONE.search(head)), its_plan(said)
    note = str(told["note"] or "")
    may_be_a_day = not _SAYS_PROBLEM.search(said.words) and _IS_A_DAY.match(said.text, frame.end())
    if str(number) not in ours or may_be_a_day or len(note) < A_MEASURE or _IS_ANOTHER_STEP.search(note):
        return None
    return reading(Intent.PLAN_ITEM, item={"number": str(number), "guessed": True}, **told)
