"""12.9 支委会全到; 9号已和张明谈话: what might have been points or a problem is a day, in a matter that has neither [decision 181].

Left as a number, it would make the matter one of today.
"""

import re
from datetime import timedelta

from bot.language.intents import Intent
from bot.language.marking.days import Day, Tense
from bot.language.marking.items import LAST_OF_A_MONTH
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD, TIME, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_LASTS = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LOG_ACTIVITY, Intent.MAKE_UP, Intent.LEAVE})
"""Here 1.5 may be hours or days."""
_OF_A_DAY = _LASTS | {
    Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.CANCEL_MEETING, Intent.CHECK_IN,
    Intent.QUERY_OWN, Intent.QUERY_MISSING, Intent.QUERY_CALENDAR,
}  # fmt: skip
_AHEAD = frozenset(
    {Intent.PLAN_MEETING, Intent.CANCEL_MEETING, Intent.LEAVE, Intent.QUERY_CALENDAR, Intent.ADD_FINDING}
)
_DIGITS = f"(?P<day>{NUMBER}(?:[-·]{NUMBER})?)"
_GOES_ON = f"[ ，：]?(?:{EVENT}|{NAME}|{PART}|{TIME}|[和跟找与同已就刚也我去自看读交上开召完参做请要申有谁签补出能得几在休不没]|学[了习]|那天)"
"""Behind a day. Behind the number of a case, a room or a chapter stands what it is the number of."""
_AT_ITS_HEAD = phrase(f"^(?:[我俺]们?|{NAME}|补[登记录]+|登记)?[，： ]?{_DIGITS}(?={_GOES_ON})")
_OF_WHICH_DAY = phrase(f"{_DIGITS}(?=的{EVENT}|那天|[开上]的)")
_BEHIND_THE_MEETING = phrase(f"(?<={EVENT})[，： ](?P<day>{NUMBER})(?=[， ])")
_AS_A_LIMIT = phrase(f"(?P<day>{NUMBER})(?=[之以]前(?:整改|改[完好]|完成|补[齐上]))")
_MONTH_AND_DAY = phrase(r"(?P<month>1[0-2]|0?[1-9])[-.·](?P<day>[0-9]{1,2})")
_IN_FOUR_DIGITS = phrase("(?P<month>1[0-2]|0[1-9])(?P<day>[0-3][0-9])")
NEAR = timedelta(days=31)
_LIKE_A_PROBLEM = phrase(
    f"(?<![第编])(?P<day>(?P<number>{NUMBER})[号日])(?=(?:已|完成|申请|能|通过)(?![^，。；]*(?:[改销退验延补]|提交|签收|[逾超到]期))"
    f"[^，。；]*(?:[谈聊诺学看读假]|志愿|培训|参加|签到|{EVENT}))"
)


def with_its_unmarked_day(said: Said, intent: Intent) -> Said:
    """As it was, where it names a day anyway."""
    if (
        not said.marks.has(MarkKind.NUMBER)
        or said.first(DAY)
        or (intent is Intent.LEAVE and said.first(PERIOD))
    ):
        return said
    for written in (found for place in _places(intent) for found in place.finditer(said.text)):
        day = _written_so(said.marks.plain(written["day"]))
        if day is not None and (_is_near(said, day, intent) or _can_be_nothing_else(said, written)):
            return _with(said, written, day)
    found = _LIKE_A_PROBLEM.search(said.text) if intent in _OF_A_DAY else None
    number = said.marks.value(found["number"]) if found else None
    is_one = found is not None and isinstance(number, int) and 0 < number <= LAST_OF_A_MONTH
    return _with(said, found, Day(day=number)) if found and is_one else said


def _places(intent: Intent) -> tuple[re.Pattern[str], ...]:
    if intent is Intent.ADD_FINDING:
        return (_AS_A_LIMIT,)
    if intent in _LASTS:
        return _AT_ITS_HEAD, _OF_WHICH_DAY
    return (_AT_ITS_HEAD, _OF_WHICH_DAY, _BEHIND_THE_MEETING) if intent in _OF_A_DAY else ()


def _written_so(digits: str) -> Day | None:
    found = _MONTH_AND_DAY.fullmatch(digits) or _IN_FOUR_DIGITS.fullmatch(digits)
    is_one = found is not None and 0 < int(found["day"]) <= LAST_OF_A_MONTH
    return Day(month=int(found["month"]), day=int(found["day"])) if found and is_one else None


def _is_near(said: Said, day: Day, intent: Intent) -> bool:
    """On the side of today on which such a matter lies."""
    is_ahead = intent in _AHEAD
    on = day.on(said.today, Tense.FUTURE if is_ahead else Tense.PAST, said.calendar)
    return on is not None and timedelta() <= (on - said.today if is_ahead else said.today - on) <= NEAR


def _can_be_nothing_else(said: Said, written: re.Match[str]) -> bool:
    """3.8 主题党日, at the head of a message; 0308 may as well be a room."""
    return written.start("day") == 0 and "." in said.marks.plain(written["day"])


def _with(said: Said, found: re.Match[str], day: Day) -> Said:
    mark = said.marks.put(MarkKind.DAY, day, found["day"])
    return said.part(said.text[: found.start("day")] + mark + said.text[found.end("day") :])
