"""跟组长说一声吧: who has said that he will be late wants that passed on."""

from datetime import timedelta

from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.language.context import replies
from bot.language.exactly.narrowing import narrowed
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said
from bot.store.work import Work

OFFERED = timedelta(hours=2)


def passed_on(message: Message, said: Said, work: Work) -> Understanding | None:
    """跟组长说一声吧, after he has said that he will be late."""
    whom = [one.account for one in said.known() if one.branch == message.sender.branch and one.offices]
    to_him = message.says(Cue.TELL_HIM_THAT) and not said.known()
    if not to_him and not (whom and message.says(Cue.ONLY_TELL_HIM)):
        return None
    lately = [shown_last(message, work)]
    if message.says(Cue.TELL_HIM_THAT):  # the words that were offered hold good after others
        lately += [one.text for one, _ in work.inbox.answers(str(message.address), message.at - OFFERED, 8)]
    shown = next(filter(replies.is_of_lateness, lately), "")
    if not shown:
        return None
    late = Understanding((Reading(Intent.OTHER, {"kind": "late", "to": next(reversed(whom), "")}),))
    return narrowed(message.reader.whole(shown, message.sender, message.at), late)
