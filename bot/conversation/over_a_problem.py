"""What is said over a problem that is open resembles other things, and its stage tells what it is [decision 79]."""

from bot.affairs import decisions
from bot.conversation.deciding import before_him
from bot.conversation.for_others import shown_first
from bot.conversation.problem_named import how_it_stands, open_ones
from bot.conversation.router import Message
from bot.domain.case import Case, Stage
from bot.language.context import over_a_problem
from bot.language.exactly.arrived import ARRIVED
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work

MOST = 4


def as_its_stage_tells(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    if len(alone.readings) != 1:
        return None
    (read,) = alone.readings
    found = _done_already(read, said)
    if not found and message.sender.roles:
        ways = (_its_proof, _who_verifies, _whether_signed_for)
        found = next(filter(None, (way(message, read, said, work) for way in ways)), [])
    return Understanding(tuple(found)) if found else None


def _done_already(read: Reading, said: Said) -> list[Reading]:
    """2号李强今天上午贴出去了 gives him no task."""
    is_a_plan = read.intent is Intent.PLAN_ITEM and "item" in read.slots
    note = over_a_problem.what_has_been_done(said) if is_a_plan else ""
    return [shown_first(reading(Intent.SUBMIT_ITEM, item=read.slots["item"], note=note))] if note else []


def _its_proof(message: Message, _read: Reading, said: Said, work: Work) -> list[Reading]:
    if not over_a_problem.asks_whether_there_is_proof(said.words):
        return []
    shown = before_him(message, work, decisions.of(work, message.sender, message.today))
    return [how_it_stands(one.case) for one in shown[:MOST]]


def _who_verifies(message: Message, _read: Reading, said: Said, work: Work) -> list[Reading]:
    is_asked = over_a_problem.asks_who_verifies_them(said.words) and said.branch_name(default=False) is None
    cases = _handed_in(message, work) if is_asked else []
    return [how_it_stands(one) for one in cases] if len(cases) <= MOST else []


def _whether_signed_for(message: Message, read: Reading, _said: Said, work: Work) -> list[Reading]:
    """张华那边收到了吧, of who has just issued problems to that branch."""
    person = message.roster.person(read.slots["account"]) if read.slots.get("what") == ARRIVED else None
    issued = person is not None and any(
        (one.item.branch, one.inspector, one.item.found_on)
        == (person.branch, message.sender.account, message.today)
        for one in open_ones(message, work)
    )
    return [reading(Intent.QUERY_ITEMS, branch=person.branch)] if person is not None and issued else []


def _handed_in(message: Message, work: Work) -> list[Case]:
    return [one for one in open_ones(message, work) if one.stage is Stage.SUBMITTED]
