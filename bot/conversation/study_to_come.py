"""The study of a Friday to come gets another topic, leader or room; it need not have been announced [decision 133]."""

from bot import wording
from bot.conversation.by_themselves import noted
from bot.conversation.just_planned import changed
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain.activity import Event, State
from bot.language.context.study_to_come import is_of_a_cancelled_one, study_changed, without_its_chair
from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work


def with_something_else(message: Message, said: Said, work: Work) -> Understanding | None:
    told = study_changed(said) if message.sender.offices else None
    if told is None:
        return None
    if not told.slots:
        return noted(
            f"怎么学不用在这里改，没有改动。不集中了的话，请说“{wording.day(told.on)}的学习取消”；要告诉大家，请说“通知大家：……”。"
        )
    known = work.records.on_day(message.sender.branch, told.on, Event.FRIDAY_STUDY)
    planned = [one for one in known if one.state is State.PLANNED and one.starts_at]
    anew = reading(Intent.PLAN_MEETING, event=Event.FRIDAY_STUDY.value, date=told.on, **told.slots)
    return changed(planned, told.slots) or Understanding((anew,))


def with_its_chair(message: Message, said: Said, _work: Work) -> Understanding | None:
    """Who is to chair it is not kept beforehand; its room and its topic are."""
    words = without_its_chair(said) if message.sender.offices else None
    if not words:
        return None if words is None else Understanding((reading(Intent.OTHER, kind="chair to come"),))
    read = message.reader.closely(words, message.sender, message.at)
    return read if [one.intent for one in read.readings] == [Intent.PLAN_MEETING] else None


def asks_of_a_cancelled_one(message: Message, work: Work) -> bool:
    return is_of_a_cancelled_one(message.text, shown_last(message, work))
