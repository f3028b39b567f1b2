"""The first corpus: what many hands wrote for this house, with the readings it should get, and the people who say it."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Any

from bot.domain.people import OFFICE_NAMES, ROLE_NAMES, STATUS_NAMES, Branch, Person, Roster
from bot.ground.clock import ZONE

HERE = Path(__file__).parent / "corpora" / "house"
SAMPLE = HERE / "sample"
"""What was said in whole conversations, by the people of the sandbox."""
PROMISED, SURELY = ("dialogs", "buttons", "everyday"), 4
"""What the bot itself tells people to say, and what all say every day, counts so much more."""


@dataclass(frozen=True)
class Utterance:
    """What somebody said when, and the readings a person would give it. `asks`: the bot must ask back."""

    id: str
    who: str
    at: datetime
    text: str
    readings: tuple[Mapping[str, Any], ...]
    asks: bool


def utterances(name: str) -> list[Utterance]:
    lines = (HERE / f"{name}.jsonl").read_text(encoding="utf-8").splitlines()
    return [_utterance(json.loads(line)) for line in lines if line.strip()]


def collections() -> list[str]:
    return sorted(path.stem for path in HERE.glob("*.jsonl"))


@cache
def roster(folder: Path = HERE) -> Roster:
    branches: list[Branch] = []
    people: list[Person] = []
    for fields in rows(folder / "roster.tsv"):
        if len(fields) == 5:
            name, short, department, committee, groups = fields
            branches.append(
                Branch(name, short, department, has_committee=committee == "是", groups=int(groups))
            )
        else:
            people.append(_person(fields))
    return Roster(tuple(branches), tuple(people))


def _utterance(line: Mapping[str, Any]) -> Utterance:
    at = datetime.fromisoformat(line["at"]).replace(tzinfo=ZONE)
    return Utterance(
        line["id"], line["as"], at, line["text"], tuple(line["gold"]["readings"]), line["gold"]["question"]
    )


def rows(file: Path) -> Iterator[list[str]]:
    for line in file.read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            yield line.split("\t")


def _person(fields: list[str]) -> Person:
    branch, name, account, group, offices, status, roles, aliases = fields

    def codes(words: str, names: Mapping[Any, str]) -> frozenset[Any]:
        return frozenset(code for code, known in names.items() if known in words.split("、"))

    return Person(
        name=name,
        account=account,
        branch=branch,
        group=None if group == "-" else int(group),
        offices=codes(offices, OFFICE_NAMES),
        status=next(code for code, known in STATUS_NAMES.items() if known == status),
        roles=codes(roles, ROLE_NAMES),
        aliases=() if aliases == "-" else tuple(aliases.split("、")),
    )


def sayings(name: str) -> Iterator[tuple[str, str, datetime, str]]:
    """Of one collection: what is meant, who says it, when, and the words."""
    for line in (HERE / f"{name}.tsv").read_text(encoding="utf-8").splitlines():
        intent, who, at, text = line.split("\t")
        yield intent, who, datetime.fromisoformat(at).replace(tzinfo=ZONE), text.replace(" ⏎ ", "\n")


def short_sayings() -> Iterator[tuple[str, str, datetime, str]]:
    """What many people say, in the transcripts, every day, and by buttons."""
    for path in sorted(HERE.glob("*.tsv")):
        if path.name != "roster.tsv":
            yield from sayings(path.stem)
