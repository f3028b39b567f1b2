"""撤销12月2日的支委会: the secretary takes a meeting out of the count that was logged twice, or not held [decision 81]."""

from datetime import date

from bot import wording
from bot.affairs import meetings, nudges
from bot.affairs.nudges import Nudge
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Proposal, Router
from bot.domain.activity import Activity, Event
from bot.domain.refusal import RecordedSince
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()


@routes.on(Intent.REVOKE, title="撤销登记过的会", about="meeting", audience=Audience.BRANCH)
def void(message: Message, work: Work) -> Reply | Proposal:
    slots, event, on = message.slots, Event(message.slots["event"]), date.fromisoformat(message.slots["date"])
    held = work.records.on_day(message.sender.branch, on, event)
    meant = [one for one in held if one.due is not None and slots.get("group") in (None, one.group)]
    if message.confirmed and [f"{one.id}.{one.revision}" for one in meant] != [slots.get("seen")]:
        raise RecordedSince
    if len(meant) != 1:
        why = "有几个小组的记录，请说是第几组的" if meant else "没有登记"
        return Reply(f"没有撤销：{wording.session(event, on)}{why}。")
    (record,) = meant
    slots = {**slots, "seen": f"{record.id}.{record.revision}"}
    with work.savepoint(keep=message.confirmed):
        meetings.void(work, message.house, message.sender, record, message.at)
    what, recorder = wording.what_and_when(record), message.roster.person(record.recorded_by)
    if not message.confirmed:
        remark = "撤销后这一次不再计次，大家这次的到会、请假和学时一起去掉，不能恢复。只是记错了一处的，请取消，直接说更正的内容。"
        return Proposal(
            f"撤销{what}",
            _facts(record, recorder.name if recorder else ""),
            slots,
            remark,
            correctable=False,
        )
    if recorder is not None and recorder != message.sender:
        told = Nudge(recorder, f"【登记撤销】{wording.comrade(message.sender)}撤销了您登记的{what}。")
        nudges.send(work, message.house, [told], f"void:{record.id}", message.at)
    return Reply(f"已撤销：{what}。撤错了的话，请重新登记。", done="已撤销")


def _facts(record: Activity, recorder: str) -> tuple[tuple[str, str], ...]:
    facts = (
        ("应到", f"{record.due}人，实到{record.present}人"),
        ("主题", record.topic),
        ("登记人", recorder),
    )
    return tuple((name, value) for name, value in facts if value)
