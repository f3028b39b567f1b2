"""Words whose day, hour or branch leans on our last answer are heard as if they had been said in full [decision 161]."""

from dataclasses import replace

from bot.conversation.hearing import Heard, Listener
from bot.conversation.last_exchange import FRESH
from bot.language.context import near_it
from bot.language.context.subject import catchwords
from bot.store.work import Work


def with_its_month(heard: Heard, listener: Listener, work: Work) -> Heard:
    incoming = heard.incoming
    if heard.speaker is None or incoming.tap or incoming.quoted or not near_it.may_leave_it_out(heard.text):
        return heard
    said = listener.reader(heard.roster).marked(heard.text, heard.speaker, incoming.at)
    if not near_it.leans_on_it(said):
        return heard
    last = work.inbox.last_answer(str(incoming.address), incoming.at - FRESH)
    words = near_it.spelt_out(said, last[0].text) if last is not None else ""
    return listener.hear(replace(incoming, text=words), heard.roster) if words else heard


def with_its_branch(heard: Heard, listener: Listener, work: Work) -> Heard:
    """Catchwords of somebody of the organ [decision 163]."""
    incoming, by = heard.incoming, heard.speaker
    if by is None or not by.roles or not catchwords.may_be_some(heard.typed):
        return heard
    last = work.inbox.last_answer(str(incoming.address), incoming.at - FRESH)
    said = listener.reader(heard.roster).marked(heard.typed, by, incoming.at)
    words = catchwords.of_that_branch(said, last[0].text) if last is not None else ""
    return listener.hear(replace(incoming, text=words), heard.roster) if words else heard
