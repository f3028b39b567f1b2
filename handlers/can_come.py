"""明天学习还有几个人能参加: all who are due at the next session, but for those who have asked for leave. Numbers only."""

from datetime import timedelta

from bot import wording
from bot.affairs import attendance, leave
from bot.affairs.plans import agenda
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import event_of, period_of
from bot.domain.people import Office
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()

AHEAD = timedelta(days=6)


@routes.on(Intent.QUERY_MISSING, title="还有几人能到", reads=True, audience=Audience.BRANCH, about="can_come")
def can_come(message: Message, work: Work) -> Reply:
    asker, event = message.sender, event_of(message)
    days = period_of(message) or (message.today, message.today + AHEAD)
    coming = (one for one in agenda(work, message.house, asker.branch, *days) if one.due is None)
    session = next((one for one in coming if event in (None, one.event)), None)
    if session is None:
        return Reply(f"{wording.stretch(*days)}没有待开的会议或学习。")
    turnout = attendance.who_is_missing(work, asker, session, message.today).turnout
    day = session.held_on
    named, others = leave.on_leave(work, asker, asker.branch, day, day, message.today, session.event)
    group = message.slots.get("group")
    leads_it = group == asker.group and Office.GROUP_LEADER in asker.offices_on(message.today)
    group = group if leads_it or not others else None  # else it is not known of which group the others are
    due = {
        one.account
        for one in (*turnout.there, *turnout.on_leave, *turnout.silent)
        if group in (None, one.group)
    }
    asked = [one for one in named if one.person.account in due]
    away = len({one.person.account for one in asked}) + (0 if group else others)
    waiting = sum(one.leave.state == "pending" for one in asked)
    whose = wording.group_name(group) if group else asker.branch
    undecided = f"（{waiting}条还没批）" if waiting else ""
    return Reply(
        f"{wording.what_and_when(session)}：{whose}应到{len(due)}人，请假{away}人{undecided}，还有{len(due) - away}人。"
    )
