"""通知大家一声: those who are expected at a coming meeting hear that it is planned, moved or called off [reminders 2]."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from bot import wording
from bot.affairs.house import House
from bot.affairs.notices import opening
from bot.affairs.plans import agenda
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.activity import Activity, Event, State
from bot.domain.people import Person
from bot.store.work import Work

STUDY_BEGINS, DAY_ENDS = time(15, 0), time(18, 0)
ANNOUNCED = time(16, 0)
JUST, COMING = timedelta(hours=24), timedelta(days=92)


def is_announced(house: House, on: date, at: datetime) -> bool:
    """Whether the notice of a session of that day has gone out."""
    before = house.calendar.previous_workday(on - timedelta(days=1))
    return (at.date(), at.time()) >= (before, ANNOUNCED)


def begins(session: Activity) -> time:
    """From then on a notice of it is of no use any more."""
    if session.starts_at:
        return time.fromisoformat(session.starts_at)
    return STUDY_BEGINS if session.event is Event.FRIDAY_STUDY else DAY_ENDS


def on_leave(work: Work, meeting: Activity, *states: str) -> set[str]:
    """The accounts of those whose leave from it is in one of these states."""
    return {
        leave.account
        for leave in work.studies.leaves_of_branch(meeting.branch, meeting.held_on, meeting.held_on)
        if leave.state in states and leave.event in (None, meeting.event)
    }


def expected(work: Work, meeting: Activity) -> list[Person]:
    """Who is to come: not who is on leave from it already."""
    excused = on_leave(work, meeting, "approved")
    committee = meeting.event is Event.COMMITTEE_MEETING
    everybody = work.people.roster().due(
        meeting.branch, meeting.held_on, group=meeting.group, committee=committee
    )
    return [person for person in everybody if person.account not in excused]


@dataclass(frozen=True, slots=True)
class Announcement:
    """What somebody has to say of a meeting at a moment. `was`: its plan before it was changed or called off."""

    by: Person
    meeting: Activity
    at: datetime
    was: Activity | None = None
    group: int | None = None  # only its members are told
    spared: Collection[str] = ()

    def people(self, work: Work) -> list[Person]:
        """Those expected who do not want to be left alone; and whoever was invited hears what has become of it."""
        muted, invited = work.reminded.muted(self.at.date()), those_told(work, self.was) if self.was else []
        coming = (one for one in expected(work, self.meeting) if one.account not in muted)
        return [
            one
            for one in dict.fromkeys((*coming, *invited))
            if one.account not in (self.by.account, *self.spared) and self.group in (None, one.group)
        ]

    def cannot_wait(self, house: House) -> bool:
        """It is after hours, and by the next opening people would have missed it, or come in vain [decision 153]."""
        plans = filter(None, (self.meeting, self.was))
        beginnings = (datetime.combine(one.held_on, begins(one), self.at.tzinfo) for one in plans)
        return any(self.at < one <= opening(house, self.at) for one in beginnings)

    def goes_at(self, house: House) -> datetime:
        return self.at if self.cannot_wait(house) else opening(house, self.at)

    def how_many(self, work: Work, house: House) -> str:
        """For a card: with why it is fewer than the branch has, or goes out after hours."""
        meeting, many = self.meeting, len(self.people(work))
        if self.cannot_wait(house):
            return f"{many}人（等上班来不及，确认就发）"
        members = work.people.roster().members(meeting.branch, self.at.date())
        its_own = (one for one in members if (meeting.group or self.group) in (None, one.group))
        exempt = sum(one.is_exempt(meeting.held_on) for one in its_own if one != self.by)
        is_fewer = exempt and meeting.event is not Event.COMMITTEE_MEETING
        return f"{many}人（不含您和免于参加的{exempt}人）" if is_fewer else f"{many}人"

    def send(self, work: Work, house: House, text: str) -> str:
        """Returns how many are told, and when: 正在通知9人. Empty where nobody is."""
        people, goes_at, in_hours = self.people(work), self.goes_at(house), not self.cannot_wait(house)
        if self.was is not None:
            _not_after(work, self.was, goes_at, [self.by, *people])
        lapses = house.window.closes if in_hours else time.max
        for person in people:
            work.promises.add(
                f"{_its_keys(self.meeting)}{self.at:%Y-%m-%dT%H:%M:%S}:{person.account}",
                work.people.reach(person),
                Reply(text),
                not_before=goes_at,
                expires=datetime.combine(self.meeting.held_on, lapses, self.at.tzinfo),
                in_hours=in_hours,
            )
        return f"{'正在' if goes_at == self.at else '上班时间再'}通知{len(people)}人" if people else ""


def _not_after(work: Work, was: Activity, news: datetime, people: Collection[Person]) -> None:
    """No invitation to what is off or moved arrives later than the news of that."""
    theirs = tuple(f":{one.account}" for one in people)
    for beginning in _all_its_keys(was):
        for one in work.promises.under(beginning, work.at - COMING):
            if one.not_before > news and (was.group is None or one.key.endswith(theirs)):
                work.promises.unsay(one.key)


def meant(
    work: Work, house: House, by: Person, at: datetime, event: Event | None = None, on: date | None = None
) -> Activity | None:
    """The coming meeting that somebody speaks of: the named one, else the one he planned last, else the next that is planned."""
    today, named = at.date(), event is not None or on is not None
    last = work.own.last_meeting(by.account, at - JUST)
    if not named and last is not None and _is_coming(last.activity, today):
        return last.activity
    coming = agenda(work, house, by.branch, on or today, on or today + COMING)
    fitting = [
        one for one in coming if event in (None, one.event) and (one.id == 0 or _is_coming(one, today))
    ]
    now = (today, f"{at:%H:%M}")
    fitting = [one for one in fitting if named or (one.held_on, one.starts_at or "24") > now]
    fitting.sort(key=lambda one: one.event is Event.FRIDAY_STUDY)  # that is announced anyhow
    return next((one for one in fitting if (named or one.id) and permissions.may_log(by, one, today)), None)


def _is_coming(meeting: Activity | None, today: date) -> bool:
    return meeting is not None and meeting.state is State.PLANNED and meeting.held_on >= today


def told(work: Work, meeting: Activity) -> int:
    """How many were told of it, or are about to be."""
    return len(those_told(work, meeting))


def those_told(work: Work, meeting: Activity) -> list[Person]:
    """Each in his own chat: at somebody's word, or on the day before."""
    accounts = {key.rpartition(":")[2] for one in _all_its_keys(meeting) for key in work.promises.keys(one)}
    members = work.people.roster().members(meeting.branch, meeting.held_on)
    return [one for one in members if one.account in accounts and meeting.group in (None, one.group)]


def key_of_its_notice(meeting: Activity) -> str:
    """Of the one that goes out by itself."""
    if meeting.event is Event.FRIDAY_STUDY:
        return f"friday_study_notice:{meeting.branch}:{meeting.held_on}"
    return f"meeting_notice:{meeting.branch}:{meeting.event}:{meeting.group or ''}:{meeting.held_on}"


def _all_its_keys(meeting: Activity) -> tuple[str, str]:
    return _its_keys(meeting), f"{key_of_its_notice(meeting)}:"


def _its_keys(meeting: Activity) -> str:
    """What they begin with; they end with who is told. Two groups may meet on one day."""
    group = meeting.group if meeting.event is Event.GROUP_MEETING else None
    return f"meeting:{meeting.branch}:{meeting.event}{group or ''}:{meeting.held_on}:"


def day_of_notice(house: House, meeting: Activity) -> date:
    """Everybody expected is told on the working day before, without anybody asking for it."""
    return house.calendar.previous_workday(meeting.held_on - timedelta(days=1))


# ---------------------------------------------------------------------- the sentences


def _when_and_where(meeting: Activity) -> str:
    place = f"，地点：{meeting.place}" if meeting.place else ""
    topic = f"，主题：{meeting.topic}" if meeting.topic else ""
    lecturers = f"，主讲：{wording.listed(meeting.lecturers)}" if meeting.lecturers else ""
    return f"{wording.day_of_week(meeting.held_on)}{meeting.starts_at or ''}{place}{topic}{lecturers}"


def invitation(meeting: Activity, to_read: str = "") -> str:
    """`to_read`: what is said of its material."""
    name = wording.event_name(meeting.event, meeting.group)
    return f"【会议通知】{meeting.branch}{name}：{_when_and_where(meeting)}{to_read}。因故不能参加的，请提前请假。"


def with_note(notice: str, note: str) -> str:
    """带笔记本: what whoever announces it wants said."""
    return f"{notice}\n附言：{note}。" if note else notice


def moved(meeting: Activity, was: date) -> str:
    name = wording.event_name(meeting.event, meeting.group)
    if was == meeting.held_on:
        return f"【会议变更】{meeting.branch}：{wording.line_of(meeting)}。"
    return f"【会议改期】{meeting.branch}{name}改到{_when_and_where(meeting)}（原定{wording.day(was)}）。"


def called_off(meeting: Activity) -> str:
    name = wording.event_name(meeting.event, meeting.group)
    return f"【会议取消】{meeting.branch}{wording.day_of_week(meeting.held_on)}的{name}取消。"


def how_it_stands(work: Work, house: House, meeting: Activity, today: date) -> str:
    """大家都收到通知了吗, from whoever planned the meeting."""
    many, name = told(work, meeting), wording.what_and_when(meeting)
    if many:
        return f"{name}已通知{many}人。流动在外和免于参加的同志不通知。"
    on = day_of_notice(house, meeting)
    came_too_late = meeting.recorded_at is not None and is_announced(
        house, meeting.held_on, meeting.recorded_at
    )
    is_to_come = on >= today and not came_too_late
    when = f"{wording.day(on)}{ANNOUNCED:%H:%M}自动通知应到的同志" if is_to_come else "没有再通知"
    return f"{name}：{when}。想现在就通知，请说“通知大家”。"
