"""周一9点开支委会，李强请假: a leave behind a plan is of that meeting, and both are shown on one card [decision 92]."""

from collections.abc import Callable
from datetime import date

from bot.domain.activity import Event
from bot.domain.permissions import RECORDING
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.marking.away import REASON
from bot.language.marking.marks import EVENT, NAME, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 80
_WHY = f"[他她]?[因要去]?{REASON}(?:生?病|住院|发烧)?[假了]?"
_OF_THE_PLAN = f"(?:地点[^，。]{{2,10}}|在?[^，。]{{1,8}}[室楼厅]|{PART}?{TIME}(?:开始)?|通知大家)"
_A_LEAVE_BEHIND = phrase(
    f"(?P<plan>.*?(?P<event>{EVENT}).*?)[，。； ](?P<who>(?:{NAME}[、和]?)+|我)(?:同志)?"
    f"(?P<asks>(?:那天|临时)?(?:{_WHY}，?)?[要想也]?请个?假(?:，(?:{_WHY}|去[^，。]{{2,4}}))?)(?P<more>(?:，{_OF_THE_PLAN})*)。?"
)
_IS_TO_BE_HELD = phrase(f"[开上搞行织办排]个?{EVENT}|{TIME}{EVENT}")


def may_have_one_away(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and "假" in text[8:]


def with_who_is_away(said: Said, read: Callable[[str], Understanding]) -> Understanding | None:
    """Of who holds an office. From anybody else, and where no hour is set for his own leave, the plan is why he asks."""
    found = _A_LEAVE_BEHIND.fullmatch(said.text) if said.speaker.offices else None
    if found is None or said.puts_a_question:
        return None
    of_it, event, who, asks = (said.marks.plain(found[one]) for one in ("plan", "event", "who", "asks"))
    plan = read(of_it + said.marks.plain(found["more"]))
    meeting, *others = plan.readings
    on = meeting.slots.get("to") or meeting.slots.get("date", "")
    is_known = plan.asked is None or (plan.asked.lacks == "date" and "to" in meeting.slots)  # by its handler
    if others or not is_known or on < str(said.today):
        return None
    is_told_in_full = _IS_TO_BE_HELD.search(found["plan"]) and (who != "我" or "time" in meeting.slots)
    is_announced = is_told_in_full and _may_plan(said, meeting, on)
    if not (is_announced or meeting.intent is Intent.MOVE_MEETING):
        return None
    day = date.fromisoformat(on)
    away = read(f"{who}{day.month}月{day.day}日{event}{asks}")
    if not all(_is_whole(one, on, is_his_own=who == "我") for one in away.readings):
        return None
    leaves = tuple(Reading(one.intent, {**one.slots, SHOWN_FIRST: True}) for one in away.readings)
    return Understanding((meeting, *leaves))


def _may_plan(said: Said, meeting: Reading, on: str) -> bool:
    """The study of a Friday needs no plan, and today's meeting may have been."""
    event = meeting.slots.get("event")
    is_his = said.speaker.offices & RECORDING or event == Event.GROUP_MEETING
    is_ahead = on > str(said.today) or meeting.slots.get("time", "") > f"{said.at:%H:%M}"
    is_new = event != Event.FRIDAY_STUDY and is_ahead
    return meeting.intent is Intent.PLAN_MEETING and is_new and bool(is_his)


def _is_whole(one: Reading, on: str, *, is_his_own: bool) -> bool:
    """Whether it is meant the card asks."""
    return one.intent is Intent.LEAVE and one.slots.get("date") == on and is_his_own != ("name" in one.slots)
