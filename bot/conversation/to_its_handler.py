"""One matter goes to its handler: at once, or on trial where it is to be shown first."""

from collections.abc import Sequence
from dataclasses import replace

from bot.chat import Reply
from bot.conversation import (
    in_a_group,
    last_look,
    last_question,
    last_step,
    meanwhile,
    own_leave,
    rated_year,
    repeating,
    whom,
)
from bot.conversation.as_it_is_meant import on_its_own_day
from bot.conversation.beside_the_subject import by_its_subject, by_what_it_tells
from bot.conversation.completing import INSTEAD
from bot.conversation.never_the_speakers import for_whom_it_is_told, whose_card
from bot.conversation.not_yet_ruled import left_waiting
from bot.conversation.router import Message, Proposal, Question, Route
from bot.conversation.what_is_put_right import of_no_meeting
from bot.conversation.whose_dues import not_of_his_branch
from bot.domain.refusal import HasLeft, NothingPending, NotOpenHere, Refusal
from bot.language.cards import needed
from bot.language.choice.labels import named
from bot.language.context.another_number import is_no_reason
from bot.language.context.replies import what_was_done
from bot.language.context.wavering import Wavers
from bot.language.intents import (
    SHOWN_FIRST,
    WRITES,
    Intent,
    Reading,
)
from bot.store.work import Work


def each_answered(
    matters: Sequence[Message], work: Work
) -> list[tuple[Message, Reply | Proposal | Question]]:
    return [(one, handled(one, work) if len(matters) == 1 else _among_others(one, work)) for one in matters]


def straight_to_it(check_in: Message, work: Work) -> Reply | None:
    """Of bare words in a private chat. None where he may mean what he has just asked about, or has to be asked."""
    if last_question.kept(check_in, work) is not None:
        return None
    answer = route_of(check_in, check_in.reading).handler(check_in, work)
    return answer if isinstance(answer, Reply) else None


def handled(message: Message, work: Work) -> Reply | Proposal | Question:
    if message.intent is Intent.RETURN_ITEM and is_no_reason(str(message.slots.get("note", ""))):
        message = replace(message, slots={name: one for name, one in message.slots.items() if name != "note"})
    told = for_whom_it_is_told(message, work)
    if isinstance(told, Reply):
        return told
    message = by_what_it_tells(by_its_subject(told, work), work)
    reading = message.reading
    route, missing = route_of(message, reading), needed.lacking(reading)
    days = route.knows(message, work) if missing and route.knows and "date" not in message.slots else ()
    if len(days) == 1:  # of the one meeting of that kind that is planned
        message = replace(message, slots={**message.slots, "date": days[0].isoformat()})
        missing = needed.lacking(message.reading)
    if message.intent is Intent.LEAVE and route.knows and not (message.alone or message.confirmed):
        message = on_its_own_day(message, route.knows(message, work))
    if missing is not None and not last_look.is_put_off(message, (reading,)):
        return Question(missing)
    if (
        refused := rated_year.of_another(message, work)
        or not_of_his_branch(message)
        or of_no_meeting(message, work)
    ) is not None:
        return refused
    if waits := left_waiting(message):
        return Reply(waits)
    doubt = last_look.doubt(message)
    if doubt in last_look.LEFT_AS_IT_IS:
        return Reply(last_look.LEFT_AS_IT_IS[doubt])
    if (
        doubt is Wavers.UNSURE
        or own_leave.may_plead_for_it(message, work)
        or own_leave.may_be_of_somebody_else(message, work)
        or meanwhile.is_of_an_older_card(message, work)
        or (message.is_pieced and message.intent in WRITES)
        or (INSTEAD in message.slots and in_a_group.last_was_done_elsewhere(message, work))
    ):
        message = replace(message, slots={**message.slots, SHOWN_FIRST: True})
    is_shown = SHOWN_FIRST in message.slots and not message.confirmed
    noted = work.audit.noted
    if last_step.INSTEAD_OF in message.slots:
        answer = last_step.in_its_place(message, work, route.handler)
    else:
        answer = _on_trial(route, message, work) if is_shown else route.handler(message, work)
    if isinstance(answer, Reply):
        repeating.remember(message, work)
    if isinstance(answer, Reply) and in_a_group.may_tell_of_his_records(
        message, wrote=work.audit.noted > noted
    ):
        return in_a_group.for_him_alone(message, answer)
    if route.in_group and isinstance(answer, Reply) and answer and not answer.aside:
        return replace(answer, aside=route.in_group)
    return answer


def _on_trial(route: Route, message: Message, work: Work) -> Reply | Proposal | Question:
    """What its handler would write at once is undone, and shown."""
    before = work.audit.noted
    with work.savepoint(keep=False):
        answer, wrote = route.handler(message, work), work.audit.noted > before
    if not wrote or not isinstance(answer, Reply):
        return answer
    done = what_was_done(answer.text)
    begins_with_its_day = "，内容：" in done or "自学" in done
    facts = (("更正为" if INSTEAD in message.slots else "时间" if begins_with_its_day else "内容", done),)
    takes_back = "撤回请假" if "请假" in done else "撤销登记"
    title = takes_back if message.intent is Intent.REVOKE else named(message.reading)
    return Proposal(title, facts, message.slots, whose_card(message), correctable=False)


def _among_others(message: Message, work: Work) -> Reply | Proposal | Question:
    """One of several matters: what is refused does not keep the others from being dealt with."""
    try:
        with work.savepoint():
            return handled(message, work)
    except Refusal as refused:
        return whom.refusal(message, refused)


def route_of(message: Message, reading: Reading) -> Route:
    route = message.routes.get(reading)
    if route is None:
        raise (
            NothingPending
            if reading.intent in (Intent.CONFIRM, Intent.CANCEL)
            else NotOpenHere(reading.intent)
        )
    if message.sender.has_left(message.today) and reading.intent not in _LEFT_TO_WHO_HAS_LEFT:
        raise HasLeft
    return route


_LEFT_TO_WHO_HAS_LEFT = frozenset(
    {Intent.QUERY_OWN, Intent.QUERY_RULE, Intent.HELP, Intent.MUTE, Intent.REFUSE_SECRET, Intent.OTHER}
)
