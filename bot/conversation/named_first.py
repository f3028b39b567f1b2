"""Those whom he has spoken of get what he has said of them, and what he wants of them [decision 266]."""

from functools import partial

from bot.conversation import waiting
from bot.conversation.handling import together
from bot.conversation.reminder_changed import is_a_reminder
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.language.context import how_it_went
from bot.language.context.chased import named_first
from bot.language.context.chased.named_first import ToThem
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

_TAKEN_FOR_IT = frozenset({Intent.NOTIFY, Intent.AMEND, Intent.MOVE_MEETING, Intent.PLAN_ITEM})


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    if not named_first.MAY_BE_THEM.search(typed):
        return None
    word = named_first.word_to_them(message.reader.marked(typed, message.sender, message.at))
    return partial(_instead, message, word, waiting.on_its_card(message, work), work) if word else None


def _instead(
    message: Message, word: ToThem, waited: tuple[Reading, ...], work: Work, usual: Tried
) -> Instead | None:
    """Unless what he has said of them is a deed, or one of our reminders says it."""
    is_new = how_it_went.is_a_card(usual.reply.text) and usual.waits != waited
    if usual.wrote or (is_new and any(_is_meant(one, word) for one in usual.waits)):
        return None
    meant = Reading(Intent.NOTIFY, {TO: PASSED_ON, "names": word.names, WORDS: word.words})
    return partial(together, message.about(PartSaid(message.text, Understanding((meant,)))), [meant], work)


def _is_meant(shown: Reading, word: ToThem) -> bool:
    if is_a_reminder(shown):
        return named_first.is_of_our_reminder(word.story, shown.slots["what"])
    if shown.intent is Intent.PLAN_ITEM:
        return named_first.answer_for_it(word.story)
    return shown.intent not in _TAKEN_FOR_IT
