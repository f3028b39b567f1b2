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
from bot.conversation.leave_again import REPLACES
from bot.conversation.one_matter_more import said_alone
from bot.conversation.own_record import last_own
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.settled import what_comes_of_it
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.refusal import Refusal
from bot.language.cards.no_first import may_call_off, no_first
from bot.language.intents import SAID, WRITES, Intent, Reading, Settled, Settles, Sure, Understanding
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

_NO_MATTER = frozenset({Intent.OTHER, Intent.AMEND, Intent.CONFIRM, Intent.CANCEL, Intent.HELP})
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
    if not (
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
    return f"{wording.day(date.fromisoformat(deed.slots['date']))}的{EVENT_NAMES[Event(deed.slots['event'])]}"


def the_record(message: Message, work: Work) -> list[SecondTry]:
    """For when the usual answer would leave it standing."""
    words = clean(message.text)
    may_be = message.tap is None and may_call_off(words) and waiting.current(message, work) is None
    own = last_own(message, work, JUST) if may_be else None
    told = no_first(words, own.deed) if own is not None and own.deed is not None else None
    answer = work.inbox.last_answer(str(message.address), message.at - JUST) if told else None
    if own is None or told is None or told.only_puts_it_right or answer is None or answer[1] > own.at:
        return []

    def is_needed(usual: Tried) -> bool:
        takes_it_back = any(
            one.intent is Intent.REVOKE or {INSTEAD, REPLACES} & one.slots.keys() for one in usual.waits
        )
        return not takes_it_back and last_own(message, work, JUST) == own

    return [SecondTry(is_needed, lambda: _taken_back(message, told.rest, work))]


def _taken_back(message: Message, rest: str, work: Work) -> Reply:
    """With what follows, where that is plain by itself: the scene would tell it by the record that is to go."""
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
