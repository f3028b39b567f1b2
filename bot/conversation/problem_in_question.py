"""司马俊他们怎么写的, 七支部重报了没有, 十三支部的呢: who oversees the problems asks after one as he knows it [decision 247].

It is found by its number, its branch, that branch's secretary, its matter, or the answer before. Nothing is written by it.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial

from bot.affairs import problems
from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.for_others import shown_first
from bot.conversation.handling import together
from bot.conversation.hearing import MustWrite
from bot.conversation.in_doubt import NOT_SURE
from bot.conversation.joining import joined
from bot.conversation.problem_named import branches_called, by_number, by_words, how_it_stands
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, SecondTry, Tried, card_of, or_another_card, or_rather
from bot.conversation.which_problem import FRESH, likest
from bot.domain.case import Case, Stage
from bot.language.context import after_a_problem as words
from bot.language.context import how_it_went, replies
from bot.language.context.after_a_problem import After
from bot.language.context.verdicts import verdict
from bot.language.exactly.whose_problem import OF_BRANCHES, branches_named
from bot.language.figures.question import FIGURES
from bot.language.figures.sheet import SHEET
from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL
from bot.language.marking.said import Said
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work

IN_FULL = 2
"""So many are told with all their steps; more are listed."""
_A_QUESTION_MAY_SEEM = frozenset({Intent.RETURN_ITEM, Intent.VERIFY_ITEM, Intent.ADD_FINDING, Intent.NOTIFY})


@dataclass(frozen=True, slots=True)
class InQuestion:
    """How far they take the place of the usual answer.

    `is_sure`: also of one about something else. `is_by_branch`: of one that lists other branches beside them.
    `is_a_guess`: only of one that has understood nothing. `is_hedged`: he is told that they may not be meant.
    """

    cases: Sequence[Case]
    is_sure: bool
    is_by_branch: bool
    is_a_guess: bool
    is_hedged: bool


def answered(
    message: Message, usual: Callable[[], Reply], alone: AnswersAlone, work: Work, *, may_write: bool
) -> Reply:
    """The usual answer, where that tells of them.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    if not message.sender.roles & problems.LOOKS_EVERYWHERE or message.slots.get("what") in (FIGURES, SHEET):
        return usual()
    said = message.reader.marked(message.text, message.sender, message.at)
    passes = words.ends_in_a_pass(said.words)
    after = After.SURELY if passes else words.how_surely(said)
    found = _in_question(message, said, after, work) if after else None
    if found is None:
        return usual()
    if not may_write:
        raise MustWrite
    if passes:
        return or_another_card(message, usual, partial(_to_be_closed, message, found.cases, work), work)

    def told() -> Reply:
        reply = together(message, _readings(found.cases), work)
        return joined([Reply(NOT_SURE), reply]) if found.is_hedged else reply

    card = waiting.current(message, work)
    if (
        card is not None
        and words.only_wants_to_see(said.words)
        and any(_is_on(card, one) for one in found.cases)
    ):
        return joined([alone("取消"), told()])
    is_needed = partial(_has_missed_them, found, said, work.cases.open())
    if card is not None and card.shown and not words.only_wants_to_see(said.words):
        is_needed = partial(_unless_it_is_a_card, is_needed)  # what he says may change the one that waits
    return or_rather(message, usual, [SecondTry(is_needed, told, lambda one: not one.is_refused)], work)


def _to_be_closed(message: Message, cases: Sequence[Case], work: Work, usual: Tried) -> Instead | None:
    """…原件看了，金额一致，可以销号: all that he has checked has hidden the verdict."""
    is_of_the_visit = [one.slots.get("what") for one in usual.waits] == ["inspected"]
    if len(cases) != 1 or cases[0].stage is not Stage.SUBMITTED or not (usual.is_poor or is_of_the_visit):
        return None
    item = {"number": cases[0].item.number, "guessed": True}
    return card_of(message, [shown_first(Reading(Intent.VERIFY_ITEM, {"item": item}))], work)


def _in_question(message: Message, said: Said, after: After, work: Work) -> InQuestion | None:
    cases = work.cases.open()
    before = _before_him(message, cases, work)
    is_of_its_course = after >= After.PERHAPS or (after is After.TURNS and bool(before))
    named, called = branches_named(said), branches_called(message, said, cases)
    asking = [one for one in cases if one.request is not None]
    if numbered := by_number(said, cases):
        found, is_sure = numbered, is_of_its_course and not said.event()
    elif words.is_of_a_duty(said.words):
        return None
    elif branches := list(dict.fromkeys([*named, *called])):
        found = [one for branch in branches for one in _of_a_branch(said, branch, cases, before)]
        is_sure = (is_of_its_course and bool(before or called)) or _names_its_matter(said, found)
    elif alike := by_words(said.words, cases):
        alike = alike if words.names_several(said.words) else likest(said.words, alike) or alike
        found = _fitting(said, [one for one in alike if one in before] or alike, ())
        is_sure = _names_its_matter(said, found) or all(one in before for one in found)
        found = found if is_sure else []
    elif message.intent is Intent.HELP and not words.points_at_it(said.words):
        return None  # 怎么验收
    elif asking and words.is_of_the_requests(said.words) and not any(one in asking for one in before):
        found, is_sure = asking, True
    elif len(before) == 1 and (is_of_its_course or words.points_at_it(said.words)):
        found, is_sure = before, is_of_its_course and words.points_at_it(said.words)
    elif words.is_of_the_requests(said.words):
        found, is_sure = asking, True
    else:
        return None
    if not found or words.has_another_subject(said, [one.item.problem for one in found]):
        return None
    is_sure = is_sure or after is After.SURELY
    is_plain = after is After.SURELY or (
        is_sure and bool(numbered or before or _names_its_matter(said, found))
    )
    return InQuestion(found, is_sure, bool(named or called), not (is_sure or is_of_its_course), not is_plain)


def _before_him(message: Message, cases: Sequence[Case], work: Work) -> list[Case]:
    """Those that the card that waits is of; else those that the last answer tells of."""
    card = waiting.current(message, work)
    if card is not None and (urged := [one for one in cases if _is_on(card, one)]):
        return urged
    last = work.inbox.last_answer(str(message.address), message.at - FRESH)
    shown = last[0].text if last is not None else ""
    numbers = [*replies.numbers_in(shown), *replies.coded_in(shown)] * (not how_it_went.tells_points(shown))
    return [one for one in cases if one.item.number in numbers]


def _is_on(card: Pending, case: Case) -> bool:
    """It would judge that problem, or remind its branch."""
    return bool(card.shown) and any(
        one.slots.get("branch") == case.item.branch
        if one.intent is Intent.NOTIFY
        else str(one.slots.get("item")) == case.item.number
        for one in waiting.waits(card).readings
    )


def _of_a_branch(said: Said, branch: str, cases: Sequence[Case], before: Sequence[Case]) -> list[Case]:
    theirs = [one for one in cases if one.item.branch == branch]
    return by_words(said.words, theirs) or _fitting(said, theirs, before)


def _fitting(said: Said, cases: Sequence[Case], before: Sequence[Case]) -> list[Case]:
    """Those that are as far as his words say, or as the ones before."""
    asking = [one for one in cases if one.request is not None]
    handed_in = [one for one in cases if one.stage is Stage.SUBMITTED]
    if asking and (words.is_of_a_request(said.words) or (before and all(one.request for one in before))):
        return asking
    return handed_in if handed_in and words.is_of_a_handing_in(said.words) else list(cases)


def _names_its_matter(said: Said, cases: Sequence[Case]) -> bool:
    return bool(by_words(said.words, cases, 1 if words.names_one(said.words) else 2))


def _readings(cases: Sequence[Case]) -> list[Reading]:
    if len(cases) <= IN_FULL:
        return list(map(how_it_stands, cases))
    first, *others = dict.fromkeys(one.item.branch for one in cases)
    return [
        Reading(
            Intent.QUERY_ITEMS,
            {"branch": ALL, OF_BRANCHES: [first, *others]} if others else {"branch": first},
        )
    ]


def _unless_it_is_a_card(is_needed: Callable[[Tried], bool], usual: Tried) -> bool:
    return not how_it_went.is_a_card(usual.reply.text) and is_needed(usual)


def _has_missed_them(found: InQuestion, said: Said, all_open: Sequence[Case], usual: Tried) -> bool:
    shown = usual.reply.text
    asks = verdict(said) is None and words.only_asks(said.words)
    if usual.wrote or (
        not asks and (usual.is_refused or usual.reply.document or how_it_went.is_withheld(shown))
    ):
        return False
    if how_it_went.is_a_card(shown):
        may_seem = all(one.intent in _A_QUESTION_MAY_SEEM for one in usual.waits)
        if any(WORDS in one.slots for one in usual.waits) and words.has_words_passed_on(said.words):
            return False
        return may_seem and (asks or words.only_wants_to_see(said.words))
    if found.is_a_guess:
        return how_it_went.has_understood_nothing(shown)
    told = [one for one in all_open if one.item.problem in shown and one.item.branch in shown]
    branches = {one.item.branch for one in found.cases}
    if all(one.item.problem in shown for one in found.cases) and not how_it_went.puts_it_aside(shown):
        return found.is_by_branch and any(one.item.branch not in branches for one in told)
    return (
        found.is_sure
        or bool(told and not how_it_went.tells_points(shown))
        or usual.is_poor
        or how_it_went.has_no_answer(shown)
    )
