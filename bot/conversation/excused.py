"""One more who was away goes on the meeting's card as on leave or as absent, as his story tells [decision 275]."""

from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.for_others import shown_first
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.language.context.excused import was_excused
from bot.language.intents import Intent, Reading, Waiting
from bot.store.work import Work


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    card = waiting.on_its_card(message, work) if message.sender.offices else ()
    if [one.intent for one in card] != [Intent.LOG_MEETING]:
        return None
    said = message.reader.marked(typed, message.sender, message.at)
    named = {one for one in said.known() if one != message.sender}
    is_excused = was_excused(said) if len(named) == 1 else None
    if is_excused is None or (person := named.pop()).branch != message.sender.branch:
        return None
    if any(person.name in those for those in _away(card[0])):
        return None
    words = f"还有{person.name}也{'请假' if is_excused else '缺席'}"
    meant = message.reader.settle(words, message.sender, message.at, Waiting(card)).readings
    return (
        partial(_instead, message, meant[0], work)
        if len(meant) == 1 and _away(meant[0]) != _away(card[0])
        else None
    )


def _instead(message: Message, meant: Reading, work: Work, usual: Tried) -> Instead | None:
    """The usual card stays where it has the same people: it may know his reason."""
    is_the_same = any(one.intent is Intent.LOG_MEETING and _away(one) == _away(meant) for one in usual.waits)
    return None if is_the_same else partial(_anew, message, meant, work)


def _anew(message: Message, meant: Reading, work: Work) -> Reply:
    work.pending.drop(str(message.address))
    return together(message, [shown_first(meant)], work)


def _away(meeting: Reading) -> tuple[set[str], set[str]]:
    return {one["name"] for one in meeting.slots.get("leave", ())}, set(meeting.slots.get("absent", ()))
