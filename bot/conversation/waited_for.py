"""Who has the one hurried on whom his leave, his request or his problem waits, gets our reminder of that [decision 265]."""

from functools import partial

from bot.affairs import awaited, problems
from bot.affairs.decisions import Matter
from bot.conversation import own_leave
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.language.context import how_it_went, waited_for
from bot.language.intents import SHOWN_FIRST, Intent, PartSaid, Reading, Understanding
from bot.language.marking.items import as_items
from bot.language.marking.marks import ITEM
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

LEAVE, VERIFIERS = "leave", "verifiers"


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    """Who oversees may as well mean a branch, unless he says what his own waits for."""
    if (message.sender.roles and not message.sender.offices) or not waited_for.MAY_HURRY.search(typed):
        return None
    said = message.reader.marked(typed, message.sender, message.at)
    what = _meant(message, said, work) if waited_for.hurries(said) or waited_for.hears_nothing(said) else None
    return partial(_instead, message, what, work) if what else None


def _meant(message: Message, said: Said, work: Work) -> str | None:
    """Of what waits, the one that he names; else that which waits for whom he names, or has the number."""
    by, today = message.sender, message.today
    deciders = {
        VERIFIERS: awaited.to_verify(work, by, today),
        **{
            one.value: awaited.to_decide(work, by, one, today) for one in (Matter.EXTENSION, Matter.OBJECTION)
        },
    }
    waiting = [what for what, those in deciders.items() if those] + [LEAVE] * own_leave.waits(message, work)
    named, others = waited_for.matters_in(said.words), {one for one in said.known() if one != by}
    if meant := [what for what in waiting if what in named]:
        people = {one.person for one in deciders.get(meant[0], ())}
        is_another = (
            meant[0] != LEAVE
            and others
            and others.isdisjoint(people)
            and not waited_for.calls_a_secretary(said.words)
        )
        return meant[0] if len(meant) == 1 and not is_another else None
    if (
        named
        or by.roles
        or waited_for.is_of_another_matter(said.words)
        or not waited_for.wants_a_decision(said.words)
    ):
        return None
    meant = [what for what, those in deciders.items() if others and others <= {one.person for one in those}]
    return meant[0] if len(meant) == 1 else None if others else _by_its_number(message, said, work)


def _by_its_number(message: Message, said: Said, work: Work) -> str | None:
    numbers = {str(one) for one in as_items(said.aside()).values(ITEM)}
    if not numbers or not awaited.may_urge(message.sender, message.today):
        return None
    named = [
        one for one in problems.visible(work, message.sender) if one.open and str(one.item.number) in numbers
    ]
    return VERIFIERS if named and not any(one.being_worked_on for one in named) else None


def _instead(message: Message, what: str, work: Work, usual: Tried) -> Instead | None:
    """Unless something is done or shown, other than a word that does not say what it is about, or a reminder of the branches."""
    shown = usual.waits if how_it_went.is_a_card(usual.reply.text) else ()
    if (
        usual.wrote
        or how_it_went.has_hurried(usual.reply.text)
        or not all(_misses_it(one, what) for one in shown)
    ):
        return None
    meant = reading(Intent.NOTIFY, what=what, **{SHOWN_FIRST: what == LEAVE or None})
    return partial(together, message.about(PartSaid("催一下", Understanding((meant,)))), [meant], work)


def _misses_it(shown: Reading, what: str) -> bool:
    words = shown.slots.get(WORDS, "")
    if not words:
        return shown.slots.get("what") == "item" and "names" in shown.slots and what != LEAVE
    return what not in waited_for.matters_in(words) and not waited_for.wants_a_decision(words)
