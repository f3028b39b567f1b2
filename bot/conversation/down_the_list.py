"""What a secretary says of his branch's problems, where it is not read well enough otherwise [decision 97, 103]."""

from collections.abc import Iterator, Sequence
from functools import partial

from bot.affairs import problems
from bot.conversation.by_themselves import noted
from bot.conversation.card_of_a_step import number_on
from bot.conversation.deciding import JUST
from bot.conversation.for_others import shown_first
from bot.conversation.last_step import EXCHANGES
from bot.conversation.read_anew import AsUsual, is_his_own, plainly_read
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.conversation.which_problem import FRESH, ours
from bot.domain.case import Action, Case
from bot.language.context.arranged import Arranged, are_swapped, is_no_measure, rearranged
from bot.language.context.down_the_list import (
    OfAProblem,
    calls_them_problems,
    down_the_list,
    without_their_names,
)
from bot.language.context.problem_turns import ListedProblem, problem_turns, spelled_out
from bot.language.context.replies import problems_in
from bot.language.context.verdicts import verdict
from bot.language.context.with_a_step import its_own_words
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.work import Work

A_NOD = 20
"""An answer no longer than this has not changed the subject."""
_STEPS = frozenset({Intent.SUBMIT_ITEM, Intent.PLAN_ITEM, Intent.EXTEND_ITEM})
_EASILY_TAKEN_FOR = _STEPS | {
    Intent.OTHER,
    Intent.NOTIFY,
    Intent.AMEND,
    Intent.VERIFY_ITEM,
    Intent.QUERY_ITEMS,
    Intent.CANCEL,
}


def of_the_listed(message: Message, as_usual: AsUsual, work: Work) -> tuple[PartSaid, ...]:
    """Ready for their handlers, and for one card; nothing where `as_usual` does all of it, or has another matter."""
    theirs = (
        work.cases.of_branch(message.sender.branch) if is_his_own(message) and message.sender.offices else []
    )
    cases = {one.item.number: one for one in filter(ours(message), theirs)}
    if not cases or message.slots.get("what") == "remind_me":
        return ()
    words, shown = clean(message.text), work.cases.shown(str(message.address), message.at - FRESH)
    has_the_list = (
        bool(shown)
        and cases.keys() >= set(shown)
        and not (message.sender.roles and verdict(_marked(message, words)))
    )
    listed = [ListedProblem(one, cases[one].item.problem) for one in (shown if has_the_list else cases)]
    in_view = has_the_list or (calls_them_problems(words) and not message.sender.roles)
    if changed := _changed(message, words, listed, cases, work):
        plain = plainly_read(as_usual)
        is_read = [_what(one)[:3] for one in plain] == [_what(one)[:3] for one in changed]
        is_read = is_read and not any(is_no_measure(str(one.slots.get("note"))) for one in plain)
        return _as_parts(changed) if _is_of_nothing_else(plain, Intent.REVOKE) and not is_read else ()
    spelled = _spelled_out(message, words, work)
    told = down_the_list(spelled, listed, partial(_marked, message), in_view=in_view)
    steps = [step for one in told for step in _steps(message, one)]
    if not steps or not _does_more(
        told, steps, plainly_read(as_usual), is_before_him=has_the_list or spelled != words
    ):
        return ()
    left = (noted(f"{one.number}号没有登记什么，还是原来那样。") for one in told if not one.is_clear)
    return (*(PartSaid(message.text, one) for one in left), *_as_parts(steps))


def _spelled_out(message: Message, words: str, work: Work) -> str:
    if spelled_out(words, "1", "某") == words:
        return words
    shown, last = (
        problems_in(shown_last(message, work)),
        problems.last_step(work, message.sender, message.at - JUST),
    )
    he = message.roster.person(last.responsible) if last is not None and last.responsible else None
    return spelled_out(words, shown[0] if len(shown) == 1 else "", he.name if he else "")


def _marked(message: Message, words: str) -> Said:
    return message.reader.marked(words, message.sender, message.at)


def _as_parts(steps: Sequence[Reading]) -> tuple[PartSaid, ...]:
    return tuple(PartSaid(f"{number_on(one)}号", Understanding((shown_first(one),))) for one in steps)


def _is_of_nothing_else(plain: Sequence[Reading], *but: Intent) -> bool:
    return all(one.intent in _EASILY_TAKEN_FOR or one.intent in but for one in plain)


def _does_more(
    told: Sequence[OfAProblem], steps: Sequence[Reading], plain: Sequence[Reading], *, is_before_him: bool
) -> bool:
    """Several plans are always shown; one, where the usual reading has lost who or when, or takes him for a measure."""
    taken = [one for one in plain if one.intent in _STEPS]
    plans = [one for one in steps if one.intent is Intent.PLAN_ITEM]
    if (
        len(plans) == len(plain) == 1
        and "note" not in plans[0].slots
        and is_no_measure(str(plain[0].slots.get("note")))
    ):
        return True
    others = [
        one
        for one in plain
        if one.intent is not Intent.OBJECT_ITEM or number_on(one) not in map(number_on, plans)
    ]
    if not _is_of_nothing_else(others) or (
        set(map(_what, steps)) <= set(map(_what, taken)) and len(plans) < 2
    ):
        return False
    items, unclear = set(map(number_on, taken)), {one.number for one in told if not one.is_clear}
    if items & unclear and items.issuperset(map(number_on, steps)):
        return False
    if len(steps) > 1:
        return True
    if len(told) == 1 and plans and [one.intent for one in taken] == [Intent.PLAN_ITEM]:
        is_astray = str(plans[0].slots["name"]) in str(taken[0].slots.get("note"))
        return is_astray or any(
            name not in taken[0].slots for name in ("name", "due_on") if name in plans[0].slots
        )
    if len(told) == 1 and any(one.intent in (*_STEPS, Intent.AMEND) or WORDS in one.slots for one in plain):
        return False  # with its reason and its measures
    return is_before_him or any(one.plan.is_an_order for one in told)


def _steps(message: Message, told: OfAProblem) -> Iterator[Reading]:
    if told.is_done:
        yield reading(Intent.SUBMIT_ITEM, item=_item(told.number), note=its_own_words(told.words) or None)
    if told.plan.who is not None:
        yield _planned(told.number, told.plan)
    if told.later:
        with_why, without = (
            message.reader.closely(f"{told.number}号{told.later}{why}", message.sender, message.at).readings
            for why in (f"，{told.why_later}".rstrip("，"), "")
        )
        if without[0].intent is Intent.EXTEND_ITEM:
            yield with_why[0] if list(map(_what, with_why)) == [_what(without[0])] else without[0]


def _planned(number: str, plan: Arranged) -> Reading:
    name = plan.who.name if plan.who is not None else None
    return reading(
        Intent.PLAN_ITEM, item=_item(number), name=name, due_on=plan.by, note=plan.measures or None
    )


def _item(number: str) -> dict[str, object]:
    return {"number": number, "guessed": True}


def _what(one: Reading) -> tuple[object, ...]:
    return one.intent, number_on(one), *(one.slots.get(name) for name in ("name", "due_on", "until", "days"))


def _changed(
    message: Message, words: str, listed: Sequence[ListedProblem], cases: dict[str, Case], work: Work
) -> list[Reading]:
    """Of the plans that he has just been told of. A change is a new plan, which keeps what is not changed."""
    plans = {
        number: Arranged(message.roster.person(one.responsible), step.until, step.note)
        for number, one in cases.items()
        for step in one.steps[-1:]
        if step.action is Action.PLAN and step.by == message.sender.account and message.at - step.at <= JUST
    }
    answers = work.inbox.answers(str(message.address), message.at - JUST, EXCHANGES) if plans else []
    last = problems_in(next((one.text for one, _ in answers if len(one.text) > A_NOD), ""))
    plans = {number: one for number, one in plans.items() if number in last}
    turns = problem_turns(words, listed, in_view=True) if plans else []
    if not plans or len(turns) > 1:
        return []
    said = without_their_names(words, turns, partial(_marked, message))
    if (
        are_swapped(said)
        and len(plans) == len("甲乙")
        and {one.who for one in plans.values()} >= set(said.known())
    ):
        pairs = zip(plans.items(), reversed(plans.values()), strict=True)
        return [_planned(number, Arranged(other.who, one.by, one.measures)) for (number, one), other in pairs]
    his = [number for number, one in plans.items() if one.who in said.known()]
    are_alike = len({one.who for one in plans.values()}) == 1
    numbers = turns[0].numbers if turns else his or list(plans)
    changed = []
    for number in numbers:
        now = plans.get(number) or Arranged(list(plans.values())[-1].who)
        new = rearranged(said, now)
        if (
            new is None
            or (number not in plans and new.who != now.who)
            or (new.who and not (turns or his or are_alike))
        ):
            return []
        if new.by is not None and new.by > problems.due(message.house, cases[number]):
            return []  # that is more time, and has to be asked for
        changed.append(_planned(number, Arranged(new.who or now.who, new.by or now.by, now.measures)))
    return changed
