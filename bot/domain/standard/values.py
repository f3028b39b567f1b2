"""The values of values that stand in a standard: how each is read from the file, and how it is said in Chinese.

Saying refuses nothing: what is not of the expected sort is said as it is written.
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from functools import partial
from typing import Generic, TypeVar

from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.document import TomlTable
from bot.domain.people import OFFICE_NAMES, ROLE_NAMES

T = TypeVar("T")
Code = TypeVar("Code", bound=str)

Day = tuple[int, int]
"""(month, day) of any year."""

Said = str | tuple[str, ...]
"""A value in words; a tuple where the order means nothing and what came and went is told."""


@dataclass(frozen=True, slots=True)
class Value(Generic[T]):
    read: Callable[[TomlTable, str], T]
    say: Callable[[object], Said]

    def within(self, **limits: int) -> "Value[T]":
        """The same with a `least` or a `most`."""
        return Value(partial(self.read, **limits), self.say)


# ---------------------------------------------------------------------- saying


def written(value: object) -> str:
    """Anything, so that different values read differently."""
    if isinstance(value, bool):
        return "是" if value else "否"
    if isinstance(value, int | float | Decimal):
        text = f"{Decimal(str(value)):f}"
        return text.rstrip("0").rstrip(".") if "." in text else text
    if isinstance(value, list):
        return "、".join(map(written, value)) or "无"
    if isinstance(value, Mapping):
        return f"（{'，'.join(f'{name} {written(one)}' for name, one in value.items())}）"
    return f"“{value}”"


def plain(value: object) -> str:
    return value if isinstance(value, str) else written(value)


def amount(unit: str, ahead: str = "") -> Callable[[object], str]:
    return lambda value: f"{ahead}{written(value)}{unit}"


def stars(value: object) -> str:
    """五星; above nine the number itself."""
    return f"{'一二三四五六七八九'[value - 1] if isinstance(value, int) and 0 < value < 10 else written(value)}星"


def share(value: object) -> str:
    """90%, 62.5%; what has no end as a decimal stays a fraction."""
    try:
        part = Fraction(str(value))
    except (ValueError, ZeroDivisionError):
        return written(value)
    hundredths = Decimal(part.numerator * 100) / part.denominator
    return f"{written(hundredths)}%" if Fraction(hundredths) == part * 100 else str(part)


def day(value: object) -> str:
    """2026年1月1日, 10月31日; what is no date stays as written."""
    date = re.fullmatch(r"(?:(\d{4})-)?(\d\d)-(\d\d)", str(value))
    if date is None:
        return written(value)
    year, month, of_month = date.groups()
    return f"{f'{year}年' if year else ''}{int(month)}月{int(of_month)}日"


def code(names: Mapping[Code, str]) -> Callable[[object], str]:
    known = {str(code): name for code, name in names.items()}
    return lambda value: known[value] if isinstance(value, str) and value in known else written(value)


def each(say: Callable[[object], str]) -> Callable[[object], Said]:
    """A list whose order means nothing."""
    return lambda values: tuple(map(say, values)) if isinstance(values, list | tuple) else written(values)


# ---------------------------------------------------------------------- values

TEXT = Value(TomlTable.text, written)
POINTS, OFF = Value(TomlTable.number, amount("分")), Value(TomlTable.number, amount("分", "扣"))
PERCENT, HOURS = Value(TomlTable.number, amount("%")), Value(TomlTable.number, amount("学时"))
SHARE = Value(TomlTable.share, share)
STARS, SOME_STARS = Value(TomlTable.whole, stars), Value(TomlTable.wholes, each(stars))
DATE, DATE_NEXT_YEAR = (
    Value(TomlTable.month_day, day),
    Value(TomlTable.month_day, lambda value: f"次年{day(value)}"),
)


def count(unit: str) -> Value[int]:
    return Value(TomlTable.whole, amount(unit))


DAYS, WORKING_DAYS, TIMES, YEARS = count("天"), count("个工作日"), count("次"), count("年")
SOME_DAYS = Value(TomlTable.wholes, each(amount("天")))
SOME_TEXTS, IDS = Value(TomlTable.texts, each(written)), Value(TomlTable.texts, each(plain))


def positive(sort: Value[T]) -> Value[Decimal]:
    """A number that something is divided by."""
    return Value(TomlTable.positive, sort.say)


def either(yes: str, no: str) -> Value[bool]:
    return Value(
        TomlTable.flag, lambda value: (yes if value else no) if isinstance(value, bool) else written(value)
    )


def choice(names: Mapping[str, str], *only: str) -> Value[str]:
    """One of these codes, or `only` of those that can be computed with."""
    return Value(partial(TomlTable.one_of, options=only or tuple(names)), code(names))


def choices(names: Mapping[Code, str], *only: str) -> Value[tuple[str, ...]]:
    return Value(partial(TomlTable.texts, options=only or tuple(names)), each(code(names)))


def _read_events(table: TomlTable, name: str) -> tuple[Event, ...]:
    return tuple(Event(code) for code in table.texts(name, list(Event)))


EVENTS = Value(_read_events, each(code(EVENT_NAMES)))

# ---------------------------------------------------------------------- codes that stand in several places

PERIODS = {"week": "每周", "month": "每月", "quarter": "每季度", "half_year": "每半年", "year": "每年", "continuous": "持续"}  # fmt: skip
QUARTERS: Mapping[object, str] = {1: "一季度", 2: "二季度", 3: "三季度", 4: "四季度"}
GRADES = {"good": "好", "fair": "较好", "average": "一般", "poor": "差"}
"""What a duty report is judged to be, by code, and how each is called."""

REVIEW_GROUPS = {
    "organ_committee": "机关党委",
    "branch_secretaries": "支部书记",
    "branch_members": "支部党员",
    "party_leading_group": "党组",
    "member_delegates": "党员代表",
}
"""Who judges a duty report, by code, and how each is called."""

PEOPLE: Mapping[str, str] = {
    **{role.value: name for role, name in ROLE_NAMES.items()},
    **{office.value: name for office, name in OFFICE_NAMES.items()},
    "branch_secretary": "支部书记", "assigned_inspectors": "承担任务的检查员", **REVIEW_GROUPS,
}  # fmt: skip
NOT_DUE = {
    "exempt": "老弱病党员", "seconded_elsewhere": "借调在外的党员", "not_yet_joined": "尚未转入的党员", "left": "已转出的党员",
}  # fmt: skip
NOT_APPLICABLE = {"full": "按满分计", "reweight": "在本方面内重新分配", "zero": "按零分计"}
