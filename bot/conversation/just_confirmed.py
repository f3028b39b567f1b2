"""改成10点; 往后推一周; 撤回: said right after a yes, it is of the reminder, plan or notice that was confirmed.

What would have changed its card changes the thing itself, on a new card.
"""

from bot.affairs import own_reminders
from bot.conversation.alarms import after_the_last, to_be_dropped
from bot.conversation.just_planned import changed, last_plan
from bot.conversation.last_exchange import FRESH, LAST_FEW, last_exchange
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.language.cards.one_change import with_one_change
from bot.language.context import replies, suggested
from bot.language.context.alarms import is_not_wanted
from bot.language.context.readdressing import to_them_too
from bot.language.exactly.reminding import is_for_others
from bot.language.intents import Intent, Reading, Understanding, Values
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said, reading
from bot.language.slots.telling import tells_his_group
from bot.language.weighed.sequels import Before
from bot.store.work import Work

IS_OUT = "the notice is out"
_UNDOING = ((Reading(Intent.REVOKE),), (Reading(Intent.OTHER, {"kind": "mistake"}),))
A_FEW_WORDS = 24


def of_what_was_confirmed(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """None where the last answer confirmed none of these, or the words are of something else."""
    shown = shown_before_the_notice(message, work) if len(said.words) <= A_FEW_WORDS else ""
    if replies.is_own_reminder(shown):
        return _of_the_reminder(message, alone, said, work)
    if replies.has_planned(shown):
        return _of_the_plan(message, said, work)
    return _of_the_notice(message, alone, said, work) if replies.has_sent(shown) else None


def _of_the_reminder(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    last = max(own_reminders.standing(work, message.sender), key=lambda one: one.id, default=None)
    if last is None or (is_for_others(said.words) and alone.readings[0].slots.get("what") == "event"):
        return None
    if (
        alone.readings in _UNDOING
        or is_not_wanted(said)
        or said.says(Cue.NOT_THAT_REMINDER)
        or said.says(Cue.IS_IT_SET)
    ):
        return to_be_dropped(message, said, work)
    moment = last.not_before.astimezone(message.at.tzinfo)
    note = own_reminders.words_of(last)
    if another := after_the_last(message, said, moment, note):
        return another
    as_set = reading(Intent.NOTIFY, what="remind_me", date=moment.date(), time=f"{moment:%H:%M}", note=note)
    if now := _with_one_change(message, said, as_set):
        return Understanding((Reading(Intent.NOTIFY, {**now, "moves": True}),))
    return None


def _of_the_plan(message: Message, said: Said, work: Work) -> Understanding | None:
    planned = last_plan(message, work)
    if planned is None:
        return None
    if said.says(Cue.NOT_TO_BE_HELD):
        which = {"event": planned.event.value, "date": planned.held_on, "group": planned.group}
        return Understanding((reading(Intent.CANCEL_MEETING, **which),))
    if planned.group is not None and tells_his_group(said.words):
        return Understanding(
            (reading(Intent.NOTIFY, what="event", event=planned.event.value, date=planned.held_on),)
        )
    as_planned = reading(
        Intent.PLAN_MEETING,
        date=planned.held_on,
        time=planned.starts_at,
        place=planned.place,
        topic=planned.topic,
    )
    now = _with_one_change(message, said, as_planned) or {}
    new = {name: value for name, value in now.items() if value and value != as_planned.slots.get(name)}
    return changed([planned], {"to" if name == "date" else name: value for name, value in new.items()})


def _of_the_notice(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """撤回 is not of whatever he recorded before it."""
    lately = work.inbox.answers(str(message.address), message.at - FRESH, LAST_FEW)
    words = next(
        (suggested.words_on(one.text) for one, _ in lately if one.text.startswith(suggested.A_CARD)), ""
    )
    if words and (again := to_them_too(said, words)):
        return Understanding((again,))
    corrects = said.says(Cue.PUTS_THE_NOTICE_RIGHT) and said.event() is None
    last = last_exchange(message, work) if corrects or alone.readings in _UNDOING else None
    is_out = last is not None and last.before is Before.SENT and not said.says(Cue.LEAVE_TAKEN_BACK)
    return Understanding((Reading(Intent.OTHER, {"kind": IS_OUT}),)) if is_out else None


def _with_one_change(message: Message, said: Said, done: Reading) -> Values | None:
    return with_one_change(said, done, lambda words: message.reader.marked(words, message.sender, message.at))
