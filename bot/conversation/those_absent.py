"""Those who are absent from the meeting that has just been logged were there after all, or had leave."""

from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain.activity import Presence
from bot.language.context.replies import has_logged
from bot.language.context.those_absent import as_it_turns_out
from bot.language.intents import Intent, Understanding
from bot.language.marking import away
from bot.language.marking.said import Said, reading
from bot.store.work import Work


def not_absent_after_all(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """None where it is read as a correction already."""
    is_read = alone.asked is None and any(
        one.intent in (Intent.AMEND, Intent.LEAVE) for one in alone.readings
    )
    shown = shown_last(message, work) if message.sender.offices and not is_read else ""
    may_be = has_logged(shown) or shown.startswith("已更正")
    last = last_meeting(message, work, JUST) if may_be else None
    if last is None:
        return None
    marks = (one for one in work.records.attendance(last.id) if one.presence is Presence.ABSENT)
    found = as_it_turns_out(
        said, [person.name for one in marks if (person := message.roster.person(one.account))]
    )
    if found is None:
        return None
    names, presence = found
    why = {"reason": told.value} if (told := away.reason(said.words)) else {}
    change = (
        {"leave": [{"name": one, **why} for one in names]}
        if presence is Presence.ON_LEAVE
        else {"names": names}
    )
    return Understanding((reading(Intent.AMEND, record=last.id, **change),))
