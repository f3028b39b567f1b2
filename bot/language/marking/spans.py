"""最近三个月, 国庆以后, 截至11月底, 下个月上旬: a stretch of time that is no whole unit of the calendar [decision 60]."""

import re
from calendar import monthrange
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, timedelta

from bot.domain.calendar import WorkCalendar
from bot.language.marking.days import Day, DaySpan, Tense, monday, shifted_month
from bot.language.marking.feasts import FIXED
from bot.language.marking.marks import DAY, LENGTH, NUMBER, PERIOD, Marks
from bot.language.marking.numbers import small
from bot.language.phrase import phrase

Span = tuple[date, date]
A_DAY, A_MONTH, _FAR = timedelta(days=1), timedelta(days=31), timedelta(days=182)

_MAY_BE = phrase("近|过去|[前后头来旬截月]|这[两俩三半]|至今|到现在|到今天|季度|[到至](?:周|星期|礼拜)")
_HOW_MANY = "[0-9]{1,2}|[一两二三四五六七八九十俩仨半]{1,2}"
_ROLLING = phrase(
    f"(?:(?P<back>最近|近|过去)的?|(?P<ahead>未来|接下来|今后|往后)的?|(?P<of_the_year>今?年的?前|头)|(?<![提以之目周日号月底])(?P<before>前)|(?P<around>这)(?!一))"
    f"(?P<many>{_HOW_MANY})个?(?P<unit>月|季度|周(?![一二三四五六日])|星期|礼拜|天|年)"
)
_BEGINS = {**FIXED, "年初": (1, 1), "开年": (1, 1), "入夏": (6, 1), "入秋": (9, 1), "入冬": (11, 1)}
_BOUND = f"(?P<bound>{DAY}|{PERIOD}|(?:{'|'.join(_BEGINS)})节?)"
_SINCE = phrase(f"{_BOUND}(?:[以之]后|以来|至今|到现在|到今天|(?<=[节庆旦一])后)")
_UNTIL = phrase(f"(?:截[至止]到?|(?:年初|开年)到){_BOUND}")
_BEFORE = phrase(f"(?P<bound>{DAY}|{PERIOD})(?:[以之]前|(?<={DAY})前(?=都?有?谁))")
"""国庆前 is no period [talk 6]."""
_DAY_TO_DAY = phrase(f"({DAY})[到至]({DAY})")
_MONTHS = {"月": 1, "季度": 3}
_FIRST_ONES = phrase(f"(?<![提以之目])前({PERIOD})")
_PARTS = {
    "上旬": (1, 10),
    "中旬": (11, 20),
    "中下旬": (11, 31),
    "下旬": (21, 31),
    "上半月": (1, 15),
    "下半月": (16, 31),
}
_PART_OF_A_MONTH = phrase(f"({PERIOD})的?({'|'.join(_PARTS)})")
_MONTHS_OF_IT = phrase(
    f"(?P<of>{PERIOD})的?(?:(?P<head>[前头第])|最?后|(?P<middle>中间那?))(?P<many>{LENGTH}|一?个月|{NUMBER}个月)"
)
"""本季度前两个月"""
_SOME_MONTHS = phrase(
    f"({NUMBER})(?:[到至~-]|(?<=..)[、和]|、(?=.[^：，。]*$)|(?:、{NUMBER}){{1,4}}、)({PERIOD})"
)
_NEIGHBOURS = phrase("(?<![十一二三四五六七八九0-9])(?:([一二三四五六七八])([二三四五六七八九]))(月|季度)")


@dataclass(frozen=True, slots=True)
class Spans:
    """Of one marked text, read on one day."""

    text: str
    marks: Marks
    today: date
    tense: Tense
    calendar: WorkCalendar

    def found(self) -> Span | None:
        """None where no such stretch is said."""
        words = self.marks.plain(self.text)
        if not _MAY_BE.search(words) or (re.search(DAY, self.text) and self._names_a_period()):
            return None
        ways: tuple[tuple[re.Match[str] | None, Callable[[re.Match[str]], Span | None]], ...] = (
            (_UNTIL.search(self.text), self._until),
            (_DAY_TO_DAY.search(self.text), self._to_a_weekday),
            (_SINCE.search(self.text), self._since),
            (_BEFORE.search(self.text), self._before),
            (_PART_OF_A_MONTH.search(self.text), self._part_of_a_month),
            (_MONTHS_OF_IT.search(self.text), self._months_of_it),
            (_SOME_MONTHS.search(self.text), self._some_months),
            (_FIRST_ONES.search(self.text), self._first_quarters),
            (_NEIGHBOURS.search(words), self._neighbours),
            (None if self._names_its_time() else _ROLLING.search(words), self._rolling),
        )
        span = next((way(said) for said, way in ways if said is not None), None)
        return span if span is not None and span[0] <= span[1] else None

    def _names_its_time(self) -> bool:
        """十一月到十二月这两个月"""
        return re.search(DAY, self.text) is not None or self._names_a_period()

    def _names_a_period(self) -> bool:
        return any(self.marks.value(one).unit != "year" for one in re.findall(PERIOD, self.text))

    def _of(self, bound: str, tense: Tense | None = None) -> Span | None:
        """11月15号之前, said in December, is not of next November."""
        named = _BEGINS.get(bound.removesuffix("节")) or _BEGINS.get(bound)
        said = Day(month=named[0], day=named[1]) if named else self.marks.value(bound)
        found = self._in(said, tense or self.tense)
        return self._in(said, Tense.PAST) if found and found[0] - self.today > _FAR else found

    def _in(self, said: Day | DaySpan, tense: Tense) -> Span | None:
        if isinstance(said, DaySpan):
            return said.span(self.today, tense)
        day = said.on(self.today, tense, self.calendar)
        return None if day is None else (day, day)

    def _to_a_weekday(self, said: re.Match[str]) -> Span | None:
        """下周一到周三: of the same week."""
        first, last = self._of(said[1]), self.marks.value(said[2])
        if first is None or not last.weekday or last.week is not None or last.day is not None:
            return None
        return first[0], first[0] + timedelta(days=(last.weekday - first[0].isoweekday()) % 7)

    def _since(self, said: re.Match[str]) -> Span | None:
        bound = self._of(said["bound"], None if said[0].endswith("后") else Tense.PAST)
        if bound is None:
            return None
        if (
            said["bound"].removesuffix("节") in _BEGINS
            and not said[0].endswith("后")
            and bound[0] > self.today
        ):
            return bound[0].replace(year=bound[0].year - 1), self.today  # 年初以来, said in December
        return bound[0], max(self.today, bound[1]) if bound[0] < self.today else max(
            bound[1], bound[0] + A_MONTH
        )

    def _until(self, said: re.Match[str]) -> Span | None:
        bound = self._of(said["bound"])
        return None if bound is None else (bound[1].replace(month=1, day=1), bound[1])

    def _before(self, said: re.Match[str]) -> Span | None:
        """Of what is to come from today on; of what has been from the year's beginning."""
        bound = self._of(said["bound"])
        if bound is None:
            return None
        last = bound[0] if re.fullmatch(DAY, said["bound"]) else bound[0] - A_DAY
        return (self.today if last >= self.today else last.replace(month=1, day=1)), last

    def _part_of_a_month(self, said: re.Match[str]) -> Span | None:
        month: DaySpan = self.marks.value(said[1])
        (first, last), (begins, ends) = month.span(self.today, self.tense), _PARTS[said[2]]
        return (
            (first.replace(day=begins), last.replace(day=min(ends, last.day)))
            if month.unit == "month"
            else None
        )

    def _months_of_it(self, said: re.Match[str]) -> Span | None:
        first, last = self.marks.value(said["of"]).span(self.today, self.tense)
        count, months = self.marks.plain(said["many"]), range(first.month, last.month + 1)
        many = small(count.removesuffix("个月") or "1") if count.endswith("个月") else 0
        if not 0 < many < len(months) or first.day > 1 or (said["middle"] and len(months) != 3):
            return None
        if said["middle"] or said["head"] == "第":
            some = months[1:2] if said["middle"] else months[many - 1 : many]
        else:
            some = months[:many] if said["head"] else months[-many:]
        return date(first.year, some[0], 1), _end_of(first.year, some[-1])

    def _some_months(self, said: re.Match[str]) -> Span | None:
        """7到9月, 10、11月"""
        month: DaySpan = self.marks.value(said[2])
        last, begins = month.span(self.today, self.tense)[1], self.marks.value(said[1])
        is_a_month = month.unit == "month" and month.number is not None and begins in range(1, last.month)
        is_a_row = said.start() > 0 or said[0][1:-1] != "、" or begins == last.month - 1  # not 1、11月…
        return (date(last.year, int(begins), 1), last) if is_a_month and is_a_row else None

    def _first_quarters(self, said: re.Match[str]) -> Span | None:
        """前三季度"""
        quarter: DaySpan = self.marks.value(said[1])
        last = quarter.span(self.today, Tense.PAST)[1]
        return (last.replace(month=1, day=1), last) if quarter.unit == "quarter" and quarter.number else None

    def _neighbours(self, said: re.Match[str]) -> Span | None:
        """七八月, 二三季度"""
        first, second, unit = small(said[1]), small(said[2]), "month" if said[3] == "月" else "quarter"
        if second != first + 1 or second * _MONTHS[said[3]] > 12:
            return None
        last = DaySpan(unit, number=second).span(self.today, self.tense)[1]
        return date(last.year, (first - 1) * _MONTHS[said[3]] + 1, 1), last

    def _rolling(self, said: re.Match[str]) -> Span | None:
        today, unit = self.today, said["unit"]
        half = said["many"] == "半"
        many = 1 if half else small(said["many"].replace("俩", "两").replace("仨", "三"))
        months = (6 if half else 12 * many) if unit == "年" else 0 if half else many * _MONTHS.get(unit, 0)
        days = timedelta(days=15 if half else many if unit == "天" else 7 * many)
        if said["of_the_year"] or (said["before"] and (unit == "季度" or (half and unit == "年"))):
            return (date(today.year, 1, 1), _end_of(today.year, months)) if 0 < months <= 12 else None
        if unit == "天" and (half or not (said["back"] or said["ahead"])):
            return None  # 这两天 and 前两天 count nothing
        if said["ahead"] or (said["around"] and self.tense is Tense.FUTURE):
            return today, _months_on(today, months) if months else today + days
        if said["before"] and months:
            return _months_on(today.replace(day=1), -months), today.replace(day=1) - A_DAY
        if said["before"]:
            return monday(today) - days, today
        return _months_on(today, -months) if months else today - days, today


def _end_of(year: int, month: int) -> date:
    return date(year, month, monthrange(year, month)[1])


def _months_on(day: date, months: int) -> date:
    last = _end_of(*shifted_month(day, months))
    return last.replace(day=min(day.day, last.day))
