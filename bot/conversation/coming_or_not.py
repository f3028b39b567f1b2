"""Whether somebody comes, where only the day's agenda tells that he speaks of it."""

from bot.affairs.plans import agenda
from bot.affairs.today import on_now
from bot.conversation.router import Message
from bot.language.intents import Asked, Intent, Reading, Understanding
from bot.language.marking import away
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.store.work import Work

ON_LEAVE_THEN = "要请假吗？请问是哪一项？"


def coming_or_not(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    if _has_come_after_all(message, understanding, said, work):
        return Understanding((Reading(Intent.CHECK_IN),))
    if away.keeps_him_no_more(said.text):  # a leave that stands is then offered to be taken back
        return Understanding((Reading(Intent.OTHER, {"kind": "will come"}),))
    return _busy_that_day(message, understanding, said, work)


def _has_come_after_all(message: Message, understanding: Understanding, said: Said, work: Work) -> bool:
    """我已经到会议室了，假不请了: a check-in takes the day's leave back."""
    intents = {one.intent for one in understanding.readings} - {Intent.CHECK_IN}
    revokes = intents == {Intent.REVOKE} and said.says(Cue.LEAVE)
    signs = understanding.asked is not None and message.intent is Intent.CHECK_IN and not intents
    signs = signs and said.says(Cue.HAS_COME_AFTER_ALL) and not said.puts_a_question
    is_there = signs or (revokes and said.says(Cue.IS_THERE_NOW))
    if not is_there or said.glance(Tense.FUTURE) not in (None, said.today):
        return False
    return bool(on_now(work, message.house, message.sender, message.at))


def _busy_that_day(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """明天下午两点半开庭, 下午可能赶不回来: no meeting is planned, and nothing is asked; perhaps somebody cannot come."""
    busy, cannot = said.says(Cue.ON_DUTY), said.says(Cue.CANNOT_COME)
    reading, *others = understanding.readings or (Reading(Intent.OTHER),)
    plans = reading.intent is Intent.PLAN_MEETING and "event" not in reading.slots
    asks = reading.intent in (Intent.QUERY_OWN, Intent.OTHER) and not said.says(Cue.LOOKS_UP)
    if (
        said.says(Cue.MOVES)
        or said.says(Cue.NOT_YET_LEAVE)
        or reading.slots.get("kind") == "late"
        or others
        or not (plans or asks)
        or said.puts_a_question
        or not (busy or cannot)
        or said.first(NAME) is not None
    ):
        return None
    on = said.glance(Tense.FUTURE) or (said.today if cannot else None)
    if on is None or on < said.today or not agenda(work, message.house, message.sender.branch, on, on):
        return None
    why = {"reason": "official_duty"} if busy else {}
    return Understanding(
        (Reading(Intent.LEAVE, {"date": on.isoformat(), **why}),),
        Asked(ON_LEAVE_THEN, lacks="event"),
    )
