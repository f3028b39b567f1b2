"""撤销 alone is shown first where it would take more, or something else, than what was just done [decision 72]."""

from bot import wording
from bot.conversation.in_a_group import last_was_done_elsewhere
from bot.conversation.own_record import described, done_since
from bot.conversation.router import Message, Proposal
from bot.language.context import replies
from bot.store.entry import OwnRecord
from bot.store.work import Work


def to_be_shown(message: Message, entry: OwnRecord, work: Work) -> Proposal | None:
    """None where the entry is the last thing that he has done, and all of it."""
    meeting = entry.activity if entry.kind == "activity" else None
    if meeting is not None and work.own.was_logged_before(meeting):
        facts = (("现在", f"应到{meeting.due}人，实到{meeting.present}人"),)
        remark = "撤销的是整条记录，不只是刚才的改动。只想改回去的，请取消，再说正确的内容。"
        return Proposal(f"撤销{described(entry)}", facts, {}, remark, correctable=False)
    if done_since(message, work, entry.recorded_at):
        remark = "您最后办的那件事不能用“撤销”收回，这是在它之前的一条。不是要撤这条的，请取消。"
    elif _has_told_something_since(message, entry, work):
        remark = "您上一句话没有登记什么，这是在它之前的一条。不是要撤这条的，请取消。"
    elif last_was_done_elsewhere(message, work):
        remark = "这一条不是在那个群里登记的。不是要撤这条的，请取消。"
    else:
        return None
    facts = (("登记于", wording.day(entry.recorded_at.date())),)
    return Proposal(f"撤销{described(entry)}", facts, {}, remark, correctable=False)


def _has_told_something_since(message: Message, entry: OwnRecord, work: Work) -> bool:
    """党费交了 ‖ 撤销: he takes back words that were not recorded."""
    last = work.inbox.answers(str(message.address), entry.recorded_at, 1)
    return any(replies.has_recorded_nothing(one.text) and not one.done for one, _ in last)
