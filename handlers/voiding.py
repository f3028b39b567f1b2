"""撤销12月2日的支委会: the secretary takes a meeting out of the count that was logged twice, or not held [decision 81]."""

from bot import wording
from bot.affairs import meetings, nudges
from bot.affairs.nudges import Nudge
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Proposal, Router
from bot.domain.activity import Activity, State
from bot.domain.refusal import RecordedSince
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()


@routes.on(Intent.REVOKE, title="撤销登记过的会", about="meeting", audience=Audience.BRANCH)
def void(message: Message, work: Work) -> Reply | Proposal:
    record = work.records.get(int(message.slots["record"]))
    if record is None or record.state is State.REVOKED or record.revision != message.slots["revision"]:
        raise RecordedSince
    with work.savepoint(keep=message.confirmed):
        meetings.void(work, message.house, message.sender, record, message.at)
    what, recorder = wording.what_and_when(record), message.roster.person(record.recorded_by)
    if not message.confirmed:
        remark = "撤销后这一次不再计次，大家这次的到会、请假和学时一起去掉。只是记错了一处的，请取消，直接说更正的内容。"
        return Proposal(
            f"撤销{what}",
            _facts(record, recorder.name if recorder else ""),
            message.slots,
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
