"""这周有什么活动, 几点在哪儿: what the branch has in a time, and what of it nobody has said yet."""

from collections.abc import Sequence
from datetime import date, timedelta

from bot import wording
from bot.affairs import plans
from bot.affairs.kinds_of_meeting import WHAT_IT_IS
from bot.affairs.materials import address, quoted
from bot.affairs.study import is_study_day
from bot.affairs.today import began_last_time, is_for
from bot.chat import Reply
from bot.conversation import whom
from bot.conversation.router import Message, Router
from bot.conversation.slots import event_of, period_of
from bot.domain.activity import EVENT_NAMES, Activity, Event
from bot.domain.calendar import days
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.store.work import Work

routes = Router()

SOON = timedelta(days=14)
"""How far ahead is looked when no time was said; further for one kind of meeting."""
_OF_THE_NEXT = {"时间", "地点", "要带的东西", "要准备的东西", "发言安排", "着装", "时长"}
_OF_PREPARING, _TO_BE_PREPARED = (
    {"要准备的东西", "发言安排", "材料"},
    (Event.ORG_LIFE_MEETING, Event.MEMBER_APPRAISAL),
)
FRIDAY, WEEK = 5, timedelta(days=7)


@routes.on(Intent.QUERY_CALENDAR, title="近期安排", examples=("这周有什么活动",), reads=True)
def calendar(message: Message, work: Work) -> Reply:
    event, working_days = event_of(message), message.house.calendar
    ahead = SOON if event in (None, Event.FRIDAY_STUDY) else plans.COMING
    first, last = period_of(message) or _unsaid(message, ahead)
    if first < message.today <= last and (
        message.says(Cue.STILL_TO_COME) or (event is None and last - first > plans.COMING)
    ):
        first = message.today
    agenda = plans.agenda(work, message.house, message.sender.branch, first, last)
    group = message.slots.get("group")
    held = [one for one in agenda if event in (None, one.event) and (not group or one.group in (None, group))]
    if period_of(message) is None and _OF_THE_NEXT & set(message.slots.get("details", ())):
        his = [one for one in held if one.group in (None, message.sender.group)]
        held = (his or held)[:1]  # 几点？哪个会议室？ is of the next one
    lines = [f"{wording.line_of(meeting)}{_to_read(message, work, meeting)}" for meeting in held]
    if event is not None and held and held[-1].held_on < message.today < last:
        lines.append(f"以上已经过去，下一次{EVENT_NAMES[event]}还没有安排。")
    off = _called_off(message, work, held, first, last) if event in (None, Event.FRIDAY_STUDY) else []
    lines += [*off, *_free(message, first, last)] if event in (None, Event.FRIDAY_STUDY) else []
    lines += _whether_he_must(message, work, held)
    if any(working_days.is_provisional(meeting.held_on) for meeting in held):
        lines.append(f"{last.year}年放假安排尚未公布，以上暂按法定节假日推算。")
    span = wording.days(first, last)
    if held:
        return Reply("\n".join([f"{span}，本支部的安排：", *lines, *_not_known(message, work, held)]))
    if off:
        return Reply(f"{'；'.join(off)}。{_next_study(message, work, first)}")
    if first == last and not working_days.is_workday(first):
        return Reply(f"{span}放假，本支部没有安排。{_next_study(message, work, first)}")
    if event is not None and period_of(message) is None and first == message.today:
        none = f"下一次{wording.event_name(event, group)}还没有安排{_ask_him(message)}。"
        prepares = event in _TO_BE_PREPARED and _OF_PREPARING & set(message.slots.get("details", ()))
        return Reply(f"{none}\n{WHAT_IT_IS[event]}" if prepares else none)
    return Reply(f"{span}，本支部没有已登记的{wording.event_name(event, group) if event else '安排'}。")


def _unsaid(message: Message, ahead: timedelta) -> tuple[date, date]:
    """What is to come; 上次学的什么 is of the week that was."""
    if message.says(Cue.LAST_TIME):
        return message.today - WEEK, message.today
    return message.today, message.today + ahead


def _next_study(message: Message, work: Work, free: date) -> str:
    agenda = plans.agenda(work, message.house, message.sender.branch, free, free + SOON)
    coming = next((one for one in agenda if one.event is Event.FRIDAY_STUDY), None)
    return f"下次学习是{wording.day_of_week(coming.held_on)}。" if coming is not None else ""


def _to_read(message: Message, work: Work, meeting: Activity) -> str:
    """今天学什么: with what there is to read."""
    found = work.materials.of([meeting])
    return "".join(f"\n  材料：{quoted([one])} {address(message.house, one)}" for one in found)


def _free(message: Message, first: date, last: date) -> list[str]:
    """元旦那天还学不学: a Friday without study is named, where the answer may be about it."""
    free = [
        on
        for on in days(first, min(last, first + SOON))
        if on.isoweekday() == FRIDAY and not message.house.calendar.is_workday(on)
    ]
    return [f"{wording.day_of_week(on)}放假，不学习" for on in free]


def _called_off(message: Message, work: Work, held: Sequence[Activity], first: date, last: date) -> list[str]:
    """Not of a week whose study is listed on another day."""
    weeks = {one.held_on.isocalendar()[:2] for one in held if one.event is Event.FRIDAY_STUDY}
    branch, calendar = message.sender.branch, message.house.calendar
    fridays = (on for on in days(first, min(last, first + SOON)) if calendar.is_study_friday(on))
    return [
        f"{wording.day_of_week(on)}的学习已取消或改期"
        for on in fridays
        if on.isocalendar()[:2] not in weeks and not is_study_day(work, calendar, branch, on)
    ]


def _whether_he_must(message: Message, work: Work, held: Sequence[Activity]) -> list[str]:
    """是不是也有我, 都得去吗"""
    if not held or not message.says(Cue.MUST_I):
        return []
    others = [
        wording.event_name(one.event, one.group) for one in held if not is_for(work, one, message.sender)
    ]
    if others:
        return [f"{wording.listed(dict.fromkeys(others))}您不用参加。"]
    exempt = message.sender.is_exempt(held[0].held_on)
    return ["您不计入应到，参加不参加都可以。" if exempt else "您在应到之列，去不了请个假就行。"]


def _not_known(message: Message, work: Work, held: Sequence[Activity]) -> list[str]:
    """几点、在哪儿、学什么: what nobody has said yet is not kept silent about."""
    known = {
        "时间": any(one.starts_at for one in held),
        "地点": any(one.place for one in held),
        "内容": any(one.topic or work.materials.of([one]) for one in held),
        "材料": bool(work.materials.of(held)),
        "主讲人": all(one.lecturers for one in held),
        "时长": all(one.minutes for one in held),
    }
    asked = [what for what in message.slots.get("details", ()) if not known.get(what)]
    before = _began_last_time(message, work, held) if "时间" in asked else ""
    return [f"{'、'.join(asked)}还没有登记{_ask_him(message)}。{before}"] if asked else []


def _began_last_time(message: Message, work: Work, held: Sequence[Activity]) -> str:
    """Of the study, which nobody announces."""
    if any(one.event is not Event.FRIDAY_STUDY for one in held) or event_of(message) not in (
        None,
        Event.FRIDAY_STUDY,
    ):
        return ""
    began = began_last_time(work, message.sender.branch, message.today)
    return f"上一次周五学习是{began}开始的。" if began else ""


def _ask_him(message: Message) -> str:
    secretary = "" if message.address.chat else whom.secretary(message)  # a group is told no names
    return f"，可以问{secretary}" if secretary else ""
