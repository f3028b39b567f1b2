"""Messages with labels in their midst, by eight hands. They teach small tables only, and so lie beside the corpora.

files-*   the key of a document, and the wish for it
names-*   behind who is concerned, how he is to stand: 王芳查出来高翔[缺]没到
days-*    behind a day, that a leave is now to begin or end with it: 买的23号[起]的票
plans-*   behind a day, hour or room, that a meeting is now to have it: 302坐不下，换大会议室[新]
wordy-*   by eleven other hands: who speaks, a message with a story or a slip, and the plain sentences that it means
"""

import re
from collections.abc import Iterator
from datetime import datetime
from itertools import accumulate
from pathlib import Path

from bot.ground.clock import ZONE
from bot.language.intents import Intent, Reading
from bot.language.marking.said import Said
from bot.language.understand import Reader
from learning import conversations, house, ways
from learning.examples import Line, roster

HERE = Path(__file__).parent
_LABEL = re.compile(r"\[(.)\]")
WORDY_AT = datetime(2026, 11, 18, 17, tzinfo=ZONE)
NOTHING = "-"


def files(kind: str) -> list[Path]:
    return sorted(HERE.glob(f"{kind}-*.tsv"))


def marked(text: str) -> Said:
    """As the secretary of the sample's third branch says it."""
    return conversations.reader().marked(text, house.roster(house.SAMPLE).named("张华")[0], ways.WEDNESDAY)


def labelled(line: str) -> tuple[Said, dict[int, str]]:
    """The message, and each label under the place of the mark that it stands behind."""
    said = marked(_LABEL.sub("", line))
    ends = list(accumulate(len(said.marks.plain(one)) for one in said.text))
    labels = {}
    for found in _LABEL.finditer(line):
        end = len(marked(_LABEL.sub("", line[: found.start()])).words)
        labels[next((at for at, one in enumerate(ends) if one >= end), len(ends) - 1)] = found[1]
    return said, labels


def wordy(file: Path, by: Reader) -> Iterator[Line]:
    """Labelled as their plain sentences are read; left out where those are asked about or not understood."""
    for number, (name, text, plain) in enumerate(house.rows(file), 1):
        speaker = roster().named(name)[0]
        each = [by.read(one.strip(), speaker, WORDY_AT) for one in plain.split("‖") if one != NOTHING]
        meant = tuple(reading for one in each for reading in one.readings)
        if all(one.asked is None for one in each) and all(one.intent is not Intent.OTHER for one in meant):
            meant = meant or (Reading(Intent.OTHER),)
            yield Line(f"{file.stem}-{number}", speaker, WORDY_AT, text, meant, None, "", unclear=False)
