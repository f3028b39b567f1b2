"""What somebody recorded last himself, and how it is named to him."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs import problems
from bot.affairs.plans import COMING
from bot.affairs.records import REVOCABLE
from bot.conversation.router import Message
from bot.domain.activity import Activity, Presence, State
from bot.domain.case import Action
from bot.domain.ledger import SERVICE_NAMES, Application, Ballots, Dues, Grade, Pledge, RoomItem, Service
from bot.language.context import referring, replies
from bot.language.intents import Intent
from bot.language.marking.said import Said
from bot.store.entry import OwnRecord
from bot.store.work import Work

A_YEAR = timedelta(days=360)
LATEST = 20
"""So many answers are looked at."""
_BOOKS: dict[type[object], str] = {
    Dues: "党费收缴登记", Pledge: "先锋创绩登记", Grade: "检查评分", Application: "星级申报",
    Ballots: "述职测评登记", RoomItem: "活动室登记",
}  # fmt: skip

_STEPS = {
    Action.SUBMIT: Intent.SUBMIT_ITEM,
    Action.ASK_EXTENSION: Intent.EXTEND_ITEM,
    Action.OBJECT: Intent.OBJECT_ITEM,
    Action.CLOSE: Intent.VERIFY_ITEM,
    Action.RETURN: Intent.RETURN_ITEM,
    Action.GRANT_EXTENSION: Intent.APPROVE,
    Action.REFUSE_EXTENSION: Intent.REFUSE,
}


@dataclass(frozen=True, slots=True)
class Revocable:
    """What 撤销 would take back now; `event` and `on` where it was a session, `deed` where it was written without a card."""

    name: str
    at: datetime
    event: str = ""
    on: str = ""
    deed: Intent | None = None
    done_on: date | None = None  # of a study or a talk


def last_own(message: Message, work: Work, within: timedelta = REVOCABLE) -> Revocable | None:
    """A record or a step in a problem, whichever is newer, as long as it can be taken back."""
    since = message.at - within
    entry = work.own.last(message.sender.account, since)
    case = problems.last_step(work, message.sender, since)
    if case is not None and (entry is None or entry.recorded_at < case.steps[-1].at):
        return Revocable(problems.last_done(case), case.steps[-1].at, deed=_STEPS.get(case.steps[-1].action))
    if entry is None:
        return None
    activity = entry.activity
    if activity is None:
        done = entry.study or entry.talk
        return Revocable(
            described(entry), entry.recorded_at, deed=_deed(entry), done_on=done.on if done else None
        )
    return Revocable(
        described(entry), entry.recorded_at, activity.event.value, activity.held_on.isoformat(), _deed(entry)
    )


def _deed(entry: OwnRecord) -> Intent | None:
    if entry.mark is not None:
        return Intent.MAKE_UP if entry.mark.presence is Presence.MADE_UP else None
    if entry.study is not None:
        return Intent.LOG_STUDY if entry.study.make_up_for is None else Intent.MAKE_UP
    return Intent.LEAVE if entry.leave is not None else Intent.LOG_TALK if entry.talk is not None else None


def done_since(message: Message, work: Work, at: datetime) -> str:
    """The first line of the answer to what he has had done last, after that moment; to revoke, or to turn down a card, is no such deed."""
    answers = work.inbox.answers(str(message.address), at, LATEST)
    deeds = (
        one.text for one, when in answers if when > at and one.done and not replies.only_undoes(one.text)
    )
    return next(deeds, "").partition("\n")[0]


def last_meeting(message: Message, work: Work, within: timedelta = REVOCABLE) -> Activity | None:
    """The meeting that the sender logged last; None where he has recorded something else since, beside his own check-in."""
    account, since = message.sender.account, message.at - within
    last = work.own.last(account, since)
    if last is not None and last.kind in ("attendance", "signed_in"):
        last = work.own.last_meeting(account, since)
    meeting = last.activity if last is not None and last.kind == "activity" else None
    return meeting if meeting is not None and meeting.due is not None else None


def logged_with(meeting: Activity, work: Work) -> list[Activity]:
    """Those of its day that were logged in the same breath; itself among them, while it stands."""
    held = work.records.on_day(meeting.branch, meeting.held_on)
    return [one for one in held if one.due is not None and one.recorded_at == meeting.recorded_at]


def said_with(meeting: Activity, work: Work) -> list[Activity]:
    """Those of whatever day that were logged or announced in the same breath; itself among them, while it stands."""
    around = work.records.find(meeting.branch, meeting.held_on - COMING, meeting.held_on + COMING)
    breath = meeting.recorded_at, meeting.recorded_by
    return [
        one for one in around if (one.recorded_at, one.recorded_by) == breath and (one.due or one.starts_at)
    ]


def last_of_its_kind(message: Message, said: Said, work: Work, within: timedelta) -> Activity | None:
    """The last meeting; of several that were logged together, the one whose kind is named."""
    last, kind = last_meeting(message, work, within), said.event_code()
    if last is None or kind in (None, last.event):
        return last
    return next((one for one in reversed(said_with(last, work)) if one.due and one.event == kind), last)


def named_by_its_day(message: Message, said: Said, work: Work) -> Activity | None:
    """12月2日的支委会: that record, whatever was logged last."""
    named = referring.day_and_kind(said)
    found = work.records.on_day(message.sender.branch, *named) if named is not None else []
    logged = [one for one in found if one.due is not None]
    return logged[0] if len(logged) == 1 else None


def record_shown(message: Message, work: Work, within: timedelta) -> Activity | None:
    """The one record of his branch that the last answer has told him of."""
    answers = work.inbox.answers(str(message.address), message.at - within, 1)
    shown = answers[0][0].text if answers and replies.tells_of_a_record(answers[0][0].text) else ""
    year = work.records.find(message.sender.branch, message.today - A_YEAR, message.today) if shown else []
    its = [one for one in year if one.due is not None and wording.what_and_when(one) in shown]
    return its[0] if len(its) == 1 else None


def described(entry: OwnRecord) -> str:
    """12月18日周五学习的签到."""
    if entry.activity is not None:
        what = wording.what_and_when(entry.activity)
        if entry.others:
            return f"{what}的签到{len(entry.others)}人"
        if entry.mark is None:
            return f"{what}的记录"
        return f"{what}的{'补学' if entry.mark.presence is Presence.MADE_UP else '签到'}"
    if entry.study is not None and entry.study.make_up_for is not None:
        return f"{wording.day(entry.study.make_up_for)}的补学登记"
    if entry.study is not None:
        return f"{wording.day(entry.study.on)}的学习登记"
    if entry.leave is not None:
        until = f"至{wording.day(entry.leave.end)}" if entry.leave.end != entry.leave.start else ""
        return f"{wording.day(entry.leave.start)}{until}的请假"
    if entry.talk is not None:
        return f"{wording.day(entry.talk.on)}的谈心谈话登记"
    if entry.trainings:
        return f"{wording.day(entry.trainings[0].on)}的培训登记"
    if entry.books and isinstance(service := entry.books[0], Service):
        return f"{SERVICE_NAMES[service.kind]}登记"
    if entry.books:
        return _BOOKS.get(type(entry.books[0]), "刚才的登记")
    return "刚才的登记"


def what_is_left(gone: OwnRecord, work: Work) -> str:
    """Meetings that were logged together go one by one, and several may have told of one service."""
    if gone.kind == "activity" and (meeting := gone.activity) is not None:
        names = wording.listed(
            wording.event_name(one.event, one.group)
            if one.held_on == meeting.held_on
            else wording.what_and_when(one)
            for one in said_with(meeting, work)
            if one.id != meeting.id
        )
        told = "预告" if meeting.due is None else "登记"
        others = f"一起{told}的{names}还在，也不要的话请再说一次“撤销”。" if names else ""
        return others + _still_called_off(meeting, work)
    if gone.trainings:
        one = gone.trainings[0]
        left = [
            each for each in work.studies.trainings(one.account, one.on, one.on) if each.title == one.title
        ]
        return f"原来登记的{wording.number(left[0].hours)}学时恢复。" if left else ""
    if applied := next((one for one in gone.books if isinstance(one, Application)), None):
        earlier = next(iter(work.ledger.find(Application, id=applied.id)), None)
        return (
            f"在这之前申报的{wording.star(earlier.star)}恢复，也不要的话请再说一次“撤销”。" if earlier else ""
        )
    service = next((one for one in gone.books if isinstance(one, Service)), None)
    if service is None or not service.participants:
        return ""
    stands, on = next(iter(work.ledger.find(Service, id=service.id)), None), wording.day(service.on)
    if stands is None:
        return f"{on}{wording.people(service.participants)}的这一次不再计入。"
    return f"{on}在这之前登记的还在{f'：{wording.people(stands.participants)}' * bool(stands.participants)}。"


def _still_called_off(held: Activity, work: Work) -> str:
    """The plan that went with a meeting that was held sooner."""
    later = work.records.find(
        held.branch, held.held_on, held.held_on + COMING, event=held.event, states=[State.REVOKED]
    )
    off = [
        one for one in later if one.id != held.id and one.starts_at and one.recorded_at == held.recorded_at
    ]
    return (
        f"一起取消的{wording.what_and_when(off[0])}没有恢复，还要开的话请重新预告。"
        if off and held.due
        else ""
    )


def in_full(message: Message, entry: OwnRecord) -> str:
    """Of two leaves of one day, or of several people's, it must be plain which is gone."""
    its = entry.leave or entry.study
    whose = message.roster.person(its.account) if its is not None else None
    his = f"{whose.name}同志" if whose is not None and whose != message.sender else ""
    return his + (wording.leave(entry.leave) if entry.leave and entry.leave.event else described(entry))


def made_with(entry: OwnRecord, account: str, work: Work) -> list[OwnRecord]:
    """All that stands of what the same message has recorded."""
    return [
        one for one in work.own.lately(account, entry.recorded_at) if one.recorded_at == entry.recorded_at
    ]


def of_the_same_message(message: Message, gone: OwnRecord, work: Work) -> str:
    """What 撤销 has left of it; meetings are told of by `what_is_left`."""
    left = [
        one
        for one in made_with(gone, message.sender.account, work)
        if (one.kind != "activity" or gone.kind != "activity")
        and not (one.leave and gone.leave and one.leave.start == gone.leave.start < message.today)
    ]
    names = wording.listed(
        dict.fromkeys(in_full(message, one) for one in left if not one.books and not one.trainings)
    )
    return f"一起登记的{names}还在，也不要的话请再说一次“撤销”。" if names else ""
