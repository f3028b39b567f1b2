"""Who came to a session and who did not, in words; of all, or of those who are asked about."""

from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs import attendance
from bot.affairs.attendance import Missing
from bot.chat import NOTHING, Reply
from bot.conversation.among import Some, some_of
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.slots import event_of
from bot.domain import permissions
from bot.domain.activity import Event
from bot.domain.turnout import Turnout
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

NAMES = 30


def who_came(message: Message, missing: Missing) -> Reply:
    """The counts for everybody; the names for whoever may read those persons' records, and never in a group."""
    session, turnout = missing.session, missing.turnout
    by_name = session.due is None or (session.due, session.present) == (
        turnout.due,
        turnout.due - len(missing.named) - missing.others,
    )
    of_all = session.event not in (Event.GROUP_MEETING, Event.COMMITTEE_MEETING)
    some = some_of(message, session.branch) if by_name and of_all else None
    late = _late(message, missing, some) if message.particulars.is_of_lateness else NOTHING
    missing = _among(missing, some) if some else missing
    reply = _counted(missing, some.called if some else "", message.today)
    if message.sender.roles and session.branch == message.sender.branch:  # he may have meant another
        reply = replace(reply, text=f"{session.branch}{reply.text}")
    if late:
        return joined([reply, late])
    there = missing.turnout.there
    may_know = all(permissions.may_read_records(message.sender, one, message.today) for one in there)
    if (
        session.due is not None
        and message.says(DeedCue.WHERE_OR_BY_WHOM)
        and permissions.may_log(message.sender, session, message.today)
    ):
        return Reply(wording.record(session), aside=wording.IN_PRIVATE)
    if session.due is not None and message.says(DeedCue.WHO_TOOK_PART):
        return _with_those_there(message, missing, reply)
    if not (message.circle.have_done and there and may_know and session.due is None):
        return reply
    counts, *rest = reply.text.split("\n")
    names = f"已签到：{wording.listed(one.name for one in there[:NAMES])}{'等' * (len(there) > NAMES)}。"
    return Reply("\n".join([counts, names, *rest]), aside=f"{counts}名单已私信您。")


def _with_those_there(message: Message, missing: Missing, counted: Reply) -> Reply:
    """Only where the names come to the number that was logged."""
    known, away = missing.turnout, (*missing.named, *missing.made_up)
    there = [one for one in (*known.there, *known.silent) if one not in away]
    may_know = all(
        permissions.may_read_records(message.sender, one, message.today) for one in (*there, *away)
    )
    if not may_know or missing.others or len(there) != missing.session.present or len(there) > NAMES:
        return counted
    return Reply(
        f"{counted.text}\n到会：{wording.listed(one.name for one in there)}。", aside=wording.IN_PRIVATE
    )


def _late(message: Message, missing: Missing, some: Some | None) -> Reply:
    there = missing.turnout.there
    late = wording.listed(one.name for one in missing.late if some is None or one in some.people)
    knows_all = all(permissions.may_read_records(message.sender, one, message.today) for one in there)
    whose = some.called if some else "" if knows_all else "您能查的同志里"
    if not late:
        return Reply(f"{whose}没有记为迟到的。")
    return Reply(f"{whose}记为迟到的：{late}。迟到按到会算，不扣分。", aside=wording.IN_PRIVATE)


def _among(missing: Missing, some: Some) -> Missing:
    known = missing.turnout
    there, on_leave, silent, named = (
        tuple(one for one in people if one in some.people)
        for people in (known.there, known.on_leave, known.silent, missing.named)
    )
    turnout, session = Turnout(there, on_leave, silent), missing.session
    if session.due is not None:
        session = replace(session, due=turnout.due, present=turnout.due - len(named))
    return Missing(
        session, turnout, named, 0, made_up=tuple(one for one in missing.made_up if one in some.people)
    )


def _counted(missing: Missing, whose: str, today: date) -> Reply:
    session, turnout = missing.session, missing.turnout
    what = wording.what_and_when(session) + (f"，{whose}" if whose else "")
    if session.due is not None and session.present is not None:
        return _away(
            missing, f"{what}{'' if whose else '已登记'}：应到{session.due}人，实到{session.present}人。"
        )
    if not turnout.there and not turnout.on_leave and session.held_on < today:
        return Reply(f"{what}：还没有登记，{turnout.due}人都未签到。如已召开，请连出席情况一起补登记。")
    leave = f"，请假{len(turnout.on_leave)}人" if turnout.on_leave else ""
    there = f"应到{turnout.due}人，已签到{len(turnout.there)}人{leave}"
    counts = f"{what}：{there}，未签到{len(turnout.silent)}人。"
    if not missing.named:
        return Reply(counts)
    names = wording.listed(person.name for person in missing.named[:NAMES])
    more = "等" if len(missing.named) > NAMES else ""
    others = f"，其他小组{missing.others}人" if missing.others else ""
    return Reply(f"{counts}\n未签到：{names}{more}{others}。", aside=f"{counts}名单已私信您。")


def _away(missing: Missing, counts: str) -> Reply:
    """Of a logged meeting: who was on leave, and who was absent without it."""
    on_leave = [person for person in missing.named if person in missing.turnout.on_leave]
    absent = [person for person in missing.named if person not in on_leave]
    told = [
        f"{label}：{wording.listed(person.name for person in people[:NAMES])}"
        for label, people in (("请假", on_leave), ("缺席", absent), ("没到、已补学", missing.made_up))
        if people
    ]
    if not told:
        unnamed = (missing.session.due or 0) > (missing.session.present or 0) and not missing.others
        elsewhere = "没到的是谁，可以问支部书记。" if missing.others else ""
        return Reply(counts + "没到的没有登记姓名。" * unnamed + elsewhere)
    others = f"，其他小组{missing.others}人" if missing.others else ""
    return Reply(f"{counts}\n{'；'.join(told)}{others}。", aside=f"{counts}名单已私信您。")


def with_those_who_made_up(
    message: Message, work: Work, on_leave: Reply, branch: str, days: tuple[date, date]
) -> Reply:
    """Once it is made up for, the record of a session no longer tells whether he had leave."""
    held = work.records.find(branch, days[0], min(days[1], message.today), event=event_of(message))
    marks = (mark for one in held for mark in work.records.attendance(one.id))
    people = attendance.made_up(work, message.sender, marks, message.today)
    names = wording.listed(one.name for one in people if one.name not in on_leave.text)
    if not names:
        return on_leave
    return replace(
        on_leave,
        text=f"{on_leave.text}\n另有没到、已经补学的：{names}。",
        aside=on_leave.aside or wording.IN_PRIVATE,
    )
