"""/me: what I owe, whether my leave was approved, what is kept of me, and whom to ask."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from bot import wording
from bot.affairs import attendance, corrections, lacking, leave, materials, records, standings, study, today
from bot.affairs.took_part import attended
from bot.domain import permissions
from bot.domain.activity import Activity, Event, Leave, Reason
from bot.domain.ledger import PLEDGE_STEP_NAMES
from bot.domain.measures.outcome import rounded
from bot.domain.measures.pledge import Pledges
from bot.domain.measures.talk_coverage import TalkCoverage
from bot.domain.measures.volunteer import Volunteering
from bot.domain.people import OFFICE_NAMES, Office, Person
from bot.domain.refusal import NotFound
from bot.domain.refused_work import FilledWrong
from bot.web import tasks
from bot.web.decisions import back, day_of
from bot.web.near import When
from bot.web.tasks import FormButton, Task
from bot.web.visit import Download, GoTo, Look, Page, Press, Visit

LATELY, AHEAD = timedelta(days=31), timedelta(days=180)
STATES = {"pending": "待批", "approved": "已同意", "refused": "没有同意"}
REASONS = {Reason.OFFICIAL_DUTY: "公务", Reason.ILLNESS: "病假", Reason.FAMILY: "家事", Reason.OTHER: "其他"}


@dataclass(frozen=True, slots=True)
class RecordLine:
    """One line of what is kept: what was asked for, what one has, and how that stands."""

    name: str
    asked: str
    has: str
    now: str
    fine: bool = False


@dataclass(frozen=True, slots=True)
class OwnLeave:
    leave: Leave
    what: str
    state: str
    who: str
    to_come: bool


def show(visit: Visit) -> Page:
    person, first = visit.person, date(visit.today.year, 1, 1)
    marks = attended(visit.work, visit.house, person, first, visit.today)
    return Page(
        "me.html",
        {
            "tasks": [*_now(visit), *tasks.of(visit)],
            "lesson": materials.next_lesson(visit.work, visit.house, person, visit.today),
            "missed": materials.missed(visit.work, person, visit.today),
            "leaves": list(_leaves(visit)),
            "records": list(_records(visit, first)),
            "marks": [
                (wording.what_and_when(session), wording.PRESENCE_NAMES[mark.presence])
                for session, mark in reversed(marks)
            ],
            "whom": list(_whom(visit)),
            "corrector": corrections.corrector(visit.work.people.roster(), person, visit.today),
            "matters": corrections.MATTERS,
            "faults": corrections.FAULTS,
            "asked": "asked" in visit.fields,
            "forms": _forms(visit),
            "reasons": {reason.value: name for reason, name in REASONS.items()},
        },
    )


def _forms(visit: Visit) -> str:
    """Where whoever answers for a branch finds its papers."""
    branch = visit.work.people.roster().branch(visit.person.branch_on(visit.today) or "")
    may = branch is not None and permissions.may_export(visit.person, branch.name, visit.today)
    return f"/branch/{branch.id}/forms" if branch is not None and may else ""


def _now(visit: Visit) -> Iterator[Task]:
    """What one can check in to at this hour, until one has."""
    for session in today.on_now(visit.work, visit.house, visit.person, visit.at)[:1]:
        mark = visit.work.records.attendance_of(session.id, visit.person.account) if session.id else None
        if mark is None:
            when = When(f"今天{session.starts_at or ''}")
            place = f"{session.place}。" if session.place else ""
            yield Task(
                visit.today,
                when,
                _name(session),
                f"{place}{session.topic}",
                (FormButton("签到", "/me/here"),),
            )


def _name(session: Activity) -> str:
    return wording.event_name(session.event, session.group)


def _leaves(visit: Visit) -> Iterator[OwnLeave]:
    """Lately and to come, newest first, each with who decides or decided."""
    roster, person = visit.work.people.roster(), visit.person
    approver = permissions.leave_approver(roster, person, visit.today)
    found = leave.of_person(visit.work, person, visit.today - LATELY, visit.today + AHEAD)
    for one in reversed([one for one in found if one.state in STATES]):
        who = f"等{approver.name}批" if one.state == "pending" and approver is not None else ""
        yield OwnLeave(
            one,
            wording.leave_and_why(one),
            STATES[one.state],
            who,
            one.id > 0 and one.end >= visit.today and one.state != "refused",
        )


def _records(visit: Visit, first: date) -> Iterator[RecordLine]:
    """What the standard asks of everybody, and how far one is with it."""
    work, house, person, now = visit.work, visit.house, visit.person, visit.today
    facts = standings.year_of(work, house, person, person.branch, now.year, now)
    lacks = {
        one.what
        for duty in ("talk", "volunteering", "pledge")
        for one in lacking.within(work, house, person, duty, facts, now)
        if one.oneself
    }
    owed = len(study.owed(work, house, person, now))
    due, came = records.studied(work, house, person, first, now)
    yield RecordLine(
        "周五学习", f"{due}次", f"{came}次", f"还有{owed}次要补" if owed else "没有要补的", not owed
    )
    had, needed = records.study_hours(work, house, person, first, now, now)
    if needed is not None:
        rest = f"还差{wording.number(rounded(needed - had))}" if had < needed else "已达标"
        yield RecordLine(
            "学时", wording.number(rounded(needed)), wording.number(rounded(had)), rest, had >= needed
        )
    service = house.standard.measure_of(Volunteering)
    if service is not None:
        served, fine = len(records.services(work, person, first, now)), "志愿服务" not in lacks
        yield RecordLine(
            "志愿服务", f"{service.member_per_year}次", f"{served}次", "已达标" if fine else "还没达标", fine
        )
    if house.standard.measure_of(TalkCoverage) is not None:
        spoken = "谈心谈话" not in lacks
        yield RecordLine("谈心谈话", "", "", "已谈" if spoken else "还没有谈", spoken)
    if house.standard.measure_of(Pledges) is not None:
        left = [name for name in PLEDGE_STEP_NAMES.values() if name in lacks]
        steps = len(PLEDGE_STEP_NAMES)
        now_ = f"还有{wording.listed(left)}" if left else "都做了"
        yield RecordLine("先锋创绩", f"{steps}步", f"{steps - len(left)}步", now_, not left)


def _whom(visit: Visit) -> Iterator[tuple[Person, str]]:
    """The secretary, and the leader of the own group."""
    person, roster, now = visit.person, visit.work.people.roster(), visit.today
    secretary = roster.secretary(person.branch, now)
    if secretary is not None and secretary != person:
        yield secretary, f"支部{OFFICE_NAMES[Office.SECRETARY]}"
    for one in roster.members(person.branch, now):
        if Office.GROUP_LEADER in one.offices_on(now) and one.group == person.group and one != person:
            yield one, f"{wording.group_name(one.group) if one.group else '党小组'}组长"


# ---------------------------------------------------------------------- what a press does


def take_away(visit: Visit) -> Download:
    """Whoever asks gets his own: there is no name in the address."""
    from bot.documents import own_record  # brings xlsxwriter along, which a start can do without

    year = visit.today.year - (visit.fields.get("year") == "last")

    made = own_record.make(visit.work, visit.house, visit.person, year, visit.today)
    return Download(made.name, made.data)


def be_here(visit: Visit) -> GoTo:
    attendance.check_in(visit.work, visit.house, visit.person, visit.at)
    return back(visit)


def made_up(visit: Visit) -> GoTo:
    study.make_up(
        visit.work, visit.house, visit.person, visit.at, on=day_of(visit, "on"), event=Event.FRIDAY_STUDY
    )
    return back(visit)


def ask_leave(visit: Visit) -> GoTo:
    start = day_of(visit, "start")
    end = day_of(visit, "end") if visit.fields.get("end") else start
    if end < start:
        raise FilledWrong("到哪一天", f"{wording.day(start)}或更晚")
    reason = visit.fields.get("reason", "")
    asked = Leave(visit.person.account, start, end, reason=Reason(reason) if reason in set(Reason) else None)
    leave.ask(visit.work, visit.house, visit.person, asked, visit.at)
    return back(visit)


def withdraw_leave(visit: Visit) -> GoTo:
    own = visit.work.studies.leaves(visit.person.account, visit.today, visit.today + AHEAD)
    asked = next((one for one in own if str(one.id) == visit.place["id"]), None)
    if asked is None:
        raise NotFound("可以撤回的请假")
    leave.withdraw(visit.work, visit.person, asked)
    return back(visit)


def ask_correction(visit: Visit) -> GoTo:
    on = day_of(visit, "on") if visit.fields.get("on") else None
    matter, fault = visit.fields.get("matter", ""), visit.fields.get("fault", "")
    corrections.ask(visit.work, visit.house, visit.person, matter, fault, on, visit.at)
    return GoTo("/me?asked=1#record")


PAGES = (
    Look("/me", show),
    Look("/me/record", take_away),
    Press("/me/correction", ask_correction),
    Press("/me/here", be_here),
    Press("/me/made-up", made_up),
    Press("/me/leave", ask_leave),
    Press("/me/leave/{id}/withdraw", withdraw_leave),
)
