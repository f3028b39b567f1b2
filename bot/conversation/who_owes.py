"""Of a reminder that somebody wants sent: what is owed, and by whom."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot.affairs import awaited, nudges, problems, year_end
from bot.affairs.decisions import Matter
from bot.affairs.nudges import Nudge
from bot.conversation import which_problem
from bot.conversation.just_planned import last_plan
from bot.conversation.router import Message
from bot.conversation.slots import event_of, its_season, period_of
from bot.conversation.spoken_of import naming, shown_last
from bot.domain import permissions
from bot.domain.measures import yearly_meeting
from bot.domain.measures.outcome import periods
from bot.domain.people import COMMITTEE_OFFICES, Office
from bot.domain.refusal import Refusal
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.problem_cues import ProblemCue
from bot.language.slots.nudging import BOTH, POST, owed_in
from bot.store.work import Work

WHO_OWES = {
    "branches": "没开齐会的支部书记",
    "review": "述职测评还没登记的支部书记",
    "application": "没申报星级的支部书记",
    "leaders": "该开小组会的组长",
    "inspectors": "还要去查的检查员",
    "verifiers": "该验收的同志",
    Matter.SIGNATURE: "问题清单没签收的",
    Matter.EXTENSION: "该批延期的同志",
    Matter.OBJECTION: "该复核异议的同志",
    "check_in": "没签到的",
    "make_up": "没补学的",
    "item": "整改没交的",
    "dues": "没登记党费的支部",
    "pledge": "先锋创绩没登记的",
    "talk": "还没谈心谈话的",
    "hours": "学时不够的",
    "volunteering": "志愿服务次数不够的",
}
BY_THEIR_OFFICE = {"committee": COMMITTEE_OFFICES, "leaders": frozenset({Office.GROUP_LEADER})}
"""The circles of a branch that are called so."""
UNSIGNED = "unsigned"
"""The slot that leaves out who has signed for his problems."""
_OF_THE_YEAR = ("talk", "hours", "volunteering")
OF_MEMBERS = ("check_in", "make_up", "pledge", *_OF_THE_YEAR)
_OF_PEOPLE = ("check_in", "make_up", "item")


def owed_and_by_whom(message: Message, work: Work) -> tuple[str, list[Nudge]]:
    """What is owed, and by whom: as it is said, else what was shown last, else whatever the named person owes."""
    what = str(message.slots.get("what", ""))
    names = message.slots.get("names") or [
        one.name
        for one in which_problem.people_named(message)
        if one.name not in message.slots.get("but", ()) and one.name not in message.slots.get("note", "")
    ]
    if not names and what == "branches" and {"branch", "branches", "but"}.isdisjoint(message.slots):
        names = _secretary_named(message)
    if not names and message.sender.group and message.says(Cue.OUR_GROUP):
        members = message.roster.members(message.sender.branch, message.today)
        names = [one.name for one in members if one.group == message.sender.group]
    says_so = not message.confirmed and message.says(
        ProblemCue.ONLY_NOT_SIGNED_FOR
    )  # the card has said which
    is_to_sign = UNSIGNED in message.slots or says_so
    if what == "item" and message.sender.roles and is_to_sign:
        what = Matter.SIGNATURE.value
    if what == "leaders" and permissions.may_rank(message.sender) and not message.sender.offices:
        what = "branches"
    if (
        what == "make_up"
        and names
        and not message.says(Cue.STUDY)
        and not _of(names, _owed(message, work, what))
    ):
        return "event", []  # 让他今天补上: it is something else that he owes
    if what in WHO_OWES:
        found, circle = _of(names, _found(message, work, what)), message.circle
        is_of_members = what in OF_MEMBERS and not names
        return what, [one for one in found if not is_of_members or circle.holds(one.person, message.today)]
    if "branch" in message.slots and message.sender.roles:  # of another branch no meeting is announced
        late = [] if "event" in message.slots else _owed(message, work, "item")
        return ("item", late) if late else ("branches", _found(message, work, "branches"))
    if permissions.may_rank(message.sender) and not message.sender.offices and "event" in message.slots:
        return "branches", _found(message, work, "branches")
    of_a_meeting = "names" not in message.slots and message.says(Cue.TO_MEET)
    of_a_meeting = of_a_meeting or (bool(names) and message.says(Cue.TO_LOG))
    if "event" in message.slots or ("date" in message.slots and not names) or of_a_meeting:
        return what, []
    if (
        message.says(DeedCue.TELLS_WITHOUT_URGING)
        and "names" not in message.slots
        and last_plan(message, work)
    ):
        return what, []
    spoken_of = owed_in(shown_last(message, work))
    if (
        spoken_of is not None
        and not names
        and not ("everybody" in message.slots and message.says(Cue.ANNOUNCES))
    ):
        return spoken_of, _found(message, work, spoken_of)
    spoken_of = spoken_of or next(filter(None, map(owed_in, naming(message, work, names))), None)
    codes = sorted(_OF_PEOPLE, key=lambda code: code != spoken_of) if names else []
    owed = ((code, _of(names, _owed(message, work, code))) for code in codes)
    return next(((code, found) for code, found in owed if found), (what, []))


def _owed(message: Message, work: Work, what: str) -> list[Nudge]:
    """Nothing, where it is not for this person to ask."""
    try:
        return _found(message, work, what)
    except Refusal:
        return []


def _of(names: Sequence[str], found: list[Nudge]) -> list[Nudge]:
    return [one for one in found if not names or one.person.name in names]


def _found(message: Message, work: Work, what: str) -> list[Nudge]:
    house, by, today = message.house, message.sender, message.today
    branches = {*message.slots.get("branches", ()), message.slots.get("branch", ALL)} - {ALL}
    event, days = event_of(message), time_owed(message, what)
    if what == "branches" and event and days and yearly_meeting.rule_of(house.standard, event):
        return _at(branches, year_end.to_meet(work, by, event, days, posts_told(message), today))
    if what == "branches":
        return nudges.behind(work, house, by, branches, today, event, days, posts_told(message))
    if what == "review":
        return _at(branches, year_end.to_report(work, by, today))
    if what == "application":
        return _at(branches, year_end.to_apply(work, house, by, today))
    if what == "pledge":
        return nudges.without_pledge(work, house, by, message.particulars.pledges_owed, today)
    if what == "dues" and days:
        return nudges.without_dues(work, by, branches, days[0], today)
    if what == "inspectors":
        return nudges.still_to_visit(work, by, today)
    if what == "verifiers":
        return awaited.to_verify(work, by, today)
    if what == Matter.SIGNATURE:
        return _at(branches, awaited.to_sign(work, by, today))
    if what in (Matter.EXTENSION, Matter.OBJECTION):
        return awaited.to_decide(work, by, Matter(what), today)
    if what == "leaders":
        group = message.slots.get("group", message.circle.group)
        people = [one for one in message.roster.members(by.branch, today) if group in (None, one.group)]
        return nudges.owing_meetings(work, house, by, people, None, today)
    if what == "check_in":
        return nudges.not_checked_in(work, house, by, today)
    if what == "make_up":
        asked = period_of(message, "within")
        that_day = (
            asked[0] if asked and asked[0] == asked[1] and house.calendar.is_study_friday(asked[0]) else None
        )
        return nudges.owing_study(work, house, by, today, message.circle.day or that_day)
    if what in _OF_THE_YEAR:
        of_all = message.slots.get("branch") == ALL and not branches
        where = [one.name for one in message.roster.branches] if of_all else sorted(branches) or [by.branch]
        return [one for branch in where for one in nudges.short_of(work, house, by, what, branch, today)]
    branch = str(message.slots.get("branch", ALL if by.roles & problems.LOOKS_EVERYWHERE else by.branch))
    if branch == ALL:
        return nudges.with_problems_anywhere(work, house, by, today, overdue=_only_overdue(message))
    named = message.slots.get("names", ())
    entrusted = _of(named, nudges.entrusted(work, house, by, branch)) if named or not by.roles else []
    keepers = nudges.with_problems(work, house, by, branch, today)
    is_all_given = all(one.responsible for one in problems.of_branch(work, by, branch) if one.being_worked_on)
    told = {one.person for one in entrusted}
    return entrusted + [
        one for one in keepers if (named or not told or not is_all_given) and one.person not in told
    ]


def _at(branches: set[str], found: list[Nudge]) -> list[Nudge]:
    return [one for one in found if not branches or one.person.branch in branches]


def time_owed(message: Message, what: str) -> tuple[date, date] | None:
    """Of meetings the time that was named or asked about, else this quarter; of dues one month."""
    today, within = message.today, period_of(message, "within")
    if what == "dues":
        last = min((within or (today,))[-1], today)
        return next((one.first, one.last) for one in periods(last.year, "month") if last <= one.last)
    if what != "branches":
        return None
    period = period_of(message)
    has_begun = (
        period and period[0] < period[1] and period[0] <= today and message.particulars.says_when_it_was_owed
    )
    over = period if period and (period[1] < today or has_begun) else None
    quarter = next((one.first, one.last) for one in periods(today.year, "quarter") if today <= one.last)
    season = its_season(
        replace(message, slots={name: one for name, one in message.slots.items() if name != "period"})
    )
    return season or within or over or quarter


def _only_overdue(message: Message) -> bool:
    return message.says(Cue.OVERDUE) or "overdue" in message.slots


def posts_told(message: Message) -> list[Office]:
    """Who of each branch is told."""
    post = [Office(message.slots[POST])] if POST in message.slots else []
    return [Office.SECRETARY, *post] if not post or message.slots.get(BOTH) else post


def _secretary_named(message: Message) -> list[str]:
    """跟五支部书记说一声: he alone, and not those of all branches."""
    said = message.reader.marked(message.said, message.sender, message.at)
    return [
        one.name
        for one in said.known()
        if Office.SECRETARY in one.offices and one.branch != said.speaker.branch
    ]
