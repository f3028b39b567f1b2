"""Of several people who are told of together, each has his own hours, and his own entry to be put right [decision 78]."""

from collections.abc import Mapping, Sequence

from bot import wording
from bot.affairs import records
from bot.conversation.completing import INSTEAD
from bot.conversation.just_said import JUST
from bot.conversation.put_otherwise import as_trained
from bot.conversation.record_named import taking_back
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.domain import permissions
from bot.language.cards.company import company_of_a_deed
from bot.language.context.one_of_them import (
    own_lengths,
    tells_who_it_was,
    who_has_not_made_up,
    who_needs_none,
    whose_is_withdrawn,
)
from bot.language.intents import PEOPLE, Intent, Reading, Slots, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work

UNEVEN = "uneven"
"""The slot of a service at which some stayed longer than others."""


def each_his_own_length(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """A training is logged once for each number of hours; so is the one that he has just logged put right."""
    told = own_lengths(said)
    if told is None or not told.differ:
        return None
    if told.is_all_that_is_said:
        own = work.own.last(message.sender.account, message.at - JUST)
        each = with_their_hours(said, [as_trained([one], work) for one in own.trainings] if own else [])
        return Understanding(each) if each else None
    if [one.intent for one in alone.readings] != [Intent.LOG_ACTIVITY] or alone.asked is not None:
        return None
    slots = {name: alone.readings[0].slots[name] for name in ("activity", "date")}
    plain = message.reader.read(told.without, message.sender, message.at).readings[0].slots
    if "topic" in plain and plain.get("activity") == slots["activity"]:
        slots["topic"] = plain["topic"]
    minutes = told.laid_over(dict.fromkeys(company_of_a_deed(said.aside()).named))
    if slots["activity"] != "training":
        return Understanding((_one_service(message, slots, minutes),))
    is_whole = None not in minutes.values() and told.the_rest in (None, *minutes.values())
    return Understanding(_trainings(slots, minutes)) if is_whole else None


def _one_service(message: Message, slots: Slots, minutes: Mapping[str, int | None]) -> Reading:
    """It has one length: that of who stayed longest. A member logs his own."""
    by = message.sender
    if not permissions.may_keep_books(by, by.branch, message.today):
        return reading(Intent.LOG_ACTIVITY, **slots, minutes=minutes.get(by.name), people=list(minutes))
    longest = max(filter(None, minutes.values()))
    return reading(Intent.LOG_ACTIVITY, **slots, minutes=longest, people=list(minutes), **{UNEVEN: True})


def _trainings(slots: Slots, minutes: Mapping[str, int | None]) -> tuple[Reading, ...]:
    alike = {its: [name for name, his in minutes.items() if his == its] for its in minutes.values()}
    return tuple(
        Reading(Intent.LOG_ACTIVITY, {**slots, "minutes": its, PEOPLE: people})
        for its, people in alike.items()
    )


def with_their_hours(said: Said, shown: Sequence[Reading]) -> tuple[Reading, ...]:
    """张明改成6学时, of one training of several people; nothing where anything else is said, or shown."""
    is_of_trainings = all(one.slots.get("activity") == "training" and PEOPLE in one.slots for one in shown)
    told = own_lengths(said) if shown and is_of_trainings else None
    if told is None or not told.is_all_that_is_said or (tells_who_it_was(said) and not told.differ):
        return ()
    known = {name: one.slots.get("minutes") for one in shown for name in one.slots[PEOPLE]}
    is_one = len({(one.slots["date"], one.slots.get("topic")) for one in shown}) == 1
    slots = {name: value for name, value in shown[0].slots.items() if name != "names"}
    fits = is_one and len(known) > 1 and set(told.minutes) <= set(known)
    first, *others = _trainings(slots, told.laid_over(known))
    # the record that they take the place of can be taken back only once
    rest = (
        Reading(one.intent, {name: its for name, its in one.slots.items() if name != INSTEAD})
        for one in others
    )
    return (first, *rest) if fits else ()


def not_for_him_after_all(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """刘洋的不用请了 withdraws no leave of his own."""
    named = whose_is_withdrawn(said) if [one.intent for one in alone.readings] == [Intent.REVOKE] else None
    if (spared := who_needs_none(said)) is not None:
        lately = work.own.lately(message.sender.account, message.at - JUST)
        his = [one for one in lately if one.leave and one.leave.account == spared.account]
        if len(his) == 1 and f"{wording.comrade(spared)}的" in shown_before_the_notice(message, work):
            return Understanding((taking_back(his),))
    if named is None or named == message.sender or "what" in alone.readings[0].slots:
        return None
    return Understanding((reading(Intent.REVOKE, what="his_leave", name=named.name),))


def not_made_up_after_all(message: Message, said: Said, work: Work) -> Understanding | None:
    """郑一帆其实还没补: what the speaker has logged of that one is taken back, shown first."""
    named = who_has_not_made_up(said)
    told = [
        one
        for one in (records.of_his_own(work, message.sender, message.at) if named else ())
        if named and one.study and one.study.make_up_for and one.study.account == named.account
    ]
    return Understanding((taking_back(told[-1:]),)) if told else None
