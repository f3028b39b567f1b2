"""预备党员, 明天请假的人, 上周五没来的: those of a branch who are told by what is on record of them [decision 169]."""

from bot.language.exactly.addressing import ALL, TO
from bot.language.intents import Values
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said
from bot.language.phrase import phrase

WHO, ON = "who", "on"
"""The slots of such a circle: the name of one of the groups below, and its day."""
_PEOPLE = "的(?:那?几[个位])?(?:同志|人|党员)?们?"
_BY_THEIR_STANDING = phrase(
    f"(?:全体|所有|各位)?(?:(?P<probationary>预备党员)|(?P<full>正式党员))们?|还?[没未](?P<make_up>补[学课]){_PEOPLE}"
)
_BY_THAT_DAY = phrase(
    f"(?:学习|开会)?(?:(?P<on_leave>请了?假)|(?P<away>没(?:来|到|参加)(?:学习|开会)?)){_PEOPLE}"
)
_A_DAY = phrase(DAY)


def those_at(words: str, at: int, said: Said) -> tuple[Values, int] | None:
    """The circle that begins there, and where it ends."""
    if found := _BY_THEIR_STANDING.match(words, at):
        return {TO: ALL, WHO: found.lastgroup}, found.end()
    for mark in _A_DAY.findall(said.text):
        day = said.marks.plain(mark)
        if words.startswith(day, at) and (found := _BY_THAT_DAY.match(words, at + len(day))):
            on = said.part(mark).glance(Tense.PAST if found["away"] else Tense.FUTURE)
            return (
                ({TO: ALL, WHO: found.lastgroup, ON: str(on)}, found.end())
                if on and not (found["away"] and on >= said.today)
                else None
            )
    return None
