"""志愿服务让李强去张罗: a task that is none of our records is passed on to him who is to do it [decision 126]."""

from bot.conversation import problem_named, waiting
from bot.conversation.errands import told
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.which_problem import likest
from bot.language.context import errands
from bot.language.intents import Intent
from bot.store.work import Work


def to_be_told(message: Message, work: Work) -> list[SecondTry]:
    """For when nothing else comes of the words."""
    may_give = message.sender.offices or (
        message.sender.roles
        and (message.slots.get("what") == "relay" or message.intent in (Intent.OTHER, Intent.EXPORT))
    )
    may_be = may_give and message.tap is None and message.intent is not Intent.REFUSE_SECRET
    task = (
        errands.task_given(message.reader.marked(message.text, message.sender, message.at))
        if may_be
        else None
    )
    if task is None or message.address.chat or ((card := waiting.current(message, work)) and card.shown):
        return []

    def is_needed(usual: Tried) -> bool:
        if Intent.PLAN_ITEM in ([one.intent for one in usual.waits] or [message.intent]):
            return not usual.wrote and _is_of_no_problem(message, work)
        return usual.is_poor or not (usual.wrote or usual.waits or usual.reply.document)

    return [SecondTry(is_needed, lambda: together(message, [told(task)], work))]


def _is_of_no_problem(message: Message, work: Work) -> bool:
    """The one that he has last spoken of was taken for it."""
    said = message.reader.marked(message.text, message.sender, message.at)
    return errands.has_its_own_subject(said) and not likest(
        said.words, problem_named.open_ones(message, work)
    )
