"""Questions about a unit's own rules, whose words no sample has."""

from pathlib import Path

from bot.affairs import handbook
from bot.commands.export import OFFICE
from bot.store.schema import upgrade
from tests.dialogs.test_transcripts import Stage


async def test_what_the_rules_answer_is_not_asked_back(tmp_path: Path) -> None:
    url = f"sqlite:///{tmp_path / 'stage.db'}"
    upgrade(url)
    stage = Stage(url)
    try:
        stage.fill()
        stage.uploads("应知应会")
        book = handbook.read("", "党旗办法.txt", "第一条 党旗破损后应当交机关党委办公室统一处理。".encode())
        stage.store.run_now(lambda work: handbook.take_in(work, stage.house, OFFICE, book))
        assert "《党旗办法》第一条，原文" in await stage.says("张明", "党旗破损了怎么处理")
    finally:
        stage.store.close()
