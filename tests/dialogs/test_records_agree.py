"""In whatever order leave is asked for, meetings are moved, logged and corrected: marks, leave and numbers agree [decision 72]."""

from collections.abc import Iterator
from datetime import date, datetime, timedelta
from pathlib import Path
from random import Random  # noqa: TID251 - seeded

import pytest

from bot.domain.activity import THERE, Presence
from bot.ground.clock import ZONE
from bot.store.schema import upgrade
from bot.store.work import Work
from tests.dialogs.test_nothing_breaks import SORRY
from tests.dialogs.test_transcripts import Stage

BRANCH, SECRETARY = "第三党支部", "张华"
FIRST, LAST = date(2026, 12, 1), date(2027, 1, 31)
STEPS = 40


def something(chance: Random, now: datetime) -> tuple[str, str]:
    """Who says what."""

    def day(first: int, last: int) -> str:
        on = now + timedelta(days=chance.randint(first, last))
        return f"{on.month}月{on.day}日"

    event, member = chance.choice(["党课", "党课", "周五学习"]), chance.choice(["张明", "孙涛"])
    of_a_member = [
        f"{day(0, 3)}请假，开庭", f"{day(0, 3)}的{event}请假，开庭", f"{day(0, 1)}到{day(2, 4)}请假，出差", "撤回请假", "撤销",
        "签到", f"{event}签到", f"{day(0, 3)}我能来了", f"请假改到{day(0, 3)}",
    ]  # fmt: skip
    of_the_secretary = [
        "都批了", "都批了", f"不同意{member}请假", f"{day(0, 3)}下午三点上党课", f"{day(0, 3)}下午三点上党课",
        f"{event}改到{day(0, 3)}", f"{event}取消", f"今天{event}全到", f"今天{event}{member}请假，其他都到了",
        f"{event}{member}其实到了", f"{event}{member}改成请假",
    ]  # fmt: skip
    return chance.choice(
        [*((member, one) for one in of_a_member), *((SECRETARY, one) for one in of_the_secretary)]
    )


def contradictions(work: Work, today: date) -> Iterator[str]:
    granted = [one for one in work.studies.leaves_of_branch(BRANCH, FIRST, LAST) if one.state == "approved"]
    for session in work.records.find(BRANCH, FIRST, LAST):
        marks, name = work.records.attendance(session.id), f"{session.event} {session.held_on}"
        if session.due is not None and session.present is not None:
            if session.due - session.present != sum(one.presence not in THERE for one in marks):
                yield f"{name}: the numbers are not those of the names"
            continue
        excused = {
            one.account
            for one in granted
            if one.start <= session.held_on <= one.end and one.event in (None, session.event)
        }
        if {one.account for one in marks if one.presence is Presence.ON_LEAVE} - excused:
            yield f"{name}: on leave without one"
        if excused - {one.account for one in marks}:
            yield f"{name}: a leave is not beside it"
        if session.held_on > today and any(one.presence in THERE for one in marks):
            yield f"{name}: somebody has been there beforehand"


@pytest.mark.parametrize("seed", range(12))
async def test_no_order_of_deeds_makes_a_record_contradict_itself(seed: int, tmp_path: Path) -> None:
    url = f"sqlite:///{tmp_path / 'stage.db'}"
    upgrade(url)
    stage, chance, told = Stage(url), Random(seed), []
    stage.fill()
    stage.now = datetime(2026, 12, 9, 15, 2, tzinfo=ZONE)
    try:
        for _ in range(STEPS):
            stage.now += timedelta(days=chance.random() < 0.12, minutes=1)
            who, text = something(chance, stage.now)
            answer = await stage.says(who, text)
            answer += await stage.says(who, "确认") if "请回复“确认”" in answer else ""
            told.append(f"{stage.now:%d} {who}：{text} → {answer}")
            found = stage.store.read_now(lambda work: list(contradictions(work, stage.now.date())))
            assert (found, SORRY in answer) == ([], False), "\n".join(told)
    finally:
        stage.store.close()
