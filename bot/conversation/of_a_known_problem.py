"""What only those take for a matter of problems who know which are open, or have just been shown [decision 90]."""

from dataclasses import replace

from bot.affairs import problems
from bot.conversation.for_others import shown_first
from bot.conversation.problem_named import by_words, how_it_stands, named, open_ones
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.conversation.which_problem import ours
from bot.domain.case import Stage
from bot.language.context import of_a_known_problem as words
from bot.language.context.replies import lists_problems
from bot.language.exactly.gists import GIST
from bot.language.intents import Asked, Choice, Intent, PartSaid, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.slots.fills import OF_ITEMS
from bot.store.work import Work

FEW = 3
FOUND = "found"
"""The slot with the time in which the problems that are asked for were found."""


def as_it_is_meant(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    if len(alone.readings) != 1 or not (message.sender.offices or message.sender.roles):
        return None
    (told,) = alone.readings
    if told.intent is Intent.ADD_FINDING and words.asks_for_more_time(said):
        return _more_time(message, told, said, work)
    if told.intent is Intent.ADD_FINDING and (sent_back := _not_put_right(message, told, said, work)):
        return sent_back
    if put_right := _is_put_right(message, told, said, work):
        return put_right
    if (
        told.intent is Intent.QUERY_ITEMS
        and words.asks_what_was_found_then(said)
        and "item" not in told.slots
    ):
        then = said.aside().span(Tense.PAST)
        return Understanding((reading(told.intent, **{"state": "all", **told.slots, FOUND: then}),))
    if words.only_asks_what_it_costs(said) and lists_problems(shown_before_the_notice(message, work)):
        return Understanding(
            (reading(Intent.QUERY_RULE, what="cost_of_problem", **{GIST: "cost_of_problem"}),)
        )
    handed = words.as_handed_over(said)
    if not handed and not words.asks_which_is_due_first(said):
        return None
    theirs = list(filter(ours(message), work.cases.of_branch(message.sender.branch)))
    if not theirs or not lists_problems(shown_before_the_notice(message, work)):
        return None
    if handed:
        found = message.reader.closely(handed, message.sender, message.at)
        return replace(found, readings=tuple(map(shown_first, found.readings)))
    return Understanding((how_it_stands(min(theirs, key=lambda one: problems.due(message.house, one))),))


def in_other_words(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """Of who inspects: a problem is withdrawn or is to get more time, by whatever name."""
    called, step = words.in_plain_words(said) if message.sender.roles else ("", "")
    is_read = alone.asked is None and all(one.intent in OF_ITEMS for one in alone.readings)
    if not step or is_read:
        return None
    cases = named(message, said, work) or [
        one for one in open_ones(message, work) if called and called in one.item.problem
    ]
    if not 0 < len(cases) <= FEW or any(one.request or one.objection for one in cases):
        return None
    found = message.reader.closely(f"1号{step}", message.sender, message.at).readings[0]
    each = [
        shown_first(Reading(found.intent, {**found.slots, "item": {"number": one.item.number}}))
        for one in cases
    ]
    choices = tuple(
        Choice(f"{case.item.branch}那条", readings=(one,)) for case, one in zip(cases, each, strict=True)
    )
    is_one = len(each) == 1 or found.intent is Intent.EXTEND_ITEM  # whichever it is, the branch has to ask
    return Understanding((each[0],), None if is_one else Asked("请问是哪一条？", choices))


def _not_put_right(message: Message, told: Reading, said: Said, work: Work) -> Understanding | None:
    """公开栏还是没更新, of the one that has been handed in as done: it goes back, and no second one is made."""
    theirs = [one for one in open_ones(message, work) if one.item.branch == told.slots.get("branch")]
    meant = by_words(said.words, theirs) if words.is_as_it_was(said) else []
    if len(meant) != 1 or meant[0].stage is not Stage.SUBMITTED:
        return None
    item = {"number": meant[0].item.number, "guessed": True}
    return Understanding((shown_first(reading(Intent.RETURN_ITEM, item=item, note=told.slots.get("text"))),))


def _is_put_right(message: Message, told: Reading, said: Said, work: Work) -> Understanding | None:
    """登记簿补上了, of the one that has been handed in as done: he is asked whether it is closed, and no second one is made."""
    may_be = told.intent in (Intent.ADD_FINDING, Intent.OTHER) or told.slots.get("what") == "inspected"
    branch = said.branch_name(default=False) if may_be and message.sender.roles else None
    if branch is None or not words.has_been_done(said):
        return None
    meant = by_words(said.words, [one for one in open_ones(message, work) if one.item.branch == branch], 2)
    if len(meant) != 1 or meant[0].stage is not Stage.SUBMITTED:
        return None
    item = {"number": meant[0].item.number, "guessed": True}
    return Understanding((shown_first(reading(Intent.VERIFY_ITEM, item=item)),))


def _more_time(message: Message, told: Reading, said: Said, work: Work) -> Understanding | None:
    """None where that branch has none open."""
    theirs = [one for one in open_ones(message, work) if one.item.branch == told.slots.get("branch")]
    meant = by_words(said.words, theirs) or theirs
    item = {"number": meant[0].item.number, "guessed": True} if len(meant) == 1 else None
    term = {"days": told.slots.get("days"), "until": told.slots.get("due_on")}
    return Understanding((shown_first(reading(Intent.EXTEND_ITEM, item=item, **term)),)) if meant else None


def one_problem(message: Message) -> tuple[PartSaid, ...]:
    """What it is to cost is no score of its own, where the term follows."""
    if message.tap is not None or not message.sender.roles:
        return ()
    text = words.without_points_off(message.reader.marked(message.text, message.sender, message.at))
    found = message.reader.closely(text, message.sender, message.at) if text else None
    if (
        found is None
        or found.asked is not None
        or {one.intent for one in found.readings} != {Intent.ADD_FINDING}
    ):
        return ()
    return (PartSaid(text, found),)
