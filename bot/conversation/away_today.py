"""祁佳临时被叫去开庭了，算请假: said while a session is on, it is of that one, and corrects no earlier record [decision 147]."""

from bot.affairs.today import on_now
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.language.intents import Intent, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said, reading
from bot.store.work import Work


def on_leave_from_it(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    if len(alone.readings) != 1 or not message.sender.offices or said.asks or said.says(Cue.PUTS_RIGHT):
        return None
    (told,) = alone.readings
    if told.intent is not Intent.AMEND or set(told.slots) != {"leave"} or said.names_a_day() or said.event():
        return None
    sessions = on_now(work, message.house, message.sender, message.at)
    if len(sessions) != 1 or sessions[0].due is not None or not isinstance(told.slots["leave"], list):
        return None
    which = {"date": message.today, "event": sessions[0].event.value}
    return Understanding(
        tuple(shown_first(reading(Intent.LEAVE, **one, **which)) for one in told.slots["leave"])
    )
