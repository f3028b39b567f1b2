"""二十一支部也是, 汤婷也请假: what was done for one goes on with the next sentence [talk 29].

Nothing that is only inferred so is written without a yes.
"""

from datetime import datetime, timedelta

from bot.conversation import last_question
from bot.conversation.completing import INSTEAD
from bot.conversation.leave_again import REPLACES
from bot.conversation.router import Message
from bot.conversation.same_branch import IN_PLACE_OF
from bot.language.choice.offering import shall_i
from bot.language.context.repeating import likewise, problems_likewise
from bot.language.intents import SAID, SHOWN_FIRST, WRITES, Asked, Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.cues import Cue
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said
from bot.store.pendings import Beside, Pending
from bot.store.work import Work

FRESH = timedelta(minutes=10)
_WHOM = {
    Intent.LEAVE: "name", Intent.MAKE_UP: "name", Intent.APPROVE: "name", Intent.LOG_TALK: "names",
    Intent.OPEN_INSPECTION: "branch", Intent.ADD_FINDING: "branch", Intent.GRADE: "branch",
}  # fmt: skip
"""The deeds that are done for one after the other, and the slot that says for whom."""
_OF_A_PROBLEM = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.EXTEND_ITEM})
_ITS_TERMS = ("what", "until", "days", "workdays")
"""What is said of the next problem too; the reason is not."""
_OF_THE_FIRST = frozenset({SAID, "branches", INSTEAD, REPLACES, IN_PLACE_OF, SHOWN_FIRST})


def remember(message: Message, work: Work) -> None:
    """A deed for somebody, or in a problem, that has been answered."""
    is_a_step = message.intent in WRITES and "item" in message.slots
    if is_a_step or _WHOM.get(message.intent) in message.slots:
        deed = {"intent": message.intent.value, "slots": dict(message.slots)}
        place = _place(message, of_a_problem=is_a_step)
        work.pending.put(Pending(place, "", "", [deed], "", message.at, message.at + FRESH))


def for_the_next(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """None where the message stands for itself."""
    if numbers := problems_likewise(said):
        return _for_those_problems(message, numbers, work)
    told = understanding.readings[0]
    lacks_its_day = (
        told.intent is Intent.LEAVE and "name" in told.slots and not {"date", "from"} & set(told.slots)
    )
    also = lacks_its_day and said.says(Cue.ALSO)
    last = last_deed(message, work) if also or likewise(said) else None
    if last is None:
        return None
    if also:
        when = {name: last.slots[name] for name in ("date", "from", "to", "event") if name in last.slots}
        as_before = Reading(told.intent, {**when, **told.slots, SHOWN_FIRST: True})
        return Understanding((as_before,)) if last.intent is Intent.LEAVE else None
    readings = _of_each(last, said)
    if not readings:
        return None
    return Understanding(readings, Asked(shall_i(readings[0])) if last.intent is Intent.APPROVE else None)


def _for_those_problems(message: Message, numbers: list[int], work: Work) -> Understanding | None:
    """Of his last step, if it is one that needs no words of its own."""
    last = last_deed(message, work, of_a_problem=True)
    if last is None or last.intent not in _OF_A_PROBLEM:
        return None
    terms = {name: last.slots[name] for name in _ITS_TERMS if name in last.slots}
    return Understanding(
        tuple(Reading(last.intent, {**terms, "item": one, SHOWN_FIRST: True}) for one in numbers)
    )


def _of_each(last: Reading, said: Said) -> tuple[Reading, ...]:
    slot, names = _WHOM[last.intent], [one.name for one in said.known()]
    branches = [one for one in said.values(BRANCH) if one not in (ALL, OWN)]
    each: list[object] = (
        [*branches] if slot == "branch" else [*names] if slot == "name" else [names] * bool(names)
    )
    slots = {name: value for name, value in last.slots.items() if name not in _OF_THE_FIRST}
    if last.intent is Intent.LEAVE:  # why one is away says nothing of the other
        slots = {name: value for name, value in slots.items() if name != "reason"}
    if last.intent is Intent.APPROVE and len(each) > 1:  # one question would name the first alone
        return ()
    return tuple(Reading(last.intent, {**slots, slot: one, SHOWN_FIRST: True}) for one in each)


def last_deed(message: Message, work: Work, *, of_a_problem: bool = False) -> Reading | None:
    """Unless he has asked something since: then the words go on with that."""
    kept = work.pending.get(_place(message, of_a_problem=of_a_problem))
    if (
        kept is None
        or kept.expires_at <= message.at
        or last_question.asked_since(message, kept.asked_at, work)
    ):
        return None
    return Reading(Intent(kept.readings[0]["intent"]), kept.readings[0]["slots"])


def done_at(message: Message, at: datetime, work: Work) -> Reading | None:
    """The deed for somebody, or in a problem, that was answered at that moment."""
    kept = (work.pending.get(_place(message, of_a_problem=one)) for one in (True, False))
    then = next((one.readings[0] for one in kept if one is not None and one.asked_at == at), None)
    return Reading(Intent(then["intent"]), then["slots"]) if then else None


def _place(message: Message, *, of_a_problem: bool) -> str:
    return Beside.LAST_DEED.of(message.address.private, int(of_a_problem))
