"""What is said is written a moment later; 撤销 finds what was done last all the same [decision 72]."""

from collections.abc import AsyncIterator
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from bot.ground.clock import ZONE
from bot.store import Store
from bot.store.schema import upgrade
from tests.dialogs.test_transcripts import Stage


@pytest.fixture
async def stage(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Stage]:
    opened = Store.open
    monkeypatch.setattr(
        Store, "open", lambda url, now, platform: opened(url, lambda: now() + timedelta(seconds=1), platform)
    )
    url = f"sqlite:///{tmp_path / 'stage.db'}"
    upgrade(url)
    late = Stage(url)
    late.fill()
    late.now = datetime(2026, 12, 16, 17, 0, tzinfo=ZONE)
    yield late
    late.store.close()


@pytest.mark.parametrize(
    ("said", "offered"),
    [
        (("今天党课全到", "确认", "今天党课孙涛改成请假", "确认"), "由请假改为到会"),
        (("今天跟张明谈了话", "下周二开党员大会", "确认"), "取消支部党员大会"),
        (("今天跟张明谈了话",), "已撤销"),
    ],
)
async def test_it_is_of_the_last_deed(stage: Stage, said: tuple[str, ...], offered: str) -> None:
    for text in said:
        await stage.says("张华", text)
        stage.now += timedelta(seconds=20)
    assert offered in await stage.says("张华", "撤销")
