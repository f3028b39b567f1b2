"""Of the branches whose overdue problems have just been listed, those are reminded that he picks [decision 278]."""

from functools import partial

from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.conversation.spoken_of import shown_last
from bot.domain import permissions
from bot.language.context import how_it_went, one_of_those_listed, replies
from bot.language.intents import Intent, PartSaid, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.said import reading
from bot.language.slots.nudging import ONLY, WORDS
from bot.store.work import Work

A_FEW = range(2, 6)


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    if not permissions.may_rank(message.sender) or not one_of_those_listed.MAY_URGE.search(typed):
        return None
    shown = shown_last(message, work)
    listed = replies.branches_listed(shown, [one.name for one in message.roster.branches])
    if len(listed) not in A_FEW or not how_it_went.lists_only_overdue_ones(shown):
        return None
    secretaries = [
        his.name if (his := message.roster.secretary(one, message.today)) else "" for one in listed
    ]
    those = one_of_those_listed.picked(
        message.reader.marked(typed, message.sender, message.at), listed, secretaries
    )
    names = [his for its, his in zip(listed, secretaries, strict=True) if its in those]
    return partial(_instead, message, those, names, work) if those else None


def _instead(
    message: Message, those: list[str], names: list[str], work: Work, usual: Tried
) -> Instead | None:
    """Unless the usual card is for the same people, or has words of his."""
    card = usual.waits if how_it_went.is_a_card(usual.reply.text) else ()
    reminded = [name for one in card for name in one.slots.get("names", ())]
    if usual.wrote or sorted(reminded) == sorted(names) or any(WORDS in one.slots for one in card):
        return None
    meant = reading(Intent.NOTIFY, what="item", branch=ALL, overdue=True, **{ONLY: those})
    return partial(together, message.about(PartSaid("催一下", Understanding((meant,)))), [meant], work)
