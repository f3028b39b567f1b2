"""郑一帆约的明天上午; 这两个我下周谈: a talk that is only arranged [decision 147]."""

from bot.language.marking.marks import DAY, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WHO = f"(?:{NAME}|[和跟、]|[他她]们?|[这那]?(?:{NUMBER}[个位]人?|俩)|剩下的|[我再都也]|[好行]的?[， ])*"
_WHEN = f"(?:{DAY}|{PERIOD}|{PART}|{TIME}|回头|过两天|抽空)+"
_ARRANGED = phrase(f"{_WHO}(?:约[了的在好]+{_WHEN}|{_WHEN}{_WHO}(?:找{_WHO})?谈[心话]?)[吧。]*")
_HAS_BEEN = phrase("[昨前]|上个?(?:周|礼拜|星期|月)|[0-9]")


def is_only_arranged(said: Said) -> bool:
    return _ARRANGED.fullmatch(said.text) is not None and not _HAS_BEEN.search(said.words)


def is_of_talks(shown: str) -> bool:
    return "谈心谈话" in shown.partition("\n")[0]
