"""明天有事，请批准; 一支部党课没上？: words of a decision, or of a finding, from somebody who asks for one [decision 93]."""

from collections.abc import Callable

from bot.language.intents import SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.marking.away import REASON
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ASKS_TO_BE_LET_OFF = phrase(
    f"(?P<why>我?{DAY}(?:{PART}|{EVENT}|[的我要去，])*{REASON}{{1,2}})[， ]+(?:恳?请|望|麻烦)(?:{NAME}|领导)?(?:予以?)?批准?(?:一下)?。?"
)
_ASKS_WHETHER_HELD = phrase(f"(?P<what>{BRANCH}{PERIOD}?的?{EVENT})还?没有?(?P<verb>[开上搞])[吗啊]?？")

MAY_BE_ASKING = frozenset({Intent.APPROVE, Intent.ADD_FINDING})


def as_it_is_asked(said: Said, read: Callable[[str], Understanding]) -> Understanding | None:
    """The leave is shown first: he has not called it one."""
    if found := _ASKS_WHETHER_HELD.fullmatch(said.text):
        return read(f"{said.marks.plain(found['what'])}{found['verb']}了吗")
    found = _ASKS_TO_BE_LET_OFF.fullmatch(said.text)
    leave = read(f"{said.marks.plain(found['why'])}，请假") if found else None
    if leave is None or [one.intent for one in leave.readings] != [Intent.LEAVE]:
        return None
    return Understanding((Reading(Intent.LEAVE, {**leave.readings[0].slots, SHOWN_FIRST: True}),))
