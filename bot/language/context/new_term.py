"""公开栏24号搞不完，展板26号才到，延到28号: among several N号, which is the problem and which the new term [decision 276]."""

import re
from collections.abc import Collection
from datetime import date
from typing import NamedTuple

from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, ITEM
from bot.language.marking.numbers import small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, SEVERAL, SHORTEST = 120, 2, 4
MAY_WANT_TIME = phrase("[延缓]|宽限|申请|推到|续|[号日](?:改|→)")
_A_NUMBER = f"(?:{DAY}|{ITEM})"
_NUMBERS = phrase(_A_NUMBER)
_ASKS_FOR = "(?:顺?延[期长后迟]?(?:一下)?|[缓推]迟?|宽限|放宽|申请|→|(?<![算人家])改)[到至成为]?"
_IS_NO_TERM = "(?![才前不那]|[就能]?[回返是有周到交]|结[束业]|出院|问题|延)"
_THE_TERM = phrase(f"{_ASKS_FOR}(?P<day>{_A_NUMBER}){_IS_NO_TERM}")
_AFTER_ALL = phrase(
    f"(?:不对|算了|不够|不行|不|那么久|那就?|就|干脆|还是|错了)[，。 ]*是?(?P<day>{_A_NUMBER})(?=[吧啊呗嘛]|就[行好够]|算[了咯]|稳[妥当]|$|[，。！ ])|(?P<asked>{_A_NUMBER})(?:可以吗|行[吗不])"
)
_IS_THE_PROBLEM = phrase(
    f"(?:^|[，。！ 嗯]|申请)(?P<first>{_A_NUMBER})(?![才前]|[就能]?[回是])|(?P<called>{_A_NUMBER})问题"
)
_CLAUSE = phrase("[^，。；：！？ ]+")
_IS_NO_REASON = phrase(
    f"{MAY_WANT_TIME.pattern}|^(?:不[对够]?|算了|行吧|想想|等等|那就)|不好意思|抱歉|对不住|打扰|麻烦|添堵|谢|您|惭愧|犹豫|救命|求[批个]|好不好|要得不|[吗呗]$|^(?:原定|本来|我知道)|说错|^{_A_NUMBER}[^，。]{{0,3}}$|(?:那个|那条|的事情?)[啊嘛]?$"
)
_IS_ANOTHER_MATTER = phrase(
    f"[完改弄][成好]了(?![吗没])|验收|异议|撤回|不延|不用延|[批准]了[吗没]|同意{ITEM}|通知|提醒|告诉|交给|分别|统一|编号|完毕|已完成|提交[；。]"
)


class TimeWanted(NamedTuple):
    """`number` is empty where the problem is called by its matter."""

    number: str
    until: date
    reason: str


def time_wanted(said: Said, numbers: Collection[str]) -> TimeWanted | None:
    """`numbers`: those of his open problems. None where two of them are named, or one day at most."""
    if len(said.words) > LONGEST or said.has(_IS_ANOTHER_MATTER):
        return None
    called = [
        one for found in _IS_THE_PROBLEM.finditer(said.text) if (one := _its_number(said, found)) in numbers
    ]
    terms = [one for one in _THE_TERM.finditer(said.text) if one.start() or not called]
    if not terms or len(set(called)) > 1 or len(_NUMBERS.findall(said.text)) - len(called) < SEVERAL:
        return None
    if any(one not in called and one in numbers for one in _other_numbers(said)):
        return None
    later = [one["day"] or one["asked"] for one in _AFTER_ALL.finditer(said.text, terms[-1].end())]
    until = as_days(said.part([terms[-1]["day"], *later][-1])).glance(Tense.FUTURE)
    clauses = (said.marks.plain(one) for one in _CLAUSE.findall(said.text) if not _IS_NO_REASON.search(one))
    reason = "，".join(one for one in clauses if len(one) >= SHORTEST)
    return TimeWanted("".join(called[:1]), until, reason) if until else None


def _other_numbers(said: Said) -> list[str]:
    """Those that could be a problem's: 2号回来 and 延到3号 are days."""
    return [str(small(one)) for one in _MAY_BE_A_PROBLEM.findall(said.words)]


_MAY_BE_A_PROBLEM = phrase("(?<![0-9十月到是])([1-9一二三四五六七八九])(?:号(?![才回前])|[、至和](?=.号))")


def _its_number(said: Said, found: re.Match[str]) -> str:
    digits = _A_BARE_NUMBER.fullmatch(said.marks.plain(found["first"] or found["called"]))
    return str(small(digits[1])) if digits else ""


_A_BARE_NUMBER = phrase("([0-9]{1,2}|[一二三四五六七八九十])号(?:问题)?的?")
