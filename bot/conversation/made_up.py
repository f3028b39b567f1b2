"""Who has missed several sessions and says which he has made up for means those, and not the latest [decision 61]."""

from collections.abc import Sequence
from datetime import date
from itertools import compress

from bot import wording
from bot.affairs import study
from bot.conversation.for_others import shown_first
from bot.conversation.owed_study import days_to_come
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import Event
from bot.domain.people import Person
from bot.language.context.which_missed import asks_when, made_up, may_tell_which, means_to, tells_which_it_was
from bot.language.intents import Asked, Choice, Intent, Reading, Sure, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

_TAKEN_FOR = frozenset(
    {Intent.MAKE_UP, Intent.LOG_STUDY, Intent.SUBMIT_ITEM, Intent.OTHER, Intent.QUERY_RULE}
)


def which_were_made_up(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """Of himself, or of the one colleague whom he names; None where it was read so, or nothing tells which."""
    is_clear = alone.asked is None and alone.sure is Sure.QUITE
    taken_for = _TAKEN_FOR | ({Intent.QUERY_OWN} if tells_which_it_was(said) else set())
    if (
        asks_when(said.words)
        or not may_tell_which(message.text)
        or (is_clear and not {one.intent for one in alone.readings} <= taken_for)
    ):
        return None
    if (
        said.asks
        and alone.readings == (Reading(Intent.QUERY_OWN, {"what": "make_up"}),)
        and means_to(said.words)
    ):
        return None
    if said.branch_name(default=False) or any(one.intent is Intent.RETURN_ITEM for one in alone.readings):
        return None  # 他们只补了一个月的
    named = said.known()
    if (named and not message.sender.offices) or said.event_code() not in (None, Event.FRIDAY_STUDY):
        return None
    if named and said.says(Cue.ALL_BUT_THEM):
        return _of_all_but(message, named, work)
    whose = named[0] if named else message.sender
    missed = study.all_missed(work, whose, message.today, Event.FRIDAY_STUDY)
    if len(named) > 1 or not missed or whose.branch != message.sender.branch:
        return None
    days, name = [one.held_on for one in missed], whose.name if whose != message.sender else None
    by_its_topic = list(compress(days, message.particulars.speaks_of([one.topic for one in missed])))
    meant = made_up(said, days) or (by_its_topic if name and len(by_its_topic) == 1 else None)
    as_read = [one.slots.get("date", str(days[-1])) for one in alone.readings if one.intent is Intent.MAKE_UP]
    if (
        name is None
        and said.names_a_day()
        and as_read
        and set(as_read) <= set(map(str, days_to_come(message, work)))
    ):
        return None  # his leave from it is not decided yet
    if meant is None:
        is_of_one = as_read and len(days) > 1 and not by_its_topic and said.says(Cue.THAT_ONE_HE_MISSED)
        return _which(days, name) if is_of_one and not said.names_a_day() else None
    if is_clear and as_read == [str(on) for on in meant]:
        return None
    first = alone.readings[0].slots if len(meant) == 1 and as_read else {}
    told = {slot: first.get(slot) for slot in ("minutes", "topic")}
    return Understanding(
        tuple(shown_first(reading(Intent.MAKE_UP, date=on, name=name, **told)) for on in meant)
    )


def _which(days: Sequence[date], name: str | None) -> Understanding:
    """开庭那次, where nothing that is kept tells which that was."""
    choices = tuple(
        Choice(wording.day(on), readings=(reading(Intent.MAKE_UP, date=on, name=name),)) for on in days
    )
    return Understanding((reading(Intent.MAKE_UP, name=name),), Asked("请问补的是哪一次？", choices))


def _of_all_but(message: Message, spared: Sequence[Person], work: Work) -> Understanding | None:
    """除了张明都补了: each study that the others owe, as far as it is his to log."""
    by, today = message.sender, message.today
    each = tuple(
        reading(Intent.MAKE_UP, name=one.name, date=session.held_on)
        for one in message.roster.members(by.branch, today)
        if one != by and one not in spared and permissions.may_read_records(by, one, today)
        for session in study.owed(work, message.house, one, today)
    )
    return Understanding(each) if each else None
