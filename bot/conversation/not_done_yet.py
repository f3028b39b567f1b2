"""还没去，是这个周日: the card of a report is dropped, where it would go on waiting [decision 222]."""

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.intended import AFTERWARDS
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry
from bot.language.cards.no_no import has_not_done_it_yet
from bot.language.context.intentions import Intended
from bot.language.intents import Intent
from bot.store.pendings import Pending
from bot.store.work import Work

_REPORTS = {
    Intent.MAKE_UP: Intended.MAKE_UP,
    Intent.LOG_ACTIVITY: Intended.SERVICE,
    Intent.LOG_TALK: Intended.TALK,
    Intent.LOG_STUDY: Intended.STUDY,
}


def second_try(message: Message, card: Pending | None, work: Work) -> list[SecondTry]:
    readings = waiting.waits(card).readings if card is not None and card.shown and not message.tap else ()
    what = _REPORTS.get(readings[0].intent) if len(readings) == 1 else None
    if card is None or what is None:
        return []
    said = message.reader.marked(message.text, message.sender, message.at)
    if not has_not_done_it_yet(said) or said.known():
        return []

    def dropped() -> Reply:
        work.pending.drop(card.address)
        return Reply(f"{waiting.dropped(card)}{AFTERWARDS[what]}", done="已取消")

    return [SecondTry(lambda usual: bool(usual.waits) and usual.is_poor, dropped, lambda _second: True)]
