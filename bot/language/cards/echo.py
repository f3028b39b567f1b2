"""对，13到16号; 没错，五楼会议室: a yes, and behind it nothing but a value as the card has it [decision 254]."""

import re

from bot.language.cards.shown import Shown
from bot.language.phrase import phrase

MAY_BE_ONE = phrase("^(?:对+|没错|是的|嗯+|好的?|行|可以)[的啊呀]?(?:[，。！ ]+|(?=就))")
_ECHO = phrase(
    f"{MAY_BE_ONE.pattern}就?是?(?:[按照]|改[成到为])?(?P<value>[^，。；？ ]{{2,16}}?)(?P<order>[改办登记定]上?)?[的吧啊哈]*[。！]*"
)
_IS_A_VALUE = phrase("[0-9]|[室厅馆楼]$")
_WHAT_IS_NEW = phrase(".*改[到为]")
_ITS_MONTH, _SPELLING = phrase("[0-9]+月(?=[0-9])"), phrase("(?<=[0-9])(?:[号日]?[到至]|[号日])")
_BETWEEN = phrase("[：，]|(?<=加)上")


def is_one(words: str, card: Shown, *, names: bool) -> bool:
    """`names`: somebody is named in the words. A card that is out of sight has to be told to be done."""
    found = _ECHO.fullmatch(words)
    if found is None or card.lines[1:] or not (card.is_in_sight or found["order"]):
        return False
    if not (_IS_A_VALUE.search(found["value"]) or (names and found["value"].startswith("加"))):
        return False
    line = _WHAT_IS_NEW.sub("", card.lines[0])
    line = line if "月" in found["value"] else _ITS_MONTH.sub("", line)
    value, line = (_SPELLING.sub("|", _BETWEEN.sub("", one)) for one in (found["value"], line))
    return re.search(f"(?<![0-9.]){re.escape(value)}(?![0-9否])", line) is not None
