"""谁没签到, 支委会开了没有, 哪些支部没开: who is not there yet and what is not logged yet."""

from collections import Counter
from collections.abc import Callable, Sequence
from datetime import date, timedelta

from bot import wording
from bot.affairs import attendance, duties, leave, leave_requests, plans, records
from bot.affairs.attendance import Missing
from bot.affairs.leave import OnLeave
from bot.affairs.leave_requests import Request
from bot.affairs.today import on_now
from bot.chat import Reply
from bot.conversation import which_problem
from bot.conversation.among import some_of
from bot.conversation.behind import of_all
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import event_of, period_of, time_due
from bot.conversation.who_came import who_came, with_those_who_made_up
from bot.domain import permissions
from bot.domain.activity import (
    AWAY,
    COUNTED,
    EVENT_NAMES,
    THERE,
    Activity,
    Attendance,
    Event,
    Leave,
    Presence,
    State,
)
from bot.domain.duties import Duty
from bot.domain.people import Branch, Office, Person
from bot.domain.refusal import NotFound
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.score_cues import ScoreCue
from bot.store.work import Work

routes = Router()

NAMES = 30
LATEST, NEXT = 5, 3
MOST_DUTIES = 8
"""More than these are counted, and only the latest named."""
LATELY, A_YEAR = timedelta(days=31), timedelta(days=366)
AHEAD = timedelta(days=6)
"""Who is on leave is asked before a session: that of the coming days."""


@routes.on(
    Intent.QUERY_MISSING,
    title="谁没签到、哪些会没开",
    examples=("谁没签到", "这个月支委会开了没有"),
    reads=True,
    audience=Audience.BRANCH,
)
def missing(message: Message, work: Work) -> Reply:
    if "name" in message.slots:
        on = _last_of_the_kind(message, work)
        return _of_person(message, work, *(period_of(message) or (on, on)))
    name = str(message.slots.get("branch", message.sender.branch))
    unnamed = event_of(message) is None and message.tap is None
    of_meetings = message.says(Cue.MEETINGS)
    if unnamed and message.says(Cue.PAPERS) and (name != "all" or not of_meetings):
        return Reply(_not_kept(message))
    if unnamed and not of_meetings and not message.particulars.is_a_number:
        return Reply("没听明白您要查什么。我能查谁没到、哪些会没开，以及谈话、补学、党费、整改还差谁。")
    first, last = period_of(message) or (message.today, message.today)
    if message.today < first < last and name == "all":
        return Reply(f"{wording.stretch(first, last)}还没有到。已经预告的会，可以问“各支部的安排”。")
    if name == "all":
        return of_all(message, work)
    branch = message.roster.branch(name)
    if branch is None:
        raise NotFound(name)
    session = _session(message, work, branch)
    if message.says(Cue.WHO_WILL_NOT_COME) and _is_not_over(message, session):
        return on_leave(message, work)
    if session is not None:
        parts = attendance.with_the_other_groups(work, message.sender, session, message.slots.get("group"))
        each = (attendance.who_is_missing(work, message.sender, one, message.today) for one in parts)
        reply = _joined([who_came(message, one) for one in each])
        return (
            _joined([_not_logged(message, session), reply])
            if session.due is None and message.says(Cue.LOGGED)
            else reply
        )
    told = "\n".join(_duties(message, work, branch))
    return Reply(told if branch == message.branch or told.startswith(branch.name) else f"{branch.name}{told}")


@routes.on(
    Intent.QUERY_MISSING,
    title="请假的有谁",
    reads=True,
    audience=Audience.BRANCH,
    about="leave",
)
def on_leave(message: Message, work: Work) -> Reply:
    """Of the time named or the next meeting of the kind, else of the days to come; a reason is never told.

    Of meetings that are logged, what was logged.
    """
    so_far = (date(message.today.year, 1, 1), message.today) if message.says(Cue.EVER_ON_LEAVE) else None
    first, last = _of_the_next(message, work) or so_far or (message.today, message.today + AHEAD)
    if last >= message.today and (asked_of_him := _asked_why(message, work)):
        return _undecided(asked_of_him, wording.leave_and_whether_why, are_all=message.alone)
    if "name" in message.slots:
        asked = _request(message, work) if period_of(message) is None else None
        return asked or _of_person(message, work, first, last)
    branch = str(message.slots.get("branch", message.sender.branch))
    if message.roster.branch(branch) is None:
        raise NotFound("这个支部")
    if message.says(Cue.UNDECIDED):
        return _undecided(leave_requests.waiting(work, message.sender, message.today))
    logged = _logged_on(message, work, branch, first) if first == last else []
    if logged:
        return _joined([who_came(message, one) for one in logged])
    found = leave.on_leave(work, message.sender, branch, first, last, message.today, event_of(message))
    group = message.slots.get("group")
    if (some := some_of(message, branch)) is not None and not found[1]:
        theirs = [one for one in found[0] if one.person in some.people]
        return _who_is_on_leave(message, some.called, wording.stretch(first, last), theirs, 0)
    leads = Office.GROUP_LEADER in message.sender.offices_on(message.today)
    if leads and group is not None and group == message.sender.group:  # he knows of every request in it
        named = [one for one in found[0] if one.person.group == group]
        return _who_is_on_leave(message, wording.group_name(group), wording.stretch(first, last), named, 0)
    told = _who_is_on_leave(message, branch, wording.stretch(first, last), *found)
    return with_those_who_made_up(message, work, told, branch, (first, last))


routes.on(Intent.QUERY_MISSING, title="哪些支部落后", reads=True, audience=Audience.ORGAN, about="behind")(
    of_all
)


def _asked_why(message: Message, work: Work) -> list[Request]:
    """Who is to decide on a leave hears what kind of reason it has."""
    if not message.says(Cue.WHY_AWAY) and "waiting" not in message.slots:
        return []
    waiting = leave_requests.waiting(work, message.sender, message.today)
    named = message.slots.get("waiting") or [message.slots.get("name")]
    return [one for one in waiting if named == [None] or one.person.name in named]


def _of_the_next(message: Message, work: Work) -> tuple[date, date] | None:
    """The time said; 下午学习谁请假了 is of the next study, today's where there is one."""
    event = event_of(message)
    if event is None or period_of(message) is not None:
        return period_of(message)
    coming = plans.agenda(
        work, message.house, message.sender.branch, message.today, message.today + plans.COMING
    )
    return next(((one.held_on, one.held_on) for one in coming if one.event is event), None)


def _logged_on(message: Message, work: Work, branch: str, on: date) -> list[Missing]:
    """The meetings of a day, where all that were asked about are logged: then nothing else tells who was away."""
    held = work.records.on_day(branch, on, event_of(message))
    if not all(one.due is not None and one.present is not None for one in held):
        return []
    return [attendance.who_is_missing(work, message.sender, one, message.today) for one in held]


def _session(message: Message, work: Work, branch: Branch) -> Activity | None:
    """The session whose attendance is asked about.

    None when a longer time is asked about, or a kind of meeting of which none was held: then it is about duties.
    """
    first, last = period_of(message) or (None, None)
    if first != last or (
        event_of(message) is Event.GROUP_MEETING
        and branch.groups > 1
        and ("group" in message.slots or (first is None and message.says(Cue.HOLDING)))
    ):
        return None  # that one group has met says nothing of the other
    if branch == message.branch and first is None and event_of(message) is None:
        begun = [
            one
            for one in on_now(work, message.house, message.sender, message.at)
            if (one.starts_at or "") <= f"{message.at:%H:%M}"
        ]
        if begun:
            return begun[-1]
    if first is None and event_of(message) is not None and message.says(Cue.THE_LAST_ONE):
        held = work.records.find(
            branch.name, message.today - A_YEAR, message.today, event=event_of(message), states=COUNTED
        )
        first = held[-1].held_on if held else None
    return attendance.latest_session(
        work, message.house, branch.name, message.today, on=first, event=event_of(message)
    )


def _last_of_the_kind(message: Message, work: Work) -> date:
    """刘洋周五的学习补了没, asked on a Monday, is of last Friday; without a meeting it is of today."""
    event, today = event_of(message), message.today
    if event is None:
        return today
    held = work.records.find(message.sender.branch, today - LATELY, today, event=event)
    if event is Event.FRIDAY_STUDY and not held:
        past = (today - timedelta(days=back) for back in range(LATELY.days))
        return next((on for on in past if message.house.calendar.is_study_friday(on)), today)
    return held[-1].held_on if held else today


def _of_person(message: Message, work: Work, first: date, last: date) -> Reply:
    """葛亮今天请假了没: for those who may read his records; a reason is never told."""
    name = str(message.slots["name"])
    person = message.roster.member_named(message.sender.branch, name, message.today)
    if person is None:
        raise NotFound(f"{name}同志")
    if not permissions.may_read_records(message.sender, person, message.today):
        return Reply(_not_for_you(message, person), aside="个人的签到和请假不在群里说。")
    known = records.presences(
        work, message.house, message.sender, person, first, last, message.today, event_of(message)
    )
    many = len(known.marks) > LATEST  # then they are counted, and only what was missed is named
    shown = [pair for pair in known.marks if not many or pair[1].presence not in THERE][-2 * LATEST :]
    owes = "，还没有补学" if message.says(Cue.MADE_UP) else ""
    lines = [
        *(
            [f"{wording.stretch(first, last)}{wording.presences(mark for _, mark in known.marks)}"]
            if many
            else []
        ),
        *(
            f"{wording.what_and_when(a)}：{wording.PRESENCE_NAMES[mark.presence]}{owes * (mark.presence in AWAY)}"
            for a, mark in shown
        ),
        *(
            f"{wording.days(one.start, one.end)}请假：{wording.LEAVE_STATES[one.state]}"
            for one in known.leaves
            if one.state in wording.LEAVE_STATES and not _is_marked(one, known.marks)
        ),
    ]
    told = "；".join(lines) or f"{wording.days(first, last)}没有签到、请假或补学的登记"
    return Reply(f"{wording.comrade(person)}：{told}。", aside="个人记录已私信您。")


def _request(message: Message, work: Work) -> Reply | None:
    """李婧的假我能批吗: her next leave, how it stands, and who decides; who may not know of it hears only that."""
    roster, today, by = message.roster, message.today, message.sender
    if (person := which_problem.person_called(message, str(message.slots["name"]))) is None:
        return None
    approver = permissions.leave_approver(roster, person, today)
    decides = permissions.may_approve_leave(roster, by, person, today)
    if not decides and not permissions.may_read_records(by, person, today):
        asks_who = approver is not None and message.says(Cue.OF_GRANTING)
        return Reply(_decided_by(person, approver)) if approver and asks_who else None
    coming = leave.to_come(work, person, today, None, None)
    if coming is None:
        return None
    return Reply(_how_it_stands(person, coming, by if decides else approver, by), aside="个人记录已私信您。")


def _is_marked(asked: Leave, marks: Sequence[tuple[Activity, Attendance]]) -> bool:
    """A leave of one day that stands beside its session already."""
    return asked.start == asked.end and any(
        mark.presence is Presence.ON_LEAVE and session.held_on == asked.start for session, mark in marks
    )


def _duties(message: Message, work: Work, branch: Branch) -> list[str]:
    """What the branch owes in the time and has not logged; of one kind where asked, with what is planned."""
    event, (first, last), today = event_of(message), time_due(message), message.today
    owed = duties.unlogged(work, message.house, message.sender, branch, first, last, today, event)
    held = work.records.find(branch.name, first, last, event=event)
    if (group := message.slots.get("group")) is not None:
        owed = [one for one in owed if one.whose in (None, group)]
        held = [one for one in held if one.group in (None, group)]
    planned = [a for a in held if a.state is State.PLANNED and a.held_on >= today]
    logged = [a for a in held if a.state is not State.PLANNED and a.held_on <= today]
    if event is None:
        lines = [_all_duties(branch, wording.stretch(first, last), owed)]
    else:
        lines = [_logged(meeting) for meeting in logged[-LATEST:]]
        if owed:
            lines.append(_to_be_held(owed, today))
        elif len(logged) > 1:
            lines.append(f"{wording.stretch(first, last)}已登记{len(logged)}次，到现在该开的都开了。")
        elif not logged:
            lines.append(f"{wording.stretch(first, last)}没有{EVENT_NAMES[event]}的登记。")
    return [*lines, *(f"已安排：{wording.what_and_when(meeting)}。" for meeting in planned[:NEXT])]


# ---------------------------------------------------------------------- the sentences


def _not_kept(message: Message) -> str:
    """What nobody writes down here is no reason to tell of something else: only whom to ask."""
    collects = message.says(ScoreCue.WHICH_BRANCHES) or not (message.sender.offices or message.says(Cue.OURS))
    if permissions.may_rank(message.sender) and collects:
        return "谁交了、谁没交，我这里没有登记。要催，可以说“通知各支部书记：……”。"
    secretary = message.roster.secretary(message.sender.branch, message.today)
    asked = (
        f"请问{wording.comrade(secretary)}" if secretary not in (None, message.sender) else "请问收材料的同志"
    )
    return f"谁交了、谁没交，我这里没有登记，{asked}。"


def _not_logged(message: Message, session: Activity) -> Reply:
    name = wording.event_name(session.event, session.group)
    may = permissions.may_log(message.sender, session, message.today)
    return Reply("还没有登记。" + (f"开完了说一句就行，如“{name}全到”。" if may else ""))


def _not_for_you(message: Message, person: Person) -> str:
    """Whoever asks in passing about a colleague is told kindly whom to ask."""
    secretary = message.roster.secretary(person.branch, message.today)
    ask = f"，可以问{wording.comrade(secretary)}" if secretary not in (None, message.sender) else ""
    return f"{wording.comrade(person)}的签到和请假，只有本人和书记、支委能查{ask}。"


def _is_not_over(message: Message, session: Activity | None) -> bool:
    days = period_of(message)
    is_logged = days is not None and session is not None and session.due is not None
    return (days is None or days[1] >= message.today) and not is_logged


def _decided_by(person: Person, approver: Person) -> str:
    return f"{wording.comrade(person)}的请假由{wording.comrade(approver)}批。"


def _how_it_stands(person: Person, asked: Leave, decides: Person | None, reader: Person) -> str:
    known = f"{wording.comrade(person)}{wording.leave(asked)}：{wording.LEAVE_STATES[asked.state]}"
    if asked.state != "pending" or decides is None:
        return f"{known}。"
    if decides != reader:
        return f"{known}，由{wording.comrade(decides)}批。"
    return f"{known}，您可以批。同意请回复“批准{person.name}请假”，不同意请回复“不同意{person.name}请假”。"


def _with_whom(message: Message, one: OnLeave) -> str:
    approver = permissions.leave_approver(message.roster, one.person, message.today)
    is_with_another = one.leave.state == "pending" and approver not in (None, message.sender)
    return f"（在{wording.comrade(approver)}那里）" if approver and is_with_another else ""


def _who_is_on_leave(
    message: Message, branch: str, when: str, named: Sequence[OnLeave], others: int
) -> Reply:
    people = len({one.person.account for one in named}) + others
    if not people:
        return Reply(f"{branch}{when}没有请假的登记。")
    counts = f"{branch}{when}请假{people}人"
    if not named:
        return Reply(f"{counts}。是谁请的，可以问书记或组长。")
    lines = [
        f"{one.person.name}：{wording.leave(one.leave)}，{wording.LEAVE_STATES[one.leave.state]}{_with_whom(message, one)}"
        for one in named[:NAMES]
    ]
    rest = [f"另有{others}人，名字只有批假的同志能看。"] if others else []
    return Reply("\n".join([f"{counts}：", *lines, *rest]), aside=f"{counts}。名单已私信您。")


def _joined(replies: Sequence[Reply]) -> Reply:
    asides = [reply.aside or reply.text for reply in replies]
    aside = "\n".join(asides) if any(reply.aside for reply in replies) else ""
    return Reply("\n".join(reply.text for reply in replies), aside=aside)


def _undecided(
    waiting: Sequence[Request], told: Callable[[Leave], str] = wording.leave, *, are_all: bool = True
) -> Reply:
    """有谁请假还没批的: what waits for the one who asks."""
    if not waiting:
        return Reply("没有等您批准的请假。")
    lines = [f"{one.person.name}：{told(one.leave)}" for one in waiting[:NAMES]]
    how = f"同意请回复“批准{waiting[0].person.name}请假”。"
    counts = f"还没批的请假{len(waiting)}条" if are_all else "还没批的请假"
    return Reply("\n".join([f"{counts}：", *lines, how]), aside=f"{counts}，名单已私信您。")


def _logged(meeting: Activity) -> str:
    counts = f"，应到{meeting.due}人，实到{meeting.present}人" if meeting.due is not None else ""
    return f"已登记：{wording.what_and_when(meeting)}{counts}。"


def _to_be_held(owed: Sequence[Duty], today: date) -> str:
    until = max(duty.period.last for duty in owed)
    by = f"请于{wording.day(until)}前召开并登记。" if until >= today else "如已召开，请补登记。"
    return f"尚未登记：{wording.listed(map(duties.label, owed))}。{by}"


def _all_duties(branch: Branch, when: str, owed: Sequence[Duty]) -> str:
    if not owed:
        return f"{branch.name}{when}应开的会和学习都已登记。"
    if len(owed) <= MOST_DUTIES:
        return f"{branch.name}{when}尚未登记：{wording.listed(map(duties.label, owed))}。"
    counted = Counter(duty.event for duty in owed)
    counts = wording.listed(f"{EVENT_NAMES[event]}{count}次" for event, count in counted.most_common())
    last = sorted(owed, key=lambda duty: duty.due_on)[-LATEST:]
    return (
        f"{branch.name}{when}有{len(owed)}项没有登记：{counts}。\n"
        f"最近的：{wording.listed(map(duties.label, last))}。\n"
        f"想看哪一种，可以问“今年{EVENT_NAMES[last[-1].event]}还差哪些”；开过的请补登记。"
    )
