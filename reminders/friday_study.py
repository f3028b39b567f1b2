"""周五学习: the notice of the day before, and the word to those who log it [reminders 2]."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, time, timedelta

from bot import wording
from bot.affairs.announcements import ANNOUNCED, begins, day_of_notice, expected, key_of_its_notice
from bot.affairs.house import House
from bot.affairs.materials import mention
from bot.affairs.meetings import is_called_off
from bot.affairs.plans import agenda
from bot.domain.activity import Activity, Event, State
from bot.domain.people import Office
from bot.store.work import Work
from reminders.kind import FREE_DAYS, Notice, Reminder, at

TO_BE_LOGGED = time(16, 30)


def notice(work: Work, day: date, house: House) -> Iterable[Notice]:
    """On the working day before a session, 16:00, to every member of the branch."""
    for branch in work.people.roster().branches:
        for session in agenda(work, house, branch.name, day + timedelta(days=1), day + FREE_DAYS):
            is_to_come = session.event is Event.FRIDAY_STUDY and (
                not session.id or session.state is State.PLANNED
            )
            if not is_to_come or day_of_notice(house, session) != day:
                continue
            text, of_all = (
                _notice(session, day, mention(work, house, session)),
                not _has_a_sister(work, session),
            )
            for person in expected(work, replace(session, group=None) if of_all else session):
                yield Notice(
                    key_of_its_notice(session), person.account, text, at(day, ANNOUNCED), "学习日前一个工作日通知本支部党员",
                    apart=True, invites=True, until=at(session.held_on, begins(session)), shared=of_all,
                )  # fmt: skip


def to_log(work: Work, day: date, house: House) -> Iterable[Notice]:
    """On the day itself, 16:30, to group leaders (or the secretary where there are none), unless it is logged."""
    roster = work.people.roster()
    for branch in roster.branches:
        sessions = [a for a in work.records.on_day(branch.name, day) if a.event is Event.FRIDAY_STUDY]
        held_today = bool(sessions) or (
            house.calendar.is_study_friday(day) and not _moved(work, branch.name, day)
        )
        logged = {one.group for one in sessions if one.state is not State.PLANNED}
        if not held_today or None in logged:
            continue
        leaders = [p for p in roster.members(branch.name, day) if Office.GROUP_LEADER in p.offices_on(day)]
        secretary = roster.secretary(branch.name, day)
        apart = {one.group for one in _of_that_week(work, branch.name, day) if one.group} - {
            one.group for one in sessions
        }
        all_study = house.calendar.is_study_friday(day) or not logged
        due = (one for one in leaders if all_study or any(its.group == one.group for its in sessions))
        owing = [one for one in due if one.group not in logged | apart]
        for person in owing if leaders or logged else filter(None, [secretary]):
            key = f"friday_study_log:{branch.name}:{day}"
            yield Notice(
                key, person.account, _to_log(), at(day, TO_BE_LOGGED), "学习日当天尚未登记", apart=True
            )


def _has_a_sister(work: Work, session: Activity) -> bool:
    """Another group has a study of its own that week. Else the one that is written down stands for the whole branch's."""
    week = _of_that_week(work, session.branch, session.held_on) if session.group else []
    return any(one.group != session.group for one in week)


def _of_that_week(work: Work, branch: str, day: date) -> list[Activity]:
    monday = day - timedelta(days=day.weekday())
    return work.records.find(branch, monday, monday + timedelta(days=6), event=Event.FRIDAY_STUDY)


def _moved(work: Work, branch: str, friday: date) -> bool:
    week = _of_that_week(work, branch, friday)
    return any(a.held_on != friday for a in week) or is_called_off(work, branch, friday)


def _notice(session: Activity, today: date, to_read: str) -> str:
    same_week = session.held_on.isocalendar()[:2] == today.isocalendar()[:2]
    when = f"{'本' if same_week else '下'}{wording.weekday(session.held_on)}（{wording.day(session.held_on)}）{session.starts_at or ''}"
    place = f"在{session.place}" if session.place else ""
    topic = f"，主题：{session.topic}" if session.topic else ""
    return f"【学习通知】{session.branch}{when}{place}集中学习{topic}{to_read}。因故不能参加的，请提前请假并按要求补学。"


def _to_log() -> str:
    return "【登记提醒】今日周五学习日尚未登记。回复“周五学习 全到”或“周五学习 张明请假”即可。"


NOTICE = Reminder("friday_study_notice", notice, (ANNOUNCED,))
TO_LOG = Reminder("friday_study_log", to_log, (TO_BE_LOGGED,))
