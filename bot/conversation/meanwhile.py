"""A yes is to what its card showed: where somebody else was quicker, the card is shown again [decision 73]."""

from dataclasses import replace

from bot.conversation.router import Message, Proposal

SEEN = "seen"
"""On a card: how that stood which it changes."""
OVERTAKEN = "还没有登记：等您确认的时候，这条记录有了变化，请再看一遍。"


def as_it_stands(message: Message, stands: str) -> Message:
    """With `stands` among its slots; not confirmed any more where its card had seen something else."""
    is_as_seen = message.slots.get(SEEN, stands) == stands
    return replace(message, slots={**message.slots, SEEN: stands}, confirmed=message.confirmed and is_as_seen)


def is_overtaken(yes: Message, answer: object) -> bool:
    return yes.confirmed and isinstance(answer, Proposal) and answer.slots.get(SEEN) != yes.slots.get(SEEN)
