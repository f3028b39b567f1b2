"""A record is taken back: 刚才那条撤销 [talk 16]."""

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, PART
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase


def revoke(said: Said) -> Reading:
    """Which record; without a day the last one."""
    event = said.event()
    tense = Tense.FUTURE if _OF_WHAT_IS_TO_COME.search(said.words) else Tense.PAST
    day = None if event is not None and event.on_friday and said.first(DAY) is None else said.day(tense)
    of_leave = _LEAVE_OF.search(said.text)
    day = said.part(of_leave[0]).day(tense) if of_leave is not None else day
    return reading(
        Intent.REVOKE,
        event=said.event_code(),
        date=None if moment_of_logging(said) else day,
        branch=said.branch_name(default=False),
    )


def moment_of_logging(said: Said) -> bool:
    """今天登的支委会: the day of the entry, not of the meeting. What was entered yesterday was mostly of yesterday."""
    found = _LOGGED.search(said.text)
    return found is not None and said.marks.value(found[1]).shift == 0


_LEAVE_OF = phrase(
    rf"(?<![到至和、-]){DAY}(?:(?:[那这]?一?天)?(?:起|开始|以后)?的假|(?:的|那[次天个])?不用?请了)"
)
"""明晚就回来，星期五那天的假不要了"""
_OF_WHAT_IS_TO_COME = phrase("(?<![造作虚])假|请了|保留|能(?:来|去|参加|赶上)")
_LOGGED = phrase(rf"({DAY})(?:{PART})?(?:我)?(?:刚|才|误|错)?(?:登|报|录|填|写|补登|签|记)(?:的|错)")


_STAYS = phrase(f"保留(?:{DAY}[、和]?)+|{DAY}(?:的|那[个次天])?(?:照旧|保留|留着|不[变动])")


def without_what_stays(said: Said) -> Said:
    """撤回28日，保留29日; 8号的照旧: its days are plain words."""
    return said.part(_STAYS.sub(lambda found: said.marks.plain(found[0]), said.text))
