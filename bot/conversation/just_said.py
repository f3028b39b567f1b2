"""What this person recorded last, as evidence: 不对, 赵磊视频参加的 and 讲课的是我 speak of it.

A correction is shown before it is written, so what is taken for one and is none costs a tap.
"""

from datetime import timedelta

from bot.conversation.outcomes import of_a_record
from bot.conversation.own_record import last_meeting, last_of_its_kind, last_own, named_by_its_day
from bot.conversation.router import Message
from bot.domain.activity import Event
from bot.language.context.adding import added, held_on, only_wrong
from bot.language.context.referring import another
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.language.slots.asides import without_asides
from bot.language.understand import Reader
from bot.store.work import Work

JUST = timedelta(minutes=30)
"""So long somebody goes on speaking of what he recorded without saying so."""
LATELY = timedelta(days=31)
_LECTURED = frozenset({Event.PARTY_LECTURE, Event.THEME_DAY, Event.FRIDAY_STUDY, Event.LECTURE_HALL})


def of_the_last(message: Message, understanding: Understanding, said: Said, work: Work) -> Understanding:
    """The message as a correction of a record, where it makes no sense by itself and does so with it."""
    reading = understanding.readings[0]
    if reading.intent in (Intent.MOVE_MEETING, Intent.LOG_MEETING):
        meant = _day_put_right(message, reading, said, work) or _one_more_away(message, reading, said, work)
        return meant or understanding
    says_nothing_new = reading.intent is Intent.AMEND and understanding.asked is not None
    mistaken = reading == Reading(Intent.OTHER, {"kind": "mistake"}) and added(said) is not None
    if reading != Reading(Intent.OTHER) and not says_nothing_new and not mistaken:
        return understanding
    if only_wrong(message.text) and last_own(message, work, JUST) is not None:
        return Understanding((Reading(Intent.OTHER, {"kind": "wrong"}),))
    decided = of_a_record(message, said, work)
    if decided is not None:
        return Understanding((decided,))
    record, new = last_of_its_kind(message, said, work, JUST), added(without_asides(said))
    record = record and (named_by_its_day(message, said, work) or record)
    if (
        new is not None
        and "to" in new.slots
        and said.says(Cue.COUNTS_WHO_CAME)
        and not said.says(Cue.PUTS_RIGHT)
    ):
        return understanding  # who tells who came on another day logs another meeting
    if record is None or new is None or ("lecturer" in new.slots and record.event not in _LECTURED):
        return understanding
    return Understanding((Reading(Intent.AMEND, {**new.slots, "record": record.id}),))


def one_more(message: Message, said: Said, work: Work, reader: Reader) -> Understanding | None:
    """10月15号也是，都到了: another meeting of the kind that was logged last; on a Friday the study."""
    if not said.says(Cue.ALSO) or not message.sender.offices_on(message.today):
        return None
    last, day = last_meeting(message, work, JUST), said.glance(Tense.PAST)
    on_friday = day is not None and message.house.calendar.is_study_friday(day)
    studied = on_friday and (last is None or said.says(Cue.ALSO_STUDIED))
    kind = Event.FRIDAY_STUDY if studied else last.event if last is not None else None
    sentence = another(said, kind) if kind is not None else ""
    found = reader.read(sentence, message.sender, message.at) if sentence else None
    return found if found is not None and found.readings[0].intent is Intent.LOG_MEETING else None


def _day_put_right(message: Message, reading: Reading, said: Said, work: Work) -> Understanding | None:
    """支委会改成5号开的: no meeting to come is moved, and none is logged anew."""
    day, event = held_on(said), reading.slots.get("event")
    if day is None or event is None or {"present", "leave", "absent"} & set(reading.slots):
        return None
    if reading.intent is Intent.LOG_MEETING:
        last = last_meeting(message, work)
        known = last is not None and last.event.value == event
    else:
        branch, since = message.sender.branch, message.today - LATELY
        held = work.records.find(branch, since, message.today, event=Event(event))
        known = any(one.due is not None for one in held)
    return Understanding((Reading(Intent.AMEND, {"event": event, "to": day}),)) if known else None


def _one_more_away(message: Message, reading: Reading, said: Said, work: Work) -> Understanding | None:
    """漏了一个，钱思源也没来: beside those who are down as away, and not in their place."""
    away = {name: who for name in ("leave", "absent") if isinstance(who := reading.slots.get(name), list)}
    if not away or not said.says(Cue.ONE_MORE_AWAY) or {"due", "present"} & set(reading.slots):
        return None
    last = last_meeting(message, work, JUST)
    if last is None or said.event_code() not in (None, last.event):
        return None
    of_it = said.glance(Tense.PAST) in (None, last.held_on)
    return Understanding((Reading(Intent.AMEND, {**away, "record": last.id}),)) if of_it else None
