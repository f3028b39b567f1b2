"""明天两点提醒我去学习: a reminder of one's own, shown first [reminders 8]."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, time, timedelta

from bot import wording
from bot.affairs import own_reminders
from bot.chat import Reply
from bot.conversation.alarms import UNKNOWN, WHICH
from bot.conversation.router import Message, Proposal, Question, Router
from bot.conversation.slots import day_of
from bot.language.exactly.reminding import OR_ELSE_OF
from bot.language.intents import Intent, Slots
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.promises import Promise
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.NOTIFY,
    title="提醒我",
    examples=("明天下午两点提醒我去学习",),
    about="remind_me",
    in_group=wording.IN_PRIVATE,
)
def remind_me(message: Message, work: Work) -> Reply | Proposal | Question:
    moved = _to_be_moved(message, work)
    if moved is not None and not message.confirmed:
        message = replace(message, slots={**_as_it_stands(message, moved), **message.slots})
    elif moved is None and OR_ELSE_OF in message.slots:
        message = replace(message, slots={"note": message.slots[OR_ELSE_OF], **message.slots})
    day, words = day_of(message), str(message.slots.get("note", ""))
    if (
        UNKNOWN in message.slots
        and "time" not in message.slots
        and not message.answers
        and not message.confirmed
    ):
        when = f"几点，请问{wording.day(day)}几点" if day else "哪一天，请问哪一天、几点"
        return Question(f"我这里查不到那是{when}提醒您？")
    if day is None and "time" not in message.slots:
        return Question("请问哪一天、几点提醒您？会议和学习的前一个工作日下午，我本来就会通知。")
    moment = datetime.combine(
        day or message.today,
        time.fromisoformat(message.slots.get("time", own_reminders.UNSAID)),
        message.at.tzinfo,
    )
    if moment <= message.at and moment.date() == message.today and message.says(Cue.AGAIN_AND_AGAIN):
        moment += timedelta(days=7 if day is not None and message.says(DeedCue.EVERY_WEEK) else 1)
        message = replace(message, slots={**message.slots, "date": moment.date().isoformat()})
    if not message.at < moment <= message.at + own_reminders.FARTHEST:
        return Reply(
            f"{wording.moment(moment)}{'已经过了' if moment <= message.at else '太远了'}，没有定提醒。请连日期和钟点再说一遍。"
        )
    if len(own_reminders.standing(work, message.sender)) >= own_reminders.MOST:
        return Reply(f"您已经定了{own_reminders.MOST}个提醒，这个没有定。不要的可以说“取消我定的提醒”。")
    if message.confirmed:
        if moved is not None:
            own_reminders.drop(work, moved)
        own_reminders.set_for(work, message.sender, moment, words)
        return Reply(f"提醒已定好：{wording.moment(moment)}。不要了请说“取消这个提醒”。", done="已定好")
    facts = (("时间", wording.moment(moment)), *([("内容", words)] if words else []))
    once = "只提醒这一次，不能定成重复的。" if message.says(Cue.AGAIN_AND_AGAIN) else ""
    instead = f"确认后代替原来{wording.moment(_moment(message, moved))}的提醒。" if moved is not None else ""
    return Proposal("提醒您", facts, {**message.slots, "date": moment.date().isoformat()}, instead + once)


@routes.on(Intent.NOTIFY, title="取消我定的提醒", about="forget_reminder", in_group=wording.IN_PRIVATE)
def forget_reminder(message: Message, work: Work) -> Reply | Proposal:
    """Those that are named, or those of a day; 这个 is the one that was set last."""
    every, day = own_reminders.standing(work, message.sender), day_of(message)
    meant = _named(message, every) or [one for one in every if _moment(message, one).date() == day] or every
    if not meant:
        return Reply("您没有自己定的提醒。日常的提醒不想收，可以说“今天别再提醒我”。")
    if not message.says(Cue.DROPS) or message.says(Cue.ASKS_WHICH):
        return Reply("\n".join(["您定的提醒：", *("：".join(_fact(message, one)) for one in meant)]))
    if day is None and WHICH not in message.slots and not message.says(Cue.ALL_OF_THEM):
        meant = [max(meant, key=lambda one: one.id)]
    if not message.confirmed:
        is_another = day is not None and all(_moment(message, one).date() != day for one in meant)
        remark = f"{wording.day(day)}您没有定提醒。不是上面的，请取消。" if day and is_another else ""
        facts = tuple(_fact(message, one) for one in meant)
        return Proposal("取消提醒", facts, message.slots, remark, correctable=False)
    for one in meant:
        own_reminders.drop(work, one)
    return Reply(f"已取消{len(meant)}个提醒。", done="已取消")


def _named(message: Message, standing: Sequence[Promise]) -> list[Promise]:
    return [one for one in standing if one.key in message.slots.get(WHICH, ())]


def _to_be_moved(message: Message, work: Work) -> Promise | None:
    """The one that is named, else the one that was set last."""
    standing = own_reminders.standing(work, message.sender) if "moves" in message.slots else []
    return max(_named(message, standing) or standing, key=lambda one: one.id, default=None)


def _as_it_stands(message: Message, moved: Promise) -> Slots:
    moment = _moment(message, moved)
    return {
        "date": moment.date().isoformat(),
        "time": f"{moment:%H:%M}",
        "note": own_reminders.words_of(moved),
    }


def _moment(message: Message, reminder: Promise) -> datetime:
    return reminder.not_before.astimezone(message.at.tzinfo)


def _fact(message: Message, reminder: Promise) -> tuple[str, str]:
    return wording.moment(_moment(message, reminder)), own_reminders.words_of(reminder)
