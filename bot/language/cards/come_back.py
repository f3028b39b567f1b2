"""算就好，登记吧; 分数先不管，党费那条给我存了: he has asked something, and comes back to his card [decision 272].

The order is his last word and holds only what the card does. What he says before it is of the answer.
"""

import re

from bot.language.cards.new_values import new_time
from bot.language.cards.shown import Shown
from bot.language.intents import Intent
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 60
MAY_COME_BACK = phrase("[登记存交报定发转设录入排建添办撤删]|取消|那[个条](?:提醒|通知)")
_CLAUSE = phrase("[^，。；！~… ]+")
_ON = "(?:[上下进出过][去来]?|起来?|掉|好)?"
_TO_RECORD = (
    f"(?:登记|[补记]录|录入|保存|存档|提交|上报|入[账帐档库]|落上?账|[登记存录报]|[添递交落整](?=上)){_ON}"
)
_TO_SET = f"(?:安排|[定设排建]|开(?=起)){_ON}"
_TO_SEND = f"(?:群发|印发|发送|转告|[发转]){_ON}"
_TO_ISSUE = f"(?:下[达发]|立(?=上)){_ON}|{_TO_RECORD}"
_AS_IT_IS = "照此办理|(?<=[的样个么])[来办整]|(?<=那[个条]提醒|那[个条]通知)(?:可以|没问题)"
_ORDERS = {
    kind: phrase(f"(?:{verb}|{_AS_IT_IS})(?![过不得]|了[吗没]|.?.?[错漏])")
    for kind, verb in {"record": _TO_RECORD, "set": _TO_SET, "send": _TO_SEND, "issue": _TO_ISSUE}.items()
}
_KINDS = {
    Intent.LOG_MEETING: "record", Intent.LOG_ACTIVITY: "record", Intent.LOG_DUES: "record", Intent.LOG_TALK: "record",
    Intent.PLAN_MEETING: "set", Intent.NOTIFY: "send", Intent.ADD_FINDING: "issue",
}  # fmt: skip
_POINTS_AT_IT = phrase(
    "刚[才刚]?(?:[说写填]的)?|[头先]前儿?|[前上][面头]|之前|原(?![来本])[样文]?|卡片上?|[这那]一?[条次回个]|这事|[照按](?:[这那][样个么]子?|[你您]|现在|此)?|(?<![就那])[这那][样么]子?"
)
_SAYS_IT_IS_RIGHT = phrase("属实|无误|没错|没差|没毛病|没问题|准确|认可|核过|一分不差|一致|不用动|不[变动易]")
_MANNER = phrase(
    "麻烦|赶紧|直接|现在|可以|还是|反正|同意|就行|[好即]可?[了啦]?|内容|表述|写的|说的|[给帮替][我俺]?|大家|[这那][样么]子?|[那就先快请你您把我也仍都的了吧呀啊哈嘛呗啦噻一即]|文字|文稿|还"
)
_IS_THANKS = phrase("谢谢[你您侬]?|辛苦[你您]?了?|麻烦了|齐活|不动|没差|没问题")
_LEAVES_THE_ANSWER = phrase("再[说弄议看]|回头|不管|另说|知道了|容后|以后|下周|归.{2,3}定")
_MAY_CHANGE_IT = phrase(
    "(?<!整)改|[换漏删撤但]|加[上个一](?!刚)|去掉|取消|作废|算了|没说|[甭莫]|不[对过是]|错了|除了|其实|等[等一我会]|先[不别](?!管)|[如要][果是]|的话|[吗么？]|[别不][用要]?[发记登报]|还[没差]|(?<!不)[少多][了一两]|顺便|另外"
)
_IS_NO_ORDER_TO_US = phrase(
    "(?<![给帮替])我(?!同意|那)|[给帮替]我[吧啊哈]?$|^(?!.*(?:把|[给帮替]我|可以|就行|好了)).*了$"
)
"""我发吧, 发给我, 记上了"""
_A_VALUE = phrase(f"{NAME}|{DAY}|{TIME}|{LENGTH}|{BRANCH}|{ITEM}|{EVENT}|{PERIOD}")


def agrees(said: Said, card: Shown, *, after_a_rule: bool) -> bool:
    """`after_a_rule`: the answer has shown nothing that could be recorded or sent, so he need not point at the card."""
    kind = _kind(card)
    *before, last = [one for one in _CLAUSE.findall(said.text) if not _IS_THANKS.fullmatch(one)] or [""]
    if (
        kind is None
        or len(said.words) > LONGEST
        or said.has(_MAY_CHANGE_IT)
        or not _ORDERS[kind].search(last)
        or _IS_NO_ORDER_TO_US.search(last)
    ):
        return False
    of_it = [one for one in before if not _LEAVES_THE_ANSWER.search(one)]
    if not all(
        _is_on_it(said.part(value), card) for one in (*of_it, last) for value in _A_VALUE.findall(one)
    ):
        return False
    noun = re.compile(f"{card.called(0).noun}|收齐")
    rest = _ORDERS[kind].sub(
        "", noun.sub("", re.sub(f"{NUMBER}(?=[条项])|{PART}", "", _A_VALUE.sub("", last)))
    )
    rest = _MANNER.sub("", _POINTS_AT_IT.sub("", rest.replace("给他", "") if _is_to_one(card) else rest))
    names_it = any(
        one.search(each) for each in (*of_it[-1:], last) for one in (noun, _A_VALUE, _SAYS_IT_IS_RIGHT)
    )
    is_meant = after_a_rule or names_it or any(map(_POINTS_AT_IT.search, (*of_it[-1:], last)))
    return is_meant and not rest


_DROPS_A_REMINDER = phrase(
    "(?:^|[，。 ])(?:那|把|刚才的?|[这那][个条])*提醒(?:就|也)?(?:取消|[删撤][掉除去]?|不[用要]了)(?:吧|了|好了)?(?:$|[，。 ])"
)


def leaves_the_answer(said: Said) -> bool:
    """分数先不管 is no no."""
    return said.has(_LEAVES_THE_ANSWER)


def drops_it(said: Said, card: Shown) -> bool:
    """Of a reminder that is not set yet."""
    return _kind(card) == "set" and card.readings[0].intent is Intent.NOTIFY and said.has(_DROPS_A_REMINDER)


_AS_HE_THOUGHT = phrase("我(?:印象|记得|想的|掌握|了解|知道|也是?[这觉]|就说|猜)|[跟和与]我|果然|原来")


def is_of_the_answer(words: str) -> bool:
    """没错，跟我掌握的一致"""
    return _AS_HE_THOUGHT.search(words) is not None


def _kind(card: Shown) -> str | None:
    (first, *others) = card.readings
    return None if others else "set" if first.slots.get("what") == "remind_me" else _KINDS.get(first.intent)


def _is_to_one(card: Shown) -> bool:
    return len(card.readings[0].slots.get("names", ())) == 1


def _is_on_it(value: Said, card: Shown) -> bool:
    slots = card.readings[0].slots
    if (length := value.length()) is not None:
        return length.minutes == slots.get("minutes")
    if value.time() is not None:
        return "time" in slots and new_time(value, slots) == slots["time"]
    return value.words in card.lines[0] or bool(card.rows_with(value))
