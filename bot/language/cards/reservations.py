"""确认，三支部除外; 4号？; 是2号: words with a yes or a choice in them, on which nothing may be written yet [decision 139]."""

from collections.abc import Sequence
from functools import reduce

from bot.language.intents import PEOPLE, SAID, Intent, Reading, Waiting
from bot.language.marking.marks import BRANCH, DAY, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import DO_NOT_TELL, SEND_AT, WORDS

_END = "[吧啊的了。]*$"
_ON_ITS_CARD = {
    Intent.NOTIFY: phrase(
        f"除外{_END}|^发群里|[就只](?:发给?|通知)[这那](?:些|几|{NUMBER})|{DO_NOT_TELL}{NAME}"
    ),
    Intent.LOG_DUES: phrase(f"，还?差{NUMBER}[个位]?人?(?:没交)?{_END}|^是我自?己?交了"),
    Intent.ADD_FINDING: phrase(
        f"，不扣分{_END}|(?:^是|，(?:不过|但是?|可是))(?:他们)?(?:已经?|当场)*(?:整?改好?|补上)了"
    ),
    Intent.PLAN_MEETING: phrase(f"，改成?线上{_END}|^是(?:补登|已经开了|开过了)"),
    Intent.CANCEL_ITEM: phrase("^(?:是|确认)销号"),
    Intent.CANCEL_MEETING: phrase(f"^是我?请假{_END}"),
    Intent.LOG_MEETING: phrase(
        "[，。 ](?:不过|但是?|就是)?(?:人没有?[到来][齐全]|我(?:那会儿?|那天|当时)?(?:没[去来到参]|在开庭|不在))"
    ),
    Intent.APPROVE: phrase(f"{NAME}(?:的假?|那个)先?(?:等[等一下]|放[放一]|缓)"),
    Intent.LEAVE: phrase(f"^是(?:代请|批准|销假){_END}"),
    Intent.SUBMIT_ITEM: phrase(f"^(?:快|基本)(?:改好|好|完成){_END}|^是异议"),
}
_A_FACT_IS_WRONG = phrase(
    f"(?:人数|日[期子]|时[间长]|名[字单]|地点|主题|期限)(?:好像|有点)?(?:不对|[写记]?错了){_END}"
)
_AT_A_TIME = phrase(f"，(?:{DAY}|{PART}|{TIME})+再?[发催]{_END}")
_ONLY_ONE = phrase(f"就(?:{NAME}|{BRANCH}){_END}")
_OF_A_SEVERITY = phrase(f"，(?:按|算)(?:严重|较重)(?:问题)?(?:算|记|处理)?{_END}")
_OTHERWISE_AWAY = {"absent": phrase(f"是请假{_END}"), "leave": phrase(f"是(?:没来|缺席){_END}")}
_ALL_OF_THEM = phrase("(?:对，)?全?都(?:是|提交|(?:整?改)?(?:好|完成)了)。?")
_NAMES_NONE = phrase("(?:整改|问题)+(?:改?好|完成)了。?")


def has_a_reservation(said: Said, waiting: Waiting) -> bool:
    """Of what sounds like a yes to a card."""
    card = waiting.readings[0]
    own = _ON_ITS_CARD.get(card.intent)
    return (own is not None and said.has(own)) or said.has(_A_FACT_IS_WRONG) or _is_not_on_it(said, card)


def _is_not_on_it(said: Said, card: Reading) -> bool:
    slots = card.slots
    match card.intent:
        case Intent.NOTIFY:
            names = slots.get("names", ())
            is_one = _ONLY_ONE.match(said.text) or any(said.words.startswith(f"就{name}") for name in names)
            is_put_off = said.has(_AT_A_TIME) and ("今" not in said.words or said.time() is not None)
            cannot_wait = (
                SEND_AT in slots and WORDS not in slots and said.names_a_day() and "今" not in said.words
            )
            return is_put_off or cannot_wait or (bool(is_one) and len(names) != 1)
        case Intent.LOG_ACTIVITY:
            return said.words.rstrip("。") == "就我" and slots.get(PEOPLE, []) not in (
                [],
                [said.speaker.name],
            )
        case Intent.ADD_FINDING:
            return said.has(_OF_A_SEVERITY) and "severity" not in slots
        case Intent.LOG_MEETING:
            return any(slots.get(part) and words.match(said.words) for part, words in _OTHERWISE_AWAY.items())
        case Intent.SUBMIT_ITEM:
            return bool(_ALL_OF_THEM.fullmatch(said.words) and _NAMES_NONE.fullmatch(slots.get(SAID, "")))
        case _:
            return False


_ARE_REFUSED = phrase(
    "(?:但是?|不过|就是?)?(?:@[、和跟]?)+(?:同志)?(?:的假?|那个)?不(?:同意|批准?|准)[了啊。]*"
)


_A_NO = phrase("^(?!.*(?:下次|下回|以后|今后|再[请不]|跟@说)).*(?:不能?(?:同意|批|准|行)|驳回)")


def goes_against_a_yes(words: str, names: Sequence[str]) -> bool:
    """孙涛不批，其他同意: a no where one of them is named, and not of another time."""
    left = _without(words, names)
    return left != words and _A_NO.match(left) is not None


_FIRST = phrase("先(?:批|同意|通过|销)[^，。了吧]|[^，。]{1,10}(?:发我|给我)看[看下]")


def wants_something_first(words: str) -> bool:
    """好，先批高翔的; 好，6号的材料发我看看"""
    return _FIRST.match(words) is not None


def only_refused(words: str, names: Sequence[str]) -> list[str]:
    """孙涛的不同意: those of them of whom that is said, and nothing else."""
    return [one for one in names if one in words] if _ARE_REFUSED.fullmatch(_without(words, names)) else []


def _without(words: str, names: Sequence[str]) -> str:
    return reduce(lambda left, name: left.replace(name, "@"), names, words)


_DECIDED = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM})
_ASKS_BACK = phrase(
    "^.{1,4}(?:[？?]|的呢[？?]?|是[^，。]+那个吧[？?]?)$|^.{1,6}呢[？?。]?$|^[今明后]天[的吧。]?$"
)
_COUNTS = phrase("[1-9一两三四五六][个条项]吧?。?")
_ONLY_A_DATE = phrase("(?:[0-9]{1,2}[./月][0-9]{1,2}[号日]?|[0-9一二三四五六七八九十]{1,2}月份?)[吧呢。]*")
_MAY_BE_A_DATE = phrase("[1-9]\\.[1-9]吧?")
_AFTER_A_DAY = phrase("(?:元旦|春节|国庆|过年|节)[之以]?后吧?。?")
_NOT_THAT_ONE = phrase("号[都是]?没(?:有|问题|意见|异议)[。]?$")
_NO_REASON = phrase(
    "是[0-9]{1,3}号(?:。?$|，)|是[^，。]{2,6}那个。?$|不是这个。?$|(?:不对，?)+。?$|我?看错了|没有了。?$|没(?:什么|啥)要补"
)
_ANOTHER_THEN_ITS_TERM = phrase("是[0-9]号，.")


def is_no_answer(text: str, waiting: Waiting) -> bool:
    """Asked which problem or whose request, or why: he asks back, counts them, or names another."""
    deed = waiting.readings[0].intent
    if deed is Intent.LEAVE and _AFTER_A_DAY.fullmatch(text):
        return True
    if waiting.choices:
        of_problems = all(one.label[0].isdigit() and "号" in one.label[:5] for one in waiting.choices)
        counts = _COUNTS.fullmatch(text) and not any("个" in one.label for one in waiting.choices)
        is_in_doubt = (
            (deed in _DECIDED and _ASKS_BACK.search(text))
            or (counts and (of_problems or deed in _DECIDED or deed is Intent.LEAVE))
            or (of_problems and (_ONLY_A_DATE.fullmatch(text) or text.endswith("呢")))
        )
        return bool(is_in_doubt or (deed is Intent.OBJECT_ITEM and _NOT_THAT_ONE.search(text)))
    if "item" not in waiting.readings[0].slots:
        return False
    if deed is Intent.EXTEND_ITEM:
        return bool(_ANOTHER_THEN_ITS_TERM.match(text) or _MAY_BE_A_DATE.fullmatch(text))
    return deed in (Intent.OBJECT_ITEM, Intent.RETURN_ITEM) and _NO_REASON.match(text) is not None


_A_PAPER_LACKS = phrase("(?:没有|缺少?|少了?)[^，。吗？]{0,4}(?:签到表|记录|台账|照片)。?")


def tells_what_lacks(words: str) -> bool:
    """没有签到表 asks for no file where a reason was asked for."""
    return _A_PAPER_LACKS.fullmatch(words) is not None
