"""少打了字，我要看二十一的; 十三也是; 三支部先刨出去: what is named in the place of, beside, or off what was said before [decision 47]."""

import re
from collections.abc import Sequence

from bot.language.context.naming import Naming, places
from bot.language.intents import WRITES, Understanding
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, NAME, PERIOD
from bot.language.marking.numbers import CHINESE
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 70


_PUTS_RIGHT = phrase(
    "不是|不对|(?<!不)错|岔了|[口笔]误|手滑|吞字|少[打个]|嘴瓢|混了|换|改成|应[该当]|我[说问要]的|[想是要]问|唔系|去掉|要看"
)
_ALSO = phrase("也|还有|再[来看加]|加上|一起|一块|捎上|顺[带便道]|照样|别漏|都记")
_OFF = phrase("[刨拿去删划][出掉]|去掉|除外|先不[算登记]|还没(?:查|看|完)|不算")
_GOES_ON = phrase("[呢嘞咧捏喃]|^那|重新|[，。]看|^[^，。]{1,5}$|^.{1,4} |的也")
_NOT_THAT = phrase("(?:不是|唔系|不要|哪来的|谁问|去掉|少个)(?:问|第)?$")
_CLAUSE_END = phrase("[，。；！？ ]|$")
_PASSED_OVER = phrase("[^，。]{0,4}(?:还没过完|不急|先放|我知道|晓得|作不得数|不变|快完了)")
_PLACES = ((phrase("前[面头一]那?个|第一个"), 0), (phrase("后[面头一]那?个|最后"), -1))


_NAMES_NOTHING = phrase(
    f"{_PUTS_RIGHT.pattern}|{_ALSO.pattern}|{ANY_MARK.pattern}|第?[{CHINESE}\\d]+|情况|如何|打|[那就按看查我的了啊吧呢嘞咧捏是，。！？、 ]|月份不变"
)
_TO_SEE = phrase("[想是要]问|问的|[要想当]看|看.{1,4}的$|重新查")
_OF_A_DEED = phrase("催|提醒|通知|记[一上]|登记|更正|改[成为过]|请假|换成")
_ASKS_ITSELF = phrase("啥|什么|哪|谁|几|多少")
BESIDE = 2


def only_names(said: Said) -> bool:
    """口误，党课; 那主题党日呢，就看本月的: beside what is named it says that this is what he asks about, and no more."""
    rest = _NAMES_NOTHING.sub("", said.text)
    if _ASKS_ITSELF.search(rest):
        return False
    is_bare = len(rest) <= BESIDE and any(one.search(said.words) for one in (_PUTS_RIGHT, _ALSO, _GOES_ON))
    return (is_bare and "也不" not in said.words) or (
        only_asked(said.words) and not _OF_A_DEED.search(said.words)
    )


def may_be_of_branches(words: str) -> bool:
    """Whether another branch that is named may be all that is new."""
    return not _OF_A_DEED.search(words) and any(one.search(words) for one in (_PUTS_RIGHT, _ALSO, _GOES_ON))


def puts_right(words: str) -> bool:
    return _PUTS_RIGHT.search(words) is not None


def only_asked(words: str) -> bool:
    return _TO_SEE.search(words) is not None


def is_also(words: str) -> bool:
    return _ALSO.search(words) is not None


_DROPS_IT = phrase(
    "不[记要登]了|不要[记登]了|别[登记发]|莫发|不忙发|不能算|拉倒|算了|不用带|别群发|不要群发|别取消"
)


def drops_it(words: str) -> bool:
    return _DROPS_IT.search(words) is not None


def wanted(words: str, named: Sequence[Naming]) -> list[str]:
    """The branches that are not named to be refused."""
    return list(dict.fromkeys(one.branch for one in named if not _NOT_THAT.search(words, 0, one.start)))


def branches_now(words: str, named: Sequence[Naming], before: Sequence[str]) -> list[str] | None:
    """Those that a card is of after these words; None where they do not say."""
    new = [one for one in wanted(words, named) if one not in before]
    old = [one.branch for one in named if one.branch in before]
    if not new:
        return ([one for one in before if one not in old] or None) if old and _OFF.search(words) else None
    if not _PUTS_RIGHT.search(words) and _ALSO.search(words):
        return [*before, *new]
    if not _PUTS_RIGHT.search(words) and not _GOES_ON.search(words):
        return None
    at = next((place for its_words, place in _PLACES if its_words.search(words)), None)
    gone = old or ([before[at]] if at is not None else before if len(before) == 1 else [])
    return [*(one for one in before if one not in gone), *new] if gone else None


_KINDS = (EVENT, f"[{DAY[1:-1]}{PERIOD[1:-1]}]")


def with_what_is_named(said: Said, before: Said) -> str:
    """The sentence before with another meeting or time in it; as it was where none is named."""
    text = before.text
    for kind in _KINDS:
        old = {before.marks.plain(one) for one in re.findall(kind, before.text)}
        new = [
            said.marks.plain(mark)
            for start, end, mark in places(said, kind)
            if not _NOT_THAT.search(said.words, 0, start) and not _PASSED_OVER.match(said.words, end)
            if said.marks.plain(mark) not in old
        ]
        if new:
            changed, many = re.subn(kind, new[-1], text, count=1)
            text = changed if many else new[-1] + text
    return before.marks.plain(text)


def of_another_branch(words: str, named: Sequence[Naming], branch: str) -> str:
    """The same words about that one."""
    return words[: named[0].start] + branch + words[named[-1].end :] if named else branch + words


_TURNS = phrase(
    "^(?:[哦哎呀啊那就]|我|其实|主要|只?是?想|[要是]|问|晓得|了解|的|你|直接|给我|先|单独?|还是|干脆)+(?=.{3})"
)


def last_clauses(words: str) -> list[str]:
    """不是扣分，我是想问他们没整改完的问题: what is wanted stands at the end; the shortest first."""
    starts = [found.end() for found in _CLAUSE_END.finditer(words) if found.end() < len(words)]
    return [_TURNS.sub("", words[start:]) for start in reversed(starts[-3:])]


_OF_ANY_BRANCH = phrase(
    "支部|家|谁[^，。]{0,2}没[开搞上登报]|几个[没未还]|全|各|所有|总共|一共|别的|其[他它余]|[我咱俺]|哪[些几个](?![次位月人项条]|个月|同志)|逾期|超期|验收|延期|异议|检查|排|名额"
    "|[怎咋]么?算|规定|要求|标准|扣分吗|[要该应能得][^，。]{0,3}[几多]|\\d号"
)
_OF_ITS_LIFE = phrase(
    f"{EVENT}|缺席|请假|整改|书记|委员|组长|到会率|参学率|补学|党费|党员|志愿|谈[心话]|换届"
)
_POINTS_BACK, IN_PASSING = phrase("[这那]"), 10
_ASKS_OF_IT = phrase("[谁几哪啥吗没]|多少|什么|怎么样|咋样|情况")


_OF_MANY = phrase("[0-9十几]+个支部|各支部")


def is_of_many_branches(words: str) -> bool:
    return _OF_MANY.search(words) is not None


def may_stay_with_a_branch(said: Said, alone: Understanding) -> bool:
    """A question about what a branch has and does, that names none, and nobody."""
    is_a_deed = alone.asked is None and any(one.intent in WRITES for one in alone.readings)
    if (
        is_a_deed
        or alone.parts
        or said.first(BRANCH)
        or said.first(NAME)
        or _OF_ANY_BRANCH.search(said.words)
    ):
        return False
    goes_on = len(said.text) <= IN_PASSING or _POINTS_BACK.search(said.words) is not None
    return goes_on and said.has(_OF_ITS_LIFE) and _ASKS_OF_IT.search(said.words) is not None


_IT_WAS_OF = phrase(f"不[是对].*[，。！ ]我?(?:[说报登]的)?是(?:{DAY}的?)?({EVENT}|志愿服务)[的啊呀！。]*$")


def what_it_was_of(said: Said) -> str:
    """不是不是，是今天的志愿服务"""
    found = _IT_WAS_OF.search(said.text)
    return said.marks.plain(found[1]) if found else ""
