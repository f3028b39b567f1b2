"""What 我们几分 and `fivestar standing` say, and to whom."""

import json
from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
import typer
from typer.testing import CliRunner

from bot.affairs.house import House
from bot.chat import Address
from bot.commands.standing import standing as standing_command
from bot.conversation.router import Message, Router
from bot.domain.activity import Event
from bot.domain.ledger import Application, Dues
from bot.domain.people import Branch, Office, Person, Role, Roster
from bot.domain.publication import Result
from bot.domain.refusal import NotAllowed, NotFoundedYet
from bot.ground.clock import ZONE
from bot.language.intents import Intent
from bot.language.understand import Reader
from bot.refusals import sentence
from bot.store import Store, Work
from handlers.standing import our_standing
from tests import make
from tests.rules.branch_years import CALENDAR, STANDARD
from tests.rules.kept_records import ELSEWHERE, NOVEMBER, add, moved_in


def ask(store: Store, person: Person, *, chat: str = "", **slots: Any) -> str:
    def answer(work: Work) -> str:
        roster = work.people.roster()
        message = Message(
            id="m1",
            address=Address("wecom", person.account, chat),
            at=datetime(2026, 11, 27, 12, tzinfo=ZONE),
            text="我们几分",
            sender=person,
            branch=roster.branches[0],
            roster=roster,
            house=House(STANDARD, CALENDAR, "示例机关党委"),
            routes=Router(),
            reader=Reader(roster, CALENDAR, STANDARD),
            intent=Intent.QUERY_STANDING,
            slots=slots,
        )
        reply = our_standing(message, work)
        return getattr(reply, "text", "")

    return store.read_now(answer)


def somebody(*offices: Office, at: str = make.BRANCH, roles: Iterable[Role] = ()) -> Person:
    return make.person("甲", "jia", at=at, offices=offices, roles=roles)


@pytest.fixture
def october_missed(store: Store) -> Store:
    """Committee meetings but for October, everything else of the basic systems; one Friday session."""
    quarterly = [date(2026, month, 12) for month in (2, 5, 8, 11)]
    months = [date(2026, month, 10) for month in range(1, 12)]
    add(
        store,
        *(make.activity(Event.BRANCH_ASSEMBLY, day) for day in quarterly),
        *(replace(make.activity(Event.PARTY_LECTURE, day), lecturers=("党员0",)) for day in quarterly),
        *(
            replace(make.activity(Event.COMMITTEE_MEETING, day), party_work=True)
            for day in months
            if day.month != 10
        ),
        *(make.activity(Event.GROUP_MEETING, day, group=group) for day in months for group in (1, 2)),
        *(make.activity(Event.THEME_DAY, day) for day in months),
        *(make.activity(Event.FRIDAY_STUDY, day) for day in CALENDAR.study_fridays(2026) if day < NOVEMBER),
    )
    dues = [Dues(make.BRANCH, date(2026, month, 1), complete=True) for month in range(1, 11)]
    applied = Application(make.BRANCH, 2026, 5, submitted_on=date(2026, 10, 20))
    store.run_now(lambda work: work.ledger.save([*dues, applied]))
    return store


# ---------------------------------------------------------------------- 我们几分


def test_the_secretary_reads_the_points_first(october_missed: Store) -> None:
    assert ask(october_missed, somebody(Office.SECRETARY)).splitlines() == [
        "第三党支部今年已扣0.5分，最高可得99.5分。",
        "一票否决：10月未召开支委会，最高评三星。",
        "接下来：11月27日前组织并登记周五学习；11月30日前收齐并登记11月党费。",
        "每一项的得分请说“扣分明细”。过程数据，以机关党委公布为准。",
    ]


def test_a_member_reads_totals_only(october_missed: Store) -> None:
    assert ask(october_missed, somebody()).splitlines() == [
        "第三党支部今年已扣0.5分，最高可得99.5分。",
        "一票否决：未达到“基本制度满分”，最高评三星。",
        "过程数据，以机关党委公布为准。",
    ]


def test_a_group_conversation_reads_totals_only_whoever_asks(october_missed: Store) -> None:
    private = ask(october_missed, somebody())
    assert ask(october_missed, somebody(Office.SECRETARY), chat="g1") == private
    assert ask(october_missed, somebody(Office.SECRETARY), chat="g1", indicator="B02") == private


def test_one_indicator_is_answered_with_its_reasons_and_what_to_do(october_missed: Store) -> None:
    assert ask(october_missed, somebody(Office.SECRETARY), indicator="B02").splitlines() == [
        "第三党支部 2026年度（截至11月27日）",
        "B02 支部委员会会议（4分）：已得3分，已扣0.5分，未到期0.5分。",
        "  10月未召开支委会，扣0.5分",
        "过程数据，以机关党委公布为准。",
    ]


def test_an_aspect_is_answered_with_what_was_taken_off(october_missed: Store) -> None:
    assert ask(october_missed, somebody(Office.SECRETARY), aspect="B").splitlines() == [
        "第三党支部 2026年度（截至11月27日）",
        "制度执行：已扣0.5分，待评和未到期11.5分。",
        "B02 支部委员会会议（4分）：已得3分，已扣0.5分，未到期0.5分。",
        "  10月未召开支委会，扣0.5分",
        "过程数据，以机关党委公布为准。",
    ]


def test_what_an_inspector_has_not_scored_is_said_to_wait(store: Store) -> None:
    assert (
        ask(store, somebody(Office.SECRETARY), indicator="C05").splitlines()[1]
        == "C05 党员发展与日常管理：2分，待评。"
    )


def test_no_answer_of_an_aspect_outgrows_a_message(store: Store) -> None:
    """Nothing was held all year: every indicator lost points for many reasons."""
    for aspect in "ABCDE":
        assert len(ask(store, somebody(Office.SECRETARY), aspect=aspect).encode()) <= 2048
    assert len(ask(store, somebody(Office.SECRETARY)).splitlines()) <= 8


@pytest.mark.parametrize("slots", [{"indicator": "B02"}, {"aspect": "B"}])
def test_a_member_is_refused_the_detail(store: Store, slots: dict[str, str]) -> None:
    with pytest.raises(NotAllowed):
        ask(store, somebody(), **slots)


@pytest.mark.parametrize("branch", [ELSEWHERE, "all"])
def test_another_branchs_points_are_none_of_a_secretarys_business(store: Store, branch: str) -> None:
    moved_in(store)
    with pytest.raises(NotAllowed):
        ask(store, somebody(Office.SECRETARY), branch=branch)


def test_the_organ_reads_any_branch_and_all_side_by_side(store: Store) -> None:
    moved_in(store)
    deputy = somebody(roles=[Role.FULL_TIME_DEPUTY])
    assert ask(store, deputy, branch=ELSEWHERE).startswith("第六党支部今年")
    assert ask(store, deputy, branch="all").startswith("2026年度各支部得分（截至11月27日")


def test_a_published_result_is_for_everybody_its_detail_is_not(october_missed: Store) -> None:
    moved_in(october_missed)
    result = Result(make.BRANCH, 5, Decimal("96.75"), None, Decimal("97.97"), 3, "n/a", "demote", None, ())

    def publish(work: Work) -> None:
        day = work.today - timedelta(days=1)
        work.ratings.notice(
            2026, (result,), as_of=day, standard=STANDARD.name, facts_hash="f" * 64, minutes="1号", until=day
        )
        work.ratings.publish(2026, "2号")

    october_missed.run_now(publish)
    stranger = replace(somebody(), branch=ELSEWHERE)
    published = "第三党支部 2026年度评定结果：三星（降星）。\n年度考评96.75分，综合97.97分。"
    assert ask(october_missed, stranger, branch=make.BRANCH) == published
    with pytest.raises(NotAllowed):
        ask(october_missed, stranger, branch=make.BRANCH, indicator="B02")
    assert "10月未召开支委会" in ask(october_missed, somebody(Office.SECRETARY), indicator="B02")


# ---------------------------------------------------------------------- fivestar standing


def run(store: Store, url: str, folder: Path, *arguments: str) -> tuple[int, str]:
    """The command on the same data base."""
    config = folder / "config.toml"
    config.write_text(f'[organ]\nname = "示例机关党委"\n[database]\nurl = "{url}"\n', encoding="utf-8")
    app = typer.Typer()
    app.command("standing")(standing_command)
    app.command("other")(lambda: None)
    done = CliRunner().invoke(app, ["standing", "--config", str(config), *arguments])
    return done.exit_code, done.stdout


def test_the_command_prints_what_the_interface_promises(
    october_missed: Store, url: str, tmp_path: Path
) -> None:
    code, out = run(october_missed, url, tmp_path, "--branch", "三支部", "--at", "2026-11-27", "--json")
    document = json.loads(out)
    b02 = next(found for found in document.pop("indicators") if found["id"] == "B02")
    steps = document.pop("next_steps")
    assert (code, document) == (0, {
        "branch": "第三党支部", "year": 2026, "as_of": "2026-11-27", "standard": "2026-default@1.0.0", "provisional": True,
        "annual": {"earned": "43.41", "lost": "0.50", "pending": "56.09", "attainable": "99.50"},
        "daily": {"score": "100.00", "quarters": ["100.00", "100.00", "100.00", None]},
        "final": {"now": None, "attainable": "99.70"},
        "star": {"attainable": 3, "without_veto": 5, "applied": 5},
        "veto": [{"id": "V1", "failed": ["B02"], "cap_star": 3}],
    })  # fmt: skip
    assert b02 == {
        "id": "B02", "points": "4.00", "earned": "3.00", "lost": "0.50", "pending": "0.50", "state": "open",
        "reasons": [{"text": "10月未召开支委会", "points": "-0.50", "facts": []}],
    }  # fmt: skip
    assert steps[0] == {"do": "组织并登记周五学习", "gain": "0.07", "by": "2026-11-27", "indicator": "C01"}


def test_all_branches_come_in_roster_order(store: Store, url: str, tmp_path: Path) -> None:
    moved_in(store)
    for arguments in (["--all"], []):
        code, out = run(store, url, tmp_path, *arguments, "--at", "2026-11-27", "--json")
        assert (code, [found["branch"] for found in json.loads(out)]) == (0, [make.BRANCH, ELSEWHERE])


def test_a_branch_has_no_standing_before_it_was_founded(store: Store, url: str, tmp_path: Path) -> None:
    known = make.roster(10)
    later = Roster((*known.branches, Branch(ELSEWHERE, founded_on=date(2026, 12, 7))), known.people)
    store.run_now(lambda work: work.people.save(later))

    def listed(day: str) -> list[str]:
        code, out = run(store, url, tmp_path, "--all", "--at", day, "--json")
        assert code == 0
        return [found["branch"] for found in json.loads(out)]

    assert (listed("2026-12-06"), listed("2026-12-07")) == ([make.BRANCH], [make.BRANCH, ELSEWHERE])
    assert run(store, url, tmp_path, "--branch", ELSEWHERE, "--at", "2026-12-06") == (2, "")
    assert run(store, url, tmp_path, "--branch", ELSEWHERE, "--at", "2026-12-07")[0] == 0
    with pytest.raises(NotFoundedYet) as refused:
        ask(store, somebody(roles=[Role.FULL_TIME_DEPUTY]), branch=ELSEWHERE)
    assert sentence(refused.value) == "第六党支部于2026年12月7日成立，在那以前没有得分。"


@pytest.mark.parametrize("arguments", [
    ["--branch", "第九党支部"], ["--branch", "第三党支部", "--all"], ["--all", "--at", "2026-13-01"], ["--all", "--year", "0"],
])  # fmt: skip
def test_wrong_arguments_are_exit_code_two(
    store: Store, url: str, tmp_path: Path, arguments: list[str]
) -> None:
    assert run(store, url, tmp_path, *arguments) == (2, "")
