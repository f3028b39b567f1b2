"""摁错了，4号; 还是延到30号吧; 再补一句…: the step in a problem that was taken a moment ago, put right [decision 48].

One card shows what is to stand in its place. With the yes the step is taken back and the other one taken.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

from bot.affairs import problems
from bot.chat import Reply
from bot.conversation import problem_named
from bot.conversation.own_record import last_own
from bot.conversation.router import Message, Proposal, Question
from bot.domain import permissions
from bot.domain.case import TAKEN_BACK_WITHIN, Action, Case
from bot.domain.refusal import RecordedSince
from bot.language.cards import notes
from bot.language.context.pointing import denied, may_be_problems, to_take_back, withdraws_an_objection
from bot.language.context.stretches import why
from bot.language.context.verdicts import Verdict, last_day_named, reason, verdict, without_hesitation
from bot.language.intents import SHOWN_FIRST, WRITES, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

INSTEAD_OF = "instead_of_step"
"""The slot that names the step: its problem, and how many steps that has with it."""
JUST, EXCHANGES = timedelta(minutes=15), 2
"""So long, and for so many exchanges, a step is the one that 错了 is said of."""
FEW_WORDS = 24
_DEEDS = {
    Action.PLAN: (Intent.PLAN_ITEM, None),
    Action.REPORT: (Intent.SUBMIT_ITEM, None),
    Action.SUBMIT: (Intent.SUBMIT_ITEM, None),
    Action.ASK_EXTENSION: (Intent.EXTEND_ITEM, None),
    Action.OBJECT: (Intent.OBJECT_ITEM, None),
    Action.CLOSE: (Intent.VERIFY_ITEM, None),
    Action.RETURN: (Intent.RETURN_ITEM, None),
    Action.GRANT_EXTENSION: (Intent.APPROVE, "extension"),
    Action.REFUSE_EXTENSION: (Intent.REFUSE, "extension"),
}
_THE_OTHER_WAY = {
    (Action.CLOSE, Verdict.NO): Action.RETURN,
    (Action.RETURN, Verdict.YES): Action.CLOSE,
    (Action.GRANT_EXTENSION, Verdict.NO): Action.REFUSE_EXTENSION,
    (Action.REFUSE_EXTENSION, Verdict.YES): Action.GRANT_EXTENSION,
}
_SAY_NOTHING_ELSE = frozenset({Intent.OTHER, Intent.AMEND, Intent.QUERY_ITEMS, Intent.CANCEL, Intent.REVOKE})
_OF_A_DAY = frozenset({Intent.EXTEND_ITEM, Intent.AMEND, Intent.MOVE_MEETING, Intent.OTHER})


def put_right(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where no step was taken lately, or the words are of something else."""
    if (
        (said.asks and not said.says(Cue.TAKE_IT_BACK) and not notes.dictated(said, ""))
        or not alone.readings
        or not (message.sender.offices or message.sender.roles)
    ):
        return None
    if said.says(ProblemCue.NO_MORE_TIME) and (withdrawn := _no_more_time(message, said, work)):
        return withdrawn
    if withdraws_an_objection(said.words) and (objection := _his_objection(message, said, work)):
        return Understanding((objection,))
    if said.says(Cue.TAKES_BACK) and (undone := _by_its_number(message, said, work)):
        return Understanding((undone,))
    if with_a_reason := _why_he_sent_it_back(message, alone, said, work):
        return Understanding((with_a_reason,))
    may_be = said.says(Cue.SLIPPED) or said.says(Cue.ON_SECOND_THOUGHTS) or notes.dictated(said, "")
    sends_back = alone.readings[0].intent is Intent.RETURN_ITEM and len(alone.readings) == 1
    case = _just_taken(message, work) if may_be or sends_back else None
    case = case or (_handed_in_lately(message, said, work) if may_be else None)
    if case is None or (said.says(Cue.ONLY_TO_SEE) and not notes.dictated(said, "")):
        return None
    named = problem_named.named(message, said, work)
    case = _of_the_same_message(case, said, work)
    named = named or problem_named.by_number(said, [case])
    others = [one for one in named if one.item != case.item]
    if not may_be:  # 2号不通过, of one that he has just passed, is no relapse
        is_of_it = [one.item for one in named] == [case.item] and case.steps[-1].action is Action.CLOSE
        meant = _the_other_way(said, case, others) if is_of_it else None
        return Understanding((meant,)) if meant is not None else None
    meant = (
        _of_another(message, alone, said, case, others)
        or _with_another_day(alone, said, case, others)
        or _in_other_words(message, said, case, others)
        or _the_other_way(said, case, others)
    )
    return Understanding((meant,)) if meant is not None else None


def _why_he_sent_it_back(message: Message, alone: Understanding, said: Said, work: Work) -> Reading | None:
    """6号退回 ‖ 登记簿还是缺页: no new problem; nor is 让他们下周二前补齐 a reminder."""
    case = _just_taken(message, work) if message.sender.roles and not said.asks else None
    if case is None or case.steps[-1].action is not Action.RETURN or notes.dictated(said, ""):
        return None
    if (
        any(one.intent in WRITES - {Intent.ADD_FINDING, Intent.NOTIFY} for one in alone.readings)
        and not alone.asked
    ):
        return None
    note = notes.with_what_is_wanted(said, why(case.steps[-1].note), case.item.problem)
    return _instead(case, Action.RETURN, case, note=note) if note else None


def _of_the_same_message(last: Case, said: Said, work: Work) -> Case:
    """Of the problems that one message has dealt with, the one that is named; 不是1号 names it too."""
    step = last.steps[-1]
    numbered = (work.cases.get(one) for one in denied(said.words) or may_be_problems(said.words))
    with_it = [
        one
        for one in numbered
        if one and one.steps and (one.steps[-1].at, one.steps[-1].by) == (step.at, step.by)
    ]
    return with_it[0] if len(with_it) == 1 else last


def in_its_place(
    message: Message, work: Work, handler: Callable[[Message, Work], Reply | Proposal | Question]
) -> Reply | Proposal | Question:
    """The handler finds the step taken back; it stays so only with the yes.

    Raises:
        RecordedSince: something else has been done about that problem meanwhile.
    """
    number, steps = message.slots[INSTEAD_OF]
    case = work.cases.get(number)
    if case is None or len(case.steps) != steps:
        raise RecordedSince
    with work.savepoint(keep=message.confirmed):
        problems.take_back(work, message.house, message.sender, case, message.at)
        answer = handler(message, work)
    undone = problems.last_done(case)
    if isinstance(answer, Proposal):
        return replace(answer, note=f"{answer.note}确认后撤销刚才{undone}。")
    if isinstance(answer, Reply) and message.confirmed:
        return replace(answer, text=f"已撤销刚才{undone}。\n{answer.text}")
    return answer


def as_it_was_taken(message: Message, work: Work) -> Reading | None:
    """The step of a moment ago, to be shown in its own place; not one of several that one message has taken."""
    case = _just_taken(message, work) if message.sender.offices or message.sender.roles else None
    if case is None or len(work.cases.touched(message.sender.account, case.steps[-1].at)) > 1:
        return None
    return _instead(case, case.steps[-1].action, case, **_as_it_was(message, case))


def is_of_another(message: Message, said: Said, step: Reading, work: Work) -> bool:
    """The words name a problem, and not that of the step."""
    named = problem_named.named(message, said, work) if INSTEAD_OF in step.slots else []
    return bool(named) and all(one.item.number != step.slots[INSTEAD_OF][0] for one in named)


def _just_taken(message: Message, work: Work) -> Case | None:
    """On this day: a hand-in that is taken anew keeps its date."""
    case, own = problems.last_step(work, message.sender, message.at - JUST), last_own(message, work, JUST)
    if case is None or own is None:
        return None
    step = case.steps[-1]
    is_last = step.action in _DEEDS and step.at == own.at and step.at.date() == message.today
    since = work.inbox.answers(str(message.address), step.at, EXCHANGES + 2)
    return case if is_last and len(since) <= EXCHANGES + 1 else None


def _handed_in_lately(message: Message, said: Said, work: Work) -> Case | None:
    """1号的整改情况改成…, whatever he has done since."""
    named = (
        problem_named.by_number(said, work.cases.of_branch(message.sender.branch))
        if notes.dictated(said, "")
        else []
    )
    step = named[0].steps[-1] if len(named) == 1 and named[0].steps else None
    is_his = (
        step is not None and step.by == message.sender.account and message.at - step.at <= TAKEN_BACK_WITHIN
    )
    return named[0] if is_his and step is not None and step.action in (Action.SUBMIT, Action.REPORT) else None


def _no_more_time(message: Message, said: Said, work: Work) -> Understanding | None:
    """3号不用延了; where he says that it is done, that ends the request as well."""
    asked = [case for case in work.cases.of_branch(message.sender.branch) if case.request is not None]
    named = problem_named.named(message, said, work)
    keeps = permissions.may_answer(message.sender, message.sender.branch, message.today)
    if (
        not keeps
        or not asked
        or message.intent is Intent.SUBMIT_ITEM
        or any(case not in asked for case in named)
    ):
        return None
    item = {"number": named[0].item.number} if len(named) == 1 else None
    if item is not None and said.says(ProblemCue.HANDS_IT_IN):
        return Understanding((reading(Intent.SUBMIT_ITEM, item={**item, "guessed": True}),))
    return Understanding((reading(Intent.REVOKE, what="extension", item=item),))


def _his_objection(message: Message, said: Said, work: Work) -> Reading | None:
    """算了，异议撤回: the one that is named, or the only one, as long as it is the last step."""
    cases = problem_named.named(message, said, work) or work.cases.of_branch(message.sender.branch)
    his = [one for one in cases if one.objection is not None and one.objection.by == message.sender.account]
    if len(his) != 1 or his[0].steps[-1] != his[0].objection:
        return None
    return reading(Intent.REVOKE, what="step", item=his[0].item.number, steps=len(his[0].steps))


def _by_its_number(message: Message, said: Said, work: Work) -> Reading | None:
    """2号先撤回来，6号不动: also where it is not the last thing that he did."""
    numbers = to_take_back(said.words)
    if len(numbers) != 1 or said.says(Cue.LEAVE) or said.event() is not None:
        return None
    case = work.cases.get(numbers[0])
    step = case.steps[-1] if case is not None and case.steps else None
    is_his = step is not None and step.by == message.sender.account and step.action in _DEEDS
    if case is None or step is None or not is_his or message.at - step.at > TAKEN_BACK_WITHIN:
        return None
    return reading(Intent.REVOKE, what="step", item=numbers[0], steps=len(case.steps))


def _of_another(
    message: Message, alone: Understanding, said: Said, case: Case, others: list[Case]
) -> Reading | None:
    step = case.steps[-1]
    if len(others) != 1 or len(said.words) > FEW_WORDS or not said.says(Cue.SLIPPED) or said.says(Cue.ALSO):
        return None
    intents = {one.intent for one in alone.readings} - {_DEEDS[step.action][0]}
    of_time = step.action in (Action.ASK_EXTENSION, Action.GRANT_EXTENSION, Action.REFUSE_EXTENSION)
    if (not intents <= _SAY_NOTHING_ELSE and alone.asked is None) or (
        said.says(ProblemCue.EXTENSION) and not of_time
    ):
        return None
    return _instead(case, step.action, others[0], **_as_it_was(message, case))


def _with_another_day(alone: Understanding, said: Said, case: Case, others: list[Case]) -> Reading | None:
    """Its handler puts one request in the place of the other."""
    may_be = (
        alone.readings[0].intent in _OF_A_DAY
        and said.event() is None
        and not others
        and not said.says(Cue.LEAVE)
    )
    if case.steps[-1].action is not Action.ASK_EXTENSION or not may_be:
        return None
    day = last_day_named(said) if not notes.dictated(said, "") else None
    return reading(Intent.EXTEND_ITEM, item=_guessed(case), until=day) if day is not None else None


def _in_other_words(message: Message, said: Said, case: Case, others: list[Case]) -> Reading | None:
    step = case.steps[-1]
    note = notes.dictated(said, step.note) or (notes.corrected(said, step.note) if not others else "")
    if not note or problem_named.by_number(said, others):
        return None
    return _instead(case, step.action, case, **{**_as_it_was(message, case), "note": note})


def _the_other_way(said: Said, case: Case, others: list[Case]) -> Reading | None:
    """等等，不能过，照片是去年的: it is no relapse, and costs nothing."""
    said = without_hesitation(said)
    now = verdict(said) if not others and not said.known() else None
    action = _THE_OTHER_WAY.get((case.steps[-1].action, now)) if now is not None else None
    return _instead(case, action, case, note=reason(said) if now is Verdict.NO else "") if action else None


def _as_it_was(message: Message, case: Case) -> dict[str, object]:
    step = case.steps[-1]
    responsible = message.roster.person(step.responsible)
    day = {"due_on": step.until} if step.action is Action.PLAN else {"until": step.until}
    return {"note": step.note, "name": responsible.name if responsible else None, **day}


def _instead(last: Case, action: Action, case: Case, **slots: object) -> Reading:
    intent, what = _DEEDS[action]
    told = {name: value for name, value in slots.items() if value}
    if intent is Intent.APPROVE and case is not last and _was_granted_as_asked(last):
        told.pop("until", None)  # the other one has asked for a day of its own
    step = {INSTEAD_OF: [last.item.number, len(last.steps)], SHOWN_FIRST: True}
    return reading(intent, what=what, item=_guessed(case), **told, **step)


def _was_granted_as_asked(case: Case) -> bool:
    return len({one.until for one in case.steps[-2:]}) == 1


def _guessed(case: Case) -> dict[str, object]:
    return {"number": case.item.number, "guessed": True}
