"""撤销, after a record was corrected: the correction is taken back, on a card, and the record stays [decision 72]."""

from bot.affairs import leave_verdicts
from bot.affairs.records import REVOCABLE
from bot.conversation.by_themselves import noted
from bot.conversation.own_record import last_own
from bot.conversation.router import Message
from bot.language.intents import Intent, Reading, Slots, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.store.pendings import Beside, Pending
from bot.store.work import Work

MORE_PRESENT = "more_present"


def remember(message: Message, work: Work, back: Slots) -> None:
    """The correction that would undo the one just made; of several on one card, all."""
    kept = work.pending.get(_place(message))
    beside = kept.readings if kept is not None and kept.asked_at == work.at else []
    readings = [*beside, {"intent": Intent.AMEND.value, "slots": dict(back)}]
    work.pending.put(Pending(_place(message), "", "", readings, "", work.at, work.at + REVOCABLE))


def correction_taken_back(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """None where he names what is to go, or has done something else since."""
    of_a_correction = [one.intent for one in alone.readings] == [Intent.REVOKE] and said.says(
        Cue.THE_CORRECTION
    )
    is_bare = alone.readings == (Reading(Intent.REVOKE),) and not said.says(Cue.THE_WHOLE_RECORD)
    if not message.sender.offices or not (is_bare or of_a_correction):
        return None
    back = _way_back(message, work)
    if is_bare or (back is not None and _is_of_that_day(back, said, work)):
        return back
    says = "没有撤销：只有刚做的更正能撤销。要改回去，请直接说原来的内容。"
    return noted(says)


def _is_of_that_day(back: Understanding, said: Said, work: Work) -> bool:
    records = (work.records.get(one.slots["record"]) for one in back.readings)
    return any(one is not None and said.glance(Tense.PAST) in (None, one.held_on) for one in records)


def _way_back(message: Message, work: Work) -> Understanding | None:
    kept = work.pending.get(_place(message))
    if kept is None or kept.expires_at <= message.at or message.particulars.records:
        return None
    own = last_own(message, work)
    since = [one.at for one in leave_verdicts.lately(work, message.sender, message.at)] + (
        [own.at] if own else []
    )
    if any(at > kept.asked_at for at in since):
        return None
    return Understanding(tuple(_from_now(one["slots"], work) for one in kept.readings))


def _from_now(back: Slots, work: Work) -> Reading:
    """Somebody else may have corrected its numbers since."""
    record, slots = work.records.get(back["record"]), dict(back)
    more = slots.pop(MORE_PRESENT)
    counted = {} if record is None or record.present is None else {"present": record.present + more}
    return Reading(Intent.AMEND, {**slots, **counted})


def _place(message: Message) -> str:
    return Beside.WAY_BACK.of(message.address.private)
