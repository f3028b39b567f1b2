"""支委会上定的，下周三搞主题党日; …，上次实到13人: a clause about another meeting than the one that is told of [decision 79]."""

import re

from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE
from bot.language.phrase import phrase

_WHEN = f"(?:{DAY}|{PART}|{PERIOD})*"
_IS_OF_ANOTHER = phrase(
    f"是?{_WHEN}的?{EVENT}上?(?:研究|商量|讨论)?(?:决定|定的|定了|商量好了)"  # where it was decided
    f"|为了?(?:筹备|准备|开好|迎接){_WHEN}的?{EVENT}|为{_WHEN}的?{EVENT}做准备"  # what for
    f"|{EVENT}(?:{_WHEN}[也都]?(?:还没|没来得及)|(?:改天|下次|{PERIOD})再)[开上搞]呢?"  # what is still to come
    f"|下一?次(?:会议?)?(?:定在|安排在|定|是)?{DAY}(?:{PART}|{TIME})*开?"
)
_IS_OF_LAST_TIME = phrase(
    f"上一?[次回](?:是{_WHEN}[开上搞讲]?的?)|(?:上一?[次回]|{PERIOD})(?:[才只]?到了?|实到|只来了){NUMBER}个?人?"
    f"|(?:备课|课件|讲稿|准备)(?:花|用|做|写)了{LENGTH}"
)
_WHEN_IT_WAS_FIXED = phrase(f"{DAY}(?:定|布置|通知|安排)的(?={EVENT}{DAY})")


def without_other_meetings(said: Said) -> str | None:
    """None where no meeting would be left."""
    if re.search("补[登录记报]", said.words):
        return None  # last time is what he logs
    clauses = CLAUSE.findall(_WHEN_IT_WAS_FIXED.sub("", said.text))
    kept = [one for one in clauses if not _is_beside(one.rstrip(PAUSE))]
    rest = "".join(kept).rstrip(PAUSE)
    is_shorter = rest != said.text.rstrip(PAUSE)
    return said.marks.plain(rest) if is_shorter and re.search(EVENT, rest) and re.search(DAY, rest) else None


def _is_beside(clause: str) -> bool:
    return bool(_IS_OF_ANOTHER.fullmatch(clause) or _IS_OF_LAST_TIME.fullmatch(clause))


_WHOEVER_CANNOT_COME = phrase(
    f"[，。； ](?:如?有事|确?实?有?困难|不能(?:参加|到会)|[来去]不了|参加不了)的(?:同志|人|党员)?[^，。我]{{0,4}}{DAY}[^，。我]{{0,4}}前[^，。我]{{0,4}}请假(?!了)[^，。]{{0,2}}"
)


def without_the_term_for_leave(said: Said) -> str | None:
    """…，去不了的周二前请假: that is asked of the others, and its day is none of the meeting's."""
    rest = _WHOEVER_CANNOT_COME.sub("", said.text)
    return said.marks.plain(rest) if rest != said.text else None


_OF_NEXT_TIME = phrase(f"[，。； ](?=(?:{NAME}说)?(?:(?P<when>{DAY}|{PERIOD})|下一?[次回]))")


_A_LATER_WEEK = phrase("下+个?(?:周|星期|礼拜|月)")
_GOES_ON_OF_TODAY = phrase(f"[，。； ].|回来|了|的{NAME}")
"""…，孙涛出差，下周回来，刘洋请假: only a last clause is left out, and none that tells of what has been."""


def before_next_week(said: Said) -> tuple[str, str] | None:
    """今天学了党章，全到，下周学保密法: the words before a last clause that begins with a later week, and that one."""
    for found in _OF_NEXT_TIME.finditer(said.text):
        if not found["when"] or _A_LATER_WEEK.match(said.marks.plain(found["when"])):
            rest = said.text[found.end() :]
            goes_on = _GOES_ON_OF_TODAY.search(rest)
            return None if goes_on else (said.marks.plain(said.text[: found.start()]), said.marks.plain(rest))
    return None
