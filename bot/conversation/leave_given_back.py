"""Who needs a leave no more is shown that one, of however many he has; or is asked which [decision 102]."""

from collections.abc import Sequence

from bot import wording
from bot.affairs import leave
from bot.conversation.just_said import JUST
from bot.conversation.leave_again import REPLACES
from bot.conversation.record_named import taking_back, traits
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.domain.activity import Leave, Reason
from bot.language.context import replies
from bot.language.context.given_back import (
    GivenBack,
    can_only_come,
    day_within,
    given_and_wanted,
    given_back,
    has_come,
    only_its_reason_is_gone,
)
from bot.language.context.leave_changed import gives_back_only_an_end
from bot.language.context.which_record import Traits, of_more_than_a_leave
from bot.language.intents import Asked, Choice, Intent, PartSaid, Reading, Sure, Understanding
from bot.language.marking import away
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import MOST_CHOICES, Said, reading
from bot.store.entry import OwnRecord
from bot.store.work import Work

_TAKEN_FOR = frozenset(
    {Intent.OTHER, Intent.HELP, Intent.REVOKE, Intent.LEAVE, Intent.QUERY_OWN, Intent.CANCEL, Intent.AMEND}
)
_HAS_BEEN = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY})


def needed_no_more(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where a plain word to withdraw it goes its usual way."""
    if gives_back_only_an_end(said):
        return None
    if of_more_than_a_leave(said):
        return None
    plainly = _plainly(alone)
    is_no_deed = bool(plainly & _HAS_BEEN) and can_only_come(said)
    standing = _standing(message, work) if plainly <= _TAKEN_FOR or is_no_deed else []
    found = None
    if standing:
        just_asked = _has_just_asked(message, standing, work)
        found = given_back(said, _traits(message, standing, work), just_asked=just_asked)
    if found is None and (
        needless := _without_its_reason(said, standing) or _not_begun(alone, said, standing)
    ):
        return Understanding((taking_back(_as_records(message, needless)),))
    if found is None:
        kind = "will come then" if standing else "will come"
        return Understanding((Reading(Intent.OTHER, {"kind": kind}),)) if is_no_deed else None
    meant = [standing[at] for at in found.meant]
    starts = [one.start for one in meant]
    if has_come(said) and (starts == [message.today] or (found.is_open and message.today in starts)):
        return Understanding((Reading(Intent.CHECK_IN),))  # which withdraws it
    if plainly == {Intent.REVOKE} and (not found.by_name or _is_named_in(alone.readings[0], meant)):
        return None
    if any(one.start < one.end for one in meant) and found.clause.span(Tense.FUTURE):
        return _a_day_of_it(found, meant) if plainly != {Intent.REVOKE} else None
    if not found.is_open:
        return Understanding((taking_back(_as_records(message, meant)),))
    choices = tuple(
        Choice(wording.leave(one), readings=(taking_back(_as_records(message, [one])),))
        for one in meant[:MOST_CHOICES]
    )
    return Understanding((Reading(Intent.REVOKE),), Asked("请问撤销哪一条？", choices))


def _without_its_reason(said: Said, standing: Sequence[Leave]) -> list[Leave]:
    """The one leave for duty, of that day if he names one; it is shown before it goes."""
    on = said.glance(Tense.FUTURE)
    meant = [
        one
        for one in standing
        if one.reason is Reason.OFFICIAL_DUTY and (on is None or one.start <= on <= one.end)
    ]
    return meant if len(meant) == 1 and only_its_reason_is_gone(said) else []


def _not_begun(alone: Understanding, said: Said, standing: Sequence[Leave]) -> list[Leave]:
    """销假, of the one leave that still lies ahead: he cannot be back from it."""
    is_back = [one.slots.get("kind") for one in alone.readings] == ["back from leave"]
    on = said.glance(Tense.FUTURE)
    meant = [one for one in standing if on is None or one.start <= on <= one.end]
    is_ahead = len(meant) == 1 and meant[0].start > said.today
    return meant if is_back and is_ahead and not said.says(Cue.HAS_RETURNED) else []


def for_another_day(message: Message, alone: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """He can come on the day of one, and not on another: one card for both."""
    if message.tap is not None or not _plainly(alone) <= _TAKEN_FOR | _HAS_BEEN:
        return ()
    for given, wanted in given_and_wanted(message.reader.marked(message.text, message.sender, message.at)):
        standing = _standing(message, work)
        found = given_back(given, _traits(message, standing, work))
        days = _days_wanted(message, wanted)
        if found is None or len(found.meant) > 1 or not days:
            continue
        one, why = standing[found.meant[0]], away.reason(wanted.words)
        first, last = (str(days.get(name) or days.get("date")) for name in ("from", "to"))
        then = [each for each in standing if first <= str(each.end) and str(each.start) <= last]
        if one.start < one.end or one in then:
            continue
        asked = reading(Intent.LEAVE, **{"reason": why or one.reason, **days, REPLACES: one.id})
        has_it = bool(then)
        return (
            PartSaid(
                message.text, Understanding((taking_back(_as_records(message, [one])) if has_it else asked,))
            ),
        )
    return ()


def _days_wanted(message: Message, wanted: Said) -> dict[str, object]:
    """The slots of the one leave that the words ask for, with its days."""
    told, *others = message.reader.closely(wanted.words, message.sender, message.at).readings
    if told.intent is Intent.LEAVE and not others and {"date", "from"} & set(told.slots):
        return dict(told.slots)
    on = wanted.glance(Tense.FUTURE) if not others and told.intent in _TAKEN_FOR else None
    return {"date": str(on), "event": wanted.event_code()} if on else {}


def _is_named_in(told: Reading, meant: Sequence[Leave]) -> bool:
    """By its day, or by its meeting alone."""
    on, event = told.slots.get("date"), told.slots.get("event")
    return len(meant) == 1 and (
        on == str(meant[0].start) if on else event is not None and event == meant[0].event
    )


def _a_day_of_it(found: GivenBack, meant: Sequence[Leave]) -> Understanding | None:
    on = day_within(found.clause, meant[0].start, meant[0].end) if len(meant) == 1 else None
    return Understanding((Reading(Intent.OTHER, {"kind": "can come", "date": str(on)}),)) if on else None


def _plainly(alone: Understanding) -> set[Intent]:
    return {one.intent for one in alone.readings if alone.asked is None and alone.sure is Sure.QUITE}


def _standing(message: Message, work: Work) -> list[Leave]:
    standing = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    return sorted(standing, key=lambda one: one.start)


def _has_just_asked(message: Message, standing: Sequence[Leave], work: Work) -> bool:
    last = work.own.last(message.sender.account, message.at - JUST)
    is_his = last is not None and last.leave in standing
    return is_his and replies.is_of_his_leave(shown_before_the_notice(message, work))


def _as_records(message: Message, leaves: Sequence[Leave]) -> list[OwnRecord]:
    return [OwnRecord("leave", one.id, message.at, leave=one) for one in leaves]


def _traits(message: Message, leaves: Sequence[Leave], work: Work) -> list[Traits]:
    return [traits(one, message, work) for one in _as_records(message, leaves)]
