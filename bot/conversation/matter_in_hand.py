"""Loose words are read in the light of the matter in hand: dues, make-up study, a plan, a score [decision 108].

It is in hand while its card waits, and for a few minutes after its yes or an answer about it. What comes of such
words is always shown first.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from bot.affairs import study
from bot.chat import Reply
from bot.conversation import repeating, waiting
from bot.conversation.for_others import shown_first
from bot.conversation.handling import together
from bot.conversation.leave_shifted import with_other_bounds
from bot.conversation.plan_in_hand import by_what_differs, left_open, moved_in_any_words, moved_less
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.settled import what_comes_of_it
from bot.conversation.utterance import Readings, Utterance
from bot.conversation.who_is_concerned import on_its_card
from bot.domain import permissions
from bot.domain.activity import Activity
from bot.language.choice.still_to_do import NOT_YET
from bot.language.context import dues_shown, how_it_went, made_good, replies, scored_again
from bot.language.context.dues_stand import DuesStand, how_they_stand, may_tell_of_dues, months_in, names_them
from bot.language.intents import WRITES, Intent, Reading, Settled, Settles, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY
from bot.language.marking.said import Said, reading
from bot.language.slots.activities import its_particulars
from bot.language.slots.telling import wants_all_told
from bot.language.text.likeness import share_in
from bot.store.pendings import Pending
from bot.store.work import Work

OF_ITS_TOPIC = 0.5


def answered(message: Message, alone: Understanding, pending: Pending | None, work: Work) -> Reply | None:
    """None where no such matter is in hand, or the usual reading says the same."""
    turn = _utterance(message, alone, pending, work)
    now = next(filter(None, (matter(turn) for matter in _MATTERS)), ()) if turn else ()
    return _shown(turn, now, pending) if turn and now else None


def as_weighed(message: Message, alone: Understanding, work: Work) -> list[SecondTry]:
    """A change of the plan in hand, for when little else is made of the words: or a head count, of a room's number."""
    pending = waiting.current(message, work) if message.sender.offices else None
    is_open = pending is None or pending.expires_at > message.at
    turn = _utterance(message, alone, pending, work) if message.sender.offices and is_open else None
    if turn is None:
        return []
    return [*_as_it_differs(turn, pending), *_by_the_weights(turn, pending)]


def _as_it_differs(turn: Utterance, pending: Pending | None) -> list[SecondTry]:
    """Unless the usual answer shows just that, or is of several matters."""
    now = by_what_differs(turn)
    if not now:
        return []
    is_for_all = {"notify": True} if wants_all_told(turn.said.words) else {}

    def is_needed(usual: Tried) -> bool:
        if usual.wrote or usual.waits[1:]:
            return False
        is_shown = [one.intent for one in usual.waits] == [now[0].intent] and how_it_went.is_a_card(
            usual.reply.text
        )
        return not is_shown or not _when_and_where(now[0]).items() <= _when_and_where(usual.waits[0]).items()

    move = (Reading(now[0].intent, {**now[0].slots, **is_for_all}),)
    return [SecondTry(is_needed, lambda: _shown(turn, move, pending))]


def _when_and_where(plan: Reading) -> dict[str, str]:
    slots = {"to": plan.slots.get("date"), **plan.slots}
    return {name: slots[name] for name in ("to", "time", "place") if slots.get(name)}


def _by_the_weights(turn: Utterance, pending: Pending | None) -> list[SecondTry]:
    now = moved_in_any_words(turn)
    if not now:
        return []

    def is_needed(usual: Tried) -> bool:
        is_a_report = [one.intent for one in usual.waits] == [Intent.LOG_MEETING]
        return usual.is_poor or (is_a_report and (bool(turn.card) or not replies.proposes(usual.reply.text)))

    return [SecondTry(is_needed, lambda: _shown(turn, now, pending))]


def _utterance(
    message: Message, alone: Understanding, pending: Pending | None, work: Work
) -> Utterance | None:
    if not message.text or message.address.chat or not is_his_own(message) or alone.parts:
        return None
    card = waiting.waits(pending).readings if pending is not None and pending.shown else ()
    return Utterance(
        message, alone, message.reader.marked(message.text, message.sender, message.at), card, work
    )


def _shown(turn: Utterance, now: Readings, pending: Pending | None) -> Reply:
    message, work = turn.message, turn.work
    if pending is not None and turn.on_the_card(now[0].intent):
        return what_comes_of_it(message, turn.alone, pending, Settled(Settles.AMEND, now), work)
    with work.savepoint():
        now = tuple(shown_first(one) if one.intent in WRITES else one for one in now)
        return together(replace(message, intent=now[0].intent, slots=now[0].slots), now, work)


def _dues(turn: Utterance) -> Readings:
    message, said, card = turn.message, turn.said, turn.on_the_card(Intent.LOG_DUES)
    keeps_them = permissions.may_keep_books(message.sender, message.sender.branch, message.today)
    if (
        not keeps_them
        or not may_tell_of_dues(said.words)
        or card[1:]
        or turn.is_plainly_something_but(Intent.AMEND)
    ):
        return ()
    last_month = dues_shown.month_of_dues(turn.shown)
    stand = how_they_stand(said) if card or last_month or names_them(said) else None
    if stand is DuesStand.ONE_PAID and last_month and not card:
        return (Reading(Intent.HELP, {"what": "paid"}),)
    is_all = stand is DuesStand.ALL_IN
    if stand in (None, DuesStand.ONE_PAID) or (card and ("present" in card[0].slots) == is_all):
        return ()
    months = [said.marks.plain(one) for one in months_in(said)]
    month = message.reader.marked(next(iter(months), last_month or "本月"), message.sender, message.at)
    period = card[0].slots["period"] if card and not months else month.span(Tense.PAST)
    return (reading(Intent.LOG_DUES, period=period, present="all" if is_all else None),) if period else ()


def _made_up(turn: Utterance) -> Readings:
    said, card = turn.said, turn.on_the_card(Intent.MAKE_UP)
    if (
        not (card or made_good.may_tell_of_it(said.words))
        or turn.card != card
        or not made_good.is_plain(said)
    ):
        return ()
    owing, me = _who_owes(turn.message, turn.work), turn.message.sender.name
    if card:
        shown = [str(one.slots.get("name", "")) for one in card]
        names = made_good.with_other_people(said, shown, list(owing)) if all(shown) else []
        return tuple(reading(Intent.MAKE_UP, name=one, date=card[0].slots.get("date")) for one in names)
    if any(one.slots.get("kind") == NOT_YET for one in turn.plainly):
        return ()
    names = _who_has_made_up(turn, owing)
    as_read = {str(one.slots.get("name", me)) for one in turn.plainly if one.intent is Intent.MAKE_UP}
    is_in_doubt = any(len(owing[one]) > 1 or _is_of_another_day(said, owing[one][0]) for one in names)
    if as_read >= set(names) or is_in_doubt or turn.is_plainly_something_but(*_TAKEN_FOR_A_MAKE_UP):
        return ()
    return tuple(
        reading(Intent.MAKE_UP, name=None if one == me else one, date=owing[one][0].held_on) for one in names
    )


_TAKEN_FOR_A_MAKE_UP = (
    Intent.MAKE_UP,
    Intent.APPROVE,
    Intent.QUERY_OWN,
    Intent.QUERY_MISSING,
    Intent.QUERY_RULE,
)


def _who_has_made_up(turn: Utterance, owing: Mapping[str, Sequence[Activity]]) -> list[str]:
    """Colleagues, or he himself; not both."""
    said, me = turn.said, turn.message.sender.name
    topics = {one.topic for each in owing.values() for one in each if one.topic}
    by_its_topic = any(share_in(one, said.words) >= OF_ITS_TOPIC for one in topics)
    is_of_it = by_its_topic or made_good.speaks_of_making_up(said) or replies.is_of_making_up(turn.shown)
    if not is_of_it or made_good.is_of_somebody_else(said, list(owing)):
        return []
    if me not in owing:
        return made_good.who_has(said, list(owing), turn.shown)
    names_another = any(one.name in owing and one.name != me for one in said.known())
    names_another = names_another or any(one.slots.get("name", me) != me for one in turn.alone.readings)
    return [me] if made_good.is_done(said.words) and not names_another else []


def _who_owes(message: Message, work: Work) -> dict[str, Sequence[Activity]]:
    """He himself, and those whose records he keeps."""
    by, today = message.sender, message.today
    members = message.roster.members(by.branch, today) if by.offices else [by]
    each = {
        one.name: study.owed(work, message.house, one, today)
        for one in members
        if permissions.may_read_records(by, one, today)
    }
    return {name: owed for name, owed in each.items() if owed}


def _is_of_another_day(said: Said, missed: Activity) -> bool:
    """Days since then tell when it was made up for."""
    days = (one.on(said.today, Tense.PAST, said.calendar) for one in said.values(DAY))
    return any(one is not None and not missed.held_on <= one <= said.today for one in days)


def _scored(turn: Utterance) -> Readings:
    message, card = turn.message, turn.on_the_card(Intent.GRADE)
    if not message.sender.roles or turn.card != card or not scored_again.may_go_on_scoring(turn.said.words):
        return ()
    typed = scored_again.in_figures(turn.said.words)
    said = message.reader.marked(typed, message.sender, message.at)
    last = card[0] if len(card) == 1 else None if card else repeating.last_deed(message, turn.work)
    if last is not None and last.intent is Intent.GRADE and (now := scored_again.after_that_one(said, last)):
        return (*card, now) if card and now.slots["branch"] != last.slots.get("branch") else (now,)
    if last is not None and last.intent is Intent.GRADE and not card and turn.said.first(BRANCH) is None:
        typed = scored_again.at_that_branch(typed, str(last.slots["branch"]))
    if card or typed == turn.said.words or scored_again.tells_of_a_fault(typed):
        return ()
    read = message.reader.closely(typed, message.sender, message.at)
    scores = [
        one
        for one in read.readings
        if {"branch", "part", "points"} <= one.slots.keys() or one.slots.get("what") == "inspected"
    ]
    as_read = [
        one
        for one in turn.plainly
        if "branch" in one.slots and one.slots.keys() & {"part", "what"} and one.intent in WRITES
    ]
    return read.readings if read.asked is None and len(read.readings) == len(scores) > len(as_read) else ()


def _its_particulars(turn: Utterance) -> Readings:
    """昨天 2小时; 社区扫雪: said to the card of a service, they are what it still lacks."""
    card, said = turn.on_the_card(Intent.LOG_ACTIVITY), turn.said
    if len(card) != 1 or card[0].slots["activity"] == "pioneer_pledge":
        return ()
    told = reading(Intent.LOG_ACTIVITY, **its_particulars(said.aside())).slots
    if "topic" in told and "topic" in card[0].slots:
        return ()
    return (Reading(Intent.LOG_ACTIVITY, {**card[0].slots, **told}),) if told else ()


_MATTERS: tuple[Callable[[Utterance], Readings], ...] = (
    _dues,
    _made_up,
    moved_less,
    left_open,
    _scored,
    _its_particulars,
    on_its_card,
    with_other_bounds,
)
