"""撤销12月2日的支委会: a whole meeting is taken out of the count only in so many words [decision 81]."""

from bot.language.marking.marks import DAY, EVENT, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_PLEASE = "(?:请|麻烦|帮我|给我|你)*"
_STRIKE = f"(?:撤[销掉了]|删[掉除了]|[删撤](?:一|{NUMBER})下|作废)"
_MEETING = f"{DAY}(?:{PART}|{TIME}|[开上搞]的|那[次个场]|的|第?{NUMBER}(?:党?小?组)?)*{EVENT}(?:的?(?:那条)?(?:记录|登记))?"
_WHY = "(?:[， ]?(?:其实|实际上?|根本|是)?(?:[登记录报](?:[错重]了|重复了)|没有?[开上搞]成?|多[登记录]的))?"
_WAYS = phrase(
    f"{_PLEASE}(?:{_STRIKE}{_MEETING}|把?{_MEETING}{_WHY}[， ]?{_PLEASE}{_STRIKE})[了吧]*{_WHY}。?"
)


def strikes_out_a_meeting(said: Said) -> bool:
    return not said.asks and _WAYS.fullmatch(said.text) is not None
