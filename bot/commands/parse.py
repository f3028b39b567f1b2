"""`fivestar parse`: what the bot reads in a sentence [program 5]."""

import gc
import json
import sys
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path
from typing import Annotated

import typer

from bot.commands.common import (
    DEFAULT_CONFIG,
    ConfigOption,
    JsonOption,
    fail,
    open_store,
    print_json,
    read_settings,
)
from bot.commands.house import standard_of
from bot.documents.roster import read_roster
from bot.domain.people import Person, Roster
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.ground.exchange import Json
from bot.language.context.following import OF_WHAT, leans, names_only
from bot.language.intents import Asked, Choice, Intent, Reading, Waiting
from bot.language.phrase import compile_all
from bot.language.text.normalise import clean
from bot.language.understand import Reader
from bot.language.weighed.weighing import load_all
from bot.standards import shipped_standard

OUR_OWN = frozenset({"alone"})
"""What the reader tells handlers beside the slots of the printed form."""


def parse(
    text: Annotated[str, typer.Argument(help="要读的话；以 - 开头时前面加 --")] = "",
    roster: Annotated[
        Path | None, typer.Option("--roster", help="名册工作簿；不给则用数据库里的名册")
    ] = None,
    name: Annotated[str, typer.Option("--as", help="谁说的：姓名或账号")] = "",
    at: Annotated[str, typer.Option("--at", help="什么时候说的，如 2026-11-23T16:40")] = "",
    batch: Annotated[
        str, typer.Option("--batch", help="- 表示从标准输入逐行读 {as, at, text}，可带 waiting")
    ] = "",
    config: ConfigOption = DEFAULT_CONFIG,
    as_json: JsonOption = False,
) -> None:
    """读一句话，打印读出的意思；不登记任何内容"""
    people = _roster(roster, config)
    reader = _reader(people, roster, config)
    if batch:
        compile_all()
        load_all()
        gc.freeze()
        for line in sys.stdin:
            if line.strip():
                print(json.dumps(_one_of_many(reader, people, line), ensure_ascii=False), flush=True)
        return
    try:
        document = read_one(reader, people, name, at, text)
    except ValueError as error:
        fail(str(error))
    if as_json:
        print_json(document)
    else:
        for one in document["readings"]:
            print(one["intent"], json.dumps(one["slots"], ensure_ascii=False))
        if document["question"]:
            print(f"反问：{document['question']}")


def read_one(reader: Reader, people: Roster, name: str, at: str, text: str) -> Json:
    """The JSON document of one utterance.

    Raises:
        ValueError: unknown speaker or moment, in Chinese.
    """
    speaker, moment = _speaker(people, name), _moment(at)
    if leans(clean(text)) and names_only(reader.marked(text.removeprefix("那"), speaker, moment)):
        return _document((), Asked(OF_WHAT))  # as in a chat where nothing was asked before
    understood = reader.read(text, speaker, moment)
    return _document(understood.readings, understood.asked)


def _settled(reader: Reader, speaker: Person, at: datetime, text: str, given: Json) -> Json:
    """The same for what is said while something waits: {"readings", "question", "choices"}."""
    readings = tuple(Reading(Intent(one["intent"]), one["slots"]) for one in given["readings"])
    choices = tuple(map(_choice, given.get("choices") or ()))
    waiting = Waiting(readings, str(given.get("question") or ""), choices)
    settled = reader.settle(text, speaker, at, waiting)
    return {**_document(settled.readings, settled.asked), "settles": settled.how.value}


def _choice(given: str | Json) -> Choice:
    """A label, or what the answer before printed."""
    if isinstance(given, str):
        return Choice(given)
    readings = tuple(Reading(Intent(one["intent"]), one["slots"]) for one in given["readings"])
    return Choice(str(given["label"]), readings=readings)


def _moment(at: str) -> datetime:
    try:
        moment = datetime.fromisoformat(at)
    except ValueError:
        raise ValueError(f"--at 读到“{at}”，应如 2026-11-23T16:40") from None
    return moment.replace(tzinfo=ZONE) if moment.tzinfo is None else moment.astimezone(ZONE)


def _one_of_many(reader: Reader, people: Roster, line: str) -> Json:
    try:
        given = json.loads(line)
        who, at, text = (str(given[name]) for name in ("as", "at", "text"))
        if given.get("waiting"):
            return _settled(reader, _speaker(people, who), _moment(at), text, given["waiting"])
        return read_one(reader, people, who, at, text)
    except Exception as error:  # noqa: BLE001 - whatever fails, the next line is read
        return {"error": f"{type(error).__name__}: {error}"}


def _document(readings: Sequence[Reading], asked: Asked | None) -> Json:
    """`choices` are there only where whole readings are offered."""
    offers = [choice for choice in asked.choices if choice.readings] if asked is not None else []
    choices = [{"label": choice.label, "readings": _printed(choice.readings)} for choice in offers]
    return {
        "readings": _printed(readings),
        "question": asked.text if asked is not None else None,
        **({"choices": choices} if choices else {}),
    }


def _printed(readings: Sequence[Reading]) -> list[Json]:
    return [
        {"intent": one.intent.value, "slots": {k: v for k, v in one.slots.items() if k not in OUR_OWN}}
        for one in readings
    ]


def _speaker(people: Roster, name: str) -> Person:
    found = people.person(name) or next(iter(people.named(name)), None)
    if found is None:
        raise ValueError(f"名册里没有“{name}”")
    return found


def _reader(people: Roster, file: Path | None, config: Path) -> Reader:
    """With a roster file nothing else is needed; else the calendar and the standard of the configuration."""
    if file is not None:
        return Reader(people, load_calendar(), shipped_standard())
    settings = read_settings(config)
    calendar = load_calendar(settings.calendar.holidays, settings.calendar.workdays)
    return Reader(people, calendar, standard_of(settings))


def _roster(file: Path | None, config: Path) -> Roster:
    if file is None:
        store = open_store(config)
        try:
            return store.read_now(lambda work: work.people.roster())
        finally:
            store.close()
    read = read_roster(file)
    if read.faults:
        fail("\n".join([f"{file} 有{len(read.faults)}处问题：", *(f"  {fault}" for fault in read.faults)]))
    return read.roster
