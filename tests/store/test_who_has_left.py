"""A browser that was logged in before somebody left has his roles no longer [decision 152]."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.store import Store, Work
from tests.dialogs.test_transcripts import read_roster


@pytest.mark.parametrize(("in_days", "keeps_them"), [(0, False), (1, True)])
def test_his_roles_end_on_the_day_he_leaves(store: Store, in_days: int, keeps_them: bool) -> None:
    def run(work: Work) -> None:
        roster = read_roster("更多支部")
        (deputy,) = roster.named("许立新")
        work.people.save(roster)
        work.sessions.begin("secret", deputy, work.at + timedelta(hours=1))
        leaving = replace(deputy, left_branch_on=work.today + timedelta(days=in_days))
        work.people.save(replace(roster, people=(leaving,)))

        visitor = work.sessions.person("secret")
        assert visitor is not None
        assert bool(visitor.roles) is keeps_them

    store.run_now(run)
