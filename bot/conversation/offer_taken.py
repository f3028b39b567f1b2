"""Who is offered a deed and goes on with its particulars has taken the offer [decision 215].

支委会得改个时间 — 您是想……？ — 下周三上午十点. All that comes of it is a card.
"""

from collections.abc import Iterator
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.in_a_few_words import has_acted
from bot.conversation.not_of_it import is_a_guess
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, tried
from bot.language.context import how_it_went, in_pieces
from bot.language.intents import WRITES, Intent
from bot.store.pendings import Pending
from bot.store.work import Work


def second_try(
    message: Message, offer: Pending | None, goes_on: AnswersAlone, work: Work
) -> Iterator[SecondTry]:
    if offer is None or not is_a_guess(offer) or message.at - offer.asked_at > waiting.JUST:
        return
    if not message.is_typed_in_private:
        return
    said = message.reader.whole(message.text, message.sender, message.at)
    if not in_pieces.gives_particulars(said):
        return
    likeliest = waiting.waits(offer).choices[0]
    if len(likeliest.readings) == 1 and (deed := likeliest.readings[0].intent) in WRITES - _NOT_SO_TAKEN:
        taken = partial(_with_them, likeliest.label, message, goes_on, work)
        yield SecondTry(_leads_nowhere, taken, partial(_is_its_card, deed))


_NOT_SO_TAKEN = frozenset(
    {Intent.AMEND, Intent.REVOKE, Intent.CHECK_IN, Intent.NOTIFY, Intent.PLAN_ITEM, Intent.PLAN_MEETING}
)
"""They need no particulars, or would make a card of any."""


def _leads_nowhere(usual: Tried) -> bool:
    return usual.is_poor or (
        bool(usual.waits) and not has_acted(usual) and how_it_went.asks_back(usual.reply.text)
    )


def _with_them(label: str, message: Message, goes_on: AnswersAlone, work: Work) -> Reply:
    taken = tried(message, partial(goes_on, label, is_pieced=True), work)
    return goes_on(message.text, is_pieced=True) if taken.waits and not taken.wrote else Reply("")


def _is_its_card(deed: Intent, found: Tried) -> bool:
    is_new = (
        not found.wrote and not found.is_poor and not how_it_went.takes_the_place_of_another(found.reply.text)
    )
    return is_new and has_acted(found) and [one.intent for one in found.waits] == [deed]
