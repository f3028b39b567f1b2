"""我请假批了没, 还欠不欠补学: how one's own requests stand, and what one still owes."""

from datetime import date, timedelta
from decimal import Decimal

from bot import wording
from bot.affairs import leave, records, study
from bot.affairs.plans import what_became_of
from bot.chat import Reply
from bot.conversation import owed_study, waiting, whom
from bot.conversation.own_record import last_meeting, last_own
from bot.conversation.router import Message, Router
from bot.conversation.slots import as_one_that_has_been, period_of
from bot.domain import permissions
from bot.domain.activity import Event, Leave, Presence, Reason
from bot.domain.ledger import Pledge
from bot.domain.measures.volunteer import Volunteering
from bot.ground.clock import ZONE
from bot.language.choice.offering import SAY_YES
from bot.language.exactly.of_himself import SERVICE_TO_COME
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.score_cues import ScoreCue
from bot.store.work import Work

routes = Router()

LATEST, A_WEEK = 5, timedelta(days=7)
LATELY, AHEAD = timedelta(days=31), timedelta(days=180)
_NOT_MADE_UP = (Presence.ON_LEAVE, Presence.ABSENT)


@routes.on(Intent.QUERY_OWN, title="请假批了没有", examples=("我请假批了没",), reads=True, about="leave")
def own_leave(message: Message, work: Work) -> Reply:
    """The requests of the time named; else what is still to come, or the last one that was."""
    if unsent := _still_asked_about(message, work):
        return Reply(unsent, aside=_in_private())
    this_year = (date(message.today.year, 1, 1), date(message.today.year, 12, 31))
    asked = period_of(message) or (this_year if message.says(Cue.WHICH_TIMES) else None)
    first, last = asked or (message.today - LATELY, message.today + AHEAD)
    denied = message.particulars.knows_of_no_leave
    mine = _asked_for(message, work, first, last)
    if not mine and asked is not None and first == last <= message.today:
        if message.says(Cue.OR_ABSENT):
            return Reply(_as_logged(message, work, first), aside=_in_private())
        # 我昨天请的假: that was the day of asking
        day, asked, first, last = first, None, message.today - LATELY, message.today + AHEAD
        mine = _asked_for(message, work, first, last)
        if not mine and work.records.attended(message.sender.account, day, day):
            return Reply(_as_logged(message, work, day), aside=_in_private())
    if not mine and asked is not None and last < message.today and message.says(DeedCue.THAT_HE_ASKED_FOR):
        asked, first, last = None, message.today - LATELY, message.today + AHEAD  # 我上周请的假, likewise
        mine = _asked_for(message, work, first, last)
    if not mine and asked is not None and first == last > message.today and message.says(Cue.BARE_WEEKDAY):
        mine = _asked_for(message, work, first - A_WEEK, last - A_WEEK)  # 周五那个假批了没, asked on a Monday
    if not mine and asked is not None and first == last != as_one_that_has_been(message, first):
        first = last = as_one_that_has_been(message, first)  # 16号那次怎么是请假
        asked, mine = (first, last), _asked_for(message, work, first, last)
    logged = _only_logged(message, work, mine, first, last) if asked is not None else []
    if logged and not mine:
        return Reply(
            (_count([], len(logged), first, last) if first != last else "") + "\n".join(logged[-LATEST:]),
            aside=_in_private(),
        )
    if not mine:
        return Reply(_nothing_asked() if denied else _none(message, asked), aside=_in_private())
    if asked is None:
        mine = [one for one in mine if one.end >= message.today or one.state == "pending"] or mine[-1:]
    count = _count(mine, len(logged), first, last) if asked and first != last else ""
    lines = (
        f"{wording.leave_and_why(one)}：{_state(message, one)}。{what_became_of(work, message.sender, one)}"
        for one in mine[-LATEST:]
    )
    whole_days = "这个假按天请的，当天的会和学习都算在内。" * (
        mine[-1].event is None and "events" in message.slots
    )
    to_come = denied and mine[-1].end >= message.today
    return Reply(
        count
        + "\n".join([*logged[-LATEST:], *lines, *([_how_to_withdraw()] if to_come else [])])
        + whole_days
        + (_its_reason(mine[-1]) if message.says(Cue.WHY_AWAY) and not message.says(ScoreCue.WHY) else "")
        + "党员的假由本组组长批，支委和组长的由书记批。" * message.says(Cue.WHY_HE_DECIDES),
        aside=_in_private(),
    )


def _still_asked_about(message: Message, work: Work) -> str:
    """批了吗, where we have asked whether he wants it: an earlier leave that was granted would pass for this one."""
    waits = waiting.current(message, work) if period_of(message) is None else None
    if waits is None or waits.shown or waits.expires_at <= message.at or not waits.question.endswith(SAY_YES):
        return ""
    is_his = [(one["intent"], "name" in one["slots"]) for one in waits.readings] == [(Intent.LEAVE, False)]
    return waiting.keeps_waiting(waits) if is_his and not message.says(Cue.WHICH_TIMES) else ""


def _its_reason(one: Leave) -> str:
    """Where the line before does not show it."""
    if one.reason is None:
        return "没有登记事由，要补请说“事由改成公务”。"
    return wording.ILLNESS_UNSAID if one.reason is Reason.ILLNESS else ""


def _as_logged(message: Message, work: Work, day: date) -> str:
    """那次我记的是请假还是缺席"""
    return (
        "\n".join(
            f"{wording.what_and_when(session)}：您登记的是{wording.PRESENCE_NAMES[mark.presence]}。"
            for session, mark in work.records.attended(message.sender.account, day, day)
        )
        or f"{wording.day(day)}没有您请假或缺席的登记。"
    )


def _only_logged(message: Message, work: Work, asked: list[Leave], first: date, last: date) -> list[str]:
    """On leave by the record of a meeting, without having asked here."""
    return [
        f"{wording.what_and_when(session)}：支部登记为请假。"
        for session, mark in work.records.attended(message.sender.account, first, last)
        if mark.presence is Presence.ON_LEAVE
        or (mark.presence is Presence.MADE_UP and mark.reason is not None)
        if not any(one.start <= session.held_on <= one.end for one in asked)
    ]


def _asked_for(message: Message, work: Work, first: date, last: date) -> list[Leave]:
    return [
        one for one in leave.of_person(work, message.sender, first, last) if one.state in wording.LEAVE_STATES
    ]


@routes.on(Intent.QUERY_OWN, title="还欠不欠补学", examples=("我还欠不欠补学",), reads=True, about="make_up")
def own_make_up(message: Message, work: Work) -> Reply:
    owed = study.owed(work, message.house, message.sender, message.today)
    asked = period_of(message)
    over = _too_long_ago(message, work, asked[0]) if asked and asked[0] == asked[1] else ""
    if over:
        return Reply(over, aside=_in_private())
    if not owed and (coming := owed_study.to_come(message, work)):
        is_ahead = min(owed_study.days_to_come(message, work)) > message.today
        return Reply(
            "\n".join([*["现在没有要补的。"] * is_ahead, *coming, "学完说一声“补学完了”就行。"]),
            aside=_in_private(),
        )
    if not owed:
        what = "补学学的是落下那一次的内容。" if message.says(Cue.CONTENT) else ""
        return Reply(
            f"{what}{_made_up_lately(message, work)}没有您要补的学习了。{_missed_for_good(message, work)}",
            aside=_in_private(),
        )
    lines = [owed_study.line(message, work, session) for session in owed]
    example = f"学完后请说“{wording.day(owed[0].held_on)}的学习我补完了”。"
    return Reply("\n".join([f"您还有{len(owed)}次学习要补：", *lines, example]), aside=_in_private())


@routes.on(Intent.QUERY_OWN, title="我的志愿服务", reads=True, about="own_service")
def own_service(message: Message, work: Work) -> Reply:
    year = message.today.year
    first, last = period_of(message) or (date(year, 1, 1), date(year, 12, 31))
    served = sorted(records.services(work, message.sender, first, last), key=lambda one: one.on)
    hours = sum((one.hours or 0 for one in served), Decimal(0))
    asked = message.house.standard.measure_of(Volunteering)
    head = f"{wording.stretch(first, last)}您参加志愿服务{len(served)}次"
    head += f"，共{wording.number(hours)}小时。" if hours else "。"
    head += f"全年要求{asked.member_per_year}次。" if asked is not None else ""
    lines = (f"{wording.day(one.on)} {one.topic}".rstrip() for one in served[-LATEST:])
    card = waiting.current(message, work)
    waits = card is not None and card.shown and card.readings[0]["intent"] == Intent.LOG_ACTIVITY
    return Reply(
        "\n".join([head, *lines, *([waiting.keeps_waiting(card)] if card and waits else [])]),
        aside=_in_private(),
    )


@routes.on(Intent.QUERY_OWN, title="还有没有志愿活动", reads=True, about=SERVICE_TO_COME)
def service_to_come(message: Message, work: Work) -> Reply:
    """Services are not planned here, so the calendar would wrongly say that there is none."""
    so_far = own_service(message, work).text.partition("\n")[0]
    return Reply(
        f"志愿服务的安排我这里没有，可以问{whom.to_ask(message)}。自己参加的也可以登记，做完说一声就行。\n{so_far}",
        aside=_in_private(),
    )


@routes.on(Intent.QUERY_OWN, title="我的先锋创绩", reads=True, about="own_pledge")
def own_pledge(message: Message, work: Work) -> Reply:
    """Days are kept, not words [meetings 11]."""
    mine = work.ledger.of_people(Pledge, [message.sender.account])
    steps = {
        "承诺": [day for one in mine for day in one.pledged],
        "践诺": [day for one in mine for day in one.progress],
        "评诺": [day for one in mine for day in one.reviewed],
    }
    year = message.today.year - message.particulars.names_the_year_before(message.today.year)
    of_the_year = {name: sorted({day for day in days if day.year == year}) for name, days in steps.items()}
    told = "，".join(
        f"{wording.listed(map(wording.day, days))}{name}" if days else f"{name}还没有登记"
        for name, days in of_the_year.items()
    )
    when = "今年" if year == message.today.year else f"{year}年"
    meaning = _what_pledging_is() if message.says(Cue.WHAT_IT_MEANS) else ""
    return Reply(
        f"{meaning}您{when}的先锋创绩：{told}。\n承诺的内容我这里不记，要看、要改请找支部。登记说一声就行，如“承诺书交了”“我的承诺完成了”。",
        aside=_in_private(),
    )


@routes.on(Intent.QUERY_OWN, title="请假为什么没批", reads=True, about="why_refused")
def why_refused(message: Message, work: Work) -> Reply:
    mine = _asked_for(message, work, message.today - LATELY, message.today + AHEAD)
    approver = permissions.leave_approver(message.roster, message.sender, message.today)
    if not mine or mine[-1].state != "refused" or approver is None:
        return own_leave(message, work)
    return Reply(
        f"{wording.leave(mine[-1])}未获批准。原因我这里不记，请问{wording.comrade(approver)}。",
        aside=_in_private(),
    )


@routes.on(Intent.QUERY_OWN, title="刚才的记上没有", reads=True, about="recorded")
def recorded(message: Message, work: Work) -> Reply:
    """What still waits is named first: it is what people take for done."""
    waits, own = waiting.current(message, work), last_own(message, work, LATELY)
    lines = []
    if waits is not None and waits.expires_at > message.at:
        card = f"“{waits.shown}”还没有办，等您回复“确认”。"
        lines.append(card if waits.shown else f"刚才的事还没有登记，等您回答：{waiting.question(waits)}")
    if own is not None:
        lines.append(
            f"您最近登记上的是{own.name}（{wording.day(own.at.date())}{wording.clock_time(own.at)}）。"
        )
    if own is not None and (meeting := last_meeting(message, work)) is not None:
        lines.append(wording.record(meeting))
    return Reply(
        "\n".join(lines) or "最近一个月没有您的新登记。更早的可以说“我的记录”。", aside=_in_private()
    )


def _too_long_ago(message: Message, work: Work, day: date) -> str:
    """11月20日那次我补完了，还算不"""
    by = study.make_up_by(message.house, day)
    missed = [
        one
        for one, mark in work.records.attended(message.sender.account, day, day)
        if mark.presence in _NOT_MADE_UP
    ]
    if not missed or by >= message.today:
        return ""
    return (
        f"{wording.what_and_when(missed[0])}的补学期限是{wording.day(by)}，已经过了，现在补不计入参学率。"
        f"要记下来，请说“{wording.day(day)}的学习补完了”。"
    )


def _missed_for_good(message: Message, work: Work) -> str:
    """Who asks whether he has missed any would take "nothing to make up" for a no."""
    since = date(message.today.year, 1, 1)
    known = (
        work.records.attended(message.sender.account, since, message.today)
        if message.says(DeedCue.WHETHER_HE_MISSED_ANY)
        else []
    )
    days = [
        wording.day(one.held_on)
        for one, mark in known
        if one.event is Event.FRIDAY_STUDY and mark.presence in _NOT_MADE_UP
        if study.make_up_by(message.house, one.held_on) < message.today
    ]
    return (
        f"今年没到也没补的{len(days)}次（{wording.listed(days[-LATEST:])}），已过补学期限。" if days else ""
    )


def _made_up_lately(message: Message, work: Work) -> str:
    """Who asks whether it was written down sees that it was."""
    known = work.records.attended(message.sender.account, message.today - LATELY, message.today)
    done = [session for session, mark in known if mark.presence is Presence.MADE_UP]
    return f"{wording.listed(map(wording.what_and_when, done))}已登记补学，" if done else "已登记的学习里"


# ---------------------------------------------------------------------- the sentences


def _count(mine: list[Leave], logged: int, first: date, last: date) -> str:
    granted, waiting = (sum(one.state == state for one in mine) for state in ("approved", "pending"))
    cut = "。最近的几次" if max(len(mine), logged) > LATEST else ""
    return f"{wording.days(first, last)}您请假{granted + logged}次{f'，另有{waiting}次还没批' if waiting else ''}{cut}：\n"


def _state(message: Message, one: Leave) -> str:
    """Also who asked for it, if it was somebody else; and of what waits who decides on it: he can be asked."""
    asker = message.roster.person(one.asked_by) if one.asked_by != one.account else None
    by = f"{wording.comrade(asker)}代您提的，" if asker is not None else ""
    wonders = message.says(DeedCue.WHEN_IT_WAS_ASKED_FOR) or message.particulars.knows_of_no_leave
    if wonders and one.asked_at is not None:
        by = f"{wording.moment(one.asked_at.astimezone(ZONE))}{by or '您本人提的，'}"
    return f"{by}{_how_far(message, one)}"


def _how_far(message: Message, one: Leave) -> str:
    if one.state != "pending":
        return wording.LEAVE_STATES[one.state]
    approver = permissions.leave_approver(message.roster, message.sender, message.today)
    if approver is None:
        return wording.LEAVE_STATES[one.state]
    others = [
        other.name
        for other in (message.roster.people if message.says(Cue.WHO_ELSE_GRANTS) else ())
        if other != approver
        and permissions.may_approve_leave(message.roster, other, message.sender, message.today)
    ]
    return f"还没有批，等{wording.comrade(approver)}批准{f'，{wording.listed(others)}也可以批' if others else ''}"


def _none(message: Message, asked: tuple[date, date] | None) -> str:
    when = wording.days(*asked) if asked else "近期"
    approver = permissions.leave_approver(message.roster, message.sender, message.today)
    decides = f"您的请假由{wording.comrade(approver)}批准，" if approver is not None else ""
    return f"{when}没有您的请假登记。{decides}需要请假可以说“明天的学习请假，要开庭”。"


def _nothing_asked() -> str:
    return "近期没有您的请假登记，放心。"


def _how_to_withdraw() -> str:
    return "不用请假的话，请回复“撤掉”。"


def _in_private() -> str:
    return wording.OWN_IN_PRIVATE


def _what_pledging_is() -> str:
    return f"{wording.PLEDGING}评诺由书记或支委登记，如“今天全体党员评诺”。\n"
