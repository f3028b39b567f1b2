"""An amendment of the standard in force: what has happened already is not made dearer."""

from dataclasses import replace
from datetime import date

import pytest

from bot.affairs.house import House
from bot.affairs.standards import DraftStandard, amend
from bot.domain.activity import Event
from bot.domain.people import Role
from bot.domain.refused_work import WorsensThePast
from bot.domain.standard.life import STEPS
from bot.ground.almanac import load_calendar
from bot.standards import DEFAULT, parse_standard, shipped_standard
from bot.store import Store, Work
from tests import make

THE_HOUSE = House(shipped_standard(), load_calendar())
TEXT = DEFAULT.read_text(encoding="utf-8")
DEPUTY = make.person("许立新", "deputy", roles=[Role.FULL_TIME_DEPUTY])


def amended(old: str, to: str) -> DraftStandard:
    text = TEXT.replace('version = "1.0.0"', 'version = "1.1.0"').replace(old, to)
    return DraftStandard(parse_standard(text), text)


@pytest.fixture
def in_force(store: Store) -> Store:
    """The shipped standard is in force, and the branch has lost half a point by it: no committee meeting in October."""

    def enforce(work: Work) -> None:
        for month in (1, 2, 3, 4, 5, 6, 7, 8, 9, 11):
            held = make.activity(Event.COMMITTEE_MEETING, date(2026, month, 10))
            work.records.add(replace(held, party_work=True))
        work.standards.add(shipped_standard(), TEXT)
        for step in ("circulate", "table", "adopt", "enforce"):
            kept = work.standards.get(shipped_standard().name)
            assert kept is not None
            work.standards.step(kept, STEPS[step], DEPUTY, "年度会议", amends=True)

    store.run_now(enforce)
    return store


def test_an_amendment_that_worsens_a_past_loss_is_refused(in_force: Store) -> None:
    dearer = amended("deduct_per_missing = 0.5", "deduct_per_missing = 0.8")
    before = in_force.read_now(lambda work: work.standards.in_force(2026))
    with pytest.raises(WorsensThePast) as refused:
        in_force.run_now(lambda work: amend(work, THE_HOUSE, DEPUTY, dearer, "纪要20号", work.at))
    assert refused.value.branches == (make.BRANCH,)
    assert in_force.read_now(lambda work: work.standards.in_force(2026)) == before


def test_another_amendment_takes_the_place_of_the_standard_and_is_told(in_force: Store) -> None:
    milder = amended("min = 95.0", "min = 94.0")
    in_force.run_now(lambda work: amend(work, THE_HOUSE, DEPUTY, milder, "纪要20号", work.at))
    kept = in_force.read_now(lambda work: work.standards.in_force(2026))
    (told,) = in_force.read_now(lambda work: work.promises.of())
    assert kept is not None
    assert (kept.name, kept.reference, told.to.user) == ("2026-default@1.1.0", "纪要20号", "m0")
    assert told.reply.text.startswith("【评定标准】2026年度评定标准（2026-default@1.1.0）已施行")
