"""Whatever is said, and said yes to half-finished, gets an answer and never an apology."""

from datetime import datetime
from pathlib import Path

import pytest

from bot.ground.clock import ZONE
from bot.store.schema import upgrade
from learning import gists
from learning.examples import WAITING, lines, names
from tests.dialogs.test_transcripts import Stage

EACH = 300
"""So many messages, from all over the corpora, are said by each: the test does not grow with them."""
SORRY = "处理时出了问题"


@pytest.mark.parametrize(
    ("first", "who"), [(0, "张明"), (3, "张华"), (7, "许立新")], ids=["member", "secretary", "organ"]
)
async def test_every_message_and_a_yes_to_it_are_answered(first: int, who: str, tmp_path: Path) -> None:
    url = f"sqlite:///{tmp_path / 'stage.db'}"
    upgrade(url)
    stage = Stage(url)
    stage.fill()
    stage.now = datetime(2026, 11, 27, 15, 2, tzinfo=ZONE)
    texts = [line.text for name in names() if not name.startswith(WAITING) for line in lines(name)]
    texts += gists.examples()
    try:
        broken = [
            text
            for text in texts[first :: len(texts) // EACH]
            if SORRY in await stage.says(who, text) or SORRY in await stage.says(who, "确认")
        ]
    finally:
        stage.store.close()
    assert not broken
