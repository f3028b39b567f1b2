"""What a branch says of its own problems in the words of something else: 党费交齐了, where 11月党费没交 is to be put right."""

from collections.abc import Sequence

from bot.affairs import problems
from bot.conversation.router import Message
from bot.conversation.which_problem import likest, ours
from bot.domain import permissions
from bot.domain.case import Case, Stage
from bot.language.choice.labels import label
from bot.language.intents import NONE_OF_THESE, Asked, Choice, Intent, Reading, Understanding
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import ITEM, PERIOD
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.store.work import Work

_DEEDS = frozenset({Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.SUBMIT_ITEM})
_ALSO_REPORTS = frozenset({Intent.LOG_DUES, Intent.OTHER})
"""What the reason for a deed is easily taken for."""
_UNCLEAR = frozenset({Intent.OTHER, Intent.AMEND})
_MAY_SPEAK_OF_ONE = _DEEDS | _UNCLEAR | {Intent.LOG_DUES}
_SAYS = {Intent.EXTEND_ITEM: ProblemCue.PLEADS_FOR_TIME, Intent.OBJECT_ITEM: ProblemCue.DISPUTES}


def of_our_problem(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """The message as a step about a problem of the own branch; None where it is about none."""
    readings = understanding.readings
    intents = {reading.intent for reading in readings}
    if not intents & _MAY_SPEAK_OF_ONE or not permissions.may_answer(
        message.sender, message.sender.branch, message.today
    ):
        return None
    open_ones = [case for case in work.cases.of_branch(message.sender.branch) if ours(message)(case)]
    meant = likest(message.text, open_ones) if open_ones else []
    deeds = [reading for reading in readings if reading.intent in _DEEDS]
    if len(deeds) == 1 and len(readings) > 1 and intents <= _DEEDS | _ALSO_REPORTS:
        return _with_its_reason(deeds[0], meant)
    if intents == {Intent.LOG_DUES}:
        return _dues(message, readings[0], said, open_ones, meant)
    if len(meant) == 1 and len(readings) == 1 and intents <= _UNCLEAR:
        return _by_its_words(message, meant[0])
    return None


def _by_its_words(message: Message, case: Case) -> Understanding | None:
    """代签那个不对，是本人签的: an objection, or a plea for time, to what is named by its matter."""
    deed = next((deed for deed, cue in _SAYS.items() if message.says(cue)), None)
    if deed is None:
        return None
    slots = {"item": {"number": case.item.number, "guessed": True}}
    note = {"note": message.text.strip("，。 ")} if deed is Intent.OBJECT_ITEM else {}
    return Understanding((Reading(deed, {**slots, **note}),))


def handed_in(message: Message, work: Work) -> list[Case]:
    """What the sender's branch waits to hear of: an extension, an objection, a rectification."""
    if not message.sender.offices_on(message.today):
        return []
    cases = work.cases.of_branch(message.sender.branch)
    return [case for case in cases if case.stage is Stage.SUBMITTED or case.request or case.objection]


def _with_its_reason(deed: Reading, meant: Sequence[Case]) -> Understanding | None:
    """党费高翔交了，孙涛出差，能不能缓到1月8号: one request with what led to it, and no report beside it."""
    if len(meant) != 1 or "item" in deed.slots:
        return None
    item = {"number": meant[0].item.number, "guessed": True}
    return Understanding((Reading(deed.intent, {**deed.slots, "item": item}),))


def _dues(
    message: Message, dues: Reading, said: Said, open_ones: Sequence[Case], meant: Sequence[Case]
) -> Understanding | None:
    """Of the problem, where it is named; of this month's dues, where the month is; else it is asked."""
    numbers = {str(number) for number in numbered(as_items(said))}
    named = [case for case in open_ones if case.item.number in numbers]
    if len(named) == 1:
        return Understanding((Reading(Intent.SUBMIT_ITEM, {"item": {"number": named[0].item.number}}),))
    if len(meant) != 1 or said.first(PERIOD) is not None or dues.slots.get("present") != "all":
        return None
    item = meant[0].item
    done = Reading(Intent.SUBMIT_ITEM, {"item": {"number": item.number}})
    choices = (
        Choice("整改好了", readings=(done,)),
        Choice(label([dues], message.today), readings=(dues,)),
        NONE_OF_THESE,
    )
    return Understanding(
        (dues,), Asked(f"您说的是{problems.label(item)}整改好了，还是登记党费收缴？", choices)
    )


def given_to_him(message: Message, said: Said, work: Work) -> Understanding | None:
    """李强改得怎么样了: the problems that he is to see to."""
    named = said.known() if message.sender.offices and said.says(ProblemCue.HAS_HE_DONE_IT) else []
    cases = (
        work.cases.of_branch(message.sender.branch) if len(named) == 1 and said.first(ITEM) is None else []
    )
    his = [one.item.number for one in cases if one.open and one.responsible == named[0].account]
    return (
        Understanding(tuple(Reading(Intent.QUERY_ITEMS, {"item": {"number": one}}) for one in his))
        if his
        else None
    )
