"""周四我出差; 日子定二十五号啊: whether some words leave the card as it is [decision 221].

A day or a name in them proves nothing either way, so this is weighed; the weights are made by learning/leaves_it.py.
"""

from collections.abc import Iterator

from bot.language.cards import settling
from bot.language.intents import Intent, Settles, Understanding, Waiting
from bot.language.marking.said import Said
from bot.language.weighed.weighing import Noticed, bearings, pieces, shipped, speaks_for

TABLE = "leaves_it"
LONGEST = 60
SURELY, HARDLY, NOT_AT_ALL = 0.4, 0.0, -0.4
"""So much must speak for a mere remark; below the second a yes waits, below the third a change is looked for."""
_LEVELS = (-1.5, -1.0, -0.5, 0.0, 0.5, 1.0)
_KINDS = {
    **dict.fromkeys((Intent.LOG_MEETING, Intent.LOG_ACTIVITY, Intent.LOG_STUDY, Intent.LOG_TALK), "was"),
    **dict.fromkeys((Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.NOTIFY, Intent.LEAVE), "will"),
}


def how_much_it_leaves_it(said: Said, alone: Understanding, waiting: Waiting) -> float:
    """Above zero more speaks for a mere remark than for an objection, an order, or a word for somebody else."""
    return speaks_for(TABLE, noticed(said, alone, waiting))


def noticed(said: Said, alone: Understanding, waiting: Waiting) -> Noticed:
    """Its words, also beside the kind of card; and what they would be to that card without a yes."""
    text = settling.relative(said, waiting)[:LONGEST].replace(" ", "，").strip("。！~")
    kind = _KINDS.get(waiting.readings[0].intent, "rules")
    words = [*pieces(f"^{text}$", 3), *bearings(text), *(f"{kind} {one}" for one in text)]
    as_an_answer = settling.noticed(said.source, said, alone, waiting)
    fits = [one for one in as_an_answer[1] if not one.startswith(("is ", "for "))]
    return list(dict.fromkeys(words)), [*fits, *_leanings(as_an_answer)]


def _leanings(found: Noticed) -> Iterator[str]:
    weights = shipped(settling.TABLE).weighed(*found)
    for how in (Settles.ASIDE, Settles.AMEND, Settles.CANCEL, Settles.NEW, Settles.CONFIRM):
        yield from (f"{how} above {level}" for level in _LEVELS if weights[how] > level)
