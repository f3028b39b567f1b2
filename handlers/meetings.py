"""A whole meeting in one sentence, shown once, confirmed [meetings 3, 4]."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, timedelta

from bot import refusals, wording
from bot.affairs import leave, meetings
from bot.affairs.meetings import MeetingDraft
from bot.chat import Reply
from bot.conversation import its_stages, meanwhile, one_sitting, outcomes, what_counts
from bot.conversation.by_who_came import UNNAMED
from bot.conversation.his_plans import IN_PLACE_OF
from bot.conversation.known_leave import beside_a_number, signed_in, with_known_leave
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.conversation.slots import away_of, month_without_its_day, not_expected
from bot.domain.activity import Activity, Event, Presence, Reason, due_people
from bot.domain.minutes import Minutes
from bot.domain.people import Office, Person
from bot.domain.refusal import NotYetHeld, NumbersDoNotFit
from bot.language.cards.card_matters import SIGNED_IN
from bot.language.cards.meeting_changes import ADDED_UP, ON_ROSTER, names_away
from bot.language.intents import SAID, Intent, Slots
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()

FEW_UNNAMED = 6

_OF_THE_WHOLE_BRANCH = (Event.BRANCH_ASSEMBLY, Event.COMMITTEE_MEETING)


@routes.on(
    Intent.LOG_MEETING,
    title="登记会议",
    examples=("今天下午支委会 应到5 实到4 李强出差请假", "周五学习 全到"),
    audience=Audience.BRANCH,
)
def log_meeting(message: Message, work: Work) -> Reply | Proposal | Question:
    message = replace(
        message, slots={**message.slots, **outcomes.told(message), **_his_groups(message, work)}
    )
    if SIGNED_IN in message.slots:
        return _as_signed_in(message, work)
    meeting = _meeting(message)
    known = meetings.existing(work, meeting.branch, meeting.event, meeting.held_on, meeting.group)
    meetings.require_unlocked(message.house, known, message.at)
    if (
        known is not None
        and known.due is not None
        and not message.confirmed
        and message.alone
        and message.says(DeedCue.HELD_ONCE_MORE)
    ):
        return Reply(
            f"没有登记：{wording.what_and_when(known)}已有记录，同一天同一种会只记一条。原记录没有改动；要换成这一次的，请再说一遍，加上“以这次为准”。"
        )
    message = replace(message, slots=what_counts.with_what_is_known(message, known))
    meeting = _meeting(message)
    if meeting.group and not (meeting.due or meeting.present or _due(message, meeting)):
        return Reply(
            f"没有登记：名册上{meeting.branch}没有{wording.group_name(meeting.group)}的党员。名册有误请找机关党委办公室更正。"
        )
    if month := month_without_its_day(message):
        name = wording.event_name(meeting.event, meeting.group)
        return Reply(f"还没有登记：请连日子一起说，如“{month}月15日{name}全到”。")
    may_be_others = not message.alone or meeting.event is Event.COMMITTEE_MEETING
    named = names_away(message.slots)
    message = _of_those_due(message, meeting) if may_be_others and not meeting.due else message
    others = [name for name in named if name not in names_away(message.slots)] if message.alone else []
    if message.says(Cue.BUT_FOR_LEAVE) and message.slots.get("present") == "all":
        message = replace(
            message, slots={name: one for name, one in message.slots.items() if name != "present"}
        )
    if _are_those_who_came(message, meeting):
        counted = {name: one for name, one in message.slots.items() if name != "due"}
        return log_meeting(replace(message, slots={**counted, "present": meeting.due}), work)
    silent = _not_mentioned(message, meeting, listed=0)
    slots, excused = with_known_leave(message, work, meeting.branch, meeting.event, meeting.held_on, silent)
    message = replace(message, slots=slots)
    away = away_of(message, meeting.branch, meeting.held_on)
    away = beside_a_number(message, work, away, meeting.event, meeting.held_on)
    seen = f"{known.id}.{known.revision}" if known is not None and known.due is not None else "none"
    message = meanwhile.as_it_stands(message, seen)
    try:
        if message.confirmed:
            minutes = meetings.log(work, message.sender, meeting, away, message.at)
            logged = minutes.activity
            more = (*what_counts.warnings(message, logged), *what_counts.beside_it(message, logged))
            return Reply("".join((_logged(minutes), *more)), done="已登记", hint=_how_to_correct())
        draft = meetings.draft(work, message.sender, meeting, away, message.at)
    except NumbersDoNotFit as problem:
        whole = len(away.accounts) + int(meeting.present or 0)
        if meeting.due is None and meeting.present and not message.confirmed and away.accounts:
            return log_meeting(replace(message, slots={**message.slots, "due": whole, ADDED_UP: True}), work)
        return Question(_does_not_fit(message, problem))
    except NotYetHeld as problem:
        return Question(refusals.sentence(problem))
    title = wording.held(meeting.event, meeting.held_on, meeting.group)
    expected = draft.minutes.expected
    slots = message.slots if expected == draft.minutes.count.due else {**message.slots, ON_ROSTER: expected}
    if draft.minutes.activity.topic:  # as it was announced, for what is added to it
        slots = {**slots, "topic": draft.minutes.activity.topic}
    not_due = [f"{wording.listed(others)}在名册上不是支委，不记请假、缺席。"] * bool(others)
    if meeting.event is Event.GROUP_MEETING and meeting.group:
        theirs = names_away(_of_those_due(message, meeting).slots)
        strangers = [name for name in names_away(message.slots) if name not in theirs]
        not_due += [f"{wording.listed(strangers)}在名册上不是这个小组应到的人，请核对。"] * bool(strangers)
    remarks = (
        *excused,
        *not_due,
        *_remarks(message, draft),
        *one_sitting.remarks(message, draft.minutes.activity, work),
    )
    return Proposal(title, _facts(draft.minutes), slots, "".join(remarks))


def _are_those_who_came(message: Message, meeting: Activity) -> bool:
    """支委会4人，王芳请假, of five: with those who were away the number is the roster's."""
    is_as_first_said = not message.confirmed and SAID not in message.slots
    tells_who_came = "present" in message.slots and not (
        message.answers and message.says(DeedCue.A_BARE_COUNT_FIRST)
    )
    if not is_as_first_said or tells_who_came or message.particulars.says_how_many_were_due:
        return False
    unnamed = sum(one for one in map(message.slots.get, ("leave", "absent")) if isinstance(one, int))
    away = len(away_of(message, meeting.branch, meeting.held_on).accounts) + unnamed
    return bool(meeting.due and away) and (meeting.due or 0) + away == len(_due(message, meeting))


def _his_groups(message: Message, work: Work) -> Slots:
    """A group's leader who reports the day's study means his group's, where the groups study apart."""
    by, slots = message.sender, message.slots
    if (
        slots["event"] != Event.FRIDAY_STUDY
        or "group" in slots
        or by.offices != {Office.GROUP_LEADER}
        or message.says(Cue.WHOLE_BRANCH)
    ):
        return {}
    on = date.fromisoformat(slots["date"])
    known = work.records.find(by.branch, on - timedelta(days=on.weekday()), on, event=Event.FRIDAY_STUDY)
    groups = {one.group for one in known}
    many = len(due_people(message.roster, Event.FRIDAY_STUDY, by.branch, message.today, by.group))
    heads = [one for name in ("due", "present") if isinstance(one := slots.get(name), int)]
    return {"group": by.group} if groups and None not in groups and max(heads, default=0) <= many else {}


def _of_those_due(message: Message, meeting: Activity) -> Message:
    """支委会和党员大会，张明请假: he is away from those at which he is expected."""
    group = meeting.group if meeting.event is Event.GROUP_MEETING else None
    due = {
        one.name for one in due_people(message.roster, meeting.event, meeting.branch, meeting.held_on, group)
    }
    kept = {
        part: [one for one in named if (one["name"] if isinstance(one, dict) else one) in due]
        for part in ("leave", "absent")
        if isinstance(named := message.slots.get(part), list)
    }
    return replace(message, slots={**message.slots, **kept}) if due else message


def _meeting(message: Message) -> Activity:
    """The meeting as it was said; 全到 is no number."""
    slots = message.slots
    return Activity(
        branch=slots.get("branch", message.sender.branch),
        event=Event(slots["event"]),
        held_on=date.fromisoformat(slots["date"]),
        group=slots.get("group") if slots["event"] not in _OF_THE_WHOLE_BRANCH else None,
        starts_at=slots.get("time"),
        minutes=slots.get("minutes"),
        place=slots.get("place", ""),
        topic=slots.get("topic", ""),
        chair=slots.get("chair", ""),
        recorder=slots.get("recorder", ""),
        lecturers=(slots["lecturer"],) if "lecturer" in slots else (),
        party_work=what_counts.is_party_work(message),
        due=slots.get("due"),
        present=slots.get("present") if slots.get("present") != "all" else None,
        observers=slots.get("observers"),
        yes=slots.get("yes"),
        no=slots.get("no"),
        abstain=slots.get("abstain"),
        steps=tuple(slots.get(its_stages.STEPS, ())),
        excellent=slots.get(its_stages.EXCELLENT),
        more_topics=tuple(slots.get("more_topics", ())),
        points=tuple(slots.get("points", ())),
        resolutions=tuple(slots.get("resolutions", ())),
    )


# ---------------------------------------------------------------------- the sentences


def _facts(minutes: Minutes) -> tuple[tuple[str, str], ...]:
    meeting, count, away = minutes.activity, minutes.count, minutes.away
    on_leave = _in_brackets(_with_reason(person, reason) for person, reason in away.leave)
    absent = _in_brackets(person.name for person in away.absent)
    facts = (
        ("时间", f"{wording.day_of_week(meeting.held_on)}{meeting.starts_at or ''}"),
        ("应到", f"{count.due}人，实到{count.present}人"),
        ("请假", f"{count.leave}人{on_leave}" if count.leave else ""),
        ("缺席", f"{count.absent}人{absent}" if count.absent else ""),
        ("迟到", wording.listed(person.name for person in away.late)),
        ("列席", f"{meeting.observers}人" if meeting.observers else ""),
        ("地点", meeting.place),
        ("主题", _texts(_topics(meeting))),
        ("主讲", wording.listed(meeting.lecturers)),
        ("时长", wording.duration(meeting.minutes) if meeting.minutes else ""),
        ("主持", meeting.chair),
        ("记录", meeting.recorder),
        ("表决", _vote(meeting)),
        ("环节", its_stages.names(meeting.steps)),
        ("优秀", f"{meeting.excellent}人" if meeting.excellent is not None else ""),
        ("要点", _texts(meeting.points)),
        ("决议", _texts(meeting.resolutions)),
    )
    return tuple((name, value) for name, value in facts if value)


def _topics(meeting: Activity) -> Iterable[str]:
    """What was decided is not said twice."""
    topics = filter(None, (meeting.topic, *meeting.more_topics))
    return (topic for topic in topics if not any(topic in one for one in meeting.resolutions))


def _texts(texts: Iterable[str]) -> str:
    return "；".join(texts)


def _with_reason(person: Person, reason: Reason | None) -> str:
    words = wording.REASON_NAMES[reason] if reason else ""
    return f"{person.name}，{words}" if words else person.name


def _in_brackets(words: Iterable[str]) -> str:
    text = "；".join(words)
    return f"（{text}）" if text else ""


def _vote(meeting: Activity) -> str:
    counts = (("赞成", meeting.yes), ("反对", meeting.no), ("弃权", meeting.abstain))
    return "".join(f"{label}{value}" for label, value in counts if value is not None)


def _remarks(message: Message, draft: MeetingDraft) -> Iterable[str]:
    """What should be looked at before it is confirmed."""
    minutes, late_after = draft.minutes, message.house.standard.meetings.late_after_days
    if minutes.count.due != minutes.expected:
        yield f"名册应到{minutes.expected}人，请核对。"
    if spared := not_expected(message, minutes.activity.branch, minutes.activity.held_on):
        yield wording.not_expected(one.name for one in spared)
    if minutes.count.unexplained:
        yield f"还有{minutes.count.unexplained}人未说明请假或缺席，可补充“×××请假”。"
    if draft.replaced:
        by = (message.roster.person(one.recorded_by) for one in draft.replaced)
        others = dict.fromkeys(wording.comrade(one) for one in by if one and one != message.sender)
        whose = f"{wording.listed(others)}登记的" if others else ""
        many = "一条" if len(draft.replaced) == 1 else f"{len(draft.replaced)}条"
        yield f"当天已有{many}{whose}记录，确认后按本条更正。"
    for mark in draft.contradicted:
        was = (
            "自己签过到"
            if mark.presence is Presence.PRESENT
            else f"原来记的是{wording.PRESENCE_NAMES[mark.presence]}"
        )
        yield f"{mark.name}{was}，本条按{'没到' if mark.presence is Presence.PRESENT else '到会'}记。"
    if unnamed := [one.name for one in minutes.away.absent if one.name in message.slots.get(UNNAMED, ())]:
        who = wording.listed(unnamed) if len(unnamed) <= FEW_UNNAMED else f"的{len(unnamed)}人"
        yield f"没有提到{who}，先按缺席记；请了假或也到了，请直接说。"
    away = {one.name for one in (*minutes.away.absent, *(person for person, _ in minutes.away.leave))}
    if partly := [name for name in message.partly_there if name not in away]:
        yield f"{wording.listed(partly)}按到会记；不算到会的话，请说“{partly[0]}请假”。"
    silent = _not_mentioned(message, minutes.activity)
    if silent:
        yield f"没有提到{wording.listed(silent)}，按到会计算，没来的请直接说。"
    elif excused := [one.name for one in draft.excused if one.account in _due(message, minutes.activity)]:
        yield f"{wording.listed(excused)}已批准请假，如没有到会请补充“{excused[0]}请假”。"
    if (message.today - minutes.activity.held_on).days > late_after:
        yield f"距活动已超过{late_after}天，将标为补登。"
    yield from what_counts.which_time(message, minutes.activity)
    yield what_counts.counts_as(message, minutes.activity)
    yield from what_counts.warnings(message, minutes.activity)
    for plan in draft.plans:
        named = wording.session(plan.event, plan.held_on, plan.group)
        if plan.held_on < minutes.activity.held_on:
            yield f"另有{named}的预告还没有登记。是那天开的，请回复“是{wording.day(plan.held_on)}”；那天没开，登记后请说“{named}取消”。"
        elif message.slots.get(IN_PLACE_OF) != str(plan.held_on):  # that the same card calls off
            yield f"另有{named}的预告还在；就是这一次的话，登记后请说“{named}取消”。"
    told = outcomes.outcome_of(message)
    if told.has_speeches:
        yield "个人发言不保存，请在打印的会议记录上补写。"
    if told.resolutions and not message.alone:
        yield "不清楚是哪个会的决议，没有登记，请登记后补充，例如“支委会决议：……”。"


def _due(message: Message, meeting: Activity) -> set[str]:
    due = due_people(message.roster, meeting.event, meeting.branch, meeting.held_on, meeting.group)
    return {one.account for one in due}


def _as_signed_in(message: Message, work: Work) -> Reply | Proposal | Question:
    """Who has neither signed in nor is named as having been there is shown as absent, or as on leave where he asked for it."""
    meeting, slots = (
        _meeting(message),
        {name: one for name, one in message.slots.items() if name != SIGNED_IN},
    )
    came = signed_in(message, work, meeting.branch, meeting.event, meeting.held_on)
    if not came:
        return Reply("这次没有人签到，没有登记。请连谁没到一起说，如“今天学习张明请假，其他都到了”。")
    due = due_people(message.roster, meeting.event, meeting.branch, meeting.held_on, meeting.group)
    is_today, by = meeting.held_on == message.today, message.sender
    tells_it = [by.name] if is_today and not leave.standing(work, by, message.today, message.today) else []
    there = {*came, *tells_it, *(slots.get(part) for part in ("chair", "recorder", "lecturer"))}
    if absent := [
        one.name for one in due if one.name not in there and not message.particulars.names(one.name)
    ]:
        slots = {name: one for name, one in slots.items() if name != "present"} | {"absent": absent}
    return log_meeting(replace(message, slots=slots), work)


LISTED = 2


def _not_mentioned(message: Message, meeting: Activity, listed: int = LISTED) -> list[str]:
    """李娜 李强到了，赵磊开庭: of everybody else nothing was said, though they count as present.

    Args:
        listed: so many at least are named as having come.
    """
    slots = message.slots
    of_all = message.says(Cue.ALL_OTHERS) and (listed or not message.says(Cue.BUT_FOR_LEAVE))
    if {"present", "due", UNNAMED} & set(slots) or of_all:
        return []
    due = due_people(message.roster, meeting.event, meeting.branch, meeting.held_on, meeting.group)
    away = away_of(message, meeting.branch, meeting.held_on).accounts
    named = {one.account for one in due if message.particulars.names(one.name, *one.aliases)}
    known = (
        named | away | ({message.sender.account} if listed or not message.says(Cue.BUT_FOR_LEAVE) else set())
    )
    return [one.name for one in due if one.account not in known] if len(named - away) >= listed else []


def _does_not_fit(message: Message, problem: NumbersDoNotFit) -> str:
    """The roster's number against the one said: which of them is meant?"""
    if "due" in message.slots or problem.due is None:
        return refusals.sentence(problem)
    said = f"实到{problem.present}人" if problem.present is not None else f"请假和缺席{problem.away}人"
    return f"名册应到{problem.due}人，您说{said}，对不上。请问应到几人？例如“应到{problem.due}”。"


def _logged(minutes: Minutes) -> str:
    count = minutes.count
    return f"已登记：{wording.what_and_when(minutes.activity)}，应到{count.due}人，实到{count.present}人。"


def _how_to_correct() -> str:
    return "有误可回复“撤销”，或直接说更正的内容。"
