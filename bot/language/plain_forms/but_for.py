"""21到25号请假，23号除外; 从周六起连着三天，每天一小时: days that are told by a rule are put one by one [decision 204]."""

import re
from collections.abc import Sequence
from datetime import date, timedelta

from bot.language.marking.days import A_WORKING_WEEK, Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, PERIOD, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

ONE_DAY, MOST_STUDIES, LONGEST_LEAVE = timedelta(days=1), 6, 62
_STRETCH = f"从?(?:(?P<first>{DAY})[到至~-](?P<last>{DAY})|(?P<week>{PERIOD}))"
_BUT = phrase(
    f"，?(?:除了?|不[含算]|不包括)(?P<before>{DAY})(?:那天)?[以之]?外?，?"
    f"|，(?:其中|就|只有|但是?)?(?P<behind>{DAY})(?:那天)?(?:除外|不用请?|不请|不算|没学|我在|我?能来)(?=[，。]|$)"
)
_A_LEAVE = phrase(f"我?{_STRETCH}(?P<rest>[^，。]{{0,4}}请个?.?假(?:，[^，。]{{2,10}})?)。?")
_EACH_DAY = f"(?:每天|一天|天天)都?(?:自?学了?)?(?P<length>{LENGTH})"
_STUDIES = phrase(f"我?{_STRETCH}，?(?:自学，?)?{_EACH_DAY}。?")
_IN_A_ROW = phrase(
    f"我?从?(?P<first>{DAY})(?:起|开始)，?连[着续]?(?P<many>{LENGTH})(?:自学|学)?了?，?(?:每天|天天|一天|{LENGTH})都?(?:自?学了?)?(?P<length>{LENGTH})。?"
)
_NOT_TODAYS = phrase(f"(?<={LENGTH})，{DAY}的?还没有?学呢?。?$")
_MAY_BE = phrase("除|不[含算包用请]|没学|我在|能来|连")


def day_after_day(said: Said) -> Said:
    if not said.marks.has(MarkKind.DAY) or not _MAY_BE.search(said.text) or re.search(NAME, said.text):
        return said
    text = _NOT_TODAYS.sub("", said.text) if "每天" in said.text else said.text
    if "学" in text and (row := _IN_A_ROW.fullmatch(text)):
        first, many = said.part(row["first"]).glance(Tense.PAST), said.marks.value(row["many"]).days or 0
        days = [first + ONE_DAY * later for later in range(many)] if first else []
        return _as_studies(said, days, row["length"])
    but = _BUT.search(text)
    if but is None:
        return said if text == said.text else said.part(text)
    rest, left_out = text.replace(but[0], "", 1), but["before"] or but["behind"]
    if "学" in rest and (studies := _STUDIES.fullmatch(rest)):
        return _as_studies(said, _days(said, studies, left_out, Tense.PAST), studies["length"])
    leave = _A_LEAVE.fullmatch(rest)
    if leave is None or re.search(f"{DAY}|{EVENT}|{LENGTH}|{PERIOD}", leave["rest"]):
        return said
    return _as_leaves(said, _days(said, leave, left_out, Tense.FUTURE), leave["rest"])


def _days(said: Said, stretch: re.Match[str], but: str, tense: Tense) -> list[date]:
    """None at all unless the one that is left out lies among them."""
    span = said.part(f"{stretch['first']}到{stretch['last']}" if stretch["last"] else stretch["week"])
    ends = span.aside().span(tense)
    if ends is None or (stretch["week"] and said.marks.value(stretch["week"]).unit != "week"):
        return []
    first, last = date.fromisoformat(ends["from"]), date.fromisoformat(ends["to"])
    many = A_WORKING_WEEK if stretch["week"] else (last - first).days + 1
    days = [first + ONE_DAY * later for later in range(many if many <= LONGEST_LEAVE else 0)]
    left_out = said.marks.value(but).not_before(first, said.today, said.calendar)
    return [one for one in days if one != left_out] if left_out in days else []


def _as_studies(said: Said, days: Sequence[date], length: str) -> Said:
    if not 0 < len(days) <= MOST_STUDIES or days[-1] > said.today:
        return said
    return said.part("，".join(f"{said.mark_of(one, worked_out=True)}自学{length}" for one in days))


def _as_leaves(said: Said, days: Sequence[date], rest: str) -> Said:
    days = [one for one in days if one >= said.today]
    if not days:
        return said
    firsts = [one for one in days if one - ONE_DAY not in days]
    lasts = [one for one in days if one + ONE_DAY not in days]
    each = (
        "到".join(said.mark_of(one, worked_out=True) for one in dict.fromkeys(ends))
        for ends in zip(firsts, lasts, strict=True)
    )
    return said.part("、".join(each) + rest.lstrip("都也全"))
