"""Few words that people send right after a check-in, a leave or a verdict, or with it."""

from bot.domain.people import Person
from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, PART
from bot.language.marking.said import Said
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.text.courtesy import ON_SECOND_THOUGHT

_ITS_END = phrase(f"{ON_SECOND_THOUGHT}(?:改[成为]?|延长?|一共|应该|[是要请])*(?:{LENGTH}|到{DAY})[吧啊。]*")
_A_DAY = phrase(DAY)
_IS_HERE = phrase("我?(?:已经?)?(?:到了|来了|签到)[啊哈]?[，。 ]")
_SLIPPED = phrase(
    f"{ON_SECOND_THOUGHT}(?:刚才?)?(?P<what>[签点按搞弄批])错了(?:[，。 ]我?(?:(?:人还?|还)(?:没到|在[^，。]{{1,6}})|人?[没不]在[^，。]{{0,4}}|没去))?[。！]*"
)
_BY_MISTAKE = phrase("误签了|^签到不算(?=，)")
_WAS_NOT_THERE = phrase(
    "我(?:其实|根本|压根|那天)?没有?(?:去|来|参加|到)(?:成|学习|开会)?[啊的]?(?:[，。 ]|$)"
)
_WHEN_HE_DID_IT = phrase(f"{ON_SECOND_THOUGHT}我?是?{DAY}{PART}?[补学看]完?的[啊。]*")
_A_PLACE = phrase(f"第?({NUMBER})(?:个|位|条)?的?[ ，]?(不?(?:同意|批准|批|准)|驳回)了?[，。； ]?")


def only_tells_its_end(said: Said) -> bool:
    """A length alone may be the answer to anything."""
    return len(said.text.rstrip("。")) > 1 and _ITS_END.fullmatch(said.text) is not None


def is_here(said: Said) -> bool:
    """到了，不过五点要先走"""
    return not said.puts_a_question and _IS_HERE.match(said.words) is not None


def what_slipped(said: Said) -> str:
    """签, of 签错了，我还在法庭; empty where more is said."""
    found = _SLIPPED.fullmatch(_BY_MISTAKE.sub("签错了", said.words))
    return found["what"] if found else ""


def was_not_there(said: Said) -> bool:
    return not said.puts_a_question and not said.known() and _WAS_NOT_THERE.search(said.words) is not None


def tells_when_he_did_it(said: Said) -> bool:
    """是昨天补的 does not tell which study was missed."""
    return _WHEN_HE_DID_IT.fullmatch(said.text) is not None


def verdicts_by_place(said: Said) -> list[tuple[int, bool]]:
    """1同意2不同意: each place in a list, and whether it is granted; nothing where anything else is said."""
    found = list(_A_PLACE.finditer(said.text))
    if len(found) < 2 or "".join(one[0] for one in found) != said.text:
        return []
    return [(int(said.marks.value(one[1])), one[2][0] not in "不驳") for one in found]


def takes_back_a_day(said: Said) -> bool:
    """我明天，哦弄错了，后天的支委会请假: what he puts right stands in this very sentence."""
    slipped = TAKES_BACK.search(said.text)
    return slipped is not None and _A_DAY.search(said.text[: slipped.start()]) is not None


_A_COLLEAGUE_TOO = phrase(f"{NAME}(?:同志)?(?:{DAY})?也")


def begins_with_a_colleague(said: Said) -> bool:
    """高翔也要开庭"""
    return _A_COLLEAGUE_TOO.match(said.text) is not None


_NOT_FOR_HIMSELF = phrase(
    f"(?:不对|[搞弄说]?错了|[，。 ])*(?:不是(?:给)?我(?:自己)?(?:要?请|的)?假?[，。 ]*(?:我?是|是我)[替帮给代]?{NAME}|我?是[替帮给代]{NAME}(?=请))(?:要?请)?的?假?[啊呀。]*(?:，[他她][^，。我也0-9周]{{2,6}}。?)?"
)


def not_for_himself(said: Said) -> Person | None:
    """不是我，是刘洋: for whom it was meant."""
    others = [one for one in said.known() if one != said.speaker]
    return others[0] if others and _NOT_FOR_HIMSELF.fullmatch(said.text) else None


_OF_THAT_STUDY = phrase("^(?:[学看读]的|内容)")


def tells_of_that_study(said: Said) -> bool:
    """学的是党章，1小时: its length may be said again."""
    return said.has(_OF_THAT_STUDY)
