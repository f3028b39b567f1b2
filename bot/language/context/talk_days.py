"""张明是今天，郑一帆是昨天: each with whom he has talked has a day of his own [decision 268]."""

import re
from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from itertools import groupby

from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, LATELY = 120, timedelta(days=120)
MAY_TELL_OF_TALKS = phrase("[谈聊]")
Days = dict[str, date]

_CLAUSE = phrase("[^，。；：！（）() ]+")
_IS_ANOTHER_MATTER = phrase(
    f"{EVENT}|{BRANCH}|{ITEM}|假|补[学课]|签到|志愿|自学|党费|(?<!{NAME})提醒|通知|转告|告诉|催|撤|删|^(?!.*改).*[吗么？]|不是{NAME}|(?<!谁也)没有?(?:来得及|顾上)?[谈聊]|[谈聊]不成|没谈成"
    f"|(?:想|准备|打算|计划|约了?|安排|要|再)(?:{DAY}|{PART})?[跟和找与]{NAME}(?![^，。]*[了过])|(?:^|[，。；]){NAME}(?:同志)?(?:{DAY}|{PART}|[也又还])*[跟找与同]{NAME}"
)
_MAY_BE_OF_OTHERS = phrase(
    f"(?<![和跟与同找、及]){NAME}(?:同志)?(?:{DAY}|{PART}|[也又还])*[跟找与同和-]{NAME}|[替帮][他她]|{DAY}、{NUMBER}"
)
_IS_A_TALK = phrase("[谈聊唠](?<!没谈)")
_IS_OF_THE_ROSTER = phrase("谈[了过完个一次下]{0,3}[心话]|谈[了过]|[谈聊]的")
_TELLS_OF_HIS_DAY = phrase("不在|没(?!错)|[开出]庭|出差|开会|值班|休[息假]|[病忙院]|本来|原[来定]|填报")
A_FEW = 4
_SAYS_ONLY_WHEN = phrase(
    f"(?:{NAME}|{DAY}|{PART}|{TIME}|{NUMBER}|{PERIOD}|同志|其实|实际上?|应该|好像|记得|[日时][期间子]|那[次回条个天]|单独|分别|依次|[改挪换记写算放调移][成到为在]?|漏了?|加上?|还有|下班[前后]"
    "|没错|不变|不对|其[他余]|剩下|一些|[他她]们?|[我跟和与同找、及是的了也还再就才都只各有个位人事俩把给在早晚中午哦啊呀哈吧呢嗯那不过得要])+"
)
_WAS_ONLY_MEANT = phrase("本来|原[来定]")
_STAYS = phrase(
    f"{NAME}(?:的|那个|{DAY})?(?:不用?[动变改]|[没冇]错|是对的)|(?:其[他余]|别的)[^，。]{{0,5}}不用?[动变改]"
)
_NOT_THAT_DAY = phrase(f"(?<!是)不是{DAY}{PART}?的?|[从由]{DAY}(?=改|挪|调)|(?<=别记)在?{DAY}")
_FROM_HIS_OWN = phrase(f"(?P<way>[早前晚后])(?:了|移|挪|推)?(?P<many>{NUMBER}天|{LENGTH})(?!的)")
_THE_NEXT_DAY = phrase(f"第{NUMBER}天|隔天|次日|转天")
_JUST_NOW = phrase("刚(?:才|刚)?(?=[跟和找与])|(?<=是)刚[才刚]")
_ONE_BY_ONE = phrase("分别|依次|先后")
_PUTS_RIGHT = phrase("不对|[说记写打弄搞][错反岔]|错了|不是|唔系|改|应该|慢着|抱歉")
_IT_IS = phrase("那?就?是")
_AS_WELL = phrase("还|也|再|加|漏|另外|补|多一个")
_THE_OTHERS = phrase(
    f"(?:其[他余]|剩下|另外?|别)的?那?(?:{NUMBER}[个位]|[俩仨]|几[个位]|人|(?=都))|那[俩仨](?=都)|(?:他们)?{NUMBER}[人位](?=[^，。]{{0,8}}(?:分别|依次))"
)
_BY_THEIR_PLACE = phrase(
    f"(?P<end>前|头|最?后)[面边头]?的?那?(?:(?P<many>{NUMBER})[个位]|[个位者])|第(?P<nth>{NUMBER})[个位]"
)


def each_his_day(said: Said, before: Mapping[str, date]) -> Days | None:
    """Of those of whom it says one. `before`: the talks that he has just told of, in their order.

    None where a day is nobody's, somebody new has none, or it may be of anything else.
    """
    said = as_days(said)
    if (
        len(said.words) > LONGEST
        or said.has(_IS_ANOTHER_MATTER)
        or not (before or said.has(_IS_OF_THE_ROSTER))
    ):
        return None
    if any(one.person is None for one in said.values(NAME)) or any(
        one.unit != "week" for one in said.values(PERIOD)
    ):
        return None
    if not before and said.has(_MAY_BE_OF_OTHERS):
        return None
    found = _Pairs(said, before).of(_NOT_THAT_DAY.sub("", _STAYS.sub("", said.text)))
    if not found or not all(said.today - LATELY <= one <= said.today for one in found.values()):
        return None
    is_one_more = said.has(_AS_WELL) or (said.has(_IS_A_TALK) and not said.has(_PUTS_RIGHT))
    return found if not before or is_one_more or found.keys() <= before.keys() else None


def named_alone(said: Said, before: Mapping[str, date]) -> list[str]:
    """Whatever else he says: another day that is said with some of them is not that of the others."""
    named = [one.name for one in said.known() if one.name in before]
    return named if len(set(named)) < len(before) and not said.has(_OF_THE_OTHERS_TOO) else []


_OF_THE_OTHERS_TOO = phrase("(?<!别)都|也|其[他余]|除|一[起样]|[俩仨]|没错|是对的|不是[^，。]{2,3}[，。]是")


class _Pairs:
    """Names and days that a clause does not pair wait for the next clause that has the other half."""

    def __init__(self, said: Said, before: Mapping[str, date]) -> None:
        self._said, self._before = said, before
        self._found: Days = {}
        self._names: list[str] = []
        self._days: list[date] = []
        self._last: list[str] = []
        self._spoken_of: list[str] = []
        self._is_in_doubt = self._is_of_a_story = False

    def of(self, text: str) -> Days | None:
        for clause in _CLAUSE.findall(text):
            self._read(clause)
        is_left = self._days or not set(self._names) <= {*self._found, *self._before}
        return None if is_left or self._is_in_doubt else self._found

    def _read(self, clause: str) -> None:
        runs = [
            (kind, [one for _, one in run])
            for kind, run in groupby(self._parts(clause), key=lambda one: one[0])
        ]
        names = [one for kind, run in runs if kind == NAME for one in run]
        days = [date.fromisoformat(one) for kind, run in runs if kind == DAY for one in run]
        self._spoken_of += names
        plain = _BY_THEIR_PLACE.sub("", _FROM_HIS_OWN.sub("", _THE_NEXT_DAY.sub("", clause)))
        says_more = len(_SAYS_ONLY_WHEN.sub("", _THE_OTHERS.sub("", plain))) > (
            A_FEW if self._before else 2
        ) or _TELLS_OF_HIS_DAY.search(plain)
        is_a_story = says_more and (not _IS_A_TALK.search(clause) or _WAS_ONLY_MEANT.search(clause))
        if is_a_story:  # 高翔今天开庭呢 tells of whom the next clause is
            self._is_in_doubt |= bool(names and self._names and not self._before and names != self._names)
            self._names, self._is_of_a_story = names or self._names, True
        elif shift := _FROM_HIS_OWN.search(clause):
            self._shifted(names or self._names, shift)
        elif names and days and len(runs) % 2 == 0:
            self._names = [one for one in self._names if one not in self._before]
            for both in map(dict, zip(runs[::2], runs[1::2], strict=True)):
                self._pair(both[NAME], [date.fromisoformat(one) for one in both[DAY]])
        else:
            self._wait(names, days, clause)

    def _wait(self, names: list[str], days: list[date], clause: str) -> None:
        self._is_in_doubt |= bool(names and days)
        if names:
            is_a_row = not self._is_of_a_story and not self._before.keys() & {*self._names, *names}
            self._is_of_a_story = False
            self._names = [*self._names, *names] if is_a_row else names
        self._days += days
        is_put_right = _PUTS_RIGHT.search(clause) or _IT_IS.match(clause)
        if self._days and not self._names and self._last and is_put_right:
            self._names = self._last
        is_half_told = self._said.has(_ONE_BY_ONE) and len(self._names) != len(self._days)
        if self._names and self._days and not is_half_told:
            self._pair(self._names, self._days)
            self._names, self._days = [], []

    def _pair(self, names: list[str], days: list[date]) -> None:
        names = list(dict.fromkeys(names))
        self._is_in_doubt |= len(days) not in (1, len(names))
        for name, day in zip(names, days * len(names), strict=False):
            is_a_second_talk = self._found.get(name, day) != day and not self._said.has(_PUTS_RIGHT)
            self._is_in_doubt |= is_a_second_talk
            self._found[name] = day
        self._last = names

    def _shifted(self, names: list[str], shift: re.Match[str]) -> None:
        many = self._said.part(shift["many"])
        days = many.first(NUMBER) or (length.days if (length := many.length()) else None)
        self._is_in_doubt |= not days or not names or not set(names) <= self._before.keys()
        for name in () if self._is_in_doubt else names:
            self._pair(
                [name],
                [self._before[name] + timedelta(days=int(days or 0) * (-1 if shift["way"] in "早前" else 1))],
            )

    def _parts(self, clause: str) -> Iterator[tuple[str, str]]:
        """Names and days, in their order."""
        said, known = self._said, list(self._before)
        for one in _A_PART.finditer(clause):
            if one["name"]:
                yield from ((NAME, his.name) for his in said.part(one[0]).known() if his != said.speaker)
            elif one["day"] or one["now"] or one["next"]:
                yield DAY, str(self._day(one))
            elif one["others"]:
                yield from ((NAME, name) for name in known if name not in self._spoken_of)
            else:
                many = said.part(one[0]).first(NUMBER) or 1
                some = (
                    known[many - 1 : many]
                    if one["nth"]
                    else known[-many:]
                    if "后" in one["end"]
                    else known[:many]
                )
                yield from ((NAME, name) for name in some)

    def _day(self, found: re.Match[str]) -> date:
        """Far off, where it cannot be told."""
        said, last = self._said, [*self._before.values(), *self._found.values(), *self._days][-1:]
        if found["next"]:
            is_the_second = said.part(found[0]).first(NUMBER) in (None, 2)
            return last[0] + timedelta(days=1) if last and is_the_second else date.min
        return said.today if found["now"] else said.part(found[0]).glance(Tense.PAST) or date.min


_A_PART = phrase(
    f"(?P<name>{NAME})|(?P<day>{DAY})|(?P<now>{_JUST_NOW.pattern})|(?P<next>{_THE_NEXT_DAY.pattern})"
    f"|(?P<others>{_THE_OTHERS.pattern})|{_BY_THEIR_PLACE.pattern}"
)
