"""What a message is to the exchange before it: 要得，你讲一声; 记上了吧; 不用，我自己说 [decision 43].

The weights are made by learning/sequels.py.
"""

from enum import StrEnum

from bot.language.marking.said import Said
from bot.language.weighed.weighing import Noticed, bearings, pieces, shipped, shown

TABLE = "sequels"


class Before(StrEnum):
    """What the bot did last."""

    LEAVE = "leave"
    STUDY = "study"  # or a check-in
    MEETING = "meeting"
    ENTRY = "entry"  # anything else that was written down
    SENT = "sent"
    REFERS = "refers"  # nothing, and named somebody who can
    LIST = "list"  # told who owes something
    ANSWER = "answer"
    CARD = "card"
    ALARM = "alarm"  # brought a reminder of his own


class Sequel(StrEnum):
    TELL = "tell"  # somebody is to be told of that
    NO = "no"  # nobody is
    STANDS = "stands"  # whether and how it was done
    CHANGE = "change"
    AGAIN = "again"  # remind me once more
    THANKS = "thanks"
    NEW = "new"  # a matter of its own


WROTE = frozenset({Before.LEAVE, Before.STUDY, Before.MEETING, Before.ENTRY})


def sequel(said: Said, before: Before) -> tuple[Sequel, float]:
    """The likeliest, and by how much more speaks for it than for a matter of its own."""
    weights = shipped(TABLE).weighed(*noticed(said, before))
    best = max((one for one in Sequel if can_follow(one, before)), key=weights.__getitem__)
    return best, weights[best] - weights[Sequel.NEW]


def can_follow(one: Sequel, before: Before) -> bool:
    if before is Before.CARD:  # all else is a yes, a no or a change, and has been looked for
        return one in (Sequel.STANDS, Sequel.NEW)
    return {Sequel.CHANGE: before in WROTE, Sequel.AGAIN: before is Before.ALARM}.get(one, True)


def noticed(said: Said, before: Before) -> Noticed:
    text = shown(said).replace(" ", "，")
    facts = [
        "wrote" if before in WROTE else before.value,
        f"asks {said.in_its_mood().asks}",
        f"length {min(len(text) // 5, 4)}",
        f"colon {'：' in text}",
        *(f"names {kind}" for kind in "NEDTL" if kind in text),
    ]
    return [*pieces(f"^{text}$", 2), *bearings(text)], facts
