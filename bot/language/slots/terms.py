"""By when a fault has to be put right: so many days from now, or a day [decision 62]."""

import re
from datetime import date, timedelta
from math import ceil

from bot.language.intents import Values
from bot.language.marking.days import DaySpan, Tense
from bot.language.marking.feasts import HOLIDAY
from bot.language.marking.marks import DAY, LENGTH, NUMBER, PART, PERIOD
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.eves import eve

_TERM_WORDS = "说明|说清|整改|改[好完正掉]?|补[齐好上]?|完成|内|前|期|限|销号|解决|落实|交|到位|弄好"
_TERM = phrase(
    "(?:[要限请责给]令?|务必|最迟|必须)?(?:求|期|他们|你们|它|在|于|时间|他"
    f"|其){{0,4}}(?P<length>{LENGTH})(?:的)?(?:之|以)?(?:内|期限|时间)?(?:要|必须|务必|把它|给|得)?(?:整改|改|补"
    "|完成|解决|落实|销号|交)?(?:[好完齐上正]|到位|完毕|结束|掉)?"
    "|(?:[要限请责]令?|务必|最迟|必须|给他们|整改|期限)?(?:求|期|在|于|时限|到|至|是|为"
    f"|：){{0,4}}(?P<day>{DAY})(?:之|以)?前?(?:要|必须|务必|得|把|给)?(?:整改|改|补|完成|解决|落实|销号"
    "|交|说明|说清)?(?:[好完齐上正]|到位|完毕|结束|掉)?"
)
_LIMITED = phrase("(?:[限期改]|整改|务必|最迟|必须)(?:在|于|到|至|是|为|：)?$")
_BY_THEN = phrase(
    "(?:之|以)?[内前](?:要|整改|改|补|完|解决|落实|销号|交|务必|必须|到位|弄|$|[，。；])|整改|改|补|完成"
)


def term_of(said: Said) -> Values:
    """Of words in which there is no fault."""
    return term_named(said) or any_term(said)


def term_named(said: Said) -> Values:
    """With a word that makes it a term, or in a clause of its own."""
    return _days_given(said) or term_apart(said) or _before_a_holiday(said) or _term(said)


def has_term(said: Said, text: str) -> bool:
    return bool(term_apart(said.part(text)) or _term(said.part(text)) or ProblemCue.AT_ONCE.is_in(text))


def without_term(said: Said) -> str:
    """Where the term is a clause of its own, the days and lengths in the others belong to the fault."""
    if term_apart(said):
        return _APART.sub(lambda found: "，" if _value(said, found) else found[0], said.text)

    def is_one(found: re.Match[str]) -> bool:
        if _is_what_went_wrong(found):
            return False
        bare = re.fullmatch(LENGTH, found[0]) and not _is_of_the_fault(found)
        return bool(
            re.search(_TERM_WORDS, found[0]) or (bare and not _NAMES_A_PAPER.match(said.text, found.end()))
        )

    return _TERM.sub(lambda found: "，" if is_one(found) else found[0], said.text)


# ---------------------------------------------------------------------- in a clause of its own

AT_ONCE = "at_once"
"""The slot of 立行立改, whose length the standard tells."""
_WHEN = (
    f"(?:(?P<holiday>{HOLIDAY})节?[之以过]?后)?(?P<length>{LENGTH})(?:[之以]?内)?"
    f"|{PERIOD}?(?P<day>{DAY}){PART}?(?:下?班)?(?:[之以]?[内前]|(?=[整改补完交]))"
    f"|(?P<period>{PERIOD})(?:(?P<third>初|上旬|中旬?|下旬|末)(?:[之以]?[内前])?|(?P<before>[之以]?前)|[之以]?内|(?=整改|[改补完]))"
    f"|(?P<eve>(?:{HOLIDAY})节?[之以]?前)|(?P<year>年[前内])|(?P<soon>这(?:{NUMBER}|[两几])天)(?=[整改补完交内])内?"
)
_LEADS_TO_IT = "请于?|[限责]令?|要求|期|最[迟晚]|务必|必须|建议|[让叫要]他们|[在于到]"
_TO_BE_DONE = "(?:要|得|必须|务必|给|把它)?(?:整改|[改补交报弄讲]|完成|解决|落实|销号|说明|更换)[^，。； 没未缺不开了]{0,6}"
_APART = phrase(
    f"(?<=[，。； ])(?:{_LEADS_TO_IT}){{0,3}}(?:{_WHEN})(?:{_TO_BE_DONE})?[吧啊哈]?(?=$|[，。； ])"
)
_NOTHING_ELSE = phrase(
    f"(?:[好行嗯对那，。 ]|不对|还是|就|期限|改[成为到]?|是|给|{_LEADS_TO_IT}){{0,8}}(?:{_WHEN})(?:{_TO_BE_DONE})?(?:就行|好了)?[吧啊哈。]*"
)
_NAMES_A_PAPER = phrase(".{0,2}(?:报告|总结|小结|计划|述职)")
_THIRDS = {"初": 5, "上旬": 10, "中": 15, "中旬": 15, "下旬": 25}
_A_DAY, _A_FEW_DAYS, _FRIDAY = 24 * 60, 2, 5


def term_apart(said: Said) -> Values:
    """The last such clause: 党费应该每月10号前交，一般，一周整改."""
    return next(filter(None, (_value(said, one) for one in reversed(list(_APART.finditer(said.text))))), {})


def only_a_term(said: Said) -> Values:
    """元旦前吧, 改成十个工作日: said to a card."""
    found = _NOTHING_ELSE.fullmatch(said.text)
    return _value(said, found) if found else {}


def _value(said: Said, found: re.Match[str]) -> Values:
    if found["soon"]:
        return {"days": _A_FEW_DAYS}
    counted = _DAY_OF_MONTH.fullmatch(said.marks.plain(found["day"] or ""))
    if counted and "前" not in found[0]:
        return {"days": small(counted[1])}  # 七日改
    if not found["length"]:
        day = _last_day(said, found)
        return {"due_on": day} if day is not None and day >= said.today else {}
    length = said.marks.value(found["length"])
    start = eve(said, f"{found['holiday']}前") if found["holiday"] else None
    start = start and said.calendar.add_workdays(start, 1) - timedelta(days=1)
    if length.workdays:
        return {"due_on": said.calendar.add_workdays(start or said.today, length.workdays)}
    days = length.days or (ceil(length.minutes / _A_DAY) if (length.minutes or 0) >= _A_DAY else 0)
    return {} if not days else {"due_on": start + timedelta(days=days)} if start else {"days": days}


def _last_day(said: Said, found: re.Match[str]) -> date | None:
    if found["day"]:
        return said.resolve(said.marks.value(found["day"]), Tense.FUTURE)
    if found["eve"] or found["year"]:
        is_near = found["year"] == "年前" and said.today.month < 3
        named = found["eve"] or ("春节前" if is_near else "元旦前")
        return eve(said, named)
    period: DaySpan = said.marks.value(found["period"])
    first, last = period.span(said.today, Tense.FUTURE)
    if found["before"] and "末" not in said.marks.plain(found["period"]):
        return first - timedelta(days=1) if first > said.today else last
    if period.unit == "week":
        return max(said.today, first + timedelta(days=_FRIDAY - 1)) if last >= said.today else None
    return first.replace(day=_THIRDS[found["third"]]) if found["third"] in _THIRDS else last


# ---------------------------------------------------------------------- amid other words


def _term(said: Said) -> Values:
    """`days` from now, or `due_on`; a day counts only with a word of what is to be done by then."""
    for found in _TERM.finditer(said.text):
        around = (
            _LIMITED.search(said.text[: found.start()]),
            found[0],
            said.text[found.end() : found.end() + 3],
        )
        alone = found["length"] and re.fullmatch(
            "[，。； ]?[，。； ]?",
            said.text[max(0, found.start() - 1) : found.start()] + said.text[found.end() : found.end() + 1],
        )
        before, inside, behind = around
        if _is_what_went_wrong(found):
            continue
        if not (alone or before or re.search(_TERM_WORDS, inside) or _BY_THEN.match(behind)):
            continue
        if found["length"]:
            length = said.marks.value(found["length"])
            if length.workdays:
                return {"due_on": said.calendar.add_workdays(said.today, length.workdays)}
            if length.days:
                return {"days": length.days}
        elif found["day"]:
            day: date | None = said.resolve(said.marks.value(found["day"]), Tense.FUTURE)
            return {"due_on": day} if day is not None and day >= said.today else {}
    return {}


_DAYS_GIVEN = phrase(f"限(?:期|时)?({DAY})(?!之?前)")
_SOON = 120


def _days_given(said: Said) -> Values:
    """限十日 gives ten days, no day of the month."""
    limited = _DAYS_GIVEN.search(said.text)
    number = _DAY_OF_MONTH.fullmatch(said.marks.plain(limited[1])) if limited is not None else None
    return {} if number is None else {"days": small(number[1])}


def _before_a_holiday(said: Said) -> Values:
    before = eve(said, said.words)
    return {"due_on": before} if before is not None else {}


_OF_THE_FAULT = phrase("(?:缺|断|少|差|[晚迟欠][交缴]?|漏|空|[超逾]期?|拖|同|不[满足到]|[只仅]有|有)了?$")
"""缺一周, 断了三个月: how long something was missing is no time to put it right."""


_NOT_WITHIN = phrase("(?:未能?|没[有能]?)(?:按(?:规定|要求))?(?:[在于](?:会后)?|提前)?$")
"""未在3天内上传"""


def _is_what_went_wrong(term: re.Match[str]) -> bool:
    """三个月内未交: nobody is given time not to do something."""
    is_denied = term.string.startswith(("未", "没", "都没", "都未", "无"), term.end())
    return (term[0].endswith(("内", "前")) and is_denied) or _NOT_WITHIN.search(
        term.string, 0, term.start()
    ) is not None


def _is_of_the_fault(length: re.Match[str]) -> bool:
    """Also 半年没更新."""
    before, behind = length.string[: length.start()], length.string[length.end() :]
    return bool(
        _OF_THE_FAULT.search(before)
        or _NOT_WITHIN.search(before)
        or re.match("[之以]?内?[多都也]{0,2}[没未]", behind)
    )


_NOT_OF_THE_FAULT = phrase(f"{DAY}(?!的|前?[没未])")
"""15号的记录没签字, 25号前没交"""


def any_term(said: Said) -> Values:
    """给个二十天, 12月18日。: the time there is for it, where no other is named."""
    days = next(
        (
            length.days
            for found in re.finditer(LENGTH, said.text)
            if (length := said.marks.value(found[0])).days and not _is_of_the_fault(found)
        ),
        None,
    )
    if days:
        return {"days": days}
    last = [
        said.marks.value(mark).on(said.today, Tense.FUTURE, said.calendar)
        for mark in _NOT_OF_THE_FAULT.findall(said.text)
    ][-1:]
    soon = [day for day in last if day is not None and 0 < (day - said.today).days < _SOON]
    return {"due_on": soon[0]} if soon else {}


_DAY_OF_MONTH = phrase(rf"([{CHINESE}\d]{{1,3}})日")
