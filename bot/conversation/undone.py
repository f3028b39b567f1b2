"""明天请假，让杜浩替我主持; 我和张明都补完了: what concerns somebody else, and has not been done, is said [talk 33]."""

from collections.abc import Sequence

from bot import wording
from bot.conversation.router import Message
from bot.domain.activity import EVENT_NAMES, State
from bot.domain.people import Person
from bot.language.context.also_held import also_held
from bot.language.exactly import for_others
from bot.language.intents import Intent, Reading
from bot.language.slots.persons import studied_beside_him, talked_beside_him
from bot.store.work import Work

_OF_HIMSELF = frozenset({Intent.LEAVE, Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP})
_MAY_BE_SHARED = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK})


def left_undone(message: Message, readings: Sequence[Reading]) -> str:
    """Of deeds of his own; empty where nobody else is concerned."""
    if (
        not message.address.chat
        and {one.intent for one in readings} <= _MAY_BE_SHARED
        and (told := _theirs(message))
    ):
        return told
    if message.address.chat or any(
        one.intent not in _OF_HIMSELF or {"name", "names"} & set(one.slots) for one in readings
    ):
        return ""
    if not for_others.may_concern_one(message.text):
        return ""
    said = message.reader.marked(message.text, message.sender, message.at)
    if asked := for_others.asked_of(said):
        return f"没有告诉{asked.name}同志。要我带话，请说“转告{asked.name}：……”。"
    beside = for_others.with_him(said) if readings[0].intent is not Intent.LEAVE else []
    return _only_his(beside)


def meetings_left_out(message: Message, readings: Sequence[Reading], work: Work) -> str:
    """He has told of one more than is on the card, and it has not been logged before."""
    if not readings or any(one.intent is not Intent.LOG_MEETING or "branch" in one.slots for one in readings):
        return ""
    said, on_it = (
        message.reader.marked(message.text, message.sender, message.at),
        {one.slots.get("event") for one in readings},
    )
    left = dict.fromkeys(
        EVENT_NAMES[event]
        for event, on in also_held(said)
        if event not in on_it
        and all(one.state is State.PLANNED for one in work.records.on_day(message.sender.branch, on, event))
    )
    return f"下面这条不含{wording.listed(left)}；也要登记的话，请确认后单独说一遍。" if left else ""


def _theirs(message: Message) -> str:
    """我自学了1小时，祁佳学了3小时"""
    if not message.particulars.names(*message.roster.short_names(message.sender.branch)):
        return ""
    said = message.reader.marked(message.text, message.sender, message.at)
    return _only_his(
        [*talked_beside_him(said), *(who for one in studied_beside_him(said) for who in one.people)]
    )


def _only_his(beside: Sequence[Person]) -> str:
    return f"只登记了您本人，{'、'.join(one.name for one in beside)}的请本人跟我说一声。" if beside else ""
