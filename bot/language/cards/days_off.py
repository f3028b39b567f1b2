"""The days that a message brings to a leave that waits."""

import re
from datetime import date, timedelta

from bot.domain.activity import Event
from bot.language.intents import Slots, Values
from bot.language.marking.days import Tense, nearest_weekday
from bot.language.marking.marks import DAY, LENGTH
from bot.language.marking.said import FRIDAY, Said
from bot.language.phrase import phrase
from bot.language.plain_forms.absence import end_told, put_together
from bot.language.slots.leave_days import OPEN_END, when
from bot.language.slots.restating import (
    new_end,
    shifted,
)

_ALL_OF_IT_MOVES = phrase(
    f"^(?:出差|培训|手术|整体|时间|都|要)*(?:推迟|推后|往后推|顺延|提前){LENGTH}[了吧。]*$"
)
_ALSO = phrase(f"{DAY}也")


def days_off(said: Said, slots: Slots) -> Values:
    event = said.event()
    if "from" in slots and "to" not in slots and event and event.on_friday and not said.names_a_day():
        return {"date": str(nearest_weekday(date.fromisoformat(slots["from"]), FRIDAY, Tense.FUTURE))}
    if "from" in slots and "to" not in slots and (last := end_told(said, date.fromisoformat(slots["from"]))):
        return {"from": slots["from"], "to": str(last)}
    if said.has(_ALL_OF_IT_MOVES) and (
        moved := {name: shifted(said, slots[name]) for name in slots.keys() & {"date", "from", "to"}}
    ):
        return moved if all(moved.values()) else {}
    if stretch := new_end(said, slots):
        return stretch
    if slots.keys().isdisjoint(("date", "from")) and OPEN_END not in (whole := put_together(said)).text:
        said = whole
    study = slots.get("event") == Event.FRIDAY_STUDY
    days = {name: day.isoformat() for name, day in when(said, study).items() if day is not None}
    began, ends = slots.get("from") or slots.get("date"), days.get("to") or days.get("date")
    longer = len(re.findall(DAY, said.text)) == 1 and ("to" in days or _ALSO.search(said.text))
    if longer and said.length() is None and began and ends and began < ends:  # 一直请到周五, 周五也要请
        in_a_row = date.fromisoformat(ends) - date.fromisoformat(slots.get("to", began)) <= timedelta(days=1)
        return {"from": began, "to": ends} if "to" in days or in_a_row else days
    return days
