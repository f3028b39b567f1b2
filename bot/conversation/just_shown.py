"""What is said right after a card, and is neither a yes nor a change that it can take [decision 203]."""

from bot.chat import Reply
from bot.conversation import last_question, waiting
from bot.conversation.joining import joined
from bot.conversation.last_exchange import FRESH
from bot.conversation.router import Message
from bot.domain.activity import Event
from bot.language.cards.taken_for_done import asks_what_came_of_it, would_tell_of_it
from bot.language.intents import Intent, Understanding
from bot.language.marking.bands import MAY_NAME_A_BAND, Bands
from bot.language.plain_forms.by_bands import is_only_a_share
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work


def taken_for_done(message: Message, work: Work) -> Reply | None:
    """What has come of it is not answered of something older."""
    card = _just_shown(message, work) if asks_what_came_of_it(clean(message.text)) else None
    return Reply(waiting.keeps_waiting(card)) if card is not None else None


def with_what_waits(message: Message, alone: Understanding, reply: Reply, work: Work) -> Reply:
    """An answer that lacks what is on the card says why."""
    only_asks = bool(alone.readings) and all(one.intent in last_question.QUESTIONS for one in alone.readings)
    card = _just_shown(message, work) if only_asks and reply.card is None else None
    if card is None or waiting.is_named(card, reply):
        return reply
    is_of_it = any(would_tell_of_it(one, waiting.waits(card).readings) for one in alone.readings)
    return joined([reply, Reply(waiting.not_yet_in_it(card))]) if is_of_it else reply


def only_of_some(message: Message, work: Work) -> Reply | None:
    """The count of one group is not that of the meeting, and the card does not keep how it was added up [decision 201]."""
    may_be = message.sender.offices and MAY_NAME_A_BAND.search(message.text)
    card = _card(message, work) if may_be else None
    shown = waiting.waits(card).readings if card is not None else ()
    if card is None or [one.intent for one in shown] != [Intent.LOG_MEETING] or "group" in shown[0].slots:
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    is_of_the_committee = shown[0].slots.get("event") == Event.COMMITTEE_MEETING
    members = message.roster.due(message.sender.branch, message.today, committee=is_of_the_committee)
    if not is_only_a_share(Bands(said, members)):
        return None
    return Reply(f"还没有改：请说这次一共到了几人，如“实到{len(members) - 1}人”，或说谁没来。")


def _card(message: Message, work: Work) -> Pending | None:
    card = waiting.current(message, work) if message.tap is None and not message.address.chat else None
    return card if card and card.shown and card.expires_at > message.at and not message.quoted else None


def _just_shown(message: Message, work: Work) -> Pending | None:
    """Where it is the last thing that he has seen."""
    card = _card(message, work)
    last = work.inbox.last_answer(str(message.address), message.at - FRESH) if card else None
    return card if last is not None and last[0].card is not None else None
