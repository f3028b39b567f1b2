"""我到手7800; 退休金能有六千二: what he earns a month, where he asks what his dues come to."""

from bot.language.marking.numbers import small
from bot.language.phrase import phrase

_DIGIT = "[一两二三四五六七八九]"
_A_SUM = phrase(
    f"(?<![0-9.])(?P<digits>[1-9][0-9]{{3,4}})(?![0-9.年])|(?P<many>{_DIGIT})(?P<unit>[千万])(?:(?P<more>{_DIGIT})[百千]?)?(?![0-9一两二三四五六七八九十百千零])"
)
_OF_PAY = phrase("到手|工资|退休金|退休费|养老金|收入|基数|月薪|税后")
_IS_NO_BASE = phrase("税前|年薪|一年|[千万百0-9一两二三四五六七八九]多|以[上下]|超过|不到")


def monthly_pay(words: str) -> int | None:
    """None unless he names one sum, and exactly."""
    sums = list(_A_SUM.finditer(words)) if _OF_PAY.search(words) and not _IS_NO_BASE.search(words) else []
    if len(sums) != 1:
        return None
    if sums[0]["digits"]:
        return int(sums[0]["digits"])
    unit = 10_000 if sums[0]["unit"] == "万" else 1_000
    many, more = (small(sums[0][name] or "0") for name in ("many", "more"))
    return many * unit + more * unit // 10
