"""Problems from their finding to their closing by deeds alone: nobody says a word in any chat."""

from collections.abc import Callable
from datetime import date, timedelta
from typing import Any

import pytest

from bot.affairs import evidence, extensions, findings, objections, problems, rectification, verification
from bot.affairs.house import House
from bot.chat import Address, Attachment
from bot.domain.case import Case, Stage
from bot.domain.people import Office, Person, Role, Roster
from bot.domain.rectification import Item, Severity
from bot.domain.refusal import NotAllowed, NotFound
from bot.domain.refused_work import NoSuchItem, ReasonMissing, WrongStage
from bot.ground.almanac import load_calendar
from bot.standards import shipped_standard
from bot.store import Store, Work
from tests import make

HOME, ELSEWHERE = "第五党支部", "第六党支部"
HOUSE = House(shipped_standard(), load_calendar())
TERM = date(2026, 12, 4)
LECTURE = Item("", HOME, make.FRIDAY, "党课没有讲稿", Severity.MINOR, TERM)
SIGNS = Item("", HOME, make.FRIDAY, "活动室没有标识", Severity.MINOR, TERM)

SECRETARY = make.person("张国华", "secretary", at=HOME, offices=[Office.SECRETARY])
CADRE = make.person("韦丽娜", "cadre", at=HOME, offices=[Office.PART_TIME_CADRE])
MEMBER = make.person("陈国安", "member", at=HOME)
INSPECTOR = make.person("赵立军", "inspector", at=ELSEWHERE, group=None, roles=[Role.INSPECTOR])
DEPUTY = make.person("许立新", "deputy", at=ELSEWHERE, group=None, roles=[Role.FULL_TIME_DEPUTY])
PEOPLE = (SECRETARY, CADRE, MEMBER, INSPECTOR, DEPUTY)


class Desk:
    """Where deeds are done without a chat, each in a transaction of its own."""

    def __init__(self, store: Store) -> None:
        self.store = store
        roster = Roster((make.branch(HOME), make.branch(ELSEWHERE)), PEOPLE)
        store.run_now(lambda work: work.people.save(roster))

    def do(self, deed: Callable[..., Case], *facts: Any, message: str = "") -> Case:
        def job(work: Work) -> Case:
            work.acting(actor=facts[0].account, source="web", message_id=message)
            return deed(work, HOUSE, *facts, work.at)

        return self.store.run_now(job)

    def heard(self, person: Person) -> list[str]:
        """How everything begins that was promised to somebody."""
        to = Address("wecom", person.account)
        promised = self.store.read_now(lambda work: work.promises.of(to))
        return [promise.reply.text.splitlines()[0] for promise in promised]


@pytest.fixture
def desk(store: Store) -> Desk:
    return Desk(store)


def test_a_problem_is_put_right(desk: Desk) -> None:
    case = desk.do(findings.issue, INSPECTOR, LECTURE)
    case = desk.do(rectification.acknowledge, SECRETARY, case, "")
    case = desk.do(rectification.plan, SECRETARY, case, "补齐讲稿")
    case = desk.do(rectification.hand_in, CADRE, case, "讲稿在柜子里")
    assert case.stage is Stage.IN_PROGRESS  # he tells of it, the secretary hands it in
    case = desk.do(rectification.hand_in, SECRETARY, case, "讲稿已归档")
    case = desk.do(verification.send_back, INSPECTOR, case, "缺第二页")
    case = desk.do(rectification.hand_in, SECRETARY, case, "第二页已补")
    case = desk.do(verification.accept, INSPECTOR, case, "")

    assert (case.stage, case.item.returns, case.item.closed_on) == (Stage.CLOSED, 1, make.FRIDAY)
    assert desk.heard(INSPECTOR) == ["【整改验收】以下问题已提交整改："] * 2
    assert desk.heard(SECRETARY) == [
        "【问题清单】11月27日检查：第五党支部1项。",
        "【整改进展】韦丽娜同志反映1号“党课没有讲稿”已整改：讲稿在柜子里。核对后请回复“1号整改完成了”提交验收。",
        "【退回通知】1号“党课没有讲稿”：缺第二页。请补充后重新提交，期限不变，仍为12月4日（周五）。",
        "【销号通知】1号“党课没有讲稿”已验收销号（验收人：赵立军同志，11月27日）。",
    ]


def test_more_time_is_asked_for_and_granted(desk: Desk) -> None:
    case = desk.do(findings.issue, INSPECTOR, LECTURE)
    case = desk.do(extensions.ask, SECRETARY, case, TERM + timedelta(days=3), "讲稿人出差")
    case = desk.do(extensions.grant, DEPUTY, case, "")

    assert problems.due(HOUSE, case) == date(2026, 12, 7)
    assert desk.heard(DEPUTY) == ["【延期申请】"]
    assert desk.heard(SECRETARY)[1:] == ["1号“党课没有讲稿”已同意延期，新的期限是12月7日（周一）。"]


def test_only_what_is_disputed_is_withdrawn_on_an_objection(desk: Desk) -> None:
    case = desk.do(findings.issue, INSPECTOR, LECTURE)
    with pytest.raises(NoSuchItem):
        desk.do(objections.uphold, DEPUTY, case, "")
    with pytest.raises(ReasonMissing):
        desk.do(objections.object_to, SECRETARY, case, "")

    case = desk.do(objections.object_to, SECRETARY, case, "当天有讲稿")
    assert desk.do(objections.uphold, DEPUTY, case, "").stage is Stage.CANCELLED
    assert desk.heard(INSPECTOR) == ["1号“党课没有讲稿”的异议成立，问题已作废，不用整改。"]


def test_a_deed_asks_for_permission_itself(desk: Desk) -> None:
    case = desk.do(findings.issue, INSPECTOR, LECTURE)
    for deed, facts in (
        (findings.regrade, (SECRETARY, case, Severity.GRAVE)),
        (findings.withdraw, (SECRETARY, case, "不属实")),
        (rectification.acknowledge, (CADRE, case, "")),
        (rectification.hand_in, (MEMBER, case, "")),
        (verification.accept, (SECRETARY, case, "")),
        (extensions.grant, (SECRETARY, case, "")),
        (problems.take_back, (SECRETARY, case)),
    ):
        with pytest.raises(NotAllowed):
            desk.do(deed, *facts)


def test_what_is_done_together_is_told_together(desk: Desk) -> None:
    cases = [desk.do(findings.issue, INSPECTOR, item, message="m1") for item in (LECTURE, SIGNS)]
    for case in cases:
        desk.do(rectification.hand_in, SECRETARY, case, "", message="m2")

    assert desk.heard(SECRETARY) == ["【问题清单】11月27日检查：第五党支部2项。"]
    assert len(desk.heard(INSPECTOR)) == 1


def test_a_step_is_taken_back_by_who_took_it(desk: Desk) -> None:
    case = desk.do(findings.issue, INSPECTOR, LECTURE)
    case = desk.do(rectification.hand_in, SECRETARY, case, "")
    with pytest.raises(WrongStage):
        desk.do(problems.take_back, INSPECTOR, case)

    assert desk.do(problems.take_back, SECRETARY, case).stage is Stage.IN_PROGRESS
    assert desk.heard(INSPECTOR)[1:] == ["【更正】1号“党课没有讲稿”的提交整改已撤销。"]


def test_evidence_sent_before_it_is_handed_in_belongs_to_it(desk: Desk) -> None:
    case = desk.do(findings.issue, INSPECTOR, LECTURE)
    sent = Attachment("image", "media-1", "讲稿.jpg")
    desk.store.run_now(lambda work: evidence.receive(work, SECRETARY, "wecom", sent, None, work.at))
    desk.do(rectification.hand_in, SECRETARY, case, "")

    (piece,) = desk.store.read_now(lambda work: work.evidence.of_item(case.item.id))
    assert piece.name == "讲稿.jpg"


def test_a_branch_that_does_not_exist_is_not_found(desk: Desk) -> None:
    with pytest.raises(NotFound):
        desk.store.read_now(lambda work: problems.of_branch(work, INSPECTOR, "十一支部"))
