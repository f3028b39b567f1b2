"""Where the particulars of one thing contradict each other, nothing is done, and he is told what each stands for [decision 177]."""

from collections.abc import Sequence

from bot.affairs import problems
from bot.conversation.problem_named import by_words, open_ones
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.case import Case
from bot.language.context import called_twice
from bot.language.context.called_twice import ProblemCalled
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.slots.fills import OF_ITEMS
from bot.language.text.likeness import share_in
from bot.store.work import Work

MOST_TOLD, A_WORD = 3, 2
_VERDICTS = frozenset({Intent.APPROVE, Intent.REFUSE})
_STEPS = (OF_ITEMS & WRITES) | _VERDICTS
_OF_ONE_BRANCH = _STEPS | {Intent.CANCEL_MEETING, Intent.MOVE_MEETING, Intent.REVOKE}
_BY_ITS_NUMBER = "请按编号再说一遍。"


def at_odds(message: Message, read: Understanding, work: Work) -> str:
    """Empty where they agree, or nothing shows that they do not."""
    intents = {one.intent for one in read.readings}
    if not intents or not intents <= _OF_ONE_BRANCH or message.tap is not None:
        return ""
    by, said = message.sender, message.reader.marked(message.text, message.sender, message.at)
    if intents == {Intent.OBJECT_ITEM} and called_twice.accepts_the_numbered_one(said.words):
        return f"还没有提异议：没听准是哪一条。{_BY_ITS_NUMBER}"
    called = called_twice.problem_called(said) if intents <= _STEPS else None
    branch = called.branch if called else called_twice.whose_it_is(said)
    if not by.roles and branch not in ("", by.branch):
        return f"没有办：您说的是{branch}，您只能办{by.branch}的。是本支部的话，不用说支部，再说一遍就行。"
    if intents <= _VERDICTS and not permissions.may_give_verdicts(by):
        return ""  # he is told who decides
    each = _each_that_is_called(message, called, work) if called else []
    told = "；".join(f"{one.item.branch}{problems.label(one.item)}" for one in each[:MOST_TOLD])
    return f"没有办：您说的和问题清单对不上。清单上是：{told}。{_BY_ITS_NUMBER}" if each else ""


def _each_that_is_called(message: Message, called: ProblemCalled, work: Work) -> list[Case]:
    """Nothing, where one problem has all that is said of it. Other words for its matter contradict nothing."""
    if sum(map(bool, (called.branch, called.number, called.matter))) < 2:
        return []
    cases = open_ones(message, work)
    numbered = [one for one in cases if one.item.number == called.number]
    theirs = [one for one in cases if one.item.branch == called.branch]
    if called.number and (not numbered or _may_be_its_place(message, called, theirs, work)):
        return []
    if numbered and called.branch and numbered[0] not in theirs:
        return numbered + theirs
    meant = numbered or theirs
    if (
        called.meeting
        and not numbered
        and not any(_is_of_that_meeting(message, called, one) for one in meant)
    ):
        return meant
    told = (" ".join([one.item.problem, *(step.note for step in one.steps[-1:])]) for one in meant)
    if not meant or any(share_in(called.matter, one) for one in told):  # one that was imported has no steps
        return []
    if len(called.matter) <= A_WORD:  # 签字 may be said of many
        cases = [one for one in cases if one.item.branch == meant[0].item.branch]
    others = [one for one in by_words(called.matter, cases) if called.matter in one.item.problem]
    return meant + others if others else []


def _may_be_its_place(message: Message, called: ProblemCalled, theirs: Sequence[Case], work: Work) -> bool:
    """One of the office's old lists is offered by its place."""
    there = work.cases.shown(str(message.address))[int(called.number) - 1 :][:1]
    return any(one.item.number in there and not one.item.number.isdecimal() for one in theirs)


def _is_of_that_meeting(message: Message, called: ProblemCalled, case: Case) -> bool:
    worded = message.reader.marked(case.item.problem, message.sender, message.at)
    return called_twice.may_be_of(worded, called.meeting)
