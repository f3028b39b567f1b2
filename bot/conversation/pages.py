"""登录网页: a fixed command that is answered with a link for its speaker alone."""

from bot.affairs import tickets
from bot.chat import Reply
from bot.conversation.router import Message
from bot.language.marking.cues import Cue
from bot.store.work import Work


def answered(message: Message, work: Work) -> Reply | None:
    """None where something else was said."""
    if not message.says(Cue.LOG_IN):
        return None
    link = message.house.address + tickets.issue(work, message.sender, message.house.chance)
    return Reply(f"请在10分钟内打开，只能用一次，不要转发：\n{link}", aside="登录网页的链接已私信您。")
