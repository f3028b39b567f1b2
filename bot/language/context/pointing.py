"""Which of the things just shown is pointed at: 第一条, 最后一条, 倒数第二条, 这条, 上面那个."""

import re

from bot.language.marking.items import LAST_OF_A_MONTH, NO_PLACE
from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

_N = rf"(?P<nth>\d{{1,2}}|[{CHINESE}]{{1,3}})"
_ONE = "(?:条|项|个(?!月|人|组|支部|星期|礼拜|小时|同志))(?:问题|整改)?"
_FROM_THE_END = phrase(rf"倒数第{_N}{_ONE}|(?:最后|最末|最下面|末尾)(?:的)?(?:那|这)?一?{_ONE}")
_PLACED = phrase(rf"(?:第|头(?=一)){_N}(?:条|项|个)(?:问题|整改)?")
_THAT = phrase(f"(?:[这那]一?|(?:上面|刚才|前面)(?:的)?[这那]?一?){_ONE}")
_ONLY = phrase(
    r"(?:那么?|再|看|查一?下?|说说|[，。 ])*"
    f"(?:{'|'.join(one.pattern.replace('?P<nth>', '?:') for one in (_FROM_THE_END, _PLACED, _THAT))})"
    r"(?:的|呢|详情|内容|怎么样|咋样|什么情况|是什么|是啥|看看|(?:详细|具体)?说(?:说|一?下)|[？?。！，~ ])*"
)
SHORT = 16


def place(text: str) -> int | None:
    """Where in the list, counted as Python does: 第一条 is 0, 最后一条 -1."""
    found = _FROM_THE_END.search(text)
    if found is not None:
        return -small(found["nth"]) if found["nth"] else -1
    found = _PLACED.search(text)
    return small(found["nth"]) - 1 if found is not None and small(found["nth"]) else None


def by_number(text: str, digits: str, spoken: str) -> bool:
    """3号, 三号, 编号3"""
    return re.search(rf"(?<!\d)(?:{digits}|{spoken})\s*号|编号\D?{digits}(?!\d)", text) is not None


def points(text: str) -> bool:
    """这条, 那个问题, 上面那个: what was spoken of."""
    return _THAT.search(text) is not None


def only_points(text: str) -> bool:
    """Nothing else is said: it is to be shown."""
    return len(text) <= SHORT and _ONLY.fullmatch(text) is not None


_ONLY_A_NUMBER = phrase("(?:就|是|对|嗯|说的是|[，。 ])*(?:第)?(\\d{1,4})[号条](?:吧|的|那[条个])?[。！ ]*")


def only_a_number(text: str) -> str | None:
    """Of a problem."""
    number = _ONLY_A_NUMBER.fullmatch(text)
    return number[1] if number else None


_MAY_BE_ONE = phrase(
    rf"(?<![\d月.到至{CHINESE}])(?<!不是)(?P<nth>\d{{1,3}}|[{CHINESE}]{{1,3}})号{NO_PLACE}(?![之以]?[前后]|那天|[上中下]午|晚上|才|就|再)"
)


def may_be_problems(text: str) -> list[str]:
    """The numbers of 4号, 三号, where nothing beside them makes days of them."""
    return list(dict.fromkeys(str(small(one)) for one in _MAY_BE_ONE.findall(text)))


def as_problems(text: str) -> str:
    return _MAY_BE_ONE.sub(r"\g<0>问题", text)


_DENIED = phrase(
    rf"(?:(?<=不是)|(?<=不是第))(\d{{1,3}}|[{CHINESE}]{{1,3}})[号条]|(\d{{1,3}}|[{CHINESE}]{{1,3}})号的?先?(?:不[要用]?动|别动|留[着给])"
)


def denied(text: str) -> set[str]:
    return {str(small(one or other)) for one, other in _DENIED.findall(text)}


_BARE = phrase(r"(?<![\d.])\d{1,2}(?![\d.月日号点个天次分支党])")


def bare_numbers(text: str) -> list[str]:
    return _BARE.findall(text)


_STAYS = phrase(
    f"不是第?(?:\\d+|[{CHINESE}]+)号|(?:\\d+|[{CHINESE}]+)号的?(?:不[动撤变用]|别[动撤]|留着|没错)"
)
_OF_THE_PROBLEM = phrase("问题|作废|不用改|异议")


def to_take_back(text: str) -> list[str]:
    """Those whose step is to go; 撤销2号问题 is of the problem itself."""
    return [] if _OF_THE_PROBLEM.search(text) else may_be_problems(_STAYS.sub("", text))


_AND_THAT_ONE = phrase(r"那?(\d{1,4})号呢[？?。]*")


def and_that_one(text: str) -> str | None:
    number = _AND_THAT_ONE.fullmatch(text)
    return number[1] if number else None


_A_NUMBER = phrase(rf"(?<![\d月.{CHINESE}])(?P<nth>\d{{1,3}}|[{CHINESE}]{{1,3}})号{NO_PLACE}")
_CLAUSE = phrase("[^，。；！？\n ]*")
_NOT_THAT_ONE = phrase(rf"不是第?(?:\d{{1,3}}|[{CHINESE}]{{1,3}})号[^，。；]*[，。；]")
_NOT_YET = phrase(
    "先?(?:不|别|甭|不用|不要|不急着?)[报交提]|还(?:没|在|差|得|要|缺)|没(?:[弄改做][好完]|好|完)|再[等说]|等[等一几]"
)
_WANTS_MORE = phrase("延|宽限|缓|异议|不认|负责|交给|[让叫请催].{2,4}[去来抓]|[吗呢？?]|怎么|咋|谁")


def numbers_with_words(text: str) -> list[tuple[str, str]]:
    """Each N号, and what follows it in its clause."""
    return [
        (str(small(one["nth"])), clause[0])
        for one in _A_NUMBER.finditer(text)
        if (clause := _CLAUSE.match(text, one.end()))
    ]


def spelled_out(text: str, problems: set[str], may_be_more: set[str]) -> str:
    """Those numbers as problems, and as days all that can be none."""

    def spelled(found: re.Match[str]) -> str:
        number = str(small(found["nth"]))
        if number in problems:
            return found[0] if text.startswith(("问题", "那", "这"), found.end()) else f"{found[0]}问题，"
        return found[0] if number in may_be_more or int(number) > LAST_OF_A_MONTH else f"{found['nth']}日"

    text = _NOT_THAT_ONE.sub("", text)
    return _A_NUMBER.sub(spelled, text)


def before_what_is_not_yet(text: str, problems: set[str]) -> str:
    """1号补签了。2号还没好，先不报: up to the clause from which on nothing is asked for."""
    named = [one for one in _A_NUMBER.finditer(text) if str(small(one["nth"])) in problems]
    for at, one in enumerate(named[1:], 1):
        opens = text[one.start() - 1] in "，。；！\n " and one["nth"] != named[0]["nth"]
        own = text[one.start() : named[at + 1].start()] if at + 1 < len(named) else text[one.start() :]
        rest = text[one.start() :]
        if opens and _NOT_YET.search(own) and not _WANTS_MORE.search(rest) and not _IS_DONE.search(rest):
            return text[: one.start()].rstrip("，。；！\n ")
    return text


_IS_DONE = phrase("[好完齐签补交报换]了|已|通过|退|销")


_NO_MORE_OBJECTION = phrase(
    "异议[^，。不别]{0,3}(?:撤|收回|不提了|不要了)|(?<![不别])(?:撤[回销掉]|收回)[^，。]{0,6}异议|不提异议了"
)


def withdraws_an_objection(words: str) -> bool:
    return _NO_MORE_OBJECTION.search(words) is not None


_THE_NTH = phrase(f"(第(?:[1-9]|[{CHINESE}]))个(?!支部|党|月|问题)")


def as_lines(text: str) -> str:
    """第一个通过，第二个退回: as the lines of a list are called, where several are named."""
    said, many = _THE_NTH.subn(r"\1条", text)
    return said if many > 1 else text


def goes_on_to_another_line(note: str) -> bool:
    return _THE_NTH.match(note) is not None


def is_too_long(words: str, number: str) -> bool:
    return re.match(f"{re.escape(number)}号太[久长]", words) is not None
