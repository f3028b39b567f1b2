"""昨天催的那几个交了没: how that stands of which he last had people reminded."""

from collections.abc import Sequence
from datetime import timedelta

from bot.conversation.router import Message
from bot.domain import permissions
from bot.language.context import replies, suggested
from bot.language.intents import Intent, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.marks import BRANCH, NUMBER
from bot.language.marking.said import Said, reading
from bot.store.work import Work

WITHIN, EXCHANGES = timedelta(days=7), 60
"""So far it is looked back."""
MOST_BRANCHES = 3


def of_those_urged(message: Message, said: Said, work: Work) -> Understanding | None:
    """None where no reminder of his went out lately, or he names whom or what he means."""
    if not said.says(Cue.THOSE_URGED) or said.first(BRANCH) or said.known() or said.event():
        return None
    answers = [
        one.text for one, _ in work.inbox.answers(str(message.address), message.at - WITHIN, EXCHANGES)
    ]
    cards = [
        card
        for at, text in enumerate(answers)
        if replies.has_reminded(text) and (card := _card_of(answers[at:]))
    ]
    so_many = [card for card in cards if any(f"通知{many}人" in card for many in said.values(NUMBER))]
    card = next(iter(so_many or cards), "")
    slots = suggested.reminds_of(card)
    if not slots:
        return None
    branch = ALL if permissions.may_rank(message.sender) else message.sender.branch
    if slots.get("duty") != "rectification":
        return Understanding((reading(Intent.QUERY_MISSING, branch=branch, **slots),))
    theirs = list(dict.fromkeys(one.branch for one in message.roster.named_in(card)))
    branches = theirs if 0 < len(theirs) <= MOST_BRANCHES else [branch]
    return Understanding(tuple(reading(Intent.QUERY_ITEMS, branch=one) for one in branches))


def _card_of(answers: Sequence[str]) -> str:
    """The newest that is the card of a reminder."""
    return next(filter(suggested.reminds_of, answers), "")
