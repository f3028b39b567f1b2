"""明天学习能不去吗 ‖ 要跟庭: who has asked whether he may stay away, and tells why, asks for leave [decision 147]."""

from bot.conversation import last_question
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.language.choice.offering import SAY_YES
from bot.language.context.bare_reason import only_tells_why
from bot.language.intents import Intent, Reading, Settled, Settles, Understanding, Waiting
from bot.language.marking.said import Said, reading
from bot.language.weighed.reasons import reason
from bot.store.work import Work


def asks_for_leave(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of the one day that he asked about, on a card."""
    asked = last_question.asked_last(message, work) if only_tells_why(said) else None
    if asked is None or asked.slots.get("what") != "cannot_attend" or "names" in asked.slots:
        return None
    days = set(asked.slots.get("period", {}).values())
    if len(days) != 1 or shown_before_the_notice(message, work) != last_question.its_answer(message, work):
        return None
    leave = reading(Intent.LEAVE, date=days.pop(), event=asked.slots.get("event"), reason=reason(said))
    return Understanding((shown_first(leave),))


def to_whether_he_wants_it(said: Said, waits: Waiting) -> Settled | None:
    """要开庭, asked whether he wants leave: that is no yes yet, so it is shown with its reason."""
    asked, *others = waits.readings
    if others or asked.intent is not Intent.LEAVE or not waits.question.endswith(SAY_YES):
        return None
    why = reason(said) if only_tells_why(said) else None
    return (
        Settled(Settles.AMEND, (shown_first(Reading(asked.intent, {**asked.slots, "reason": why})),))
        if why
        else None
    )


def of_those_offered(alone: Understanding, waits: Waiting) -> Settled | None:
    """那帮我请一下吧, where one of the guesses at what he meant is a leave."""
    leaves = [
        one.readings for one in waits.choices if [each.intent for each in one.readings] == [Intent.LEAVE]
    ]
    if not waits.choices and waits.question.startswith("要请") and waits.readings[0].intent is Intent.LEAVE:
        leaves = [waits.readings]
    if len(leaves) != 1 or alone.readings != (Reading(Intent.LEAVE),):
        return None
    return Settled(Settles.ANSWER, tuple(map(shown_first, leaves[0])))
