"""刘洋那个是38: a sum that is put right after an answer about dues is no head count of a meeting [decision 203]."""

from bot.conversation.by_themselves import noted
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.language.context import dues_shown
from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said
from bot.store.work import Work


def of_no_meeting(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    is_a_count = [(one.intent, set(one.slots)) for one in alone.readings] == [(Intent.AMEND, {"present"})]
    if not is_a_count or not said.known() or not dues_shown.keeps_no_sums(shown_last(message, work)):
        return None
    return noted("没有要改的：每个人的党费和金额，我这里都不记。")
