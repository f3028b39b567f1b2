"""我的记录: what is kept about the one who asks."""

from collections import Counter
from datetime import date, timedelta
from itertools import compress

from bot import wording
from bot.affairs import leave, records
from bot.affairs.study import is_study_day, make_up_by
from bot.affairs.took_part import attended
from bot.chat import Reply
from bot.conversation import whom
from bot.conversation.router import Message, Router
from bot.conversation.slots import period_of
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
from bot.domain.ledger import SERVICE_NAMES, Pledge
from bot.domain.measures.outcome import rounded
from bot.language.exactly.of_himself import OWN_STUDIES
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()

LATEST = 5
NEARBY, A_MONTH, AHEAD = timedelta(days=3), timedelta(days=31), timedelta(days=180)


@routes.on(Intent.QUERY_OWN, title="我的记录", examples=("我的记录", "我这个月学了几个学时"), reads=True)
def own_records(message: Message, work: Work) -> Reply:
    first, last = period_of(message) or (date(message.today.year, 1, 1), message.today)
    if message.says(Cue.TALKS) or message.slots.get("what") == "talks":
        return Reply(_talks(message, work, first, last), aside=wording.OWN_IN_PRIVATE)
    if served := _service_named(message, work, first, last):
        return Reply(served, aside=wording.OWN_IN_PRIVATE)
    events = [Event(code) for code in message.slots.get("events", ())] if first < last else []
    mine = attended(work, message.house, message.sender, first, last)
    mine = [pair for pair in mine if not events or pair[0].event in events]
    what = message.slots.get("what", "all")
    if what == "all" and message.says(Cue.ENOUGH_HOURS) and not message.says(Cue.HOW_MANY_TIMES):
        what = "hours"
    asked = leave.of_person(work, message.sender, first, last) if first == last and not mine else []
    if asked:
        return Reply("\n".join(_request(one) for one in asked), aside=wording.OWN_IN_PRIVATE)
    if first == last and not mine and what != "hours":
        return Reply(_without_a_session(message, work, first), aside=wording.OWN_IN_PRIVATE)
    if first == last and what == "attendance":
        told = "；".join(_line(activity, mark) for activity, mark in mine)
        return Reply(f"{wording.comrade(message.sender)}，{told}。", aside=wording.OWN_IN_PRIVATE)
    if what == "attendance" and mine and "period" not in message.slots and message.says(Cue.THE_LAST_ONE):
        return Reply(f"最近一次有您登记的是{_line(*mine[-1])}。", aside=wording.OWN_IN_PRIVATE)
    span = _span(message, first, last)
    lines = [f"{wording.comrade(message.sender)}，{span}："]
    if what in ("all", "attendance"):
        lines += _tallies(mine, events)
        lines += _by_kind(mine) if not events and last - first > A_MONTH else []
        lines += [_rate(message, mine)] if message.says(Cue.RATE) and mine else []
    if what in ("all", "hours"):
        lines.append(_hours(message, work, first, last) + _not_counted_yet(mine, message))
    if what == "hours" and (first == last or message.says(Cue.BY_HIMSELF)):
        none = "这段时间没有登记自学。" * message.says(Cue.STUDIED_ALONE)
        lines.append(_studied_alone(message, work, first, last) or none)
    if what == "attendance":  # of a month each one, of a year those that were missed
        told_of = [pair for pair in mine if last - first <= A_MONTH or pair[1].presence not in THERE]
        if message.says(Cue.ABSENCES):
            told_of = [pair for pair in mine if pair[1].presence is Presence.ABSENT]
        lines += [_line(activity, mark) for activity, mark in told_of[-2 * LATEST :]]
    if what == "all":
        lines.append(_beside(message, work, first, last))
        listed = mine if last - first <= A_MONTH else mine[-LATEST:]
        lines += [f"最近{LATEST}次（更早的可以按月问，如“我3月的出勤”）："] * (len(mine) > len(listed))
        lines += [_line(activity, mark) for activity, mark in listed]
        lines += _requests(message, work)
    return Reply("\n".join(line for line in lines if line), aside=wording.OWN_IN_PRIVATE)


@routes.on(Intent.QUERY_OWN, title="我的自学", reads=True, about=OWN_STUDIES)
def own_studies(message: Message, work: Work) -> Reply:
    first, last = period_of(message) or (date(message.today.year, 1, 1), message.today)
    entries = sorted(_by_himself(message, work, first, last), key=lambda one: one.on)
    in_all = "".join(_alone(message, work, first, last)) or "没有登记自学"
    head = f"{_span(message, first, last)}：{in_all}。{'自学单独记着，不计入集中学习学时。' * bool(entries)}"
    lines = (
        "，".join(
            filter(
                None,
                (
                    wording.day_of_week(one.on),
                    wording.duration(one.minutes) if one.minutes else "",
                    one.topic,
                ),
            )
        )
        for one in entries[-2 * LATEST :]
    )
    earlier = ["更早的可以按月问，如“我3月的自学记录”。"] * (len(entries) > 2 * LATEST)
    return Reply("\n".join([head, *lines, *earlier]), aside=wording.OWN_IN_PRIVATE)


# ---------------------------------------------------------------------- the sentences


def _service_named(message: Message, work: Work, first: date, last: date) -> str:
    """敬老院那回记上没"""
    served = records.services(work, message.sender, first, last) if message.says(Cue.THAT_ONE_ABOUT) else []
    meant = compress(served, message.particulars.speaks_of([one.topic for one in served]))
    return "".join(f"记上了：{wording.day(one.on)}志愿服务，{one.topic}。" for one in meant)


def _hours(message: Message, work: Work, first: date, last: date) -> str:
    """Credited hours within the time; of the year's requirement when the year is asked for."""
    had, needed = records.study_hours(work, message.house, message.sender, first, last, message.today)
    credited = f"集中学习{wording.number(rounded(had))}学时"
    if message.sender.is_exempt(message.today):
        return f"{credited}。您经批准免于参加，不考核学时，也不影响支部得分。"
    if message.sender.is_mobile(message.today):
        credited = f"名册上您是流动在外，不算在应到里，不对的话请找{whom.office(message)}。{credited}"
    is_a_year = first == date(first.year, 1, 1) and (
        first.year == message.today.year or (last == date(first.year, 12, 31) and had > 0)
    )
    if not is_a_year or needed is None:
        return f"{credited}。"
    rest = f"还差{wording.number(rounded(needed - had))}学时" if needed > had else "已达标"
    return f"{credited}，全年要求{wording.number(rounded(needed))}学时，{rest}。"


def _beside(message: Message, work: Work, first: date, last: date) -> str:
    """What is kept of somebody beside meetings: how often he served and talked, and his pledge. None is told where he asks."""
    served, talks = (
        len(records.services(work, message.sender, first, last)),
        _his_talks(message, work, first, last),
    )
    pledges = [
        name
        for pledge in work.ledger.of_people(Pledge, [message.sender.account])
        for days, name in ((pledge.pledged, "承诺"), (pledge.progress, "践诺"), (pledge.reviewed, "评诺"))
        if any(first <= day <= last for day in days)
    ]
    known = _alone(message, work, first, last)
    known += [f"志愿服务{served}次"] * bool(served or message.says(Cue.VOLUNTEERING))
    known += [f"谈心谈话{len(talks)}次"] * bool(talks or message.says(DeedCue.OF_HIS_TALKS))
    known += [f"先锋创绩已{wording.listed(pledges)}"] * bool(pledges)
    return f"{'，'.join(known)}。" if known else ""


def _by_himself(message: Message, work: Work, first: date, last: date) -> list[StudyEntry]:
    return [one for one in work.studies.entries(message.sender.account, first, last) if _is_own(work, one)]


def _alone(message: Message, work: Work, first: date, last: date) -> list[str]:
    alone = _by_himself(message, work, first, last)
    minutes = sum(entry.minutes or 0 for entry in alone)
    return [f"自学{len(alone)}次" + (f"共{wording.duration(minutes)}" if minutes else "")] * bool(alone)


def _studied_alone(message: Message, work: Work, first: date, last: date) -> str:
    """It is not lost, though it is none of the hours that count."""
    return "".join(f"另有{one}，单独记着，不计入集中学习学时。" for one in _alone(message, work, first, last))


def _his_talks(message: Message, work: Work, first: date, last: date) -> list[str]:
    """Whoever led them."""
    me = message.sender.name
    return [
        f"{wording.day(talk.on)}与{wording.listed(name for name in (*talk.speakers, *talk.partners) if name != me)}"
        for talk in work.studies.talks(message.sender.branch, first, last)
        if me in (*talk.speakers, *talk.partners)
    ]


def _talks(message: Message, work: Work, first: date, last: date) -> str:
    lines = _his_talks(message, work, first, last)
    head = f"{wording.comrade(message.sender)}，{_span(message, first, last)}：谈心谈话{len(lines)}次。"
    return "\n".join([head, *lines[-2 * LATEST :]])


def _is_own(work: Work, entry: StudyEntry) -> bool:
    """Studied by himself, and not with the others or for a session that was missed."""
    there = work.records.attended(entry.account, entry.on, entry.on)
    is_of_a_session = not entry.alone and any(one.event is Event.FRIDAY_STUDY for one, _ in there)
    return entry.make_up_for is None and not is_of_a_session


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


def _without_a_session(message: Message, work: Work, day: date) -> str:
    """What else he has done that day is on record all the same."""
    by = message.sender
    done = [
        "，".join(filter(None, (SERVICE_NAMES[one.kind], one.topic)))
        for one in records.services(work, by, day, day)
    ]
    talks = (
        one for one in work.studies.talks(by.branch, day, day) if by.name in (*one.speakers, *one.partners)
    )
    done += ["谈心谈话"] * any(talks) + _alone(message, work, day, day)
    if not done:
        return _not_there(message, work, day)
    told = f"{wording.day_of_week(day)}您已登记：{'；'.join(done)}。"
    is_of_a_session = (
        message.says(Cue.CHECK_IN) or message.says(Cue.OF_HIS_STUDY) or "events" in message.slots
    )
    return f"{told}\n{_not_there(message, work, day)}" if is_of_a_session else told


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


def _by_kind(mine: list[tuple[Activity, Attendance]]) -> list[str]:
    """For his summary of the year: what the sessions that he attended were."""
    kinds = Counter(one.event for one, mark in mine if mark.presence in THERE)
    each = (f"{EVENT_NAMES[event]}{kinds[event]}次" for event in Event if event in kinds)
    return [f"参加了{wording.listed(each)}。"] * (len(kinds) > 1)


def _rate(message: Message, mine: list[tuple[Activity, Attendance]]) -> str:
    """What was made up too late does not count."""
    came = sum(
        mark.presence not in AWAY
        and (mark.made_up_on or one.held_on) <= make_up_by(message.house, one.held_on)
        for one, mark in mine
    )
    return f"应参加{len(mine)}次，参加{came}次（含补学），占{came / len(mine):.1%}。"


def _line(activity: Activity, mark: Attendance) -> str:
    return f"{wording.what_and_when(activity)}：{wording.PRESENCE_NAMES[mark.presence]}"
