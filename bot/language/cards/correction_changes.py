"""The correction of a record that still waits, and is itself put right."""

from bot.language.cards import roll
from bot.language.cards.meeting_changes import united
from bot.language.intents import Intent, Slots
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.changes import amend
from bot.language.weighed.reasons import reason


def changed_correction(said: Said, before: Slots) -> Slots:
    told = amend(said)
    return _corrected(before, {**(told.slots if told is not None else {}), **_of_him_alone(said, before)})


def _corrected(before: Slots, told: Slots) -> Slots:
    """The same record, with what is now said of it; who is named beside others is added to them."""
    new = {name: value for name, value in told.items() if name not in ("event", "date", "branch")}
    lists = {
        name: value
        for name, value in new.items()
        if isinstance(value, list) and isinstance(before.get(name), list)
    }
    now = {**before, **new, **{name: united(before[name], value) for name, value in lists.items()}}
    for part in ("names", "late", *roll.AWAY):  # he is on the list that was named last, and on no other
        for who in map(roll.name_of, new[part] if isinstance(new.get(part), list) else ()):
            now = roll.put(now, who, part, roll.reason_of(now, who))
    return now


def _of_him_alone(said: Said, before: Slots) -> Slots:
    """别记缺席呀，算公假: of the one whom the correction names."""
    named = roll.names_on(before)
    if len(named) != 1 or said.first(NAME) is not None or not _ON_LEAVE_AFTER_ALL.search(said.words):
        return {}
    return {"leave": [reading(Intent.LEAVE, name=named[0], reason=reason(said)).slots]}


_ON_LEAVE_AFTER_ALL = phrase("(?<![不别没])(?:算|记成?|改成?|是)(?:公务|因公)?(?:请|[公病事])假|请过假")
