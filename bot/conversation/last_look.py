"""What would be written without a card is held against its words once more [decision 51] [decision 53]."""

from collections.abc import Sequence
from dataclasses import replace

from bot import wording
from bot.conversation.completing import INSTEAD
from bot.conversation.for_others import shown_first
from bot.conversation.last_step import INSTEAD_OF
from bot.conversation.leave_again import REPLACES
from bot.conversation.router import Message
from bot.conversation.term_granted import may_have_lost_its_term
from bot.conversation.which_problem import people_named
from bot.language.choice import unreal
from bot.language.choice.offering import CARDS
from bot.language.choice.undecided import Decided, how_far
from bot.language.context import among_many, plain_deed, plain_word
from bot.language.context.accounted_for import is_accounted_for
from bot.language.context.arranged import may_be_no_measure
from bot.language.context.daily_work import may_be_of_his_work, withdraws_a_paper
from bot.language.context.framed_steps import stands_in_a_frame
from bot.language.context.in_one_run import is_easily_mistaken
from bot.language.context.known_words import is_in_known_words
from bot.language.context.known_words.undoing import is_of_no_record
from bot.language.context.left_to_work_out import is_left_to_work_out
from bot.language.context.not_to_be_done import bids_us_wait, is_not_to_be_done
from bot.language.context.qualified import is_only_named, is_qualified
from bot.language.context.some_problems import is_left_out
from bot.language.context.subject.no_deed import only_wants_to_know
from bot.language.context.talked_about import is_of_an_earlier_one, may_be_talked_about, may_not_be_his
from bot.language.context.time_named import speaks_of_another_time
from bot.language.context.wavering import LOOKED_AT, Wavers, framed, wavers
from bot.language.exactly.put_off import NOT_OUT
from bot.language.intents import SHOWN_FIRST, WRITES, Intent, Reading
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import DAY
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.pruning.disowned import is_given_up
from bot.language.pruning.standing import turns_back
from bot.language.slots.whose_leave import speaks_of_himself, without_messengers
from bot.language.text.normalise import clean

LEFT_AS_IT_IS = {
    Wavers.NOT_WANTED: wording.LEFT_AS_IT_WAS,
    Wavers.UNCLEAR: "没有办：没听明白是哪几条。请直接说编号，如“1号、2号……”。",
    Wavers.WHOSE: "没有办：没听明白是谁的假。请连姓名一起再说一遍。",
    Wavers.NOT_DONE: wording.NOT_DONE_YET,
    Wavers.LATER: "好的，现在不登记。到时候再告诉我。",
    Wavers.NOT_YET: "好的，先不办，它还在待办里。定下来再告诉我。",
}
_AT_ONCE = (WRITES - CARDS) | plain_word.MUST_BE_PLAIN
_BY_ITS_MARKS = LOOKED_AT | plain_word.MUST_BE_PLAIN | plain_deed.DEEDS
_PUTS_RIGHT = frozenset({INSTEAD, INSTEAD_OF, REPLACES})
SHORT = 8
"""So few characters tell no story beside the deed."""
BARE = 3
"""签到, 撤销: so few characters hold nothing but the deed."""


def doubt(message: Message) -> Wavers | None:
    """None where it is plainly meant. Of several matters it is not known which is taken back."""
    if message.confirmed or message.tap is not None or message.slots.get("what") == NOT_OUT:
        return None
    if not message.answers and is_not_to_be_done(clean(message.text), message.intent):
        return Wavers.NOT_WANTED
    if message.alone and message.intent in WRITES and bids_us_wait(clean(message.text)):
        return Wavers.NOT_WANTED
    may_be_unreal = (
        (message.alone or (message.intent is Intent.LOG_DUES and message.says(DeedCue.IS_ONE_CLAUSE)))
        and not message.answers
        and len(message.text) > BARE
        and message.intent in WRITES
    )
    if may_be_unreal and unreal.is_unreal(
        message.reader.marked(message.text, message.sender, message.at), message.intent
    ):
        return Wavers.NOT_DONE if message.intent in unreal.REPORTS else Wavers.NOT_WANTED
    if message.intent is Intent.REVOKE and withdraws_a_paper(clean(message.text)):
        return Wavers.NOT_WANTED
    if message.intent not in _AT_ONCE:
        return None
    if message.intent in (Intent.APPROVE, Intent.REFUSE) and message.says(DeedCue.ONLY_FOR_COMPARISON):
        return Wavers.WHOSE
    if (left_open := _left_open(message)) in LEFT_AS_IT_IS:
        return left_open
    may_be_later = message.intent is Intent.REFUSE and message.says(Cue.MAY_ONLY_PUT_IT_OFF)
    if _is_of_something_else(message):
        return _by_its_words(message) or Wavers.UNSURE
    return _by_its_words(message) or left_open or (Wavers.UNSURE if message.turned or may_be_later else None)


def _is_of_something_else(message: Message) -> bool:
    """刚才那俩人的假 is not the one leave that is left; and to have talked a problem over is no 谈心谈话."""
    if message.intent is Intent.CHECK_IN and message.says(DeedCue.ONLY_NAMES_THE_SHEET):
        return True
    if message.intent is Intent.REVOKE and is_of_no_record(clean(message.text)):
        return True
    if message.intent is Intent.PLAN_ITEM and may_be_no_measure(str(message.slots.get("note", ""))):
        return True
    if may_have_lost_its_term(message, message.reading):
        return True
    if INSTEAD in message.slots and is_of_an_earlier_one(message.text):
        return True
    if len(message.text) > BARE and message.alone and _is_left_to_work_out(message):
        return True
    if len(message.text) > BARE and not message.answers:
        said = message.reader.marked(message.text, message.sender, message.at)
        if may_be_of_his_work(said, message.intent) or is_easily_mistaken(said, message.reading):
            return True
        if stands_in_a_frame(said, message.reading):
            return True
        if _takes_the_nearest(message) and speaks_of_another_time(said):
            return True
        if "from" not in message.slots and said.has_a_framed_day():
            return True
        if any(one.worked_out for one in said.values(DAY)):
            return True
        if message.alone and only_wants_to_know(said.source):
            return True  # in a group, or beside a card
        if is_qualified(said, message.intent) or (message.alone and is_only_named(said, message.reading)):
            return True
        if message.alone and (
            may_be_talked_about(said, message.intent)
            or may_not_be_his(said, message.reading)
            or not _has_known_words(message, said)
        ):
            return True
    if message.intent in (Intent.APPROVE, Intent.REFUSE):
        return message.alone and not message.answers and message.says(Cue.THOSE_TWO_BEFORE)
    is_no_report = message.says(ProblemCue.A_LATER_DAY) or message.says(DeedCue.TAKES_STOCK_OF_TALKS)
    return message.intent is Intent.LOG_TALK and is_no_report


def _is_left_to_work_out(message: Message) -> bool:
    return is_left_to_work_out(
        message.reader.marked(message.text, message.sender, message.at), message.reading
    )


def _takes_the_nearest(message: Message) -> bool:
    """For want of a day, its handler does."""
    of_a_leave = message.intent is Intent.REVOKE and message.says(DeedCue.NAMES_A_LEAVE)
    return (of_a_leave or message.intent is Intent.MAKE_UP) and "date" not in message.slots


def _has_known_words(message: Message, said: Said) -> bool:
    """Those that the unit has taught are."""
    return is_in_known_words(said, message.reading) or message.reader.was_taught(
        message.text, message.sender, message.at
    )


def _by_its_words(message: Message) -> Wavers | None:
    if _may_be_to_others(message) if message.address.chat else to_a_colleague(message):
        return Wavers.UNSURE
    words = clean(message.text)
    if is_left_out(words, message.slots.get("item")):
        return Wavers.UNCLEAR
    found = framed(words, message.intent)
    if found is not None:
        return found if message.alone else Wavers.UNSURE
    is_bare = len(words) <= BARE and message.intent in (Intent.CHECK_IN, Intent.REVOKE)
    if is_bare or message.intent not in _BY_ITS_MARKS:
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    if _is_what_stays(message, said):
        return Wavers.UNSURE
    may_turn = message.alone and message.intent is not Intent.REVOKE and not message.answers
    if may_turn and is_given_up(said):
        return Wavers.NOT_WANTED
    if message.alone and plain_word.is_left_open(said, message.reading):
        return Wavers.NOT_YET
    found = wavers(said, message.reading) if message.intent in LOOKED_AT else None
    if found is Wavers.NOT_DONE and _takes_one_off_its_card(message, said):
        return Wavers.UNSURE
    is_plain = _is_plain(message, said) and not (may_turn and turns_back(said, [message.reading]))
    return found or (None if is_plain and not _says_more(message, said) else Wavers.UNSURE)


def whoever_it_is(message: Message, asked_about: tuple[Reading, ...]) -> tuple[Reading, ...]:
    """He has spoken of a colleague and of himself: the answer will not tell whose leave it is, so a card does."""
    if all(one.intent is not Intent.LEAVE for one in asked_about):
        return asked_about
    said = without_messengers(message.reader.marked(message.text, message.sender, message.at))
    of_both = speaks_of_himself(said) and any(one != message.sender for one in said.known())
    return tuple(map(shown_first, asked_about)) if of_both else asked_about


def _is_what_stays(message: Message, said: Said) -> bool:
    """3号先别销, to a card of two: the other is shown once more."""
    named = {str(one) for one in numbered(as_items(said))}
    is_a_step = SHOWN_FIRST in message.slots and isinstance(message.slots.get("item"), str)
    return is_a_step and bool(named) and str(message.slots.get("item")) not in named


def _takes_one_off_its_card(message: Message, said: Said) -> bool:
    """李强没谈, of a talk with four: the other three stay."""
    named = {one.name for one in said.known()}
    stay = message.slots.get("names", ()) if SHOWN_FIRST in message.slots else ()
    return bool(named and stay) and named.isdisjoint(stay)


def is_put_off(message: Message, readings: Sequence[Reading]) -> bool:
    """Of one deed, by its words alone."""
    if len(readings) != 1 or readings[0].intent not in _AT_ONCE or message.tap is not None:
        return False
    return _left_open(replace(message, intent=readings[0].intent)) in LEFT_AS_IT_IS


def _left_open(message: Message) -> Wavers | None:
    """Of several matters it is not known which is put off."""
    if len(message.text) <= BARE or message.answers or message.confirmed:
        return None
    decided = how_far(message.reader.marked(message.text, message.sender, message.at), message.intent)
    if decided is Decided.NOT_YET and message.alone:
        return Wavers.NOT_YET if message.intent in plain_word.MUST_BE_PLAIN else Wavers.LATER
    return None if decided is Decided.FULLY else Wavers.UNSURE


def _says_more(message: Message, said: Said) -> bool:
    """Than its readings hold [decision 83] [decision 127]. A correction of what was just written is all about a slip."""
    if message.answers or len(message.text) <= SHORT or not _PUTS_RIGHT.isdisjoint(message.slots):
        return False
    read = message.reader.read(message.text, message.sender, message.at)
    deeds = [one for one in read.readings if one.intent in WRITES - CARDS]
    if all(one.intent is not message.intent for one in deeds):
        return False
    return read.doubtful or read.turned or not is_accounted_for(said, read.readings, deeds)


def granted_and_refused(matters: Sequence[Message]) -> str:
    """Whose leave one message would both grant and refuse; empty where nobody's."""
    granted, refused = (
        [(one.slots.get("name"), one.slots.get("date")) for one in matters if one.intent is verdict]
        for verdict in (Intent.APPROVE, Intent.REFUSE)
    )
    both = [
        name
        for name, day in granted
        for other, on in refused
        if name == other and name not in (None, "all") and (day == on or None in (day, on))
    ]
    return str(both[-1]) if both else ""


def _may_be_to_others(message: Message) -> bool:
    decides = message.intent in (Intent.APPROVE, Intent.REFUSE)
    return to_a_colleague(message) or (decides and not among_many.names_what_is_decided(message.text))


def to_a_colleague(message: Message) -> bool:
    others = (
        [one.name for one in message.roster.people if one != message.sender] if "@" in message.text else []
    )
    return among_many.is_to_a_colleague(message.text, others)


def _is_plain(message: Message, said: Said) -> bool:
    if message.answers:
        return plain_deed.is_a_plain_answer(said, message.reading)
    if message.intent is Intent.LOG_TALK and message.says(Cue.WITH_HIS_OWN_LEADER):
        return False
    is_a_deed = message.intent in plain_deed.DEEDS and {INSTEAD, REPLACES}.isdisjoint(message.slots)
    if is_a_deed and not plain_deed.is_plainly_done(said, message.reading, alone=message.alone):
        return False
    if message.intent not in plain_word.MUST_BE_PLAIN:
        return True
    named = people_named(message) if {"item", "name"}.isdisjoint(message.slots) else []
    whose = {"name": named[0].name} if len(named) == 1 else {}  # of another branch: the handler finds him
    return plain_word.is_plain(said, Reading(message.intent, {**message.slots, **whose}), alone=message.alone)
