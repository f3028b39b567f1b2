"""2号异议成立；1号同意延到12月28日: among other verdicts, more time is granted for as long as its own clause says."""

from dataclasses import replace

from bot.conversation.card_of_a_step import number_on
from bot.conversation.router import Message
from bot.language.context.plainly import CLAUSE
from bot.language.context.verdicts import gives_time, until
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.marking.items import as_items, numbered
from bot.language.marking.problem_cues import ProblemCue
from bot.language.slots.eves import eve


def may_have_lost_its_term(message: Message, deed: Reading) -> bool:
    """Without a day of its own it would be granted for as long as it was asked for."""
    grants = deed.intent is Intent.APPROVE and deed.slots.get("what") == "extension"
    has_its_own = not deed.slots.keys().isdisjoint(("until", "days", "workdays"))
    return grants and not has_its_own and message.says(ProblemCue.SETS_A_TERM)


def with_their_terms(message: Message, found: Understanding) -> Understanding:
    """They are shown first."""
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
