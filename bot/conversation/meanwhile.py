"""A yes is to what its card showed: where somebody else was quicker, the card is shown again [decision 73, 152]."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from zlib import crc32

from bot.affairs import buttons, leave_requests, problems
from bot.affairs.records import REVOCABLE
from bot.conversation.card_of_a_step import number_on
from bot.conversation.rated_year import FOR_THE_RATING
from bot.conversation.router import Message, Proposal
from bot.domain.ledger import Dues
from bot.language.intents import Intent, Slots, Values
from bot.store.pendings import Pending
from bot.store.work import Work

SEEN = "seen"
"""On a card: how that stood which it changes."""
OVERTAKEN = "还没有登记：等您确认的时候，这条记录有了变化，请再看一遍。"
SAY_IT_ANEW = "没有办：等您确认的时候，记录或名册有了变化。还要办的话，请把要办的事重新说一遍。"
OLDER_CARD = "还没有办：那张卡片发出以后，申请有了变化。现在的是："
_STOOD, _PEOPLE = "stood", "people"
"""Kept beside each reading of a card."""


def as_it_stands(message: Message, stands: str) -> Message:
    """With `stands` among its slots; not confirmed any more where its card had seen something else."""
    is_as_seen = message.slots.get(SEEN, stands) == stands
    return replace(message, slots={**message.slots, SEEN: stands}, confirmed=message.confirmed and is_as_seen)


def is_overtaken(yes: Message, answer: object) -> bool:
    return yes.confirmed and isinstance(answer, Proposal) and answer.slots.get(SEEN) != yes.slots.get(SEEN)


def is_of_an_older_card(message: Message, work: Work) -> bool:
    """The button that was tapped would decide a request that its card has not shown."""
    stamps = buttons.stamps_and_words(message.tap.key)[0] if message.tap is not None else set()
    if not stamps:
        return False
    if "item" in message.slots:
        case = work.cases.get(number_on(message.reading))
        return case is not None and buttons.stamp(case) not in stamps
    his = [
        buttons.stamp(one.leave)
        for one in leave_requests.waiting(work, message.sender, message.today)
        if message.slots.get("name") in (None, "all", one.person.name)
    ]
    return stamps.isdisjoint(his) if len(stamps) == 1 else not stamps.issuperset(his)


# ---------------------------------------------------------------------- what a yes would look up anew


def noted(message: Message, kept: Sequence[Values], work: Work) -> list[Values]:
    """The readings of a card, each with how that stands which it is about."""
    return [{**one, _STOOD: _stands(message, one, work), _PEOPLE: _people(message, one)} for one in kept]


def is_as_it_stood(message: Message, card: Pending, work: Work) -> bool:
    return not is_of_another_roster(message, card) and all(
        one[_STOOD] == _stands(message, one, work) for one in card.readings if _STOOD in one
    )


def is_of_another_roster(message: Message, card: Pending) -> bool:
    """He is of another branch now, or a name on it is nobody's any more."""
    return any(one[_PEOPLE] != _people(message, one) for one in card.readings if _PEOPLE in one)


def _people(message: Message, kept: Values) -> list[str]:
    named = message.roster.ever_in(message.sender.branch).named_in(str(kept["slots"]))
    return [message.sender.branch, *sorted(one.account for one in named)]


def _stands(message: Message, kept: Values, work: Work) -> int:
    about = _ABOUT.get(Intent(kept["intent"]))
    return crc32(str(about(message, kept["slots"], work)).encode()) if about else 0


def _his_last(message: Message, slots: Slots, work: Work) -> object:
    if "what" in slots:  # such a card names its record
        return None
    entry = work.own.last(message.sender.account, message.at - REVOCABLE)
    case = problems.last_step(work, message.sender, message.at - REVOCABLE)
    return entry and (entry.kind, entry.id), case and (case.item.number, len(case.steps))


def _what_is_asked(message: Message, slots: Slots, work: Work) -> object:
    if "item" in slots:
        case = work.cases.get(str(slots["item"]))
        return case and [step and step.at for step in (case.request, case.submission, case.objection)]
    return [
        (one.leave.id, one.leave.start, one.leave.end)
        for one in leave_requests.waiting(work, message.sender, message.today)
        if slots.get("name") in (None, "all", one.person.name)
    ]


def _the_record(_message: Message, slots: Slots, work: Work) -> object:
    record = work.records.get(slots.get("record", 0))
    return record and record.revision


def _those_absent(message: Message, slots: Slots, work: Work) -> object:
    """Whether they have signed in, or asked for leave."""
    if not isinstance(slots.get("absent"), list):
        return None
    on = date.fromisoformat(slots["date"])
    return [
        (
            [mark.presence for _, mark in work.records.attended(one.account, on, on)],
            [leave.id for leave in work.studies.leaves(one.account, on, on)],
        )
        for one in message.roster.members(message.sender.branch, on)
        if one.name in slots["absent"]
    ]


def _months_collected(message: Message, slots: Slots, work: Work) -> object:
    """Where he says that they are not."""
    known = work.ledger.of_branch(Dues, message.sender.branch) if slots.get("present") != "all" else ()
    return sorted(one.month for one in known if one.complete)


def _its_year(message: Message, _slots: Slots, work: Work) -> object:
    return work.ratings.being_rated(message.today)


_ABOUT: Mapping[Intent, Callable[[Message, Slots, Work], object]] = {
    **dict.fromkeys(FOR_THE_RATING, _its_year),
    Intent.REVOKE: _his_last,
    Intent.APPROVE: _what_is_asked,
    Intent.REFUSE: _what_is_asked,
    Intent.VERIFY_ITEM: _what_is_asked,
    Intent.RETURN_ITEM: _what_is_asked,
    Intent.AMEND: _the_record,
    Intent.LOG_MEETING: _those_absent,
    Intent.LOG_DUES: _months_collected,
}
