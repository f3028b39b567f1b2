"""What officers said of meetings that were on record, with the one that they meant and how it stands afterwards."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from bot.domain.activity import Event, due_people
from bot.ground.clock import ZONE
from bot.language.cards import roll
from bot.language.cards.on_record import Logged
from bot.language.intents import Intent, Reading, Slots
from bot.language.marking.said import Said
from learning import conversations, house

HERE = house.HERE / "records"
AT = datetime(2026, 12, 23, 16, tzinfo=ZONE)
BRANCH = "第三党支部"


@dataclass(frozen=True)
class CorrectionSaid:
    """Nothing is `meant` by what only sounds like one."""

    said: Said
    records: tuple[Logged, ...]
    meant: Logged | None
    afterwards: Slots


def of_records() -> Iterator[CorrectionSaid]:
    cards = json.loads((HERE / "logged.json").read_text(encoding="utf-8"))
    for file in sorted(HERE.glob("*.jsonl")):
        for row in map(json.loads, file.read_text(encoding="utf-8").splitlines()):
            records = {name: _logged(slots, just=name == row.get("just")) for name, slots in cards.items()}
            speaker, meant = house.roster(house.SAMPLE).named(row["who"])[0], records.get(row["record"])
            said = conversations.reader().marked(row["text"], speaker, AT)
            yield CorrectionSaid(said, tuple(records.values()), meant, _after(meant, row) if meant else {})


def _logged(slots: Slots, *, just: bool) -> Logged:
    on, people = date.fromisoformat(slots["date"]), house.roster(house.SAMPLE)
    due = due_people(people, Event(slots["event"]), BRANCH, on, slots.get("group"))
    return Logged(0, Reading(Intent.LOG_MEETING, slots), frozenset(one.name for one in due), just)


def _after(record: Logged, row: Mapping[str, Any]) -> Slots:
    slots = {**record.card.slots, **row.get("set", {})}
    for name, part in row.get("people", {}).items():
        slots = roll.put(slots, name, part)
    return slots
