"""The standard's provisions are told with its own values, and the sentences that we suggest are understood [decision 176]."""

import re
from dataclasses import replace

import pytest

from benchmarks.plainly import Court, in_a_court
from bot.language.context.how_it_went import has_no_answer
from bot.language.rulebook.deeds import Sayable
from bot.language.rulebook.provisions import Provision
from bot.standards import shipped_standard
from bot.store import Work
from handlers.how_to import HOW, REPORTS
from handlers.provisions import PROVISIONS


@pytest.mark.parametrize("provision", Provision)
def test_every_provision_is_told_in_chinese(provision: Provision) -> None:
    assert re.fullmatch(r"[^A-Za-z{}\[\]]{8,}。", PROVISIONS[provision](shipped_standard()))


def test_a_units_own_value_is_told() -> None:
    shipped = shipped_standard()
    own = replace(shipped, rectifying=replace(shipped.rectifying, acknowledge_working_days=4))
    assert "请在4个工作日内签收" in PROVISIONS[Provision.SIGNING](own)


def test_nothing_is_told_of_what_a_standard_leaves_out() -> None:
    shipped = shipped_standard()
    own = replace(shipped, terms=replace(shipped.terms, organ_committee_years=None), incentives=None)
    assert PROVISIONS[Provision.TERM](own).startswith("支部每届3年。延期")
    assert not PROVISIONS[Provision.REWARDS](own)


def test_every_suggested_sentence_is_understood() -> None:
    suggested = [one for deed in Sayable for one in re.findall("“([^”{]+)”", HOW[deed])]

    def say_them(work: Work) -> None:
        court = Court(work)
        assert not [
            one for one in (*suggested, *REPORTS.values()) if has_no_answer(court.answers("张华", [one])[0])
        ]

    in_a_court(say_them)
