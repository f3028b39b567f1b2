"""Which problem a picture is of, and what is said to be made good: only what was just spoken of tells that [decision 78]."""

from collections.abc import Sequence
from datetime import timedelta

from bot.affairs import evidence
from bot.conversation.for_others import shown_first
from bot.conversation.push_answered import unanswered
from bot.conversation.router import Message
from bot.domain.case import Action, Case
from bot.language.context import pushes, replies
from bot.language.context.what_it_proves import belongs_to, how_many_sent, is_of_a_lesson, names_what_lacked
from bot.language.intents import Intent, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

SPOKEN_OF = timedelta(hours=1)
"""A picture that follows on what was said of a problem belongs to it."""
AT_IT = timedelta(minutes=10)
"""So long he is still busy with the one that he was answered about."""
SO_MANY = "so_many"
"""The slot that says how many of the last pieces are meant."""


def spoken_of(message: Message, work: Work, cases: Sequence[Case]) -> Case | None:
    """The one that he was shown last, else that he dealt with last. None of several, as where a push cuts in."""
    since = message.at - SPOKEN_OF
    answer = work.inbox.last_answer(str(message.address), since)
    is_at_it = answer is not None and message.at - answer[1] <= AT_IT
    pushed = work.promises.last_to(message.address.private, answer[1] if answer is not None else since)
    for told in ((pushed, answer if is_at_it else None), (answer,)):
        shown = {number for one in told if one is not None for number in replies.problems_in(one[0].text)}
        if named := [case for case in cases if case.item.number in shown]:
            return named[0] if len(named) == 1 else None
    numbers = {case.item.number for case in cases}
    return next(
        (one for one in work.cases.touched(message.sender.account, since) if one.item.number in numbers), None
    )


def of_what_he_sent(message: Message, said: Said, work: Work) -> Understanding | None:
    """这张是3号的, where he has just sent one."""
    number = belongs_to(said.words)
    case = work.cases.get(number) if number else None
    if case is None or not evidence.may_add(message.sender, case, message.today):
        return None
    if not work.evidence.sent(message.sender.account, message.at - SPOKEN_OF):
        return None
    one = {SO_MANY: how_many_sent(said.words)}
    return Understanding((reading(Intent.ATTACH, item={"number": number}, **one),))


def made_good(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """11月的补上了, of a problem that was sent back for the lack of that: no study is made up."""
    his_own = [one.intent is Intent.MAKE_UP and "name" not in one.slots for one in alone.readings]
    if his_own != [True] or said.asks or said.says(Cue.STUDY) or said.event() or said.length():
        return None
    if said.names_a_day() or is_of_a_lesson(said.words):
        return None
    back = [
        case
        for case in work.cases.of_branch(message.sender.branch)
        if case.being_worked_on and case.steps and case.steps[-1].action is Action.RETURN
        if evidence.may_add(message.sender, case, message.today)
    ]
    pushed = unanswered(message, work) if back else ""
    told = replies.problems_in(pushed) if pushes.demand(pushed) is pushes.Demand.RECTIFY else []
    meant = [case for case in back if names_what_lacked(said.words, case.steps[-1].note)]
    meant = meant or [case for case in back if case.item.number in told]
    item = {"number": meant[0].item.number, "guessed": True} if len(meant) == 1 else None
    return (
        Understanding((shown_first(reading(Intent.SUBMIT_ITEM, item=item, note=said.words)),))
        if meant
        else None
    )
