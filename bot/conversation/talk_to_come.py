"""张明约了今天下午, of those with whom a talk is still to be held: nothing is logged yet [decision 147]."""

from bot.conversation.by_themselves import leads_nowhere, noted
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.language.context.talk_to_come import is_of_talks, is_only_arranged
from bot.language.intents import Understanding
from bot.language.marking.said import Said
from bot.store.work import Work


def only_arranged(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    if not alone.readings or not leads_nowhere(alone) or not is_only_arranged(said):
        return None
    if not is_of_talks(shown_before_the_notice(message, work)):
        return None
    name = next((one.name for one in said.known()), "某某")
    return noted(f"好的，现在不登记。谈完说一声就行，如“我和{name}谈了话”。")
