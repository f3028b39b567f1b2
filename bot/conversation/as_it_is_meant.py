"""Before a deed goes to its handler, its values are held against its words: a term, a week, a room, a no [decision 53]."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date

from bot.conversation.router import Message
from bot.conversation.term_granted import with_its_only_term
from bot.domain.activity import Event
from bot.domain.people import Office
from bot.language.context import plain_word
from bot.language.context.framed_steps import under_its_heading
from bot.language.context.his_pause import from_its_first_day
from bot.language.context.left_to_work_out import is_left_to_work_out, likelier_day
from bot.language.context.new_bounds import day_he_can_come
from bot.language.context.of_last_week import day_meant
from bot.language.context.qualified import may_only_be_meant
from bot.language.context.swapping import swapped
from bot.language.context.talk_of_others import as_it_was_held
from bot.language.context.verdicts import reason, term_instead
from bot.language.context.wavering import is_denied, only_makes_sure
from bot.language.exactly.its_note import (
    as_a_reason,
    as_a_remark,
    as_it_is_kept,
    as_measures,
    ground_of_an_objection,
    in_place_of_a_scrap,
)
from bot.language.exactly.its_topic import (
    its_whole_title,
    only_points_at_it,
    what_it_names,
    what_it_was_for,
    with_what_was_done,
)
from bot.language.exactly.whose_problem import OF_BRANCHES
from bot.language.intents import SAID, SHOWN_FIRST, Intent
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said, reading
from bot.language.pruning.one_by_one import STEPS
from bot.language.slots import places
from bot.language.slots.nudging import WORDS
from bot.language.slots.rectification import more_workdays
from bot.language.slots.telling import quietly
from bot.language.text.misunderstanding import without_talk_of_a_slip
from bot.language.text.normalise import clean

_MORE_TIME = ("延期", "申请延期", "要延期", "延一下")
"""These are no measures."""
_FREE_WORDS: Mapping[Intent, tuple[str, Callable[[Said, str], str]]] = {
    Intent.LOG_STUDY: ("topic", what_it_names),
    **dict.fromkeys((Intent.SUBMIT_ITEM, Intent.RETURN_ITEM), ("note", as_it_is_kept)),
    **dict.fromkeys((Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.REFUSE), ("note", as_a_reason)),
    Intent.PLAN_ITEM: ("note", as_measures),
    Intent.GRADE: ("note", as_a_remark),
}
_THE_OTHER_WAY = {Intent.APPROVE: Intent.REFUSE, Intent.VERIFY_ITEM: Intent.RETURN_ITEM}


def _from_its_term(message: Message) -> Message:
    many = more_workdays(message.reader.marked(message.text, message.sender, message.at))
    rest = {name: one for name, one in message.slots.items() if name not in ("until", "days")}
    return replace(message, slots={**rest, "workdays": many}) if many else message


def _whose_meeting(message: Message) -> int | None:
    """陈立的小组会登了没有 asks about the group that he leads, and not whether he was there."""
    slots = message.slots
    if (
        message.intent is not Intent.QUERY_MISSING
        or slots.get("event") != Event.GROUP_MEETING
        or "name" not in slots
    ):
        return None
    person = message.roster.member_named(message.sender.branch, slots["name"], message.today)
    leads = person is not None and Office.GROUP_LEADER in person.offices_on(message.today)
    return person.group if person and leads and message.says(DeedCue.WHETHER_IT_WAS_HELD) else None


def as_it_is_meant(message: Message) -> Message:
    return _without_talk_of_a_slip(_with_its_own_slots(message))


def _without_talk_of_a_slip(message: Message) -> Message:
    """Not of words that he has seen on a card."""
    slot = next((one for one in (WORDS, "note") if isinstance(message.slots.get(one), str)), None)
    if slot is None or message.confirmed or message.tap is not None:
        return message
    words = without_talk_of_a_slip(message.slots[slot], clean(message.text), go_out=slot == WORDS)
    rest = {name: one for name, one in message.slots.items() if name != slot}
    return (
        replace(message, slots={**rest, slot: words} if words else rest)
        if words or slot != WORDS
        else message
    )


def _with_its_own_slots(message: Message) -> Message:
    """1号难以通过, read as a yes: the no is shown. And a room goes by its name."""
    if not message.confirmed and (unannounced := quietly(clean(message.text), message.reading)):
        message = replace(message, slots=unannounced.slots)
    if message.intent is Intent.EXTEND_ITEM and message.slots.keys() & {"until", "days"} and message.alone:
        message = _from_its_term(message)
    if message.intent is Intent.MOVE_MEETING and places.is_only_why(
        str(message.slots.get("place", "")), message.text
    ):
        return replace(message, slots={name: one for name, one in message.slots.items() if name != "place"})
    place = None if message.confirmed else message.slots.get("place")
    if place and (room := places.as_put_right(place, clean(message.text))) != place:
        message = replace(message, slots={**message.slots, "place": room})
    if (place := message.slots.get("place")) and (room := places.by_its_name(place)) != place:
        return replace(message, slots={**message.slots, "place": room})
    if (
        message.intent is Intent.PLAN_ITEM
        and "item" in message.slots
        and only_makes_sure(clean(message.text))
    ):
        return replace(message, intent=Intent.QUERY_ITEMS, slots={"item": message.slots["item"]})
    if message.confirmed or message.tap is not None:
        return message
    if group := _whose_meeting(message):
        return replace(
            message, slots=reading(message.intent, **{**message.slots, "name": None, "group": group}).slots
        )
    if message.intent is Intent.SUBMIT_ITEM and (
        why := ground_of_an_objection(message.slots.get("note", ""))
    ):
        objects = reading(Intent.OBJECT_ITEM, item=message.slots.get("item"), note=why, **{SHOWN_FIRST: True})
        return replace(message, intent=objects.intent, slots=objects.slots)
    if message.intent is Intent.MAKE_UP and "name" in message.slots and message.says(DeedCue.IS_TO_MAKE_UP):
        return replace(
            message, intent=Intent.NOTIFY, slots={"what": "make_up", "names": [message.slots["name"]]}
        )
    message = message if message.answers else _with_its_own_words(message)
    if message.intent in (Intent.LOG_MEETING, Intent.AMEND) and only_points_at_it(
        message.slots.get("topic") or ""
    ):
        message = replace(message, slots=reading(message.intent, **{**message.slots, "topic": None}).slots)
    if message.intent is Intent.LOG_ACTIVITY and "topic" in message.slots:
        said, topic = message.reader.marked(message.said, message.sender, message.at), message.slots["topic"]
        is_a_training = message.slots.get("activity") == "training"
        topic = what_it_was_for(said, its_whole_title(said, topic) if is_a_training else topic)
        message = replace(message, slots=reading(message.intent, **{**message.slots, "topic": topic}).slots)
    if (
        message.intent in (Intent.LEAVE, Intent.LOG_STUDY)
        and message.alone
        and SHOWN_FIRST not in message.slots
    ):
        said = message.reader.marked(message.text, message.sender, message.at)
        if day := likelier_day(said, message.reading):
            return replace(message, slots={**message.slots, "date": str(day), SHOWN_FIRST: True})
    if message.intent in STEPS and not message.answers:
        said = message.reader.marked(message.text, message.sender, message.at)
        message = replace(message, slots=under_its_heading(said, message.reading).slots)
    if (
        message.intent is Intent.PLAN_ITEM
        and message.slots.get("note") in _MORE_TIME
        and "due_on" in message.slots
    ):
        asked = {"item": message.slots.get("item"), "until": message.slots["due_on"], SHOWN_FIRST: True}
        return replace(message, intent=Intent.EXTEND_ITEM, slots=reading(Intent.EXTEND_ITEM, **asked).slots)
    if message.intent is Intent.REVOKE and message.alone and "date" not in message.slots:
        day = day_he_can_come(message.reader.marked(message.text, message.sender, message.at))
        return replace(message, slots={**message.slots, "date": str(day)}) if day else message
    if message.intent is Intent.MUTE and not message.answers:
        said = message.reader.marked(message.text, message.sender, message.at)
        return replace(message, slots=from_its_first_day(said, message.reading).slots)
    if message.intent is Intent.LOG_TALK and message.alone:
        said = message.reader.marked(message.text, message.sender, message.at)
        return replace(message, slots=as_it_was_held(said, message.reading).slots)
    if message.intent in (Intent.LEAVE, Intent.MAKE_UP) and message.alone and not message.answers:
        return _of_its_week(message)
    if message.intent is Intent.REFUSE and message.alone and message.slots.get("what") == "extension":
        return _for_less_time(message)
    if message.intent not in _THE_OTHER_WAY:
        return message
    said = message.reader.marked(message.text, message.sender, message.at)
    if not is_denied(said, message.reading):
        return with_its_only_term(message, said)
    slots = {
        name: message.slots[name]
        for name in ("what", "item", "name", "date", OF_BRANCHES)
        if name in message.slots
    }
    slots |= {"note": why} if "item" in slots and message.alone and (why := reason(said)) else {}
    return replace(message, intent=_THE_OTHER_WAY[message.intent], slots={**slots, SHOWN_FIRST: True})


def _with_its_own_words(message: Message) -> Message:
    """Whichever way it was read, these are the words that go on record [decision 235]. Those of a card stay."""
    slot, tidied = _FREE_WORDS.get(message.intent, ("topic", what_it_names))
    words, is_a_service = message.slots.get(slot, ""), message.slots.get("activity") == "volunteering"
    if not (is_a_service or (words and message.intent in _FREE_WORDS)):
        return message
    if message.slots.get(SAID, message.text) != message.text:
        return message
    said = message.reader.marked(message.text, message.sender, message.at)
    if message.intent is Intent.SUBMIT_ITEM and (
        told := in_place_of_a_scrap(said, words, str(message.slots.get("item")))
    ):
        return replace(message, slots={**message.slots, slot: told, SHOWN_FIRST: True})
    words = words and tidied(said, words)
    words = with_what_was_done(said, words) if is_a_service and message.alone else words
    return replace(message, slots=reading(message.intent, **{**message.slots, slot: words}).slots)


def _of_its_week(message: Message) -> Message:
    """A leave that is moved back is shown first."""
    day = day_meant(message.reader.marked(message.text, message.sender, message.at), message.reading)
    if day is None:
        return message
    is_shown = {SHOWN_FIRST: True} if message.intent is Intent.LEAVE else {}
    return replace(message, slots={**message.slots, "date": str(day), **is_shown})


def needs_all_its_words(message: Message) -> bool:
    """Also those that the reader has left out: who takes whose place; behind a no, the shorter term or who is to decide; an aim."""
    said = message.reader.whole(message.text, message.sender, message.at)
    return is_left_to_work_out(said, message.reading) or bool(
        swapped(said) or term_instead(said) or plain_word.is_for_another(said) or may_only_be_meant(said)
    )


def _for_less_time(refusal: Message) -> Message:
    term = term_instead(refusal.reader.marked(refusal.text, refusal.sender, refusal.at))
    slots = {name: one for name, one in refusal.slots.items() if name != "note"}
    return (
        replace(refusal, intent=Intent.APPROVE, slots={**slots, **term, SHOWN_FIRST: True})
        if term
        else refusal
    )


def on_its_own_day(leave: Message, planned: Sequence[date]) -> Message:
    """明天的学习和支委会都请假, where the one 支委会 that is planned is on a later day. On any other day it is shown first."""
    day = leave.slots.get("date")
    if (
        len(planned) != 1
        or day in (None, str(planned[0]))
        or leave.slots.get("event") in (None, Event.FRIDAY_STUDY)
    ):
        return leave
    said = leave.reader.marked(leave.text, leave.sender, leave.at)
    is_lent = len(list(said.values(DAY))) == 1 and said.event_code() != leave.slots["event"]
    its_own = {"date": str(planned[0])} if is_lent and str(day) < str(planned[0]) else {}
    return replace(leave, slots={**leave.slots, **its_own, SHOWN_FIRST: True})
