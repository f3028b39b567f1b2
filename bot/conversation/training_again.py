"""李娜3月10日的培训是16学时，不是4学时: a training on record is told anew under its own day and title, and so replaced."""

from datetime import timedelta

from bot.conversation.router import Message
from bot.language.context import scored_words
from bot.language.intents import PEOPLE, WRITES, Intent, Sure, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.slots.changes import without_old_values
from bot.store.work import Work

A_YEAR, _HOUR = timedelta(days=366), 60
_MAY_BE = frozenset({Intent.AMEND, Intent.OTHER})


def with_other_hours(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """Of one person: that of the day or title which is named, else the last. None where nothing is said to be otherwise."""
    corrects = {one.intent for one in alone.readings} <= _MAY_BE or alone.sure is Sure.HARDLY
    corrects = corrects or (
        said.says(Cue.PUTS_RIGHT) and WRITES.isdisjoint(one.intent for one in alone.readings)
    )
    if (
        not message.sender.offices
        or not corrects
        or said.asks
        or not scored_words.is_of_a_training(said.words)
    ):
        return None
    said = scored_words.only_what_is_new(said)
    whose, *others = said.known() or [message.sender]
    if others or whose.branch != message.sender.branch:
        return None
    on, new = said.glance(Tense.PAST), said.part(without_old_values(said.text))
    known = work.studies.trainings(whose.account, on or message.today - A_YEAR, on or message.today)
    is_told = new.minutes() is not None or new.says(Cue.ONLINE) or scored_words.was_in_person(new.words)
    if not known or not is_told:
        return None
    it = next((one for one in reversed(known) if _is_named(one.title, message.text)), known[-1])
    online = not scored_words.was_in_person(new.words) and (it.online or new.says(Cue.ONLINE))
    told = {
        "date": it.on,
        "topic": it.title,
        "minutes": new.minutes() or int(it.hours * _HOUR),
        "online": online,
    }
    return Understanding(
        (reading(Intent.LOG_ACTIVITY, activity="training", **told, **{PEOPLE: [whose.name]}),)
    )


def _is_named(title: str, words: str) -> bool:
    own = title.removesuffix("班").removesuffix("培训")
    return bool(own) and own in words
