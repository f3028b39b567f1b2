"""要得，你讲一声; 记我名下了吧; 不对，是前天: a message that makes little sense by itself, and is about the exchange before it [decision 43].

Whatever comes of it that writes or sends is shown first.
"""

from bot import wording
from bot.conversation.counts_after_all import to_be_logged
from bot.conversation.last_exchange import Exchange, last_exchange
from bot.conversation.put_otherwise import with_any_change
from bot.conversation.record_put_right import corrected
from bot.conversation.router import Message
from bot.domain.activity import Reason, State
from bot.language.context import replies
from bot.language.context.about_it import remarks
from bot.language.context.errands import hands_it_over_himself
from bot.language.context.referring import is_only_a_day
from bot.language.context.tone import Tone
from bot.language.exactly import addressing, for_others
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.gist_slots import is_office
from bot.language.exactly.gists import GIST
from bot.language.exactly.reminding import once_more
from bot.language.intents import SHOWN_FIRST, WRITES, Intent, Reading, Slots, Sure, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.marks import NAME
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS, owed_in
from bot.language.slots.those_there import only_says_who_took_part
from bot.language.text.closing import only_closes
from bot.language.weighed.free_words import is_weighed
from bot.language.weighed.reasons import reason
from bot.language.weighed.sequels import Before, Sequel, sequel
from bot.store.work import Work

AT_A_LOSS, EASILY_TAKEN, CLEARLY = 0.0, 0.4, 1.2
"""So much more must speak for a sequel where nothing was understood, where it was read as what one resembles, and elsewhere."""
TO_TELL = 0.25
"""A card for somebody else is never shown on a guess."""
_RESEMBLING = frozenset(
    {
        Intent.HELP,
        Intent.QUERY_RULE,
        Intent.QUERY_REMINDERS,
        Intent.PRIVACY,
        Intent.WHOAMI,
        Intent.NOTIFY,
        Intent.AMEND,
    }
)
_OF_NOTHING = {
    None: AT_A_LOSS,
    "remark": AT_A_LOSS,
    "more what": AT_A_LOSS,
    "human": CLEARLY,
    "thanks": CLEARLY,
}
_WHAT_CAME_OF_IT = ("veto", "leave_on_paper", "no_absence", "must_he_sign", "must_make_up")
_IS_EXACT = frozenset({"record", "but"})
_KIND = (Tone.POLITE, Tone.WISHES, Tone.THANKS)
A_MESSAGE = 24
"""More words than these bring their own matter, for whomever they name."""
A_FEW_WORDS = 8
"""No more than these say too little without what they are about."""


def of_the_exchange(message: Message, read: Understanding, work: Work) -> Understanding | None:
    """None where the message stands for itself."""
    is_typed = message.text and message.tap is None and not message.address.chat
    is_typed = is_typed and not message.says(Cue.HE_ASKS_HIMSELF)
    needed = _needed(message, read) if is_typed and read.readings else None
    if is_typed and (deed := to_be_logged(message, work, is_unclear=needed is not None)):
        return deed
    last = last_exchange(message, work) if needed is not None else None
    if needed is None or last is None:
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    if (theirs := _on_leave_too(said, last)) is not None:
        return theirs
    if last.entry is not None and last.entry.talk is not None and said.says(Cue.IS_THAT_ALL):
        return Understanding((reading(Intent.QUERY_MISSING, duty="talk", branch=message.sender.branch),))
    of_his_leader = read.readings[0].slots.get("what") == "leaders" and not message.sender.offices
    if of_his_leader and replies.awaits_approval(last.shown):
        return Understanding((Reading(Intent.NOTIFY, {"what": "leave"}),))  # 催催组长, who is to approve it
    moves_it = (
        read.readings[0].intent is Intent.AMEND and "to" in read.readings[0].slots and said.event() is None
    )
    if (
        (moves_it or is_only_a_day(said))
        and last.before in (Before.STUDY, Before.ENTRY)
        and last.entry is not None
    ):
        return with_any_change(message, said, last.entry, work)
    meant, by = sequel(said, last.before) if is_weighed(said) else (Sequel.NEW, 0.0)
    if replies.untold(last.shown) and said.says(Cue.TELL_HIM) and len(said.words) <= A_FEW_WORDS:
        return _passed_on(message, read, said, last)  # 那你就告诉他呀
    if by <= (max(needed, TO_TELL) if meant is Sequel.TELL else needed):
        return None
    match meant:
        case Sequel.TELL:
            is_no_errand = (
                said.says(Cue.IS_A_VERDICT) or only_says_who_took_part(said) or hands_it_over_himself(said)
            )
            is_no_errand = is_no_errand or read.readings[0].slots.get("what") in ("by_proxy", "paid")
            is_no_errand = is_no_errand or remarks.asks_no_errand(said)
            return None if is_no_errand else _passed_on(message, read, said, last)
        case Sequel.CHANGE if only_closes(said.words):
            return None
        case Sequel.CHANGE:
            return _changed(message, read, said, last, work) if WORDS not in read.readings[0].slots else None
        case Sequel.AGAIN if not said.says(Cue.NO_MORE_REMINDING):
            again = reading(Intent.NOTIFY, what="remind_me", **once_more(said), note=last.words)
            return Understanding((again,))
        case Sequel.STANDS if said.says(Cue.MUST_HE) or _names_another(said, last):
            return None
        case Sequel.STANDS if last.entry is None and read.readings[0].slots.get(GIST) == "what_counts":
            return None  # 这个算学时不 asks for the rule, where nothing was written
        case Sequel.THANKS if _is_answered_kindly(message, read) or _grants(message, read) or said.time():
            return None
        case _:
            kind = Sequel.THANKS if meant is Sequel.AGAIN else meant
            return Understanding((Reading(Intent.OTHER, {"what": "sequel", "kind": kind.value}),))


def _grants(message: Message, read: Understanding) -> bool:
    """行，那就批了: a mere 好的 would have him think that it is done."""
    return read.readings[0].intent is Intent.APPROVE and message.says(Cue.SO_GRANT_IT)


def _needed(message: Message, read: Understanding) -> float | None:
    """Nothing takes the place of what was plainly to be done, or is one of several matters."""
    first, *others = read.readings
    if (
        first.slots.get(GIST) == "own_service"
        and message.says(Cue.VOLUNTEERING)
        and not message.says(Cue.LOGGED)
    ):
        return None  # 这下志愿够数了吧
    if first.slots.get("what") in ("remind_me", "forget_reminder") and GIST not in first.slots:
        return None  # what lies before him has told it
    if first.slots.get("what") == "forget_reminder" and message.says(Cue.NOT_THAT_REMINDER):
        return None  # 不用提醒了 is no mere no
    if first.intent is Intent.QUERY_ITEMS and message.says(ProblemCue.HISTORY):
        return None  # 这是谁提的
    if first.intent is Intent.QUERY_OWN and (
        message.says(Cue.MARKED_ABSENT) or message.says(Cue.WHETHER_SIGNED_IN)
    ):
        return None
    if first.slots.get(GIST) == "notice_sent" and message.says(Cue.ANNOUNCES) and read.sure is Sure.QUITE:
        return None  # that the plan stands does not tell whether people know of it
    if first.intent is Intent.QUERY_REMINDERS and message.says(Cue.JUST_SENT):
        return AT_A_LOSS
    if first.intent is Intent.PLAN_ITEM and "note" in first.slots and message.says(ProblemCue.MEASURES):
        return None  # 措施是…, of the problem that he has just handed out
    if first.slots.get(GIST) in _WHAT_CAME_OF_IT and read.asked is None and read.sure is not Sure.HARDLY:
        return None  # 这回否决没了吧 asks what came of the entry, not whether it stands
    if read.asked is not None and read.asked.lacks:
        return EASILY_TAKEN if first.intent in _RESEMBLING else CLEARLY
    if read.asked is not None or read.sure is not Sure.QUITE:
        return EASILY_TAKEN if first.intent in WRITES - _RESEMBLING else AT_A_LOSS
    if first.intent is Intent.OTHER:
        return _OF_NOTHING.get(first.slots.get("kind"))
    if others or first.intent in WRITES - _RESEMBLING or not _IS_EXACT.isdisjoint(first.slots):
        return None
    if WORDS in first.slots:
        return None if message.says(Cue.DICTATED) else CLEARLY
    if first.slots.get(TO) == PASSED_ON:
        return AT_A_LOSS  # he would be asked for the words
    is_exact = GIST in first.slots or "everybody" in first.slots
    if (first.intent is Intent.NOTIFY and is_exact) or first.slots.get(GIST) in ("paid", "drafting"):
        return CLEARLY
    resembles = first.intent in _RESEMBLING or first.slots.get("what") in ("all", "recorded")
    return EASILY_TAKEN if resembles else CLEARLY


def _on_leave_too(said: Said, last: Exchange) -> Understanding | None:
    """高翔跟孙涛也跟我去，一块儿给请上: as the leave that he has just asked for."""
    leave = last.entry.leave if last.entry is not None else None
    others = [one for one in said.known() if one != said.speaker]
    if leave is None or not others or not said.says(Cue.LEAVE_FOR_THEM_TOO) or said.names_a_day():
        return None
    days = {"date": leave.start} if leave.start == leave.end else {"from": leave.start, "to": leave.end}
    alike = {**days, "event": leave.event and leave.event.value, SHOWN_FIRST: True}
    why = reason(said) or (leave.reason.value if leave.reason is Reason.OFFICIAL_DUTY else None)
    return Understanding(tuple(reading(Intent.LEAVE, name=one.name, reason=why, **alike) for one in others))


def _names_another(said: Said, last: Exchange) -> bool:
    """那就只剩一帆了吧, after a talk with somebody else."""
    called = (one for one in said.values(NAME) if one.person is not None and not is_office(one.words))
    return last.before is Before.ENTRY and any(
        one.person != said.speaker and one.person.name not in last.shown for one in called
    )


def _is_answered_kindly(message: Message, read: Understanding) -> bool:
    """Or, better still, not at all."""
    is_plain = read.asked is None and read.readings[0].intent is Intent.OTHER
    return is_plain and ("kind" in read.readings[0].slots or message.particulars.tone in _KIND)


def _changed(
    message: Message, read: Understanding, said: Said, last: Exchange, work: Work
) -> Understanding | None:
    """Where nothing can be changed by these words, he is told how it stands and what can."""
    if last.before is Before.MEETING:
        found = corrected(message, read, work, surely=True)
    else:
        found = with_any_change(message, said, last.entry, work) if last.entry is not None else None
    intent = read.readings[0].intent
    of_nothing = intent is Intent.AMEND and last.before is not Before.MEETING
    is_plain = not of_nothing and read.asked is None and read.sure is Sure.QUITE and intent in WRITES
    if found is not None or is_plain or (read.asked is not None and intent is Intent.REVOKE):
        return found
    return Understanding((Reading(Intent.OTHER, {"what": "sequel", "kind": Sequel.CHANGE.value}),))


# ---------------------------------------------------------------------- somebody is to be told


def _passed_on(message: Message, read: Understanding, said: Said, last: Exchange) -> Understanding | None:
    """A reminder where something is owed, or a leave waits; else what he said, or what was written."""
    named = addressing.addressed(said)
    whom = named.slots if named is not None else _spoken_of(message, last)
    first = read.readings[0]
    own = str(first.slots.get(WORDS, ""))
    if (
        len(own) > A_FEW_WORDS
        or (named is None and len(said.words) > A_MESSAGE)
        or said.says(DeedCue.HE_WILL_ASK)
    ):
        return None
    is_a_reminder = read.asked is None and first.intent is Intent.NOTIFY and "what" in first.slots
    if last.before is Before.LIST:
        listed = [name for name in whom.get("names", ()) if name in last.shown] if named is not None else []
        remind = reading(Intent.NOTIFY, what=owed_in(last.shown), names=listed or None)
        return (
            None
            if is_a_reminder or (whom.get("names") and named is not None and not listed)
            else Understanding((remind,))
        )
    of_the_approver = named is None or any(name in last.shown for name in whom.get("names", ()))
    waits = replies.awaits_approval(last.shown) and not replies.untold(last.shown)
    of_something_owed = is_a_reminder and first.slots["what"] not in ("event", "leave")
    of_a_plan = (
        last.entry is not None
        and last.entry.activity is not None
        and last.entry.activity.state is State.PLANNED
        and last.entry.mark is None
    )
    if of_something_owed or (of_a_plan and is_a_reminder and "names" not in whom):
        return None
    if waits and not own and (of_the_approver or is_a_reminder):
        return Understanding((Reading(Intent.NOTIFY, {"what": "leave"}),))
    if is_a_reminder and not own and (message.says(Cue.ONLY_URGES) or message.says(Cue.FOR_ME_URGED)):
        return None  # 催下李娜: he is reminded of what he owes, and not told what has been entered
    may_be_this = ("event", "leave") if replies.untold(last.shown) else ("event",)
    if not whom or (is_a_reminder and first.slots.get("what") not in may_be_this):
        return None
    was_for_somebody = bool(message.roster.named_in(last.words))
    is_another_matter = own and last.before is Before.REFERS and was_for_somebody and not of_the_approver
    words = own if is_another_matter else "，".join(filter(None, (_to_be_told(message, last), own)))
    is_for_some = words or (whom[TO] == PASSED_ON and not is_a_reminder)
    return Understanding((reading(Intent.NOTIFY, **whom, **{WORDS: words}),)) if is_for_some else None


def _spoken_of(message: Message, last: Exchange) -> Slots:
    """Who was said not to have been told, else the first whom the answer names."""
    told = replies.without_examples(last.shown)
    people = (one.name for one in message.roster.named_in(told) if one != message.sender)
    names = replies.untold(last.shown) or sorted(people, key=last.shown.index)[:1]
    return {TO: PASSED_ON, "names": names} if names else {}


def _to_be_told(message: Message, last: Exchange) -> str:
    """Of a leave never why, which may be an illness [privacy 3]."""
    leave = last.entry.leave if last.entry is not None else None
    if leave is not None and leave.account == message.sender.account:
        asked = for_others.what_is_asked(message.reader.marked(last.words, message.sender, message.at))
        return "，".join(filter(None, (f"我{wording.leave(leave)}", asked)))
    if last.own is not None:
        return f"{last.own.name.removesuffix('登记').removesuffix('的记录')}已经登记了"
    return last.words if last.before is Before.REFERS else ""
