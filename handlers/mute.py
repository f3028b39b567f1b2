"""今天别再提醒我了: no reminders for a while; deadlines and answers still come, and it can be taken back."""

from datetime import date, timedelta

from bot import wording
from bot.affairs import reminders
from bot.chat import Reply
from bot.conversation.router import Message, Proposal, Question, Router
from bot.conversation.slots import day_of
from bot.language.intents import SHOWN_FIRST, Choice, Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()


@routes.on(Intent.MUTE, title="暂停提醒", examples=("今天别再提醒我了",))
def mute(message: Message, work: Work) -> Reply | Proposal | Question:
    if not message.confirmed and message.alone and _is_for_others(message):
        return Reply("没有暂停：提醒只能由本人来停。要停您自己的，请说“今天别再提醒我了”。")
    until = day_of(message, "until")
    if (
        (since := day_of(message, "from"))
        and since > message.today
        and not message.says(Cue.ONE_MATTER_MUTED)
    ):
        return _from_a_later_day(message, work, since, until)
    if until is None:
        return Question(_how_long(), _CHOICES)
    if until < message.today:
        return Question(f"{wording.day_of_week(until)}已经过去了。想暂停到哪天？", _CHOICES)
    if not message.confirmed and (SHOWN_FIRST in message.slots or message.says(Cue.ONE_MATTER_MUTED)):
        return _shown(message, until)
    last = reminders.mute(work, message.sender, until, message.at)
    span = "今天" if last == message.today else f"到{wording.day_of_week(last)}"
    later = work.reminded.later_pause(message.sender.account)
    stays = f"{wording.days(*later)}的暂停还在。" if later else ""
    return Reply(_AT_MOST * (last < until) + stays + _quiet(span), done="已暂停")


@routes.on(Intent.UNMUTE, title="恢复提醒", examples=("恢复提醒",))
def unmute(message: Message, work: Work) -> Reply:
    was_muted = reminders.unmute(work, message.sender)
    return Reply("已恢复提醒。" if was_muted else "提醒没有暂停过，一切照常。")


_AT_MOST = f"一次最多暂停{reminders.LONGEST.days}天。"
_CHOICES = (
    Choice("今天", sentence="今天别再提醒我了"),
    Choice("这周", sentence="这周不要给我推送了"),
    Choice("这个月", sentence="这个月不要给我推送了"),
)


def _from_a_later_day(
    message: Message, work: Work, since: date, until: date | None
) -> Reply | Proposal | Question:
    if until is None or until < since:
        begins = f"从{wording.day(since)}起"
        choices = tuple(
            Choice(one, {"until": str(since + timedelta(days=days - 1))})
            for one, days in (("一周", 7), ("两周", 14), ("30天", 30))
        )
        return Question(f"{begins}，想暂停到哪天？", choices)
    if not message.confirmed and SHOWN_FIRST in message.slots:
        facts = (("时间", wording.days(since, min(until, since + reminders.LONGEST))),)
        return Proposal("暂停提醒", facts, message.slots, correctable=False)
    before = work.reminded.later_pause(message.sender.account)
    goes_on = before is not None and before[1] + timedelta(days=1) == since
    if before and goes_on and message.today < before[0] and until - before[0] <= reminders.LONGEST:
        since = before[0]
    last = reminders.mute_later(work, message.sender, since, until)
    is_replaced = before is not None and message.today < before[0] != since
    instead = f"原定{wording.days(*before)}的暂停由这次代替。" if before and is_replaced else ""
    return Reply(_AT_MOST * (last < until) + instead + _quiet(wording.days(since, last)), done="已暂停")


def _is_for_others(message: Message) -> bool:
    others = (
        f"提醒{one.name}了"
        for one in message.roster.members(message.sender.branch, message.today)
        if one != message.sender
    )
    of_others = message.says(DeedCue.SPARES_EVERYBODY) or message.particulars.names(*others)
    return of_others and not message.says(Cue.SPEAKER)


def _shown(message: Message, until: date) -> Proposal:
    last = min(until, message.today + reminders.LONGEST)
    of_all = "不能只关一件事的提醒：这段时间的一般提醒都会停，期限提醒照常。"
    facts = (("暂停到", wording.day_of_week(last)),)
    return Proposal(
        "暂停提醒", facts, message.slots, of_all * message.says(Cue.ONE_MATTER_MUTED), correctable=False
    )


def _how_long() -> str:
    return "一般提醒已合并，每人每天最多一条。想暂停多久？到期前的整改、换届等期限提醒仍会发给您。"


def _quiet(span: str) -> str:
    return f"好的，{span}不再提醒您。整改、申报等期限提醒和对您的答复照常。想恢复请说“恢复提醒”。"
