"""二组除了孙涛都通知一下，下午领书; 表填好了，跟书记和我们组长说一声: who is told, wherever it is said [decision 104].

A verb of telling stands before or behind a row of addressees. With those who are spared taken out, the rest is the words.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.language.exactly.addressees import (
    BUT,
    circle_at,
    circles_of,
    joined_up,
    may_oversee,
    named_in,
    to_these,
)
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.relaying import to_him
from bot.language.intents import Intent, Reading, Understanding, Values
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import BOTH, WORDS
from bot.language.text.secrecy import without_numbers

LONGEST, ENOUGH, A_FEW_WORDS = 160, 3, 30
MAY_NAME_THEM = phrase(
    "通知|告[诉知]|转[告达]|带[给个]|发给|发[个条]消息|[跟和给向].{1,30}(?:[说讲]|报告)|[说发]一?[声下]"
)
_PLEASE = "(?:那个|[那就请你您再另烦嗯， ]|另外|麻烦|[帮替代][我为]|帮忙){0,6}"
_ONCE = "(?:一?声儿?|一下儿?|下(?![周午班]|个?(?:月|礼拜|星期)|季度|半)儿?|到)?[哈呀啊吧]?"
_THEM = "(?:[他她][们俩仨])"
_THESE_WORDS = "(?:把?(?:以上|上面)?的?(?:内容|这句?话|这条?(?:消息|通知))?)"
_BEFORE = phrase(
    f"{_PLEASE}{_THESE_WORDS}{_PLEASE}(?:(?P<tell>发通知。?对象|通知|告[诉知]|转告|[发带]给){_ONCE}：?|[跟和给向])"
)
_SAYS = (
    f"(?:说(?![过了的好明不]|一下午)|讲(?=一?[下声])|转达|报告|带个话|发[一个条]{{0,2}}(?:通知|消息)){_ONCE}"
)
_SAYS_TO_THEM = phrase(f"都?{_SAYS}")
_BEHIND = phrase(
    f"[， ]?(?:[都也请你]|麻烦|[帮替]我){{0,4}}(?:(?:通知|告诉|转告)(?:一?[下声]儿?|到|{_THEM}|(?=[，：。]))|跟{_THEM}{_SAYS}|叫{_THEM}|[说发]一?[下声]儿?|发个?通知)(?![了过午])[哈呀啊吧]?"
)
_TELLS_ANOTHER = phrase(f"{_PLEASE}(?:告诉|转告|跟)")
_JOINT = phrase("(?P<plainly>，?(?:还有|以及|加上|抄送)|[、和跟与及+/])|(?P<pause>[， ])?")
_OURS = phrase("(?:[我咱]们?(?:支部)?|(?:机关党委|支部)的?|其[他余]的?|别的)?")
_LABEL = phrase(
    "的?(?:[两三四五六七八][个位](?:人|同志|书记)?|[俩仨]人?|(?:各位|其[他余]的?)同志|全体(?:同志)?|同志们?|们|的人|大伙儿?|(?<=组)[党成]员们?(?!大会))?(?:的(?=都|还有|也|$))?"
)
_IS_FOR_THEM = phrase("(?:[今明后]天|[上下]午|下?周.)*(?:来(?![不找])|带|抓紧)(?![^，。]*[了过])")
_TELLS_WHICH = ("支部", "支部的", "检查员")
_ENDS_THE_ROW = phrase("：|。(?:内容|事项)|。?$")
_IS_OF_THE_ROW = phrase("[的里中那也都是]|[还就]?[没未]|[说讲][过了]|[了过]")
_CLAUSE_BEGINS = phrase("^|(?<=[，。；！： ])|(?=再告诉|这句?话)")
_NO_NEED = "(?:已经?[^，。]{1,5}，)?就?不[用必]"
_TO_TELL_HIM = "再?(?:通知|告诉|[发说])给?[他她]?们?"
_AND_WHY = "[了哈啦]*(?:，[他她]们?[^，。]{1,6}了)?"
_SPARES = tuple(
    (phrase(before), phrase(behind), how_late)
    for before, behind, how_late in (
        ("除了?", "[以之]?外，?|，(?=其|别|请)|(?=都|其|别|：)", -1),
        ("[，（]不(?:含|包括)", "）|(?=[，：])", 0),
        ("[，（]", "除外）?(?:，|(?=[：。]|$))|除外）", 0),
        ("[，。； ]", f"{_NO_NEED}(?:{_TO_TELL_HIM})?{_AND_WHY}(?=，)", 0),
        ("[，。； ]", f"{_NO_NEED}(?:{_TO_TELL_HIM})?{_AND_WHY}。?$", LONGEST),
        ("(?=.)", f"{_NO_NEED}{_TO_TELL_HIM}{_AND_WHY}。?$", LONGEST),
    )
)
"""What stands before and behind them, and how far behind the order that may be: further on it is part of the words."""
_MAY_SPARE = phrase("除|不[用必含包]")
_SAYS_IT_OURSELVES = phrase(
    "签到|打卡|补学|补课|整改|签收|[0-9]号|登记|承诺|践诺|申报|[开到参][^，。]{0,8}会|会议|民主评议|问题|没开|欠|党[课日]|[大委组活]会|学习(?![资材笔])|[请的准批]假|晚[到点]|迟到|不对|[说打]错"
)
"""Our own reminders and notices say that, or it is a matter of its own."""
_MAY_BE_TAKEN_FOR = frozenset({Intent.NOTIFY, Intent.OTHER, Intent.HELP, Intent.WHOAMI})


@dataclass(frozen=True, slots=True)
class RowOfThem:
    """`is_plain` unless names run together or follow a mere pause."""

    circles: list[Values]
    end: int
    is_plain: bool
    has_a_pause: bool


@dataclass(frozen=True, slots=True)
class _Order:
    start: int
    end: int
    circles: list[Values]


def told_anywhere(said: Said, read: Understanding) -> Understanding | None:
    """None where it is read so already, is a question, or wants something that has a way of its own."""
    if len(said.words) > LONGEST or said.puts_a_question:
        return None
    words, spared = _without_the_spared(said)
    orders = list(_orders(words, said))
    told = [without_numbers(one) for one in _with_their_words(words, orders)]
    if any(map(_IS_AN_ORDER_ITSELF.match, told)) or any(_by_title_alone(said, words, one) for one in orders):
        return None
    is_in_words = all(WORDS in one.slots for one in read.readings)
    if (
        not told
        or (not spared and _is_to_one(orders))
        or (not is_in_words and not _is_of_nothing_else(read, told))
    ):
        return None
    notices = tuple(
        Reading(
            Intent.NOTIFY,
            to_these(
                {WORDS: to_him(its) if one.circles[0].get(TO) == PASSED_ON else its}, one.circles, spared
            ),
        )
        for one, its in zip(orders, told, strict=True)
    )
    is_as_read = [_whom(one) for one in notices] == [_whom(one) for one in read.readings]
    return None if is_in_words and (is_as_read or _reaches_more(read, notices)) else Understanding(notices)


_IS_AN_ORDER_ITSELF = phrase("提醒|催|请各支部")


def _by_title_alone(said: Said, words: str, order: _Order) -> bool:
    """Who looks after all branches does not mean the 书记 of his own."""
    names = (name for one in order.circles for name in one.get("names", ()))
    return may_oversee(said) and any(name not in words for name in names)


def _is_to_one(orders: Sequence[_Order]) -> bool:
    circles = [circle for one in orders for circle in one.circles]
    return len(circles) == 1 and len(named_in(circles)) == 1 and BOTH not in circles[0]


def _is_of_nothing_else(read: Understanding, told: Sequence[str]) -> bool:
    is_open = read.asked is not None or all(
        one.intent in _MAY_BE_TAKEN_FOR or one.intent.startswith("query") for one in read.readings
    )
    return is_open and not any(map(_SAYS_IT_OURSELVES.search, told))


def _whom(notice: Reading) -> tuple[list[Values], list[str]]:
    return circles_of(notice.slots), list(notice.slots.get(BUT, ()))


def _reaches_more(read: Understanding, notices: Sequence[Reading]) -> bool:
    def names(readings: Sequence[Reading]) -> set[str]:
        return {
            name for one in readings for name in (*named_in(circles_of(one.slots)), *one.slots.get(BUT, ()))
        }

    return names(read.readings) > names(notices) and len(circles_of(notices[0].slots)) == 1


def _with_their_words(words: str, orders: Sequence[_Order]) -> list[str]:
    """Behind each; or before the only one. Nothing where there are words on both sides."""
    if not orders:
        return []
    before = words[: orders[0].start].strip("，。；！： ")
    ends = [*(one.start for one in orders[1:]), len(words)]
    behind = [
        _ITS_HEAD.sub("", words[one.end : end]).rstrip("，； ") for one, end in zip(orders, ends, strict=True)
    ]
    if before and (len(orders) > 1 or _THANKS.sub("", behind[0])):
        return []
    told = [before] if before else behind
    return told if all(len(_THANKS.sub("", one)) >= ENOUGH for one in told) else []


_ITS_HEAD = phrase("^[，。： ]*(?:(?:内容|事项)：|就?说(?![明一]))?[，： ]*")
_THANKS = phrase(
    "谢谢[你您哈啦]?|(?:麻烦你|拜托你?|还?有)一?[个件]事儿?|帮我?个忙|不好意思|辛苦了?|[，。！ ]"
)


def _orders(words: str, said: Said) -> Iterator[_Order]:
    """Only words for people by name are followed by words for others; what stands behind a colon is dictated."""
    earliest = 0
    for begins in _CLAUSE_BEGINS.finditer(words):
        one = _order_at(words, begins.start(), said) if begins.start() >= earliest else None
        if one is not None and (
            not earliest or (_TELLS_ANOTHER.match(words, one.start) and _are_named(one.circles))
        ):
            yield one
            is_the_last = words.startswith("：", one.end) or not _are_named(one.circles)
            earliest = len(words) + 1 if is_the_last else one.end + ENOUGH


def _order_at(words: str, at: int, said: Said) -> _Order | None:
    before = _BEFORE.match(words, at)
    for row in reversed([*rows_at(words, before.end() if before else at, said)]):
        if before and before["tell"]:
            end = row.end if _ends_there(words, row) else None
        else:
            verb = (_SAYS_TO_THEM if before else _BEHIND).match(words, row.end)
            end = verb.end() if verb else None
        if end is not None:
            return _Order(at, end, row.circles)
    return None


def _ends_there(words: str, row: RowOfThem) -> bool:
    """Not so 告诉赵磊，孙涛住院了, nor 通知二组没补学的."""
    if _IS_OF_THE_ROW.match(words, row.end):
        return False
    is_one_breath = not row.has_a_pause and (
        words[row.end : row.end + 1] in "， " or _IS_FOR_THEM.match(words, row.end)
    )
    return bool(row.is_plain or is_one_breath or _ENDS_THE_ROW.match(words, row.end))


def rows_at(words: str, at: int, said: Said) -> Iterator[RowOfThem]:
    """Each that begins there, the shortest first."""
    circles: list[Values] = []
    is_plain, has_a_pause, is_joined = True, False, False
    while found := circle_at(words, at, said) or circle_at(words, _behind(_OURS, words, at), said):
        runs_together = circles and not is_joined and circles[-1].get(TO) != found[0].get(TO)
        is_an_order = words.startswith("发", _behind(_OURS, words, at))
        if is_an_order or (runs_together and not words.endswith(_TELLS_WHICH, 0, at)):
            return
        if "names" in found[0] and words.endswith(_TELLS_WHICH, 0, at):
            circles = circles[:-1]  # it only says which person it is
        circles.append(found[0])
        end = _behind(_LABEL, words, found[1])
        end = (
            found[1]
            if words[found[1] : end] == "的" and not words.startswith(("都", "还有", "也"), end)
            else end
        )
        yield RowOfThem(joined_up(circles), end, is_plain, has_a_pause)
        joint = _JOINT.match(words, end)
        if joint is None:
            return
        has_a_pause = has_a_pause or bool(joint["pause"])
        is_joined = bool(joint[0])
        at, is_plain = joint.end(), bool(joint["plainly"]) and not has_a_pause


def _behind(pattern: re.Pattern[str], words: str, at: int) -> int:
    found = pattern.match(words, at)
    return found.end() if found else at


def _without_the_spared(said: Said) -> tuple[str, list[str]]:
    """Only of a circle that is not named one by one, and never behind a colon."""
    words = said.words
    head = words.partition("：")[0] if _MAY_SPARE.search(words) else ""
    for before, behind, how_late in _SPARES:
        places = [one.start() for one in behind.finditer(words)] if head else []
        near = (
            one for one in before.finditer(head) if any(0 < at - one.end() <= A_FEW_WORDS for at in places)
        )
        for begins in near:
            for row in reversed([one for one in rows_at(words, begins.end(), said) if not one.has_a_pause]):
                ends, named = behind.match(words, row.end), named_in(row.circles)
                if ends is None or not named:
                    continue
                pause = "，" * (ends[0].endswith("，") and begins.start() > 0)
                rest = words[: begins.start()] + pause + words[ends.end() :]
                order = next(_orders(rest, said), None)
                if order and begins.start() <= order.end + how_late and not _are_named(order.circles):
                    return rest, named
    return words, []


def _are_named(circles: Sequence[Values]) -> bool:
    return all("names" in one for one in circles)


_AS_WELL = phrase("也|还有|加|补发|抄送|漏|捎上|一并|(?:刚才|这条|那条|同样).*再|^再发给")
_IS_A_NEW_ONE = phrase("[个条](?:通知|消息|话|事)(?![也再])|有话|也谢")
_SAYS_NO_MORE = phrase(
    "不好意思|抱歉|谢谢|麻烦|[遗]?漏了?|[追再]?加[上一个]*|还有|补发|抄送|捎上|一并|照此|同样|一样|通知|消息|告[诉知]|转告|发送|刚才|上面|那[儿边]|一?[下声份]儿?"
    "|[也再把跟给发说叫要是的话请另这那条个他她们哦对哎呀哈嘛吧啊，。： ]"
)


def told_as_well(said: Said) -> list[Values]:
    """王芳那儿也说一声: those who are to get what has just gone out."""
    words = said.words
    for at in range(len(words)) if len(words) <= A_FEW_WORDS and not said.asks else ():
        for row in [*rows_at(words, at, said)][-1:]:
            rest = f"{words[:at]}，{words[row.end :]}"
            return (
                row.circles
                if _AS_WELL.search(rest)
                and not _IS_A_NEW_ONE.search(rest)
                and not _SAYS_NO_MORE.sub("", rest)
                else []
            )
    return []
