"""An inspector puts his faults right: on the card that waits, or when he has just issued them [decision 107].

What has been issued is never rewritten. It is withdrawn and issued anew, on one card.
"""

from collections.abc import Iterator, Sequence
from datetime import timedelta

from bot.affairs import problems
from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import own_matter, together
from bot.conversation.router import Message
from bot.conversation.same_branch import IN_PLACE_OF, as_told
from bot.conversation.settled import what_comes_of_it
from bot.domain.case import Action, Case, Stage
from bot.language.cards.fault_changes import Changed, changed, is_to_stay
from bot.language.context.pointing import may_be_problems
from bot.language.context.replies import problems_in
from bot.language.intents import Intent, Reading, Settled, Settles, Understanding
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.language.slots.fault_sheet import as_a_sheet
from bot.store.pendings import Pending
from bot.store.work import Work

JUST, A_DAY = timedelta(minutes=30), timedelta(hours=24)
_NOT_BEGUN = (Stage.ISSUED, Stage.ACKNOWLEDGED)
_NOTHING = Understanding((Reading(Intent.OTHER),))


def answered(
    message: Message, understanding: Understanding, pending: Pending | None, work: Work
) -> Reply | None:
    """None where he has told of no fault lately, or the words are of something else."""
    if not message.sender.roles or message.tap is not None or message.intent is Intent.REFUSE_SECRET:
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    if pending is not None and pending.shown:
        is_such = all(one["intent"] == Intent.ADD_FINDING for one in pending.readings)
        return _on_the_card(message, understanding, said, pending, work) if is_such else None
    cases = _issued(message, said, work)
    if not cases:
        return None
    numbers = {one.item.number: at for at, one in enumerate(cases)}
    now = changed(said, [as_told(one.item) for one in cases], numbers)
    steps = list(_steps(cases, now)) if now is not None and any(now.rows) else []
    if not steps:
        return _the_next(message, understanding, said, work)
    with work.savepoint():
        return together(message, steps, work)


def _on_the_card(
    message: Message, understanding: Understanding, said: Said, card: Pending, work: Work
) -> Reply | None:
    rows = waiting.waits(card).readings
    if is_to_stay(said):
        return Reply(waiting.stays_as_it_was(card))
    now = changed(said, rows)
    left = (*filter(None, now.rows), *now.more) if now is not None else ()
    if left:
        return what_comes_of_it(message, understanding, card, Settled(Settles.AMEND, left), work)
    found = as_a_sheet(said, _NOTHING, on_his_round=True)
    known = {one.slots.get(name) for one in rows for name in ("branch", "text")}
    is_new = all(
        one.slots.get(name, "") not in known for one in found.readings for name in ("branch", "text")
    )
    if found is _NOTHING or not is_new:
        return None
    with work.savepoint():
        return together(message, found.readings, work)


def _the_next(message: Message, understanding: Understanding, said: Said, work: Work) -> Reply | None:
    """五支部支委会没开, on his round, is no question."""
    is_read = (
        any(one.intent is Intent.ADD_FINDING for one in understanding.readings)
        and understanding.asked is None
    )
    found = understanding if is_read else as_a_sheet(said, understanding, on_his_round=True)
    if found is understanding:
        return None
    with work.savepoint():
        return own_matter(message, found, work)


def _issued(message: Message, said: Said, work: Work) -> list[Case]:
    """With his last yes, if that is what he is speaking of; else the one of today that he names by its number."""
    last = problems.last_step(work, message.sender, message.at - A_DAY)
    if last is None:
        return []
    step = last.steps[-1]
    answer = work.inbox.last_answer(str(message.address), step.at)
    is_his_last_word = answer is not None and last.item.number in problems_in(answer[0].text)
    is_his_last_word &= work.promises.last_to(message.address.private, step.at) is None
    is_in_mind = step.action is Action.ISSUE and message.at - step.at <= JUST
    if is_in_mind and (is_his_last_word or said.says(ProblemCue.THAT_FINDING)):
        cases = work.cases.said_with(step.message_id, Action.ISSUE)
    else:
        named = (work.cases.get(one) for one in may_be_problems(said.words)[:1] if said.words.startswith(one))
        cases = [one for one in named if one and one.issued_at and message.at - one.issued_at <= A_DAY]
    return [one for one in cases if one.stage in _NOT_BEGUN and one.inspector == message.sender.account]


def _steps(cases: Sequence[Case], now: Changed) -> Iterator[Reading]:
    for case, row in zip(cases, now.rows, strict=True):
        was, which = as_told(case.item).slots, {"number": case.item.number}
        differs = (
            {name for name in {*was, *row.slots} if was.get(name) != row.slots.get(name)} if row else set()
        )
        if row is None:
            yield reading(Intent.CANCEL_ITEM, item=which)
        elif differs == {"severity"}:
            yield reading(Intent.REGRADE_ITEM, item=which, severity=row.slots["severity"])
        elif differs:
            yield Reading(row.intent, {**row.slots, IN_PLACE_OF: case.item.number})
    yield from now.more
