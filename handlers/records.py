"""我的记录, 撤销: what is kept about the one who asks, and taking back what he said."""

from datetime import date, timedelta

from bot import wording
from bot.affairs import leave, problems, records
from bot.affairs.records import REVOCABLE
from bot.affairs.study import is_study_day
from bot.affairs.took_part import attended
from bot.chat import Reply
from bot.conversation import less_leave, whom
from bot.conversation.own_record import described
from bot.conversation.router import SAID, Message, Proposal, Router
from bot.conversation.slots import day_of, event_of, period_of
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
    StudyEntry,
)
from bot.domain.calendar import days
from bot.domain.case import Case
from bot.domain.ledger import Pledge
from bot.domain.measures.outcome import rounded
from bot.domain.refusal import RecordedSince
from bot.language.cues import Cue
from bot.language.intents import Intent
from bot.store.entry import OwnRecord
from bot.store.work import Work

routes = Router()

LATEST = 5
NEARBY, A_MONTH, AHEAD = timedelta(days=3), timedelta(days=31), timedelta(days=180)


@routes.on(Intent.QUERY_OWN, title="我的记录", examples=("我的记录", "我这个月学了几个学时"), reads=True)
def own_records(message: Message, work: Work) -> Reply:
    first, last = period_of(message) or (date(message.today.year, 1, 1), message.today)
    if message.says(Cue.TALKS):
        return Reply(_talks(message, work, first, last), aside=wording.OWN_IN_PRIVATE)
    events = [Event(code) for code in message.slots.get("events", ())] if first < last else []
    mine = attended(work, message.house, message.sender, first, last)
    mine = [pair for pair in mine if not events or pair[0].event in events]
    what = message.slots.get("what", "all")
    if what == "all" and message.says(Cue.ENOUGH_HOURS):
        what = "hours"
    asked = leave.of_person(work, message.sender, first, last) if first == last and not mine else []
    if asked:
        return Reply("\n".join(_request(one) for one in asked), aside=wording.OWN_IN_PRIVATE)
    if first == last and not mine and what != "hours":
        return Reply(_not_there(message, work, first), aside=wording.OWN_IN_PRIVATE)
    if first == last and what == "attendance":
        told = "；".join(_line(activity, mark) for activity, mark in mine)
        return Reply(f"{wording.comrade(message.sender)}，{told}。", aside=wording.OWN_IN_PRIVATE)
    span = _span(message, first, last)
    lines = [f"{wording.comrade(message.sender)}，{span}："]
    if what in ("all", "attendance"):
        lines += _tallies(mine, events)
    if what in ("all", "hours"):
        lines.append(_hours(message, work, first, last) + _not_counted_yet(mine, message))
    if what == "attendance":  # of a month each one, of a year those that were missed
        told_of = [pair for pair in mine if last - first <= A_MONTH or pair[1].presence not in THERE]
        if message.says(Cue.ABSENCES):
            told_of = [pair for pair in mine if pair[1].presence is Presence.ABSENT]
        lines += [_line(activity, mark) for activity, mark in told_of[-2 * LATEST :]]
    if what == "all":
        lines.append(_beside(message, work, first, last))
        lines += [f"最近{LATEST}次（更早的可以按月问，如“我3月的出勤”）："] * (len(mine) > LATEST)
        lines += [_line(activity, mark) for activity, mark in mine[-LATEST:]]
        lines += _requests(message, work)
    return Reply("\n".join(line for line in lines if line), aside=wording.OWN_IN_PRIVATE)


@routes.on(Intent.REVOKE, title="撤销", examples=("刚才那条撤销",))
def revoke(message: Message, work: Work) -> Reply | Proposal:
    since = message.at - REVOCABLE
    entry = work.own.last(message.sender.account, since)
    case = problems.last_step(work, message.sender, since)
    several = _all_leaves(message, work, entry) or _part_of_a_leave(message, work)
    several = several or _by_its_kind(message, work, entry)
    if several is not None:
        return several
    names_one = bool(message.slots.keys() - {SAID}) or _names(message, entry)
    # 撤了，我去了: the leave, never the check-in; but of a meeting that he logged, the leave is another's
    may_be = entry is None or entry.mark is not None or (entry.activity is None and entry.leave is None)
    can_come = may_be and message.particulars.is_of_leave and _standing_leave(message, work, None) is not None
    of_leave = message.says(Cue.LEAVE_TAKEN_BACK) and (entry is None or entry.leave is None)
    spares_a_mark = entry is not None and entry.mark is not None and message.says(Cue.NOT_OF_A_CHECK_IN)
    if can_come or of_leave or spares_a_mark:
        return _leave_alone(message, work)
    another = _named_another(message, entry, case)
    if another:
        return Reply(another)
    of_a_problem = message.particulars.is_of_a_problem
    if of_a_problem and case is None:
        return Reply("没有找到您刚办的检查问题，什么也没有撤销。登错了的问题可以说“2号登错了，作废”。")
    if case is not None and (
        of_a_problem or (not names_one and (entry is None or entry.recorded_at < case.steps[-1].at))
    ):
        if not (message.confirmed or entry is None or entry.recorded_at < case.steps[-1].at) or names_one:
            return Proposal(
                f"撤销{problems.last_done(case)}", (("支部", case.item.branch),), {}, correctable=False
            )
        problems.take_back(work, message.house, message.sender, case, message.at)
        return Reply(f"已撤销：{problems.last_done(case)}。")
    event, on = event_of(message), day_of(message)
    other = _leave_meant(message, work, on) if entry is None or entry.leave is not None else None
    if other is not None:
        return other
    called = "" if names_one or message.confirmed else message.particulars.called_by
    if entry is not None and called not in described(entry):
        remark = f"这是您最近登记的一条，不是“{called}”那条的话请取消。"
        return Proposal(
            f"撤销{described(entry)}",
            (("登记于", wording.day(entry.recorded_at.date())),),
            {},
            remark,
            correctable=False,
        )
    taken_back = records.take_back(work, message.sender, message.at, event=event, on=on)
    return Reply(f"已撤销：{described(taken_back)}。")


def _all_leaves(message: Message, work: Work, entry: OwnRecord | None) -> Reply | Proposal | None:
    """这两张都撤回: shown first; None where no more than one stands, or something else is meant."""
    of_leave = message.particulars.is_of_leave or (entry is not None and entry.leave is not None)
    if not of_leave or not message.says(Cue.ALL_OF_THEM) or message.slots.keys() - {SAID}:
        return None
    standing = leave.standing(work, message.sender, message.today, message.today + AHEAD)
    if len(standing) < 2:
        return None
    if not message.confirmed:
        facts = tuple((wording.leave(one), wording.LEAVE_STATES[one.state]) for one in standing)
        return Proposal(f"撤回{len(standing)}条请假", facts, {}, correctable=False)
    for one in standing:
        leave.withdraw(work, message.sender, one)
    return Reply(f"已撤回：{wording.listed(map(wording.leave, standing))}。", done="已撤回")


def _part_of_a_leave(message: Message, work: Work) -> Reply | Proposal | None:
    on, last = day_of(message), day_of(message, "until")
    of_leave = (
        last is not None if message.confirmed else message.particulars.is_of_leave or message.says(Cue.LEAVE)
    )
    one = _standing_leave(message, work, on) if of_leave else None
    if one is None or on is None:
        return None
    if last is None or not message.confirmed:
        return less_leave.shown(message, one, on)
    if not one.start <= on <= one.end:
        return Reply("这条请假已经变了，什么也没有撤销。可以问“我请假批了没”。")
    leave.shorten(work, message.house, message.sender, one, (on, last), message.at)
    rest = f"{less_leave.left(one, on, last)}仍然请假，{wording.LEAVE_STATES[one.state]}"
    return Reply(f"已撤回{wording.days(on, last)}的请假；{rest}。", done="已撤回")


def _by_its_kind(message: Message, work: Work, last: OwnRecord | None) -> Reply | Proposal | None:
    """那条自学删了, 撤销和丁亚男的谈话: not the last that he recorded, and shown first."""
    by, named = message.sender, message.particulars.records
    alone = records.studied_alone(work, by, message.at) if "自学" in named else None
    others = records.talks_and_books(work, by, message.at) if named else []
    entry = alone or next((one for one in others if any(kind in described(one) for kind in named)), None)
    meant = [entry.kind, entry.id] if entry is not None else None
    if message.confirmed and message.slots.get("record", meant) != meant:
        raise RecordedSince
    if entry is None:
        return None
    talks = work.studies.told_with(entry.talk) if entry.talk is not None else []
    partners = [name for talk in talks for name in talk.partners]
    others_named = (
        one.name for one in message.roster.members(by.branch, message.today) if one.name not in partners
    )
    if partners and message.particulars.names(*others_named):
        return Reply(
            f"能撤销的是最近登记的那次谈话（与{wording.listed(partners)}），什么也没有撤销。更早的请找{whom.office(message)}。"
        )
    of_one_of_them = len(partners) > 1 and message.particulars.names(*partners)  # they go together
    if entry == last and alone is None and not of_one_of_them and "record" not in message.slots:
        return None
    if not message.confirmed:
        facts = (
            *([("对象", wording.listed(partners))] if partners else []),
            ("登记于", wording.day(entry.recorded_at.date())),
        )
        return Proposal(f"撤销{described(entry)}", facts, {"record": meant}, correctable=False)
    work.own.take_back(entry)
    return Reply(f"已撤销：{described(entry)}。")


def _leave_alone(message: Message, work: Work) -> Reply:
    """Who names a leave loses nothing else."""
    asked = _standing_leave(message, work, day_of(message))
    if asked is None:
        there = [
            one
            for one, mark in work.records.attended(message.sender.account, message.today, message.today)
            if mark.presence in THERE
        ]
        counted = f"{wording.what_and_when(there[-1])}您已签到，按到会算。" if there else ""
        return Reply(f"没有找到您可以撤回的请假，什么也没有撤销。{counted}")
    leave.withdraw(work, message.sender, asked)
    return Reply(f"已撤回：{wording.leave(asked)}。")


def _standing_leave(message: Message, work: Work, on: date | None) -> Leave | None:
    """One's own that is not over; of several the one of the day that was named, else the next."""
    standing = leave.standing(work, message.sender, message.today, message.today + AHEAD)
    standing = [one for one in standing if leave.concerns(one, event_of(message), None)]
    named = [one for one in standing if on is not None and one.start <= on <= one.end]
    return next(iter(named or standing), None)


def _leave_meant(message: Message, work: Work, on: date | None) -> Proposal | None:
    """庭改到周一了，假不用请了: the day that was named is not that of the leave, and there is one alone."""
    if on is None:
        return None
    standing = leave.standing(work, message.sender, message.today, message.today + AHEAD)
    if len(standing) != 1 or standing[0].start <= on <= standing[0].end:
        return None
    (one,) = standing
    return less_leave.whole(one, one.start)


def _names(message: Message, entry: OwnRecord | None) -> bool:
    """撤销党费登记 means that record, also where a problem was dealt with after it."""
    return entry is not None and any(kind in described(entry) for kind in message.particulars.records)


def _named_another(message: Message, entry: OwnRecord | None, case: Case | None) -> str:
    """撤销1月党费, where something else was recorded last: that is not taken back instead."""
    if message.confirmed:
        return ""
    named = next(iter(message.particulars.records), "")
    last = [(entry.recorded_at, described(entry))] if entry is not None else []
    last += [(case.steps[-1].at, problems.last_done(case))] if case is not None else []
    if not named or not last or any(named in what for _, what in last):
        return ""
    return f"没有找到刚登记的{named}。您最近办的是{max(last)[1]}，要撤销它，请说“撤销”。"


# ---------------------------------------------------------------------- the sentences


def _hours(message: Message, work: Work, first: date, last: date) -> str:
    """Credited hours within the time; of the year's requirement when the year is asked for."""
    had, needed = records.study_hours(work, message.house, message.sender, first, last, message.today)
    credited = f"集中学习{wording.number(rounded(had))}学时"
    if first != date(message.today.year, 1, 1) or needed is None:
        return f"{credited}。"
    rest = f"还差{wording.number(rounded(needed - had))}学时" if needed > had else "已达标"
    return f"{credited}，全年要求{wording.number(rounded(needed))}学时，{rest}。"


def _beside(message: Message, work: Work, first: date, last: date) -> str:
    """What is kept of somebody beside meetings: how often he served, and his pledge."""
    served = len(records.services(work, message.sender, first, last))
    pledges = [
        name
        for pledge in work.ledger.of_people(Pledge, [message.sender.account])
        for days, name in ((pledge.pledged, "承诺"), (pledge.progress, "践诺"), (pledge.reviewed, "评诺"))
        if any(first <= day <= last for day in days)
    ]
    alone = [
        entry for entry in work.studies.entries(message.sender.account, first, last) if _is_own(work, entry)
    ]
    minutes = sum(entry.minutes or 0 for entry in alone)
    known = [f"自学{len(alone)}次" + (f"共{wording.duration(minutes)}" if minutes else "")] * bool(alone)
    known += [f"志愿服务{served}次"] * bool(served) + [f"先锋创绩已{wording.listed(pledges)}"] * bool(pledges)
    return f"{'，'.join(known)}。" if known else ""


def _talks(message: Message, work: Work, first: date, last: date) -> str:
    """His own, whoever led them."""
    me = message.sender.name
    lines = [
        f"{wording.day(talk.on)}与{wording.listed(name for name in (*talk.speakers, *talk.partners) if name != me)}"
        for talk in work.studies.talks(message.sender.branch, first, last)
        if me in (*talk.speakers, *talk.partners)
    ]
    head = f"{wording.comrade(message.sender)}，{_span(message, first, last)}：谈心谈话{len(lines)}次。"
    return "\n".join([head, *lines[-2 * LATEST :]])


def _is_own(work: Work, entry: StudyEntry) -> bool:
    """Studied by himself, and not with the others or for a session that was missed."""
    there = work.records.attended(entry.account, entry.on, entry.on)
    return entry.make_up_for is None and not any(one.event is Event.FRIDAY_STUDY for one, _ in there)


def _requests(message: Message, work: Work) -> list[str]:
    """Leave that is still to come and stands beside no session yet."""
    asked = leave.of_person(work, message.sender, message.today, message.today + AHEAD)
    return [_request(one) for one in asked if one.state == "pending"]


def _request(one: Leave) -> str:
    return f"{wording.leave(one)}：{wording.LEAVE_STATES.get(one.state, '已登记')}"


def _not_counted_yet(mine: list[tuple[Activity, Attendance]], message: Message) -> str:
    """Why somebody who was there has no hours: the branch has not written the session down."""
    credited = message.house.standard.study.credited
    waiting = [
        session
        for session, mark in mine
        if mark.presence not in AWAY and session.event in credited and session.state not in COUNTED
    ]
    if not waiting:
        return ""
    return f"{wording.listed(map(wording.what_and_when, waiting[-LATEST:]))}要等支部登记后才计学时。"


def _span(message: Message, first: date, last: date) -> str:
    if first == date(message.today.year, 1, 1) and last >= message.today:
        return "今年以来您的记录"
    if first.year != message.today.year and (first.month, last.month, last.day) == (1, 12, 31):
        return f"{first.year}年您的记录"
    return f"{wording.days(first, last)}您的记录"


def _not_there(message: Message, work: Work, day: date) -> str:
    """12号那次怎么没有我: days are remembered wrongly, so what was held about then is named."""
    person = message.sender
    nothing = f"{wording.day_of_week(day)}没有您的签到、请假或补学登记。"
    first, last = day - NEARBY, min(day + NEARBY, message.today)
    known = attended(work, message.house, person, first, last)
    if known:
        return "\n".join([nothing, "前后几天的：", *(_line(activity, mark) for activity, mark in known)])
    studied = [
        on for on in days(first, last) if is_study_day(work, message.house.calendar, person.branch, on)
    ]
    if not studied:
        return nothing
    on = wording.day(studied[-1])
    return f"{nothing}{wording.session(Event.FRIDAY_STUDY, studied[-1])}也没有。当时到了的，请说“{on}学习已参加”。"


def _tallies(mine: list[tuple[Activity, Attendance]], events: list[Event]) -> list[str]:
    """Of each kind that was asked about; else of all together."""
    if not events:
        return [f"{wording.presences(mark for _, mark in mine) or '还没有您到会、请假或补学的登记'}。"]
    return [
        f"{EVENT_NAMES[event]}：{wording.presences(mark for one, mark in mine if one.event is event) or '没有您的登记'}。"
        for event in events
    ]


def _line(activity: Activity, mark: Attendance) -> str:
    return f"{wording.what_and_when(activity)}：{wording.PRESENCE_NAMES[mark.presence]}"
