"""高翔已经补学了; 高翔补签，郑一帆请假: what is told of others is never written of the speaker, and is shown first."""

from bot.affairs import study
from bot.affairs.today import on_now
from bot.conversation.router import Message
from bot.language.for_others import made_up_by_others, roll_call
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.phrase import phrase
from bot.language.said import Said, reading
from bot.language.understand import Reader
from bot.store.work import Work

SHOWN_FIRST = "shown_first"
"""The slot of a leave that is not written without a yes."""
_MAY_BE = frozenset(
    {
        Intent.MAKE_UP,
        Intent.LOG_STUDY,
        Intent.AMEND,
        Intent.OTHER,
        Intent.HELP,
        Intent.QUERY_RULE,
        Intent.QUERY_MISSING,
    }
)


def for_others(
    message: Message, understanding: Understanding, work: Work, reader: Reader
) -> Understanding | None:
    """None where the message is of the speaker himself, or was read plainly as something else."""
    unclear = understanding.asked is not None or {one.intent for one in understanding.readings} <= _MAY_BE
    if not unclear or message.tap is not None:
        return None
    said = reader.whole(message.text, message.sender, message.at)
    made_up = [one for one in made_up_by_others(said) if _is_of_study(message, one, work)]
    found = made_up or (_here_and_away(message, said, work) if message.sender.offices else [])
    return Understanding(tuple(found)) if found else None


_WHO_HE_IS = phrase(
    "(?:是|在|属于?)哪一?个?党?(?:支部|小?组)|是不?是?(?:预备|正式)党员|(?:什么|啥)时候转正|转正了?[没吗]"
)
_PROBATIONARY = phrase(
    "预备党员[^，。]{0,4}(?:名单|有谁|都?是谁|有哪些(?:人|同志)?[啊呀？?]*$)|(?:谁|哪些人?)是预备党员"
)


def about_others(message: Message, understanding: Understanding) -> Understanding | None:
    """潘斌是哪个支部的, 预备党员名单: not who the speaker is."""
    if understanding.asked is None and any(
        one.intent in WRITES | {Intent.EXPORT} for one in understanding.readings
    ):
        return None
    if _PROBATIONARY.search(message.text):
        return Understanding((Reading(Intent.WHOAMI, {"what": "probationary"}),))
    found = _WHO_HE_IS.search(message.text)
    before = message.text[: found.start()].rpartition("我")[2] if found else ""
    named = (
        {one.name for one in message.roster.people if one.name in before[-8:]} - {message.sender.name}
        if before
        else ()
    )
    return (
        Understanding(tuple(Reading(Intent.WHOAMI, {"name": name}) for name in sorted(named)))
        if named
        else None
    )


def _is_of_study(message: Message, told: Reading, work: Work) -> bool:
    """李娜补完了 may be of a signature, and 张书记上周五的学习补完了 is said to him, unless he owes one."""
    member = message.roster.member_named(message.sender.branch, told.slots["name"], message.today)
    if member is None:
        return False
    spoken_of = member.name in message.text and f"{member.name}书记" not in message.text
    named = spoken_of and any(word in message.text for word in ("补学", "补课", "学习"))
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
