"""What the card of a plan says where another plan is in its way."""

from datetime import date, timedelta

from bot import wording
from bot.affairs import plans
from bot.conversation.router import Message
from bot.domain.activity import Activity, Event, State
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

NEAR = timedelta(days=6)


def beside_another(work: Work, meeting: Activity, today: date) -> str:
    """Two of a kind within days are seldom meant."""
    days = plans.planned_days(work, meeting.branch, meeting.event, today, meeting.group)
    near = [one for one in days if abs(one - meeting.held_on) <= NEAR]
    if not near or meeting.event is Event.FRIDAY_STUDY:
        return ""
    name = wording.event_name(meeting.event, meeting.group)
    instead = f"{wording.day(near[0])}的{name}改到{wording.day(meeting.held_on)}"
    return (
        f"{wording.day(near[0])}已经预告了一次，确认后两次都开。是改期的话，请回复“取消”，再说“{instead}”。"
    )


def at_the_same_hour(message: Message, work: Work, meeting: Activity) -> str:
    """Two groups may meet at once. Who names the other meeting, or wants them held together, knows of it."""
    others = [
        wording.event_name(one.event, one.group)
        for one in work.records.on_day(meeting.branch, meeting.held_on)
        if one.state is State.PLANNED and one.starts_at and one.starts_at == meeting.starts_at
        if one.event is not meeting.event
    ]
    is_news = others and not message.particulars.names(*others) and not message.says(DeedCue.AT_ONE_GO)
    return f"同一时间已经预告了{wording.listed(others)}。" if is_news else ""
