"""What teaches which part a name, a day, an hour or a room plays (bot/language/weighed/cast.py, replanning.py)."""

from collections.abc import Iterator, Sequence
from pathlib import Path

from bot.language.marking.said import Said
from bot.language.weighed import cast, replanning
from bot.language.weighed.cast import Bound, Recorded
from bot.language.weighed.weighing import YES, Noticed
from learning import house, stories
from learning.tables import Lesson, Made, learnt, yes_or_no

FACT, FAINT = 0.2, {cast.CONCERNED: 0.22, cast.HOW: 0.33, cast.BOUNDS: 0.26, replanning.TABLE: 0.22}
RECORDED = dict(zip("假缺迟到不换也", Recorded, strict=True))
KINDS = ("names", "days", "plans")
NEW = "新早晚"
BOUNDS = dict(zip("起止回 ", Bound, strict=True))


def _labelled(files: Sequence[Path]) -> Iterator[tuple[Said, dict[int, str]]]:
    return (stories.labelled(line) for file in files for (line,) in house.rows(file))


def of_people(files: Sequence[Path]) -> Iterator[tuple[Said, dict[str, Recorded]]]:
    """Without those messages in which somebody has a label who was not known for a person."""
    for said, labels in _labelled(files):
        at = {place: who for who, places in cast.people(said).items() for place in places}
        if labels.keys() <= at.keys():
            yield said, {at[place]: RECORDED[label] for place, label in labels.items()}


def of_days(files: Sequence[Path]) -> Iterator[tuple[Said, dict[int, Bound]]]:
    for said, labels in _labelled(files):
        if labels.keys() <= set(cast.days(said)):
            yield said, {at: BOUNDS[labels.get(at, " ")] for at in cast.days(said)}


def of_plans(files: Sequence[Path]) -> Iterator[Lesson]:
    for said, labels in _labelled(files):
        new = {at for at, label in labels.items() if label in NEW}
        each = replanning.values(said)
        if new <= {one.end() - 1 for one in each}:
            yield from (yes_or_no(replanning.of_a_value(said, one), one.end() - 1 in new) for one in each)


def _lesson(noticed: Noticed, answer: str) -> Lesson:
    return Lesson("", tuple(noticed[0]), tuple(noticed[1]), answer)


def tables() -> Made:
    names, days, plans = map(stories.files, KINDS)
    each = [
        (said, at, how.get(who)) for said, how in of_people(names) for who, at in cast.people(said).items()
    ]
    whether = [yes_or_no(cast.of_one_named(said, at), how is not None) for said, at, how in each]
    yield cast.CONCERNED, learnt(whether, FACT, FAINT[cast.CONCERNED], only=YES)
    stands = [_lesson(cast.of_how_he_stands(said, at), how) for said, at, how in each if how is not None]
    yield cast.HOW, learnt(stands, FACT, FAINT[cast.HOW], telling=True)
    bounds = [
        _lesson(cast.of_a_day(said, at, last), one)
        for said, its in of_days(days)
        for (at, one), last in zip(its.items(), [Bound.NONE, *its.values()], strict=False)
    ]
    yield cast.BOUNDS, learnt(bounds, FACT, FAINT[cast.BOUNDS])
    yield (
        replanning.TABLE,
        learnt(list(of_plans(plans)), FACT, FAINT[replanning.TABLE], only=YES),
    )
