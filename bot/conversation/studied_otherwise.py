"""那条自学没写时间，是一个半小时; 不是第三章，是第五章: what he studied by himself is put right, whatever he has recorded since."""

from bot.affairs import records
from bot.conversation.completing import INSTEAD, JUST, LATELY, as_said
from bot.conversation.for_others import SHOWN_FIRST
from bot.conversation.router import Message
from bot.language.cards.card_words import with_another_part, with_the_right_words
from bot.language.context.referring import studied_instead
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.language.slots.changes import without_old_values
from bot.store.work import Work


def studied_otherwise(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """On a card; None where the words are of another record, or change neither its length nor its topic."""
    last = (
        work.own.last(message.sender.account, message.at - JUST)
        if said.says(Cue.ITS_CONTENT_IS_WRONG)
        else None
    )
    is_named = said.says(Cue.THAT_STUDY_OF_HIS) or (last is not None and last.kind == "study")
    if not (is_named or said.says(Cue.PUTS_RIGHT)) or any(
        one.intent is Intent.REVOKE for one in alone.readings
    ):
        return None
    own = records.studied_alone(work, message.sender, message.at, LATELY)
    before = as_said(own, message) if own is not None else None
    if own is None or own.study is None or before is None:
        return None
    topic = with_the_right_words(said, own.study.topic) if own.study.topic else ""
    is_just = work.own.last(message.sender.account, message.at - JUST) == own
    topic = topic or (with_another_part(said.words, own.study.topic) if is_just or is_named else "")
    told: dict[str, object] = {"topic": topic}
    if is_named and said.glance(Tense.PAST) in (None, own.study.on):
        minutes = said.part(without_old_values(said.text)).minutes()
        told = {"topic": topic or studied_instead(said.source), "minutes": minutes}
    changed = {slot: value for slot, value in told.items() if value and value != before.slots.get(slot)}
    instead = {INSTEAD: [own.kind, own.id], SHOWN_FIRST: True}
    return (
        Understanding((Reading(before.intent, {**before.slots, **changed, **instead}),)) if changed else None
    )
