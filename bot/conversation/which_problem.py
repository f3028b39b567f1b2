"""Which problem a sentence is about: named by number, by place, in words, or not at all.

第N条 and N号 mean the problem of that 编号, else the N-th of the list last shown in this chat; what fits two ways is
asked about, what was only guessed is confirmed before anything is written [inspection 11].
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from itertools import compress

from bot import wording
from bot.affairs import problems
from bot.conversation.problem_named import by_words
from bot.conversation.router import Message, Proposal, Question
from bot.conversation.spoken_of import shown_last
from bot.domain.case import Case
from bot.domain.people import Person
from bot.domain.rectification import Item
from bot.domain.refused_work import NoSuchItem
from bot.language.context import pointing
from bot.language.context.replies import problems_in
from bot.language.exactly.whose_problem import OF_BRANCHES
from bot.language.intents import SHOWN_FIRST, Choice, Intent
from bot.language.marking.problem_cues import ProblemCue
from bot.language.text.likeness import likest_of, share_in
from bot.store.work import Work

IN_PRIVATE = "整改事项的内容已私信您。"
"""What a group reads: problems name branches, and may name people."""
CHOICES = 6
SHORT = 12
PLACES = 2
FRESH = timedelta(minutes=15)
"""So long somebody still has a list before him, and may point at it."""
ENOUGH = 0.6
"""So many of the words' pairs of characters must stand in the problem for it to be meant."""

_SHOW_A_GUESS = frozenset(
    {
        Intent.CANCEL_ITEM,
        Intent.REGRADE_ITEM,
        Intent.PLAN_ITEM,
        Intent.SUBMIT_ITEM,
        Intent.EXTEND_ITEM,
        Intent.VERIFY_ITEM,
        Intent.RETURN_ITEM,
    }
)
"""Their handlers write nothing of a problem that was only spoken of."""

Fits = Callable[[Case], bool]


@dataclass(frozen=True, slots=True)
class Meant:
    """A problem that is meant; `certain` when it was named by its number, not found by what fits."""

    case: Case
    certain: bool
    spoken_of: bool = False  # others fit as well, and nothing in the message tells them apart


def meant(message: Message, work: Work, fits: Fits, none: str) -> Meant | Question:
    """The problem a message is about, or what to ask back.

    Args:
        fits: whether the step that was asked for can be taken of it; decides between several.
        none: what is missing when nothing fits ("待验收的问题").

    Raises:
        NoSuchItem: nothing fits.
    """
    named, branches = message.slots.get("item"), message.slots.get(OF_BRANCHES, ())
    if isinstance(named, dict) and "number" in named:  # chosen from an offer, or found by what waits
        return Meant(_numbered(work, str(named["number"])), certain=not is_guessed(message))
    if isinstance(named, str | int) and is_guessed(message):
        return Meant(_numbered(work, str(named)), certain=False)
    if not message.confirmed and (number := coded(message, work)):
        return Meant(_numbered(work, number), certain=True)
    if named is not None and not isinstance(named, dict):
        one = _by_number(message, work, str(named), fits)
        elsewhere = isinstance(one, Meant) and branches and one.case.item.branch not in branches
        return Meant(one.case, certain=message.confirmed) if isinstance(one, Meant) and elsewhere else one
    seen = [
        case
        for case in problems.visible(work, message.sender)
        if not branches or case.item.branch in branches
    ]
    candidates = [case for case in seen if fits(case)]
    if named is not None and (candidates or not branches):
        return _by_words(message, work, str(named["text"]), seen, fits)
    if not candidates and message.intent is Intent.VERIFY_ITEM:
        shown = [*work.cases.shown(str(message.address), message.at - FRESH)]
        if just := [case for case in seen if [case.item.number] == shown]:
            return Meant(just[0], certain=True)  # its handler says why it cannot be closed
    if not candidates:
        raise NoSuchItem(f"{wording.listed(branches)}{none}")
    likely = pointed_at(message, work, candidates) or likest(message.said, candidates)
    if len(candidates) > 1 and not likely and (just := _just_spoken_of(message, work, candidates)):
        return Meant(just[0], certain=False, spoken_of=True)
    candidates = likely or candidates
    return Meant(candidates[0], certain=False) if len(candidates) == 1 else _which(message, work, candidates)


def coded(message: Message, work: Work) -> str:
    """The number that is named as the office's old lists have it."""
    seen = problems.visible(work, message.sender) if message.says(ProblemCue.CODED_NUMBER) else []
    numbers = (case.item.number for case in seen if not case.item.number.isdecimal())
    return next((one for one in numbers if message.particulars.names(one)), "")


def is_guessed(message: Message) -> bool:
    """Whether it was found by what lies before the sender, not named: then it is shown before it is written."""
    named = message.slots.get("item")
    put_right = SHOWN_FIRST in message.slots and not message.confirmed  # its card has had no yes
    return put_right or (isinstance(named, dict) and "guessed" in named)


def offer(message: Message, work: Work, cases: Sequence[Case], text: str) -> Question:
    """Several fit: offered with their numbers, and remembered as shown."""
    offered = list(cases)[:CHOICES]
    show(message, work, offered)
    by_place = not any(case.item.number.isdecimal() for case in offered)  # else two would be called 1号
    choices = tuple(
        Choice(short(case.item, place * by_place), {"item": {"number": case.item.number}})
        for place, case in enumerate(offered, 1)
    )
    return Question(text, choices)


def show(message: Message, work: Work, cases: Sequence[Case]) -> None:
    """Remember the list that this chat is shown: 第2条 may mean the second of it."""
    numbers = [case.item.number for case in cases]
    work.cases.show(str(message.address), numbers)
    work.cases.show(_spoken_of(message), numbers)


def speak_of(message: Message, work: Work, case: Case) -> None:
    """Remember that this one is spoken of: 这条 means it, while 第2条 still is the second of the list."""
    work.cases.show(_spoken_of(message), [case.item.number])


def _spoken_of(message: Message) -> str:
    return f"{message.address}?"


def propose(
    message: Message,
    case: Case,
    title: str,
    facts: tuple[tuple[str, str], ...],
    note: str = "",
    intent: Intent | None = None,
) -> Proposal:
    """Ask whether this is to be done of it; the yes names it by its number. Who may not do it is refused before."""
    slots = {**message.slots, "item": case.item.number}
    return Proposal(title, facts, slots, note, intent=intent, correctable=False)


def described(message: Message, case: Case) -> tuple[tuple[str, str], ...]:
    """What a confirmation shows of it."""
    return (
        ("支部", case.item.branch),
        ("问题", problems.label(case.item)),
        ("期限", f"{wording.day_of_week(problems.due(message.house, case))}前"),
    )


def ours(message: Message) -> Fits:
    """What the sender's own branch is working on."""
    branch = message.sender.branch_on(message.today)
    return lambda case: case.item.branch == branch and case.being_worked_on


# ---------------------------------------------------------------------- by number, by words


def people_named(message: Message) -> list[Person]:
    """Whoever is called by his full name, of whatever branch: who looks after all speaks of all."""
    return others_named(message) if message.sender.roles & problems.LOOKS_EVERYWHERE else []


def others_named(message: Message) -> list[Person]:
    return [one for one in message.roster.named_in(message.said) if one != message.sender]


def person_called(message: Message, name: str) -> Person | None:
    """Of his own branch; for who has to do with all branches, the only one of that name."""
    elsewhere = message.roster.named(name) if message.sender.roles else []
    ours = message.roster.member_named(message.sender.branch, name, message.today)
    return ours or (elsewhere[0] if len(elsewhere) == 1 else None)


def pointed_at(message: Message, work: Work, cases: Sequence[Case]) -> list[Case]:
    """What 最后一条, 第一条 or 这条 may mean of what this chat saw a moment ago; or what is quoted."""
    if quoted := [case for case in cases if _says_number(message.quoted, case.item.number)]:
        return quoted
    since, place = message.at - FRESH, pointing.place(message.text)
    if place is None:
        numbers = work.cases.shown(_spoken_of(message), since) if pointing.points(message.text) else []
    else:
        shown = work.cases.shown(str(message.address), since)
        numbers = shown[place:][:1] if -len(shown) <= place < len(shown) else []
    return [case for case in cases if case.item.number in numbers]


def _just_spoken_of(message: Message, work: Work, cases: Sequence[Case]) -> list[Case]:
    """还是让王芳弄吧: the one that the last answer was about."""
    numbers = problems_in(shown_last(message, work)) if message.intent in _SHOW_A_GUESS else []
    return [case for case in cases if [case.item.number] == numbers]


def _by_number(message: Message, work: Work, number: str, fits: Fits) -> Meant | Question:
    coded = work.cases.get(number)
    if coded is not None and not problems.sees(message.sender, coded.item.branch, message.today):
        coded = None
    shown = work.cases.shown(str(message.address))
    place = int(number) if number.isdecimal() else 0
    placed = work.cases.get(shown[place - 1]) if 1 <= place <= len(shown) else None
    has_its_own = placed is not None and placed.item.number.isdecimal()
    if coded and (coded.open or has_its_own) and not fits(coded) and _says_number(message.text, number):
        placed = (
            None  # 2号 is that problem, though it is not so far yet or is over, and not the second of a list
        )
    either = {case.item.number: case for case in (coded, placed) if case is not None}
    fitting = [case for case in either.values() if fits(case)]
    # what was confirmed was proposed by its number, not by a place
    if len(fitting) > 1 and not message.confirmed and not _says_number(message.text, number):
        return _which(message, work, fitting)
    candidates = fitting or list(either.values())
    if not candidates and len(alike := _by_its_matter_or_term(message, work, fits)) == 1:
        return Meant(alike[0], certain=False, spoken_of=True)  # 展板24号来不及: the number was a day
    if not candidates:
        raise NoSuchItem(f"{number}号" if number.isdecimal() else number)
    return Meant(candidates[0], certain=True)


def by_its_matter(message: Message, among: Sequence[Case], fits: Fits) -> list[Case]:
    """Those that fit, of the open ones whose matter is named."""
    return list(filter(fits, by_words(message.said, [case for case in among if case.open])))


def _by_its_matter_or_term(message: Message, work: Work, fits: Fits) -> list[Case]:
    seen = problems.visible(work, message.sender) if message.intent in _SHOW_A_GUESS else []
    fitting = [case for case in seen if fits(case)]
    its_term = [
        case for case in fitting if _says_number(message.text, str(problems.due(message.house, case).day))
    ]
    return by_words(message.said, fitting) or its_term


def _says_number(text: str, number: str) -> bool:
    """3号, 编号3: what the lists call it. 第3条 may be its place as well."""
    spoken = wording.ordinal(int(number)).removeprefix("第") if len(number) <= PLACES else number
    return pointing.by_number(text, number, spoken)


def _by_words(message: Message, work: Work, words: str, seen: Sequence[Case], fits: Fits) -> Meant | Question:
    alike = {case.item.number: share_in(words, case.item.problem) for case in seen}
    best = max(alike.values(), default=0.0)
    best_of_all = [case for case in seen if alike[case.item.number] == best >= ENOUGH]
    # where the words fit nothing, what the step fits is offered: nobody has to quote a list
    fitting = [case for case in best_of_all or seen if fits(case)] or best_of_all
    fitting = fitting if best_of_all else likest(message.said, fitting) or fitting
    if not fitting:
        raise NoSuchItem(f"“{words}”")
    if len(fitting) > 1:
        return _which(message, work, fitting)
    return Meant(fitting[0], certain=bool(best_of_all) and best == 1.0)


def likest(text: str, cases: Sequence[Case]) -> list[Case]:
    """Those whose matter is named in a text (党费高翔交了), by words that the others have not; none where none is."""
    return list(compress(cases, likest_of(text, [case.item.problem for case in cases])))


def _numbered(work: Work, number: str) -> Case:
    case = work.cases.get(number)
    if case is None:
        raise NoSuchItem(f"编号{number}")
    return case


def _which(message: Message, work: Work, cases: Sequence[Case]) -> Question:
    return offer(message, work, cases, _ask_which(len(cases) - CHOICES))


# ---------------------------------------------------------------------- the sentences


def short(item: Item, place: int = 0) -> str:
    """Without a `place`, one of the office's old lists goes by its own number."""
    problem = item.problem if len(item.problem) <= SHORT else f"{item.problem[: SHORT - 1]}…"
    called = f"{item.number}号" if item.number.isdecimal() else f"{place}号" if place else item.number
    return f"{called} {problem}"


def _ask_which(more: int) -> str:
    return f"请问是哪一条？{f'还有{more}条没有列出，可以直接说编号。' if more > 0 else ''}"
