"""到了，不过要先走; 签错了; 周五我其实没去: whether somebody is there, told beside something else or after the fact."""

from bot.affairs.today import on_now
from bot.affairs.took_part import attended
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_own
from bot.conversation.router import Message
from bot.domain.activity import THERE
from bot.language.choice.kinds import leaves_early
from bot.language.context import just_after
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.store.work import Work

NOT_THERE = "was not there"


def there_or_not(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None for anything else."""
    first = alone.readings[0] if len(alone.readings) == 1 else None
    if first is None:
        return None
    may_be = first.slots.get("kind") == "early" or (
        first.intent is Intent.CHECK_IN and alone.asked is not None
    )
    goes_early = may_be and leaves_early(said.words) and just_after.is_here(said)
    if goes_early and on_now(work, message.house, message.sender, message.at):
        return Understanding((Reading(Intent.CHECK_IN), reading(Intent.OTHER, kind="early")))
    slipped = just_after.what_slipped(said)
    if slipped == "签" and first.intent is Intent.CHECK_IN and alone.asked is None:
        return Understanding((reading(Intent.OTHER, kind="mistake"),))
    is_lost = alone.asked is not None or first == Reading(Intent.OTHER)
    is_lost = is_lost or (slipped == "搞" and first.slots.get("kind") == "mistake")
    if slipped not in ("", "批") and is_lost and last_own(message, work, JUST) is not None:
        return Understanding((reading(Intent.OTHER, kind="wrong" if slipped in "搞弄" else "mistake"),))
    return _after_all_not(message, said, work) if first == Reading(Intent.OTHER) else None


def _after_all_not(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of a day that is over, and of which somebody else has logged him as there."""
    day = said.aside().session_day(said.event(), Tense.PAST) if just_after.was_not_there(said) else None
    if day is None or day >= message.today:
        return None
    known = attended(work, message.house, message.sender, day, day)
    is_down = any(mark.presence in THERE and one.due is not None for one, mark in known)
    return Understanding((reading(Intent.OTHER, kind=NOT_THERE, date=day),)) if is_down else None
