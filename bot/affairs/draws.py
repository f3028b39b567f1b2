"""Spot checks: drawn and sealed by the full-time deputy, visited, published, held against what was sealed."""

from calendar import monthrange
from datetime import datetime, timedelta

from bot.affairs.branches import all_branches
from bot.affairs.house import House
from bot.affairs.inspection_plans import window
from bot.affairs.inspections import own_branches, tell_inspectors
from bot.domain import draw, permissions
from bot.domain.inspection import Inspection, assign
from bot.domain.people import Person, Roster
from bot.domain.rectification import Manner
from bot.domain.refused_work import NoSuchDraw, VisitedAlready
from bot.store.inspections import Draw
from bot.store.work import Work

LASTS = timedelta(days=14)
"""A spot check is carried out by the end of its month, or within two weeks where that is later."""


def draw_branches(
    work: Work, house: House, by: Person, asked: int | None, at: datetime
) -> tuple[Inspection, Draw]:
    """Draw, seal, assign, and tell the inspectors alone. Secretaries learn nothing, and nothing reminds anybody.

    Raises:
        NotAllowed, DrawStillSealed, TooFewInspectors
    """
    permissions.require_deputy(by)
    roster, today = work.people.roster(), at.date()
    work.inspections.require_no_sealed(today.year)
    # whether a branch can be inspected is settled before the draw: a refusal after it would name one and allow another
    assign(roster, all_branches(roster, today), today, house.standard.inspecting)
    number, nonce = work.inspections.next_number(today.year), house.chance()
    statement = _statement(work, house, by, number, nonce, asked, at)
    planned = Inspection(
        Manner.SPOT_CHECK,
        f"{today.year}年第{number}次抽查",
        today.year,
        today,
        max(today.replace(day=monthrange(today.year, today.month)[1]), today + LASTS),
        assign(roster, draw.drawn(statement, nonce), today, house.standard.inspecting),
    )
    sealed = work.inspections.seal(planned, statement, nonce)
    opened = work.inspections.get(sealed.inspection_id) or planned
    tell_inspectors(work, opened, _sealed)
    return opened, sealed


def _statement(
    work: Work, house: House, by: Person, number: int, nonce: str, asked: int | None, at: datetime
) -> draw.Statement:
    """What is fixed before the visit: among which branches so many are drawn, when and by whom."""
    times = work.inspections.times_drawn(at.year)
    everybody = all_branches(work.people.roster(), at.date())
    return draw.commit(
        draw.check_id(at.year, number),
        at.isoformat(timespec="seconds"),
        by.name,
        {branch: times[branch] for branch in everybody},
        house.standard.drawing,
        nonce,
        None if asked is None else min(asked, len(everybody)),
    )


def record_visit(work: Work, by: Person, number: str) -> None:
    """All branches of a draw have been looked at: from here on it may be published, and the next one drawn.

    Raises:
        NotAllowed, NoSuchDraw, VisitedAlready
    """
    permissions.require_deputy(by)
    drawn = _draw(work, number)
    if drawn.visited_on is not None:
        raise VisitedAlready(number, drawn.visited_on)
    work.inspections.visited(drawn)


def publish(work: Work, by: Person, number: str) -> draw.DrawRecord:
    """What everybody needs to draw again.

    Raises:
        NotAllowed, NoSuchDraw
        NotTheNextStep: the visit is not written down.
    """
    permissions.require_deputy(by)
    return work.inspections.publish(_draw(work, number))


def kept_otherwise(work: Work, published: draw.DrawRecord) -> list[str]:
    """In what a published record differs from the draw that was sealed here."""
    kept = work.inspections.draw(published.statement.check_id)
    if kept is None:
        return ["数据库里没有这次抽查"]
    if kept.seal != published.seal or kept.statement != published.statement:
        return ["与数据库里抽取时保存的承诺码不符"]
    return [] if kept.nonce == published.nonce else ["与数据库里保存的随机数不符"]


def _draw(work: Work, number: str) -> Draw:
    drawn = work.inspections.draw(number)
    if drawn is None:
        raise NoSuchDraw(number)
    return drawn


# ---------------------------------------------------------------------- the sentences


def _sealed(inspection: Inspection, inspector: Person, roster: Roster) -> str:
    return (
        f"【抽查安排】{inspection.title}（{window(inspection)}），请您检查{own_branches(inspection, inspector, roster)}。"
        "检查前请保密，不要告知支部。"
    )
