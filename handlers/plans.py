"""Meetings to come: planned, moved, called off; and what the calendar holds."""

from calendar import FRIDAY
from dataclasses import replace
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs import announcements, plans
from bot.affairs.announcements import Announcement
from bot.affairs.materials import mention
from bot.affairs.meetings import existing
from bot.affairs.notices import opening
from bot.affairs.study import is_study_day
from bot.chat import Reply
from bot.conversation import clashes, meanwhile, what_counts
from bot.conversation.card_reworded import ALL_ARE_INVITED
from bot.conversation.plan_named import BACK
from bot.conversation.router import Audience, Message, Proposal, Router
from bot.conversation.slots import day_of, event_of
from bot.domain import permissions
from bot.domain.activity import Activity, Event, State
from bot.domain.people import Office
from bot.domain.refusal import NotFound
from bot.language.context.near_it import WHEN_IN_THE_EVENING
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.slots.gathering import with_gathering
from bot.store.work import Work

routes = Router()

_OF_THE_WHOLE = (Event.BRANCH_ASSEMBLY, Event.COMMITTEE_MEETING)
_ALL_ARE_INVITED = "会议通知发给全部应到的同志，不能增减。要另外告诉谁，确认后请说“转告某某：……”。"

FAR_AHEAD = timedelta(days=150)
"""A day so far ahead may be meant of this year."""
NOBODY_COMES_ANY_MORE = timedelta(hours=2)
PLAN = "plan"
"""On a card: the record that it would move or call off."""


@routes.on(
    Intent.PLAN_MEETING,
    title="预告会议",
    examples=("下周三下午三点三楼会议室开支委会",),
    audience=Audience.BRANCH,
)
def plan(message: Message, work: Work) -> Reply | Proposal:
    meeting = _meeting(message)
    if message.slots.get("as_always") and not meeting.place:
        meeting = replace(meeting, place=plans.as_usual(work, meeting)[1])
    if meeting.held_on < message.today:
        return Reply(_has_been(meeting.held_on))
    if message.slots.get("same_hour") and not meeting.starts_at:
        meeting = replace(meeting, starts_at=plans.as_usual(work, meeting)[0])
    meeting = _beside_what_is_known(message, work, meeting)
    before = existing(work, meeting.branch, meeting.event, meeting.held_on, meeting.group)
    message = meanwhile.as_it_stands(message, _announced(before))
    if message.confirmed:
        planned = plans.plan(work, message.sender, meeting, message.at)
        invitation = announcements.invitation(planned, mention(work, message.house, planned))
        told = _tell(message, work, planned, before, invitation) or _too_late(message, work, planned)
        return Reply(f"已预告：{wording.line_of(planned)}。{told}", done="已预告")
    permissions.require_logging(message.sender, meeting, message.today)
    was = (before.starts_at, before.place) if before is not None and before.state is State.PLANNED else ()
    differs = any(
        old and old != new for old, new in zip(was, (meeting.starts_at, meeting.place), strict=False)
    )
    if (differs or before is None) and announcements.told(
        work, meeting
    ):  # of another hour, or that it is off
        message = replace(message, slots={**message.slots, "notify": True})
    is_far = meeting.held_on.year > message.today.year and meeting.held_on > message.today + FAR_AHEAD
    note = f"这是{meeting.held_on.year}年的日子。要登记开过的会，请连到会情况一起说。" * is_far
    note += f"确认后代替原来的预告：{wording.line_of(before)}。" if differs and before else ""
    note += clashes.beside_another(work, meeting, message.today) if before is None and message.alone else ""
    note += clashes.at_the_same_hour(message, work, meeting)
    note += _ALL_ARE_INVITED * (ALL_ARE_INVITED in message.slots or message.says(Cue.PICKS_WHO_IS_INVITED))
    if message.alone and not meeting.starts_at and message.particulars.names_a_part_of_the_day:
        hour = WHEN_IN_THE_EVENING if message.says(DeedCue.IN_THE_EVENING) else "九点"
        note += f"只记了日期；要写上钟点请直接说，如“{hour}”。"
    facts = (*_facts(meeting), *_to_tell(message, work, meeting, before))
    return Proposal(f"预告{_name(meeting)}", facts, message.slots, note)


def _announced(plan: Activity | None) -> str:
    """A check-in or a leave makes a session, too, and announces nothing."""
    return f"{plan.starts_at or ''}{plan.place}{plan.topic}" if plan is not None else ""


def _beside_what_is_known(message: Message, work: Work, meeting: Activity) -> Activity:
    """What was announced before and is not said anew stays; to gather earlier elsewhere moves nothing."""
    known = existing(work, meeting.branch, meeting.event, meeting.held_on, meeting.group)
    if known is None or known.state is not State.PLANNED:
        return meeting
    gathers = message.slots.get("gathers", "")
    if gathers and known.place and meeting.place in gathers:
        hour = max(known.starts_at or "", meeting.starts_at or "") or None
        meeting = replace(meeting, starts_at=hour, place=with_gathering(known.place, gathers))
    return replace(plans.relocated(known, meeting), group=meeting.group)


def _days(message: Message, work: Work) -> list[date]:
    """When the meeting that is meant is planned; a group leader means the own group's."""
    slots, event = message.slots, event_of(message)
    if event is None:
        return []
    group = slots.get("group")
    if event is Event.GROUP_MEETING and group is None and Office.GROUP_LEADER in message.sender.offices:
        group = message.sender.group
    branch = slots.get("branch", message.sender.branch)
    return plans.planned_days(work, branch, event, message.today, group)


@routes.on(
    Intent.MOVE_MEETING,
    title="改期",
    examples=("学习日挪到周四",),
    audience=Audience.BRANCH,
    knows=_days,
)
def move(message: Message, work: Work) -> Reply | Proposal:
    meeting = _meeting(message)
    to = replace(meeting, held_on=day_of(message, "to") or meeting.held_on)
    if to.held_on < message.today <= meeting.held_on:
        return Reply(_has_been(to.held_on))
    was, back = wording.day_of_week(meeting.held_on), BACK in message.slots
    try:
        if message.confirmed:
            before = plans.planned(work, message.sender, meeting, message.at)
            lapses = _what_lapses(work, plans.relocated(before, to), before.held_on)
            moved = plans.move(work, message.sender, meeting, to, message.at, back=back)
            told = _tell(message, work, moved, before, announcements.moved(moved, meeting.held_on) + lapses)
            told += _tell_those_on_leave(message, work, before)
            if _when(moved) == _when(before):
                return Reply(f"已更改：{wording.line_of(moved)}。{told}", done="已更改")
            return Reply(
                f"已改期：{wording.line_of(moved)}，原定{was}。{told or _too_late(message, work, moved)}",
                done="已改期",
            )
        planned = plans.planned(work, message.sender, meeting, message.at)
        if to.topic and not to.topic.startswith(planned.topic):
            to = replace(to, topic=message.particulars.topic(planned.topic, to.topic))
            message = replace(message, slots={**message.slots, "topic": to.topic})
        moved = plans.as_it_will_be(work, planned, to, back=back)
        was = _when(planned) if moved.held_on == planned.held_on else was
    except NotFound:
        return (
            _changed_since(message, work)
            or _on_another_day(message, work, meeting)
            or _plan_anew(message, work, meeting, to)
        )
    message = replace(message, slots={**message.slots, PLAN: planned.id})
    elsewhere = (_when(moved), moved.place) != (_when(planned), planned.place)
    message = _and_notify(message, work, planned) if elsewhere else message
    if (
        moved.event is Event.FRIDAY_STUDY
        and moved.held_on < planned.held_on
        and announcements.is_announced(message.house, moved.held_on, message.at)
    ):
        message = replace(message, slots={"notify": True, **message.slots})  # or all would come on Friday
    if _when(moved) == _when(planned):
        gone = [value for name, value in _facts(planned) if name not in dict(_facts(moved))]
        note = f"去掉刚才加上的“{wording.listed(gone)}”。" if gone else ""
        return Proposal(
            f"更改{_name(moved)}",
            (*_facts(moved), *_to_tell(message, work, moved, planned)),
            message.slots,
            note,
        )
    where = (("地点", to.place),) if to.place else ()
    also = (fact for fact in _facts(moved) if fact[0] in ("主题", "主讲") and fact not in _facts(planned))
    return Proposal(
        f"{_name(moved)}改期",
        (("原定", was), ("改到", _when(moved)), *where, *also, *_to_tell(message, work, moved, planned)),
        message.slots,
        _is_of_all(meeting, planned)
        + _week_without(planned, moved)
        + _what_lapses(work, moved, planned.held_on),
    )


@routes.on(
    Intent.CANCEL_MEETING,
    title="取消会议",
    examples=("明天的支委会不开了",),
    audience=Audience.BRANCH,
    knows=_days,
)
def cancel(message: Message, work: Work) -> Reply | Proposal:
    meeting = _meeting(message)
    try:
        if message.confirmed:
            cancelled = plans.cancel(work, message.sender, meeting, message.at)
            told = _tell(message, work, cancelled, cancelled, announcements.called_off(cancelled))
            told += _tell_those_on_leave(message, work, cancelled)
            return Reply(f"已取消：{wording.line_of(cancelled)}。{told}", done="已取消")
        planned = plans.planned(work, message.sender, meeting, message.at)
    except NotFound:
        return _changed_since(message, work) or Reply(f"没有登记过{_session(meeting)}的安排，不用取消。")
    if not planned.id and planned.held_on.weekday() != FRIDAY:
        return Reply(f"{wording.day_of_week(planned.held_on)}没有安排学习，不用取消。")
    message = replace(message, slots={**message.slots, PLAN: planned.id})
    begun = message.at - datetime.combine(planned.held_on, announcements.begins(planned), message.at.tzinfo)
    message = _and_notify(message, work, planned) if begun < NOBODY_COMES_ANY_MORE else message
    facts = (("时间", _when(planned)), *_to_tell(message, work, planned, planned))
    return Proposal(f"取消{_name(planned)}", facts, message.slots, _is_of_all(meeting, planned))


def _changed_since(message: Message, work: Work) -> Reply | None:
    """What became of the plan while the card waited that was to move it, or call it off."""
    now = work.records.get(message.slots.get(PLAN, 0)) if message.confirmed else None
    if now is None:
        return None
    by = message.roster.person(now.recorded_by)
    who = wording.comrade(by) if by is not None and by != message.sender else ""
    what = {State.REVOKED: "取消了", State.PLANNED: f"改到了{_when(now)}"}.get(now.state, "登记为开过了")
    return Reply(f"没有改动：等您确认的时候，{who}已经把这次{_name(now)}{what}。还要改的话请重新说一遍。")


def _on_another_day(message: Message, work: Work, meant: Activity) -> Reply | None:
    """A colleague has moved it; to plan it anew would make two of it."""
    coming = work.records.find(
        meant.branch, message.today, meant.held_on + plans.COMING, event=meant.event, states=[State.PLANNED]
    )
    for one in coming:
        before = work.own.plan_before(one)
        if before is not None and before.held_on == meant.held_on and meant.group in (None, one.group):
            return Reply(
                f"没有改动：{_session(meant)}已经改到了{_when(one)}。还要改的话，请按这一天重新说一遍。"
            )
    return None


def _and_notify(message: Message, work: Work, plan: Activity) -> Message:
    """Who has been told of it hears what becomes of it, or he comes in vain; unless that is not wanted."""
    on = plan.held_on
    if not plan.id and (
        on < message.today or not is_study_day(work, message.house.calendar, plan.branch, on)
    ):
        return message
    is_known = announcements.told(work, plan) or announcements.is_announced(
        message.house, plan.held_on, message.at
    )
    return replace(message, slots={"notify": True, **message.slots}) if is_known else message


def _own_group(message: Message) -> int | None:
    """A group leader plans the meeting of his own group [talk 9]."""
    sender = message.sender
    of_group = message.slots["event"] == Event.GROUP_MEETING
    return sender.group if of_group and Office.GROUP_LEADER in sender.offices else None


def _meeting(message: Message) -> Activity:
    """The meeting as it was said: of which kind, when and where."""
    slots = message.slots
    return Activity(
        branch=slots.get("branch", message.sender.branch),
        event=Event(slots["event"]),
        held_on=date.fromisoformat(slots["date"]),
        group=(slots.get("group") or _own_group(message)) if slots["event"] not in _OF_THE_WHOLE else None,
        starts_at=slots.get("time"),
        place=slots.get("place", ""),
        topic=slots.get("topic", ""),
        lecturers=(slots["lecturer"],) if "lecturer" in slots else (),
        party_work=what_counts.is_party_work(message),
    )


def _tell(message: Message, work: Work, meeting: Activity, was: Activity | None, text: str) -> str:
    """Where that was asked for, those expected are told; the sentence that says how many."""
    if not message.slots.get("notify"):
        return ""
    text = announcements.with_note(text, message.slots.get("note", ""))
    told = Announcement(message.sender, meeting, message.at, was).send(work, message.house, text)
    return f"{told or '没有需要通知的人'}。"


def _too_late(message: Message, work: Work, plan: Activity) -> str:
    """He counts on the notice of the day before, and its hour has passed."""
    has_passed = plan.held_on > message.today and announcements.is_announced(
        message.house, plan.held_on, message.at
    )
    is_unknown = plan.event is not Event.FRIDAY_STUDY and not announcements.told(work, plan)
    return "已过自动通知的时间，要通知请说“通知大家”。" * (has_passed and is_unknown)


def _tell_those_on_leave(message: Message, work: Work, was: Activity) -> str:
    """Where nobody else is told, they are: or they stay away from the new day, too."""
    told = []
    for person, leave in [] if message.slots.get("notify") else plans.with_leave_from(work, was, was.held_on):
        if person != message.sender and (news := plans.what_became_of(work, person, leave)):
            key, text = f"leave:{leave.id}:void:{message.id}", f"【请假】{wording.leave(leave)}：{news}"
            work.promises.add(
                key, work.people.reach(person), Reply(text), not_before=opening(message.house, message.at)
            )
            told.append(person)
    return f"另告诉请了假的{len(told)}人。" if told else ""


def _to_tell(
    message: Message, work: Work, meeting: Activity, was: Activity | None
) -> tuple[tuple[str, str], ...]:
    """On the card: how many will be told."""
    if not message.slots.get("notify"):
        return ()
    many = Announcement(message.sender, meeting, message.at, was).how_many(work, message.house)
    return (("通知", many), *([("附言", message.slots["note"])] if "note" in message.slots else []))


def _plan_anew(message: Message, work: Work, meeting: Activity, to: Activity) -> Proposal:
    """To move what nobody has planned is to plan it for the new day."""
    kept = ("event", "group", "branch", "time", "place", "notify")
    slots = {name: message.slots[name] for name in kept if name in message.slots}
    moved = meeting.held_on != day_of(message, "to")
    return Proposal(
        f"预告{_name(to)}",
        (*_facts(to), *_to_tell(message, work, to, None)),
        {**slots, "date": to.held_on.isoformat()},
        f"原定的{_session(meeting)}没有登记过，按新的时间预告。" if moved else "",
        intent=Intent.PLAN_MEETING,
    )


# ---------------------------------------------------------------------- the sentences


def _has_been(day: date) -> str:
    return f"{wording.day_of_week(day)}已经过去了，安排没有改动。日期说错了请重说一遍；那天开过了，请连到会情况一起说。"


def _is_of_all(meant: Activity, planned: Activity) -> str:
    is_more = meant.group is not None and planned.group is None and planned.event is Event.FRIDAY_STUDY
    return "这次学习没有按小组分开安排，改的是全支部的。" * is_more


def _week_without(planned: Activity, moved: Activity) -> str:
    another = planned.held_on.isocalendar()[:2] != moved.held_on.isocalendar()[:2]
    return (
        "学习按周计：改到另一周，原来那周就算没有学；改到的那一周，周五不再另排。"
        if another and planned.event is Event.FRIDAY_STUDY
        else ""
    )


def _name(meeting: Activity) -> str:
    return wording.event_name(meeting.event, meeting.group)


def _session(meeting: Activity) -> str:
    return wording.session(meeting.event, meeting.held_on, meeting.group)


def _when(meeting: Activity) -> str:
    return f"{wording.day_of_week(meeting.held_on)}{meeting.starts_at or ''}"


def _what_lapses(work: Work, moved: Activity, was: date) -> str:
    if moved.held_on == was:
        return ""
    signed = "已经签的到不算，到时请重新签到。" * bool(plans.signed_in_too_early(work, moved, work.today))
    lapses = plans.no_longer_on_leave(work, moved) or plans.with_leave_from(work, moved, was)
    return signed + (
        f"{wording.day(was)}的假不顺延，{wording.day(moved.held_on)}也来不了的请重新请假。" if lapses else ""
    )


def _facts(meeting: Activity) -> tuple[tuple[str, str], ...]:
    facts = (
        ("时间", _when(meeting)),
        ("地点", meeting.place),
        ("主题", meeting.topic),
        ("主讲", wording.listed(meeting.lecturers)),
    )
    return tuple((name, value) for name, value in facts if value)
