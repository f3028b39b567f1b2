"""假请到三月底就行, 假挪到下周: a leave that stands gets other days, and is neither taken back nor doubled."""

from collections.abc import Mapping
from datetime import timedelta

from bot import wording
from bot.affairs import leave
from bot.conversation.for_others import shown_first
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting, last_own
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.domain.activity import Leave
from bot.domain.people import Person
from bot.language.cards.filling import filled
from bot.language.cards.labelled import CLAUSE
from bot.language.choice.offering import SAY_YES
from bot.language.context import replies
from bot.language.context.just_after import not_for_himself, only_tells_its_end, takes_back_a_day
from bot.language.context.leave_changed import Becomes, another_reason, names_the_leave, what_becomes
from bot.language.context.referring import (
    can_come_after_all,
    days_ahead,
    days_more,
    moved_from_a_day,
    new_days,
    new_last_day,
)
from bot.language.intents import SAID, Asked, Intent, Reading, Sure, Understanding
from bot.language.marking import away
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said, reading
from bot.language.slots.changes import without_old_values
from bot.language.slots.leave_days import goes_and_returns, when
from bot.language.slots.restating import new_end
from bot.language.weighed.reasons import reason
from bot.store import Work

REPLACES = "replaces"
"""The slot with the number of the leave that makes room for this one."""


BARE = 4
_MAY_BE_OF_IT = frozenset(
    {Intent.LEAVE, Intent.REVOKE, Intent.AMEND, Intent.OTHER, Intent.MOVE_MEETING, Intent.EXTEND_ITEM}
)


def put_right(message: Message, understanding: Understanding, said: Said, work: Work) -> Understanding | None:
    """说错了，请两天就行, of the leave that was asked for just now: it is shown, and no second one is filed."""
    told, *others = understanding.readings
    if (
        others
        or (told.intent not in (Intent.LEAVE, Intent.AMEND, Intent.OTHER) and understanding.asked is None)
        or "name" in told.slots
        or not message.says(Cue.SAID_WRONGLY)
    ):
        return None
    own = work.own.last(message.sender.account, message.at - JUST)
    one = own.leave if own is not None else None
    if one is None or one.account != message.sender.account:
        return None
    if takes_back_a_day(said) and said.event_code() not in (None, one.event):
        return None
    length = said.length()
    days = {
        name: told.slots[name]
        for name in ("date", "from", "to")
        if name in told.slots and told.intent is Intent.LEAVE
    }
    if (
        not days
        and (said.says(Cue.LEAVE) or goes_and_returns(said))
        and (stretch := when(said, study=False)).get("to")
    ):
        days = {name: day for name, day in stretch.items() if day is not None}
    instead = days_ahead(said, one.start) - {one.start}
    if (
        not days and one.start == one.end and len(instead) == 1 and can_come_after_all(said)
    ):  # 开庭是15号，8号能来
        days = {"date": str(instead.pop())}
    elif "to" not in days or days.get("from") == str(message.today):
        days = new_end(said, {"from": str(one.start), "to": str(one.end)}) or days
    stretch_said = "to" in days and len(list(said.values(DAY))) > 1
    if not stretch_said and length is not None and length.days and said.says(Cue.ONLY_SO_LONG):
        days = {"from": one.start, "to": one.start + timedelta(days=length.days - 1)}
    if not days:
        return None
    event = told.slots.get("event", one.event if "to" not in days or one.start < one.end else None)
    return Understanding(
        (
            reading(
                Intent.LEAVE,
                **days,
                reason=told.slots.get("reason", one.reason),
                event=event,
                **{REPLACES: one.id},
            ),
        )
    )


def with_another_end(message: Message, said: Said, work: Work) -> Understanding | None:
    """改成四天, 不对，到周五, of the days that he has just asked for: they begin as before, and are shown."""
    own = work.own.last(message.sender.account, message.at - JUST) if only_tells_its_end(said) else None
    one = own.leave if own is not None else None
    if one is None or one.account != message.sender.account or one.start == one.end:
        return None
    days = new_end(said, {"from": str(one.start), "to": str(one.end)})
    told = {"reason": one.reason, "event": one.event, REPLACES: one.id}
    return Understanding((reading(Intent.LEAVE, **days, **told),)) if days else None


def as_it_has_become(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """Of his own that he has just asked for, with nothing recorded since. It is shown first."""
    plainly = (
        {one.intent for one in alone.readings} if alone.asked is None and alone.sure is Sure.QUITE else set()
    )
    own = work.own.last(message.sender.account, message.at - JUST) if plainly <= _MAY_BE_OF_IT else None
    one = own.leave if own is not None else None
    if one is None or one.account != message.sender.account:
        return None
    found = what_becomes(said, (one.start, one.end))
    if found is None or (found[0] is Becomes.ONE_MORE and Intent.LEAVE in plainly):
        return None
    if not names_the_leave(said) and not replies.is_of_his_leave(shown_before_the_notice(message, work)):
        return None  # he has asked about something else since
    if plainly == {Intent.REVOKE} and any(
        Cue.CAN_COME.is_in(one) for one in CLAUSE.findall(said.words.replace(" ", "，"))
    ):
        return None  # 审车改到7号了，8号我能去: it is not his leave that has moved
    if len(said.text) <= BARE and one.start == one.end and message.intent is Intent.AMEND:
        return None  # 改成下周五 needs no card
    becomes, (first, last) = found
    days = {"date": first} if first == last else {"from": first, "to": last}
    is_instead = becomes is Becomes.OTHER_DAYS
    why = (another_reason(said) if is_instead else away.reason(said.words)) or one.reason
    event = one.event if first == last and first.weekday() == one.start.weekday() else None
    told = reading(
        Intent.LEAVE, **days, event=event, reason=why, **{REPLACES: one.id if is_instead else None}
    )
    return Understanding((shown_first(told),))


def for_another_person(message: Message, said: Said, work: Work) -> Understanding | None:
    """不是祁佳，是郑一帆, of the leave that he has just asked for her: one card withdraws it and asks for him."""
    if (whose := not_for_himself(said)) is not None:
        return _not_his_own(message, whose, away.reason(said.words), work)
    may_be = len(said.known()) == 2 and said.says(Cue.PUTS_RIGHT) and not said.asks and not said.names_a_day()
    own = work.own.last(message.sender.account, message.at - JUST) if may_be else None
    one = own.leave if own is not None else None
    meant = said.part(without_old_values(said.text)).known()
    wrong = next((who for who in said.known() if one is not None and who.account == one.account), None)
    if one is None or wrong is None or len(meant) != 1 or meant == [wrong] or wrong == message.sender:
        return None
    withdrawn = reading(Intent.REVOKE, what="his_leave", name=wrong.name, **{REPLACES: one.id})
    return Understanding((withdrawn, _the_same_for(meant[0], one)))


def _not_his_own(message: Message, whose: Person, why: str | None, work: Work) -> Understanding | None:
    """不是我请，是替刘洋请"""
    own = work.own.last(message.sender.account, message.at - JUST)
    if own is None or own.leave is None or own.leave.account != message.sender.account:
        return None
    withdrawn = reading(Intent.OTHER, kind="mistake", **{SAID: "撤销"})
    his = _the_same_for(whose, own.leave)
    return Understanding((withdrawn, Reading(his.intent, {**his.slots, "reason": why}) if why else his))


def _the_same_for(whom: Person, one: Leave) -> Reading:
    return shown_first(
        reading(Intent.LEAVE, **_its_days(one), event=one.event, reason=one.reason, name=whom.name)
    )


def with_another_reason(message: Message, said: Said, work: Work) -> Understanding | None:
    """冯帆是病假，不是公务: of the one leave to come that the speaker has asked for, and of no meeting's record."""
    put_right = said.says(Cue.WHY_ANY_REASON) or (said.says(Cue.REASON_PUT_RIGHT) and not said.asks)
    if not put_right or last_meeting(message, work, JUST) is not None:
        return None
    why, named = reason(said.part(without_old_values(said.text))), said.known()
    whose = named[0] if named else message.sender
    said_days = days_ahead(said, message.today)
    asked = [
        one
        for one in leave.standing(work, whose, message.today, message.today + leave.AHEAD)
        if message.sender.account in (one.account, one.asked_by)
        if not said_days or any(one.start <= day <= one.end for day in said_days)
    ]
    if why is None or len(asked) != 1 or len(named) > 1:
        return None
    (one,) = asked
    days: Mapping[str, object] = _its_days(one)
    name = whose.name if whose != message.sender else None
    instead = new_days(said)
    moved = when(instead, study=False) if instead is not None else {}
    days = moved if any(moved.values()) else days
    slots = {**days, "event": one.event, "reason": why, "name": name, REPLACES: one.id}
    return Understanding((reading(Intent.LEAVE, **slots),))


def of_the_leave_ahead(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """周五的也撤了吧: the Friday to come, where he has leave of that day and has recorded nothing of the last one."""
    told, *others = understanding.readings
    if told.intent is not Intent.REVOKE or others or "name" in told.slots:
        return None
    if understanding.asked is None and message.particulars.is_of_leave:
        return None
    ahead, past, last = said.glance(Tense.FUTURE), told.slots.get("date"), last_own(message, work)
    if ahead is None or past is None or past >= str(message.today) or (last is not None and last.on == past):
        return None
    of_that_day = [one for one in leave.standing(work, message.sender, ahead, ahead) if one.start == one.end]
    if len(of_that_day) != 1:
        return None
    meant = Reading(told.intent, {**told.slots, "date": str(ahead)})
    return Understanding((meant,), Asked(f"需要撤回{wording.leave(of_that_day[0])}吗？{SAY_YES}"))


def restored(message: Message, said: Said, work: Work) -> Understanding | None:
    """撤错了，给我恢复: the leave that he has just withdrawn is asked for anew, shown first."""
    lately = (
        work.studies.dealt_with(message.sender.account, message.at - JUST) if said.says(Cue.RESTORES) else []
    )
    one = next(
        (one for one, _ in lately if one.state == "revoked" and one.account == message.sender.account), None
    )
    if one is None and message.intent is Intent.REVOKE and said.says(Cue.RESTORES):
        return Understanding((Reading(Intent.OTHER, {"kind": "restore"}),))  # it takes back nothing more
    if one is None or said.names_a_day():
        return None
    days = {"date": one.start} if one.start == one.end else {"from": one.start, "to": one.end}
    return Understanding((shown_first(reading(Intent.LEAVE, **days, event=one.event, reason=one.reason)),))


def with_other_days(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of the one leave that he has asked for; None where there is none, or there are several."""
    if more := days_more(said):
        return _longer(message, more, work)
    last, instead = new_last_day(said), new_days(said)
    days = when(instead, study=False) if instead is not None else {}
    if last is None and not any(days.values()):
        return None
    standing = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    fitting = [one for one in standing if last is None or (one.start < one.end != last and one.start <= last)]
    if len(fitting) != 1:
        return None
    (one,) = fitting
    if (day := days.get("date")) and one.start < day < one.end:
        last = day  # 改到24号, of a stretch that holds it
    days = days if last is None else {"from": one.start, "to": last}
    why = away.reason(instead.words) if instead is not None else None
    slots = {**days, "reason": why or one.reason, "event": one.event, REPLACES: one.id}
    return Understanding((reading(Intent.LEAVE, **slots),))


def from_the_day_named(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of however many: his own, or one that he has asked for a colleague."""
    moved = moved_from_a_day(said)
    days = {name: day for name, day in when(moved.to, study=False).items() if day} if moved else {}
    if moved is None or not days:
        return None
    whose = next(iter(said.known()), message.sender)
    his = leave.standing(work, whose, moved.was_on, moved.was_on)
    fitting = [
        one for one in his if one.start == one.end and message.sender.account in (one.account, one.asked_by)
    ]
    if len(fitting) != 1:
        return None
    (one,) = fitting
    name = whose.name if whose != message.sender else None
    slots = {**days, "reason": moved.reason or one.reason, "event": one.event, "name": name, REPLACES: one.id}
    return Understanding((reading(Intent.LEAVE, **slots),))


def _longer(message: Message, days: int, work: Work) -> Understanding | None:
    """Of several, the one that is a stretch of days."""
    standing = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    meant = [one for one in standing if one.start < one.end] or standing
    if len(meant) != 1:
        return None
    (one,) = meant
    slots = {"from": one.start, "to": one.end + timedelta(days=days), "reason": one.reason, REPLACES: one.id}
    return Understanding((reading(Intent.LEAVE, **slots),))


def _its_days(one: Leave) -> dict[str, object]:
    return {"date": one.start} if one.start == one.end else {"from": one.start, "to": one.end}


def of_a_colleague(message: Message, said: Said, work: Work) -> Understanding | None:
    """改到25号，事由改成病假: of the leave that he has just asked for somebody else."""
    may_be = said.says(Cue.CHANGES_A_LEAVE) and not said.asks and said.event() is None
    own = work.own.last(message.sender.account, message.at - JUST) if may_be else None
    if own is None or own.leave is None or len(said.known()) > 1:
        return None
    whose = next(iter(said.known()), None) or message.roster.person(own.leave.account)
    if whose is None or whose == message.sender:
        return None
    his = leave.standing(work, whose, own.leave.start, own.leave.end)
    one = next((each for each in his if each.asked_by == message.sender.account), None)
    if one is None:
        return None
    before = reading(Intent.LEAVE, **_its_days(one), event=one.event, reason=one.reason, name=whose.name)
    now = filled(said.aside(), before)
    return Understanding((Reading(now.intent, {**now.slots, REPLACES: one.id}),)) if now != before else None
