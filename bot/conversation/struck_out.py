"""A meeting that was logged, and is to count no more [decision 81]."""

from datetime import date

from bot import wording
from bot.affairs import records
from bot.conversation.by_themselves import noted
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting
from bot.conversation.router import Message
from bot.domain.activity import Event, State
from bot.language.cards.labelled import of_another_kind
from bot.language.context.striking_out import strikes_out_a_meeting
from bot.language.intents import Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.store.entry import OwnRecord
from bot.store.work import Work


def to_be_voided(message: Message, _alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """撤销12月2日的支委会, where that is neither an entry of his own of the last day, nor a meeting that is planned."""
    by = message.sender
    if not by.offices or not strikes_out_a_meeting(said):
        return None
    on, ahead, code = said.glance(Tense.PAST), said.glance(Tense.FUTURE), said.event_code()
    if on is None or code is None:
        return None
    event = Event(code)
    if all(one.due is None for one in work.records.on_day(by.branch, on, event)):
        return None
    if (
        ahead
        and ahead != on
        and any(one.state is State.PLANNED for one in work.records.on_day(by.branch, ahead, event))
    ):
        return None
    own = records.of_his_own(work, by, message.at)
    if any(_is_of_that_day(one, on) and (one is own[-1] or one.kind != "activity") for one in own):
        return None
    return Understanding(
        (reading(Intent.REVOKE, what="meeting", event=event.value, date=on, group=said.group()),)
    )


def _is_of_that_day(own: OwnRecord, on: date) -> bool:
    days = (own.activity and own.activity.held_on, own.study and own.study.on, own.leave and own.leave.start)
    return on in days


def under_another_kind(message: Message, said: Said, work: Work) -> Understanding | None:
    """Who is due depends on the kind, so no correction can change it; and nothing else of it is changed meanwhile."""
    old, new = of_another_kind(said)
    last = last_meeting(message, work, JUST) if old and new and old != new else None
    if last is None or last.due is None or last.event != old or new is None:
        return None
    return noted(
        f"没有改：会议类别不能更正。请先回复“撤销”，撤掉刚才的{wording.what_and_when(last)}，再按{wording.event_name(Event(new), None)}重新说一遍。"
    )
