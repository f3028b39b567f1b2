"""周二自学2小时, after one of last Monday; 下周五也请假, after a colleague's: what he leaves out may be as before [decision 138]."""

from datetime import date

from bot import wording
from bot.conversation.completing import JUST
from bot.conversation.router import Message
from bot.language.context import just_before
from bot.language.intents import BLANK, Asked, Choice, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said
from bot.language.slots.near_it import near
from bot.language.slots.whose_leave import speaks_of_himself
from bot.store.work import Work


def on_which_day(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """It is asked where that makes another day of it."""
    told = _only(alone, Intent.LOG_STUDY)
    if told is None or "date" not in told.slots or said.says(Cue.PUTS_RIGHT):
        return None
    goes_on = just_before.goes_on_with_that_day(said)
    own = work.own.last(message.sender.account, message.at - JUST) if goes_on or said.names_a_day() else None
    if own is None or own.study is None or own.study.make_up_for is not None:
        return None
    day = date.fromisoformat(told.slots["date"])
    other = own.study.on if goes_on else near(said, day, own.study.on)
    if other == day or (not goes_on and other < own.study.on < day):
        return None
    choices = tuple(Choice(wording.day_of_week(one), {"date": str(one)}) for one in (other, day))
    return Understanding((told,), Asked("请问是哪一天学的？", choices))


def for_which_of_them(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    told = _only(alone, Intent.LEAVE)
    if told is None or "name" in told.slots or said.known() or speaks_of_himself(said):
        return None
    own = (
        work.own.last(message.sender.account, message.at - JUST)
        if just_before.asks_for_more_days(said)
        else None
    )
    whose = message.roster.person(own.leave.account) if own is not None and own.leave is not None else None
    if whose is None or whose == message.sender:
        return None
    choices = tuple(Choice(f"{one}请假", sentence=one + message.text) for one in (whose.name, "我"))
    question = f"请问是{whose.name}同志请假，还是您请假？"
    return Understanding((told,), Asked(question, choices, name_into=BLANK + message.text))


def _only(alone: Understanding, intent: Intent) -> Reading | None:
    is_one = alone.asked is None and [one.intent for one in alone.readings] == [intent]
    return alone.readings[0] if is_one else None
