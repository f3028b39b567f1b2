"""Where a person is reached: on the platform he himself speaks on, whoever writes to him."""

from dataclasses import replace

from bot.chat import Address
from bot.domain.people import Roster
from bot.store import Store
from tests import make


def test_a_person_is_reached_where_he_last_spoke(store: Store) -> None:
    store.run_now(lambda work: work.people.save(make.roster()))
    (person, other) = store.read_now(lambda work: work.people.roster().people[:2])

    def reached() -> Address:
        return store.read_now(lambda work: work.people.reach(person))

    assert reached() == Address(
        "wecom", person.account
    )  # who has not spoken yet is where the unit's accounts are
    store.run_now(lambda work: work.people.meet(person, Address("dingtalk", person.account, chat="g1")))
    assert reached() == Address("dingtalk", person.account)  # in private, though he spoke in a group
    assert store.read_now(lambda work: work.people.reach(other)) == Address("wecom", other.account)
    store.run_now(lambda work: work.people.meet(person, Address("wecom", person.account)))
    assert reached() == Address("wecom", person.account)


def test_accounts_of_another_platform_are_those_that_the_roster_names(store: Store) -> None:
    """Somebody else's account there may look like one's own here."""
    first, second, *others = make.roster().people
    known = Roster(
        make.roster().branches,
        (replace(first, elsewhere=(("dingtalk", "M1"),)), second, *others),
    )
    store.run_now(lambda work: work.people.save(known))

    roster = store.read_now(lambda work: work.people.roster())

    found = [roster.at(*who) for who in (("dingtalk", "m1"), ("wecom", "m1"), ("dingtalk", "m2"))]
    assert [person and person.name for person in found] == [first.name, second.name, None]
    assert found[0] is not None
    assert found[0].account_on("dingtalk") == "M1"


def test_where_the_roster_names_no_other_accounts_they_are_the_same_everywhere(store: Store) -> None:
    roster = store.read_now(lambda work: work.people.roster())
    assert roster.at("dingtalk", "M1") is roster.person("m1")


def test_who_is_spoken_for_at_the_terminal_still_gets_his_notices(store: Store) -> None:
    person = store.read_now(lambda work: work.people.roster().people[0])
    store.run_now(lambda work: work.people.meet(person, Address("cli", person.account)))
    assert store.read_now(lambda work: work.people.reach(person)) == Address("wecom", person.account)


def test_an_account_that_went_to_another_gets_nothing_of_its_former_owner(store: Store) -> None:
    first, second, *_ = store.read_now(lambda work: work.people.roster().people)
    store.run_now(lambda work: work.people.meet(first, Address("dingtalk", first.account)))
    changed = Roster(
        make.roster().branches, (first, replace(second, elsewhere=(("dingtalk", first.account),)))
    )
    store.run_now(lambda work: work.people.save(changed))
    assert store.read_now(lambda work: work.people.reach(first)) == Address("wecom", first.account)


def test_in_a_unit_on_dingtalk_one_other_account_locks_nobody_out() -> None:
    first, second, *_ = make.roster().people
    first = replace(first, elsewhere=(("dingtalk", "d-17"),))
    roster = Roster(people=(first, second), home="dingtalk")
    assert roster.accounts("dingtalk") == {"d-17": first, second.account: second}
    assert roster.at("dingtalk", first.account) is None
