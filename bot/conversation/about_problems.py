"""A message as what it says of problems found by an inspection, where only what is known of them tells that."""

from bot.affairs import decisions, problems
from bot.affairs.records import REVOCABLE
from bot.conversation.deciding import DECIDES, before_him, may_decide, of_a_decision, shown_numbers
from bot.conversation.for_others import shown_first
from bot.conversation.last_question import same_document
from bot.conversation.our_problems import handed_in, of_our_problem
from bot.conversation.own_record import last_own
from bot.conversation.problem_named import by_number, open_ones
from bot.conversation.router import Message
from bot.conversation.same_branch import (
    at_the_same_branch,
    at_the_wrong_branch,
    in_other_words,
    one_more_fault,
)
from bot.domain.case import Action
from bot.language.context.pointing import may_be_problems
from bot.language.exactly.procedure import (
    asked_about,
    asks_how_it_stands,
    asks_to_see,
    asks_what_this_is,
    asks_whether_granted,
    asks_whether_it_passed,
)
from bot.language.exactly.whose_problem import branches_named
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.cues import Cue
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import BRANCH
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.store.work import Work


def of_problems(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """The first that fits; None where it is about none."""
    named = [one for one in said.values(BRANCH) if one not in (ALL, OWN)]
    if named and said.says(ProblemCue.WHO_VERIFIES) and message.sender.roles:  # of theirs, not as a rule
        return Understanding(
            tuple(Reading(Intent.QUERY_ITEMS, {"branch": one, "state": "submitted"}) for one in named)
        )
    if message.sender.roles and said.says(ProblemCue.CLOSED_BY_MISTAKE):
        return Understanding((Reading(Intent.OTHER, {"kind": _of_a_closing(message, said, work)}),))
    if (
        understanding.asked is None
        and understanding.readings[:1]
        and _is_of_his_days(understanding.readings[0], said)
    ):
        return None
    if theirs := _of_their_requests(message, said, named, work):
        return Understanding(theirs)
    asked = asked_about(said) or _how_it_stands(message, said, work) or _in_detail(message, said, work)
    asked = asked or _upheld(understanding, said)
    if asked is not None:
        return Understanding((asked, *_applied_for_all_the_same(understanding, said)))
    if [one.intent for one in understanding.readings] == [Intent.ACKNOWLEDGE_ITEM, Intent.PLAN_ITEM]:
        return None  # 签收，2号交周建平 leaves nothing open
    decides = may_decide(said) or any(one.intent in DECIDES for one in understanding.readings)
    return (
        at_the_wrong_branch(message, understanding, said, work)
        or one_more_fault(message, understanding, said, work)
        or in_other_words(message, said, work)
        or (of_a_decision(message, understanding, said, work) if decides else None)
        or at_the_same_branch(message, understanding, work)
        or same_document(message, understanding, work)
        or of_our_problem(message, understanding, said, work)
    )


def _applied_for_all_the_same(alone: Understanding, said: Said) -> list[Reading]:
    """3号申请延期一周，会扣分吗: the question does not take the place of the application."""
    applied = [one for one in alone.readings if one.intent is Intent.EXTEND_ITEM and "item" in one.slots]
    return [
        shown_first(Reading(one.intent, {name: told for name, told in one.slots.items() if name != "note"}))
        for one in applied
        if said.says(ProblemCue.APPLIES_AND_ASKS) and {"days", "until"} & one.slots.keys()
    ]


def _of_their_requests(message: Message, said: Said, named: list[str], work: Work) -> tuple[Reading, ...]:
    """二支部和十三支部申请延期是什么理由, 谁申请延期了: each request that waits, with all that was written."""
    if not message.sender.roles & problems.LOOKS_EVERYWHERE or not said.says(
        ProblemCue.ASKS_FOR_THEIR_REQUESTS
    ):
        return ()
    if may_be_problems(said.words) or (not named and not said.says(ProblemCue.WHICH_BRANCHES_ASK)):
        return ()
    return tuple(
        Reading(Intent.QUERY_ITEMS, {"item": {"number": case.item.number}})
        for case in problems.visible(work, message.sender)
        if case.open and case.request is not None and (not named or case.item.branch in named)
    )[:MOST_REQUESTS]


MOST_REQUESTS = 4


def _is_of_his_days(one: Reading, said: Said) -> bool:
    """25号的我不是已经补过了吗: a day, and no problem of that number."""
    return one.intent is Intent.QUERY_OWN and one.slots.get("what") == "make_up" and said.says(Cue.STUDY)


def _of_a_closing(message: Message, said: Said, work: Work) -> str:
    """Only the last thing that he did can be taken back; it is offered where it is the one that he names."""
    case, own = problems.last_step(work, message.sender, message.at - REVOCABLE), last_own(message, work)
    if (
        case is None
        or own is None
        or case.steps[-1].action is not Action.CLOSE
        or own.at != case.steps[-1].at
    ):
        return "closed by mistake"
    numbers, branches = numbered(as_items(said)), branches_named(said)
    of_another = (numbers and case.item.number not in map(str, numbers)) or (
        branches and case.item.branch not in branches
    )
    return "closed by mistake" if of_another else "mistake"


def _upheld(understanding: Understanding, said: Said) -> Reading | None:
    """异议成立，该问题予以撤销 is one decision."""
    intents = [one.intent for one in understanding.readings]
    if intents not in ([Intent.APPROVE, Intent.CANCEL_ITEM], [Intent.CANCEL_ITEM]):
        return None
    *before, cancelled = (one.slots for one in understanding.readings)
    upheld = before[0] if before else {"what": "objection"} if said.says(ProblemCue.UPHELD) else {}
    which = {name: cancelled[name] for name in ("item", "branch") if name in cancelled}
    return Reading(Intent.APPROVE, {**which, **upheld}) if upheld.get("what") == "objection" else None


def _in_detail(message: Message, said: Said, work: Work) -> Reading | None:
    """三支部提的异议是什么情况: of the one problem of that branch that fits, all that was written."""
    objected, submitted = said.says(ProblemCue.OBJECTION), said.says(ProblemCue.HANDED_IN)
    if not (objected or submitted or said.says(ProblemCue.WAS_EXTENDED)):
        return None
    if not message.sender.roles & problems.LOOKS_EVERYWHERE or message.intent is not Intent.QUERY_ITEMS:
        return None
    cases = [
        case
        for case in problems.visible(work, message.sender)
        if case.open and case.item.branch in said.values(BRANCH)
        if (case.objection if objected else case.submission if submitted else True)
    ]
    return (
        Reading(Intent.QUERY_ITEMS, {"item": {"number": cases[0].item.number}}) if len(cases) == 1 else None
    )


def _how_it_stands(message: Message, said: Said, work: Work) -> Reading | None:
    """5号签收了没, 我那个过了没有, and 这是什么 of the list that has just come."""
    number = asks_how_it_stands(said)
    if number is not None and not said.says(Cue.LEAVE):
        return Reading(Intent.QUERY_ITEMS, {"item": number})
    numbers: list[str] = []
    if asks_what_this_is(said.words):
        numbers = shown_numbers(message, work)
    elif said.says(ProblemCue.PROOF) and asks_to_see(said.words):
        named = by_number(said, open_ones(message, work)) if message.sender.roles else []
        waiting = before_him(message, work, decisions.of(work, message.sender, message.today))
        numbers = [case.item.number for case in named or (one.case for one in waiting)]
    elif asks_whether_granted(said) and (shown := shown_numbers(message, work)):
        numbers = [
            case.item.number
            for case in (open_ones if message.sender.roles else handed_in)(message, work)
            if case.request and case.item.number in shown
        ]
        if numbers[1:] and message.sender.roles:
            return Reading(Intent.QUERY_ITEMS, {"branch": ALL, "state": "extension"})
    elif asks_whether_it_passed(said.words):
        numbers = [case.item.number for case in handed_in(message, work)]
    if not numbers:
        return None
    return Reading(Intent.QUERY_ITEMS, {"item": {"number": numbers[0]}} if len(numbers) == 1 else {})
