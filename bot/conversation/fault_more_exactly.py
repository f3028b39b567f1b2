"""不是季度检查，是抽查; 具体是缺少签名: how a problem was found, or more of what it is, told to its card [decision 224]."""

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry
from bot.language.cards.called_wrong import of_a_finding
from bot.language.intents import Intent, Reading
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work


def second_try(message: Message, card: Pending | None, work: Work) -> list[SecondTry]:
    shown = waiting.waits(card).readings if card is not None and card.shown else ()
    is_of_findings = {one.intent for one in shown} == {Intent.ADD_FINDING}
    told = of_a_finding(clean(message.text), shown) if is_of_findings else {}
    if card is None or not told:
        return []

    def once_more() -> Reply:
        work.pending.drop(card.address)
        return together(message, [Reading(one.intent, {**one.slots, **told}) for one in shown], work)

    return [SecondTry(lambda _usual: True, once_more)]
