"""Of those that have just been listed as owing something, some are reminded and some spared [decision 100]."""

from itertools import pairwise

from bot.affairs import problems
from bot.conversation import last_question, whom
from bot.conversation.chasing import reminder_of
from bot.conversation.going_on import going_on_with
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.conversation.which_problem import people_named
from bot.conversation.who_owes import OF_MEMBERS
from bot.domain import permissions
from bot.language.context import replies, some_on_the_list
from bot.language.context.some_on_the_list import Listed
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import ONLY
from bot.store.work import Work


def those_picked(message: Message, work: Work) -> Understanding | None:
    """None where all are meant, or somebody is named who is not on it."""
    may_be = message.tap is None and some_on_the_list.may_pick(message.text)
    last = (
        last_question.asked_last(message, work)
        if may_be and message.intent is not Intent.REFUSE_SECRET
        else None
    )
    shown = last_question.its_answer(message, work) if last is not None else ""
    if last is None or shown != shown_last(message, work) or replies.is_cut_short(shown):
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    if said.event() is not None or said.names_a_day():
        return None
    if last.slots.get("branch", ALL) == ALL and message.sender.roles & problems.LOOKS_EVERYWHERE:
        return _of_branches(message, said, last, replies.without_examples(shown))
    return _of_people(message, said, last, replies.without_examples(shown))


def _of_branches(message: Message, said: Said, last: Reading, shown: str) -> Understanding | None:
    owed, names = reminder_of(last), [one.name for one in message.roster.branches]
    may = permissions.may_rank(message.sender) or owed.get("what") == "item"
    if not may or owed.get("what", "inspectors") == "inspectors" or not replies.names_each_branch(shown):
        return None
    numbers = {one: said.branches.called(one) for one in some_on_the_list.numbers_in(said.words)}
    listed = [
        Listed(
            name,
            [*filter(None, [whom.secretary_of(message, name)])],
            line,
            [one for one in numbers if numbers[one] == name],
        )
        for name, line in _lines(shown, replies.branches_listed(shown, names))
    ]
    named = {*numbers.values(), *(one.branch for one in people_named(message))} - {None}
    chosen = some_on_the_list.picked(said.words, listed) if named <= {one.name for one in listed} else []
    return Understanding((reading(Intent.NOTIFY, **owed, **{ONLY: chosen}),)) if chosen else None


def _of_people(message: Message, said: Said, last: Reading, shown: str) -> Understanding | None:
    of_all = going_on_with(message, last, Reading(Intent.NOTIFY, {"what": "event"}))
    members = [one.name for one in message.roster.members(message.sender.branch, message.today)]
    names = sorted((one for one in members if one in shown), key=shown.index)
    if of_all.slots["what"] not in OF_MEMBERS or any(one.name not in names for one in said.known()):
        return None
    listed = [
        Listed(name, [one.words for one in said.values(NAME) if one.person and one.person.name == name], line)
        for name, line in _lines(shown, names)
    ]
    chosen = some_on_the_list.picked(said.words, listed)
    return Understanding((Reading(Intent.NOTIFY, {**of_all.slots, "names": chosen}),)) if chosen else None


def _lines(shown: str, names: list[str]) -> list[tuple[str, str]]:
    """Each with what stands behind it."""
    starts = [*(shown.find(one) for one in names), len(shown)]
    return [(name, shown[start:end]) for name, (start, end) in zip(names, pairwise(starts), strict=True)]
