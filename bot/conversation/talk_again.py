"""跟任丽华那次谈话不是17号，是16号: a talk that is on record gets another day, and no second one beside it."""

from datetime import timedelta

from bot.conversation.just_said import JUST
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.language.context import replies
from bot.language.context.one_of_them import is_his_day, tells_when_that_was
from bot.language.context.openers import begins_with_its_day
from bot.language.context.worries import has_a_pause
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said, reading
from bot.language.slots.changes import without_old_values
from bot.store.work import Work

WAS_ON = "was_on"
"""The slot with the day that the talk is on record for."""
LATELY = timedelta(days=31)


def with_another_day(message: Message, said: Said, work: Work) -> Understanding | None:
    """None unless he names the day on record, or that very talk with somebody, and one other day."""
    puts_right = said.says(Cue.PUTS_RIGHT) or tells_when_that_was(said)
    if not said.says(Cue.TALK) or not puts_right or said.asks:
        return None
    named = {one.name for one in said.known()} - {message.sender.name}
    if not named and not said.says(Cue.THAT_TALK):
        return None  # it is of what he recorded just now
    days = {one.on(said.today, Tense.PAST, said.calendar) for one in said.values(DAY)}
    talks = [
        one
        for one in work.studies.talks(message.sender.branch, message.today - LATELY, message.today)
        if message.sender.name in one.speakers and (not named or named.intersection(one.partners))
    ]
    on_record = {one.on for one in talks}
    old = on_record & days or (on_record if named and said.says(Cue.THAT_TALK) else set())
    if len(old) != 1 or len(new := days - old - {None}) != 1:
        return None
    names = [name for one in talks if one.on in old for name in one.partners]
    slots = {"date": new.pop(), "names": names, WAS_ON: old.pop(), SHOWN_FIRST: True}
    return Understanding((reading(Intent.LOG_TALK, **slots),))


def of_one_of_them(message: Message, said: Said, work: Work) -> Understanding | None:
    """孙涛是今天, of the talks that he has just told of: the others stay as they are."""
    own = work.own.last(message.sender.account, message.at - JUST) if is_his_day(said) else None
    day, named = (
        said.part(without_old_values(said.text)).glance(Tense.PAST),
        [one.name for one in said.known()],
    )
    if own is None or own.talk is None or day is None:
        return None
    lately = work.studies.talks(message.sender.branch, message.today - LATELY, message.today)
    his = [one for one in lately if message.sender.name in one.speakers and set(named) & set(one.partners)]
    was = max(his, key=lambda one: one.id).on if his else None
    if was is None or was == day:
        return None
    return Understanding(
        (reading(Intent.LOG_TALK, date=day, names=named, **{WAS_ON: was, SHOWN_FIRST: True}),)
    )


def day_behind_it(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """昨天，家里孩子生病，关心了一下: he goes on telling of the talk that has just been written down for today."""
    is_open = alone.asked is not None or (
        alone.readings == (Reading(Intent.OTHER),) and not has_a_pause(said.words)
    )
    may_be = is_open and begins_with_its_day(said) and not said.known()
    own = work.own.last(message.sender.account, message.at - JUST) if may_be else None
    day = said.glance(Tense.PAST)
    if own is None or own.talk is None or own.talk.on != message.today or day is None or day >= message.today:
        return None
    if not replies.has_logged(shown_before_the_notice(message, work)) and not said.says(Cue.TALK):
        return None  # he has asked something since
    slots = {"date": day, "names": list(own.talk.partners), WAS_ON: own.talk.on, SHOWN_FIRST: True}
    return Understanding((reading(Intent.LOG_TALK, **slots),))
