"""What the words of such a question say, part by part; nothing is filled in yet."""

from decimal import Decimal
from typing import Any

from bot.domain.figures import BEYOND, THREE_AND_ONE, Across, End, Quantity
from bot.language.figures.words import AMOUNT, UNKNOWN, N, Words
from bot.language.marking import numbers
from bot.language.marking.branches import OWN
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.language.phrase import phrase

Parts = dict[str, Any]
"""`figure`, `events`, `across`, `branches`, `times`, `limits`, `ends`, `many`, `order`, `change`; and what is only so or not."""

A_FEW = 3
COMPARING = frozenset({"than", "than_it", "compared", "either", "more"})
_WAYS = {"rose": End.HIGH, "fell": End.LOW, "bettered": End.BEST, "worsened": End.WORST}
_RATHER = {"rather_few": End.LOW, "rather_many": End.HIGH}
_WHICH_ONES = phrase("哪[几些]|的几[个家]")
_TOGETHER = (
    ({Quantity.LEAVE, Quantity.ABSENT}, Quantity.AWAY),
    ({Quantity.FOUND, Quantity.OPEN}, Quantity.OPEN),
    ({Quantity.FOUND, Quantity.OPEN, Quantity.OVERDUE}, Quantity.OVERDUE),
    ({Quantity.FOUND, Quantity.CLOSED}, Quantity.CLOSED),
    ({Quantity.FOUND, Quantity.CLOSED_RATE}, Quantity.CLOSED_RATE),
)
"""逾期没整改的问题 is one figure."""
_A_NUMBER, _AN_AMOUNT = phrase(N), phrase(AMOUNT)
_FROM_A_MONTH = phrase("[0-9]{1,2}(?=[到至~-])")
_A_SHARE = phrase("[%％成半]|百分")
_IN_POINTS = phrase("(?<!百)分")
_COUNTED = phrase(f"{N}[次场回条项个人名学小]")


class Unclear(Exception):
    """The words are known, and do not go together."""


def parts_of(said: Said, words: Words) -> Parts:
    """Those that are said.

    Raises:
        Unclear
    """
    named = [said.marks.value(one[-1]) for kind in ("named", "than_it") for one in words.get(kind, ())] + [
        OWN
    ] * ("ours" in words)
    events = [said.marks.value(one).event for one in words.get("event", ())]
    times = [_span(said, one) for one in words.get("time", ())]
    if None in events or None in times or len(words.get("a_group", ())) == 1:
        raise Unclear
    if any(one and one["from"] > str(said.today) for one in times):
        raise Unclear
    ways = [way for word, way in _WAYS.items() if word in words]
    if words.keys() & COMPARING:  # 请假多了会怎样 compares nothing
        ways += [way for word, way in (("more_now", End.HIGH), ("fewer_now", End.LOW)) if word in words]
    found = {
        "figure": _figure(words),
        "events": list(dict.fromkeys([*events, *THREE_AND_ONE * ("three_and_one" in words)])),
        "across": _across(words),
        "branches": list(dict.fromkeys(said.speaker.branch if one == OWN else one for one in named)),
        "times": times,
        "limits": _limits(words),
        "ends": [one for one in End if one in words],
        "many": max((int(Decimal(amount(one))) for one in words.get("many", ())), default=0),
        "order": End.LOW if "upwards" in words else End.HIGH * bool(words.keys() & {"downwards", "in_order"}),
        "change": bool(ways or words.keys() & {"change", "a_year_ago"}),
        "way": ways[0] if len(ways) == 1 else None,
        "rank": "rank" in words or "than_it" in words,
        "mean": "mean" in words or "a_month" in words,
        **{one: one in words for one in ("per_head", "a_year_ago", UNKNOWN)},
    }
    rather = [end for word, end in _RATHER.items() if word in words]
    if rather and not found["ends"] and words.keys().isdisjoint(COMPARING):
        found["ends"] = rather
    if found["ends"] and not found["many"] and ("最" not in said.words or _WHICH_ONES.search(said.words)):
        found["many"] = A_FEW
    return {name: value for name, value in found.items() if value}


def _span(said: Said, words: str) -> dict[str, str] | None:
    """Of 1-6月 only the last month is marked."""
    span, first = said.aside().part(words).span(Tense.PAST), _FROM_A_MONTH.match(words)
    is_of_one_month = span is not None and span["from"][:7] == span["to"][:7] and span["from"] != span["to"]
    if span is None or first is None or not is_of_one_month or not 0 < int(first[0]) < int(span["to"][5:7]):
        return span
    return {"from": f"{span['to'][:4]}-{int(first[0]):02}-01", "to": span["to"]}


def _figure(words: Words) -> Quantity | None:
    named = {one for one in Quantity if one in words}
    if not named and any("学时" in one for kind in BEYOND for one in words.get(kind, ())):
        return Quantity.HOURS
    if len(named) < 2:
        return next(iter(named), None)
    for several, one in _TOGETHER:
        if named <= several:
            return one
    raise Unclear


def unit_of(words: Words) -> str:
    """Of its limits: `share`, `points`, `count`, or none."""
    bounds = "".join(one for kind in (*BEYOND, "between", "mean") for one in words.get(kind, ()))
    units = {"share": _A_SHARE, "points": _IN_POINTS, "count": _COUNTED}
    return next((unit for unit, its_words in units.items() if its_words.search(bounds)), "")


def _across(words: Words) -> Across | None:
    named = [one for one in Across if one in words]
    if any(one.endswith("个人") for one in words.get("many", ())):
        named.append(Across.PERSON)
    if "a_group" in words:
        named.append(Across.GROUP)
    if "a_month" in words or ("course" in words and Across.QUARTER not in named):
        named.append(Across.MONTH)
    if len(set(named)) > 1 and Across.PERSON in named and "支部" in "".join(words.get(Across.BRANCH, ())):
        named.remove(Across.BRANCH if words[Across.BRANCH][0].startswith("各") else Across.PERSON)
    if len(set(named)) > 1:
        raise Unclear
    return named[0] if named else None


def _limits(words: Words) -> dict[str, str]:
    """Empty for the mean."""
    limits = {kind: amount(one) for kind in BEYOND for one in words.get(kind, ())}
    for one in words.get("between", ()):
        limits["at_least"], limits["at_most"] = sorted(map(amount, _AN_AMOUNT.findall(one)[:2]), key=Decimal)
    for one in words.get(Quantity.IN_A_ROW, ()):
        limits["at_least"] = amount(one) or str(A_FEW)
    return limits


def amount(words: str) -> str:
    """八成五 is 85.

    Raises:
        Unclear: 三四次
    """
    found = [
        numbers.parse(one) for one in _A_NUMBER.findall(words.replace("百分之", "").replace("一半", "50"))
    ]
    known = [one for one in found if one is not None]
    if known != found:
        raise Unclear
    return "" if not known else str(known[0] * 10 + sum(known[1:]) if "成" in words else known[0])
