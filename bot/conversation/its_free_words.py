"""把青年换成法院, “简单”去掉: a topic, a fault or a reason on a card is edited as the words of a notice are [decision 233]."""

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.change_by_change import facts_of
from bot.conversation.handling import together
from bot.conversation.redrafting import is_a_matter
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.language.cards.drafting.fields import Edited, edited, free_words, has_taken_an_order
from bot.language.intents import Intent, Reading
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work


def second_try(message: Message, card: Pending | None, work: Work) -> list[SecondTry]:
    """All that comes of it is the card once more, also where the words were taken for a yes or a no."""
    if card is None or not card.shown or len(card.readings) != 1 or card.expires_at <= message.at:
        return []
    if message.tap or message.quoted or message.intent is Intent.REFUSE_SECRET:
        return []
    (shown,) = waiting.waits(card).readings
    edit = edited(
        shown, clean(message.text), lambda words: message.reader.marked(words, message.sender, message.at)
    )
    if edit is None or (not edit.is_to_the_letter and any(is_a_matter(message, one) for one in edit.remarks)):
        return []

    def anew() -> Reply:
        work.pending.drop(card.address)
        return together(message, [edit.card], work)

    return [SecondTry(lambda usual: _gives_way(usual, shown, edit), anew)]


def _gives_way(usual: Tried, shown: Reading, edit: Edited) -> bool:
    """To an edit to the letter, unless more than those words is changed; to any, where it has made an order the new words."""
    if len(usual.waits) > 1:  # 再加一条：… is a further one beside it
        return False
    if [one.intent for one in usual.waits] != [shown.intent]:
        return edit.is_to_the_letter
    before, now = facts_of(shown.slots), facts_of(usual.waits[0].slots)
    changed = {name for name in {*before, *now} if (before.get(name) or None) != (now.get(name) or None)}
    old, usually, anew = (
        free_words(one, edit.slot).replace("，", "") for one in (before, now, edit.card.slots)
    )
    is_only_of_them = edit.is_to_the_letter and changed <= {edit.slot, "more_topics"}
    return usually != anew and (is_only_of_them or has_taken_an_order(old, usually))
