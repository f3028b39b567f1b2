"""What is asked next about the one meeting that the last answer told of is answered from its record."""

from datetime import timedelta

from bot import wording
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain.activity import COUNTED
from bot.language.context import replies
from bot.language.context.of_that_meeting import asks_a_detail, asks_for_the_one_before
from bot.language.exactly.gists import GIST
from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work

A_YEAR = timedelta(days=366)


def of_the_meeting_shown(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of his own branch, and logged; None where none was shown, or several."""
    earlier = asks_for_the_one_before(said.words)
    shown = shown_last(message, work) if earlier or asks_a_detail(said.words) else ""
    branch = message.sender.branch
    if (
        not shown
        or replies.is_a_card(shown)
        or any(one.name in shown for one in message.roster.branches if one.name != branch)
    ):
        return None
    logged = work.records.find(branch, message.today - A_YEAR, message.today, states=COUNTED)
    named = [one for one in logged if replies.names_session(shown, wording.what_and_when(one))]
    if len(named) != 1:
        return None
    (one,) = named
    if earlier:
        alike = (other for other in logged if (other.event, other.group) == (one.event, one.group))
        one = max(
            (other for other in alike if other.held_on < one.held_on),
            key=lambda other: other.held_on,
            default=one,
        )
    day = {"from": one.held_on.isoformat(), "to": one.held_on.isoformat()}
    slots = {"event": one.event.value, "group": one.group, "period": day, GIST: "held"}
    return Understanding((reading(Intent.QUERY_MISSING, what="held", **slots),))
