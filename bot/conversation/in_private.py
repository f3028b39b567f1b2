"""What is said to somebody alone: what a group must not read, and what he is told first."""

from dataclasses import replace

from bot.chat import Address, Reply
from bot.conversation.router import Message
from bot.store.work import Work

NOTICE_VERSION = "1"


def inviting(reply: Reply, message: Message, work: Work) -> Reply:
    """Where we may not begin, whoever has not written yet is asked to."""
    return (
        replace(reply, text=f"{reply.text}\n{_write_first()}") if _must_write_first(message, work) else reply
    )


def _must_write_first(message: Message, work: Work) -> bool:
    """Whether nothing may be said to this person alone yet."""
    known_only = message.address.platform in message.house.known_only
    return known_only and not work.chats.is_open(message.address.private)


def discreetly(message: Message, reply: Reply, work: Work) -> Reply:
    """In a group conversation names and personal records go to the asker alone, and the group sees that they do."""
    if not message.address.chat or not reply.aside:
        return reply
    work.promises.add(f"private:{message.id}", message.address.private, replace(reply, aside=""), urgent=True)
    return Reply(f"{reply.aside}{_write_alone()}" if _must_write_first(message, work) else reply.aside)


def privacy_notice(address: Address) -> tuple[str, Reply]:
    """The notice about data of 个人信息保护法 art. 17 and 35, and the key under which it is said once."""
    return f"notice:{NOTICE_VERSION}:{address.platform}:{address.user}", Reply(_notice())


def _write_first() -> str:
    return "请先回复一句话，比如“收到”，以后的通知才能发给您。"


def _write_alone() -> str:
    return "您还没有单独给我发过消息：请先发一句，才收得到。"


def _notice() -> str:
    return (
        "本助手由机关党委使用，登记组织生活和学习情况，只保存姓名、支部、出勤等必要信息。"
        "您可随时查看、更正：回复“我的记录”“你们存了我什么”。请勿发送涉密和内部文件。回复“已知晓”即可，不回复不影响使用。"
    )
