"""高翔已经补学了; 高翔补签，郑一帆请假: what is told of others is never written of the speaker, and is shown first."""

from datetime import date

from bot.affairs import study
from bot.affairs.today import on_now
from bot.conversation.router import Message
from bot.language.choice.offering import shall_i
from bot.language.exactly.for_others import made_up_by_others, roll_call
from bot.language.intents import SHOWN_FIRST, WRITES, Asked, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

_MAY_BE = frozenset(
    {
        Intent.MAKE_UP,
        Intent.LOG_STUDY,
        Intent.AMEND,
        Intent.OTHER,
        Intent.HELP,
        Intent.NOTIFY,
        Intent.QUERY_RULE,
        Intent.QUERY_MISSING,
        Intent.QUERY_TODO,
    }
)


def shown_first(one: Reading) -> Reading:
    return Reading(one.intent, {**one.slots, SHOWN_FIRST: True}) if one.intent in WRITES else one


def for_others(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """None where the message is of the speaker himself, or was read plainly as something else."""
    unclear = understanding.asked is not None or {one.intent for one in understanding.readings} <= _MAY_BE
    if not unclear or message.tap is not None:
        return None
    made_up = [one for one in made_up_by_others(said) if _is_of_study(message, one, work)]
    own = [one for one in understanding.readings if one.intent is Intent.MAKE_UP and "name" not in one.slots]
    missed = [
        one for one in own if (on := _day_of(one)) is None or message.house.calendar.is_study_friday(on)
    ]
    own = missed or own  # 昨晚 tells when he did it
    if made_up and own and said.says(Cue.HE_HIMSELF_MADE_UP):
        return Understanding((*own, *made_up), understanding.asked and Asked(shall_i(own[0])))
    found = made_up or (_here_and_away(message, said, work) if message.sender.offices else [])
    return Understanding(tuple(found)) if found else None


def _day_of(one: Reading) -> date | None:
    return date.fromisoformat(one.slots["date"]) if "date" in one.slots else None


def _is_of_study(message: Message, told: Reading, work: Work) -> bool:
    """李娜补完了 may be of a signature, and 张书记上周五的学习补完了 is said to him, unless he owes one."""
    member = message.roster.member_named(message.sender.branch, told.slots["name"], message.today)
    if member is None:
        return False
    names = message.particulars.names
    named = names(member.name) and not names(f"{member.name}书记") and message.says(Cue.STUDY)
    return named or bool(study.owed(work, message.house, member, message.today))


def _here_and_away(message: Message, said: Said, work: Work) -> list[Reading]:
    """Of the one session that is on and not logged yet."""
    roll = roll_call(said)
    now = on_now(work, message.house, message.sender, message.at) if roll is not None else []
    if roll is None or len(now) != 1 or now[0].due is not None:
        return []
    session = {"event": now[0].event.value, "date": message.today}
    return [
        reading(Intent.CHECK_IN, names=roll.there, **session),
        *(
            reading(Intent.LEAVE, name=one.name, reason=why, **session, **{SHOWN_FIRST: True})
            for one, why in roll.on_leave
        ),
    ]
