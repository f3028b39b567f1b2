"""A leave that was asked for: who decides on it is told, once and in time, and told again when it has changed."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs.buttons import deciding
from bot.chat import Card, Reply
from bot.domain import permissions
from bot.domain.activity import Leave
from bot.domain.people import Person, Role
from bot.store.promises import Promise
from bot.store.work import Work

LATELY, AHEAD = timedelta(days=31), timedelta(days=180)
"""How far back and ahead a request is looked for that waits for an answer."""

GATHERED = 10
"""Minutes over which further requests are gathered for who has one waiting already."""

MOST_FACTS = 6
"""So many requests fit on a card; more are told in words, where nothing is cut."""


@dataclass(frozen=True, slots=True)
class Request:
    """A leave somebody asked for, and who decides on it; nobody where it is granted at once."""

    leave: Leave
    person: Person
    approver: Person | None


def tell(work: Work, request: Request, approver: Person, at: datetime) -> None:
    """At once where nothing else waits for him; what comes on top of that is gathered into one message."""
    all_waiting = undecided(work, approver, at.date())
    to = work.people.reach(approver)
    if len(all_waiting) < 2:
        _ask(work, request, approver, "ask")
        return
    key, later = _gathered(approver, at)
    work.promises.rewrite(key, to, _asks_together(all_waiting, key), urgent=True, not_before=later)


def tell_again(work: Work, request: Request, approver: Person, at: datetime) -> None:
    """The request with what was added to it, or because it is urgent."""
    _ask(work, request, approver, f"again:{at:%Y-%m-%dT%H:%M:%S}")


def _ask(work: Work, request: Request, approver: Person, occasion: str) -> bool:
    """Once for each occasion, and each time on a card of its own: no platform shows a card's number twice."""
    key = f"leave:{request.leave.id}:{occasion}"
    return work.promises.add(key, work.people.reach(approver), _asks(request, key), urgent=True)


def hurry(work: Work, by: Person, at: datetime, named: Sequence[Person]) -> tuple[Person, bool] | None:
    """Somebody asks that his requests be decided: at most once a day for the same one. None where nothing waits.

    Returns who is asked (one of those `named` who may decide, else the usual one), and whether he has been told again now.
    """
    asked = [
        one
        for one in work.studies.leaves(by.account, at.date() - LATELY, at.date() + AHEAD)
        if one.state == "pending"
    ]
    roster, today = work.people.roster(), at.date()
    approver = permissions.leave_approver(roster, by, today)
    if not asked or approver is None:
        return None
    may = [one for one in named if permissions.may_approve_leave(roster, one, by, today)]
    whom = may[0] if len(may) == 1 else approver
    occasion = f"hurry:{today}" if whom == approver else f"hurry:{today}:{whom.account}"
    told = [_ask(work, Request(one, by, whom), whom, occasion) for one in asked]
    return whom, any(told)


def call_off(work: Work, leave: Leave, person: Person, by: Person, *, shortened: bool = False) -> None:
    """Who was asked hears that there is nothing to decide any more; who was not asked yet hears nothing."""
    approver = permissions.leave_approver(work.people.roster(), person, work.today)
    if approver is None or approver == by:
        return
    key = f"leave:{leave.id}:ask"
    was_asked = (
        not work.promises.unsay(key)
        if work.promises.has(key)
        else _was_gathered(work, leave, person, approver)
    )
    if was_asked:
        now = "改短了，请按新的申请批" if shortened else "已撤回，不用批了"
        told = Reply(f"{wording.comrade(person)}的{wording.leave(leave)}{now}。")
        work.promises.add(f"leave:{leave.id}:off", work.people.reach(approver), told)


def gathered(work: Work, approver: Person) -> list[Promise]:
    """The messages of several requests that he has got lately, or is about to get."""
    return work.promises.under(f"leave:asks:{approver.account}:", work.at - LATELY)


def _was_gathered(work: Work, leave: Leave, person: Person, approver: Person) -> bool:
    """Into a message that has gone out."""
    return any(one.attempts and line_of(person, leave) in one.reply.text for one in gathered(work, approver))


def line_of(person: Person, leave: Leave) -> str:
    """How a request begins in every list of them."""
    return f"{person.name}：{wording.leave(leave)}"


def _gathered(approver: Person, at: datetime) -> tuple[str, datetime]:
    """The message that holds what is asked around that moment, and when it goes out."""
    since = at.replace(minute=at.minute // GATHERED * GATHERED, second=0, microsecond=0)
    return f"leave:asks:{approver.account}:{since:%Y-%m-%dT%H:%M}", since + timedelta(minutes=GATHERED)


def no_longer(work: Work, person: Person, at: datetime) -> None:
    """What was decided or taken back before it was sent is not asked any more."""
    approver = permissions.leave_approver(work.people.roster(), person, at.date())
    if approver is None:
        return
    key, _ = _gathered(approver, at)
    if work.promises.has(key):
        rest = undecided(work, approver, at.date())
        if rest:
            work.promises.rewrite(key, work.people.reach(approver), _asks_together(rest, key))
        else:
            work.promises.kept(key)  # its key is free again for who asks within the same minutes


def undecided(work: Work, approver: Person, today: date) -> list[Request]:
    """What waits for this person before all others: a secretary may decide for a group leader, but is not asked to."""
    roster = work.people.roster()
    return [
        request
        for request in waiting(work, approver, today)
        if permissions.leave_approver(roster, request.person, today) == approver
    ]


def waiting(work: Work, by: Person, today: date) -> list[Request]:
    """The requests that this person may decide, newest last."""
    roster = work.people.roster()
    # a secretary's leave is decided by the full-time deputy, who may belong to any branch
    branch = "" if Role.FULL_TIME_DEPUTY in by.roles else by.branch
    asked = work.studies.pending_leaves(today - LATELY, today + AHEAD, branch)
    return [
        Request(leave, person, by)
        for leave in asked
        if (person := roster.person(leave.account)) is not None
        if permissions.may_approve_leave(roster, by, person, today)
    ]


# ---------------------------------------------------------------------- the sentences


def to_be_decided() -> str:
    return "等待您批准的请假"


def _asks(request: Request, key: str) -> Reply:
    leave, name = request.leave, request.person.name
    asked = f"{wording.comrade(request.person)}：{wording.leave_and_why(leave)}"
    yes, no = f"批准{name}请假", f"不同意{name}请假"
    day = wording.day(leave.start)
    return Reply(
        text=f"【请假申请】{asked}。\n回复“{yes}”或“{no}”。",
        card=Card(
            task_id=key.replace(":", "-"),
            title="请假申请",
            subtitle=asked,
            # the button means this very request, whatever else the same person has asked for since
            buttons=(
                deciding("批准", f"批准{name}{day}请假", [leave]),
                deciding("不同意", f"不同意{name}{day}请假", [leave], style=2),
            ),
        ),
    )


def _asks_together(requests: list[Request], key: str) -> Reply:
    lines = [
        f"{number}. {one.person.name}：{wording.leave_and_why(one.leave)}"
        for number, one in enumerate(requests, 1)
    ]
    yes = "批准全部请假"
    facts = tuple((one.person.name, wording.leave_and_why(one.leave)) for one in requests)
    card = Card(
        task_id=key.replace(":", "-"),
        title=f"{len(requests)}条请假等您批准",
        facts=facts,
        buttons=(deciding("全部批准", yes, (one.leave for one in requests)),),
    )
    return Reply(
        text="\n".join(
            [
                f"【请假申请】{len(requests)}条等您批准：",
                *lines,
                f"回复“{yes}”，或逐个回复，如“批准{requests[0].person.name}请假”。",
            ]
        ),
        card=card if len(facts) <= MOST_FACTS else None,
    )
