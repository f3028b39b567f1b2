"""Thanks, a denial, a supposition: how words are said that want nothing done [talk 17]."""

from enum import Enum, auto

from bot.language.marking import mood
from bot.language.marking.deed_cues import DeedCue
from bot.language.phrase import phrase
from bot.language.slots.study import praises
from bot.language.text.closing import has_thanks, only_closes
from bot.language.weighed.talk import is_only_in_court, is_polite

_THANKS = phrase("^[^学课会]{0,20}(?:唔该|谢谢|多谢|感谢|辛苦|麻烦[你您]了|添麻烦了)[^学课会]{0,4}$")
_WISHES_US_WELL = phrase("祝[你您]|^[^，。祝]{2,4}快乐")
BRIEF = 6
"""莫记, 别登了: so short it can only be about what was just done."""
_TAKES_HIS_LEAVE = phrase("^(?:[行好]了?，?)?没(?:别的|其[他它]的?)事儿?了|^[^，。 ]{0,3}[， ]?(?i:栓q|3q)$")


class Tone(Enum):
    """Of words that want nothing done."""

    POLITE = auto()
    WISHES = auto()
    EXCUSES = auto()
    CONTENT = auto()
    THANKS = auto()
    DENIES = auto()
    FORWARDED = auto()
    SUPPOSES = auto()
    PRAISES = auto()
    ASKS = auto()
    UNKNOWN = auto()


def tone_of(words: str) -> Tone:
    if is_polite(words):
        return Tone.WISHES if _WISHES_US_WELL.search(words) else Tone.POLITE
    if only_closes(words):
        return Tone.THANKS if has_thanks(words) else Tone.CONTENT
    if is_only_in_court(words):
        return Tone.EXCUSES
    if mood.forwarded(words):
        return Tone.FORWARDED
    if _TAKES_HIS_LEAVE.search(words):
        return Tone.THANKS
    if mood.asks(words) and len(words) > BRIEF:
        return Tone.ASKS
    if mood.supposes(words):
        return Tone.POLITE if DeedCue.WANTS_A_MOMENT.is_in(words) else Tone.SUPPOSES
    if _THANKS.search(words) and not mood.asks(words):
        return Tone.THANKS
    if mood.denies(words) and not mood.makes_sure(words):
        return Tone.DENIES
    return Tone.PRAISES if praises(words) else Tone.UNKNOWN
