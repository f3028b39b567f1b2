"""8号申请延到1月8日，同意延一周: of the days in a word on more time, one is the new term [decision 165]."""

import re

from bot.domain.people import Role
from bot.language.marking.marks import DAY, ITEM, LENGTH, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.plain_forms.ends import AFTER_A_HOLIDAY, at_work_again

_A_TERM = f"(?:[到至]{DAY}|{LENGTH})"
_IS_OF_A_PROBLEM = phrase("[0-9一二三四五六七八九十]号|整改|问题|延期")
_TO_AFTER_A_HOLIDAY = phrase(
    f"(?<=[延期缓][到至]){AFTER_A_HOLIDAY}(?:上班)?(?P<more>{LENGTH})?(?=[，。吧 ]|$)"
)
_AS_IT_IS = phrase(
    f"[从由](?:{DAY}|{ITEM})(?=延期?[到至])|(?:(?<=问题)|(?<={ITEM})){DAY}前?(?=来不及|完不成|改不完)"
)
_AS_IT_WAS_ASKED = phrase(
    f"(?:(?:申请|[想要])延期?{_A_TERM}|延期?{_A_TERM}(?=太[长久]))(?:，?太[长久]了?)?，(?=我?只?(?:同意|批准?|给|最多|能)延?期?{_A_TERM})"
)
_AT_MOST = phrase(f"(?<=，)(?:但是?|不过)?(?:就|不[能得要]?超过)(?={LENGTH}(?:[，。吧]|$))")
_ONLY_AT_MOST = phrase(f"^((?:{ITEM}|{DAY})(?:问题)?)，?(?:最多|只能)(延期?{_A_TERM})吧?。?$")
_WHEN_TO_REPORT = phrase(f"{DAY}(?:之?前)?(?=先?(?:[向跟给]我)?汇?报告?(?:一|{NUMBER})?[下次]?进[度展])")


def with_one_term(said: Said) -> Said:
    if "延" not in said.text or "假" in said.words or said.event() or not _IS_OF_A_PROBLEM.search(said.words):
        return said
    text = _TO_AFTER_A_HOLIDAY.sub(lambda found: _first_working_day(said, found), said.text)
    if Role.FULL_TIME_DEPUTY in said.speaker.roles:
        text = _ONLY_AT_MOST.sub(r"\1同意\2", _AS_IT_WAS_ASKED.sub("", text))
        text = _WHEN_TO_REPORT.sub("", _AT_MOST.sub("最多延", text)) if "同意" in text else text
    return said.part(_AS_IT_IS.sub("", text))


def _first_working_day(said: Said, found: re.Match[str]) -> str:
    """Or the last of so many days from there."""
    day = at_work_again(said, found)
    if day and found["more"]:
        day = said.marks.value(found["more"]).last_day(day, said.calendar)
    return said.mark_of(day, worked_out=True) if day else found[0]
