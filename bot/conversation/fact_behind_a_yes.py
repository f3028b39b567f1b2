"""What would change the card, were it said alone, is not lost because a yes stands before it [decision 221]."""

from functools import partial

from bot.conversation import waiting
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.change_by_change import facts_of
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, tried
from bot.conversation.yes_by_name import as_shown
from bot.language.cards import behind_a_yes
from bot.language.context import how_it_went
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

_TAKE_ANY_WORDS = frozenset({WORDS, "note", "text", "topic"})


def second_try(
    message: Message, card: Pending | None, goes_on: AsTheNextMessage, work: Work
) -> list[SecondTry]:
    """Where the message does no more than its yes alone, or nothing at all."""
    if card is None or not card.shown or message.tap or message.at - card.asked_at > waiting.JUST:
        return []

    def on_trial(words: str, *, is_pieced: bool) -> Tried:
        with work.savepoint(keep=False):
            return tried(message, partial(goes_on, words, is_pieced=is_pieced), work)

    for yes, rest in behind_a_yes.cuts(clean(message.text)):
        said = message.reader.marked(rest, message.sender, message.at)
        if behind_a_yes.may_be_of_it(said) and _has_other_facts(
            on_trial(rest, is_pieced=True), card, rest, work
        ):
            agreed = on_trial(yes, is_pieced=False)
            if agreed.wrote:
                return [
                    SecondTry(partial(_has_lost_it, agreed, card), partial(goes_on, rest, is_pieced=True))
                ]
    return []


def _has_other_facts(now: Tried, card: Pending, words: str, work: Work) -> bool:
    """On the same card, and to be seen there: 对，17个人 changes nothing."""
    before, text = as_shown(card, work), now.reply.text
    if (
        before is None
        or now.wrote
        or not how_it_went.is_only_a_card(text)
        or waiting.has_replaced(card, now.reply)
    ):
        return False
    if {one.intent for one in now.waits} != {one.intent for one in before.readings}:
        return False
    if len(now.waits) != len(before.readings):
        return True
    changed = {
        name
        for old, new in zip(before.readings, now.waits, strict=True)
        for name in facts_of({**old.slots, **new.slots})
        if old.slots.get(name) != new.slots.get(name)
    }
    is_a_fact = changed - _TAKE_ANY_WORDS or ("topic" in changed and behind_a_yes.names_a_topic(words))
    return bool(is_a_fact) and any(line not in text for line in before.lines)


def _has_lost_it(agreed: Tried, card: Pending, usual: Tried) -> bool:
    shown = [facts_of(one.slots) for one in waiting.waits(card).readings]
    stands = not usual.wrote and [facts_of(one.slots) for one in usual.waits] == shown
    return stands or usual.reply.text == agreed.reply.text
