"""Loose words that change the planned meeting in hand, or the one that they name [decision 113, 210]."""

from collections.abc import Callable
from datetime import date

from bot import wording
from bot.affairs.plans import COMING, agenda
from bot.conversation.just_planned import last_plan
from bot.conversation.utterance import Readings, Utterance
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, Activity, State
from bot.language.cards.some_of import still_open
from bot.language.context import moved_again, other_than_planned, replies
from bot.language.context.other_than_planned import Plan
from bot.language.intents import Intent, Reading, Values
from bot.language.marking.said import Said, reading


def moved_less(turn: Utterance) -> Readings:
    """地点不变, to a card on which something else still changes."""
    card = turn.on_the_card(Intent.MOVE_MEETING)
    less = _without_what_stays(turn.said, card[0]) if len(card) == 1 else None
    return (less,) if less else ()


def moved_in_any_words(turn: Utterance) -> Readings:
    """By the weights."""
    if not _may_be_a_move(turn) or not moved_again.may_be_weighed(turn.said):
        return ()
    return _changed(turn, _plan_in_hand(turn) or _plan_named(turn), moved_again.as_weighed)


def by_what_differs(turn: Utterance) -> Readings:
    """The meeting that he names, or has in hand, with whatever his words have and it has not [decision 210]."""
    said, card = turn.said, turn.card
    if card[1:] or not other_than_planned.may_be_a_change(said, is_in_hand=bool(card) or not said.event()):
        return ()
    if turn.on_the_card(Intent.PLAN_MEETING):
        return _announced_otherwise(said, card[0])
    if card != turn.on_the_card(Intent.MOVE_MEETING):
        return ()
    if card or said.event() is None:
        plan = (
            None
            if turn.is_plainly_something_but(*_TAKEN_FOR_A_MOVE, Intent.PLAN_MEETING)
            else _plan_in_hand(turn)
        )
    else:
        named = _coming(turn, other_than_planned.day_it_is_called_by(said))
        plan = named[0] if len(named) == 1 else None
    return _changed(turn, plan, lambda said, *now: other_than_planned.what_differs(said, Plan(*now)))


def _announced_otherwise(said: Said, card: Reading) -> Readings:
    slots = card.slots
    if "date" not in slots or said.event_code() not in (None, slots.get("event")):
        return ()
    shown = Plan(date.fromisoformat(slots["date"]), slots.get("time") or "", slots.get("place") or "")
    now = {
        "date" if name == "to" else name: one
        for name, one in other_than_planned.what_differs(said, shown).items()
    }
    return (Reading(card.intent, {**slots, **now}),) if now else ()


def _may_be_a_move(turn: Utterance) -> bool:
    is_its_card = turn.card == turn.on_the_card(Intent.MOVE_MEETING) and len(turn.card) < 2
    return (
        bool(turn.message.sender.offices)
        and is_its_card
        and not turn.is_plainly_something_but(*_TAKEN_FOR_A_MOVE)
    )


def _changed(
    turn: Utterance, plan: Activity | None, how: Callable[[Said, date, str, str], Values]
) -> Readings:
    if plan is None:
        return ()
    so_far = turn.card[0].slots if turn.card else {}
    on = date.fromisoformat(so_far["to"]) if "to" in so_far else plan.held_on
    now = how(turn.said, on, so_far.get("time", plan.starts_at or ""), so_far.get("place", plan.place))
    which = {"event": plan.event.value, "date": plan.held_on, "group": plan.group}
    return (reading(Intent.MOVE_MEETING, **{**so_far, **which, **now}),) if now else ()


def _coming(turn: Utterance, day: date | None) -> list[Activity]:
    """Those that he may change, of the kind, group and day that he names."""
    message, said, today = turn.message, turn.said, turn.message.today
    return [
        one
        for one in agenda(turn.work, message.house, message.sender.branch, today, today + COMING)
        if one.state is State.PLANNED or not one.id
        if said.event_code() in (None, one.event)
        and day in (None, one.held_on)
        and said.group() in (None, one.group)
        if permissions.may_log(message.sender, one, today)
    ]


def _plan_named(turn: Utterance) -> Activity | None:
    """The only one of its kind, or that of the day that is named."""
    if turn.card or turn.said.event() is None:
        return None
    each = (_coming(turn, day) for day in (None, moved_again.day_of_the_meeting(turn.said)))
    return next((coming[0] for coming in each if len(coming) == 1), None)


def _without_what_stays(said: Said, card: Reading) -> Reading | None:
    """Where something else on the card still changes."""
    stays = moved_again.what_stays(said)
    left = {name: value for name, value in card.slots.items() if name != stays}
    return (
        Reading(card.intent, left) if stays in card.slots and left.keys() & {"to", "time", "place"} else None
    )


_TAKEN_FOR_A_MOVE = (Intent.MOVE_MEETING, Intent.AMEND, Intent.REOPEN_ITEM, Intent.PLAN_ITEM)


def _plan_in_hand(turn: Utterance) -> Activity | None:
    """That of the card; else the one that he has just changed, or been told of."""
    message, said, day = turn.message, turn.said, moved_again.day_named(turn.said)
    coming = _coming(turn, day)
    if turn.card:
        slots = turn.card[0].slots
        meant = [
            one
            for one in coming
            if (one.event, str(one.held_on), one.group)
            == (slots.get("event"), slots.get("date"), slots.get("group"))
        ]
        return next(iter(meant), None)
    last, shown = last_plan(message, turn.work), turn.shown
    told_of = [one for one in coming if wording.day(one.held_on) in shown and EVENT_NAMES[one.event] in shown]
    if said.event() is not None and day is None and len(coming) > 1:
        return last if last in told_of and replies.has_moved(shown) else None
    is_the_only_one = said.event() is not None and turn.alone.readings[0].intent is not Intent.MOVE_MEETING
    if last in told_of or (last in coming and is_the_only_one):
        return last
    return told_of[0] if len(told_of) == 1 and replies.tells_of_plans(shown) else None


def left_open(turn: Utterance) -> Readings:
    card = turn.on_the_card(Intent.PLAN_MEETING)
    undecided = still_open(turn.said, card[0].slots) if len(card) == 1 else ""
    less = (
        Reading(one.intent, {name: value for name, value in one.slots.items() if name != undecided})
        for one in card
    )
    return tuple(less) if undecided else ()
