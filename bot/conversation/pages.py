"""登录网页: a fixed command that is answered with a link for its speaker alone."""

from bot.affairs import tickets
from bot.chat import Reply
from bot.conversation.router import Message
from bot.language.phrase import phrase
from bot.store.work import Work

_ASKED = phrase(r"(?:我要)?(?:登录(?:网页|电脑版)?|网页登录|打开网页)[ 。]*")


def asked(text: str) -> bool:
    return _ASKED.fullmatch(text.strip()) is not None


def answered(message: Message, work: Work) -> Reply | None:
    """None where something else was said."""
    if not asked(message.text):
        return None
    link = message.house.address + tickets.issue(work, message.sender, message.house.chance)
    return Reply(f"请在10分钟内打开，只能用一次，不要转发：\n{link}", aside="登录网页的链接已私信您。")
