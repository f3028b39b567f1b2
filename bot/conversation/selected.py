"""One step for some of the problems before somebody: each is read as if it were named, and all are shown first [decision 64]."""

from bot.affairs import problems
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.conversation.which_problem import FRESH, Fits, ours
from bot.domain.case import Case, Stage
from bot.language.context.some_problems import Picked, selection
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.text.normalise import clean
from bot.store.work import Work

MOST = 8


def of_those_selected(message: Message, work: Work) -> tuple[PartSaid, ...]:
    """Nothing where the words are of no problems, or say more than one thing of them."""
    may_be = message.tap is None and (message.sender.offices or message.sender.roles)
    picked = selection(clean(message.text)) if may_be else None
    step = _read(message, picked, "1") if picked is not None else None
    if picked is None or step is None:
        return ()
    cases = _before_him(message, work, picked, _fits(message, step))
    numbers = picked.among([(one.item.number, one.item.problem) for one in cases])
    each = [_read(message, picked, number) for number in numbers[: MOST + 1]]
    if not each or len(each) > MOST or any(one is None or one.intent is not step.intent for one in each):
        return ()
    return tuple(
        PartSaid(picked.for_one(number), Understanding((shown_first(one),)))
        for number, one in zip(numbers, each, strict=True)
        if one is not None
    )


def _read(message: Message, picked: Picked, number: str) -> Reading | None:
    found = message.reader.closely(picked.for_one(number), message.sender, message.at)
    first, *others = found.readings
    is_a_step = first.intent in _STEPS and str(first.slots.get("item")) == number
    return first if is_a_step and not others and found.asked is None else None


_OF_OURS = frozenset({Intent.PLAN_ITEM, Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM})
_OF_HANDED_IN = frozenset({Intent.VERIFY_ITEM, Intent.RETURN_ITEM})
_OF_REQUESTS = frozenset({Intent.APPROVE, Intent.REFUSE})
_STEPS = _OF_OURS | _OF_HANDED_IN | _OF_REQUESTS | {Intent.ACKNOWLEDGE_ITEM, Intent.CANCEL_ITEM}


def _fits(message: Message, step: Reading) -> Fits:
    if step.intent is Intent.ACKNOWLEDGE_ITEM:
        return lambda case: case.stage is Stage.ISSUED and case.item.branch == message.sender.branch
    if step.intent in _OF_HANDED_IN:
        return lambda case: case.stage is Stage.SUBMITTED
    if step.intent in _OF_REQUESTS:
        objects = step.slots.get("what") == "objection"
        return lambda case: (case.objection if objects else case.request) is not None
    return ours(message) if step.intent in _OF_OURS else lambda case: case.open


def _before_him(message: Message, work: Work, picked: Picked, fits: Fits) -> list[Case]:
    """Of the branch that is named; else of the list that he has just seen, in its order; else of one branch alone."""
    branch = message.reader.marked(message.text, message.sender, message.at).branch_name(default=False)
    cases = [one for one in problems.visible(work, message.sender) if fits(one)]
    if branch is not None:
        return [one for one in cases if one.item.branch == branch]
    shown = work.cases.shown(str(message.address), message.at - FRESH) if picked.is_by_place else []
    listed = [one for number in shown for one in cases if one.item.number == number]
    return listed if len(listed) > 1 else cases if len({one.item.branch for one in cases}) == 1 else []
