"""明天的假不变，下周五再请一回: the leave that he has is not asked for again [decision 204]."""

import re

from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase

_THAT_ONE = f"{DAY}的?(?:那[次个条天]|{EVENT})?的?假?"
_STAYS = phrase(
    f"^(?:除了(?:{DAY}(?:那[次个条]|的假)|已经?[报请]过?的{DAY})[以之]?外?|{_THAT_ONE}(?:不变|照旧|[不别]动|保留|(?:已经?)?请过了))，"
)
_LIKE_IT = phrase(f"(?<=假)，[跟和同]{_THAT_ONE}一样。?$")
_ONCE_MORE = phrase(f"(?:再|也|接着|继续)请(?:(?:一|{NUMBER})?[个回次天]假?|假)?(?=[，。]|$)")
_ADDED = phrase(f"再加上?({DAY})的?(?=[，。]|$)")


def without_the_one_that_stays(said: Said) -> Said:
    if not ("假" in said.text or "请" in said.text) or re.search(NAME, said.text):
        return said
    if len(re.findall(DAY, said.text)) < 2:
        return said
    if said.has(_LIKE_IT):
        return said.part(_LIKE_IT.sub("", said.text))
    stays = _STAYS.match(said.text)
    rest = said.text[stays.end() :] if stays else ""
    if stays and "假" in stays[0]:
        rest = _ADDED.sub(r"\1再请", rest)
    asked, times = _ONCE_MORE.subn("请假", rest)
    return said.part(asked) if times == 1 and not re.search("[不别没]用?请假", asked) else said


_LASTS_LONGER = phrase(
    f"^(?P<from>[^，。]*{DAY}[到至]){DAY}(?P<asked>[^，。]{{0,6}}请个?假)，(?:[^，。]{{0,6}}[改变]了?，)?"
    f"(?:现在|又|要|得)*(?:延长?|顺延|改)[到至](?P<last>{DAY})了?。?$"
)


def with_its_later_end(said: Said) -> Said:
    """下周二到周四请假，通知刚改，延到周五了"""
    found = _LASTS_LONGER.match(said.text)
    return said.part(found["from"] + found["last"] + found["asked"]) if found else said


_DAYS = f"{DAY}(?:[到至]{DAY})?"
_EACH_ASKED_FOR = phrase(f"({_DAYS})请个?假，(?={_DAYS}也?请个?假)")


def in_one_row(said: Said) -> Said:
    """21到22号请假，25号请假: as days that are listed, where one of them is a stretch."""
    if (
        not re.search(f"{DAY}[到至]{DAY}", said.text)
        or re.search(NAME, said.text)
        or TURNS.search(said.source)
    ):
        return said
    return said.part(_EACH_ASKED_FOR.sub(r"\1、", said.text)) if _EACH_ASKED_FOR.match(said.text) else said


_HIS_OWN_FIRST = phrase(
    f"^(?={DAY}(?:的?{EVENT}|出差|开庭)?(?:请个?假|[去来]不了)(?:，[^，。； 他她{DAY[1:-1]}{NAME[1:-1]}]{{2,5}})?[，。； ]+(?:还有|另外)?"
    f"(?:(?:{DAY}{NAME}|{NAME}{DAY})(?:的?{EVENT})?也?请个?假|再?[帮替给]{NAME}也?请{DAY}的?假))"
)


def with_his_own_first(said: Said) -> Said:
    """1月8号请假，还有这周五刘洋请假: who is named later, with a day of his own, does not take the first leave [decision 207]."""
    return said.part(f"我{said.text}") if said.has(_HIS_OWN_FIRST) else said
