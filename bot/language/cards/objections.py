"""这都第二回了，得按严重算; 叫他们22号就报过来: where the point of an objection to a card may lie [decision 221]."""

from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MOST_CLAUSES = 4
_CLAUSE = phrase("[^，。；！~ ]+")
_NAMES_A_TOPIC = phrase("[主议]题|题目|内容|讨论|研究|[讲学]的")
_A_TIME = phrase(f"{DAY}|{TIME}|{LENGTH}")
_ONLY_WHEN = phrase(
    f"{_A_TIME.pattern}|{PART}|{EVENT}|不是|其实|应该|实际|时间|日[期子]|时长|期限|开始|提前|推迟|一共|[改换][成为到]?|[之以]?前|改完|给他们|就[行好]"
    "|[给限是就才在到从早晚开上干学搞做谈去的了吧啊哈呀，。 ]"
)
_WHEN = phrase(f"(?:{DAY}|{PART}|{TIME})+")
_IS_NOT_THEN = phrase(
    f"(?<!要)不|[没别庭忙每也？吗]|出差|有事|休|请假|再[说发定]|通知|[开办]完|{EVENT}|{NAME}"
)
"""He cannot then, or it is the time of something else."""
_AS_WELL = phrase("也|一[起并块]")
_TO_CALL_HIM = phrase(
    "(?:叫|喊|提醒)我(?:一[下声])?(?:更?(?:保险|稳妥|合适)|[好得]了|就[行好]|[吧啊哈呀。])*$"
)


def clauses(words: str) -> list[str]:
    """None of many, or of a question."""
    found = _CLAUSE.findall(words)
    return found if len(found) <= MOST_CLAUSES and "？" not in words else []


def its_time(clause: Said) -> str:
    """As a change of the card; empty where it names none, or several."""
    times = [one for one in _WHEN.findall(clause.text) if _A_TIME.search(one)]
    return f"改成{clause.marks.plain(times[0])}" if len(times) == 1 and not clause.has(_IS_NOT_THEN) else ""


def adds(clause: str) -> bool:
    """11月的也一起: not in the place of the other."""
    return _AS_WELL.search(clause) is not None


def names_only_when(said: Said) -> bool:
    """三点叫我更保险: and nothing to be reminded of."""
    return said.has(_TO_CALL_HIM)


def is_only_a_time(said: Said) -> bool:
    """是周日, 三个小时; and not 周四我出差, 累了一天."""
    return said.has(_A_TIME) and not _ONLY_WHEN.sub("", said.text)


def names_a_topic(words: str) -> bool:
    return _NAMES_A_TOPIC.search(words) is not None
