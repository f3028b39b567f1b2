"""An officer asks what his people still owe, whatever it is [decision 119]."""

from bot.conversation.router import Message
from bot.language.context.all_that_is_owed import asks_for_all_that_is_owed
from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work

EVERYTHING = "everything"


def of_each_member(message: Message, said: Said, _work: Work) -> Understanding | None:
    """Of his own branch; who oversees all asks so of the branches."""
    by = message.sender
    if not by.offices or by.roles or said.branch_name(default=False) or not asks_for_all_that_is_owed(said):
        return None
    return Understanding(
        (reading(Intent.QUERY_MISSING, what=EVERYTHING, names=[one.name for one in said.known()] or None),)
    )
