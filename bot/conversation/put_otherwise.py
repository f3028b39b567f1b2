"""不是卢若水，是秦立新; 记岔了，是周六: a talk or a service that was just recorded is put right.

It is changed as its card would have been, and shown; with the yes it takes the place of the record.
"""

from collections.abc import Sequence

from bot import wording
from bot.affairs import records
from bot.conversation import waiting
from bot.conversation.by_themselves import noted
from bot.conversation.completing import STUDIES, as_said, shown_in_its_place
from bot.conversation.just_said import JUST
from bot.conversation.router import Message
from bot.conversation.talk_again import WAS_ON
from bot.domain.activity import Training
from bot.domain.ledger import Pledge, PledgeStep, Service
from bot.language.cards.card_changes import as_weighed, with_changes
from bot.language.cards.company import company
from bot.language.choice.offering import shall_i
from bot.language.context import scored_words
from bot.language.context.of_another_record import is_of_another, others_concerned
from bot.language.context.one_of_them import only_adds_somebody, tells_who_it_was
from bot.language.context.scored_words import with_another_partner
from bot.language.intents import (
    PEOPLE,
    SHOWN_FIRST,
    Asked,
    Intent,
    Reading,
    Settles,
    Sure,
    Understanding,
    Waiting,
)
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said, reading
from bot.language.slots.activities import kind_named, names_a_service
from bot.language.slots.nudging import WORDS
from bot.language.slots.pledging import STEP, step_named
from bot.language.slots.service_words import topic_instead
from bot.store.entry import OwnRecord
from bot.store.work import Work

_HOUR = 60
_MAY_BE = frozenset({Intent.OTHER, Intent.AMEND})
_IF_UNCLEAR = frozenset({Intent.LOG_TALK, Intent.LOG_ACTIVITY, Intent.MOVE_MEETING})


def put_otherwise(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """None where the message is of something else, or changes nothing."""
    if scored_words.tells_who_took_part(said.words) and (named := _with_names(message, said, work)):
        return named
    if (same := _of_the_same_kind(message, understanding, said, work)) is not None:
        return same
    if (retitled := _with_another_topic(message, said, work)) is not None:
        return retitled
    if not said.says(Cue.PUTS_RIGHT) and not said.says(Cue.ONE_MORE_OF_THEM):
        return None
    own = _named(message, said, work) or work.own.last(message.sender.account, message.at - JUST)
    is_of_a_roll = any(not {"leave", "absent"}.isdisjoint(one.slots) for one in understanding.readings)
    if (
        own is not None
        and not is_of_a_roll
        and (instead := _made_up_by_another(message, said, own)) is not None
    ):
        return Understanding((shown_in_its_place(instead, own),))
    before = as_told(own, work) if own is not None and (own.talk is None or said.first(NAME)) else None
    if (
        own is None
        or before is None
        or (before.intent is Intent.LOG_TALK and names_a_service(said))
        or (_is_of_something_else(understanding, said) and not _is_of_its_people(said, before))
    ):
        return None
    if _is_of_another_talk(said, before) or is_of_another(said, before, own.recorded_at.date()):
        return None
    now = with_changes(Settles.AMEND, said, Waiting((before,)))
    if now.asked is not None or now.readings == (before,) or "count" in now.readings[0].slots:
        return None
    return _for_some_of_them(said, before, now.readings[0]) or Understanding(
        (shown_in_its_place(now.readings[0], own),)
    )


def _with_another_topic(message: Message, said: Said, work: Work) -> Understanding | None:
    may_be = said.says(Cue.PUTS_RIGHT) and not said.asks and waiting.current(message, work) is None
    own = work.own.last(message.sender.account, message.at - JUST) if may_be else None
    is_a_service = own is not None and any(isinstance(one, Service) for one in own.books)
    before = as_told(own, work) if own is not None and is_a_service else None
    topic = topic_instead(said.text, before.slots.get("topic", "")) if before is not None else ""
    if own is None or before is None or not topic:
        return None
    return Understanding((shown_in_its_place(Reading(before.intent, {**before.slots, "topic": topic}), own),))


def _for_some_of_them(said: Said, before: Reading, now: Reading) -> Understanding | None:
    """What is said of one of several takes nothing from the others. None where it is of the whole record."""
    if _are_his_hours(said, before, now):
        return Understanding((now,))
    others = others_concerned(said, before, now) if not company(said.aside()).left_out else []
    if not others:
        return None
    if before.intent is Intent.LOG_TALK and set(now.slots["names"]) < set(before.slots["names"]):
        moved = {**now.slots, WAS_ON: before.slots["date"], SHOWN_FIRST: True}
        return Understanding((Reading(Intent.LOG_TALK, moved),))
    him = said.known()[0].name
    how = f"先说“不对，没有{him}”，再" if him in (before.slots.get(PEOPLE) or before.slots["names"]) else ""
    return noted(f"没有改：这一条里还有{wording.listed(others)}。{him}的日子或时长不一样，请{how}单独登记。")


def _of_the_same_kind(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """结对共建李强也去了; 张明还没评诺: what has just been logged is called by its kind, and is no second one."""
    is_for_a_colleague = any(WORDS in one.slots for one in alone.readings) or said.says(Cue.TELL_HIM)
    kind = kind_named(said) if scored_words.may_be_of_the_last(said) and not is_for_a_colleague else None
    own = work.own.last(message.sender.account, message.at - JUST) if kind else None
    before = as_told(own, work) if own is not None else None
    if own is None or before is None or before.slots.get("activity") != kind or kind == "training":
        return None
    if (
        str(said.glance(Tense.PAST) or before.slots["date"]) != before.slots["date"]
        or len(alone.readings) > 1
    ):
        return None
    told, on_it = company(said.aside()), before.slots[PEOPLE]
    if kind == "pioneer_pledge" and (step_named(said.words) or PledgeStep.PLEDGED) != before.slots[STEP]:
        return None
    changed: dict[str, object] = {}
    if set(told.left_out) & set(on_it) or (
        told.beside and kind != "pioneer_pledge" and said.length() is None
    ):
        changed[PEOPLE] = told.laid_over(on_it)
    if topic := with_another_partner(said.words, before.slots.get("topic", "")):
        changed["topic"] = topic
    now = Reading(before.intent, {**before.slots, **changed})
    return Understanding((shown_in_its_place(now, own),)) if now != before and now.slots[PEOPLE] else None


def _as_pledged(own: OwnRecord, work: Work) -> Reading | None:
    """The step and the day that it has added."""
    pledges = [one for one in own.books if isinstance(one, Pledge)]
    earlier = work.ledger.earlier(pledges[0]) or Pledge(pledges[0].account)
    added = [(step, day) for step in PledgeStep for day in getattr(pledges[0], step) - getattr(earlier, step)]
    people = (work.people.roster().person(one.account) for one in pledges)
    if len(added) != 1:
        return None
    told = {STEP: added[0][0].value, PEOPLE: [one.name for one in people if one is not None]}
    return reading(Intent.LOG_ACTIVITY, activity="pioneer_pledge", date=added[0][1], **told)


def _is_of_another_talk(said: Said, before: Reading) -> bool:
    """不是刘洋，是张明, where the last one was with neither."""
    left_out = set(company(said.aside()).left_out) - {said.speaker.name}
    return before.intent is Intent.LOG_TALK and not left_out <= set(before.slots["names"])


def _are_his_hours(said: Said, before: Reading, now: Reading) -> bool:
    """张明只去了半天，改成4学时, of a training of several: his record gives way, and those of the others stay."""
    if before.slots.get("activity") != "training" or company(said.aside()).left_out or tells_who_it_was(said):
        return False
    changed = {name for name in {*before.slots, *now.slots} if before.slots.get(name) != now.slots.get(name)}
    return changed - {"names"} == {"minutes", PEOPLE} and set(now.slots[PEOPLE]) < set(before.slots[PEOPLE])


def _with_names(message: Message, said: Said, work: Work) -> Understanding | None:
    """参加的有张明、李娜, once its card has had its yes: they are added."""
    own = work.own.last(message.sender.account, message.at - JUST)
    service = next((one for one in own.books if isinstance(one, Service)), None) if own else None
    if service is None or said.asks or not said.known():
        return None
    left_out = company(said.aside()).left_out
    people = [one.name for one in said.known() if one.name not in left_out]
    which = {"activity": service.kind.value, "date": service.on, "topic": service.topic}
    return Understanding((reading(Intent.LOG_ACTIVITY, **which, people=people),))


def _made_up_by_another(message: Message, said: Said, own: OwnRecord) -> Reading | None:
    """不对，是孙涛, after he has told of 张明's make-up: who came to the study is not in question."""
    told = own.study
    if told is None or told.make_up_for is None or told.account == message.sender.account:
        return None
    others = [one for one in said.known() if one.account != told.account]
    if len(others) != 1 or said.asks or said.says(Cue.OF_THE_ROLL) or not said.says(Cue.PUTS_RIGHT):
        return None
    return reading(Intent.MAKE_UP, name=others[0].name, date=told.make_up_for)


def _named(message: Message, said: Said, work: Work) -> OwnRecord | None:
    """周六志愿服务改成2.5小时: the last that he recorded, whatever he has done since; not one of another day."""
    lately = records.talks_and_books(work, message.sender, message.at) if said.says(Cue.VOLUNTEERING) else []
    day = said.glance(Tense.PAST) if lately else None
    return next(
        (one for one in lately for book in one.books if isinstance(book, Service) and day in (None, book.on)),
        None,
    )


def with_any_change(message: Message, said: Said, own: OwnRecord, work: Work) -> Understanding | None:
    """The same of a leave and a study, too, where the words are known to change it; None where they change nothing."""
    before = as_told(own, work) or as_said(own, message)
    if before is None or (said.says(Cue.OF_SERVICES) and not own.books):
        return None
    if _is_of_another_talk(said, before) or is_of_another(said, before, own.recorded_at.date()):
        return None
    waiting = Waiting((before,))
    now = as_weighed(with_changes(Settles.AMEND, said.aside(), waiting), said, waiting)
    (changed, *_) = now.readings
    if now.asked is not None or changed == before or {"count", "name"} & set(changed.slots):
        return None
    if (of_some := _for_some_of_them(said, before, changed)) is not None:
        return of_some
    instead = shown_in_its_place(changed, own)
    return Understanding((instead,), Asked(shall_i(instead)) if before.intent in STUDIES else None)


def _is_of_its_people(said: Said, before: Reading) -> bool:
    """没跟张华谈, where he was on it; 刘洋漏了，他也参加了, of a service: whatever else the words resemble."""
    on_it = before.slots.get("names") or before.slots.get(PEOPLE, ())
    plain = not said.asks and said.event() is None and not said.says(Cue.LEAVE)
    one_more = PEOPLE in before.slots and only_adds_somebody(said)
    return plain and (one_more or not set(on_it).isdisjoint(company(said.aside()).left_out))


def _is_of_something_else(understanding: Understanding, said: Said) -> bool:
    unclear = understanding.asked is not None or understanding.sure is Sure.HARDLY
    may_be = _MAY_BE | (_IF_UNCLEAR if unclear else set())
    length = said.length()
    of_days = length is not None and length.is_several_days
    named = (
        said.event() is not None
        or said.says(Cue.WHAT_HE_ASKED)
        or said.says(Cue.A_MEETING_MEANT)
        or said.says(Cue.LEAVE)
        or said.says(Cue.OF_THE_ROLL)
    )
    return said.asks or named or of_days or any(one.intent not in may_be for one in understanding.readings)


def as_told(own: OwnRecord, work: Work) -> Reading | None:
    if own.talk is not None:
        names = [name for talk in work.studies.told_with(own.talk) for name in talk.partners]
        return reading(Intent.LOG_TALK, date=own.talk.on, names=names)
    if own.trainings:
        return as_trained(own.trainings, work)
    if any(isinstance(one, Pledge) for one in own.books):
        return _as_pledged(own, work)
    service = own.books[0] if len(own.books) == 1 else None
    if not isinstance(service, Service) or not service.participants:
        return None
    earlier = work.ledger.earlier(service)  # what he has only added to is not his to move
    added = [one for one in service.participants if earlier is None or one not in earlier.participants]
    return reading(
        Intent.LOG_ACTIVITY,
        activity=service.kind.value,
        date=service.on,
        minutes=int(service.hours * _HOUR) if service.hours else None,
        topic=service.topic,
        people=added or list(service.participants),
        for_public=service.for_public or None,
    )


def as_trained(each: Sequence[Training], work: Work) -> Reading:
    people = (work.people.roster().person(one.account) for one in each)
    return reading(
        Intent.LOG_ACTIVITY,
        activity="training",
        date=each[0].on,
        minutes=int(each[0].hours * _HOUR),
        topic=each[0].title,
        people=[one.name for one in people if one is not None],
        online=each[0].online or None,
    )
