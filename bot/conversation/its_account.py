"""The account of a step never takes its place, lends it a day, or is done unseen beside it [decision 172]."""

from collections.abc import Sequence

from bot import wording
from bot.affairs import problems
from bot.conversation.by_themselves import noted
from bot.conversation.card_of_a_step import number_on
from bot.conversation.for_others import shown_first
from bot.conversation.problem_named import open_ones
from bot.conversation.read_anew import AsUsual, is_his_own, plainly_read
from bot.conversation.router import Message
from bot.domain.case import Case
from bot.language.context.its_account import MAY_HAVE_ONE, KindOfStep, StepAndAccount, step_and_account
from bot.language.context.problem_turns import ListedProblem
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import reading
from bot.language.text.normalise import clean
from bot.store.work import Work

_DEEDS = {
    KindOfStep.DONE: Intent.SUBMIT_ITEM,
    KindOfStep.MORE_TIME: Intent.EXTEND_ITEM,
    KindOfStep.OBJECTS: Intent.OBJECT_ITEM,
    KindOfStep.GIVEN: Intent.PLAN_ITEM,
}
_MAY_BE_LOGGED_TOO = frozenset({Intent.LOG_MEETING, Intent.LOG_DUES, Intent.LOG_TALK, Intent.LOG_ACTIVITY})
"""What was done to put a problem right may count for its own sake."""
_MAY_BE_AN_ACCOUNT = _MAY_BE_LOGGED_TOO | {
    *_DEEDS.values(),
    Intent.LEAVE,
    Intent.NOTIFY,
    Intent.LOG_STUDY,
    Intent.MAKE_UP,
    Intent.OTHER,
}
_ITS_VALUES = ("until", "days", "due_on", "name")
A_WORD = 2


def with_its_account(message: Message, as_usual: AsUsual, work: Work) -> tuple[PartSaid, ...]:
    """All on one card; nothing where `as_usual` has that step with its whole account."""
    words = clean(message.text)
    is_of_a_branch = message.sender.offices and not message.sender.roles and is_his_own(message)
    cases = open_ones(message, work) if is_of_a_branch and MAY_HAVE_ONE.search(words) else []
    listed = [ListedProblem(one.item.number, one.item.problem) for one in cases]
    told = step_and_account(words, listed) if listed else None
    meant = [one for one in cases if told is not None and one.item.number in told.numbers]
    if told is None or not all(one.being_worked_on for one in meant):
        return ()
    if told.kind is KindOfStep.NOT_YET:
        taken_for = {one.intent for read in as_usual() for one in read.readings}
        is_misread = taken_for & {Intent.SUBMIT_ITEM, Intent.NOTIFY}
        return (PartSaid(message.text, noted(_not_handed_in(message, meant))),) if is_misread else ()
    steps, usual = (_steps(message, told), plainly_read(as_usual)) if told.account else ([], [])
    wants_more = bool(usual[1:]) and any(one.intent not in _MAY_BE_AN_ACCOUNT for one in usual)
    wants_more |= len({number_on(one) for one in usual if "until" in one.slots}) > len(told.numbers)
    logged = [one for one in usual if one.intent in _MAY_BE_LOGGED_TOO]
    apart = logged or [one for one in usual if told.kind is KindOfStep.DONE and _is_of_no_problem(one)]
    if apart and apart != usual and "，" not in told.account:
        return ()  # 1号改好了，12月党费收齐了 are two matters
    beside = [one for one in logged if told.kind is KindOfStep.DONE or one.intent is Intent.LOG_DUES]
    if not steps or wants_more or _is_as_read(steps, [one for one in usual if one not in beside]):
        return ()
    each = [
        PartSaid(f"{wording.item_number(number_on(one))}{told.step}", Understanding((shown_first(one),)))
        for one in steps
    ]
    return (*each, *(PartSaid(told.account, Understanding((shown_first(one),))) for one in beside))


def _steps(message: Message, told: StepAndAccount) -> list[Reading]:
    """None where its own clause does not say for how long, or by whom."""
    number = told.numbers[0] if told.numbers[0].isdecimal() else 1  # only its values are taken
    alone = message.reader.closely(f"{number}号问题{told.step}", message.sender, message.at)
    deed, read = _DEEDS[told.kind], alone.readings[0]
    values = {name: read.slots[name] for name in _ITS_VALUES if name in read.slots and read.intent is deed}
    if told.kind in (KindOfStep.MORE_TIME, KindOfStep.GIVEN) and (not values or alone.asked is not None):
        return []
    is_no_measure = told.kind is KindOfStep.GIVEN and Cue.SPEAKER.is_in(told.account)
    return [
        reading(
            deed,
            item=int(one) if one.isdecimal() else {"number": one},
            note=None if is_no_measure else told.account,
            **values,
        )
        for one in told.numbers
    ]


def _is_as_read(steps: Sequence[Reading], usual: Sequence[Reading]) -> bool:
    def is_the_same(step: Reading, read: Reading) -> bool:
        has_its_values = all(read.slots.get(name) == step.slots.get(name) for name in _ITS_VALUES)
        left_out = sum(one not in read.slots.get("note", "") for one in step.slots.get("note", ""))
        is_of_it = number_on(read) == number_on(step) or not number_on(read).isdigit()
        return read.intent is step.intent and is_of_it and has_its_values and left_out <= A_WORD

    return len(steps) == len(usual) and all(map(is_the_same, steps, usual))


def _not_handed_in(message: Message, cases: Sequence[Case]) -> str:
    numbers = [wording.item_number(one.item.number) for one in cases]
    due = wording.day_of_week(min(problems.due(message.house, one) for one in cases))
    return f"好的，{wording.listed(numbers)}先不提交，期限是{due}。改完请说“{numbers[0]}改好了”。"


def _is_of_no_problem(one: Reading) -> bool:
    """His own hours of study, and a colleague's leave of a day, put nothing right."""
    is_his_study = one.intent is Intent.LOG_STUDY and "minutes" in one.slots
    return is_his_study or (one.intent is Intent.LEAVE and {"name", "date"} <= one.slots.keys())
