"""更正: a record is corrected, old value and new shown side by side [meetings 4]."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta

from bot import wording
from bot.affairs import meetings
from bot.affairs.today import on_now
from bot.chat import Reply
from bot.conversation import as_it_was, its_stages, what_counts
from bot.conversation.completing import LATELY
from bot.conversation.just_said import JUST
from bot.conversation.known_leave import with_known_leave
from bot.conversation.own_record import last_meeting, last_own, record_shown
from bot.conversation.router import Audience, Message, Proposal, Router
from bot.conversation.slots import away_of, day_of, event_of, not_expected
from bot.conversation.spoken_of import shown_last
from bot.conversation.what_is_put_right import is_of_other_books, month_named
from bot.domain import permissions
from bot.domain.activity import AWAY, THERE, Activity, Attendance, Event, Presence, Reason, State
from bot.domain.minutes import Away, Correction
from bot.domain.refusal import NotFound
from bot.language.context.how_it_went import has_logged_a_service
from bot.language.intents import Intent, Slots
from bot.language.marking.cues import Cue
from bot.store.work import Work

routes = Router()

RECENT = timedelta(days=60)
"""How old the record may be that is corrected without saying its day."""


@routes.on(Intent.AMEND, title="更正记录", examples=("支委会应到改成6",), audience=Audience.BRANCH)
def amend(message: Message, work: Work) -> Reply | Proposal:
    other = _something_else(message, work)
    if (
        message.says(Cue.VOLUNTEERING)
        and "志愿服务" not in other
        and not {"event", "record", "topic"} & set(message.slots)
    ):
        return Reply(_OF_A_SERVICE)
    if set(message.slots) <= {"to", "date", "record"} and not other and message.says(Cue.TALK):
        return Reply(_OF_A_TALK)
    if message.says(Cue.STUDIED_ALONE) and not {"event", "record"} & set(message.slots) and not other:
        return Reply(
            f"什么也没有改。自学登记后{LATELY.days}天内可以更正，如“7号的自学改成6号”“那条自学是两小时”。自学不计分，更早的不改也没有影响。"
        )
    if message.says(Cue.THAT_TRAINING) and not {"event", "record"} & set(message.slots):
        return Reply(_OF_A_TRAINING)
    if other.endswith("请假") and "minutes" in message.slots:
        return Reply(_OF_WHICH_HOURS)
    if other:
        return Reply(_say_it_anew(other))
    if not {"event", "record", "date"} & set(message.slots) and has_logged_a_service(
        shown_last(message, work)
    ):
        return Reply("什么也没有改：这次志愿服务后来有别的同志补登过。要改请找机关党委办公室。")
    if is_of_other_books(message):
        return Reply(
            "什么也没有改。党费、承诺践诺刚登错的，请先说“撤销”，再把对的整句说一遍，如“11月党费收齐了”“我6月20日践诺了”。"
        )
    if _is_of_a_check_in(message, work):
        return Reply("没有改：这次还没有登记。签错的请本人回复“撤销”；登记出席时说明谁没来，也以登记为准。")
    if unlogged := _not_logged_yet(message, work):
        return Reply(
            f"没有改：{unlogged}还没有登记。登记时一并说上就行；日子说错了的，请带上对的日子再说一遍。"
        )
    record = _meant(message, work)
    if strangers := _of_other_groups(message, record):
        return Reply(
            f"没有改：{wording.listed(strangers)}不在{wording.group_name(record.group or 0)}，那个组的这次还没有登记。"
        )
    if (day_of(message, "to") or message.today) > message.today:
        return Reply(
            f"没有改：{wording.what_and_when(record)}已经开过，不能改到以后的日子。要改还没开的，请说哪天的什么会改到哪天。"
        )
    slots, excused = with_known_leave(message, work, record.branch, record.event, record.held_on)
    message = replace(message, slots=slots)
    if "topic" in slots and not message.confirmed and not slots["topic"].startswith(record.topic):
        topic = message.particulars.topic(record.topic, slots["topic"])
        message = replace(message, slots={**slots, "topic": topic})
    if "topic" in slots and what_counts.is_party_work(message):
        message = replace(message, slots={what_counts.PARTY_WORK: True, **message.slots})
    what, wanted = wording.what_and_when(record), _corrected(record, message.slots)
    away, there = away_of(message, record.branch, record.held_on), meetings.in_its_way(work, wanted)
    if there is not None and there.state is not State.PLANNED:
        permissions.require_logging(message.sender, record, message.today)
        return Reply(
            f"没有改：{wording.what_and_when(there)}已经登记过了。{what}这条是多登的话，请把它撤销。"
        )
    if not message.confirmed:
        try:
            change = meetings.corrected(work, message.house, message.sender, wanted, away, message.at)
        except NotFound:
            is_ill = any(why is Reason.ILLNESS for _, why in away.leave)
            if spared := not_expected(message, record.branch, record.held_on):
                return Reply(f"没有改：{wording.not_expected(one.name for one in spared)}")
            return Reply(f"{what}的记录已经是这样，不用改。{wording.ILLNESS_UNSAID * is_ill}")
        # the record is pinned: what the person confirms is this one, whatever is logged meanwhile
        note = "".join([*excused, *_reasons(away, change), *_away_that_day(work, there, record)])
        return Proposal(f"更正{what}", _facts(change), {**message.slots, "record": record.id}, note)
    marks = work.records.attendance(record.id)
    change = meetings.amend(work, message.house, message.sender, wanted, away, message.at)
    as_it_was.remember(message, work, _way_back(change, marks))
    amended = f"已更正：{wording.what_and_when(change.after)}"
    differences = "，".join(f"{label}{value}" for label, value in _facts(change))
    known = set(what_counts.warnings(message, change.before))
    warned = "".join(one for one in what_counts.warnings(message, change.after) if one not in known)
    return Reply(f"{amended}，{differences}。{warned}", done="已更正", aside=f"{amended}。")


def _something_else(message: Message, work: Work) -> str:
    """What was recorded just now and is no meeting, where no meeting is named: 改成4个人 is not of an older one."""
    if {"date", "event", "branch", "record"} & set(message.slots) or last_meeting(message, work) is not None:
        return ""
    last = last_own(message, work, JUST)
    return last.name if last is not None else ""


def _is_of_a_check_in(message: Message, work: Work) -> bool:
    """At the meeting that is on, and not at the last that was logged."""
    if not message.says(Cue.CHECK_IN) or {"date", "event", "record"} & set(message.slots):
        return False
    return any(one.due is None for one in on_now(work, message.house, message.sender, message.at))


def _not_logged_yet(message: Message, work: Work) -> str:
    """The meeting of his own branch that is named by its day and kind."""
    on, event = day_of(message), event_of(message)
    if on is None or event is None or on > message.today or {"record", "branch"} & set(message.slots):
        return ""
    records = work.records.find(message.sender.branch, on, on, event=event)
    return "" if any(one.state is not State.PLANNED for one in records) else wording.session(event, on)


def _meant(message: Message, work: Work) -> Activity:
    """The record to be corrected: the one pinned, of that day and event, what the sender logged last, or the newest that fits.

    Raises:
        NotFound: nothing fits.
    """
    pinned = work.records.get(message.slots["record"]) if "record" in message.slots else None
    if pinned is not None and pinned.state in (State.REVOKED, State.PLANNED):
        raise NotFound(meetings.no_record())
    if pinned is not None:
        return pinned
    on = day_of(message)
    names_none = not {"date", "event", "branch"} & set(message.slots)
    just = (record_shown(message, work, JUST) or last_meeting(message, work)) if names_none else None
    if just is not None:
        return just
    first, last = (on, on) if on is not None else (message.today - RECENT, message.today)
    if on is None and "to" not in message.slots:
        first, last = month_named(message) or (first, last)
    branch = message.slots.get("branch", message.sender.branch)
    records = work.records.find(branch, first, last, event=event_of(message))
    logged = [record for record in records if record.state is not State.PLANNED]
    logged = [one for one in logged if permissions.may_log(message.sender, one, message.today)] or logged
    if on is None and "to" in message.slots:  # 11月的支委会应该是11月9日: of that month, where it has one
        logged = [one for one in logged if f"{one.held_on:%Y-%m}" == message.slots["to"][:7]] or logged
    logged = [one for one in logged if not _of_other_groups(message, one)] or logged
    if not logged:
        raise NotFound(meetings.no_record())
    return max(logged, key=lambda record: (record.held_on, record.id))


def _of_other_groups(message: Message, record: Activity) -> list[str]:
    """Those who are said to have been away from a group's study, and are not due at it."""
    if record.event is not Event.FRIDAY_STUDY or record.group is None:
        return []
    named = away_of(message, record.branch, record.held_on).marks
    return [person.name for person, *_ in named if person.group not in (None, record.group)]


_AMENDABLE: Mapping[str, str] = {
    "due": "due", "observers": "observers", "minutes": "minutes", "place": "place", "topic": "topic", "chair": "chair",
    "recorder": "recorder", "time": "starts_at", "yes": "yes", "no": "no", "abstain": "abstain", "excellent": "excellent", "party_work": "party_work",
}  # fmt: skip
"""By slot, what it says of a record."""


_TEXTS = {"points": "要点", "resolutions": "决议"}


def _corrected(record: Activity, slots: Slots) -> Activity:
    """The record as it was said to be; how many were present only where that was said."""
    values = {field: slots[slot] for slot, field in _AMENDABLE.items() if slot in slots}
    values |= {field: tuple(slots[field]) for field in (*_TEXTS, its_stages.STEPS) if field in slots}
    if "lecturer" in slots:
        values["lecturers"] = (slots["lecturer"],) if slots["lecturer"] else ()
    if "to" in slots:
        values["held_on"] = date.fromisoformat(slots["to"])
    wanted = replace(record, **values)
    present = slots.get("present")
    return replace(wanted, present=wanted.due if present == "all" else present)


def _way_back(change: Correction, marks: Sequence[Attendance]) -> Slots:
    """What would have to be said for the record to be as it was."""
    before, after = change.before, change.after
    fields = {**_AMENDABLE, **{field: field for field in (*_TEXTS, its_stages.STEPS)}}
    slots = {
        slot: getattr(before, field)
        for slot, field in fields.items()
        if getattr(before, field) != getattr(after, field)
    }
    slots |= {"to": before.held_on.isoformat()} if before.held_on != after.held_on else {}
    slots |= {"lecturer": wording.listed(before.lecturers)} if before.lecturers != after.lecturers else {}
    reasons = {mark.name: {"reason": mark.reason.value} for mark in marks if mark.reason}
    for name, was, _ in change.people:
        listed = _LISTS.get(was, "leave")
        slots.setdefault(listed, []).append(
            {"name": name, **reasons.get(name, {})} if listed == "leave" else name
        )
    for mark, _ in change.reasons:
        if mark.reason is not None:
            slots.setdefault("leave", []).append({"name": mark.name, **reasons[mark.name]})
    more = (before.present or 0) - (after.present or 0)
    return {"record": before.id, **slots, as_it_was.MORE_PRESENT: more}


_LISTS = {Presence.PRESENT: "names", Presence.ABSENT: "absent", Presence.LATE: "late"}


# ---------------------------------------------------------------------- the sentences

_OF_WHICH_HOURS = "什么也没有改：不知道是哪一条的时长。请连日期和事项一起说，如“12月8日的自学改成2小时”。"
_OF_A_SERVICE = (
    "什么也没有改。早先的志愿服务由支委更正，请连日期一起说，如“12月8日的志愿服务漏了张明”"
    "“12月8日的志愿服务是3小时”。"
)
_OF_A_TRAINING = (
    "什么也没有改。培训由支委更正，请连日期一起说，如“3月10日的培训应该是4学时”“3月10日的培训张明没去”。"
)
_OF_A_TALK = "什么也没有改。谈心谈话请登记的同志自己更正，如“跟李婧那次谈话不是9号，是8号”。"
_LABELS = {
    "due": "应到", "present": "实到", "observers": "列席", "minutes": "时长", "place": "地点", "topic": "主题",
    "chair": "主持", "recorder": "记录", "starts_at": "时间", "yes": "赞成", "no": "反对", "abstain": "弃权",
    "lecturers": "主讲", "held_on": "日期", "excellent": "优秀",
}  # fmt: skip


def _away_that_day(work: Work, plan: Activity | None, record: Activity) -> Iterable[str]:
    """Who had leave from the plan whose place the record takes."""
    named = {one.account for one in work.records.attendance(record.id)}
    for mark in work.records.attendance(plan.id) if plan is not None else ():
        if mark.presence not in THERE and mark.account not in named:
            yield f"{mark.name}那天记的是{wording.PRESENCE_NAMES[mark.presence]}，改后按到会记；没到的请再更正。"


def _reasons(away: Away, change: Correction) -> Iterable[str]:
    """As far as they may be shown, and the card has no line for them."""
    shown = {mark.account for mark, _ in change.reasons}
    named = ((one, wording.REASON_NAMES[why]) for one, why in away.leave if why and one.account not in shown)
    return (f"{person.name}的事由记为{words}。" for person, words in named if words)


def _facts(change: Correction) -> tuple[tuple[str, str], ...]:
    """What changes, old → new."""
    values = [
        (label, getattr(change.before, field), getattr(change.after, field))
        for field, label in _LABELS.items()
    ]
    texts = [
        (label, getattr(change.before, field), getattr(change.after, field))
        for field, label in _TEXTS.items()
    ]
    names, is_otherwise = wording.PRESENCE_NAMES, change.before.party_work != change.after.party_work
    return (
        *(
            (label, _becomes(old, new) + "分钟" * (label == "时长" and bool(new)))
            for label, old, new in values
            if old != new
        ),
        *((label, _rewritten(old, new)) for label, old, new in texts if old != new),
        *([("专题研究党建", "记上" if change.after.party_work else "去掉")] * is_otherwise),
        *_steps(change.before.steps, change.after.steps),
        *(
            (
                person,
                f"记为{names[becomes]}，补学仍然算数"
                if was is Presence.MADE_UP and becomes in AWAY
                else f"由{names[was]}改为{names[becomes]}",
            )
            for person, was, becomes in change.people
        ),
        *((mark.name, _another_reason(why)) for mark, why in change.reasons),
    )


def _another_reason(why: Reason) -> str:
    """An illness is not named."""
    words = wording.REASON_NAMES[why]
    return f"请假事由改为{words}" if words else "请假事由改为另一类（不在这里显示）"


def _steps(old: Sequence[str], new: Sequence[str]) -> list[tuple[str, str]]:
    changes = (
        ("补上", [one for one in new if one not in old]),
        ("去掉", [one for one in old if one not in new]),
    )
    told = "，".join(f"{verb}{its_stages.names(steps)}" for verb, steps in changes if steps)
    return [("环节", told)] if told else []


def _say_it_anew(recorded: str) -> str:
    return f"您刚才办的是{recorded}，不能只改一处。请先回复“撤销”，再重新说一遍。"


def _becomes(old: object, new: object) -> str:
    if old in (None, "", ()):
        return f"补上“{new}”" if isinstance(new, str) else f"补上{_shown(new)}"
    return f"{_shown(old)}改为{_shown(new)}"


def _rewritten(old: tuple[str, ...], new: tuple[str, ...]) -> str:
    """Only what is new, where the rest stays."""
    stays = new[: len(old)] == old
    return f"补上{_quoted(new[len(old) :])}" if stays else f"{_quoted(old)}改为{_quoted(new)}"


def _quoted(texts: Iterable[str]) -> str:
    return wording.listed(f"“{text}”" for text in texts)


def _shown(value: object) -> str:
    if value in (None, "", ()):
        return "空"
    if isinstance(value, tuple):
        return wording.listed(value)
    return wording.day(value) if isinstance(value, date) else str(value)
