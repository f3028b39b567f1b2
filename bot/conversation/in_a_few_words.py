"""前天也是; 加上6号; 周一才对: a fragment is laid over the deed that was shown, or done, just before it [decision 209].

That is shown on a card, unless the usual answer has done the same.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from bot import wording
from bot.affairs import problems
from bot.chat import Reply
from bot.conversation import repeating, waiting
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.completing import INSTEAD, as_said, shown_in_its_place
from bot.conversation.for_others import shown_first
from bot.conversation.handling import together
from bot.conversation.last_exchange import FRESH, last_exchange
from bot.conversation.leave_again import REPLACES
from bot.conversation.own_record import made_with
from bot.conversation.put_otherwise import as_told
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.talk_again import WAS_ON
from bot.domain.case import Stage
from bot.language.cards.several.row_named import people_of
from bot.language.context import how_it_went
from bot.language.intents import SAID, Intent, Reading
from bot.language.lists.fragments import Fragment, How, fragment
from bot.language.lists.laid_over import VERBS_OF, laid_over, problems_named
from bot.language.marking.said import reading
from bot.store.entry import OwnRecord
from bot.store.pendings import Pending
from bot.store.work import Work

_TERMS_OF_A_STEP = {
    Intent.VERIFY_ITEM: (),
    Intent.RETURN_ITEM: ("note",),
    Intent.APPROVE: ("what",),
    Intent.REFUSE: ("what", "note"),
    Intent.EXTEND_ITEM: ("until", "days", "workdays", "note"),
    Intent.PLAN_ITEM: ("responsible",),
}
"""The steps that may be taken for one more problem, and what of them holds for that one too."""
_WHAT_GIVES_WAY = (INSTEAD, REPLACES, WAS_ON)
"""The card of a correction stays one, however it is changed."""


@dataclass(frozen=True, slots=True)
class Last:
    """The deed before it: the last of a `card`, or written, where it has one as `own` record."""

    deed: Reading
    card: tuple[Reading, ...] = ()
    own: OwnRecord | None = None
    came_to_nothing: bool = False


def second_tries(
    message: Message, waits: Pending | None, goes_on: AnswersAlone, work: Work
) -> list[SecondTry]:
    if not message.is_typed_in_private:
        return []
    told = fragment(message.reader.marked(message.text, message.sender, message.at))
    last = _last(message, waits, work) if told is not None else None
    if told is None or last is None:
        return []
    if "item" in last.deed.slots:
        return _of_a_step(message, told, last, goes_on, work)
    if words := _for_somebody_else(told, last):
        return [SecondTry(lambda usual: not has_acted(usual), partial(goes_on, words))]
    on_the_card = {name for one in last.card for name in _its_values(one)}
    is_of_others = bool(told.people) and on_the_card.isdisjoint(one.name for one in told.said.known())
    is_of_others = is_of_others or (len(last.card) > 1 and bool(told.lengths))
    if last.card and told.how is How.UNSAID and not is_of_others:
        return []  # it changes the card
    new = _for_their_leave(told, last.deed) or laid_over(told, last.deed)
    days_served = {one.slots.get("date") for one in last.card if one.intent is Intent.LOG_ACTIVITY}
    if told.how is not How.INSTEAD and any(one.slots.get("date") in days_served for one in new):
        return []  # of one day there is one service
    if told.how is not How.INSTEAD or last.came_to_nothing:
        return _shown(message, told, last, new, (*last.card, *new), work)
    if len(last.card) == 1:
        gives_way = {name: last.deed.slots[name] for name in _WHAT_GIVES_WAY if name in last.deed.slots}
        return _shown(
            message, told, last, new, [Reading(one.intent, {**one.slots, **gives_way}) for one in new], work
        )
    if last.own is None or made_with(last.own, message.sender.account, work)[1:]:
        return []
    return _shown(message, told, last, new, [shown_in_its_place(one, last.own) for one in new], work)


def _last(message: Message, waits: Pending | None, work: Work) -> Last | None:
    if waits is None:
        return done_last(message, work)
    card = card_in_view(message, waits, work)
    kinds = {one.intent for one in card}
    return Last(card[-1], card) if len(kinds) == 1 and kinds <= {*VERBS_OF, *_TERMS_OF_A_STEP} else None


def card_in_view(message: Message, waits: Pending, work: Work) -> tuple[Reading, ...]:
    """What is on it, where the last answer has shown or named it."""
    answer = work.inbox.last_answer(str(message.address), message.at - FRESH)
    is_shown_last = answer is not None and (answer[0].card is not None or waiting.is_named(waits, answer[0]))
    is_in_view = waits.shown and is_shown_last and message.at - waits.asked_at <= FRESH
    return waiting.waits(waits).readings if is_in_view else ()


def done_last(message: Message, work: Work) -> Last | None:
    """What the last answer was the receipt of."""
    answer = work.inbox.last_answer(str(message.address), message.at - FRESH)
    if answer is None:
        return None
    exchange = last_exchange(message, work)
    own = exchange.own and exchange.entry if exchange is not None else None
    if own and (deed := as_told(own, work) or as_said(own, message) or _of_a_colleague(own, message)):
        return Last(deed, own=own)
    if how_it_went.needs_no_make_up(answer[0].text):
        return Last(Reading(Intent.MAKE_UP), came_to_nothing=True)
    step = repeating.done_at(message, answer[1], work)
    return Last(step) if step is not None and step.intent in _TERMS_OF_A_STEP else None


def _of_a_colleague(own: OwnRecord, message: Message) -> Reading | None:
    one = own.leave
    whose = message.roster.person(one.account) if one is not None else None
    if one is None or whose is None:
        return None
    days = {"date": one.start} if one.start == one.end else {"from": one.start, "to": one.end}
    told = {"event": one.event and one.event.value, "reason": one.reason and one.reason.value}
    return reading(Intent.LEAVE, **days, **told, name=whose.name)


def _for_somebody_else(told: Fragment, last: Last) -> str:
    """弄错人了，是时会军, of a leave that he has asked for a colleague: the same with both names."""
    is_theirs = last.own is not None and last.own.leave is not None and "name" in last.deed.slots
    if not is_theirs or told.how is not How.INSTEAD or len(told.people) != 1 or told.days:
        return ""
    return f"不是{last.deed.slots['name']}，是{told.said.plain(told.people[0])}"


def _for_their_leave(told: Fragment, deed: Reading) -> tuple[Reading, ...]:
    """加上李婧和孙涛, after he has granted one."""
    is_a_verdict = deed.intent in (Intent.APPROVE, Intent.REFUSE) and _is_the_same_verdict(told, deed)
    if (
        not is_a_verdict
        or told.how is not How.MORE
        or told.days
        or told.lengths
        or told.items
        or told.figures
    ):
        return ()
    return tuple(reading(deed.intent, what="leave", name=one.name) for one in told.said.known())


def _is_the_same_verdict(told: Fragment, deed: Reading) -> bool:
    says_no = deed.intent in (Intent.REFUSE, Intent.RETURN_ITEM)
    return not told.verbs or told.verbs == {"says_no" if says_no else "says_yes"}


def _of_a_step(
    message: Message, told: Fragment, last: Last, goes_on: AnswersAlone, work: Work
) -> list[SecondTry]:
    deed = last.deed
    if deed.intent not in _TERMS_OF_A_STEP or told.how is How.UNSAID or not _is_the_same_verdict(told, deed):
        return []
    numbers = [*problems_named(told), *_of_those_branches(message, told, deed, work)]
    if not numbers or deed.slots["item"] in numbers:
        return []
    if told.how is How.INSTEAD:
        names_it = partial(_does_not_name, [wording.item_number(str(one)) for one in numbers])
        in_full = partial(goes_on, f"不对，是{numbers[0]}号", is_pieced=True)
        return [SecondTry(names_it, in_full)] if len(numbers) == 1 else []
    terms = {name: deed.slots[name] for name in _TERMS_OF_A_STEP[deed.intent] if name in deed.slots}
    new = [Reading(deed.intent, {**terms, "item": one}) for one in numbers]
    return _shown(message, told, last, new, (*last.card, *new), work)


def _of_those_branches(message: Message, told: Fragment, deed: Reading, work: Work) -> list[int]:
    """九支部的: the one problem of it that waits for such a verdict."""
    named = [told.said.marks.value(one) for one in told.branches]
    is_of_a_term = deed.intent in (Intent.APPROVE, Intent.REFUSE)
    waiting_ones = [
        one.item
        for one in (problems.visible(work, message.sender) if named else ())
        if (one.request is not None if is_of_a_term else one.stage is Stage.SUBMITTED)
        and one.item.number.isdecimal()
    ]
    each = [[int(one.number) for one in waiting_ones if one.branch == branch] for branch in named]
    return [own[0] for own in each] if all(len(own) == 1 for own in each) else []


def _shown(
    message: Message, told: Fragment, last: Last, new: Sequence[Reading], card: Sequence[Reading], work: Work
) -> list[SecondTry]:
    """`card`: the `new` readings with those that stay beside them."""

    def is_needed(usual: Tried) -> bool:
        if not has_acted(usual):
            return usual.is_poor or bool(told.whose) or how_it_went.has_missed_its_point(usual.reply.text)
        if told.how is How.UNSAID and not last.card:
            return False  # it is whole as it stands
        if _does_not_name([one for each in new for one in _its_values(each)], usual):
            return True
        if usual.waits and {one.intent for one in usual.waits} != {one.intent for one in card}:
            return True
        if not {told.said.plain(one) for one in told.old}.isdisjoint(_people_on(usual.waits)):
            return True
        takes_its_place = how_it_went.takes_its_place(usual.reply.text)
        if told.how is How.INSTEAD:
            return last.own is not None and not takes_its_place
        return takes_its_place or _does_not_name(
            [one for each in last.card for one in _its_values(each)], usual
        )

    answer = partial(on_a_card, message, card, work)
    return [SecondTry(is_needed, answer, lambda found: not found.wrote and not found.is_poor)] if new else []


def on_a_card(message: Message, card: Sequence[Reading], work: Work) -> Reply:
    """It takes the place of the one that waits."""
    work.pending.drop(str(message.address))
    each = [shown_first(Reading(one.intent, {SAID: message.text, **one.slots})) for one in card]
    return together(replace(message, is_pieced=True), each, work)


def _people_on(card: Sequence[Reading]) -> list[str]:
    return [name for one in card for name in people_of(one) if one.intent is not Intent.REVOKE]


def _does_not_name(values: Sequence[str], usual: Tried) -> bool:
    return not has_acted(usual) or any(one not in usual.reply.text for one in values)


def has_acted(usual: Tried) -> bool:
    return usual.wrote or (bool(usual.waits) and how_it_went.is_a_card(usual.reply.text))


def _its_values(one: Reading) -> list[str]:
    """As any answer that is of it would put them."""
    slots = one.slots
    if isinstance(slots.get("item"), int):
        return [wording.item_number(str(slots["item"]))]
    days = [wording.day(date.fromisoformat(slots[name])) for name in ("date", "from", "to") if name in slots]
    length = [wording.duration(slots["minutes"])] if slots.get("minutes") else []
    return [*days, *length, *people_of(one)]
