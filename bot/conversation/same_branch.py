"""还有党费，两个人没交: the next problem is of the branch that the last one was found at, or that was asked about."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.conversation.branch_in_hand import WITHIN, in_hand
from bot.conversation.router import Message
from bot.conversation.spoken_of import FRESH, LAST_FEW, shown_last
from bot.conversation.which_problem import people_named
from bot.domain.case import Action, Case
from bot.domain.people import Role
from bot.domain.rectification import Item
from bot.language.cards.card_words import reworded, with_the_right_words
from bot.language.cards.one_field.fields import its_number_first
from bot.language.context.replies import numbers_in
from bot.language.exactly.gist_slots import is_of_all
from bot.language.exactly.no_such_branch import unknown_branch
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.cues import Cue
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import BRANCH
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.language.marking.score_cues import ScoreCue
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

LATELY = timedelta(days=7)
"""So long an inspector may speak of a problem as 那条."""
_MAY_BE_MOVED = frozenset({Intent.OTHER, Intent.AMEND, Intent.CANCEL_ITEM, Intent.REVOKE})

IN_PLACE_OF = "in_place_of"
"""The slot of a finding that names the issued one which it corrects."""


def at_the_same_branch(message: Message, understanding: Understanding, work: Work) -> Understanding | None:
    """The findings with the branch, and 同样期限, that they leave out; the card shows it before anything is written."""
    (first, *others) = understanding.readings or (Reading(Intent.OTHER),)
    if first.intent is Intent.QUERY_STANDING and [one.intent for one in others] == [Intent.QUERY_GAP]:
        return _of_the_same(message, first, others[0])
    if (
        first.intent is Intent.GRADE
        and "branch" not in first.slots
        and (named := _being_graded(message, work))
    ):
        return Understanding(
            tuple(Reading(one.intent, {"branch": named, **one.slots}) for one in (first, *others))
        )
    if any(one.intent is not Intent.ADD_FINDING or "branch" in one.slots for one in others):
        return None
    if first.intent is not Intent.ADD_FINDING or unknown_branch(
        message.reader.marked(message.text, message.sender, message.at)
    ):
        return None
    last = _found_last(message, work)
    branch = first.slots.get("branch") or _of_person(message) or in_hand(message, work)
    slots = {**first.slots, "branch": branch or (last.branch if last else "")}
    if last is not None and message.particulars.same_term:
        slots["due_on"] = last.due_on.isoformat()
    rest = (Reading(one.intent, {**one.slots, "branch": slots["branch"]}) for one in others)
    is_new = slots["branch"] and slots != first.slots
    return Understanding((Reading(first.intent, slots), *rest)) if is_new else None


def one_more_fault(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """还有个，11月党员大会记录没写人数: of who has just issued one it asks nothing about meetings."""
    asks_nothing = not said.asks and [one.intent for one in understanding.readings] == [Intent.QUERY_MISSING]
    last = _found_last(message, work) if asks_nothing and said.says(ProblemCue.ONE_MORE_FAULT) else None
    if last is None or said.first(BRANCH) is not None:
        return None
    sentence = f"{last.branch}检查发现问题：{said.words.partition('，')[2]}"
    return message.reader.read(sentence, message.sender, message.at)


def _of_the_same(message: Message, points: Reading, gap: Reading) -> Understanding | None:
    """三支部多少分，能评上五星不: the second half is not of the asker's own branch."""
    said = message.reader.marked(message.text, message.sender, message.at)
    branch, named = points.slots.get("branch"), set(said.values(BRANCH))
    if named != {branch} or branch in (ALL, gap.slots.get("branch")) or said.names_own_branch():
        return None
    return Understanding((points, Reading(gap.intent, {**gap.slots, "branch": branch})))


def at_the_wrong_branch(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """刚才那条是十八支部的: the problem that he issued last is withdrawn, and issued where it belongs, on one card."""
    if said.asks or not said.says(ProblemCue.OF_ANOTHER_BRANCH) or not said.says(ProblemCue.THAT_FINDING):
        return None
    if understanding.asked is None and any(one.intent not in _MAY_BE_MOVED for one in understanding.readings):
        return None
    last = _found_last(message, work)
    others = {one for one in said.values(BRANCH) if last is not None and one not in (ALL, OWN, last.branch)}
    if last is None or len(others) != 1:
        return None
    return _anew(last, others.pop(), last.problem)


def in_other_words(message: Message, said: Said, work: Work) -> Understanding | None:
    """刚才那条描述改成…: what has been issued is never rewritten; it is withdrawn and issued anew, on one card."""
    if not message.sender.roles or not said.says(ProblemCue.THAT_FINDING):
        return None
    numbers = numbered(as_items(said.part(said.text.partition("“")[0])))
    case = work.cases.get(str(numbers[0])) if numbers else _issued_last(message, work, LATELY)
    if case is None or not case.open or said.branch_name(default=False) not in (None, case.item.branch):
        return None
    words = reworded(said) or with_the_right_words(said, case.item.problem)
    return _anew(case.item, case.item.branch, words) if words and len(numbers) <= 1 else None


def as_it_was_issued(message: Message, work: Work) -> Reading | None:
    """To be shown in its own place: his problem whose number he begins with, else the one that he has just had the receipt of."""
    if not message.sender.roles:
        return None
    number, shown = its_number_first(message.text), shown_last(message, work)
    numbers = {number} if number else set(numbers_in(shown) if shown.startswith("已下达") else ())
    case = work.cases.get(numbers.pop()) if len(numbers) == 1 else None
    if case is None or not case.being_worked_on or case.inspector != message.sender.account:
        return None
    return _anew(case.item, case.item.branch, case.item.problem).readings[0]


def _anew(last: Item, branch: str, words: str) -> Understanding:
    slots = {**as_told(last).slots, "branch": branch, "text": words, IN_PLACE_OF: last.number}
    return Understanding((Reading(Intent.ADD_FINDING, slots),))


def one_in_its_place(card: Sequence[Reading]) -> Iterator[Reading]:
    """十一支部也一样, said to a correction: what is copied from it is a problem of its own."""
    corrected = set[object]()
    for one in card:
        is_a_copy = IN_PLACE_OF in one.slots and one.slots[IN_PLACE_OF] in corrected
        corrected.add(one.slots.get(IN_PLACE_OF))
        yield reading(one.intent, **{**one.slots, IN_PLACE_OF: None}) if is_a_copy else one


def as_told(item: Item) -> Reading:
    """What would issue it as it is."""
    told = {"severity": item.severity.value, "due_on": item.due_on, "indicator": item.indicator}
    return reading(Intent.ADD_FINDING, branch=item.branch, text=item.problem, **told)


def of_their_branch(message: Message, understanding: Understanding, work: Work) -> Understanding:
    """他们有没有人缺课, 扣分明细: for who looks after other branches, the one that the last answer was about."""
    if not message.sender.roles or not message.says(Cue.OF_THEM) or message.says(Cue.SAYS_WHO):
        return understanding
    in_its_words = message.reader.marked(message.text, message.sender, message.at).branch_name(default=False)
    named, own = in_its_words or _shown(message, work), message.sender.branch
    if (urged := _urged_there(message, understanding, work)) is not None:
        return urged
    if not named or any(one.intent in WRITES for one in understanding.readings):
        return understanding
    readings = tuple(
        Reading(one.intent, {**one.slots, "branch": named})
        if one.intent is not Intent.OTHER
        and one.slots.get("branch", own) in (own, ALL)
        and "branches" not in one.slots
        else one
        for one in understanding.readings
    )
    return replace(understanding, readings=readings)


def of_his_own_branch(message: Message, understanding: Understanding) -> Understanding:
    """两个小组都开了吗, of a secretary who is an inspector as well: of others he asks in so many words."""
    both = message.sender.roles == {Role.INSPECTOR} and message.sender.offices
    if not both or message.says(ScoreCue.OF_OTHER_BRANCHES):
        return understanding
    readings = tuple(
        Reading(one.intent, {**one.slots, "branch": message.sender.branch})
        if one.intent is Intent.QUERY_MISSING
        and one.slots.get("branch") == ALL
        and not {"duty", "what"} & set(one.slots)
        else one
        for one in understanding.readings
    )
    return replace(understanding, readings=readings)


def _urged_there(message: Message, understanding: Understanding, work: Work) -> Understanding | None:
    """催一下他们书记, after one branch's problems: not the secretaries of all."""
    (told, *others) = understanding.readings or (Reading(Intent.OTHER),)
    if others or told.intent is not Intent.NOTIFY or {"branch", "branches", "event", WORDS} & set(told.slots):
        return None
    if message.says(Cue.MANY_OF_THEM):
        return None
    for shown, _ in work.inbox.answers(str(message.address), message.at - FRESH, LAST_FEW):
        named = [one.name for one in message.roster.branches if one.name in shown.text]
        if named:
            is_of_problems = len(named) == 1 and ProblemCue.RECTIFYING.is_in(shown.text)
            urged = reading(Intent.NOTIFY, what="item", branch=named[0], until=told.slots.get("until"))
            return Understanding((urged,)) if is_of_problems else None
    return None


def _shown(message: Message, work: Work) -> str:
    """The one branch that the last answer names."""
    shown = shown_last(message, work)
    named = [one.name for one in message.roster.branches if one.name in shown]
    return named[0] if len(named) == 1 else ""


def _being_graded(message: Message, work: Work) -> str:
    inspects = Role.INSPECTOR in message.sender.roles
    return _shown(message, work) or (in_hand(message, work) if inspects else "")


def _of_person(message: Message) -> str:
    """给张华记一条: his branch's."""
    return next((one.branch for one in people_named(message) if message.particulars.is_for(one.name)), "")


def _found_last(message: Message, work: Work) -> Item | None:
    case = _issued_last(message, work)
    return case.item if case is not None else None


def _issued_last(message: Message, work: Work, within: timedelta = WITHIN) -> Case | None:
    touched = work.cases.touched(message.sender.account, message.at - within)
    issued = (case for case in touched if case.steps[0].action is Action.ISSUE)
    return next((case for case in issued if case.inspector == message.sender.account), None)


def of_somebody_there(
    message: Message, alone: Understanding, said: Said, _work: Work
) -> Understanding | None:
    """方浩今年出勤情况, asked by who looks after all: of that man, and not of the asker's own branch."""
    (first, *others) = alone.readings or (Reading(Intent.OTHER),)
    theirs = {one.branch for one in people_named(message) if one.offices and not one.roles}
    if (
        not others
        and first == Reading(Intent.QUERY_ITEMS, {"branch": ALL})
        and len(theirs) == 1
        and not is_of_all(said)
    ):
        return Understanding((Reading(first.intent, {"branch": theirs.pop()}),))  # 潘斌那个整改
    is_of_a_report = first.intent is Intent.QUERY_STANDING and message.particulars.names("述职")
    if not others and is_of_a_report and len(theirs) == 1 and said.first(BRANCH) is None:
        return Understanding((Reading(first.intent, {**first.slots, "branch": theirs.pop()}),))
    if others or first.intent is not Intent.QUERY_MISSING or first.slots.get("duty") != "attendance":
        return None
    names = [one.name for one in people_named(message) if one.branch != message.sender.branch]
    if not names or message.says(Cue.OF_THEM):
        return None
    return Understanding(
        (reading(first.intent, what="colleague_year", names=names, period=first.slots.get("period")),)
    )
