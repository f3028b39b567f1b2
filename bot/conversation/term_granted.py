"""2号异议成立；1号同意延到12月28日: more time is granted for as long as he says, and not as it was asked for."""

from dataclasses import replace

from bot.conversation.card_of_a_step import number_on
from bot.conversation.router import Message
from bot.language.context.plainly import CLAUSE
from bot.language.context.verdicts import gives_time, term_granted, until
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.marking.items import as_items, numbered
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.slots.eves import eve


def _has_no_term(deed: Reading) -> bool:
    grants = deed.intent is Intent.APPROVE and deed.slots.get("what") == "extension"
    return grants and deed.slots.keys().isdisjoint(("until", "days", "workdays"))


def may_have_lost_its_term(message: Message, deed: Reading) -> bool:
    return _has_no_term(deed) and message.says(ProblemCue.SETS_A_TERM)


def with_its_only_term(grant: Message, said: Said) -> Message:
    """Of a grant that is all of the message: its term may stand anywhere. It is shown first."""
    term = term_granted(said) if grant.alone and _has_no_term(grant.reading) else {}
    return replace(grant, slots={**grant.slots, **term, SHOWN_FIRST: True}) if term else grant


def with_their_terms(message: Message, found: Understanding) -> Understanding:
    """Each has that of its own clause. They are shown first."""
    is_alone = len(found.readings) == 1
    each = tuple(
        _with_its_term(message, one, is_alone=is_alone) if may_have_lost_its_term(message, one) else one
        for one in found.readings
    )
    return replace(found, readings=each)


def _with_its_term(message: Message, grant: Reading, *, is_alone: bool) -> Reading:
    for words in CLAUSE.findall(message.text):
        said = message.reader.marked(words, message.sender, message.at)
        is_of_it = is_alone or number_on(grant) in map(str, numbered(as_items(said)))
        day = (eve(said, said.words) or (until(said) if gives_time(said) else None)) if is_of_it else None
        if day is not None:
            return Reading(grant.intent, {**grant.slots, "until": day.isoformat(), SHOWN_FIRST: True})
    return grant
