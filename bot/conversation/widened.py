"""Who oversees all branches is not kept to the one that he has asked about last [decision 273]."""

from functools import partial

from bot.chat import Reply
from bot.conversation import last_question
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.conversation.spoken_of import shown_last
from bot.domain import permissions
from bot.language.context import how_it_went
from bot.language.context.widened import MAY_LEAVE_IT, are_of_other_books, left_for_all
from bot.language.intents import PartSaid
from bot.store.work import Work


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    shown = how_it_went.its_head(shown_last(message, work)) if permissions.may_rank(message.sender) else ""
    if not shown or not MAY_LEAVE_IT.search(typed):
        return None
    branch = next((one.name for one in message.roster.branches if shown.startswith(one.name)), "")
    said, answer = (
        message.reader.marked(one, message.sender, message.at) for one in (typed, shown.partition("“")[0])
    )
    sentence = left_for_all(said, answer)
    return partial(_instead, message, branch, sentence, work) if sentence else None


def _instead(message: Message, branch: str, sentence: str, work: Work, usual: Tried) -> Instead | None:
    """Where the usual answer is of that branch again, or is none; or is a file of what he had asked about before."""
    shown, is_a_file = usual.reply.text, usual.reply.document is not None
    if how_it_went.is_a_card(shown) or (usual.wrote and not is_a_file):
        return None
    is_stuck = bool(branch) and (shown.startswith(branch) or usual.is_poor or bool(usual.waits))
    is_another_file = is_a_file and are_of_other_books(shown.partition("\n")[0], sentence)
    return partial(_of_all, message, sentence, work) if is_stuck or is_another_file else None


def _of_all(message: Message, sentence: str, work: Work) -> Reply:
    meant = message.reader.closely(sentence, message.sender, message.at)
    last_question.remember(message.address, sentence, meant, message.at, work)
    return together(message.about(PartSaid(sentence, meant)), meant.readings, work)
