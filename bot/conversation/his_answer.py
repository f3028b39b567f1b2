"""张书记回话了没有: who has left a word for somebody asks what has come of it [decision 222]."""

from bot.affairs import notices_in_words
from bot.conversation.router import Message
from bot.conversation.which_problem import others_named
from bot.language.exactly.arrived import ANSWERED, ARRIVED, asks_for_an_answer
from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work


def whether_he_has_answered(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of the one that is named, else of the last; None where no word has gone to him."""
    told = notices_in_words.told_lately(work, message.sender) if asks_for_an_answer(said.words) else []
    named = {one.account for one in (*said.known(), *others_named(message))} if told else set()
    meant = [one for one in told if one in named or not named]
    if not meant:
        return None
    return Understanding((reading(Intent.QUERY_OWN, what=ARRIVED, account=meant[-1], **{ANSWERED: True}),))
