"""4号他们交的我看看, 电视机那个: what only those know for a problem who know the list [decision 48]."""

from collections.abc import Sequence

from bot.affairs import problems
from bot.affairs.records import REVOCABLE
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain.case import Action, Case, Stage
from bot.domain.people import Role
from bot.language.context import pointing
from bot.language.context.after_a_problem import calls
from bot.language.context.pointing import may_be_problems
from bot.language.context.replies import numbers_in, problems_in
from bot.language.context.standing_apart import only_whether
from bot.language.context.subject.parts import counts
from bot.language.context.verdicts import Verdict, puts_something_off, reason, verdict
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.items import numbered
from bot.language.marking.marks import BRANCH
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.language.slots.fills import OF_ITEMS
from bot.language.slots.nudging import WORDS
from bot.language.text.likeness import telling_pairs
from bot.store.work import Work

SEVERAL = 3
SHIFTED = 2
"""By so many days a term is moved that falls on a weekend."""
_MAY_BE_A_STEP = (OF_ITEMS & WRITES) | {Intent.HELP}
_MAY_RESEMBLE = frozenset(
    {Intent.QUERY_MISSING, Intent.QUERY_OWN, Intent.QUERY_STANDING, Intent.QUERY_ITEMS, Intent.ADD_FINDING}
)


def named(message: Message, said: Said, work: Work) -> list[Case]:
    """The open ones whose number is said; else those whose matter is, at the branch that is named."""
    cases = open_ones(message, work)
    branch = said.branch_name(default=False)
    alike = by_words(said.words, [case for case in cases if branch in (None, ALL, case.item.branch)])
    ours = [case for case in alike if case.item.branch == message.sender.branch]
    return by_number(said, cases) or ours or alike


def open_ones(message: Message, work: Work) -> list[Case]:
    if message.sender.roles & problems.LOOKS_EVERYWHERE:
        return work.cases.open()
    return [case for case in work.cases.of_branch(message.sender.branch) if case.open]


def branches_called(message: Message, said: Said, cases: Sequence[Case]) -> list[str]:
    """方浩他们, 伟民那边: those of these problems' branches whose secretary is spoken of."""
    branches = dict.fromkeys(one.item.branch for one in cases)
    leading = {one: person for one in branches if (person := message.roster.secretary(one, message.today))}
    names = {person.name for person in leading.values()}
    return [
        branch
        for branch, person in leading.items()
        if person != message.sender and calls(said.words, person.name, names - {person.name})
    ]


def by_number(said: Said, cases: Sequence[Case]) -> list[Case]:
    numbers = {*pointing.may_be_problems(said.words), *map(str, numbered(said))} - pointing.denied(said.words)
    return [case for case in cases if case.item.number in numbers]


def by_words(words: str, cases: Sequence[Case], least: int = 1) -> list[Case]:
    """Two that are worded alike are both meant."""
    texts = {case.item.problem for case in cases}
    telling = {text: telling_pairs(text, list(texts - {text})) for text in texts}
    return [case for case in cases if sum(pair in words for pair in telling[case.item.problem]) >= least]


def by_the_list(message: Message, alone: Understanding, work: Work) -> PartSaid | None:
    """3号笔记24号来不及: read once more, where the list tells problems from days, or one of them is only said to wait."""
    numbers = pointing.numbers_with_words(message.text)
    intents = {one.intent for one in alone.readings}
    if not numbers or message.tap or not intents <= _MAY_BE_A_STEP:
        return None
    cases = open_ones(message, work)
    listed = {case.item.number for case in cases}
    sure = {
        number
        for number, words in numbers
        if number in listed
        if words.startswith("问题") or any(case.item.number == number for case in by_words(words, cases))
    }
    is_done = intents == {Intent.SUBMIT_ITEM}
    text = pointing.before_what_is_not_yet(message.text, listed) if is_done else message.text
    read = {str(one.slots["item"]) for one in alone.readings if "item" in one.slots}
    if sure and (not read or read & {number for number, _ in numbers} - listed):
        text = pointing.spelled_out(text, sure, listed)
    if text == message.text:
        return None
    found = message.reader.closely(text, message.sender, message.at)
    steps = found.readings and all(
        one.intent in OF_ITEMS & WRITES and "item" in one.slots for one in found.readings
    )
    if not steps or found == alone or (found.asked is not None and not only_whether(found)):
        return None
    return PartSaid(text, Understanding(tuple(map(shown_first, found.readings))))


def asked_about(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """A question that says 六号问题, or a branch and several words of its problem, is of that, whatever else it resembles."""
    if [one.intent for one in alone.readings] == [Intent.EXTEND_ITEM] and said.says(Cue.ONLY_TO_SEE):
        return (
            Understanding(tuple(map(how_it_stands, cases))) if (cases := named(message, said, work)) else None
        )
    if not alone.readings or any("item" in one.slots for one in alone.readings) or alone.parts:
        return None
    first, branch = alone.readings[0], said.branch_name(default=False)
    if (
        first.intent is Intent.ADD_FINDING
        and alone.asked is None
        and first.slots.keys() & {"due_on", "severity"}
    ):
        return None  # with its term, it is a new one
    asks = (
        said.asks
        or said.says(Cue.ONLY_TO_SEE)
        or said.says(ProblemCue.WHETHER_PUT_RIGHT)
        or said.says(ProblemCue.WHO_IS_MEANT)
    )
    of_papers = (
        said.says(Cue.PAPERS)
        and "event" not in first.slots
        and first.slots.get("duty", "inspection") == "inspection"
        and first.slots.get("what", "all") == "all"
    )
    is_of_problems = any(one.intent is Intent.QUERY_ITEMS for one in alone.readings)
    is_that_one = of_papers or (
        (said.says(Cue.SAYS_THAT_ONE) or said.says(ProblemCue.BY_ITS_MATTER))
        and (is_of_problems or said.says(ProblemCue.WHETHER_PUT_RIGHT))
    )
    if first.intent is Intent.QUERY_RULE and said.says(ProblemCue.AM_I_ONE_OF_THEM):
        alike = by_words(said.words, work.cases.of_branch(message.sender.branch))
        return Understanding((how_it_stands(alike[0]),)) if len(alike) == 1 and alike[0].open else None
    is_named = numbered(said) or (branch and message.sender.roles) or is_that_one
    may_be = first.intent in _MAY_RESEMBLE or (
        first == Reading(Intent.OTHER) and said.says(ProblemCue.WHO_IS_MEANT)
    )
    if (
        not asks
        or not may_be
        or not is_named
        or (counts(said.words) and first.slots.get("what") and not numbered(said))
    ):
        return None
    cases = open_ones(message, work)
    theirs = [case for case in cases if case.item.branch == branch]
    least = 1 if said.says(ProblemCue.WHETHER_PUT_RIGHT) else SEVERAL
    says_which = said.says(ProblemCue.SAYS_PROBLEM) or (
        said.says(ProblemCue.WHETHER_PUT_RIGHT) and bool(numbered(said))
    )
    meant = by_number(said, cases) if says_which else by_words(said.words, theirs, least)
    if not meant and is_that_one:
        alike = by_words(said.words, theirs or cases)
        meant = [case for case in alike if case.item.number in numbers_in(shown_last(message, work))] or alike
    return Understanding((how_it_stands(meant[0]),)) if len(meant) == 1 else None


def why_sent_back(message: Message, _alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """咋给我打回来了: of those of his branch that have just been."""
    if not said.says(ProblemCue.WHY_SENT_BACK) or said.says(Cue.LEAVE) or said.says(ProblemCue.HANDS_IT_IN):
        return None
    ours = work.cases.of_branch(message.sender.branch) if message.sender.offices else []
    back = [case for case in ours if case.steps and case.steps[-1].action is Action.RETURN]
    meant = by_number(said, back) or back
    return Understanding(tuple(map(how_it_stands, meant))) if 0 < len(meant) < SEVERAL else None


def to_be_handed_in(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """公开栏看过了没问题，报上去吧: the one of ours whose matter is named; shown first."""
    only_shows = [one.intent for one in alone.readings] in ([Intent.QUERY_ITEMS], [Intent.OTHER])
    if not only_shows or not said.says(ProblemCue.SEND_IT_UP) or not message.sender.offices:
        return None
    ours = [case for case in work.cases.of_branch(message.sender.branch) if case.being_worked_on]
    shown = problems_in(shown_last(message, work))
    meant = by_number(said, ours) or by_words(said.words, ours)
    meant = meant or [case for case in ours if case.item.number in shown]
    item = {"number": meant[0].item.number, "guessed": True} if len(meant) == 1 else None
    return Understanding((Reading(Intent.SUBMIT_ITEM, {"item": item}),)) if item else None


def to_be_closed(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """电视机那个也销了: the one that has been handed in and whose matter is named; shown first."""
    unclear = alone.asked is not None or [one.intent for one in alone.readings] == [Intent.OTHER]
    if (
        not unclear
        or not message.sender.roles
        or not said.says(ProblemCue.CLOSES_IT)
        or verdict(said) is not Verdict.YES
    ):
        return None
    meant = named(message, said, work)
    if len(meant) != 1 or meant[0].stage is not Stage.SUBMITTED or said.asks or puts_something_off(said):
        return None
    return Understanding(
        (shown_first(Reading(Intent.VERIFY_ITEM, {"item": {"number": meant[0].item.number}})),)
    )


def no_day(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """Read once more, where the number of an open problem was taken for a day."""
    numbers = pointing.may_be_problems(said.words)
    are_several = numbers[1:] or numbered(said)[1:]
    if are_several and [one.intent for one in alone.readings] == [Intent.QUERY_ITEMS]:
        return _each_of_them(message, said, work) if "item" in alone.readings[0].slots else None
    if len(numbers) > 1 and said.says(ProblemCue.WHETHER_SIGNED_FOR) and message.sender.roles:
        return _each_of_them(message, said, work)
    if len(numbers) != 1 or len(alone.readings) != 1 or not _has_for_a_day(alone.readings[0], numbers[0]):
        return None
    urges_to_verify = alone.readings[0].slots.get("what") == "verifiers"
    if said.event() is not None or said.says(Cue.OF_OTHER_DAYS) or urges_to_verify:
        return None
    is_at_hand = said.says(ProblemCue.OF_PROBLEMS) or numbers[0] in numbers_in(shown_last(message, work))
    is_at_hand = is_at_hand or (Role.INSPECTOR in message.sender.roles and said.says(ProblemCue.PROOF))
    if not is_at_hand or not by_number(said, open_ones(message, work)):
        return None
    found = message.reader.closely(pointing.as_problems(said.words), message.sender, message.at)
    first, item = found.readings[0], {"number": numbers[0], "guessed": True}
    last = problems.last_step(work, message.sender, message.at - REVOCABLE)
    if alone.readings[0].intent is Intent.REVOKE and last is not None and last.item.number == numbers[0]:
        return Understanding((shown_first(Reading(Intent.REVOKE)),))
    is_no_deed = said.asks or said.says(DeedCue.TAKES_BACK_A_STEP)  # that voids no problem
    if found.asked is None and first.intent in OF_ITEMS & WRITES and not is_no_deed:
        return Understanding((Reading(first.intent, {**first.slots, "item": item}),))
    return Understanding((Reading(Intent.QUERY_ITEMS, {"item": item}),))


def _each_of_them(message: Message, said: Said, work: Work) -> Understanding | None:
    """7号8号什么情况"""
    cases = by_number(said, open_ones(message, work))
    return Understanding(tuple(map(how_it_stands, cases))) if len(cases) > 1 else None


def how_it_stands(case: Case) -> Reading:
    return Reading(Intent.QUERY_ITEMS, {"item": {"number": case.item.number}})


def _has_for_a_day(read: Reading, number: str) -> bool:
    period = read.slots.get("period") or {}
    day = read.slots.get("date") or (period["from"] if period and period["from"] == period["to"] else "")
    return day.endswith(f"-{number.zfill(2)}")


def a_day_after_all(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """20号来不及，能不能宽限几天: no problem of his has that number, so it is the term."""
    (first, *others) = alone.readings or (Reading(Intent.OTHER),)
    number = first.slots.get("item") if first.intent is Intent.EXTEND_ITEM and not others else None
    if not isinstance(number, int) or "until" in first.slots or not said.says(ProblemCue.NOT_BY_THAT_DAY):
        return None
    cases = work.cases.of_branch(message.sender.branch)
    is_due = any(
        case.open and abs(problems.due(message.house, case).day - number) <= SHIFTED for case in cases
    )
    if not is_due or any(case.item.number == str(number) for case in cases):
        return None
    rest = {name: value for name, value in first.slots.items() if name not in ("item", "note")}
    if len(its := named(message, said, work)) == 1:
        rest = {**first.slots, "item": {"number": its[0].item.number, "guessed": True}}
    return Understanding((shown_first(Reading(first.intent, rest)),))


def to_be_urged(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """4号催一下, of who looks after other branches: the branch of that problem, and no meeting of the 4th."""
    urges = (
        [one.intent for one in alone.readings] == [Intent.NOTIFY]
        and WORDS not in alone.readings[0].slots
        and said.first(BRANCH) != ALL
        and (said.says(Cue.URGES) or alone.readings[0].slots.get("what") == "item")
        and message.sender.roles
    )
    numbers = (
        [*may_be_problems(said.words), *map(str, numbered(said))]
        if urges and said.event() is None and not said.says(Cue.BY_A_DAY)
        else []
    )
    branches = (
        dict.fromkeys(one.item.branch for one in open_ones(message, work) if one.item.number in numbers)
        if numbers
        else {}
    )
    return (
        Understanding(tuple(Reading(Intent.NOTIFY, {"what": "item", "branch": one}) for one in branches))
        if branches
        else None
    )


def sent_back(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """驳回5号 refuses no more time, where that one has been handed in and none was asked for."""
    if (
        [one.intent for one in alone.readings] != [Intent.REFUSE]
        or not message.sender.roles
        or not said.says(ProblemCue.TURNS_IT_DOWN)
    ):
        return None
    slots = {name: one for name, one in alone.readings[0].slots.items() if name != "what"}
    case = work.cases.get(str(slots["item"])) if "item" in slots else None
    if case is None or case.stage is not Stage.SUBMITTED or case.request is not None:
        return None
    return Understanding((shown_first(reading(Intent.RETURN_ITEM, **{"note": reason(said), **slots})),))


def only_named(_message: Message, alone: Understanding, said: Said, _work: Work) -> Understanding | None:
    """问题2, and no more: how it stands, and no choice of steps in which a next 问题3 would be a reason."""
    item = (
        alone.readings[0].slots.get("item")
        if alone.readings and said.says(ProblemCue.ONLY_ITS_NUMBER)
        else None
    )
    return Understanding((Reading(Intent.QUERY_ITEMS, {"item": item}),)) if item else None
