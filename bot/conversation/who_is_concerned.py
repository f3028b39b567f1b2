"""Of those who are named when attendance is put right, only some are to be recorded otherwise [decision 111]."""

from datetime import date, timedelta

from bot.conversation.router import Message
from bot.conversation.utterance import Readings, Utterance
from bot.domain.activity import Activity, Event, State
from bot.language.cards import roll
from bot.language.context import attendance_told
from bot.language.context.attendance_told import FAINTLY, PARTS, SURELY
from bot.language.intents import Intent, Reading, Sure, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said, reading
from bot.store.work import Work

_TAKEN_FOR_IT = frozenset(
    {Intent.OTHER, Intent.LEAVE, Intent.APPROVE, Intent.LOG_MEETING, Intent.QUERY_OWN, Intent.REVOKE}
)


SOON = timedelta(days=14)


def as_it_concerns_them(message: Message, found: Understanding, work: Work) -> Understanding:
    """As it is, where it is of no record's attendance, or the weights tell nothing."""
    if not message.sender.offices or message.tap is not None or len(found.readings) != 1:
        return found
    said, read = message.reader.marked(message.text, message.sender, message.at), found.readings[0]
    if said.first(NAME) is None or not attendance_told.may_tell_it(said):
        return found
    if any(isinstance(read.slots.get(one), int) for one in ("due", "present", *PARTS)):
        return found
    is_a_correction = read.intent is Intent.AMEND and bool(roll.names_on(read.slots))
    before = read if is_a_correction else _of_a_record(message, said, found, work)
    concerned = (
        attendance_told.who_is_concerned(said, FAINTLY if is_a_correction else SURELY) if before else []
    )
    if before is None or not concerned:
        return found
    now = attendance_told.as_told(said, before.slots, concerned)
    return (
        found
        if (now == before.slots and before is read) or not roll.names_on(now)
        else Understanding((Reading(Intent.AMEND, now),))
    )


def _of_a_record(message: Message, said: Said, found: Understanding, work: Work) -> Reading | None:
    """The one meeting that he names, which has been logged in full."""
    read = found.readings[0]
    is_plain = found.asked is None and found.sure is Sure.QUITE
    if (
        is_plain and read.intent not in {Intent.AMEND, *_TAKEN_FOR_IT}
    ) or not attendance_told.speaks_of_attendance(said):
        return None
    if read.intent is Intent.LOG_MEETING and {"topic", "minutes", "time"} & read.slots.keys():
        return None
    on = said.aside().session_day(said.event(), Tense.PAST) if said.event() is not None else None
    record = (
        _logged(
            message,
            work,
            on,
            said.event_code(),
            (said.group() or _his_own_group(said, read)) if said.event_code() != Event.FRIDAY_STUDY else None,
        )
        if on and not _may_be_to_come(said, on)
        else None
    )
    if record is None:
        return None
    which = reading(Intent.AMEND, event=record.event.value, date=record.held_on, group=record.group)
    listed = {
        one.value: read.slots[one] for one in PARTS if one in read.slots and read.intent is Intent.LOG_MEETING
    }
    return Reading(Intent.AMEND, {**(read.slots if read.intent is Intent.AMEND else listed), **which.slots})


def _his_own_group(said: Said, read: Reading) -> int | None:
    """Where all whom he names are of it: another group may have met on the same day."""
    group: int | None = read.slots.get("group")
    return group if all(one.group == group for one in said.known()) else None


def _may_be_to_come(said: Said, past: date) -> bool:
    """周五学习孙涛请假 is rather of the next one; so is 4号, where that is nearer."""
    coming = said.aside().session_day(said.event(), Tense.FUTURE)
    is_near = coming is not None and said.today <= coming <= said.today + SOON
    return past >= said.today or (is_near and not said.has(attendance_told.WAS_SO))


def _logged(message: Message, work: Work, on: date, event: str | None, group: int | None) -> Activity | None:
    records = [
        one
        for one in work.records.on_day(message.sender.branch, on)
        if one.event == event and one.state is not State.PLANNED and one.due and group in (None, one.group)
    ]
    return records[0] if len(records) == 1 else None


def on_its_card(turn: Utterance) -> Readings:
    """A correction that waits is of other people, of another standing, or of the meeting of another day."""
    card, said = turn.on_the_card(Intent.AMEND), turn.said
    if len(card) != 1 or not roll.names_on(card[0].slots) or not attendance_told.may_tell_it(said):
        return ()
    slots = card[0].slots
    if (day := attendance_told.of_another_day(said)) is not None and not said.known():
        was, on = turn.work.records.get(slots.get("record", 0)), day.on(said.today, Tense.PAST, said.calendar)
        other = (
            _logged(turn.message, turn.work, on, was.event, was.group)
            if was and on and "to" not in slots
            else None
        )
        return (Reading(Intent.AMEND, {**slots, "date": str(on), "record": other.id}),) if other else ()
    if said.names_a_day() or said.event_code() not in (None, slots.get("event")):
        return ()
    if turn.is_plainly_something_but(Intent.AMEND, Intent.CANCEL, Intent.LOG_MEETING, *_TAKEN_FOR_IT):
        return ()
    now = attendance_told.on_the_card(said, slots)
    return (Reading(Intent.AMEND, now),) if now is not None else ()
