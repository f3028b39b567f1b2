"""Who has several records and names one of them means that one, not the newest [decision 56]. It is always shown first."""

from dataclasses import replace

from bot import wording
from bot.affairs import records
from bot.affairs.problems import on_roster
from bot.conversation.completing import LATELY
from bot.conversation.just_said import JUST
from bot.conversation.own_record import described
from bot.conversation.put_otherwise import with_any_change
from bot.conversation.router import Message
from bot.domain.activity import Presence
from bot.domain.ledger import Application, Dues, Grade, Pledge, Service, ServiceKind
from bot.language.context.which_record import (
    Entered,
    Pointed,
    Traits,
    may_point,
    pointed_at,
    spares_a_plan,
)
from bot.language.intents import Asked, Choice, Intent, Reading, Sure, Understanding
from bot.language.marking.marks import DAY
from bot.language.marking.said import MOST_CHOICES, Said
from bot.store.entry import OwnRecord
from bot.store.work import Work

RECORDS = "records"
"""What such a reading is about, and its slot with their kinds and numbers."""
_BOOKS: dict[type[object], Entered] = {
    Dues: Entered.DUES, Pledge: Entered.PLEDGE, Grade: Entered.GRADE, Application: Entered.APPLICATION,
}  # fmt: skip
_SERVICES = {
    ServiceKind.VOLUNTEERING: Entered.SERVICE, ServiceKind.PAIRED_BUILDING: Entered.PAIRING, ServiceKind.MICRO_LECTURE: Entered.MICRO_LECTURE,
}  # fmt: skip
_TAKEN_FOR = frozenset({Intent.OTHER, Intent.REVOKE, Intent.AMEND, Intent.QUERY_OWN, Intent.CANCEL})
_IF_IT_CHANGES = frozenset({Intent.LEAVE, Intent.LOG_STUDY, Intent.LOG_TALK, Intent.MOVE_MEETING})


def of_one_of_several(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where nothing is named, or plainly the newest: that goes its usual way."""
    if not may_point(message.text) or said.asks or said.branch_name(default=False) is not None:
        return None
    is_sure = alone.asked is None and alone.sure is Sure.QUITE
    intents = {one.intent for one in alone.readings}
    intents -= {Intent.CANCEL_MEETING} if spares_a_plan(said.words) else set()
    if (is_sure and not intents <= _TAKEN_FOR | _IF_IT_CHANGES) or message.particulars.is_of_a_problem:
        return None
    row = records.of_his_own(work, message.sender, message.at, LATELY)
    found = pointed_at(said, [traits(one, message, work) for one in row]) if row else None
    if found is None or (len(row) == 1 and not (found.change and found.only_by_kind)):
        return None
    meant = [row[at] for at in found.meant]
    is_fresh = found.only_by_kind and message.at - row[-1].recorded_at <= JUST
    is_the_newest = meant == row[-1:] or (found.is_open and is_fresh and row[-1] in meant)
    if found.change:
        is_just = message.at - row[-1].recorded_at <= JUST and not (is_sure and Intent.LEAVE in intents)
        has_its_way = is_the_newest and not found.spares and (is_just or not found.only_by_kind)
        return None if has_its_way else _changed(message, said, found, meant, work)
    is_plain = is_sure and intents == {Intent.REVOKE} and not found.spares
    is_the_leave = message.particulars.is_of_leave and meant == [one for one in row if one.leave is not None]
    if (
        (is_sure and not intents <= _TAKEN_FOR)
        or (is_plain and (is_the_newest or (is_the_leave and len(meant) == 1)))
        or _is_of_some_days(said, meant)
    ):
        return None
    if (
        len(meant) == 1
        and meant[0].leave
        and meant[0].leave.account != message.sender.account
        and said.known()
    ):
        return None  # a colleague's has its own card
    if not found.is_open:
        return Understanding((taking_back(meant),))
    choices = tuple(
        Choice(in_detail(one, work), readings=(taking_back([one]),)) for one in meant[-MOST_CHOICES:]
    )
    return Understanding((Reading(Intent.REVOKE),), Asked("请问撤销哪一条？", choices))


def of_those_named(message: Message, said: Said, row: list[OwnRecord], work: Work) -> Understanding | None:
    """Of these records, and whether or not it is the newest."""
    found = pointed_at(said, [traits(one, message, work) for one in row])
    if found is None or found.is_open:
        return None
    meant = [row[at] for at in found.meant]
    return (
        _changed(message, said, found, meant, work) if found.change else Understanding((taking_back(meant),))
    )


def taking_back(meant: list[OwnRecord]) -> Reading:
    return Reading(Intent.REVOKE, {"what": RECORDS, RECORDS: [[one.kind, one.id] for one in meant]})


def _is_of_some_days(said: Said, meant: list[OwnRecord]) -> bool:
    """周五那天的不要了, of a leave of a whole week."""
    return said.first(DAY) is not None and any(one.leave and one.leave.start < one.leave.end for one in meant)


def _changed(
    message: Message, said: Said, found: Pointed, meant: list[OwnRecord], work: Work
) -> Understanding | None:
    """A meeting is put right in its own way. Of the others, nothing is ever changed in place of the one that is named."""
    if any(one.kind in ("activity", "signed_in") for one in meant):
        return None
    each = [(one, with_any_change(message, said.part(found.change), one, work)) for one in meant]
    changed = [(one, now) for one, now in each if now is not None]
    if not changed:
        return None
    if not found.is_open:
        return Understanding(changed[0][1].readings)
    choices = tuple(
        Choice(in_detail(one, work), readings=now.readings) for one, now in changed[-MOST_CHOICES:]
    )
    return Understanding((Reading(Intent.AMEND),), Asked("请问改哪一条？", choices))


def in_detail(entry: OwnRecord, work: Work) -> str:
    """12月8日的学习登记（党章，1小时）: so that it is told from others of its kind."""
    if entry.leave is not None:
        whose = (
            work.people.roster().person(entry.leave.account)
            if entry.leave.asked_by != entry.leave.account
            else None
        )
        return f"{whose.name if whose else ''}{wording.leave(entry.leave)}"
    study = entry.study
    details = (
        *((study.topic, wording.duration(study.minutes) if study.minutes else "") if study else ()),
        wording.listed(_people(entry, work)),
        *(f"{wording.day(one.on)}{one.topic}" for one in entry.books if isinstance(one, Service)),
    )
    told = "，".join(filter(None, details))
    return f"{described(entry)}（{told}）" if told else described(entry)


def _people(entry: OwnRecord, work: Work) -> tuple[str, ...]:
    talks = work.studies.told_with(entry.talk) if entry.talk is not None else []
    study = entry.study if entry.mark is None else None  # with a mark it is his own
    made_up = [study.account] if study and study.make_up_for else []
    others = (
        one.name
        for one in on_roster(work.people.roster(), *made_up, *(each.account for each in entry.trainings))
    )
    return (
        *(name for talk in talks for name in talk.partners),
        *(one.name for one in entry.others),
        *others,
    )


def traits(entry: OwnRecord, message: Message, work: Work) -> Traits:
    return replace(_traits(entry, message, work), is_fresh=message.at - entry.recorded_at <= JUST)


def _traits(entry: OwnRecord, message: Message, work: Work) -> Traits:
    entered, session, study, leave = entry.recorded_at.date(), entry.activity, entry.study, entry.leave
    if leave is not None:
        whose = message.roster.person(leave.account)
        names = (whose.name,) if whose is not None and whose != message.sender else ()
        return Traits(Entered.LEAVE, entered, (leave.start, leave.end), leave.event, names, leave.reason)
    service = next((one for one in entry.books if isinstance(one, Service)), None)
    dated = service or entry.talk or study or next(iter(entry.trainings), None)
    on = session.held_on if session else (study and study.make_up_for) or (dated.on if dated else None)
    told = study or service or session
    return Traits(
        _kind(entry),
        entered,
        (on, on) if on is not None else None,
        session.event if session else None,
        _people(entry, work),
        minutes=study.minutes if study else None,
        topic=told.topic if told else "",
    )


def _kind(entry: OwnRecord) -> Entered | None:
    made_up = entry.mark is not None and entry.mark.presence is Presence.MADE_UP
    if made_up or (entry.study is not None and entry.study.make_up_for is not None):
        return Entered.MAKE_UP
    if entry.mark is not None or entry.others:
        return Entered.CHECK_IN
    if entry.trainings:
        return Entered.TRAINING
    if entry.books:
        first = entry.books[0]
        return _SERVICES[first.kind] if isinstance(first, Service) else _BOOKS.get(type(first))
    return Entered.MEETING if entry.activity else Entered.TALK if entry.talk else Entered.ALONE
