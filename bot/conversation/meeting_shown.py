"""What is asked next about the one meeting that the last answer told of is answered from its record, or its neighbour's."""

from collections.abc import Sequence
from datetime import timedelta

from bot import wording
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain.activity import COUNTED, Activity
from bot.language.context import of_that_meeting, replies
from bot.language.exactly.gists import GIST
from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work

A_YEAR = timedelta(days=366)


def of_the_meeting_shown(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of his own branch, and logged; None where none was shown, or several."""
    step = of_that_meeting.asks_for_the_one_after(said.words) - of_that_meeting.asks_for_the_one_before(
        said.words
    )
    by_its_day = bool(message.sender.offices) and of_that_meeting.may_name_another_day(said)
    shown = (
        shown_last(message, work) if step or by_its_day or of_that_meeting.asks_a_detail(said.words) else ""
    )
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
    alike = [one for one in logged if (one.event, one.group) == (named[0].event, named[0].group)]
    one = _neighbour(alike, named[0], step)
    if step > 0 and one == named[0]:
        return None  # the next one is still to come
    if by_its_day:
        on = of_that_meeting.asks_of_another_day(said, one.held_on)
        others = [each for each in alike if each.held_on == on and each != one]
        if not others or not replies.looks_up_a_record(shown):
            return None
        one = others[0]
    day = {"from": one.held_on.isoformat(), "to": one.held_on.isoformat()}
    slots = {"event": one.event.value, "group": one.group, "period": day, GIST: "held"}
    return Understanding((reading(Intent.QUERY_MISSING, what="held", **slots),))


def _neighbour(alike: Sequence[Activity], one: Activity, step: int) -> Activity:
    """Itself, where there is none on that side."""
    in_order = sorted(alike, key=lambda each: each.held_on)
    return in_order[min(max(in_order.index(one) + step, 0), len(in_order) - 1)]
