"""What this person recorded of himself a moment ago, with what he says of it now: 要开庭, 学的民法典, 不对，是两小时.

The record before is taken back and the whole one takes its place, so that nobody has to revoke and say it all again.
"""

from collections.abc import Mapping, Sequence
from datetime import date, timedelta

from bot.affairs import records
from bot.conversation import last_question
from bot.conversation.leave_again import REPLACES
from bot.conversation.own_record import done_since, made_with
from bot.conversation.router import Message
from bot.domain.activity import Event, Presence, Talk
from bot.domain.refusal import RecordedSince
from bot.language.cards import bare_number
from bot.language.cards.card_changes import with_changes
from bot.language.context.beside_the_subject import names_himself
from bot.language.context.how_it_went import was_known_already
from bot.language.context.just_after import begins_with_a_colleague, tells_of_that_study, tells_when_he_did_it
from bot.language.context.of_another_record import is_of_another
from bot.language.context.plainly import CLAUSE
from bot.language.context.referring import is_a_rate, names_no_time
from bot.language.context.which_record import calls_it_something
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Settles, Understanding, Waiting
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.marks import NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.marking.said import reading as said_of
from bot.language.slots.changes import without_old_values
from bot.language.slots.fills import OF_ITEMS
from bot.language.slots.near_it import near
from bot.language.understand import Reader
from bot.language.weighed.sequels import Sequel
from bot.store.entry import OwnRecord
from bot.store.work import Work

JUST, LATELY = timedelta(minutes=10), timedelta(days=3)
SHORT, ONLY_A_DAY, ONLY_A_VALUE = 50, 16, 9
INSTEAD = "instead"
"""The slot that says so: the newest own record makes room for this one. On a card it names that record."""
IN_ITS_PLACE = "确认后代替刚才的登记。"

STUDIES = frozenset({Intent.LOG_STUDY, Intent.MAKE_UP})
_MISSING: Mapping[Intent, tuple[tuple[str, str], ...]] = {
    Intent.LEAVE: (("reason", "请假是什么原因？"),),
    Intent.LOG_STUDY: (("minutes", "学了多长时间？"), ("topic", "学的是什么内容？")),
    Intent.MAKE_UP: (("minutes", "学了多长时间？"), ("topic", "学的是什么内容？")),
}
"""What was not said, and need not be: as if it had been asked for."""


def of_the_last_deed(
    message: Message, understanding: Understanding, said: Said, work: Work, reader: Reader
) -> Understanding | None:
    """The record as it is now said to be; None where the message is no addition to it, or makes sense by itself."""
    reading = understanding.readings[0]
    more = reading.intent in STUDIES and names_no_time(said)
    unclear = understanding.asked is not None or reading.intent in (Intent.OTHER, Intent.AMEND)
    unclear = unclear or (reading.intent is Intent.HELP and said.says(Cue.SAID_WRONGLY))
    if not (unclear or more) or said.puts_a_question or len(said.words) > SHORT:
        return None
    lacks_only_its_days = "from" in reading.slots or (said.first(PERIOD) and said.length())
    if (
        reading.intent is Intent.LEAVE
        and lacks_only_its_days
        and "to" not in reading.slots
        and not said.says(Cue.PUTS_RIGHT)
    ):
        return None  # 下周一起休年假，请假 is another leave, and no reason for the last
    is_for_another = reading.intent is Intent.LEAVE and said.says(Cue.LEAVE_FOR_THEM_TOO) and said.known()
    if said.says(Cue.NOT_OF_HIMSELF) or is_a_rate(said) or is_for_another:
        return None
    if said.says(Cue.WHAT_HE_ASKED) or reading.intent in OF_ITEMS or _is_of_other_books(said):
        return None
    own = work.own.last(message.sender.account, message.at - _how_long(said))
    if own is not None and own.study is None and own.leave is None and said.says(Cue.STUDIED_ALONE):
        return None  # it is not of what he has recorded since
    if own is not None and own.talk is not None:
        moved = _talked_on(work.studies.told_with(own.talk), said)
        if moved is not None and _has_spoken_since(message, own, work):
            moved = shown_in_its_place(moved, own)
        return Understanding((moved,)) if moved is not None else None
    before = as_said(own, message) if own is not None else None
    if before is None or said.says(Cue.ANOTHER_KIND_OF_RECORD) or is_of_a_meeting(said, before):
        return None
    if own is None or is_of_another(said, before, own.recorded_at.date()):
        return None
    if own.mark is not None and (
        said.says(Cue.STUDIED_ALONE) or (said.says(DeedCue.STUDIED_BESIDES) and said.length())
    ):
        return None  # it is not of the session at which he has signed in since
    if more and not unclear:
        return _more_of_it(before, reading, said)
    if before.intent is Intent.MAKE_UP and tells_when_he_did_it(said):
        return Understanding((said_of(Intent.OTHER, what="sequel", kind=Sequel.STANDS.value),))
    settled = reader.settle(message.text, message.sender, message.at, _as_if_asked(before, said))
    if settled.how is Settles.ASIDE and before.intent is Intent.LEAVE and said.says(Cue.ANOTHER_REASON):
        settled = with_changes(Settles.AMEND, said, Waiting((before,)))
    if longer := bare_number.in_its_place(said, before.slots, "") if before.intent in STUDIES else {}:
        return Understanding((shown_in_its_place(Reading(before.intent, {**before.slots, **longer}), own),))
    (now, *_) = settled.readings or (before,)
    if now.intent is not before.intent or now == before or settled.asked is not None:
        return None
    if "name" in now.slots and len(said.words) > ONLY_A_VALUE and not said.says(Cue.LEAVE):
        # 值庭的是小王，我是去医院 puts nobody else on leave
        now = Reading(now.intent, {slot: one for slot, one in now.slots.items() if slot != "name"})
        if now == before:
            return None
    changed = {slot for slot, value in before.slots.items() if now.slots.get(slot) != value}
    if changed and not said.says(Cue.PUTS_RIGHT):
        return None
    if changed and said.says(Cue.TAKES_BACK_THAT_ONE):
        return None
    if own.mark is not None and "date" in changed and not _is_a_study_day(message, now):
        return None  # 那次是12号: nothing of the session at which he has signed in
    whole = Reading(now.intent, {**now.slots, INSTEAD: True})
    is_far_off = own.leave is not None and not _keeps_to_it(said, changed)
    is_far_off = is_far_off or (own.leave is not None and message.is_pieced)
    if changed and (is_far_off or _loses_much(before, now) or _may_be_of_another(message, said, own, work)):
        whole = shown_in_its_place(now, own)
    if before.intent is Intent.LEAVE and not changed and _is_of_something_else(said, before):
        return None
    of_somebody = "date" in changed and any(one != message.sender for one in said.known())
    return None if of_somebody else Understanding((whole,))


def _is_a_study_day(message: Message, now: Reading) -> bool:
    return "date" in now.slots and message.house.calendar.is_study_friday(
        date.fromisoformat(now.slots["date"])
    )


def _loses_much(before: Reading, now: Reading) -> bool:
    """Of a stretch of leave one day is left, or the leave is put back to a day before it."""
    is_cut = "from" in before.slots and "from" not in now.slots
    has_another_reason = now.slots.get("reason") != before.slots.get("reason")
    return is_cut or (has_another_reason and now.slots.get("date") != before.slots.get("date"))


def _has_spoken_since(message: Message, own: OwnRecord, work: Work) -> bool:
    """下周五学什么 ‖ 说错了，是1月8号: it may be the question that he puts right."""
    last = work.inbox.last_answer(str(message.address), own.recorded_at)
    if last is not None and was_known_already(last[0].text):
        return True
    return last_question.asked_since(message, own.recorded_at, work) or bool(
        done_since(message, work, own.recorded_at)
    )


def _is_of_something_else(said: Said, leave: Reading) -> bool:
    """我下周要出差, 高翔也要开庭: no reason for his leave of tomorrow."""
    last = str(leave.slots.get("to") or leave.slots.get("date"))
    span = said.aside().span(Tense.FUTURE) if said.first(PERIOD) is not None else None
    is_of_other_days = span is not None and span["from"] > last and len(CLAUSE.findall(said.text)) == 1
    return is_of_other_days or (begins_with_a_colleague(said) and not names_himself(said.words))


def is_of_a_meeting(said: Said, own: Reading) -> bool:
    """党课应到改成20, 10号的支委会是9号开的: nothing of the leave or the study that he has just told of."""
    is_another = said.event_code() not in (None, own.slots.get("event"), Event.FRIDAY_STUDY)
    if said.says(Cue.LEAVE) or (said.glance(Tense.PAST) or said.today) > said.today:
        return False
    if own.intent is Intent.LEAVE:
        of_a_record = said.says(Cue.OF_ANY_RECORD) and (is_another or said.minutes() is not None)
        return of_a_record or said.says(Cue.OF_A_MEETINGS_RECORD)
    return is_another and (said.names_a_day() or said.says(Cue.OF_A_MEETINGS_RECORD))


def shown_in_its_place(now: Reading, own: OwnRecord) -> Reading:
    instead = {REPLACES: own.leave.id} if own.leave else {INSTEAD: [own.kind, own.id], SHOWN_FIRST: True}
    return Reading(now.intent, {**now.slots, **instead})


def _keeps_to_it(said: Said, changed: set[str]) -> bool:
    """Leave from another meeting goes to whoever grants it at once only where he speaks of leave, or says little else."""
    return "event" not in changed or said.says(Cue.LEAVE) or len(said.text) <= ONLY_A_VALUE


def _may_be_of_another(message: Message, said: Said, own: OwnRecord, work: Work) -> bool:
    if made_with(own, message.sender.account, work)[1:] or _has_spoken_since(message, own, work):
        return True
    return calls_it_something(said) and len(records.of_his_own(work, message.sender, message.at)) > 1


def _is_of_other_books(said: Said) -> bool:
    """七支部那条搞错了，是10月的: nothing that somebody records of himself is of another branch, or of a whole month."""
    return said.branch_name(default=False) is not None or any(
        one.unit == "month" for one in said.values(PERIOD)
    )


def _talked_on(talks: Sequence[Talk], said: Said) -> Reading | None:
    """记错了，是今天谈的，不是昨天: the same talks on another day."""
    day = said.part(without_old_values(said.text)).glance(Tense.PAST)
    of_another = said.event() or said.first(NAME) or said.says(Cue.NOT_OF_A_TALK)
    if not said.says(Cue.PUTS_RIGHT) or of_another or day is None or day == talks[0].on:
        return None
    if len(said.words) > ONLY_A_DAY and not said.says(Cue.OF_A_TALK):
        return None
    names = [name for talk in talks for name in talk.partners]
    if is_of_another(said, said_of(Intent.LOG_TALK, date=talks[0].on), said.today):
        return None
    return said_of(Intent.LOG_TALK, date=near(said, day, talks[0].on), names=names, **{INSTEAD: True})


def _more_of_it(before: Reading, reading: Reading, said: Said) -> Understanding | None:
    """学的是民法典, of the study that was logged without saying what, or 其实学了两小时: no other one of today."""
    in_truth, of_it = said.says(Cue.IN_TRUTH), tells_of_that_study(said)
    new = {slot: reading.slots[slot] for slot in ("minutes", "topic") if slot in reading.slots}
    adds = set(new) - set(before.slots) and all(
        before.slots.get(slot, one) == one for slot, one in new.items()
    )
    if (
        before.intent not in STUDIES
        or not new
        or (said.says(DeedCue.BESIDE_THE_LAST) and not in_truth)
        or not (in_truth or (adds and (of_it or set(new).isdisjoint(before.slots))))
    ):
        return None
    return Understanding((Reading(before.intent, {**before.slots, **new, INSTEAD: True}),))


def made_before(message: Message, work: Work) -> OwnRecord | None:
    """The record that this one takes the place of, if it was said of one.

    Raises:
        RecordedSince: he has recorded another of its kind, or taken it back, since its card was shown.
    """
    meant = message.slots.get(INSTEAD)
    if meant is None:
        return None
    last = work.own.last(message.sender.account, message.at - LATELY)
    if meant is True:
        return last
    lately = (last, *records.of_his_own(work, message.sender, message.at, LATELY))
    found = next((one for one in lately if one is not None and [one.kind, one.id] == meant), None)
    if found is None:
        raise RecordedSince
    return found


def _how_long(said: Said) -> timedelta:
    """昨天那个写错了，应该是2小时: so long a length is put right by saying so."""
    puts_right = said.says(Cue.PUTS_RIGHT) and (
        said.length() is not None or said.says(Cue.TOPIC_OF_NO_MEETING)
    )
    return LATELY if puts_right else JUST


def _as_if_asked(before: Reading, said: Said) -> Waiting:
    """As a card, where something is put right; else as the question for what was left out."""
    lacking = [(slot, question) for slot, question in _MISSING[before.intent] if slot not in before.slots]
    if said.says(Cue.PUTS_RIGHT) or not lacking:
        return Waiting((before,))
    fits = [question for slot, question in lacking if _tells(slot, said)]
    return Waiting((before,), question=fits[0]) if fits else Waiting((before,))


def _tells(slot: str, said: Said) -> bool:
    """Anything may be a reason, and is one only if it is known; few words are what was studied."""
    if slot == "minutes":
        return said.length() is not None
    return slot == "reason" or Cue.WHAT_WAS_STUDIED.is_in(said.text)


def as_said(own: OwnRecord, message: Message) -> Reading | None:
    """The words for a record of oneself; None for what has a card of its own, or is of somebody else."""
    leave, study, mark, account = own.leave, own.study, own.mark, message.sender.account
    if leave is not None and leave.account == account == leave.asked_by:
        days = {"date": leave.start} if leave.start == leave.end else {"from": leave.start, "to": leave.end}
        return said_of(Intent.LEAVE, **days, event=_code(leave.event), reason=_code(leave.reason))
    if mark is not None and own.activity is not None and own.activity.event is Event.FRIDAY_STUDY:
        intent = Intent.MAKE_UP if mark.presence is Presence.MADE_UP else Intent.LOG_STUDY
        return _studied(intent, own.activity.held_on, own)
    if study is not None and study.make_up_for is None:
        # moved to a Friday, it is no attendance either
        return _studied(Intent.LOG_STUDY, study.on, own, alone=True)
    return None


def _studied(intent: Intent, on: date, own: OwnRecord, *, alone: bool | None = None) -> Reading:
    minutes, topic = (own.study.minutes, own.study.topic) if own.study is not None else (None, "")
    return said_of(intent, date=on, minutes=minutes, topic=topic, alone=alone)


def _code(value: object) -> str | None:
    return str(value) if value is not None else None
