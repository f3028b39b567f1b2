"""先记上吧，社区组织的: words that only tell the card's matter once more, with less of it, take nothing from it [decision 251]."""

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.change_by_change import facts_of
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.language.intents import Intent
from bot.language.marking.deed_cues import DeedCue
from bot.store.pendings import Pending
from bot.store.work import Work


def second_try(message: Message, card: Pending | None, work: Work) -> list[SecondTry]:
    if card is None or [one["intent"] for one in card.readings] != [Intent.LOG_ACTIVITY] or not card.shown:
        return []
    if message.tap or message.says(DeedCue.WANTS_LESS_OR_ANOTHER):
        return []
    (shown,) = waiting.waits(card).readings

    def is_needed(usual: Tried) -> bool:
        if [one.intent for one in usual.waits] != [shown.intent] or not waiting.has_replaced(
            card, usual.reply
        ):
            return False
        before, now = facts_of(shown.slots), facts_of(usual.waits[0].slots)
        if not message.reader.marked(message.text, message.sender, message.at).names_a_day():
            now["date"] = before.get("date")
        return len(now) < len(before) and all(before.get(name) == one for name, one in now.items())

    def once_more() -> Reply:
        work.pending.drop(card.address)
        return together(message, [shown], work)

    return [SecondTry(is_needed, once_more)]
