"""先撤回来，通知还没下来; 等等，批错了，撤回: right after a deed of his own, that one is meant [decision 203]."""

from datetime import timedelta

from bot.conversation.for_others import shown_first
from bot.conversation.own_record import last_own
from bot.conversation.router import Message
from bot.language.context.known_words.undoing import undoes_the_last
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.said import Said
from bot.store.work import Work

A_MOMENT = timedelta(minutes=5)


def of_what_he_just_did(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """Its card shows what would go, where he would only have been asked whether he wants anything undone."""
    is_a_guess = alone.asked is not None and [one.intent for one in alone.readings] == [Intent.REVOKE]
    if not is_a_guess or not undoes_the_last(said.words) or last_own(message, work, A_MOMENT) is None:
        return None
    return Understanding((shown_first(Reading(Intent.REVOKE)),))
