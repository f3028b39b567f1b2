"""会议记录: one page for each meeting, with everything that was told of it, ready to be signed."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.minute_books import Minute, minutes
from bot.documents.papers.filling import filled
from bot.domain.activity import Activity, Attendance, Event, due_people
from bot.domain.people import Roster
from bot.domain.refusal import NothingHeld
from bot.store.work import Work

KEPT_IN_MINUTES = tuple(event for event in Event if event is not Event.FRIDAY_STUDY)
"""Study has a register of its own; its minutes are made where somebody asks for them."""

Page = dict[str, str]


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    """Of a single day also what is only planned: a form that is finished at the meeting.

    Raises:
        NothingHeld: nothing was held in that time.
    """
    events = (wanted.event,) if wanted.event is not None else KEPT_IN_MINUTES
    roster = work.people.roster()
    pages = [_held(work, roster, one) for one in minutes(work, house, wanted, *events)]
    if not pages and wanted.first == wanted.last:
        to_come = work.records.find(wanted.branch, wanted.first, wanted.last)
        pages = [_to_come(roster, one) for one in to_come if one.event in events]
    if not pages:
        raise NothingHeld(wanted.branch, wanted.time)
    return filled(house, "minutes", {"会议": pages})


def _held(work: Work, roster: Roster, minute: Minute) -> Page:
    meeting, session = minute.activity, minute.session
    unnamed = session.due - session.present - len(session.away - session.made_up)
    known = not unnamed and len(session.expected) == session.due
    came = [person.name for person in roster.people if person.account in session.expected - session.away]
    return {
        **_head(meeting),
        "应到": f"{session.due}人",
        "实到": f"{session.present}人",
        "到会人员": wording.listed(came) if known else "见签到表",
        "请假": _on_leave(minute, work.records.attendance(minute.activity.id)),
        "缺席": _joined(
            [wording.listed(minute.absent), f"另有{unnamed}人未到会，原因没有登记" if unnamed > 0 else ""]
        ),
        "表决": "；".join(filter(None, (_voters(roster, minute, known=known), _vote(meeting)))),
    }


def _voters(roster: Roster, minute: Minute, *, known: bool) -> str:
    """Where the branch voted: how many had a vote, and how many of them were there if everybody's name is known."""
    meeting, session = minute.activity, minute.session
    if meeting.yes is None or meeting.event is not Event.BRANCH_ASSEMBLY:
        return ""
    voters = {person.account for person in roster.voters(meeting.branch, meeting.held_on)}
    there = f"，实到{len(voters & (session.expected - session.away))}人" if known else ""
    return f"有表决权的应到{len(voters)}人{there}"


def _to_come(roster: Roster, meeting: Activity) -> Page:
    due = due_people(roster, meeting.event, meeting.branch, meeting.held_on, meeting.group)
    return {
        **_head(meeting),
        "应到": f"{len(due)}人",
        "实到": "",
        "到会人员": "",
        "请假": "",
        "缺席": "",
        "表决": "",
    }


def _head(meeting: Activity) -> Page:
    topics = [topic for topic in (meeting.topic, *meeting.more_topics) if topic]
    lecturer = f"主讲人：{wording.listed(meeting.lecturers)}\n" if meeting.lecturers else ""
    return {
        "支部": meeting.branch,
        "名称": _name(meeting),
        "年": str(meeting.held_on.year),
        "时间": _time(meeting),
        "地点": meeting.place,
        "主持人": meeting.chair,
        "记录人": meeting.recorder,
        "列席": f"{meeting.observers}人" if meeting.observers else "",
        "议题": numbered(topics),
        "要点": lecturer + numbered(meeting.points),
        "决议": numbered(meeting.resolutions),
    }


def _name(meeting: Activity) -> str:
    """支委会会议, 党员大会, 主题党日: as it stands behind the branch's name."""
    name = wording.held(meeting.event, meeting.held_on, meeting.group)
    if meeting.branch.endswith("支部"):
        name = name.removeprefix("支部")
    return f"{name}会议" if name.endswith(("委会", "组会")) else name


def _time(meeting: Activity) -> str:
    """2026年11月23日15:00至16:20, as far as it is known."""
    day = wording.full_day(meeting.held_on)
    if not meeting.starts_at:
        return f"{day}{f'，{wording.duration(meeting.minutes)}' if meeting.minutes else ''}"
    ends = datetime.strptime(meeting.starts_at, "%H:%M") + timedelta(minutes=meeting.minutes or 0)  # noqa: DTZ007
    return f"{day}{meeting.starts_at}{f'至{wording.clock_time(ends)}' if meeting.minutes else ''}"


def _on_leave(minute: Minute, marks: Iterable[Attendance]) -> str:
    """An illness is never repeated [privacy 4]."""
    reasons = {mark.name: wording.REASON_NAMES[mark.reason] for mark in marks if mark.reason}
    return wording.listed(
        f"{name}（{reasons[name]}）" if reasons.get(name) else name for name in minute.on_leave
    )


def _vote(meeting: Activity) -> str:
    votes = (("赞成", meeting.yes), ("反对", meeting.no), ("弃权", meeting.abstain))
    return "，".join(f"{name}{count}票" for name, count in votes if count is not None)


def numbered(texts: Sequence[str]) -> str:
    """A line for each; a single one needs no number."""
    return (
        "\n".join(f"{place}. {text}" for place, text in enumerate(texts, 1))
        if len(texts) > 1
        else "".join(texts)
    )


def _joined(parts: Iterable[str]) -> str:
    return "；".join(filter(None, parts))
