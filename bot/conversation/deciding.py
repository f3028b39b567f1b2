"""What lies before somebody for his word, as evidence: 收到, 老孟的不成立, 行，这回齐了 are said of that.

Nobody has to quote a number where only one problem waits for him, or where he has just been shown it. What was not
named in so many words is shown before it is written.
"""

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from bot.affairs import decisions, extensions, leave_requests, problems
from bot.affairs.decisions import Matter, ToDecide
from bot.conversation import problem_named
from bot.conversation.card_of_a_step import number_on
from bot.conversation.router import Message
from bot.conversation.spoken_of import before_his_eyes
from bot.conversation.which_decision import branches_meant, by_its_number, named_by
from bot.conversation.which_problem import pointed_at, short
from bot.domain.people import Role
from bot.language.choice.labels import label
from bot.language.context.pointing import is_too_long
from bot.language.context.referring import days_ahead
from bot.language.context.replies import coded_in, problems_in
from bot.language.context.rulings import refuses_them_all
from bot.language.context.verdicts import (
    Verdict,
    gives_time,
    how_long,
    of_all,
    plainly,
    puts_something_off,
    reason,
    until,
    verdict,
    with_its_terms_alone,
    without_what_is_put_off,
)
from bot.language.exactly.procedure import asks_about_one, asks_how_it_stands
from bot.language.exactly.whose_problem import branches_named
from bot.language.intents import Asked, Choice, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.items import numbered
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

DECIDES = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM})
_OF_VERIFYING = frozenset({Intent.VERIFY_ITEM, Intent.RETURN_ITEM})
_MAY_DECIDE = DECIDES | {
    Intent.OTHER, Intent.ACKNOWLEDGE_ITEM, Intent.EXTEND_ITEM, Intent.SUBMIT_ITEM, Intent.AMEND, Intent.CHECK_IN, Intent.QUERY_RULE,
    Intent.MOVE_MEETING, Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.PLAN_ITEM, Intent.QUERY_ITEMS, Intent.CONFIRM, Intent.REGRADE_ITEM,
    Intent.MUTE,
}  # fmt: skip
"""What a decision is easily taken for."""
_SAYS = {
    Intent.APPROVE: Verdict.YES, Intent.VERIFY_ITEM: Verdict.YES, Intent.REFUSE: Verdict.NO, Intent.RETURN_ITEM: Verdict.NO,
    Intent.ACKNOWLEDGE_ITEM: Verdict.RECEIVED,
}  # fmt: skip
"""不延: where no known word tells it, the matter does."""
_NAMED_MATTER = {
    Matter.OBJECTION: ProblemCue.OF_AN_OBJECTION,
    Matter.EXTENSION: ProblemCue.OF_MORE_TIME,
    Matter.VERIFICATION: ProblemCue.OF_VERIFYING,
}
MOST = 6
JUST = timedelta(minutes=30)
"""So long what was decided is put right by saying so."""
_YES = {
    Matter.EXTENSION: (Intent.APPROVE, "extension"),
    Matter.OBJECTION: (Intent.APPROVE, "objection"),
    Matter.VERIFICATION: (Intent.VERIFY_ITEM, ""),
}
_NO = {
    Matter.EXTENSION: (Intent.REFUSE, "extension"),
    Matter.OBJECTION: (Intent.REFUSE, "objection"),
    Matter.VERIFICATION: (Intent.RETURN_ITEM, ""),
}


def may_decide(said: Said) -> bool:
    """A first look, before anything is looked up: such a message needs more than its own words."""
    return (
        verdict(said) is not None
        or gives_time(said)
        or asks_how_it_stands(said) is not None
        or asks_about_one(said.words)
    )


def of_a_decision(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """The message as the decision that it is; None where nothing waits for one, or it is about something else."""
    first = understanding.readings[0] if understanding.readings else Reading(Intent.OTHER)
    if not _may_be_one(message, first, understanding):
        return None
    again = _put_right(message, first, said, work)
    case = work.cases.get(number_on(again)) if again is not None and "item" in again.slots else None
    is_of_another = case is not None and case.item.branch not in (branches_named(said) or [case.item.branch])
    if again is not None and not is_of_another:
        return Understanding((again,))
    if _would_move_a_term(message, first, said):
        first = Reading(Intent.APPROVE, {"what": "extension"})
    if _is_not_his_to_grant(message, first):
        return Understanding((first,))  # whose it is, is said at once
    waiting, said = decisions.of(work, message.sender, message.today), without_what_is_put_off(said)
    if _names_another(message, said, work, waiting):
        return None
    branches = branches_named(said) if not by_its_number(said, waiting) else []
    if branches and not (waiting := [one for one in waiting if one.case.item.branch in branches]):
        return None  # whatever waits, it is another branch's
    matters = {one.matter for one in waiting}
    said_to_it = verdict(said) or _SAYS.get(first.intent)
    if gives_time(said) and Matter.EXTENSION in matters and verdict(said) is not Verdict.NO:
        said_to_it = Verdict.YES
    elif first.intent in _OF_VERIFYING and Matter.VERIFICATION not in matters:
        # whose it is, is said at once
        return Understanding((first,)) if understanding.asked is not None else None
    if not waiting:
        return _told_that_nothing_waits(message, first, understanding, work)
    if said_to_it is Verdict.RECEIVED:
        return _signed(message, first, said, work, waiting)
    to_decide = [one for one in waiting if one.matter in _YES]
    return None if said_to_it is None else _decided(message, first, said, work, to_decide, said_to_it)


def _may_be_one(message: Message, first: Reading, understanding: Understanding) -> bool:
    is_open = message.says(ProblemCue.HAS_LOOKED) or not _is_complete(first, understanding)
    return first.intent in _MAY_DECIDE and is_open and not ("event" in first.slots or message.says(Cue.LEAVE))


def _would_move_a_term(message: Message, first: Reading, said: Said) -> bool:
    """14号都过了，期限放到23号, of an inspector: the day has passed, and no problem."""
    is_misread = first.intent is Intent.VERIFY_ITEM and said.says(ProblemCue.TERM) and gives_time(said)
    return is_misread and Role.FULL_TIME_DEPUTY not in message.sender.roles and verdict(said) is None


def _is_not_his_to_grant(message: Message, first: Reading) -> bool:
    of_time = first.slots.get("what") == "extension" and first.intent in (Intent.APPROVE, Intent.REFUSE)
    return (
        of_time and Role.FULL_TIME_DEPUTY not in message.sender.roles and not message.says(Cue.WANTS_TO_KNOW)
    )


def _names_another(message: Message, said: Said, work: Work, waiting: Sequence[ToDecide]) -> bool:
    """A problem that is named by its number, or in its own words, is never taken for one that happens to wait."""
    cases, item = problem_named.open_ones(message, work), message.slots.get("item")
    called = item.get("text") if isinstance(item, dict) else None
    named = problem_named.by_number(said, cases) or [
        one for one in cases if called and called in one.item.problem
    ]
    return bool(named) and not any(one.case.item == case.item for one in waiting for case in named)


def _told_that_nothing_waits(
    message: Message, first: Reading, understanding: Understanding, work: Work
) -> Understanding | None:
    """同意, where there is nothing to agree to: he is not asked which. Where only leave waits, it is of that."""
    asks_which = first.intent in (Intent.APPROVE, Intent.REFUSE) and understanding.asked is not None
    waits = asks_which and leave_requests.waiting(work, message.sender, message.today)
    if waits and not first.slots and message.says(Cue.NOTHING_BUT_A_VERDICT):
        return Understanding((Reading(first.intent, {"what": "leave"}),))
    return Understanding((Reading(Intent.QUERY_TODO),)) if asks_which and not waits else None


def _is_complete(reading: Reading, understanding: Understanding) -> bool:
    """同意2号延期, 5号通过: it says all that it needs, and no other day."""
    plain = isinstance(reading.slots.get("item"), int) and understanding.asked is None
    of_a_day = reading.intent is Intent.APPROVE and reading.slots.get("what") == "extension"
    return plain and reading.intent is not Intent.EXTEND_ITEM and not of_a_day


# ---------------------------------------------------------------------- signed


def _signed(
    message: Message, first: Reading, said: Said, work: Work, waiting: Sequence[ToDecide]
) -> Understanding | None:
    """三个都收到了 is said of all; 收到 of what was shown last, if that was to be signed."""
    unsigned = [one for one in waiting if one.matter is Matter.SIGNATURE]
    shown = before_him(message, work, unsigned)
    if not unsigned or not (shown or first.intent is Intent.ACKNOWLEDGE_ITEM):
        return None
    meant = by_its_number(said, unsigned) or (unsigned if of_all(said) else shown or unsigned)
    if len(meant) == len(unsigned):
        return Understanding((Reading(Intent.ACKNOWLEDGE_ITEM),))
    return Understanding(tuple(Reading(Intent.ACKNOWLEDGE_ITEM, {"item": _exactly(one)}) for one in meant))


# ---------------------------------------------------------------------- decided


def _decided(
    message: Message,
    first: Reading,
    said: Said,
    work: Work,
    waiting: Sequence[ToDecide],
    said_to_it: Verdict,
) -> Understanding | None:
    named = named_by(message, said, waiting)
    pointed = pointed_at(message, work, [one.case for one in waiting])
    before = [one for one in waiting if one.case in pointed] or before_him(message, work, waiting)
    if not (named or before or first.intent in DECIDES):
        return None
    matter = next((matter for matter, cue in _NAMED_MATTER.items() if said.says(cue)), None)
    matter = Matter.EXTENSION if gives_time(said) else matter
    meant = [one for one in named or before or waiting if one.matter is matter] or named or before or waiting
    if len(meant) > 1:
        meant = [one for one in meant if one in before] or meant
    if not meant or _is_of_leave(message, first, work, named or _alone(message, first, work, before)):
        return None
    is_of_closing = said.says(ProblemCue.CLOSES_IT) and (not named or said_to_it is Verdict.LATER)
    if is_of_closing and all(one.matter is not Matter.VERIFICATION for one in meant):
        return None  # nobody closes a request for more time
    if said_to_it is Verdict.LATER:
        return Understanding(
            (Reading(Intent.OTHER, {"kind": "left open", "item": meant[0].case.item.number}),)
        )
    if said.says(ProblemCue.THE_PROBLEM_STANDS) and all(one.case.objection is not None for one in meant):
        said_to_it = Verdict.NO
    # two characters that a problem has in common with the message do not make it certain
    certain = bool(named) and bool(
        by_its_number(said, named) or branches_meant(message, said) or named == before
    )
    certain = certain and not (said_to_it is Verdict.YES and puts_something_off(said))
    readings = [_reading(one, said, said_to_it, certain=certain) for one in meant]
    if len(readings) == 1:
        return Understanding((readings[0],))
    refuses_time = all(one.matter is Matter.EXTENSION for one in meant) and refuses_them_all(said.words)
    needs_no_reason = said_to_it is Verdict.YES or refuses_time
    are_a_row = len(by_its_number(said, meant)) > 1 and said.says(DeedCue.IS_ONE_CLAUSE)  # 1号、3号的延期同意
    if (of_all(said) or are_a_row) and needs_no_reason and len(meant) <= MOST:  # one card shows them all
        return Understanding(tuple(_reading(one, said, said_to_it, certain=False) for one in meant))
    return Understanding(
        (readings[0],), Asked("请问是哪一条？", _choices(meant[:MOST], readings[:MOST], message.today))
    )


def _alone(message: Message, first: Reading, work: Work, before: Sequence[ToDecide]) -> Sequence[ToDecide]:
    """The problems that were shown last, with no leave beside them; several, unless he names somebody."""
    may_be = len(before) == 1 or first.slots.get("name", "all") == "all"
    return before if may_be and not Cue.LEAVE.is_in(before_his_eyes(message, work)) else ()


def _is_of_leave(message: Message, first: Reading, work: Work, named: Sequence[ToDecide]) -> bool:
    """同意, where somebody also waits for leave: it is not taken for a problem unless one was named."""
    decides = first.intent in (Intent.APPROVE, Intent.REFUSE) and first.slots.get("what") != "extension"
    return decides and not named and bool(leave_requests.waiting(work, message.sender, message.today))


def _reading(one: ToDecide, said: Said, said_to_it: Verdict, *, certain: bool) -> Reading:
    day = until(said) if one.matter is Matter.EXTENSION and gives_time(said) else None
    if day is None and one.matter is Matter.EXTENSION and said_to_it is Verdict.YES and one.case.request:
        others = _days_beside(said, one.case.item.number) - {one.case.request.until}
        if others:  # a day is named, and it is not the one that was asked for: he sees which is taken
            terms = others & _days_beside(with_its_terms_alone(said), one.case.item.number)
            day, certain = max(terms, default=None), False
    length = (
        how_long(said) if day is None and one.matter is Matter.EXTENSION and said_to_it is Verdict.YES else {}
    )
    certain = certain and not length
    if day is not None:
        said_to_it = Verdict.YES  # 最多给到1月4号
    intent, what = (_YES if said_to_it is Verdict.YES else _NO)[one.matter]
    note = reason(said) if said_to_it is Verdict.NO else ""
    slots = {
        # where the reason is still asked for, the question shows which one is meant
        "item": _exactly(one, guessed=not certain and (intent is not Intent.RETURN_ITEM or bool(note))),
        "what": what,
        "note": note,
        "until": day.isoformat() if day is not None else "",
        **length,
    }
    return Reading(intent, {name: value for name, value in slots.items() if value})


def _days_beside(said: Said, number: str) -> set[date]:
    """Those that are named, but for the problem's number."""
    return {day for day in days_ahead(plainly(said), said.today) if str(day.day) != number}


def _exactly(one: ToDecide, *, guessed: bool = False) -> dict[str, object]:
    return {"number": one.case.item.number, **({"guessed": True} if guessed else {})}


def _choices(meant: Sequence[ToDecide], readings: Sequence[Reading], today: date) -> tuple[Choice, ...]:
    """By their numbers, or by what is done where that differs; who taps one has named it."""
    exact = [
        Reading(one.intent, {**one.slots, "item": _exactly(of)})
        for of, one in zip(meant, readings, strict=True)
    ]
    if len({one.matter for one in meant}) == 1:
        return tuple(
            Choice(short(of.case.item), readings=(one,)) for of, one in zip(meant, exact, strict=True)
        )
    return tuple(
        Choice(label([Reading(one.intent, {**one.slots, "item": _as_number(of)})], today), readings=(one,))
        for of, one in zip(meant, exact, strict=True)
    )


def _as_number(one: ToDecide) -> int | None:
    return int(one.case.item.number) if one.case.item.number.isdecimal() else None


def _put_right(message: Message, first: Reading, said: Said, work: Work) -> Reading | None:
    """不对，我说的是1月4号: of the time that was granted just now; 2号的期限改成1月6号 names the problem."""
    if not gives_time(said) or Role.FULL_TIME_DEPUTY not in message.sender.roles:
        return None
    day, numbers = until(said), [str(number) for number in numbered(plainly(said))]
    last = problems.last_step(work, message.sender, message.at - JUST)
    granted = last is not None and extensions.may_put_right(last, message.sender)
    if not numbers and day is not None and (waits := _asks_for_too_long(message, said, work)):
        return reading(Intent.APPROVE, what="extension", item={"number": waits, "guessed": True}, until=day)
    if not numbers and said.says(ProblemCue.THE_OTHER_ONE):
        return None
    if not numbers and last is not None and granted and first.intent in _PUTS_RIGHT:
        numbers = [last.item.number]
    elif not said.says(ProblemCue.TERM) and not _granted_today(message, numbers, work):
        return None
    theirs = [
        one.item.number
        for name in branches_named(said)
        for one in work.cases.of_branch(name)
        if one.being_worked_on
    ]
    guessed = {"guessed": True} if not numbers else {}
    numbers = numbers or theirs
    if day is None or len(numbers) != 1:
        return None
    case = work.cases.get(numbers[0])
    others = _days_beside(said, numbers[0]) - set(case.granted[-1:] if case is not None else ())
    if len(others) == 1 and day not in others:  # 我说的是30号，谁让你批到5号的
        day, guessed = others.pop(), {"guessed": True}
    slots = {"what": "extension", "item": {"number": numbers[0], **guessed}, "until": day.isoformat()}
    return Reading(Intent.APPROVE, slots) if case is not None else None


def _granted_today(message: Message, numbers: Sequence[str], work: Work) -> bool:
    case = work.cases.get(numbers[0]) if len(numbers) == 1 else None
    his = case is not None and extensions.may_put_right(case, message.sender)
    return case is not None and his and case.steps[-1].at.date() == message.today


_PUTS_RIGHT = frozenset({Intent.AMEND, Intent.EXTEND_ITEM, Intent.APPROVE, Intent.OTHER})


# ---------------------------------------------------------------------- which of them


def before_him(
    message: Message, work: Work, waiting: Sequence[ToDecide], since: datetime | None = None
) -> list[ToDecide]:
    """Those that the newest answer or push speaks of.

    Args:
        since: only of a push that came after this moment.
    """
    if since is not None:
        pushed = work.promises.last_to(message.address.private, since)
        text = pushed[0].text if pushed is not None else ""
    else:
        text = before_his_eyes(message, work)
    numbers = problems_in(text)
    return [one for one in waiting if one.case.item.number in [*numbers, *coded_in(text)]]


def shown_numbers(message: Message, work: Work) -> list[str]:
    """The problems that what was just pushed, or answered, speaks of."""
    return problems_in(before_his_eyes(message, work))


def _asks_for_too_long(message: Message, said: Said, work: Work) -> str:
    """8号太久了, where problem 8 waits for more time: that is no day."""
    waiting = (
        one for one in decisions.of(work, message.sender, message.today) if one.matter is Matter.EXTENSION
    )
    return next(
        (one.case.item.number for one in waiting if is_too_long(said.words, one.case.item.number)), ""
    )
