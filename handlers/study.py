"""周五学习 and 补学: what a member says to have studied."""

from dataclasses import replace
from datetime import date
from itertools import compress

from bot import wording
from bot.affairs import attendance, leave, records, study
from bot.chat import Reply
from bot.conversation import owed_study
from bot.conversation.completing import INSTEAD, made_before
from bot.conversation.one_breath import in_its_place
from bot.conversation.router import Message, Proposal, Question, Router
from bot.conversation.slots import day_of, event_of
from bot.domain.activity import COUNTED, THERE, Activity, Event, Presence
from bot.domain.measures.study_hours import credit
from bot.domain.people import Person
from bot.domain.refusal import NotAllowed, NotFound
from bot.language.cards.choosing import CAME
from bot.language.intents import Choice, Intent, Reading
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.slots.home_study import what_was_studied
from bot.store.work import Work

routes = Router()

LONGEST_DAY = 14 * 60
"""More minutes of study than these are a slip."""


@routes.on(Intent.LOG_STUDY, title="登记学习", examples=("周五学习日已参加", "上周五下午学了两小时民法典"))
def log_study(message: Message, work: Work) -> Reply | Question:
    on = date.fromisoformat(message.slots["date"])
    is_a_sum = message.particulars.is_of_several_times or message.says(DeedCue.HOURS_OF_SEVERAL_DAYS)
    if is_a_sum and not message.confirmed:
        return Reply("还没有登记：自学按天记，请连日子一起说，如“周一自学半小时，周二自学1小时”。")
    if (minutes := message.slots.get("minutes", 0)) > LONGEST_DAY:
        return Reply(
            f"没有登记：一天学了{wording.duration(minutes)}，对不上。请再说一遍，如“今天自学30分钟”；几天的请分开说。"
        )
    if _was_on_leave(message, work, on):
        return _own_make_up(message, work)
    if (missed := _only_one_owed(message, work, on)) is not None:
        return _own_make_up(replace(message, slots={**message.slots, "date": missed.isoformat()}), work)
    if _may_have_made_up(message, work, on):
        made_up = Choice("自己补的", readings=(Reading(Intent.MAKE_UP, message.slots),))
        return Question(
            f"请问{wording.day(on)}的学习您是参加了，还是后来自己补的？",
            (Choice(CAME, {"alone": False}), made_up),
        )
    instead = _make_room(message, work)
    minutes, topic = message.slots.get("minutes"), what_was_studied(message.slots.get("topic", ""))
    if _has_asked_for_leave(message, work, on):
        choices = (Choice("自己学的", {"alone": True}), Choice(CAME, {"alone": False}))
        return Question(
            f"{'今天' if on == message.today else wording.day(on)}的学习您请了假。请问是自己学的，还是参加了？",
            choices,
        )
    alone = bool(message.slots.get("alone"))
    if not instead and _was_told_before(message, work, on, minutes, topic):
        return Reply(
            f"{wording.day(on)}已经登记过一样的学习{_about(minutes, topic)}，没有重复登记。另外还学了的话，请说“又学了……”。"
        )
    if minutes and (before := _logged_that_day(message, work, on)):
        return _up_to_the_total(message, work, on, before, minutes, topic)
    studied = study.log(
        work, message.house, message.sender, on, message.at, minutes=minutes, topic=topic, alone=alone
    )
    if studied.known:
        return Reply(_known(on))
    words = _logged if studied.session is not None else _by_himself
    done = words(message, on, _about(minutes, topic)) + "这一条代替了刚才那条。" * instead
    came = on == message.today and message.says(Cue.TOOK_PART)
    if came and studied.session is not None and leave.came_after_all(work, message.sender, studied.session):
        return Reply(f"{done}当天的请假已撤回。", aside=done)
    return Reply(done)


@routes.on(Intent.MAKE_UP, title="登记补学", examples=("上周五的学习我补完了",))
def make_up(message: Message, work: Work) -> Reply | Proposal | Question:
    return _of_somebody_else(message, work) if "name" in message.slots else _own_make_up(message, work)


def _own_make_up(message: Message, work: Work) -> Reply | Question:
    """What it was to take the place of stays, where there is nothing to make up for."""
    if INSTEAD in message.slots or message.says(Cue.NO_SELF_STUDY):
        with work.savepoint(keep=False):
            _make_room(message, work)
            found = study.make_up(
                work, message.house, message.sender, message.at, on=day_of(message), event=event_of(message)
            )
        if found is not None and found.there is not None:
            return Reply(f"{_was_there(found.session, found.there)}刚才的登记没有改动。")
    _make_room(message, work)
    alone = (
        records.studied_alone(work, message.sender, message.at) if message.says(Cue.NO_SELF_STUDY) else None
    )
    if alone is not None and alone.study is not None and day_of(message) is not None:
        work.own.take_back(alone)
        told = {"minutes": alone.study.minutes, "topic": alone.study.topic}
        message = replace(message, slots={**told, **message.slots})
    minutes, topic = message.slots.get("minutes"), what_was_studied(message.slots.get("topic", ""))
    made_up = study.make_up(
        work,
        message.house,
        message.sender,
        message.at,
        on=day_of(message) or _by_its_subject(message, work) or _last_missed(message, work),
        event=event_of(message),
        minutes=minutes,
        topic=topic,
    )
    if made_up is None:
        return Question(_which_day())
    if made_up.there is not None:
        said = _was_there(made_up.session, made_up.there) + _still_owed(message, work)
        return Reply(said, aside=wording.OWN_IN_PRIVATE)
    late = "" if made_up.in_time else _too_late(message.house.standard.study.makeup_within_days)
    still = _still_owed(message, work) if day_of(message) is None and message.alone else ""
    credited = _credited(message, made_up.session, minutes) if made_up.in_time else ""
    return Reply(_made_up(message, made_up.session, _about(minutes, topic)) + credited + late + still)


def _still_owed(message: Message, work: Work) -> str:
    others = study.owed(work, message.house, message.sender, message.today)
    return f"还要补：{wording.listed(map(wording.what_and_when, others))}。" if others else ""


def _of_somebody_else(message: Message, work: Work) -> Reply | Proposal:
    """高翔上周五的学习已经补了: shown first, for it is about another."""
    member = message.roster.member_named(message.sender.branch, message.slots["name"], message.today)
    if member is None:
        raise NotFound(leave.member_of_branch(message.slots["name"]))
    who, on, event = wording.comrade(member), day_of(message), event_of(message)
    before = made_before(message, work)
    if (
        on is not None
        and event in (None, Event.FRIDAY_STUDY)
        and _is_when_he_did_it(message, work, member, on)
    ):
        on = None
    try:
        with work.savepoint(keep=message.confirmed):
            made_up = study.make_up_for(
                work, message.house, message.sender, member, message.at, on=on, event=event
            )
            if before is not None and made_up is not None and made_up.there is None:
                records.undo(work, message.sender, before)
    except NotAllowed as refused:
        return Reply(f"没有登记。{who}的补学请本人说一声，或者由{refused.who}登记。")
    if made_up is None:
        return Reply(
            f"{who}近期没有请假或缺席的登记。补的是哪一天的，请连日期一起说。", aside=wording.IN_PRIVATE
        )
    session = wording.what_and_when(made_up.session)
    if made_up.there is not None:
        return Reply(
            f"{who}{session}的登记是{wording.PRESENCE_NAMES[made_up.there]}，不用再登记。",
            aside=wording.IN_PRIVATE,
        )
    late = "" if made_up.in_time else _too_late(message.house.standard.study.makeup_within_days)
    if message.confirmed:
        return Reply(
            f"已登记{who}补学：{session}，已告诉本人。{late}", done="已登记", aside=wording.IN_PRIVATE
        )
    slots = {
        "name": member.name,
        "date": made_up.session.held_on.isoformat(),
        "event": made_up.session.event.value,
        **({INSTEAD: message.slots[INSTEAD]} if before is not None else {}),
    }
    note = in_its_place(before, work, message.sender.account) + late
    return Proposal(f"{member.name}补学", (("补的是", session),), slots, note, correctable=False)


def _is_when_he_did_it(message: Message, work: Work, member: Person, on: date) -> bool:
    """李婧周一补学了: there was no study that day, and she owes a single one from before it."""
    house = message.house
    owed = study.owed(work, house, member, message.today)
    is_later = len(owed) == 1 and owed[0].held_on < on <= message.today
    was_away = any(mark.presence not in THERE for _, mark in work.records.attended(member.account, on, on))
    held = work.records.on_day(member.branch, on)
    may_be_of_it = was_away or any(one.due is None or one.event is Event.FRIDAY_STUDY for one in held)
    return is_later and not may_be_of_it and not house.calendar.is_study_friday(on)


def _was_told_before(message: Message, work: Work, on: date, minutes: int | None, topic: str) -> bool:
    """昨天学了一小时党章，怎么学时没涨: as long, on that day, and of nothing else."""
    known = work.studies.entries(message.sender.account, on, on) if minutes else []
    is_there = any(one.minutes == minutes and topic in ("", one.topic) for one in known)
    return is_there and not message.says(Cue.STUDIED_AGAIN)


def _logged_that_day(message: Message, work: Work, on: date) -> int:
    """今天一共自学了两小时: the minutes that he has told of before, where he now tells the day's sum."""
    is_a_sum = message.particulars.is_the_days_sum and not message.says(Cue.STUDIED_AGAIN)
    is_a_sum = is_a_sum and not study.is_study_day(work, message.house.calendar, message.sender.branch, on)
    known = work.studies.entries(message.sender.account, on, on) if is_a_sum else []
    return sum(one.minutes or 0 for one in known if one.make_up_for is None)


def _up_to_the_total(message: Message, work: Work, on: date, before: int, total: int, topic: str) -> Reply:
    stands = f"{wording.day(on)}已经登记了{wording.duration(before)}"
    if total <= before:
        return Reply(f"{stands}，没有再记。记多了的话，请说“撤销”，再说一遍。")
    study.log(
        work, message.house, message.sender, on, message.at, minutes=total - before, topic=topic, alone=True
    )
    more, in_all = wording.duration(total - before), wording.duration(total)
    return Reply(
        f"{wording.comrade(message.sender)}，已登记：{wording.day_of_week(on)}自学，{more}。加上先前登记的，这天共{in_all}。"
    )


def _was_on_leave(message: Message, work: Work, on: date) -> bool:
    """上周五的党章我也学完了, of a study that he had leave from: he has made up for it, unless he says that he came."""
    if on >= message.today or message.says(Cue.TOOK_PART):
        return False
    marks = work.records.attended(message.sender.account, on, on)
    return any(one.event is Event.FRIDAY_STUDY and mark.presence is Presence.ON_LEAVE for one, mark in marks)


def _may_have_made_up(message: Message, work: Work, on: date) -> bool:
    """礼拜五那个我学完了, days later: nothing tells that he was there, and attendance is not guessed."""
    is_open = on < message.today and not message.confirmed and {"alone", INSTEAD}.isdisjoint(message.slots)
    if not is_open or not message.says(DeedCue.GOT_THROUGH_IT) or message.says(Cue.TOOK_PART):
        return False
    by = message.sender
    is_known = any(one.event is Event.FRIDAY_STUDY for one, _ in work.records.attended(by.account, on, on))
    return not is_known and study.is_study_day(work, message.house.calendar, by.branch, on)


def _has_asked_for_leave(message: Message, work: Work, on: date) -> bool:
    """今天学了1小时 does not say that he came after all."""
    is_open = on <= message.today and "minutes" in message.slots and "alone" not in message.slots
    if not is_open or message.confirmed or INSTEAD in message.slots or message.says(Cue.TOOK_PART):
        return False
    if message.says(Cue.WITH_OTHERS):
        return False
    his = leave.standing(work, message.sender, on, on) if message.house.calendar.is_study_friday(on) else []
    return any(leave.concerns(one, Event.FRIDAY_STUDY, on) for one in his)


def _only_one_owed(message: Message, work: Work, on: date) -> date | None:
    """学完了, on a day without study, of somebody who owes one: that is what he has finished."""
    house, by = message.house, message.sender
    if (
        on != message.today
        or not message.says(Cue.FINISHED)
        or study.is_study_day(work, house.calendar, by.branch, on)
    ):
        return None
    owed = study.owed(work, house, by, on)
    return owed[0].held_on if len(owed) == 1 else None


def _by_its_subject(message: Message, work: Work) -> date | None:
    """宪法那个看完了: of those that he missed, the one that was about that."""
    missed = study.all_missed(work, message.sender, message.today, event_of(message))
    named = list(compress(missed, message.particulars.speaks_of([one.topic for one in missed])))
    return named[0].held_on if len(named) == 1 and len(missed) > 1 else None


def _last_missed(message: Message, work: Work) -> date | None:
    """补完了, said without a day: of the last study that he has said nothing of, or asked leave for; nothing where he still owes one."""
    by, today = message.sender, message.today
    if event_of(message) is not None or by.is_exempt(today) or study.owed(work, message.house, by, today):
        return None
    on_leave = [on for on in owed_study.days_to_come(message, work) if on < today]
    return max(on_leave, default=None) or attendance.last_study(work, message.house, by, today)


def _make_room(message: Message, work: Work) -> bool:
    """What was said before, and is put right now, does not stand beside it. Whether there was something."""
    before = made_before(message, work)
    if before is not None:
        work.own.take_back(before)
    return before is not None


# ---------------------------------------------------------------------- the sentences


def _about(minutes: int | None, topic: str) -> str:
    """，2小时，内容：民法典"""
    return (f"，{wording.duration(minutes)}" if minutes else "") + (f"，内容：{topic}" if topic else "")


def _logged(message: Message, on: date, about: str) -> str:
    return f"{wording.comrade(message.sender)}，已登记：{wording.session(Event.FRIDAY_STUDY, on)}{about}。"


def _known(on: date) -> str:
    return f"您{wording.session(Event.FRIDAY_STUDY, on)}已经登记，无需重复。"


def _by_himself(message: Message, on: date, about: str) -> str:
    done = f"{wording.comrade(message.sender)}，已登记：{wording.day_of_week(on)}自学{about}。"
    if message.slots.get("alone") and message.house.calendar.is_study_friday(on):
        return f"{done}自学不算到会；如果是补缺了的学习，请说“{wording.day(on)}的学习补完了”。"
    return f"{done}这天没有安排集中学习，自学不计入到会和集中学习学时。"


def _made_up(message: Message, session: Activity, about: str) -> str:
    return f"{wording.comrade(message.sender)}，已登记补学：{wording.what_and_when(session)}{about}。"


def _credited(message: Message, session: Activity, minutes: int | None) -> str:
    """Who says how long he took would expect that in his hours."""
    rules = message.house.standard.study
    if not minutes or session.state not in COUNTED or session.event not in rules.credited:
        return ""
    hours = credit(session, rules)
    return (
        "" if hours * rules.minutes_per_hour == minutes else f"学时按那一次的{wording.number(hours)}学时计。"
    )


def _too_late(within: int) -> str:
    return f"按规定应在{within}天内补学，按登记的日子算本次已超过，记录保留但不计入参学率。"


def _which_day() -> str:
    return "请问补的是哪一天的学习？可以说“11月20日的学习补完了”。"


def _was_there(session: Activity, presence: Presence) -> str:
    return f"您{wording.what_and_when(session)}的登记是{wording.PRESENCE_NAMES[presence]}，不用补学。"
