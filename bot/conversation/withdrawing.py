"""假不用请了: which of his leaves somebody takes back, and where it is shown first [decision 141]."""

from dataclasses import replace
from datetime import date, timedelta

from bot import wording
from bot.affairs import leave
from bot.chat import Reply
from bot.conversation import less_leave
from bot.conversation.just_said import JUST
from bot.conversation.more_than_meant import has_undone_since
from bot.conversation.router import Message, Proposal, Question
from bot.conversation.slots import day_of, event_of
from bot.domain.activity import THERE, Event, Leave
from bot.language.intents import SAID, SHOWN_FIRST, Choice, Intent, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said, reading
from bot.store.entry import OwnRecord
from bot.store.work import Work

AHEAD = timedelta(days=180)
AFTER_THE_SESSION = 17


def _standing(message: Message, work: Work) -> list[Leave]:
    return leave.standing(work, message.sender, message.today, message.today + AHEAD)


def _shown(one: Leave, remark: str) -> Proposal:
    return replace(less_leave.whole(one, one.start), slots={"leave": one.id}, note=remark)


def _names_its_day_too(message: Message, one: Leave) -> bool:
    """专家改到周四，周五的假不请了"""
    said = message.reader.marked(message.text, message.sender, message.at)
    days = (day.on(message.today, Tense.FUTURE, message.house.calendar) for day in said.values(DAY))
    is_of_its_study = said.event_code() == Event.FRIDAY_STUDY and leave.concerns(
        one, Event.FRIDAY_STUDY, None
    )
    return is_of_its_study or any(day and leave.concerns(one, None, day) for day in days)


def _may_be_another(message: Message, one: Leave, work: Work) -> bool:
    """He names a day before it, is back from what has not begun, has just taken one back, or has asked about something else."""
    on = day_of(message)
    if on is not None:
        return on < one.start
    if message.says(Cue.BACK_FROM_LEAVE) and (one.start > message.today or _is_all_but_over(message, one)):
        return True
    last = work.inbox.answers(str(message.address), message.at - JUST, 1)
    is_of_another = any(wording.day(one.start) not in answer.text for answer, _ in last)
    return has_undone_since(message, message.at - JUST, work) or (
        is_of_another and not message.says(Cue.LEAVE)
    )


def _is_all_but_over(message: Message, one: Leave) -> bool:
    """Taken back then, it would leave him absent."""
    return one.end == message.today and message.at.hour >= AFTER_THE_SESSION


def of_the_day_to_come(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """18号那条撤了, said on the 17th: his leave of tomorrow, and nothing of last month."""
    first = alone.readings[0] if len(alone.readings) == 1 else None
    if first is None or first.intent is not Intent.REVOKE or first.slots.keys() != {"date"}:
        return None
    taken = date.fromisoformat(first.slots["date"])
    coming = as_days(said).other_day_of_that_name(taken) if taken < said.today else None
    if coming is None or not leave.standing(work, message.sender, coming, coming) or said.asks:
        return None
    return Understanding((reading(Intent.REVOKE, date=coming, **{SHOWN_FIRST: True}),))


def older_leave(message: Message, work: Work) -> Proposal | None:
    """撤销 alone, where he has recorded nothing for a day."""
    one = standing_leave(message, work, None) if not message.confirmed else None
    if one is None or (message.particulars.is_of_leave and not _may_be_another(message, one, work)):
        return None
    return _shown(one, "您24小时内没有别的登记，这是以前请的假。不是要撤这条的，请取消。")


def then_sign_in(message: Message, gone: Leave) -> str:
    if (taken := leave.already_taken(gone, message.today)) is not None:
        return f"已经过去的{wording.days(taken.start, taken.end)}仍算请假。"
    return "到了请说“签到”。" * (
        gone.account == message.sender.account
        and gone.start == gone.end == message.today
        and not message.particulars.names("签到")
    )


def all_leaves(message: Message, work: Work, entry: OwnRecord | None) -> Reply | Proposal | None:
    """这两张都撤回: shown first; None where no more than one stands, or something else is meant."""
    of_leave = message.particulars.is_of_leave or (entry is not None and entry.leave is not None)
    if not of_leave or not message.says(Cue.ALL_OF_THEM) or message.slots.keys() - {SAID}:
        return None
    standing = _standing(message, work)
    if len(standing) < 2:
        return None
    if not message.confirmed:
        facts = tuple((wording.leave(one), wording.LEAVE_STATES[one.state]) for one in standing)
        return Proposal(f"撤回{len(standing)}条请假", facts, {}, correctable=False)
    for one in standing:
        leave.withdraw(work, message.sender, one)
    return Reply(f"已撤回：{wording.listed(map(wording.leave, standing))}。", done="已撤回")


def _is_of_leave(message: Message, last: OwnRecord | None) -> bool:
    """By its words, or because that is what he recorded last."""
    return (
        message.particulars.is_of_leave
        or message.says(Cue.LEAVE)
        or (last is not None and last.leave is not None)
    )


def one_of_several(message: Message, work: Work, entry: OwnRecord | None) -> Reply | Question | None:
    """Where several leaves stand on the days that are named, it is asked which."""
    standing = _standing(message, work)
    chosen = next((one for one in standing if one.id == message.slots.get("leave")), None)
    if chosen is not None:
        leave.withdraw(work, message.sender, chosen)
        return Reply(f"已撤回：{wording.leave(chosen)}。{then_sign_in(message, chosen)}")
    if "leave" in message.slots:
        return Reply("这条请假已经变了，什么也没有撤销。可以问“我请假批了没”。")
    on, of_leave = day_of(message), _is_of_leave(message, entry)
    fitting = [one for one in standing if on is not None and leave.concerns(one, event_of(message), on)]
    if (
        of_leave
        and len(standing) > 1
        and (message.says(Cue.TWO_DAYS) or (on is None and message.says(Cue.AN_EARLIER_ONE)))
        and not message.confirmed
        and len(fitting) < 2
    ):
        fitting = standing  # 15号不用请了，8号的照旧: which of the two goes is not guessed
    if not of_leave or len(fitting) < 2:
        return None
    return Question(
        "请问撤回哪一条？", tuple(Choice(wording.leave(one), {"leave": one.id}) for one in fitting)
    )


def part_of_a_leave(message: Message, work: Work, entry: OwnRecord | None) -> Reply | Proposal | None:
    on, last = day_of(message), day_of(message, "until")
    of_leave = last is not None if message.confirmed else _is_of_leave(message, entry)
    one = standing_leave(message, work, on) if of_leave else None
    if one is None or (on := on or less_leave.back_early(message, one, entry)) is None:
        return None
    if last is None or not message.confirmed:
        return less_leave.shown(message, one, on)
    if not one.start <= on <= one.end:
        return Reply("这条请假已经变了，什么也没有撤销。可以问“我请假批了没”。")
    leave.shorten(work, message.house, message.sender, one, (on, last), message.at)
    rest = f"{less_leave.left(one, on, last)}仍然请假，{wording.LEAVE_STATES[one.state]}"
    return Reply(f"已撤回{wording.days(on, last)}的请假；{rest}。", done="已撤回")


def leave_alone(message: Message, work: Work) -> Reply | Proposal:
    """Who names a leave loses nothing else."""
    asked = standing_leave(message, work, day_of(message))
    if asked is None:
        there = [
            one
            for one, mark in work.records.attended(message.sender.account, message.today, message.today)
            if mark.presence in THERE
        ]
        if message.says(Cue.BACK_FROM_LEAVE) and not there:
            return Reply("好的。假到期就自动结束，不用销假。落下的学习可以问“我要补哪些”。")
        if there:
            return Reply(f"{wording.what_and_when(there[-1])}您已签到，按到会算，没有还要撤的假。")
        return Reply("没有找到您可以撤回的请假，什么也没有撤销。")
    on = day_of(message)
    if on is not None and on > message.today and not leave.concerns(asked, None, on):
        if _names_its_day_too(message, asked):
            return _shown(asked, "不是要撤这条的，请取消。")
        return Reply(f"{wording.day(on)}您没有请假，什么也没有撤销。{wording.leave(asked)}照旧。")
    if not message.confirmed and _may_be_another(message, asked, work):
        return _shown(
            asked,
            "您现在只有这一条假可以撤回。不是要撤这条的，请取消。" * (len(_standing(message, work)) == 1),
        )
    leave.withdraw(work, message.sender, asked)
    return Reply(f"已撤回：{wording.leave(asked)}。{then_sign_in(message, asked)}")


def standing_leave(message: Message, work: Work, on: date | None) -> Leave | None:
    """One's own that is not over; of several the one of the day that was named, else the next."""
    standing = _standing(message, work)
    standing = [one for one in standing if leave.concerns(one, event_of(message), None)]
    named = [one for one in standing if on is not None and one.start <= on <= one.end]
    return next(iter(named or standing), None)


def leave_meant(message: Message, work: Work, on: date | None) -> Reply | Proposal | None:
    """庭改到周一了，假不用请了: the day that was named is not that of the leave, and there is one alone."""
    if on is None:
        return None
    standing = _standing(message, work)
    if len(standing) != 1 or standing[0].start <= on <= standing[0].end:
        return None
    (one,) = standing
    if message.says(Cue.CAN_COME):
        return Reply(f"{wording.day(on)}您没有请假，照常参加就行。")
    remark = f"{wording.day(on)}您没有请假，能撤回的只有这一条。"
    return replace(less_leave.whole(one, one.start), note=remark)
