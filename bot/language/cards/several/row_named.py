"""2号改成赵磊; 周日那次还有祁佳; 都往后推一周: which rows of a card of several a message begins with [decision 85]."""

import re
from collections.abc import Callable, Sequence
from datetime import date

from bot.language.cards.several.rows import RowsMeant, by_their_places
from bot.language.intents import PEOPLE, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WELL = "(?:不对|[好嗯哦那把，。 ])*"
_THAT_ONE = "的?(?:[那这]一?[个次条场项回])?的?"
_BY_NUMBER = phrase(f"{_WELL}第?(?P<number>[0-9]{{1,3}})[号条]{_THAT_ONE}(?![，、和]|[0-9]+号)(?P<rest>.+)")
_BY_DAY = phrase(f"{_WELL}(?P<day>{DAY})(?:的?[那这]一?[个次条场项回]的?|的(?!{EVENT}))(?P<rest>.+)")
_BY_DATE = phrase(f"{_WELL}(?P<day>[0-9]{{1,2}})[号日]的?[那这]一?[个次条场项回]的?(?P<rest>.+)")
_BY_KINDS = phrase(f"{_WELL}(?P<kinds>{EVENT}(?:[、和跟]{EVENT})+)都(?P<rest>.+)")
_BY_TOPIC = phrase(f"{_WELL}(?P<topic>[^，。 那这]{{2,8}})的?[那这]一?[个次条场项回]的?(?P<rest>.+)")
_ALL = phrase(f"{_WELL}(?:[两三四几]个会?)?(?:全部?|都)+(?P<rest>(?:往[前后]|[推提顺]).+)")
_HIS_ROW = "的?(?:那[个次条])?"


def rows_named(said: Said, card: Sequence[Reading]) -> RowsMeant | None:
    """By number, place, day, kind, topic, or by somebody who is in one row alone."""

    def those(fits: Callable[[Reading], object], rest: str, *, several: bool = False) -> RowsMeant | None:
        rows = frozenset(at for at, one in enumerate(card) if fits(one))
        return RowsMeant(rows, rest) if len(rows) == 1 or (rows and several) else None

    words, text, plain = said.words, said.text, said.marks.plain
    if all("item" in one.slots for one in card) and (found := _BY_NUMBER.fullmatch(words)):
        return those(lambda one: str(one.slots["item"]) == found["number"], found["rest"])
    if placed := by_their_places(words, len(card)):
        return placed
    if dated := _BY_DATE.fullmatch(words):
        return those(lambda one: one.slots.get("date", "").endswith(f"-{dated['day']:0>2}"), dated["rest"])
    if day := _BY_DAY.fullmatch(text):
        days = {str(said.marks.value(day["day"]).on(said.today, tense, said.calendar)) for tense in Tense}
        weekday = said.marks.value(day["day"])
        return those(
            lambda one: _is_on(one, days, weekday.weekday if weekday.week is None else None),
            plain(day["rest"]),
        )
    if kinds := _BY_KINDS.fullmatch(text):
        codes = {one.event for one in said.part(kinds["kinds"]).values(EVENT)}
        return those(lambda one: one.slots.get("event") in codes, plain(kinds["rest"]), several=True)
    if every := _ALL.fullmatch(words):
        return those(bool, every["rest"], several=True)
    topic = _BY_TOPIC.fullmatch(words)
    by_topic = (
        those(lambda one: topic["topic"] in one.slots.get("topic", ""), topic["rest"]) if topic else None
    )
    return by_topic or _of_somebody(said, card)


def _is_on(row: Reading, days: set[str], weekday: int | None) -> bool:
    on = row.slots.get("date")
    return on in days or (on is not None and date.fromisoformat(on).isoweekday() == weekday)


def people_of(row: Reading) -> list[str]:
    return [*(row.slots.get(PEOPLE) or row.slots.get("names") or filter(None, [row.slots.get("name")]))]


def _of_somebody(said: Said, card: Sequence[Reading]) -> RowsMeant | None:
    """His name goes where the row is his alone, and stays where it tells what becomes of him."""
    first = next((one.name for one in said.known() if said.words.startswith(one.name)), "")
    rows = [at for at, one in enumerate(card) if first in people_of(one)]
    if len(rows) != 1 or re.search("也(?![是不])", said.words):
        return None
    is_his_alone = people_of(card[rows[0]]) == [first] and len(said.known()) == 1
    return RowsMeant(
        frozenset(rows), re.sub(f"^{first}{_HIS_ROW}", "", said.words) if is_his_alone else said.words
    )


_ONE_MORE = phrase(f"{_WELL}(?:再加上?|还有|另外加)一?[个场次]?(?P<rest>.{{6,}})")


def one_more_row(said: Said) -> str:
    """再加一个党课，下周三上午10点: the words for it."""
    found = _ONE_MORE.fullmatch(said.words) if said.event() is not None and said.names_a_day() else None
    return found["rest"] if found else ""
