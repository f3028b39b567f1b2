"""党务公开改成0.5; 还有微党课1分: what is said to a card of scores goes to the part that it names [decision 84]."""

from collections.abc import Sequence
from dataclasses import replace

from bot.language.exactly.points_given import BUT, readings_of, sheet
from bot.language.intents import Intent, Reading
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_NOT_THAT = phrase(
    "^(?:不对|错了|[，。 ])*不是[^，。 ]{2,10}?[，。 ]?而?是|^(?:不对|[说弄搞]?错了)[，。 ]*(?:应该)?是|^(?:改[成为]|应该是)"
)
"""不是台账，是党务公开1分: in the place of the one score on the card."""
_TAKES_BACK = phrase("不是|不要|不[评打记给]了|先不|别|去掉|算了|取消|确认")


def with_these_scores(said: Said, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """The card with each part's new figure, and with the parts that it lacked; nothing where it is a score of its own."""
    if said.asks or any(one.intent is not Intent.GRADE for one in card):
        return ()
    branches = tuple({str(one.slots.get("branch", "")) for one in card})
    instead = _NOT_THAT.search(said.text) if len(card) == 1 else None
    said = said.part(said.text[instead.end() :]) if instead else said
    last = card[-1].slots
    is_of_one_part = {one.slots.get("part") for one in card} == {last.get("part", "")} and not instead
    before = ((str(last["indicator"]), str(last["part"])),) if is_of_one_part else ()
    rows, rest = sheet(said, before)
    is_all = len(rest.words.strip("，。吧了 ")) <= 2 and not said.has(_TAKES_BACK)
    goes_on = rows != sheet(said)[0]  # 十二支部给2分
    if not is_all or not (goes_on or all({*row.branches} <= {*branches} for row in rows)):
        return ()
    if len(branches) > 1 and not all(row.branches for row in rows):
        return ()
    told = readings_of([replace(row, branches=row.branches or branches) for row in rows])
    now = {_row(one): one for one in (*(() if instead else card), *told)}
    return tuple(_beside(one, [*now.values()]) for one in now.values()) if told else ()


def _row(one: Reading) -> tuple[object, ...]:
    return tuple(one.slots.get(name) for name in ("branch", "indicator", "part"))


def _beside(one: Reading, card: Sequence[Reading]) -> Reading:
    """其他都满分 is of none that has a figure of its own."""
    if BUT not in one.slots:
        return one
    its = [
        each.slots for each in card if each.slots["branch"] == one.slots["branch"] and "part" in each.slots
    ]
    return Reading(one.intent, {**one.slots, BUT: [f"{each['indicator']} {each['part']}" for each in its]})
