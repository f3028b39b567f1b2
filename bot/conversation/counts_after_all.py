"""那你给我记上吧: what he had told when he asked whether it counts is shown on a card [decision 150]."""

from bot.conversation.for_others import shown_first
from bot.conversation.last_exchange import last_exchange, words_before
from bot.conversation.router import Message
from bot.language.context.whether_it_counts import (
    asks_whether_it_counts,
    before_if_so,
    deed_in,
    only_says_log_it,
)
from bot.language.intents import Reading, Understanding
from bot.language.marking.cues import Cue
from bot.store.work import Work


def to_be_logged(message: Message, work: Work, *, is_unclear: bool) -> Understanding | None:
    """`is_unclear`: the message is no plain matter of its own, so more may be said in it: 书记说算的，给我登记上."""
    said = message.reader.marked(message.text, message.sender, message.at)
    if question := before_if_so(said.words):
        return _on_a_card(deed_in(message.reader.marked(question, message.sender, message.at)))
    ends_so = is_unclear and said.says(Cue.THEN_LOG_IT) and not said.names_a_day()
    last = last_exchange(message, work) if ends_so or only_says_log_it(said.words) else None
    if last is None or last.own is not None:
        return None
    words = last.words or words_before(message, work)
    if not last.words and not asks_whether_it_counts(words):
        return None
    asked = message.reader.marked(words, message.sender, message.at)
    long = {"minutes": said.minutes()} if said.minutes() else {}
    return _on_a_card([Reading(one.intent, {**one.slots, **long}) for one in deed_in(asked)])


def _on_a_card(deeds: list[Reading]) -> Understanding | None:
    return Understanding(tuple(map(shown_first, deeds))) if deeds else None
