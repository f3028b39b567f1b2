"""Who moves or calls off a meeting means one that is planned, and not one that has been [decision 61]."""

from collections.abc import Sequence
from datetime import date, timedelta

from bot import wording
from bot.affairs import announcements, plans
from bot.affairs.records import REVOCABLE
from bot.conversation.own_record import done_since, last_own
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.domain import permissions
from bot.domain.activity import Activity, Event, State
from bot.language.context import replies
from bot.language.context.which_plan import (
    Replanned,
    each_change,
    is_of_one_held,
    may_change_one,
    replanned,
    tells_them_too,
    what_he_has_not_said,
    what_is_new,
)
from bot.language.context.which_record import spares_a_plan
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import Asked, Choice, Intent, Reading, Sure, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, ITEM, PERIOD
from bot.language.marking.said import MOST_CHOICES, Said, reading
from bot.language.slots.nudging import WORDS
from bot.language.slots.telling import with_notice
from bot.store.work import Work

BACK = "back"
"""The slot of a move by which a plan is again all that it was before its last change."""
_CHANGES = frozenset({Intent.MOVE_MEETING, Intent.CANCEL_MEETING})
_TAKEN_FOR = _CHANGES | {
    Intent.EXTEND_ITEM,
    Intent.AMEND,
    Intent.OTHER,
    Intent.PLAN_MEETING,
    Intent.LOG_MEETING,
    Intent.REVOKE,
}


def of_a_planned_one(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where the words were read as just that, or are of no plan of his."""
    is_clear = alone.asked is None and alone.sure is Sure.QUITE
    if not message.sender.offices or not may_change_one(message.text) or said.asks:
        return None
    taken_for = _TAKEN_FOR | (
        {Intent.NOTIFY} if tells_them_too(said) or _moves_it_for_all(alone, said) else set()
    )
    if is_clear and not {one.intent for one in alone.readings} <= taken_for:
        return None
    coming = to_come(message, work)
    if is_clear and _names_its_day(alone, said, coming):
        return None
    if len(clauses := each_change(said)) > 1:
        return _of_each(alone, clauses, coming)
    found = replanned(said, coming)
    if found is None or _has_just_logged_one(message, found, work):
        return None
    held = [one for one in alone.readings if _tells_who_came(one)]
    if any(one.slots.get("event") == plan.event for one in held for plan in found.meant):
        if alone.asked is None:
            return None  # it has been
        held = []
    new = said.part(found.new)
    asked = None if found.calls_off else what_he_has_not_said(new, what_is_new(new, found.meant[0]))
    each = [_changed(said, found, one) for one in found.meant]
    says_nothing = not found.calls_off and not what_is_new(new, found.meant[0])
    if asked is None and (says_nothing or (is_clear and _is_as_read(alone.readings, each))):
        return None
    if found.is_open and said.event() is not None and alone.readings[0].intent in _CHANGES:
        return None  # their days are offered
    if found.is_open:
        choices = (
            Choice(wording.what_and_when(one), readings=(now,))
            for one, now in zip(found.meant[:MOST_CHOICES], each, strict=False)
        )
        return Understanding((Reading(each[0].intent),), Asked("请问是哪一个？", tuple(choices)))
    return Understanding(
        (*held, *_new_beside_it(alone, found, coming), *with_notice(each, message.text)), asked
    )


def _new_beside_it(alone: Understanding, found: Replanned, coming: Sequence[Activity]) -> list[Reading]:
    """28号三点开党员大会，支委会取消: the change of one does not swallow the other."""
    known = {(one.event, str(one.held_on)) for one in coming}
    return [
        one
        for one in alone.readings
        if one.intent is Intent.PLAN_MEETING and {"event", "date"} <= one.slots.keys()
        if one.slots["event"] != found.meant[0].event and (one.slots["event"], one.slots["date"]) not in known
        if any(other.intent in _CHANGES for other in alone.readings)
    ]


def _tells_who_came(one: Reading) -> bool:
    is_whole = {"event", "date"} <= set(one.slots) and not {"present", "leave", "absent"}.isdisjoint(
        one.slots
    )
    return one.intent is Intent.LOG_MEETING and is_whole


def _of_each(
    alone: Understanding, clauses: Sequence[Said], coming: Sequence[Activity]
) -> Understanding | None:
    """Only where every one of them is plain."""
    each: list[Reading] = []
    for clause in clauses:
        found = replanned(clause, coming)
        if found is None or found.is_open:
            return None
        new = what_is_new(clause.part(found.new), found.meant[0])
        if not found.calls_off and (not new or None in new.values()):
            return None
        each += [_changed(clause, found, one) for one in found.meant]
    return None if alone.asked is None and _is_as_read(alone.readings, each) else Understanding(tuple(each))


def notice_taken_back(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """31号那个组织生活会的预告给我撤了: the meeting is called off."""
    takes_back = (
        [one.intent for one in alone.readings] == [Intent.REVOKE]
        and said.says(Cue.OF_A_NOTICE_GIVEN)
        and not spares_a_plan(said.words)
    )
    coming = (
        to_come(message, work) if takes_back and message.sender.offices and said.event() is not None else []
    )
    meant = [
        one
        for one in coming
        if one.event == said.event_code() and said.glance(Tense.FUTURE) in (None, one.held_on)
    ]
    if len(meant) != 1:
        return None
    return Understanding(
        (
            reading(
                Intent.CANCEL_MEETING, event=meant[0].event.value, date=meant[0].held_on, group=meant[0].group
            ),
        )
    )


def first_planned(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """党课放到下周三, where none is planned: there is nothing to move."""
    moves = [one for one in alone.readings if one.intent is Intent.MOVE_MEETING and "date" not in one.slots]
    if len(moves) != 1 or not {"event", "to"} <= set(moves[0].slots) or not said.says(Cue.PUTS_IT_ON):
        return None
    slots = dict(moves[0].slots)
    if not message.sender.offices or any(one.event == slots["event"] for one in to_come(message, work)):
        return None
    plan = Reading(Intent.PLAN_MEETING, {"date": slots.pop("to"), **slots})
    return Understanding((plan,))


def _names_its_day(alone: Understanding, said: Said, coming: Sequence[Activity]) -> bool:
    """下周五全庭开庭，学习挪到周四: the one of that day, and not the next one."""
    (told, *others), days = alone.readings, list(said.values(DAY))
    if (
        others
        or told.intent is not Intent.MOVE_MEETING
        or len(days) != 2
        or "to" not in told.slots
        or said.first(PERIOD)
    ):
        return False
    first = days[0].on(said.today, Tense.FUTURE, said.calendar)
    its_own = [one for one in coming if one.held_on == first and one.event == told.slots.get("event")]
    return (
        len(its_own) == 1 and its_own[0].event is Event.FRIDAY_STUDY and told.slots.get("date") == str(first)
    )


def _moves_it_for_all(alone: Understanding, said: Said) -> bool:
    """A notice that a meeting is moved must not leave the calendar behind."""
    return said.says(Cue.PLAINLY_MOVED) and all(
        WORDS in one.slots and one.slots.get(TO) not in (None, PASSED_ON) for one in alone.readings
    )


def of_a_held_one(message: Message, alone: Understanding, _said: Said, work: Work) -> Understanding | None:
    """What has been is put right, and no plan is moved for it; unless it is to take place on a day to come."""
    moved = [one for one in alone.readings if one.intent is Intent.MOVE_MEETING]
    if len(alone.readings) != 1 or not moved:
        return None
    days = [moved[0].slots.get(name, str(message.today)) for name in ("date", "to")]
    then = work.records.on_day(message.sender.branch, date.fromisoformat(days[0]))
    is_planned = any(one.state is State.PLANNED and one.event == moved[0].slots.get("event") for one in then)
    if max(days) < str(message.today) and not is_planned:
        return Understanding((Reading(Intent.AMEND, moved[0].slots),))
    if not is_of_one_held(message.text):
        return None
    if str(message.today) <= moved[0].slots.get("to", "") <= str(message.today + plans.COMING):
        return None
    right = message.reader.read(f"更正：{message.text}", message.sender, message.at)
    if [one.intent for one in right.readings] == [Intent.AMEND]:
        return right
    kept = {name: moved[0].slots.get(name) for name in ("event", "date", "place", "time")}
    return Understanding((reading(Intent.AMEND, **kept),))


def to_come(message: Message, work: Work) -> list[Activity]:
    """The plans that he may change."""
    by, today = message.sender, message.today
    return [
        one
        for one in plans.agenda(work, message.house, by.branch, today, today + plans.COMING)
        if (one.state is State.PLANNED or not one.id) and permissions.may_log(by, one, today)
    ]


def _has_just_logged_one(message: Message, found: Replanned, work: Work) -> bool:
    last = work.own.last_meeting(message.sender.account, message.at - REVOCABLE)
    logged = last.activity if last is not None else None
    return logged is not None and logged.due is not None and logged.event is found.meant[0].event


def _changed(said: Said, found: Replanned, one: Activity) -> Reading:
    which = {"event": one.event.value, "date": one.held_on, "group": one.group}
    if found.calls_off:
        return reading(Intent.CANCEL_MEETING, **which)
    new = what_is_new(said.part(found.new), one)
    return reading(Intent.MOVE_MEETING, **which, **new)


def _is_as_read(read: Sequence[Reading], each: Sequence[Reading]) -> bool:
    """The reader may have found more, such as a notice; but the same meeting, and no other hour or room."""
    return len(read) == len(each) and all(
        one.intent is now.intent
        and all(one.slots.get(name) == value for name, value in now.slots.items() if name != "group")
        for one, now in zip(read, each, strict=True)
    )


def as_it_was_planned(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """撤销, 改回原来的时间, 还是照常上: what he has just moved goes back, and is not taken away; what he called off is planned again."""
    undoes = [one.intent for one in alone.readings] == [Intent.REVOKE] and not message.particulars.is_of_leave
    if (
        not message.sender.offices
        or not (undoes or said.says(Cue.AS_IT_WAS_PLANNED))
        or said.asks
        or said.known()
    ):
        return None
    shown = shown_before_the_notice(message, work)
    if replies.has_sent(shown) or (undoes and replies.has_logged(shown)):
        return None  # 撤回 is of those words, or of that record
    changed = _changed_last(message, said, work)
    if undoes and (said.first(ITEM) or said.glance(Tense.FUTURE) not in (None, *_days_of(changed, work))):
        return None  # 1号撤回 is of something else
    each = [_put_back(message, one, work, undoes=undoes) for one in changed]
    if undoes and any(each) and each[-1] is None and (new := changed[-1]).state is State.PLANNED:
        each[-1] = reading(
            Intent.CANCEL_MEETING, event=new.event.value, date=new.held_on, group=new.group
        )  # it took the other's place
    return Understanding(tuple(filter(None, each))) if each and each[-1] is not None else None


def _days_of(plans: Sequence[Activity], work: Work) -> list[date]:
    """As they are now, and as they were."""
    return [one.held_on for plan in plans for one in (plan, work.own.plan_before(plan)) if one is not None]


def _put_back(message: Message, now: Activity, work: Work, *, undoes: bool) -> Reading | None:
    before = work.own.plan_before(now)
    if before is None and undoes and (undone := _first_version_undone(message, now, work)):
        return undone
    if before is None and _was_only_called_off(message, now, work):
        before = now
    if before is None or (now.state is State.PLANNED and now == before):
        return None
    told = {
        "event": now.event.value,
        "group": now.group,
        "time": before.starts_at,
        "place": before.place or None,
    }
    if now.state is State.REVOKED:
        return reading(Intent.PLAN_MEETING, date=now.held_on, topic=now.topic or None, **told)
    return reading(Intent.MOVE_MEETING, date=now.held_on, to=before.held_on, **told, **{BACK: True})


def _first_version_undone(message: Message, plan: Activity, work: Work) -> Reading | None:
    """A study that was moved from its Friday goes back there; a meeting that was announced without an hour, or to others, is called off."""
    if plan.state is not State.PLANNED or plan.recorded_at is None:
        return None
    told = done_since(
        message, work, plan.recorded_at - timedelta(minutes=1)
    )  # it was said before it was written
    around = plan.held_on - plans.COMING, plan.held_on + plans.COMING
    called_off = work.records.find(plan.branch, *around, event=plan.event, states=[State.REVOKED])
    was = next((one.held_on for one in called_off if one.recorded_at == plan.recorded_at), None)
    which = {"event": plan.event.value, "group": plan.group, "date": plan.held_on}
    is_taken_back_quietly = plan.starts_at is not None and not announcements.told(work, plan)
    if plan.event is not Event.FRIDAY_STUDY and plan.starts_at and work.records.attendance(plan.id):
        return reading(Intent.CANCEL_MEETING, **which)  # others have counted on it
    if is_taken_back_quietly or not replies.tells_of_a_plan(told):
        return None
    if was is not None:
        return reading(Intent.MOVE_MEETING, **which, to=was)
    return None if plan.event is Event.FRIDAY_STUDY else reading(Intent.CANCEL_MEETING, **which)


def _was_only_called_off(message: Message, study: Activity, work: Work) -> bool:
    """A Friday's study that nobody had announced, and that was not moved either."""
    around = study.held_on - plans.COMING, study.held_on + plans.COMING
    others = work.records.find(message.sender.branch, *around, event=study.event)
    is_moved = any(one.recorded_at == study.recorded_at for one in others)
    is_bare = study.starts_at is None and study.due is None
    return study.event is Event.FRIDAY_STUDY and study.state is State.REVOKED and is_bare and not is_moved


def _changed_last(message: Message, said: Said, work: Work) -> list[Activity]:
    """All of one breath; unless he has recorded something else since."""
    by, today, own = message.sender, message.today, last_own(message, work)
    since = own.at if own is not None else message.at - REVOCABLE
    changed = [
        (one.recorded_at, one)
        for one in work.records.find(
            by.branch, today, today + plans.COMING, states=[State.PLANNED, State.REVOKED]
        )
        if one.recorded_by == by.account and one.recorded_at is not None and one.recorded_at >= since
        if said.event_code() in (None, one.event) and one.due is None
    ]
    last = max((at for at, _ in changed), default=None)
    together = sorted((one for at, one in changed if at == last), key=lambda one: one.id)
    # a study that is moved leaves a mark on its Friday, which is no change of its own
    studies = [one for one in together if one.event is Event.FRIDAY_STUDY]
    return [one for one in together if one not in studies[:-1]]
