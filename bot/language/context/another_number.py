"""说错了，是6号; 4号没问题: what is said where something was asked about 5号, and is no answer to that [decision 53]."""

from dataclasses import dataclass

from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

_N = rf"\d{{1,3}}|[{CHINESE}]{{1,3}}"
_SLIP = "[哦啊哎呀噢]|不对|不是(?=[，。 ])|[说打写看弄搞按记]错了?|错了|等[等下]|口误"
_PUTS_RIGHT = phrase(
    rf"(?:(?:(?:{_SLIP}|不是(?:{_N})号)[，。！ ]*)+(?:应该|我说的)?是?|(?:应该|我说的)?是(?=(?:{_N})号(?:[，。 ]|$)))第?(?P<n>{_N})[号条](?![之以]?前)[，。 ]*(?:不是(?:{_N})号[，。 ]*)?(?P<rest>.*)"
)
_AS_WELL = phrase(rf"(?:还有|以及|[和跟]|加上)(?P<n>{_N})号[，。 ]*")
_NO_REASON = phrase(
    "(?:你看着[写办]|你[来帮]我?[写想]|随便你?写?|(?:理由|原因)?(?:稍后|回头|等会儿?|晚点)再?[补说写])[吧啊。]*"
)
_SPEAKS_OF = phrase(
    rf"(?:那|先|再|我|看|一?下)*第?(?P<n>{_N})[号条](?![之以]?前|那天|的?(?:学习|会))[，。 ]*(?P<rest>.+)?"
)


@dataclass(frozen=True, slots=True)
class Another:
    """`slipped`: he says that he named the wrong one."""

    number: str
    rest: str
    slipped: bool
    as_well: bool = False


def another_number(words: str) -> Another | None:
    """The number that the words begin with."""
    if also := _AS_WELL.fullmatch(words):
        return Another(str(small(also["n"])), "", slipped=False, as_well=True)
    slip = _PUTS_RIGHT.fullmatch(words)
    found = slip or _SPEAKS_OF.fullmatch(words)
    return Another(str(small(found["n"])), found["rest"] or "", slip is not None) if found else None


def is_no_reason(note: str) -> bool:
    """你看着写吧; 理由稍后补: it is said to the bot, and not to the branch."""
    return _NO_REASON.fullmatch(note) is not None
