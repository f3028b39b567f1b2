"""24吧; 改成40: a number without its unit is no yes, and takes the place of the value that it is near [decision 143]."""

from datetime import date, timedelta

from bot.language.intents import Slots, Values, Waiting
from bot.language.marking.items import LAST_OF_A_MONTH
from bot.language.marking.marks import LENGTH, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_BARE = phrase(
    f"(?:[好行哦那，。 ]|不对|(?:[说打写记])?错了|还是|应该|日[期子]|[改换][成为到]?|是)*({NUMBER})(?:就行|好了)?[吧啊。]*"
    "(?:，(?:时间|地点|别的|其[他余]的?)都?不变。?)?"
)
_A_DATE = phrase("[0-9]{4}-[0-9]{2}-[0-9]{2}")
_ONLY_A_VALUE = phrase(
    f"(?:那|就|还是)?(?:{PERIOD}|{PART}|{TIME}|{LENGTH}|{NUMBER}[个人位名次条项分星月]?){{1,3}}[的吧呢呀啊。]{{0,3}}"
)
"""下周吧, 3人吧: what it would change may not be known, but it is no yes."""
_A_NOD = phrase("(?:1+|6{2,}|100)。?")
A_WEEK, A_FEW_HOURS, A_DAYS_WORK, AN_HOUR = 7, 3, 8, 60


def bare_number(said: Said) -> float | None:
    found = None if _A_NOD.fullmatch(said.words) else _BARE.fullmatch(said.text)
    return said.marks.value(found[1]) if found else None


def is_not_on_it(said: Said, waiting: Waiting) -> bool:
    """To repeat a number that a card shows, such as how many came, is a way to say yes."""
    number = bare_number(said)
    if number is None and _ONLY_A_VALUE.fullmatch(said.text) and not _A_NOD.fullmatch(said.words):
        return True
    shown = [value for one in waiting.readings for value in one.slots.values()]
    days = [int(one[-2:]) for one in shown if isinstance(one, str) and _A_DATE.fullmatch(one)]
    return number is not None and number not in (*shown, *days)


def in_its_place(said: Said, slots: Slots, its_day: str) -> Values:
    """`its_day`: the slot of a day to come, if there is one. Nothing where it is near to several values, or to none."""
    number = bare_number(said) if said.words.rstrip("。") not in ("0", "2") else None  # those say no
    if number is None:
        return {}
    each = (_day(number, slots, its_day, said.today), _hour(number, slots), _minutes(number, slots))
    fitting = list(filter(None, each))
    return fitting[0] if len(fitting) == 1 else {}


def _day(number: float, slots: Slots, slot: str, today: date) -> Values:
    if slot not in slots:
        return {}
    near = (date.fromisoformat(slots[slot]) + timedelta(days=by) for by in range(-A_WEEK, A_WEEK + 1) if by)
    return next(({slot: day.isoformat()} for day in near if day.day == number and day >= today), {})


def _hour(number: float, slots: Slots) -> Values:
    if "time" not in slots:
        return {}
    was = int(slots["time"][:2])
    near = (hour for hour in range(was - A_FEW_HOURS, was + A_FEW_HOURS + 1) if hour != was and 0 < hour < 24)
    return next(({"time": f"{hour:02}:00"} for hour in near if number in (hour, hour - 12)), {})


def _minutes(number: float, slots: Slots) -> Values:
    """Few are hours, where it was an hour or more; a round number is minutes, where it is no day or head count."""
    was = slots.get("minutes", 0)
    if number <= A_DAYS_WORK:
        return {"minutes": round(AN_HOUR * number)} if was >= AN_HOUR and number > 0 else {}
    is_round = number % 5 == 0 and number <= A_DAYS_WORK * AN_HOUR / 2
    return (
        {"minutes": int(number)} if was and is_round and (was < AN_HOUR or number > LAST_OF_A_MONTH) else {}
    )
