"""支委会改到10点，党课主讲换成李娜: each change is of its own meeting, planned or held, and one card shows all [decision 87]."""

from bot.conversation.router import Message
from bot.conversation.scene import in_scene
from bot.language.cards import labelled
from bot.language.intents import Intent, PartSaid
from bot.store.work import Work

_CHANGES = frozenset({Intent.AMEND, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})


def each_meeting_changed(message: Message, work: Work) -> tuple[PartSaid, ...]:
    """Nothing unless each of them is plainly changed."""
    if not message.sender.offices or message.tap is not None or not labelled.may_be_of_several(message.text):
        return ()
    each = labelled.each_meeting(message.reader.marked(message.text, message.sender, message.at))
    if not all(map(labelled.changes_it, each)):
        return ()
    alone = [
        PartSaid(one.words, message.reader.closely(one.words, message.sender, message.at)) for one in each
    ]
    found = [
        PartSaid(one.text, in_scene(message.about(one), one.understanding, work, message.reader))
        for one in alone
    ]
    are_plain = all(one.understanding.asked is None for one in found)
    are_changes = all(told.intent in _CHANGES for one in found for told in one.understanding.readings)
    return tuple(found) if are_plain and are_changes else ()
