"""Several of the problems before somebody in one message: each is read as if it were named alone, and shown first [decision 64]."""

from collections.abc import Mapping, Sequence

from bot.affairs import decisions, problems
from bot.affairs.decisions import Matter
from bot.conversation.by_themselves import NOTED
from bot.conversation.for_others import shown_first
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.conversation.which_problem import FRESH, Fits, ours
from bot.domain.case import Case, Stage
from bot.domain.people import Role
from bot.language.context import stretches
from bot.language.context.over_a_problem import what_has_been_done
from bot.language.context.pointing import goes_on_to_another_line
from bot.language.context.problem_by_problem import OfProblems, may_name_several, problem_by_problem
from bot.language.context.some_problems import Picked, all_done_and_how, selection
from bot.language.context.standing_apart import only_whether
from bot.language.context.verdicts import Verdict
from bot.language.context.with_a_step import its_own_words
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking import mood
from bot.language.marking.said import Said, reading
from bot.language.text.normalise import clean
from bot.store.work import Work

MOST = 8


def of_those_selected(message: Message, work: Work) -> tuple[PartSaid, ...]:
    """Nothing where the words are of no problems, or say more than one thing of them."""
    may_be = is_his_own(message) and (message.sender.offices or message.sender.roles)
    picked = selection(clean(message.text)) if may_be else None
    if may_be and picked is None and (all_done := all_done_and_how(clean(message.text))):
        return _all_handed_in(message, work, *all_done)
    step = _read(message, picked, "1") if picked is not None else None
    if picked is None or step is None or goes_on_to_another_line(str(step.slots.get("note", ""))):
        return ()
    cases = _before_him(message, work, picked, may_be_taken(message, step))
    cases = [one for one in cases if not (picked.is_of_the_rest and one.responsible)]
    numbers = picked.among([(one.item.number, one.item.problem) for one in cases])
    each = [_read(message, picked, number) for number in numbers[: MOST + 1]]
    if not each or len(each) > MOST or any(one is None or one.intent is not step.intent for one in each):
        return ()
    return tuple(
        PartSaid(picked.for_one(number), Understanding((shown_first(one),)))
        for number, one in zip(numbers, each, strict=True)
        if one is not None
    )


def _all_handed_in(message: Message, work: Work, many: int, how: str) -> tuple[PartSaid, ...]:
    """Where so many are open; what he tells of them goes with each."""
    cases = list(filter(ours(message), work.cases.of_branch(message.sender.branch)))
    each = (
        reading(Intent.SUBMIT_ITEM, item={"number": one.item.number, "guessed": True}, note=how or None)
        for one in cases
    )
    fits = many == len(cases) <= MOST and not mood.asks(message.text)
    return tuple(PartSaid(message.text, Understanding((shown_first(one),))) for one in each) if fits else ()


def _read(message: Message, picked: Picked, number: str) -> Reading | None:
    found = message.reader.closely(picked.for_one(number), message.sender, message.at)
    first, *others = found.readings
    is_a_step = first.intent in _STEPS and str(first.slots.get("item")) == number
    return first if is_a_step and not others and found.asked is None else None


_OF_OURS = frozenset({Intent.PLAN_ITEM, Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM})
_OF_HANDED_IN = frozenset({Intent.VERIFY_ITEM, Intent.RETURN_ITEM})
_WITH_WORDS = frozenset({Intent.RETURN_ITEM, Intent.SUBMIT_ITEM})
_OF_REQUESTS = frozenset({Intent.APPROVE, Intent.REFUSE})
_STEPS = _OF_OURS | _OF_HANDED_IN | _OF_REQUESTS | {Intent.ACKNOWLEDGE_ITEM, Intent.CANCEL_ITEM}


def may_be_taken(message: Message, step: Reading) -> Fits:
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


def _has_been_put_right(alone: Understanding) -> bool:
    """4号、5号通过，5号说错了，是6号: problem by problem, the slip would stand."""
    is_whole = alone.asked is None and all("item" in one.slots for one in alone.readings)
    return alone.turned and is_whole and len({one.intent for one in alone.readings}) == 1


def of_each_problem(message: Message, alone: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """Of who answers for his branch's problems."""
    may_be = is_his_own(message) and message.sender.offices and not message.sender.roles
    if not may_be or not may_name_several(message.text) or _has_been_put_right(alone):
        return ()
    open_ones = {
        one.item.number for one in filter(ours(message), work.cases.of_branch(message.sender.branch))
    }
    told = problem_by_problem(clean(message.text), open_ones)
    steps = {number: _step(message, one, number) for one in told for number in one.numbers}
    return _as_parts(message, alone, told, steps)


def of_each_handed_in(message: Message, alone: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """The same of who verifies: 1号通过2号不通过."""
    if _has_been_put_right(alone):
        return ()
    if not is_his_own(message) or not message.sender.roles or not may_name_several(message.text):
        return ()
    words, waiting = clean(message.text), _to_verify(message, work)
    branches = {one.item.branch for one in waiting}
    handed_in = {one.item.number for one in waiting}
    not_yet = {
        one.item.number for one in work.cases.open() if one.being_worked_on and one.item.branch in branches
    }
    # he may rule on one that is not handed in yet, and is told so; without a verdict its number is a day
    for numbers in (handed_in | not_yet, handed_in):
        told = problem_by_problem(words, numbers)
        steps = {number: _verdict(message, one, number) for one in told for number in one.numbers}
        if handed_in.intersection(steps) and all(steps[one] for one in not_yet.intersection(steps)):
            return _as_parts(message, alone, told, steps)
    return ()


def _to_verify(message: Message, work: Work) -> list[Case]:
    if Role.FULL_TIME_DEPUTY in message.sender.roles:  # he is not asked to verify, but may
        return [one for one in work.cases.open() if one.stage is Stage.SUBMITTED]
    before_him = decisions.of(work, message.sender, message.today)
    return [one.case for one in before_him if one.matter is Matter.VERIFICATION]


def _verdict(message: Message, told: OfProblems, number: str) -> Reading | None:
    said = _marked(message, told.words)
    ruled = None if told.is_put_off else stretches.ruling(said)
    if ruled is Verdict.YES and not told.only_tells_how_far and not told.has_a_but:
        return Reading(Intent.VERIFY_ITEM, {"item": int(number)})
    return (
        reading(Intent.RETURN_ITEM, item=int(number), note=stretches.why(said.words) or None)
        if ruled is Verdict.NO
        else None
    )


def _as_parts(
    message: Message, alone: Understanding, told: Sequence[OfProblems], steps: Mapping[str, Reading | None]
) -> tuple[PartSaid, ...]:
    if not any(steps.values()):
        return ()
    if _is_as_read(alone, steps):
        return (PartSaid(message.text, alone),)
    return tuple(
        PartSaid(one.as_if_alone(number), Understanding((_shown_or_left(one, number, steps[number]),)))
        for one in told
        for number in one.numbers
    )


def _step(message: Message, told: OfProblems, number: str) -> Reading | None:
    found = message.reader.closely(told.as_if_alone(number), message.sender, message.at)
    first, *others = found.readings
    if first.intent is Intent.PLAN_ITEM and (note := what_has_been_done(_marked(message, told.words))):
        return reading(Intent.SUBMIT_ITEM, item=int(number), note=note)
    is_ours = first.intent in _OF_OURS | {Intent.ACKNOWLEDGE_ITEM} and str(first.slots.get("item")) == number
    if others or not is_ours or (found.asked is not None and not only_whether(found)):
        return None
    if first.intent is Intent.SUBMIT_ITEM:
        return (
            None
            if told.is_unfinished
            else reading(first.intent, item=int(number), note=its_own_words(told.words) or None)
        )
    is_asked_for = first.intent is not Intent.EXTEND_ITEM or {"until", "days"} & set(first.slots)
    names_nobody = first.intent is Intent.PLAN_ITEM and "name" not in first.slots
    return first if is_asked_for and not names_nobody else None


def _is_as_read(alone: Understanding, steps: Mapping[str, Reading | None]) -> bool:
    def what(one: Reading) -> tuple[object, ...]:
        return one.intent, *(str(one.slots.get(name)) for name in ("item", "name", "until", "days", "due_on"))

    strays = any(f"{number}号" in one.slots.get("note", "") for one in alone.readings for number in steps)
    notes = {str(one.slots.get("item")) for one in alone.readings if "note" in one.slots}
    loses_a_reason = any(
        one is not None and one.intent in _WITH_WORDS and "note" in one.slots and number not in notes
        for number, one in steps.items()
    )
    is_whole = not loses_a_reason and None not in steps.values() and alone.asked is None and not strays
    return is_whole and list(map(what, alone.readings)) == [what(one) for one in steps.values() if one]


def _shown_or_left(told: OfProblems, number: str, step: Reading | None) -> Reading:
    if step is not None:
        return shown_first(step)
    is_clear = told.only_tells_how_far or told.is_put_off
    says = (
        f"{number}号先不登记，还是原来那样。"
        if is_clear
        else f"{number}号那句没听明白，没有登记，请单独再说一遍。"
    )
    return Reading(Intent.OTHER, {"kind": NOTED, "says": says})


def _marked(message: Message, words: str) -> Said:
    return message.reader.marked(words, message.sender, message.at)
