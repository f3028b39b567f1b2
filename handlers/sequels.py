"""记上了吧, 发出去没有, 不用告诉他: how the last exchange stands, in so many words that no second question is needed [decision 43]."""

from collections.abc import Callable

from bot import wording
from bot.affairs import leave
from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.last_exchange import Exchange, last_exchange
from bot.conversation.router import Message, Router
from bot.domain import permissions
from bot.domain.activity import Activity, Leave, Talk, due_people
from bot.language.context import replies
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.weighed.sequels import WROTE, Before, Sequel
from bot.store.work import Work

routes = Router()

FEW = 9
"""So many of those who were expected are named."""


@routes.on(Intent.OTHER, about="sequel", title="刚才那件事")
def sequel(message: Message, work: Work) -> Reply:
    return _ANSWERS[Sequel(message.slots["kind"])](message, work)


def _stands(message: Message, work: Work) -> Reply:
    last, card = last_exchange(message, work), waiting.current(message, work)
    if last is None:
        return Reply("刚才没有登记什么。更早的可以说“我的记录”。")
    if last.before is Before.CARD and card is not None:
        return Reply(f"刚才的{waiting.keeps_waiting(card)}")
    if last.before in WROTE:
        return Reply(_as_written(message, last, work))
    if replies.has_kept_no_file(last.shown):
        return Reply("知道了。照片和文件我这里没有保存，请支部自己留存；已经登记的不受影响。")
    if replies.is_a_verdict_given(last.shown):
        return Reply(f"刚才办的是：\n{last.shown}")
    if replies.has_taken_back(last.shown):
        return Reply(f"刚才{last.shown.splitlines()[0]}不用再跟谁说。")
    return Reply(_NOT_WRITTEN.get(last.before, "").format(last.shown.partition("\n")[0]))


_NOT_WRITTEN = {
    Before.SENT: "刚才那条已经办了：{}对方看没看到，我这里不知道。",
    Before.REFERS: "刚才那件事没有登记，也没有告诉别人。要我转告，说“转告吧”就行。",
    Before.LIST: "刚才只是给您查了一下，没有提醒他们，也没有发给别人。要提醒，说“催一下”就行。",
    Before.ANSWER: "刚才只是回答您，没有登记什么，也没有告诉别人。",
    Before.ALARM: "刚才那条是您自己定的提醒，只发给您，也只响这一次。",
}


def _unchanged(message: Message, work: Work) -> Reply:
    """What he wanted added is nothing that is kept, or was not understood: either way he sees what stands."""
    last = last_exchange(message, work)
    if last is None or last.before not in WROTE:
        return Reply("刚才没有登记什么。更早的可以说“我的记录”。")
    kept = _KEPT.get(last.entry.kind if last.entry is not None else "", "")
    return Reply(f"{_as_written(message, last, work)}\n这句话没有改动它。{kept}整条不要了，请说“撤销”。")


_KEPT = {
    "leave": "请假只记日期、活动和事由类别，要改请说“改到25号”“事由改成病假”。",
    "talk": "谈话只记对象和日期，不记内容、地点，要改请说“是15号谈的”。",
    "activity": "要改请直接说，如“王芳请假”“地点是三楼会议室”。",
    "study": "学习只记日期、时长和内容，要改请说“是两个小时”。",
}


def _as_written(message: Message, last: Exchange, work: Work) -> str:
    entry = last.entry
    if entry is not None and entry.leave is not None:
        return _of_a_leave(message, entry.leave, work)
    if entry is not None and entry.talk is not None:
        return _of_a_talk(message, entry.talk, work)
    if entry is not None and entry.kind == "activity" and entry.activity is not None and entry.activity.due:
        return _of_a_meeting(message, entry.activity)
    said_then, *_ = last.shown.splitlines()
    _, written, what = said_then.partition("已登记")
    return f"刚才{written}{what}" if what else f"刚才的记上了：{said_then}"


def _of_a_leave(message: Message, one: Leave, work: Work) -> str:
    person = message.roster.person(one.account) or message.sender
    now = next(
        (known for known in leave.of_person(work, person, one.start, one.end) if known.id == one.id), one
    )
    approver = permissions.leave_approver(message.roster, person, message.today)
    waits = now.state == "pending" and approver is not None
    state = f"已转{approver.name}同志，还没有批" if waits and approver else wording.LEAVE_STATES[now.state]
    whose = "您" if person == message.sender else wording.comrade(person)
    return f"刚才记的是{whose}的{wording.leave_and_why(now)}，{state}。事由只记类别，不记原话。"


def _of_a_talk(message: Message, talk: Talk, work: Work) -> str:
    partners = wording.listed(name for one in work.studies.told_with(talk) for name in one.partners)
    return f"刚才记的是{wording.day(talk.on)}的谈心谈话：您（{message.sender.name}）和{partners}。不分谁找谁，两边都算，对方不用再登记。"


def _of_a_meeting(message: Message, record: Activity) -> str:
    due = due_people(message.roster, record.event, record.branch, record.held_on, record.group)
    who = f"应到的是{wording.listed(one.name for one in due)}。" if record.due == len(due) <= FEW else ""
    return f"刚才的{wording.record(record)}{who}登记人是您，机关党委能看到，不用再确认。"


def _let_be(message: Message, work: Work) -> Reply:
    last = last_exchange(message, work)
    if (
        last is not None
        and last.before in WROTE
        and (
            message.says(Cue.NOT_TO_BE_KEPT)
            or message.particulars.names(*(one.name for one in message.roster.named_in(last.shown)))
        )
    ):
        return _unchanged(message, work)  # 于到不用了: a bare 好的 would pass for its undoing
    return Reply(
        "好的，没有告诉别人。"
        if last is not None and last.before in (Before.REFERS, Before.LIST)
        else "好的。"
    )


_ANSWERS: dict[Sequel, Callable[[Message, Work], Reply]] = {
    Sequel.STANDS: _stands,
    Sequel.CHANGE: _unchanged,
    Sequel.NO: _let_be,
    Sequel.THANKS: lambda _message, _work: Reply("好的。"),
}
