"""A word to those who have not checked in, still owe make-up study, or have a problem to put right."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs import duties, lacking, leave, problems, registers, study
from bot.affairs.attendance import latest_session
from bot.affairs.house import House
from bot.affairs.notices import opening
from bot.affairs.study import make_up_by
from bot.affairs.todo import to_visit
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.activity import Activity, Event, State
from bot.domain.case import Case, Stage
from bot.domain.duties import Duty, running
from bot.domain.ledger import PLEDGE_STEP_NAMES, PledgeStep
from bot.domain.measures.outcome import periods
from bot.domain.people import Office, Person, Role, Roster
from bot.domain.refusal import NotAllowed, NothingToCheckIn
from bot.domain.turnout import turnout
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class Nudge:
    """One person, and the one line he gets."""

    person: Person
    text: str


def not_checked_in(work: Work, house: House, by: Person, today: date) -> list[Nudge]:
    """Who has said nothing yet about today's session; who has asked for leave has, granted or not.

    Raises:
        NothingToCheckIn: there is none today.
        NotAllowed
    """
    session = latest_session(work, house, by.branch, today, on=today)
    session = session or latest_session(work, house, by.branch, today, on=today, event=Event.FRIDAY_STUDY)
    if session is None:
        raise NothingToCheckIn(today)
    if Office.GROUP_LEADER not in by.offices_on(today):
        permissions.require_logging(by, session, today)
    if session.state is not State.PLANNED:
        return []  # it was logged who came
    marks = work.records.attendance(session.id) if session.id else []
    silent = turnout(work.people.roster(), session, marks).silent
    text = f"【签到提醒】今天的{wording.event_name(session.event, session.group)}您还没有签到。到了请回复“签到”，来不了请回复“请假”。"
    return [
        Nudge(person, text)
        for person in silent
        if person != by and permissions.may_see_to(by, person, session, today)
        if not any(one.event in (None, session.event) for one in leave.standing(work, person, today, today))
    ]


def owing_study(work: Work, house: House, by: Person, today: date, on: date | None = None) -> list[Nudge]:
    """Who missed study, that of the day `on` where one is given, and may still make up for it, as far as the one who asks keeps their records.

    Raises:
        NotAllowed
    """
    permissions.require_logging(by, Activity(by.branch, Event.GROUP_MEETING, today, group=by.group), today)
    require_knowing_who(work, by, today)
    members = work.people.roster().due(by.branch, today)
    found = []
    for person in members:
        owed = [one for one in study.owed(work, house, person, today) if on in (None, one.held_on)]
        if owed and person != by and permissions.may_read_records(by, person, today):
            found.append(Nudge(person, _to_make_up(house, owed)))
    return found


def require_knowing_who(work: Work, by: Person, today: date) -> None:
    """Who may read nobody's record would be told that nobody owes anything.

    Raises:
        NotAllowed
    """
    others = (one for one in work.people.roster().due(by.branch, today) if one != by)
    if not any(permissions.may_read_records(by, one, today) for one in others):
        raise NotAllowed("支部书记、支委或党小组长")


def owing_meetings(
    work: Work, house: House, by: Person, people: Iterable[Person], event: Event | None, today: date
) -> list[Nudge]:
    """Which of these leads a group that has not met yet, or not logged it, in the running time or the month before.

    Raises:
        NotAllowed: this group's meetings are not for whoever asks.
    """
    branch = work.people.roster().branch(by.branch)
    found = []
    for person in people:
        leads = Office.GROUP_LEADER in person.offices_on(today) and person.branch == by.branch
        if branch is None or not leads or event not in (None, Event.GROUP_MEETING):
            continue
        permissions.require_logging(by, Activity(by.branch, Event.GROUP_MEETING, today, person.group), today)
        first, last = running(house.standard, Event.GROUP_MEETING, today)
        since = max(date(today.year, 1, 1), (first - timedelta(days=1)).replace(day=1))
        owed = duties.unlogged(work, house, by, branch, since, last, today, Event.GROUP_MEETING)
        if his := [one for one in owed if one.group == person.group]:
            found.append(Nudge(person, _to_meet(by, his, today)))
    return found


def behind(
    work: Work,
    house: House,
    by: Person,
    branches: Collection[str],
    today: date,
    event: Event | None = None,
    within: tuple[date, date] | None = None,
    offices: Collection[Office] = (),
) -> list[Nudge]:
    """Who holds the `offices`, else the secretaries, of branches that have meetings to hold or to log, of this quarter unless a time is given; of all where none is named.

    Raises:
        NotAllowed: for those alone who oversee all branches.
    """
    permissions.require_overseeing(by)
    quarter = next(one for one in periods(today.year, "quarter") if today <= one.last)
    first, last = within or (quarter.first, quarter.last)
    owed = duties.branches_behind(work, house, by, first, last, today, event)
    roster = work.people.roster()
    reached = today + timedelta(days=event is Event.FRIDAY_STUDY)  # today's study only where that is named
    found = []
    for branch, missed in owed.items():
        so_far = [one for one in missed if one.event is not Event.FRIDAY_STUDY or one.due_on < reached]
        if so_far and (not branches or branch in branches):
            text = _to_catch_up(
                branch, duties.listed(so_far), quarter.last if last >= quarter.first else None
            )
            found += [Nudge(one, text) for one in reached_in(roster, branch, offices, today)]
    return found


def reached_in(roster: Roster, branch: str, offices: Collection[Office], today: date) -> list[Person]:
    holders = [one for one in roster.members(branch, today) if not one.offices_on(today).isdisjoint(offices)]
    return holders or list(filter(None, [roster.secretary(branch, today)]))


def without_pledge(
    work: Work, house: House, by: Person, steps: Iterable[PledgeStep], today: date
) -> list[Nudge]:
    """Who of his branch has not told of these steps of 先锋创绩 yet; each hears of the first that he lacks.

    Raises:
        NotAllowed
    """
    permissions.require_bookkeeping(by, by.branch, today)
    require_knowing_who(work, by, today)
    lacks = {
        one.what: one.named
        for one in lacking.of_branch(work, house, by, "pledge", by.branch, today.year, today)
    }
    found: dict[str, Nudge] = {}
    for step in steps:
        name, says = PLEDGE_STEP_NAMES[step], "承诺书交了" if step is PledgeStep.PLEDGED else "我的承诺完成了"
        text = f"【先锋创绩提醒】您今年的{name}还没有登记。做了请回复“{says}”。"
        for person in lacks.get(name, ()):
            found.setdefault(person.account, Nudge(person, text))
    return [one for one in found.values() if one.person != by]


def short_of(work: Work, house: House, by: Person, duty: str, branch: str, today: date) -> list[Nudge]:
    """Who of the branch has not had his talk, his hours or his days of service this year.

    Raises:
        NotAllowed
    """
    require_knowing_who(work, by, today)
    if duty == "talk" and not permissions.may_read_talks(by, branch, today):
        raise NotAllowed("支部书记")
    return [
        Nudge(person, f"【{one.what}提醒】{wording.comrade(by)}提醒您：您今年{one.lack}。")
        for one in lacking.of_branch(work, house, by, duty, branch, today.year, today)
        for person in one.named
        if person != by
    ]


def without_dues(work: Work, by: Person, branches: Collection[str], month: date, today: date) -> list[Nudge]:
    """Who collects them in the branches where a month's are not logged as complete; in all where none is named.

    Raises:
        NotAllowed: for those alone who oversee all branches.
    """
    permissions.require_overseeing(by)
    roster = work.people.roster()
    text = f"【机关党委提醒】{month.month}月党费还没有登记收齐。收齐后请说“{month.month}月党费收齐了”。"
    names = [one.name for one in roster.branches if not branches or one.name in branches]
    keepers = (
        registers.dues_keeper(roster, name, today)
        for name in names
        if not registers.dues_complete(work, name, month)
    )
    return [Nudge(one, text) for one in keepers if one is not None and one != by]


def still_to_visit(work: Work, by: Person, today: date) -> list[Nudge]:
    """The inspectors who have not been to all their branches yet.

    Raises:
        NotAllowed
    """
    permissions.require_opening(by)
    return [
        Nudge(
            person,
            f"【检查提醒】{one.title}{wording.day(one.last)}截止，您还没有检查：{wording.listed(left)}。",
        )
        for person in work.people.roster().holders(Role.INSPECTOR, work.today)
        for one in work.inspections.of_inspector(person.account, today)
        if (left := to_visit(one, person))
    ]


def sooner(nudge: Nudge, by: Person, until: date) -> Nudge:
    """With the day by which whoever reminds wants it done."""
    return Nudge(nudge.person, f"{nudge.text}\n{wording.comrade(by)}希望您{wording.day(until)}前就办完。")


def with_note(nudge: Nudge, by: Person, note: str) -> Nudge:
    """With his name: 给我打电话 says nothing without it."""
    return Nudge(nudge.person, f"{nudge.text}\n{wording.comrade(by)}附言：{note}。")


def with_problems(
    work: Work, house: House, by: Person, branch: str, today: date, *, overdue: bool = False
) -> list[Nudge]:
    """Who answers for a branch's problems that are still to be put right.

    Raises:
        NotAllowed: the branch's problems are not for this person.
    """
    cases = [case for case in problems.of_branch(work, by, branch) if case.being_worked_on]
    cases = [case for case in cases if not overdue or problems.due(house, case) < today]
    if not cases:
        return []
    lines = [_to_put_right(house, case) for case in cases]
    text = f"【整改提醒】{branch}还有{len(cases)}条整改没有提交：{'；'.join(lines)}。"
    return [
        Nudge(person, text)
        for person in problems.keepers(work.people.roster(), branch, today)
        if person != by
    ]


def entrusted(work: Work, house: House, by: Person, branch: str) -> list[Nudge]:
    """Who was named to put a problem right, and has not yet.

    Raises:
        NotAllowed
    """
    lines: dict[Person, list[str]] = {}
    for case in problems.of_branch(work, by, branch):
        for person in (
            problems.on_roster(work.people.roster(), case.responsible) if case.being_worked_on else ()
        ):
            lines.setdefault(person, []).append(_to_put_right(house, case))
    return [
        Nudge(person, f"【整改提醒】您负责的整改还没有提交：{'；'.join(its)}。")
        for person, its in lines.items()
        if person != by
    ]


def with_problems_anywhere(
    work: Work, house: House, by: Person, today: date, *, overdue: bool = False
) -> list[Nudge]:
    """The same of all branches, for those who look after all.

    Raises:
        NotAllowed
    """
    branches = {case.item.branch for case in problems.of_all(work, by)}
    order = [branch.name for branch in work.people.roster().branches if branch.name in branches]
    return [
        nudge for branch in order for nudge in with_problems(work, house, by, branch, today, overdue=overdue)
    ]


def not_yet_sent(work: Work, house: House, nudges: Iterable[Nudge], what: str, at: datetime) -> list[Nudge]:
    """Those that `send` would let through."""
    moment = opening(house, at)
    return [one for one in nudges if not work.promises.has(_key(one, what, moment))]


def _key(nudge: Nudge, what: str, moment: datetime) -> str:
    return f"nudge:{what}:{moment:%Y-%m-%d}:{nudge.person.account}"


def matter_in(key: str) -> str:
    return key.removeprefix("nudge:").rsplit(":", 2)[0]


def send(work: Work, house: House, nudges: Iterable[Nudge], what: str, at: datetime) -> int:
    """Tell each at the next hour at which anything is said unasked, once a day about one matter. Returns how many."""
    moment = opening(house, at)
    return sum(
        work.promises.add(
            _key(one, what, moment),
            work.people.reach(one.person),
            Reply(one.text),
            not_before=moment,
            expires=datetime.combine(moment.date(), house.window.closes, at.tzinfo),
            in_hours=True,
        )
        for one in nudges
    )


def _to_put_right(house: House, case: Case) -> str:
    sign = "（还没有签收）" if case.stage is Stage.ISSUED else ""
    return f"{problems.label(case.item)}{sign}，{wording.day(problems.due(house, case))}前"


def _to_meet(by: Person, owed: Iterable[Duty], today: date) -> str:
    each = (
        f"{duties.label(one)}还没有登记，"
        + ("开过的请补登记。" if one.is_over(today) else f"请在{wording.day(one.period.last)}前召开并登记。")
        for one in owed
    )
    return f"【会议提醒】{wording.comrade(by)}提醒您：{''.join(each)}"


def _to_catch_up(branch: str, owed: str, last: date | None) -> str:
    still = f"，没开的请在{wording.day(last)}前召开" if last is not None else ""
    return f"【机关党委提醒】{branch}还没有登记：{owed}。开过的请补登记{still}。"


def _to_make_up(house: House, owed: list[Activity]) -> str:
    days = wording.listed(wording.day(session.held_on) for session in owed)
    last = wording.listed(wording.day(make_up_by(house, session.held_on)) for session in owed)
    return f"【补学提醒】您{days}的周五学习还没有补学，请{'分别' * (len(owed) > 1)}于{last}前补上。补完回复“{wording.day(owed[0].held_on)}的学习补完了”。"
