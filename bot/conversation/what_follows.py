"""What a yes would bring about, told to who asks before he says it; and the same of what he has just done [decision 50]."""

from collections.abc import Callable, Mapping

from bot import wording
from bot.affairs.announcements import ANNOUNCED
from bot.affairs.notices import opening
from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.last_exchange import FRESH
from bot.conversation.on_the_card import who_is_on_it
from bot.conversation.router import Message
from bot.domain.activity import State
from bot.domain.rectification import SEVERITY_NAMES
from bot.language.cards.what_follows import Follows, follows
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work


def answered(message: Message, alone: Understanding, card: Pending | None, work: Work) -> Reply | None:
    """None where nothing of the kind is asked, or it is not known of this matter."""
    asked = follows(clean(message.text)) if message.tap is None else None
    if asked is None:
        return None
    if card is not None and card.shown and message.at - card.asked_at <= FRESH:
        first = waiting.waits(card).readings[0]
        told = _told(message, first.intent, asked) if first.intent is not Intent.LEAVE else ""
        if asked is Follows.WHO_IS_ON_IT and not _is_of_something_else(alone, first):
            told = who_is_on_it(message, first)
        if first.intent is Intent.NOTIFY:
            told = "" if first.slots.get("what") == "remind_me" else told or _signed(first, asked)
        return Reply(f"{told}\n{waiting.keeps_waiting(card)}") if told else None
    done = _just_done(message, work) if card is None and not _is_of_something_named(alone) else None
    is_of_a_talk = message.says(Cue.TALK) and done is not Intent.LOG_TALK
    told = _told(message, done, asked) if done is not None and not is_of_a_talk else ""
    return Reply(told) if told else None


def _is_of_something_else(alone: Understanding, card: Reading) -> bool:
    """上周的学习实到的是谁"""
    its_own = {**card.slots, "period": {"from": card.slots.get("date"), "to": card.slots.get("date")}}
    return any(
        slot in one.slots and one.slots[slot] != its_own.get(slot)
        for one in alone.readings
        for slot in ("event", "period")
    )


def _is_of_something_named(alone: Understanding) -> bool:
    return any({"event", "item", "branch", "period", "date"} & set(one.slots) for one in alone.readings)


def _just_done(message: Message, work: Work) -> Intent | None:
    entry = work.own.last(message.sender.account, message.at - FRESH)
    if entry is None:
        return None
    if entry.kind == "activity" and entry.activity is not None:
        return Intent.PLAN_MEETING if entry.activity.state is State.PLANNED else Intent.LOG_MEETING
    if entry.leave is not None:
        waits = entry.leave.account == message.sender.account and entry.leave.state == "pending"
        return Intent.LEAVE if waits else None
    return Intent.LOG_TALK if entry.talk is not None else None


def _told(message: Message, intent: Intent, asked: Follows) -> str:
    known = _SENTENCES.get(intent, {}).get(asked, "")
    return known if isinstance(known, str) else known(message)


# ---------------------------------------------------------------------- the sentences


def _signed(card: Reading, asked: Follows) -> str:
    """Of a reminder in the bot's own words it depends on which."""
    return "会，消息里写着是您说的。" if asked is Follows.SIGNED and WORDS in card.slots else ""


def _in_time(message: Message) -> str:
    days = message.house.standard.meetings.late_after_days
    return f"来得及，按开会那天算。过了{days}天才登记的照样算分，只是标为补登。"


def _when_sent(message: Message) -> str:
    moment = opening(message.house, message.at)
    if moment <= message.at:
        return "确认后马上发出。"
    return f"现在是休息时间，确认后到{wording.day(moment.date())}{wording.clock_time(moment)}发出。"


def _cost_of_a_problem(message: Message) -> str:
    each = message.house.standard.daily.deduction
    costs = wording.listed(f"{name}{wording.points(each[one])}" for one, name in SEVERITY_NAMES.items())
    return f"从支部的日常检查分里扣，每项{costs}。"


_TAKEN_BACK = "能。登记后一天之内说“撤销”就撤掉，说错的地方也可以直接改口。"
_NOBODY_GRANTS = "不用谁批，登记了就算。"
_OF_A_PLAN: Mapping[Follows, str] = {
    Follows.UNDO: "能。以后说“改到周四”“地点改三楼”或“取消”都行。",
    Follows.NEEDED: "不是必须的，有日子就能预告，别的以后可以补。",
    Follows.APPROVAL: _NOBODY_GRANTS,
    **dict.fromkeys(
        (Follows.WHO_HEARS, Follows.WHEN_SENT),
        f"会前一个工作日{ANNOUNCED:%H:%M}自动通知应到的同志。想现在就通知，请说“通知大家”。",
    ),
}
_SENTENCES: Mapping[Intent, Mapping[Follows, str | Callable[[Message], str]]] = {
    Intent.LOG_MEETING: {
        Follows.UNDO: "能。登记后一天之内可以说“撤销”；以后也能更正，如“那次支委会李强是请假”。",
        Follows.NEEDED: "不是必须的，有日子和到会情况就能登记。说了就记上，导出的会议记录里会有。",
        Follows.WHO_HEARS: "登记会议不另发通知。机关党委和检查员查得到这条记录。",
        Follows.APPROVAL: _NOBODY_GRANTS,
        Follows.IN_TIME: _in_time,
        Follows.PHOTOS: "登记会议不用传照片和签到表。",
    },
    Intent.PLAN_MEETING: _OF_A_PLAN,
    Intent.LOG_ACTIVITY: {
        Follows.UNDO: _TAKEN_BACK,
        Follows.APPROVAL: _NOBODY_GRANTS,
        Follows.PHOTOS: "不用传照片。",
    },
    Intent.LOG_DUES: {Follows.UNDO: "能。登记后一天之内说“撤销”就撤掉。", Follows.APPROVAL: _NOBODY_GRANTS},
    Intent.LOG_TALK: {
        Follows.UNDO: _TAKEN_BACK,
        Follows.APPROVAL: _NOBODY_GRANTS,
        Follows.NEEDED: "不用。谈话只记对象和日期。",
    },
    Intent.NOTIFY: {
        Follows.UNDO: "发出去就撤不回了，要改请现在说。",
        Follows.WHO_HEARS: "一个一个私信，不发到群里。卡片上没有列名字的，就是发给标题里说的全部同志。",
        Follows.WHEN_SENT: _when_sent,
    },
    Intent.ADD_FINDING: {
        Follows.UNDO: "能。下达后可以说“这条作废”，或改程度，如“1号改成较重”。",
        Follows.WHO_HEARS: "确认后通知这个支部的书记签收。",
        Follows.COST: _cost_of_a_problem,
    },
    Intent.LEAVE: {
        Follows.UNDO: "能。说“改到25号”就改日子，说“撤回请假”就不请了。",
        Follows.NEEDED: "不是必须的。事由只记类别，要补上请说“事由是公务”“事由是病假”。",
        Follows.WHO_HEARS: "请假已经转给批假的同志，不用另外再说，批了会通知您。",
    },
}
