"""批了没; 大家收到了吗: who asks so of a card that still waits for his yes takes it for done [decision 203]."""

from collections.abc import Sequence

from bot.language.intents import Intent, Reading
from bot.language.phrase import phrase

_WHAT_CAME_OF_IT = phrase(
    "[那这]?(?:(?:书记|组长|领导|大家|他们|支部)(?:那边)?)?都?(?:已经?)?(?:批准?|收到|知道|晓得|通知到|[报交]上去|完事儿?|验收|看[到见])了"
    "(?:[吗么吧不]|没有?)[啊呀？?。]*"
)
_MEETINGS = frozenset({Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})
_PROBLEMS = frozenset(
    {Intent.ADD_FINDING, Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.VERIFY_ITEM, Intent.RETURN_ITEM}
)


def asks_what_came_of_it(words: str) -> bool:
    return _WHAT_CAME_OF_IT.fullmatch(words) is not None


def would_tell_of_it(question: Reading, card: Sequence[Reading]) -> bool:
    """The answer would be another one after the yes."""
    return any(_is_of(question, one) for one in card)


def _is_of(question: Reading, deed: Reading) -> bool:
    asked, told = question.slots, deed.slots
    if deed.intent is Intent.LEAVE:
        return question.intent is Intent.QUERY_OWN and asked.get("what") == "leave" and "name" not in told
    if deed.intent is Intent.MAKE_UP:
        return question.intent is Intent.QUERY_OWN and asked.get("what") == "make_up" and "name" not in told
    if deed.intent is Intent.LOG_DUES:
        return asked.get("duty") == "dues"
    if deed.intent in _PROBLEMS:
        which = ((_number(asked.get(one)), _number(told.get(one))) for one in ("item", "branch"))
        return question.intent is Intent.QUERY_ITEMS and all(
            one == its or "" in (one, its) for one, its in which
        )
    if deed.intent not in _MEETINGS or question.intent not in (Intent.QUERY_MISSING, Intent.QUERY_CALENDAR):
        return False
    period, day = asked.get("period"), told.get("date")
    is_of_its_day = isinstance(period, dict) and day is not None and period["from"] <= day <= period["to"]
    is_of_its_kind = asked.get("event") == told.get("event") if "event" in asked else is_of_its_day
    return is_of_its_kind and (period is None or is_of_its_day) and "duty" not in asked


def _number(slot: object) -> str:
    return str((slot.get("number") if isinstance(slot, dict) else slot) or "")
