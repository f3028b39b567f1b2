"""Who oversees all branches and holds no office in his own asks of all, where he names none or denies the one."""

from bot.affairs import leave_requests
from bot.conversation.router import Message
from bot.domain import permissions
from bot.language.context.of_the_office import is_of_his_own, wants_all_instead
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.said import Said
from bot.store.work import Work


def not_of_one_branch(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """明天学习多少人请假; 不是五支部，我要全部的整改台账."""
    by = message.sender
    if not permissions.may_rank(by) or by.offices or len(alone.readings) != 1 or alone.asked is not None:
        return None
    (told,) = alone.readings
    if told.intent is Intent.EXPORT and wants_all_instead(said):
        return Understanding(
            (Reading(told.intent, {k: one for k, one in told.slots.items() if k != "branch"}),)
        )
    if told.slots.get("what") == "own_points" and not said.says(DeedCue.HIS_OWN_POINTS):
        return Understanding((Reading(Intent.QUERY_RANKING),))
    counts_leave = told.intent is Intent.QUERY_MISSING and told.slots.get("duty") == "leave"
    if not counts_leave or told.slots.get("branch") != by.branch or is_of_his_own(said):
        return None
    if "period" in told.slots:
        return Understanding(
            (Reading(told.intent, {**told.slots, "branch": ALL, "what": "leave_everywhere"}),)
        )
    waiting = [one.person.name for one in leave_requests.waiting(work, by, message.today)]
    return Understanding((Reading(told.intent, {"duty": "leave", "waiting": waiting}),)) if waiting else None
