"""Dues are kept for a whole branch, by that branch."""

from bot.chat import Reply
from bot.conversation.router import Message
from bot.domain import permissions
from bot.language.context.dues_stand import is_of_one_group, whose_they_are
from bot.language.intents import Intent
from bot.language.marking.branches import ALL
from bot.language.marking.deed_cues import DeedCue


def not_of_his_branch(message: Message) -> Reply | None:
    """Why nothing is recorded, where they are those of one group or of another branch."""
    if message.intent is not Intent.LOG_DUES or message.confirmed or not message.alone:
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    if (branch := whose_they_are(said)) not in (
        None,
        ALL,
        message.sender.branch,
    ):
        return Reply(f"没有登记：{branch}的党费由那个支部自己登记。")
    if not permissions.may_keep_books(message.sender, message.sender.branch, message.today):
        return None  # he is told who does
    if message.slots.get("present") == "all" and said.says(DeedCue.ONLY_HE_HAS_PAID):
        return Reply(
            f"知道了。个人的党费不逐笔登记；全支部收齐以后，说一声“{message.today.month}月党费收齐了”就行。"
        )
    if message.slots.get("present") == "all" and is_of_one_group(said):
        return Reply(
            f"知道了，还没有登记：党费按整个支部记。各小组都收齐以后，说一声“{message.today.month}月党费收齐了”。"
        )
    return None
