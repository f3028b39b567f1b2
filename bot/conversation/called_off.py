"""A no to what is in hand, with something else behind it: both are done [decision 125].

A card is dropped. What was written a moment ago is offered to be taken back, for it must not stay unnoticed.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import date

from bot import wording
from bot.chat import Reply
from bot.conversation import waiting, whom
from bot.conversation.completing import INSTEAD
from bot.conversation.for_others import shown_first
from bot.conversation.handling import as_it_is_read, together
from bot.conversation.joining import joined
from bot.conversation.just_said import JUST
from bot.conversation.last_step import INSTEAD_OF
from bot.conversation.leave_again import REPLACES
from bot.conversation.one_matter_more import said_alone
from bot.conversation.own_record import Revocable, last_own
from bot.conversation.redrafting import is_a_matter
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.settled import what_comes_of_it
from bot.conversation.talk_again import WAS_ON
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.refusal import Refusal
from bot.language.cards.no_first import beside_his_no, may_call_off, no_first
from bot.language.context.misunderstood import another_meeting, may_be_of_another_meeting
from bot.language.intents import SAID, WRITES, Intent, Reading, Settled, Settles, Sure, Understanding
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

A_NAME = 4
"""Characters. 高翔，不用发了 may spare only him."""
_NO_MATTER = frozenset({Intent.OTHER, Intent.AMEND, Intent.CONFIRM, Intent.CANCEL, Intent.HELP})
_OF_A_MEETING = frozenset({Intent.LOG_MEETING, Intent.PLAN_MEETING})
_OF_ANY_MEETING = frozenset({"time", "place", "topic"})
_DONE_ON_A_DAY = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LOG_ACTIVITY, Intent.LOG_MEETING})
_OF_A_PLAN = frozenset({Intent.MOVE_MEETING, Intent.CANCEL_MEETING})


def the_card(
    message: Message, card: Pending | None, goes_on: Callable[[str], Reply], work: Work
) -> Reply | None:
    """None unless what follows the no is plainly another matter."""
    readings = waiting.waits(card).readings if card is not None and card.shown and not message.tap else ()
    told = no_first(clean(message.text), readings[0].intent) if len(readings) == 1 else None
    if card is None or told is None or not told.rest or told.only_holds:
        return None
    (deed,) = readings
    of_the_same = (
        said_alone(message, f"{_its_subject(deed)}{told.rest}", work)
        if _its_subject(deed) and told.may_be_of_the_same_meeting
        else None
    )
    intents = _intents(of_the_same.understanding) if of_the_same is not None else set()
    is_of_it = bool(intents) and intents <= _OF_A_PLAN - (set() if told.is_of_its_time else {deed.intent})
    says_no_again = message.reader.read(told.rest, message.sender, message.at).readings[:1] == (
        Reading(Intent.CANCEL),
    )
    if says_no_again or not (
        is_of_it or told.was_mistaken or _is_another(said_alone(message, told.rest, work).understanding, deed)
    ):
        return None
    no = replace(message, text=told.no)
    dropped = what_comes_of_it(no, Understanding(()), card, Settled(Settles.CANCEL, readings), work)
    try:
        if of_the_same is not None and is_of_it:
            shown = Understanding(tuple(map(shown_first, of_the_same.understanding.readings)))
            return as_it_is_read(message.about(of_the_same), shown, work)
        return joined([dropped, goes_on(told.rest)])
    except Refusal as refused:
        return joined([dropped, whom.refusal(message, refused)])


def amid_talk(message: Message, card: Pending | None, work: Work) -> list[SecondTry]:
    """For when the usual answer would leave the card waiting, or take his reasons for a change of it [decision 256]."""
    is_fresh = card is not None and card.shown and message.at - card.asked_at <= waiting.JUST
    readings = waiting.waits(card).readings if card is not None and is_fresh and not message.tap else ()
    talk = beside_his_no(clean(message.text), readings[0].intent) if len(readings) == 1 else None
    if card is None or not talk or any(len(one) <= A_NAME and message.roster.named_in(one) for one in talk):
        return []

    def is_needed(usual: Tried) -> bool:
        still_waits = [one.intent for one in usual.waits] == [readings[0].intent]
        return still_waits and not usual.wrote and not any(is_a_matter(message, one) for one in talk)

    def dropped() -> Reply:
        no = Settled(Settles.CANCEL, readings)
        return what_comes_of_it(replace(message, text="取消"), Understanding(()), card, no, work)

    return [SecondTry(is_needed, dropped, lambda _second: True)]


def the_other_meeting(message: Message, card: Pending | None, work: Work) -> Reply | None:
    """还没开呢，是下周三; 开过了，是这周一: a report becomes a plan, and a plan a report [decision 136]."""
    readings = waiting.waits(card).readings if card is not None and card.shown and not message.tap else ()
    if card is None or len(readings) != 1 or not may_be_of_another_meeting(message.text):
        return None
    (deed,), said = readings, message.reader.whole(message.text, message.sender, message.at)
    words = another_meeting(said, deed, _its_day(deed))
    meant = message.reader.closely(words, message.sender, message.at).readings if words else ()
    if len(meant) != 1 or meant[0].intent not in _OF_A_MEETING:
        return None
    is_another = meant[0].slots.get("event") != deed.slots.get("event")
    shared = _OF_ANY_MEETING if is_another else _OF_ANY_MEETING | {"group", "lecturer"}
    kept = {name: one for name, one in deed.slots.items() if name in shared}
    now = Reading(meant[0].intent, {**kept, **meant[0].slots})
    work.pending.drop(card.address)
    return joined([Reply(waiting.dropped(card)), together(replace(message, text=words), [now], work)])


def _is_another(rest: Understanding, deed: Reading) -> bool:
    """直接撤了吧 says once more what the no has said, unless it names what is to go."""
    says_no_more = Reading(Intent.REVOKE) in rest.readings
    return bool(_intents(rest)) and _intents(rest).isdisjoint({*_NO_MATTER, deed.intent}) and not says_no_more


def _intents(read: Understanding) -> set[Intent]:
    """None where it is in doubt."""
    return {one.intent for one in read.readings} if read.asked is None and read.sure is Sure.QUITE else set()


def _its_subject(deed: Reading) -> str:
    """12月22日的支委会"""
    if deed.intent not in _OF_A_PLAN or not {"date", "event"} <= deed.slots.keys():
        return ""
    return f"{_its_day(deed)}的{EVENT_NAMES[Event(deed.slots['event'])]}"


def _its_day(deed: Reading) -> str:
    return wording.day(date.fromisoformat(deed.slots["date"])) if "date" in deed.slots else ""


def the_record(message: Message, work: Work) -> list[SecondTry]:
    """For when the usual answer would leave it standing."""
    words = clean(message.text)
    may_be = message.tap is None and may_call_off(words) and waiting.current(message, work) is None
    own = just_written(message, work) if may_be else None
    told = no_first(words, own.deed) if own is not None and own.deed is not None else None
    if told is None or told.only_puts_it_right:
        return []

    def is_needed(usual: Tried) -> bool:
        return not takes_it_back(usual) and last_own(message, work, JUST) == own

    return [SecondTry(is_needed, lambda: taken_back(message, told.rest, work))]


def just_written(message: Message, work: Work) -> Revocable | None:
    """By his last message."""
    own = last_own(message, work, JUST)
    answer = work.inbox.last_answer(str(message.address), message.at - JUST) if own else None
    return own if own is not None and answer is not None and answer[1] <= own.at else None


def takes_it_back(usual: Tried) -> bool:
    return any(
        one.intent is Intent.REVOKE or {INSTEAD, REPLACES, WAS_ON, INSTEAD_OF} & one.slots.keys()
        for one in usual.waits
    )


def taken_back(message: Message, rest: str, work: Work) -> Reply:
    """With what follows, where that is plain by itself: the scene would tell it by the record that is to go."""
    rest = _on_its_day(message, rest, work)
    read = message.reader.closely(rest, message.sender, message.at) if rest else Understanding(())
    wanted = {one.intent for one in read.readings} - _NO_MATTER - {Intent.REVOKE}
    is_plain = (
        bool(wanted) and _intents(read) == wanted and said_alone(message, rest, work).understanding == read
    )
    more = [Reading(one.intent, {SAID: rest, **one.slots}) for one in read.readings if is_plain]
    more = [shown_first(one) if one.intent in WRITES else one for one in more]
    card = together(message, [Reading(Intent.OTHER, {"kind": "mistake", SAID: "撤销"}), *more], work)
    is_left = not is_plain and not wanted.isdisjoint(WRITES)
    return (
        joined([Reply(f"“{rest.rstrip('。')}”还没有办，请在下面这件事之后再说一遍。"), card])
        if is_left
        else card
    )


def _on_its_day(message: Message, rest: str, work: Work) -> str:
    """不是自学，是谈心: what it was instead, it was on the same day."""
    own = last_own(message, work, JUST)
    if own is None or own.done_on in (None, message.today) or not rest:
        return rest
    said = message.reader.marked(rest, message.sender, message.at)
    is_such = message.reader.closely(rest, message.sender, message.at).readings[0].intent in _DONE_ON_A_DAY
    return f"{wording.day(own.done_on)}{rest}" if is_such and not said.names_a_day() else rest
