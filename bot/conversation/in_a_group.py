"""What is said in a group is not of what was said or done in private, and the group reads nothing of that [decision 80]."""

from dataclasses import replace
from datetime import datetime, timedelta

from bot import wording
from bot.affairs.records import REVOCABLE
from bot.chat import Address, Reply
from bot.conversation.router import Message
from bot.language.cards.plain_yes import is_in_so_many_words
from bot.language.intents import Intent
from bot.store.pendings import Pending
from bot.store.work import Work

LAST_FEW, IN_ONE_TURN = 20, timedelta(seconds=30)
IN_VIEW = timedelta(minutes=15)


def reaches(message: Message, private: Pending, work: Work) -> bool:
    """Whether words in a group may be for what waits in private: it was just begun here, or they are 确认 or 取消."""
    is_outright = message.tap is not None or is_in_so_many_words(message.text)
    is_fresh = message.at - private.asked_at <= IN_VIEW
    return is_outright or (is_fresh and _was_answered_here(message, private.asked_at, work))


def last_was_done_elsewhere(message: Message, work: Work) -> bool:
    """撤回 and 改到下周五 may then be of a message of his in the group."""
    if not message.address.chat:
        return False
    account, since = message.sender.account, message.at - REVOCABLE
    entry, cases = work.own.last(account, since), work.cases.touched(account, since)
    done = [*([entry.recorded_at] if entry else []), *(one.steps[-1].at for one in cases[:1])]
    return bool(done) and not _was_answered_here(message, max(done), work)


def _was_answered_here(message: Message, moment: datetime, work: Work) -> bool:
    """By the answer that is nearest to it: the platform's clock and ours differ a little."""

    def nearest(chat: Address) -> timedelta:
        answers = work.inbox.answers(str(chat), moment - IN_ONE_TURN, LAST_FEW)
        return min([IN_ONE_TURN, *(abs(at - moment) for _, at in answers)])

    return nearest(message.address) < nearest(message.address.private)


def may_tell_of_his_records(message: Message, *, wrote: bool) -> bool:
    """Why nothing was taken back or put right is told by what stands; so is what went after a card."""
    if message.intent is Intent.REVOKE and message.confirmed:
        return True
    return not wrote and message.intent in (Intent.REVOKE, Intent.AMEND, Intent.LEAVE)


def for_him_alone(message: Message, reply: Reply) -> Reply:
    """In a private chat that changes nothing."""
    return (
        replace(reply, aside=reply.aside or wording.IN_PRIVATE) if reply and message.address.chat else reply
    )


def not_of_other_branches(message: Message, reply: Reply, work: Work) -> Reply:
    """A branch's own group reads nothing of another branch, whoever asks."""
    if not message.address.chat or reply.aside:
        return reply
    whose = work.bound_chats.whose(message.address)
    others = (one.name for one in message.roster.branches if whose not in (None, one.name))
    return for_him_alone(message, reply) if any(name in reply.text for name in others) else reply
