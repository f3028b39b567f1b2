"""催催他; 我又能来了: what somebody says of his own leave without naming it."""

from datetime import date, timedelta

from bot import wording
from bot.affairs import leave, leave_requests
from bot.affairs.records import REVOCABLE
from bot.conversation import which_problem
from bot.conversation.for_others import shown_first
from bot.conversation.just_said import JUST
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain import permissions
from bot.language.context import pronouns, replies
from bot.language.context.given_back import can_only_come
from bot.language.context.referring import can_come_after_all, day_he_comes, is_of_a_colleague, takes_part
from bot.language.context.which_year import long_ago_or_next
from bot.language.exactly.addressing import TO
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.slots.fills import OF_ITEMS
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

SOON = timedelta(days=10)
"""So far ahead, leave without a day is likely to be."""


def needless(message: Message, understanding: Understanding, said: Said, work: Work) -> Understanding | None:
    """Who can come after all takes back the leave that stands; it is shown before it is done."""
    unclear = understanding.asked is not None or understanding.readings[0].intent in _NOT_COMING
    if not unclear or not can_come_after_all(said) or _is_of_others(understanding, said):
        return None
    named = day_he_comes(said) or said.glance(Tense.FUTURE)
    if understanding.readings[0].intent is Intent.LEAVE and said.says(DeedCue.CANNOT_COME_IN_THE_END):
        return None  # 25号能到，明天到不了
    standing = leave.standing(
        work, message.sender, message.today, max(named or message.today, message.today + SOON)
    )
    meant = [one for one in standing if named is None or one.start <= named <= one.end] or standing
    if not meant:
        nothing_else = understanding.readings == (Reading(Intent.OTHER),) and takes_part(said)
        return Understanding((Reading(Intent.OTHER, {"kind": "will come"}),)) if nothing_else else None
    if (
        named is not None
        and (said.event() or can_only_come(said) or not message.says(Cue.BARE_WEEKDAY))
        and not any(one.start <= named <= one.end for one in meant)
    ):
        return Understanding((Reading(Intent.OTHER, {"kind": "will come then"}),))
    of_it = [one for one in meant if one.event is None or said.event_code() in (None, one.event)]
    kind = "can come" if of_it else "not on leave"
    one = (of_it or meant)[0]
    on = named if named is not None and one.start <= named <= one.end else one.start
    return Understanding((Reading(Intent.OTHER, {"kind": kind, "date": on.isoformat()}),))


def _is_of_others(alone: Understanding, said: Said) -> bool:
    """这个不能批，会还是要参加; 如果材料明天能到: it is not he who will come."""
    decides = alone.readings[0].intent in OF_ITEMS | {Intent.APPROVE, Intent.REFUSE} and not said.says(
        Cue.SPEAKER
    )
    of_a_colleague = is_of_a_colleague(said)
    return decides or of_a_colleague or (mood.supposes(said.words) and not said.says(Cue.LEAVE))


_NOT_COMING = frozenset({Intent.OTHER, Intent.LEAVE})


def urged(message: Message, understanding: Understanding, work: Work) -> Understanding | None:
    """你帮我催催他: of a member, who has nothing to ask of others, it is of his own leave."""
    offered = understanding.asked.choices if understanding.asked is not None else ()
    intents = [one.intent for choice in offered for one in choice.readings] or [
        understanding.readings[0].intent
    ]
    if intents[0] is not Intent.NOTIFY or {WORDS, TO} & set(understanding.readings[0].slots):
        return None
    if "event" in understanding.readings[0].slots and not (
        message.says(Cue.URGES) or message.says(Cue.LEAVE)
    ):
        return None
    is_a_guess_at_another = bool(offered) and understanding.readings[0].slots.get("what") == "check_in"
    if is_a_guess_at_another or not _may_be_his_approver(message, understanding.readings[0]):
        return None
    has_others = message.sender.offices_on(message.today) or message.sender.roles
    if has_others and not (
        "him" in understanding.readings[0].slots and replies.awaits_approval(shown_last(message, work))
    ):
        return None
    asked = leave.of_person(work, message.sender, message.today, message.today + SOON)
    if any(one.state == "pending" for one in asked):
        return Understanding((Reading(Intent.NOTIFY, {"what": "leave"}),))
    decided = any(one.state in wording.LEAVE_STATES for one in asked)
    return Understanding((Reading(Intent.QUERY_OWN, {"what": "leave"}),)) if decided else None


def _may_be_his_approver(message: Message, told: Reading) -> bool:
    """提醒一下李超，他还没补学 is nothing to whoever grants the speaker's leave."""
    approver = permissions.leave_approver(message.roster, message.sender, message.today)
    named = message.reader.marked(message.text, message.sender, message.at).known()
    if (
        told.slots.get("what") == "item"
        and message.says(ProblemCue.OF_PROBLEMS)
        and not message.says(Cue.LEAVE)
    ):
        return False
    if approver in named or message.says(Cue.NOT_YET_GRANTED):
        return True
    is_of_his_leave = message.says(Cue.LEAVE) or told.slots.get("what") not in ("make_up", "check_in", "dues")
    return is_of_his_leave and (not named or any(one.offices for one in named))


def hurried(message: Message, alone: Understanding, work: Work) -> Understanding | None:
    """催催许立新, who has to decide on his leave, and owes him nothing else."""
    (told, *others) = alone.readings or (Reading(Intent.OTHER),)
    is_lost = told.intent is Intent.QUERY_RULE and set(told.slots) == {"topic"}
    if is_lost and not others and message.says(Cue.FOR_HIM_TO_BE_URGED) and waits(message, work):
        return Understanding((Reading(Intent.NOTIFY, {"what": "leave"}),))
    if others or told.intent is not Intent.NOTIFY or told.slots.get("what") not in (None, "event", "leave"):
        return None
    only_urges = message.says(Cue.ONLY_URGES)  # 催下许书记，明天就要用了: that is no word for him
    approver = permissions.leave_approver(message.roster, message.sender, message.today)
    if approver is None or {"event", "date"} & set(told.slots) or (WORDS in told.slots and not only_urges):
        return None
    familiarly = "names" not in told.slots and message.particulars.names(f"老{approver.name[0]}")
    if told.slots.get("names") != [approver.name] and not familiarly:
        return None
    urges = told.slots.get("what") == "leave" or (familiarly and "what" in told.slots) or only_urges
    return (
        Understanding((Reading(Intent.NOTIFY, {"what": "leave"}),))
        if urges and waits(message, work)
        else None
    )


def may_plead_for_it(message: Message, work: Work) -> bool:
    """请批准, right after his own request: a leader need not mean the one that waits for him."""
    if message.intent is not Intent.APPROVE or {"name", "item"} & set(message.slots) or message.confirmed:
        return False
    last = work.own.last(message.sender.account, message.at - JUST)
    return last is not None and last.leave is not None and last.leave.account == message.sender.account


def may_be_of_somebody_else(message: Message, work: Work) -> bool:
    """给他批了吧, where the last answer did not name whose request waits."""
    if message.intent not in (Intent.APPROVE, Intent.REFUSE) or {"name", "item"} & set(message.slots):
        return False
    if message.confirmed or not pronouns.may_have_one(message.text):
        return False
    shown, asking = shown_last(message, work), leave_requests.waiting(work, message.sender, message.today)
    return not any(one.person.name in shown for one in asking)


def is_of_another(message: Message, alone: Understanding, said: Said, _work: Work) -> Understanding | None:
    """方浩的假批了没, of somebody of another branch, is never answered with his own."""
    whats = [one.slots.get("what") for one in alone.readings]
    named = which_problem.people_named(message) if whats in (["leave"], ["asking_leave"]) else []
    if len(named) != 1 or not said.asks or not said.words.startswith(named[0].name) or said.says(Cue.SPEAKER):
        return None
    is_his = said.says(Cue.LEAVE) and (
        message.particulars.is_of_that_one(named[0].name) or said.names_a_day()
    )
    return (
        Understanding((Reading(Intent.QUERY_MISSING, {"duty": "leave", "name": named[0].name}),))
        if is_his
        else None
    )


def has_he_nodded(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """陈组长点头了没, of who decides on his leave."""
    if not said.says(Cue.HAS_HE_NODDED) or len(alone.readings) != 1 or alone.readings[0].intent in WRITES:
        return None
    approver = permissions.leave_approver(message.roster, message.sender, message.today)
    asked = leave.of_person(work, message.sender, message.today, message.today + leave.AHEAD)
    is_his = asked and said.known() == [approver]
    return Understanding((Reading(Intent.QUERY_OWN, {"what": "leave"}),)) if is_his else None


def who_decides_it(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """这个是谁批, of the leave that he has just asked for."""
    asks_who = (
        said.says(Cue.WHO_DECIDES_THIS) or said.says(Cue.WHY_HE_DECIDES) or said.says(Cue.WHO_ELSE_GRANTS)
    )
    of_it = asks_who and replies.awaits_approval(shown_last(message, work))
    is_his = of_it and WRITES.isdisjoint(one.intent for one in alone.readings) and waits(message, work)
    return Understanding((Reading(Intent.QUERY_OWN, {"what": "leave"}),)) if is_his else None


def of_the_month_to_come(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """我1月的假, asked in December by somebody who has one then."""
    (asked, *others) = alone.readings or (Reading(Intent.OTHER),)
    is_of_leave = asked.intent is Intent.QUERY_OWN and asked.slots.get("what") == "leave" and not others
    period = asked.slots.get("period") if is_of_leave else None
    coming = said.aside().span(Tense.FUTURE) if period and long_ago_or_next(said, period["from"]) else None
    if coming is None or not leave.standing(
        work, message.sender, *map(date.fromisoformat, (coming["from"], coming["to"]))
    ):
        return None
    return Understanding((Reading(asked.intent, {**asked.slots, "period": coming}),))


def waits(message: Message, work: Work) -> bool:
    asked = leave.of_person(work, message.sender, message.today, message.today + leave.AHEAD)
    return any(one.state == "pending" for one in asked)


def as_it_was_shown(message: Message, alone: Understanding, _said: Said, work: Work) -> Understanding | None:
    """我的假批了吗 — 那撤销吧: of the leave that he has just asked about, whatever he recorded last."""
    if alone.readings != (Reading(Intent.REVOKE),) or set(message.particulars.records) - {"请假"}:
        return None
    shown, last = shown_last(message, work), work.own.last(message.sender.account, message.at - REVOCABLE)
    standing = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    listed = [one for one in standing if wording.leave(one) in shown]
    if len(listed) != 1 or last is None or (last.leave is not None and last.leave.id == listed[0].id):
        return None
    return Understanding((shown_first(Reading(Intent.REVOKE, {"leave": listed[0].id})),))


def stays(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """明天的假不用撤; 可能能来，假先留着: he is told how it stands."""
    if not said.says(Cue.LEAVE_STAYS) or said.says(Cue.TWO_DAYS) or said.known() or len(alone.readings) > 1:
        return None
    has_one = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    return Understanding((Reading(Intent.QUERY_OWN, {"what": "leave"}),)) if has_one else None
