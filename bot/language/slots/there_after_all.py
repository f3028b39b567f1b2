"""于到没签到但是人在; 俩人没来都请假了: a word of absence that the next words take back, in the report of a meeting."""

import re

from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.headcount import REST

_WHO = f"(?P<who>{NAME}(?:(?:同志)?[、和跟]?{NAME}){{0,8}})(?:同志)?(?:{NUMBER}[个位]?人?)?"
_UNSIGNED = "(?:搞?忘[了记]?了?|[没未]有?|漏)(?:签[到字名上成]?|打卡|扫码)了?"
_CAME = "(?:其实)?人?都?(?:是?[来到]了的?|是?在[场的]?|到[会场]了?|参加了)[哈啊呀]?"
_BUT = "[， ]?(?:但是?|不过|只是|就是|可是?)?"
_WAS_THERE = phrase(
    f"{_WHO}(?:{_UNSIGNED}{_BUT}{_CAME}|{_CAME}{_BUT}{_UNSIGNED}|(?:本来|原来)?请[了过]假的?{_BUT}(?:结果|后来|最后)?(?:又|还是)来了)"
    "(?=$|[，。；]| (?![外家])|其[他余]|别)"
)
_HAD_LEAVE = phrase(
    f"{_WHO}都?没[来到]{_BUT}(?:[他她]们?)?(?:都|均)(?:提前)?请[了过]?假[了的]?+(?!，?[但没])"
)


def as_it_turned_out(said: Said) -> Said:
    """Who was there is not named at all; who had leave is named with that alone."""
    text = _HAD_LEAVE.sub(lambda found: f"{found['who']}请假，", _WAS_THERE.sub("", said.text))
    if text == said.text:
        return said
    return said.part(text if re.search(NAME, text) else REST.sub("全到", text))
