"""What is kept of branches' standings is what would be computed now, whatever is recorded in between."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from random import Random  # noqa: TID251 - always the same deeds
from unittest.mock import AsyncMock

import pytest

from bot.affairs import kept, overview
from bot.affairs.glance import Glance, figures, glance
from bot.affairs.house import House
from bot.domain.activity import Activity, Event, Presence, State, Talk, Training
from bot.domain.ledger import (
    Application,
    Ballots,
    Dues,
    Flag,
    Grade,
    Pledge,
    RoomItem,
    Service,
    ServiceKind,
    Waiver,
)
from bot.domain.people import Branch, Person, Role, Roster
from bot.domain.rating import entrant
from bot.domain.rectification import Item, Severity
from bot.domain.refusal import NotAllowed
from bot.domain.term import Term
from bot.ground.almanac import load_calendar
from bot.standards import shipped_standard
from bot.store import Store, Work
from bot.store.standings import Basis, Sum
from bot.tasks import LONGEST_REST_S, Renewer
from tests import make
from tests.conftest import StandingClock
from tests.rules.kept_records import ELSEWHERE

HOUSE = House(shipped_standard(), load_calendar())
DEPUTY = make.person("徐立新", "deputy", at="第九党支部", roles=[Role.FULL_TIME_DEPUTY])
NINTH = "第九党支部"
STEPS = 40


def organ() -> Roster:
    """Three branches; m9 came to the first from the second in July."""
    known = make.roster(10)
    moved = replace(known.people[9], former_branch=ELSEWHERE, joined_branch_on=date(2026, 7, 1))
    others = make.roster(4, at=ELSEWHERE)
    people = tuple(replace(one, account=f"e{one.account}", name=f"外{one.name}") for one in others.people)
    return Roster(
        (*known.branches, *others.branches, Branch(NINTH)), (*known.people[:9], moved, *people, DEPUTY)
    )


# ---------------------------------------------------------------------- deeds by chance


class Deeds:
    """Something is written, taken back or changed, in one of the branches, on a day of the year."""

    def __init__(self, chance: Random) -> None:
        self.chance = chance

    def any(self, work: Work) -> None:
        self.chance.choice((self.meeting, self.meeting, self.mark, self.mark, self.change, self.talk, self.train, self.write_down, self.write_down, self.write_down, self.take_back, self.move))(work)  # fmt: skip

    def day(self) -> date:
        return date(2026, 1, 1) + timedelta(days=self.chance.randrange(330))

    def branch(self) -> str:
        return self.chance.choice((make.BRANCH, ELSEWHERE))

    def person(self, work: Work) -> Person:
        return self.chance.choice(work.people.roster().people)

    def meeting(self, work: Work) -> None:
        state = self.chance.choice((State.CONFIRMED, State.CONFIRMED, State.LOGGED, State.PLANNED))
        event, group = self.chance.choice(tuple(Event)), None
        if event is Event.GROUP_MEETING:
            group = self.chance.choice((1, 2))
        work.records.add(make.activity(event, self.day(), at=self.branch(), state=state, group=group))

    def mark(self, work: Work) -> None:
        known = self._known(work)
        if known:
            person, presence = self.person(work), self.chance.choice(tuple(Presence))
            work.records.mark(self.chance.choice(known), person, presence)

    def change(self, work: Work) -> None:
        known = self._known(work)
        if known:
            one = self.chance.choice(known)
            state = self.chance.choice((State.CONFIRMED, State.PLANNED, State.REVOKED))
            work.records.change(replace(one, state=state, held_on=self.day()))

    def _known(self, work: Work) -> Sequence[Activity]:
        return work.records.find(self.branch(), date(2026, 1, 1), date(2026, 12, 31))

    def talk(self, work: Work) -> None:
        work.studies.add_talk(Talk(self.branch(), self.day(), ("党员0",), (self.person(work).name,)))

    def train(self, work: Work) -> None:
        hours = Decimal(self.chance.randint(1, 30))
        work.studies.add_training(
            Training(self.person(work).account, self.day(), "培训", hours, online=False)
        )

    def write_down(self, work: Work) -> None:
        branch, day, yes = self.branch(), self.day(), self.chance.random() < 0.5
        account, number = self.person(work).account, self.chance.randint(1, 3)
        parts = [(one.id, part.id) for one in HOUSE.standard.indicators for part in one.graded]
        indicator, part = self.chance.choice(parts)
        work.ledger.save(
            [
                self.chance.choice(
                    (
                        Dues(branch, day.replace(day=1), yes),
                        Service(branch, day, ServiceKind.VOLUNTEERING, ("党员9", "外党员1"), topic="社区"),
                        Pledge(account, frozenset({day})),
                        # under its number a problem may turn out to be another branch's
                        Item(
                            f"问题{number}",
                            branch,
                            day,
                            "记录不全",
                            Severity.SERIOUS,
                            day + timedelta(days=15),
                        ),
                        Ballots(account, 2026, "L3", "branch_members", good=number, poor=1),
                        Grade(branch, 2026, indicator, part, Decimal(number) / 2),
                        RoomItem(branch, 2026, f"R{number}", yes),
                        Term(branch, day, number),
                        Application(branch, 2026, 2 + number, submitted_on=day),
                        Waiver(branch, 2026, HOUSE.standard.indicators[number].id, "纪要1号"),
                        Flag(branch, 2026, "V3"),
                    )
                )
            ]
        )

    def take_back(self, work: Work) -> None:
        own = work.own.last(work.origin.actor, work.at - timedelta(days=400))
        if own is not None:
            work.own.take_back(own)

    def move(self, work: Work) -> None:
        """Somebody goes to the other branch."""
        roster, person = work.people.roster(), self.person(work)
        if person != DEPUTY:
            there = make.BRANCH if person.branch == ELSEWHERE else ELSEWHERE
            moved = replace(person, branch=there, former_branch=person.branch, joined_branch_on=self.day())
            people = tuple(moved if one == person else one for one in roster.people)
            work.people.save(replace(roster, people=people))


# ---------------------------------------------------------------------- the comparison


def same(work: Work) -> int:
    """Everything that is shown from what is kept is what follows from the facts; how many branches were kept."""
    today, branches = work.today, work.people.roster().branches
    now = [glance(one) for one in overview.of_all(work, HOUSE, 2026, today, branches)]
    year = kept.ThisYear(work, HOUSE, DEPUTY, today)

    assert year.of(branches) == now
    assert year.whole().sums == added_up(now)
    assert list(kept.standings(work, HOUSE, 2026, today)) == [one.standing for one in now]
    assert kept.entrants(work, HOUSE, 2026, today) == (
        [entrant(HOUSE.standard, one.standing) for one in now],
        0,
    )
    return len(work.standings.fresh(Basis(2026, today, HOUSE.rules)))


def added_up(branches: Sequence[Glance]) -> dict[str, Sum]:
    found: dict[str, Sum] = {}
    for now in branches:
        for one in figures(now):
            before = found.get(one.name, Sum())
            found[one.name] = Sum(
                before.required + one.required,
                before.done + one.done,
                before.missing + one.missing,
                before.lacking + bool(one.missing),
                (*before.first, *([(now.branch, one.missing)] if one.missing else [])),
            )
    return found


def renew(store: Store) -> None:
    lot = store.read_now(lambda work: kept.renewed(work, HOUSE, work.today, 10))
    store.run_now(lambda work: kept.keep(work, lot))


def test_what_is_kept_is_never_old(store: Store, clock: StandingClock) -> None:
    chance = Random(1)
    deeds, were_kept = Deeds(chance), 0
    store.run_now(lambda work: work.people.save(organ()))

    def deed(work: Work) -> None:
        work.acting(actor="m0", source="wecom")
        deeds.any(work)
        if chance.random() < 0.2:
            same(work)  # also before it is committed

    for _ in range(STEPS):
        clock.move(minutes=1, days=chance.random() < 0.03)
        store.run_now(deed)
        were_kept += store.read_now(same)
        if chance.random() < 0.9:
            renew(store)

    assert were_kept > STEPS / 2


def test_only_what_was_touched_is_computed_again(store: Store, clock: StandingClock) -> None:
    def old() -> set[str]:
        lot = store.read_now(lambda work: kept.renewed(work, HOUSE, work.today, 10))
        store.run_now(lambda work: kept.keep(work, lot))
        return {one.branch.name for one in lot.computed}

    def came(presence: Presence) -> Callable[[Work], object]:
        return lambda work: work.records.mark(session, work.people.roster().people[1], presence)

    def found_in(branch: str) -> Callable[[Work], object]:
        item = Item("1", branch, make.FRIDAY, "记录不全", Severity.SERIOUS, make.FRIDAY)
        return lambda work: work.ledger.save([item])

    store.run_now(lambda work: work.people.save(organ()))
    assert old() == {make.BRANCH, ELSEWHERE, NINTH}
    assert old() == set()

    session = store.run_now(lambda work: work.records.add(make.activity(at=NINTH)))
    assert old() == {NINTH}
    store.run_now(came(Presence.PRESENT))
    assert old() == set()  # three hundred check-ins make nothing old
    store.run_now(came(Presence.ABSENT))
    assert old() == {NINTH}

    store.run_now(lambda work: work.records.add(make.activity(at=ELSEWHERE)))
    assert old() == {make.BRANCH, ELSEWHERE}  # m9 was there until July
    store.run_now(found_in(NINTH))
    assert old() == {NINTH}
    store.run_now(found_in(ELSEWHERE))
    assert old() == {make.BRANCH, ELSEWHERE, NINTH}  # it was written down for the wrong branch
    clock.move(days=1)
    assert old() == {make.BRANCH, ELSEWHERE, NINTH}


def test_only_those_who_oversee_all_compare(store: Store) -> None:
    with pytest.raises(NotAllowed):
        store.read_now(lambda work: kept.ThisYear(work, HOUSE, make.roster().people[0], work.today))


async def test_one_worker_renews_until_nothing_is_old(store: Store, clock: StandingClock) -> None:
    one, other = (Renewer(store, lambda: HOUSE, clock, name) for name in ("one", "other"))

    assert [await one.round(), await other.round(), await one.round()] == [1, 0, 0]
    assert store.read_now(lambda work: work.standings.fresh(Basis(2026, work.today, HOUSE.rules)))


async def test_who_renews_rests_longer_while_messages_come(
    store: Store, clock: StandingClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    rest = AsyncMock()
    monkeypatch.setattr("asyncio.sleep", rest)

    await Renewer(store, lambda: HOUSE, clock, "one", heard=iter((0, 1000)).__next__).round()

    assert rest.call_args.args[0] >= LONGEST_REST_S
