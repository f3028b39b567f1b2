"""周一9点开支委会，李强请假: a leave behind a plan is of that meeting, and both are shown on one card [decision 92]."""

from collections.abc import Callable
from datetime import date

from bot.language.intents import SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.marking.marks import DAY, EVENT, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 80
_OTHER_WORDS = f"[^，。；假不没已过了{DAY[1:-1]}{PERIOD[1:-1]}{EVENT[1:-1]}{NAME[1:-1]}]"
_A_LEAVE_BEHIND = phrase(
    f"(?P<plan>.*?(?P<event>{EVENT}).*?)[，。； ](?P<who>(?:{NAME}[、和]?)+|我)(?:同志)?"
    f"(?P<asks>{_OTHER_WORDS}{{0,6}}请个?假(?:，{_OTHER_WORDS}{{1,10}}假?)?)。?"
)
_ANNOUNCED = (Intent.PLAN_MEETING, Intent.MOVE_MEETING)


def may_have_one_away(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and "假" in text[8:]


def with_who_is_away(said: Said, read: Callable[[str], Understanding]) -> Understanding | None:
    """Of who holds an office. From anybody else the plan is why he asks."""
    found = _A_LEAVE_BEHIND.fullmatch(said.text) if said.speaker.offices else None
    if found is None or said.puts_a_question:
        return None
    of_it, event, who, asks = (said.marks.plain(found[one]) for one in ("plan", "event", "who", "asks"))
    plan = read(of_it)
    meeting, *others = plan.readings
    on = meeting.slots.get("to") or meeting.slots.get("date", "")
    if others or plan.asked is not None or meeting.intent not in _ANNOUNCED or on < str(said.today):
        return None
    day = date.fromisoformat(on)
    away = read(f"{who}{day.month}月{day.day}日{event}{asks}")
    if not all(_is_whole(one, on, is_his_own=who == "我") for one in away.readings):
        return None
    leaves = tuple(Reading(one.intent, {**one.slots, SHOWN_FIRST: True}) for one in away.readings)
    return Understanding((meeting, *leaves))


def _is_whole(one: Reading, on: str, *, is_his_own: bool) -> bool:
    """Whether it is meant the card asks."""
    return one.intent is Intent.LEAVE and one.slots.get("date") == on and is_his_own != ("name" in one.slots)
