"""What would help this person at this moment: sentences that work now, and the reason for each."""

from calendar import FRIDAY
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from bot import wording
from bot.affairs import leave
from bot.affairs.study import is_study_day
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import AWAY, COUNTED, Activity, Event, due_people
from bot.domain.case import Stage
from bot.domain.duties import duties, unlogged
from bot.domain.people import Role
from bot.store.work import Work

ORGAN_ROLES = frozenset({Role.FULL_TIME_DEPUTY, Role.ORGAN_SECRETARY, Role.ORGAN_OFFICE})
HINTS = 3
RECENT = timedelta(days=14)


@dataclass(frozen=True, slots=True)
class Hint:
    """A sentence to say, and the words that lead to it: 今天有学习，到了说 “签到”."""

    why: str
    says: str

    def __str__(self) -> str:
        return f"{self.why}“{self.says}”。"


def useful_now(message: Message, work: Work) -> list[Hint]:
    """Three at most, the most useful first."""
    found = {hint.says: hint for hint in (*_for_officers(message, work), *_for_members(message, work))}
    return list(found.values())[:HINTS]


def _for_officers(message: Message, work: Work) -> Iterator[Hint]:
    """What those who keep the branch's records, or oversee all branches, would do next."""
    person, today = message.sender, message.today
    yield from _problems(message, work)
    if person.roles & ORGAN_ROLES:
        yield Hint("想知道哪些会没开，可以问", "这个月哪些支部没开支委会")
        yield Hint("想看得分，可以问", f"{message.roster.branches[0].name}几分")
    session = Activity(person.branch, Event.FRIDAY_STUDY, today)
    if is_study_day(work, message.house.calendar, person.branch, today) and permissions.may_log(
        person, session, today
    ):
        yield Hint("今天有学习，人都到了就说", "今天学习 全到")
        yield Hint("想知道还差谁，可以问", "谁没签到")
    yield from _next_meeting(message, work)
    if person.offices_on(today):
        yield Hint("想看得分，可以问", "我们几分")


def _next_meeting(message: Message, work: Work) -> Iterator[Hint]:
    """The first meeting of this month that is owed and not yet logged."""
    person, today = message.sender, message.today
    first = today.replace(day=1)
    house = message.house
    owed = duties(house.standard, house.calendar, message.branch, message.roster, first, today)
    for duty in unlogged(owed, work.records.find(person.branch, first, today)):
        meeting = Activity(person.branch, duty.event, today, duty.group)
        if duty.event is not Event.FRIDAY_STUDY and permissions.may_log(person, meeting, today):
            due = len(due_people(message.roster, duty.event, person.branch, today, duty.group))
            name = wording.event_name(duty.event, duty.group)
            yield Hint(f"{name}还没有登记，开了就说", f"今天{name} 应到{due} 实到{due}")
            return


def _problems(message: Message, work: Work) -> Iterator[Hint]:
    """What waits for this person in the list of problems: to be signed, put right, verified."""
    person, today = message.sender, message.today
    if permissions.may_answer(person, person.branch, today):
        cases = [case for case in work.cases.of_branch(person.branch) if case.being_worked_on]
        if any(case.stage is Stage.ISSUED for case in cases):
            yield Hint("有检查问题等您签收，看过就说", "签收")
        for number in [wording.item_number(case.item.number) for case in cases[:1]]:
            yield Hint(f"{number}问题还在整改，改好了就说", f"{number}整改完成了")
    if person.roles & {Role.INSPECTOR, Role.FULL_TIME_DEPUTY}:
        waiting = [case for case in work.cases.open() if case.stage is Stage.SUBMITTED]
        for case in waiting[:1]:
            if case.item.branch != person.branch:
                number = wording.item_number(case.item.number)
                yield Hint(f"{number}问题等着验收，合格就说", f"{number}通过")
    if Role.INSPECTOR in person.roles:
        elsewhere = next((b for b in message.roster.branches if b.name != person.branch), None)
        if elsewhere is not None:
            name = elsewhere.short_name or elsewhere.name
            yield Hint("检查发现问题，可以这样登记：", f"{name}9月党小组会没记录，一般，10天整改")


def _is_logged(message: Message, work: Work, friday: date) -> bool:
    """Whether the branch wrote down who was there: nobody need say it again of himself."""
    held = work.records.on_day(message.sender.branch, friday, Event.FRIDAY_STUDY)
    return any(session.state in COUNTED for session in held)


def _for_members(message: Message, work: Work) -> Iterator[Hint]:
    """What a member may have to say: that he is there, that he cannot come, that he has made up for it."""
    person, today = message.sender, message.today
    calendar = message.house.calendar
    mine = {
        activity.held_on: mark
        for activity, mark in work.records.attended(person.account, today - RECENT, today)
    }
    if is_study_day(work, calendar, person.branch, today) and today not in mine:
        yield Hint("今天有学习，到了就说", "签到")
    friday = today - timedelta(days=(today.weekday() - FRIDAY) % 7 or 7)
    missed = mine.get(friday)
    if missed is not None and missed.presence in AWAY:
        this_week = friday.isocalendar()[:2] == today.isocalendar()[:2]
        says = "上次学习我补完了" if this_week else "上周五的学习我补完了"
        yield Hint(f"{wording.day(friday)}的学习您没到，补完了就说", says)
    elif missed is None and calendar.is_workday(friday) and not _is_logged(message, work, friday):
        day = wording.day(friday)
        yield Hint(f"{day}的学习还没有您的登记，参加了就说", f"{day}学习已参加")
    coming = today + timedelta(days=(FRIDAY - today.weekday()) % 7 or 7)
    if calendar.is_workday(coming) and not leave.standing(work, message.sender, coming, coming):
        day = wording.day(coming)
        yield Hint(f"{day}有学习，来不了就说", f"{day}学习请假，要出差")
    yield Hint("想看学时，可以问", "我这个月学了几个学时")
    yield Hint("想看得分，可以问", "我们几分")
    yield Hint("想看自己的登记，可以说", "我的记录")
