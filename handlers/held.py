"""开过哪些会, 上回学的什么, 还欠哪几个会: a branch's year, looking back and ahead."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta

from bot import wording
from bot.affairs import at_stake, attendance, duties, lacking, registers
from bot.affairs.standings import is_still_to_be_rated, year_of
from bot.affairs.study import is_study_day
from bot.chat import Reply
from bot.conversation import whom
from bot.conversation.router import Message, Router
from bot.conversation.slots import branch_of, event_of, its_season, period_of, time_due
from bot.domain import permissions
from bot.domain.activity import COUNTED, EVENT_NAMES, Activity, Event, State, by_its_secretary
from bot.domain.people import Branch
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()

LINES, OF_ONE_KIND = 10, 14
"""So many are listed; a year of monthly meetings is not cut short."""
LATELY, LATEST = timedelta(days=366), 3
"""Where no time is named: so far is looked back, and so many are told."""


@routes.on(Intent.QUERY_MISSING, title="开过哪些会", reads=True, about="held")
def held(message: Message, work: Work) -> Reply:
    """With the share of those who came, where that is asked for too."""
    told = _held(message, work)
    if EVENT_NAMES[Event.COMMITTEE_MEETING] in told.text:  # what it dealt with may be about a person
        told = replace(told, aside=wording.IN_PRIVATE)
    if not message.says(Cue.RATE):
        return told
    first, last = period_of(message) or (date(message.today.year, 1, 1), message.today)
    logged = work.records.find(branch_of(message).name, first, last, states=COUNTED)
    studies = [one for one in logged if one.event is Event.FRIDAY_STUDY]
    rates = (
        f"{name}{rate}"
        for name, of in (("会议和学习合计", logged), ("周五学习", studies))
        if (rate := _rate(of))
    )
    return replace(
        told, text=f"{told.text}\n到会率（实到除以应到，不含补学）：{'，'.join(rates) or '没有登记人数'}。"
    )


def _rate(meetings: Sequence[Activity]) -> str:
    due = sum(one.due or 0 for one in meetings)
    return f"{sum(one.present or 0 for one in meetings) / due:.1%}" if due else ""


def _held(message: Message, work: Work) -> Reply:
    branch, today, event, period = (
        branch_of(message).name,
        message.today,
        event_of(message),
        period_of(message) and time_due(message),
    )
    permissions.require_reading_total(message.sender, branch, today)
    first, last = period or (today - LATELY, today)
    kinds = [Event(code) for code in message.slots.get("events", ())]
    if len(kinds) > 1:
        return Reply(
            _how_often(work, branch, kinds, *(period or (date(today.year, 1, 1), date(today.year, 12, 31))))
        )
    found = [
        one
        for one in work.records.find(branch, first, min(last, today), event=event)
        if one.state is not State.PLANNED and _of_the_group(message, one.event, one.group)
    ]
    found = found[-1:] if event and period is None and message.says(Cue.THE_LAST_ONE) else found
    when = wording.stretch(first, last) if period else "最近"
    announced = work.records.on_day(branch, first, event) if first == last and not found else []
    if first == last >= today and event is Event.FRIDAY_STUDY and not found and not announced:
        is_held = is_study_day(work, message.house.calendar, branch, first)
        announced = [Activity(branch, event, first, state=State.PLANNED)] * is_held
    group = message.slots.get("group") if event is Event.GROUP_MEETING else None
    whose = wording.group_name(group) if group else branch
    if announced:
        return Reply(_only_announced(message, announced))
    if not found and last >= today and (ahead := _still_to_come(message, work, branch, first, last)):
        return Reply("\n".join([f"{whose}{when}的安排：", *map(wording.line_of, ahead)]))
    if not found:
        before = _the_one_before(message, work, branch, first)
        return Reply(f"{whose}{when}没有{EVENT_NAMES[event] if event else '会议和学习'}的登记。{before}")
    if len(found) == 1 and (event or first == last) and permissions.may_log(message.sender, found[0], today):
        away = _who_was_away(message, work, found[0])
        return Reply(wording.record(found[0]) + away, aside=wording.IN_PRIVATE if away else "")
    if period is None:
        return Reply("\n".join([f"{branch}最近登记的：", *_lines(message, found[: -LATEST - 1 : -1])]))
    counted = wording.listed(
        f"{EVENT_NAMES[kind]}{many}次" for kind, many in Counter(a.event for a in found).items()
    )
    meetings = [one for one in found if len(found) <= LINES or one.event is not Event.FRIDAY_STUDY] or found
    most = OF_ONE_KIND if event not in (None, Event.FRIDAY_STUDY) else LINES
    latest = "最近的：" if len(meetings) > most else ""
    head = f"{whose}{when}已登记{counted}。{_lacking(message, work, first, last)}"
    return Reply("\n".join([head + latest, *_lines(message, meetings[-most:])]))


def _still_to_come(message: Message, work: Work, branch: str, first: date, last: date) -> list[Activity]:
    planned = work.records.find(branch, max(first, message.today), last, event=event_of(message))
    return [
        one for one in planned if one.state is State.PLANNED and _of_the_group(message, one.event, one.group)
    ]


def _the_one_before(message: Message, work: Work, branch: str, first: date) -> str:
    """今年的组织生活会 may as well be the one of last January."""
    if its_season(message) is None:
        return ""
    earlier = work.records.find(branch, first - LATELY, first, event=event_of(message), states=COUNTED)
    return f"上一次是{earlier[-1].held_on.year}年{wording.day(earlier[-1].held_on)}。" if earlier else ""


def _lacking(message: Message, work: Work, first: date, last: date) -> str:
    """Twelve of one kind sound like enough, though a month may have none."""
    event, today = event_of(message), message.today
    if event is None:
        return ""
    missed = duties.unlogged(work, message.house, message.sender, branch_of(message), first, last, today)
    over = [
        one
        for one in missed
        if one.event is event and one.is_over(today) and _of_the_group(message, one.event, one.whose)
    ]
    return f"没有登记的：{duties.listed(over, when=True)}。" if over else ""


@routes.on(Intent.QUERY_MISSING, title="还欠哪些会", reads=True, about="owed")
def owed(message: Message, work: Work) -> Reply:
    """Of the whole year, unless a time is named that is over: who asks what is left wants no surprise."""
    branch, today = branch_of(message), message.today
    first, last = period_of(message) or (today, today)
    if today < first < last:
        permissions.require_reading_total(message.sender, branch.name, today)
        return Reply(_ahead(message, work, branch, first, last))
    if last >= today or first == last:
        first, last = date(today.year, 1, 1), date(today.year, 12, 31)
    missed = duties.unlogged(work, message.house, message.sender, branch, first, last, today)
    event = event_of(message)
    missed = [
        one for one in missed if event in (None, one.event) and _of_the_group(message, one.event, one.whose)
    ]
    whose = f"{branch.name}{wording.stretch(first, last)}"
    also = [
        *_left_of_last_year(message, work, branch, (first, last)),
        *_beside_meetings(message, work, branch),
    ]
    if not missed:
        return Reply(
            "\n".join([f"{whose}到现在应开的{EVENT_NAMES[event] if event else '会和学习'}都已登记。", *also])
        )
    over = [one for one in missed if one.is_over(today)]
    coming = [one for one in missed if one not in over]
    lines = [
        f"{wording.day(day)}前：{duties.listed([one for one in coming if one.period.last == day])}"
        for day in sorted({one.period.last for one in coming})
    ]
    lines += [f"已过期，开过的请补登记：{duties.listed(over, when=True)}"] if over else []
    return Reply("\n".join([f"{whose}还没有登记的：", *lines, *also]))


def _left_of_last_year(message: Message, work: Work, branch: Branch, days: tuple[date, date]) -> list[str]:
    """What was done then, and not logged, counts until it is rated."""
    by, today, year = message.sender, message.today, message.today.year - 1
    is_narrow = "group" in message.slots or event_of(message) or message.particulars.is_of_meetings
    if days != (date(year, 1, 1), date(year, 12, 31)) or message.address.chat or is_narrow:
        return []
    if not permissions.may_read_detail(by, branch.name, today) or not is_still_to_be_rated(
        work, [branch.name], year, today
    ):
        return []
    facts = year_of(work, message.house, by, branch.name, year, today)
    each = (
        one
        for duty in ("talk", "volunteering", "pledge")
        for one in lacking.within(work, message.house, by, duty, facts, today)
    )
    told = [f"{one.what}还差{one.count}人" for one in each if one.count]
    months = (date(year, month, 1) for month in range(1, 13))
    if unpaid := [f"{one.month}月" for one in months if not registers.dues_complete(work, branch.name, one)]:
        which = wording.listed(unpaid) if len(unpaid) <= LINES // 2 else f"{len(unpaid)}个月的"
        told.append(f"{which}党费没有登记收齐")
    return [f"去年做过的还可以补登记：{'，'.join(told)}。"] if told else []


def _beside_meetings(message: Message, work: Work, branch: Branch) -> list[str]:
    """Not to a group, and not where only one party group is asked about."""
    if message.address.chat or "group" in message.slots or event_of(message) is not None:
        return []
    of_meetings = message.particulars.is_of_meetings
    each = at_stake.due_soon(
        work, message.house, message.sender, branch, message.today, only_meetings=of_meetings
    ).items()
    told = "；".join(f"{wording.by(day, message.today)}{wording.listed(steps)}" for day, steps in each)
    talks = (
        ""
        if of_meetings
        else at_stake.talks_lacking(work, message.house, message.sender, branch.name, message.today)
    )
    return [f"另外还要：{told}。"] * bool(told) + [f"{talks}。"] * bool(talks)


@routes.on(Intent.QUERY_MISSING, title="党课是谁讲的", reads=True, about="lectured")
def lectured(message: Message, work: Work) -> Reply:
    """The standard asks that the secretary of the time has given one."""
    branch, year = branch_of(message).name, (period_of(message) or (message.today,))[0].year
    permissions.require_reading_total(message.sender, branch, message.today)
    given = work.records.find(
        branch, date(year, 1, 1), date(year, 12, 31), event=Event.PARTY_LECTURE, states=COUNTED
    )
    if not given:
        return Reply(f"{branch}{year}年还没有党课的登记。")
    lines = [
        f"{wording.day(one.held_on)}：{wording.listed(one.lecturers) or '没有登记主讲人'}" for one in given
    ]
    done = any(by_its_secretary(one, message.roster) for one in given)
    verdict = "时任书记讲过，这一条已经完成。" if done else "还没有书记讲课的登记。"
    return Reply("\n".join([f"{branch}{year}年党课{len(given)}次，主讲人：", *lines[-LINES:], verdict]))


def _only_announced(message: Message, announced: Sequence[Activity]) -> str:
    if any(one.topic for one in announced):
        return "\n".join(["还没有登记，预告的是：", *map(wording.line_of, announced)])
    secretary = "" if message.address.chat else whom.secretary(message)
    ask = f"，可以问{secretary}" if secretary else ""
    return f"{wording.listed(map(wording.what_and_when, announced))}的内容还没有登记{ask}。"


def _ahead(message: Message, work: Work, branch: Branch, first: date, last: date) -> str:
    due = duties.to_come(work, message.house, branch, first, last)
    lines = [
        f"{wording.day(day)}前：{wording.listed(duties.label(one) for one in due if one.period.last == day)}"
        for day in sorted({one.period.last for one in due})
    ]
    return "\n".join(
        [
            f"{branch.name}{wording.stretch(first, last)}除每周五学习以外，要开的：",
            *(lines or ["没有，都已登记。"]),
        ]
    )


def _how_often(work: Work, branch: str, kinds: Sequence[Event], first: date, last: date) -> str:
    counted = Counter(one.event for one in work.records.find(branch, first, last, states=COUNTED))
    each = wording.listed(f"{EVENT_NAMES[kind]}{counted[kind]}次" for kind in kinds)
    return f"{branch}{wording.stretch(first, last)}已登记{each}。"


def _who_was_away(message: Message, work: Work, meeting: Activity) -> str:
    """Those whose records he may read."""
    missing = attendance.who_is_missing(work, message.sender, meeting, message.today)
    named = {
        "请假": [one.name for one in missing.named if one in missing.turnout.on_leave],
        "缺席": [one.name for one in missing.named if one not in missing.turnout.on_leave],
    }
    logged = meeting.due is not None and meeting.present is not None
    return "".join(f"{how}：{wording.listed(names)}。" for how, names in named.items() if names and logged)


def _of_the_group(message: Message, event: Event, group: int | None) -> bool:
    named = message.slots.get("group")
    return named in (None, group) or (group is None and event is event_of(message))


def _lines(message: Message, meetings: Sequence[Activity]) -> Iterator[str]:
    for one in meetings:
        came = f"，实到{one.present}人" if one.present is not None else ""
        posts = f"，主持：{one.chair or '没有登记'}，记录：{one.recorder or '没有登记'}"
        line = f"{wording.what_and_when(one)}{came}，{one.topic or '没有登记主题'}"
        by_whom = f"，主讲：{wording.listed(one.lecturers)}" * (
            bool(one.lecturers) and message.says(DeedCue.WHO_LECTURED)
        )
        yield line + by_whom + posts * message.says(Cue.WHO_CHAIRED)
