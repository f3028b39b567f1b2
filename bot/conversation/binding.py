"""绑定支部 第三党支部, said in a group: a fixed command, not a way of speaking."""

from bot.affairs import bound_chats
from bot.chat import Reply
from bot.conversation.router import Message
from bot.language.text.commands import binding
from bot.store.work import Work


def answered(message: Message, work: Work) -> Reply | None:
    """None where something else was said."""
    command = binding(message.text)
    if command is None:
        return None
    if not message.address.chat:
        return Reply("请在支部的群里 @我 说这句话。")
    if not command.binds:
        was_bound = bound_chats.unbind(work, message.sender, message.address)
        return Reply("已解除绑定，以后的通知逐个私信。" if was_bound else "本群没有绑定过支部。")
    if message.address.platform in message.house.private_only:
        return Reply("没有绑定：本单位的通知由应用逐个私信，发不进这个群。在群里 @我 照常能办事。")
    named = command.branch or message.branch.name
    branch = message.roster.branch(named)
    if branch is None:
        return Reply(f"名册里没有“{named}”，请说支部的全称，如“绑定支部 {message.branch.name}”。")
    bound_chats.bind(work, message.sender, branch.name, message.address)
    return Reply(
        f"本群已绑定{branch.name}。以后全支部的学习和会议通知发在这里，不再逐个私信；涉及个人的内容仍然私信。"
        "不想要了请说“解除绑定”。"
    )
