"""签到: a member says he is there [talk 21]."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime, time, timedelta

from bot import wording
from bot.affairs import attendance
from bot.affairs.attendance import SignedIn
from bot.affairs.study import is_study_day
from bot.affairs.today import began_last_time, held_for, hours, is_for, on_now, to_attend
from bot.chat import Reply
from bot.conversation.router import Message, Proposal, Question, Router
from bot.conversation.slots import day_of, event_of, next_day_of_that_name
from bot.domain.activity import EVENT_NAMES, THERE, Activity, Event, State
from bot.domain.people import Person
from bot.domain.refusal import NothingToCheckIn
from bot.language.intents import Choice, Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()

SOON, LATELY, HALF_A_YEAR = timedelta(days=14), timedelta(days=7), timedelta(days=183)
HOURS_AWAY = timedelta(hours=3)


@routes.on(Intent.CHECK_IN, title="签到", examples=("签到", "我参加了今天的党课"))
def check_in(message: Message, work: Work) -> Reply | Proposal | Question:
    if "names" in message.slots and (on := day_of(message)) is not None and on < message.today:
        return Reply(
            f"{wording.day(on)}的还没有登记，没有补签。登记那一次时算作到会就行，也可以请本人说“{wording.day(on)}的学习我参加了”。"
        )
    if "names" in message.slots:
        return _several(message, work)
    if (card := _at_an_odd_hour(message, work)) is not None:
        return card
    unnamed = not {"event", "date"} & set(message.slots)
    now = to_attend(work, message.house, message.sender, message.at) if unnamed else []
    if len({one.event for one in now}) > 1:
        return _which(now)
    if unnamed and not now and (later := _later_today(message, work)) is not None:
        return Reply(f"{wording.what_and_when(later)}还没有开始，没有签到。到了再说“签到”就行。")
    of_study = event_of(message) is Event.FRIDAY_STUDY and day_of(message) is None
    if of_study and not is_study_day(work, message.house.calendar, message.sender.branch, message.today):
        on = attendance.last_study(work, message.house, message.sender, message.today)
        if on is not None and on != message.today:
            return _of_that_day(on)
    if _is_not_of_the_committee(message, work):
        return Reply("支委会只记支委的到会，没有签到。列席不用签到，支部登记这次会时说一声就行。")
    held = _held_just_now(message, work)
    if (
        not (held and _is_of_an_earlier_one(message))
        and (later := _planned_for_later(message, work)) is not None
    ):
        return Reply(
            f"今天没有{EVENT_NAMES[later.event]}，没有签到。已安排的是{wording.what_and_when(later)}，到时说“签到”就行。"
        )
    if (called_off := _called_off(message, work)) is not None:
        return Reply(f"{wording.what_and_when(called_off)}已经取消，没有签到。确实开了的话，请支部登记。")
    if held is not None:
        return _that_one_or_another(held, day_of(message) or message.today, message.today)
    arrival = attendance.check_in(
        work, message.house, message.sender, message.at, event=event_of(message), on=day_of(message), now=now
    )
    done = _checked_in(message, arrival.session)
    return Reply(f"{done}当天的请假已撤回。", aside=done) if arrival.leave_gone else Reply(done)


def _at_an_odd_hour(message: Message, work: Work) -> Proposal | None:
    """到了, 打卡, hours away from when his branch studies, may be of his day's work. 签到 is taken at its word."""
    if message.confirmed or message.answers or message.tap or not message.says(Cue.ONLY_ARRIVES):
        return None
    now = on_now(work, message.house, message.sender, message.at)
    if [(one.event, bool(one.starts_at)) for one in now] != [(Event.FRIDAY_STUDY, False)]:
        return None
    usually = began_last_time(work, message.sender.branch, message.today)
    begins = datetime.combine(message.today, time.fromisoformat(usually or "00:00"), message.at.tzinfo)
    if not usually or abs(begins - message.at) < HOURS_AWAY or _others_have_just_come(message, work, now[0]):
        return None
    remark = f"上一次是{usually}开始的。不是到了学习现场的，请取消。"
    return Proposal(
        "签到", (("内容", wording.what_and_when(now[0])),), message.slots, remark, correctable=False
    )


def _others_have_just_come(message: Message, work: Work, session: Activity) -> bool:
    marks = work.records.attendance(session.id) if session.id else []
    return any(one.presence in THERE and one.at and message.at - one.at < HOURS_AWAY for one in marks)


def _later_today(message: Message, work: Work) -> Activity | None:
    held = held_for(work, message.sender, message.today)
    return next((one for one in held if message.at < hours(one, message.at)[0]), None)


def _is_not_of_the_committee(message: Message, work: Work) -> bool:
    meeting = Activity(message.sender.branch, Event.COMMITTEE_MEETING, day_of(message) or message.today)
    return event_of(message) is meeting.event and not is_for(work, meeting, message.sender)


def _planned_for_later(message: Message, work: Work) -> Activity | None:
    """党课我去, two days before it: no second one is made up for today."""
    event, today, by = event_of(message), message.today, message.sender
    if event in (None, Event.FRIDAY_STUDY):
        return None
    if (on := day_of(message)) is not None:
        return _planned_for_that_day(message, on, work) if on < today else None
    coming = [
        one for one in work.records.find(by.branch, today, today + SOON, event=event) if is_for(work, one, by)
    ]
    return coming[0] if coming and coming[0].held_on > today else None


def _planned_for_that_day(message: Message, past: date, work: Work) -> Activity | None:
    """22号支委会我在: none is known of the last 22nd, and one is planned for the next."""
    branch, event = message.sender.branch, event_of(message)
    if message.answers or message.tap or work.records.on_day(branch, past, event):
        return None
    coming = next_day_of_that_name(message, past)
    return next(iter(work.records.on_day(branch, coming, event)), None) if coming else None


def _called_off(message: Message, work: Work) -> Activity | None:
    event, on, branch = event_of(message), day_of(message) or message.today, message.sender.branch
    if event in (None, Event.FRIDAY_STUDY) or work.records.on_day(branch, on, event):
        return None
    gone = work.records.find(branch, on, on, event=event, states=[State.REVOKED])
    return next((one for one in gone if one.due is None and is_for(work, one, message.sender)), None)


def _held_just_now(message: Message, work: Work) -> Activity | None:
    """党课我到了的, the day after it; 昨天的党日, where it was the day before: no second one is made up."""
    event, on, by = event_of(message), day_of(message) or message.today, message.sender
    if event in (None, Event.FRIDAY_STUDY) or (day_of(message) and (on == message.today or message.answers)):
        return None
    last = min(on + LATELY, message.today)
    first = on - (HALF_A_YEAR if _is_of_an_earlier_one(message) else LATELY)
    held = [one for one in work.records.find(by.branch, first, last, event=event) if is_for(work, one, by)]
    nearest = min(held, key=lambda one: abs(one.held_on - on), default=None)
    return nearest if nearest is not None and nearest.held_on != on else None


def _is_of_an_earlier_one(message: Message) -> bool:
    return "date" not in message.slots and message.says(DeedCue.OF_AN_EARLIER_SESSION)


def _that_one_or_another(held: Activity, said: date, today: date) -> Question:
    called, name = "今天" if said == today else wording.day(said), EVENT_NAMES[held.event]
    days = {wording.day(held.held_on): held.held_on, called: said}
    return Question(
        f"{called}没有预告{name}。您参加的是哪一次？",
        tuple(Choice(f"{words}的{name}", {"date": on.isoformat()}) for words, on in days.items()),
    )


def _several(message: Message, work: Work) -> Reply | Proposal | Question:
    """张华 李娜都到了，给他们签上: shown by name first; whoever may speak only for himself is signed in at once."""
    today, by = message.today, message.sender
    now = [
        one for one in on_now(work, message.house, by, message.at) if event_of(message) in (None, one.event)
    ]
    if not now:
        raise NothingToCheckIn(today)
    if len({one.event for one in now}) > 1:
        return _which(now)
    people = [message.roster.member_named(by.branch, name, today) for name in message.slots["names"]]
    found = attendance.to_sign_in(
        work, by, now[0], [person for person in people if person is not None], today
    )
    if set(found.people) <= {by} or message.confirmed:
        if found.people:
            attendance.sign_in(work, found, message.at)
        return Reply(_signed_in(message, found), done="已签到" if found.people else "")
    name = wording.event_name(found.session.event, found.session.group)
    facts = (("签到", f"{len(found.people)}人"), ("名单", _names(found.people)))
    return Proposal(name, facts, message.slots, "".join(_left_out(found)), correctable=False)


def _which(now: Sequence[Activity]) -> Question:
    names = {one.event: wording.event_name(one.event, one.group) for one in now}
    return Question(
        "请问到了哪一个？", tuple(Choice(name, {"event": event.value}) for event, name in names.items())
    )


def _of_that_day(on: date) -> Question:
    """签到 周五学习, said on a Thursday."""
    session = wording.session(Event.FRIDAY_STUDY, on)
    return Question(
        f"今天没有周五学习。您参加的是{session}吗？", (Choice(session, {"date": on.isoformat()}),)
    )


def _signed_in(message: Message, found: SignedIn) -> str:
    if found.people == (message.sender,):
        return "".join([_checked_in(message, found.session), *_left_out(found)])
    name = wording.event_name(found.session.event, found.session.group)
    done = f"已签到{len(found.people)}人：{_names(found.people)}，{name}。" if found.people else ""
    return "".join([done, *_left_out(found)])


def _left_out(found: SignedIn) -> Iterator[str]:
    if found.known:
        yield f"{_names(found.known)}已经签到过。"
    if found.others:
        yield f"{_names(found.others)}请本人说一声“签到”，或者由书记、支委统一登记。"


def _names(people: Iterable[Person]) -> str:
    return wording.listed(person.name for person in people)


def _checked_in(message: Message, session: Activity) -> str:
    when = (
        wording.clock_time(message.at) if session.held_on == message.today else wording.day(session.held_on)
    )
    return f"{wording.comrade(message.sender)}，{when}签到成功：{wording.event_name(session.event)}。"
