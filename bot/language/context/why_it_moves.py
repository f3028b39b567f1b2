"""支委会改四点，我三点在第五法庭有庭: the reason for a move lends it no day, hour or room [decision 274]."""

from typing import NamedTuple

from bot.language.intents import Slots
from bot.language.marking.marks import ANY_MARK, DAY, EVENT, LENGTH, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, A_REASON = 100, 3
WHAT_IS_NEW = ("to", "time", "place")
MAY_MOVE_IT = phrase("[改换挪推延搬移调]|提[前到]|押后|[放整]到|转战")
_CLAUSE = phrase("[^，。；！？~ ]+")
_A_PAUSE_BELONGS = phrase(f"(?=因为|由于|所以)|(?<={TIME})[吧啊哈]?(?=我)")
_A_VALUE = f"(?:{DAY}|{TIME}|{PART}|当[天晚]|往?[前后]|{NUMBER}[楼天个]|[^，。]{{1,12}}(?:室|厅|书屋|之家))"
_SAYS_WHAT_IS_NEW = phrase(
    f"(?:{MAY_MOVE_IT.pattern})[一下到成去在为至]{{0,2}}{_A_VALUE}|(?:{TIME}|{DAY}|[室厅楼])召?开(?:[吧哈啊了会]|$)|^(?:时间|地[点方]|钟点|会议室用)|^(?:咱们?|我们)就?[去在到]|不变|照旧|^(?:咱们?|我们)用|[前后].{{1,2}}{LENGTH}"
)
_A_ROOM = phrase("[^，。]{0,9}(?:室|厅|书屋|之家|楼)")
_SHIFTS_IT = phrase(f"{LENGTH}|{NUMBER}[天周]|[天周]$")
_IN_OTHER_WORDS = phrase(f"(?:押后到?|整到|改)(?={DAY})")
_ONLY_MANNER = phrase("还?是|[就在到去那吧哈啊呀了的嘛]|好了|即可")
_PUTS_IT_RIGHT = phrase("不对|不是|说错|我是说|应该是|等下|算了.|议题|主题|主讲|会上")
_IS_OF_THE_CLASH = phrase("庭|占|约谈|面试|培训|出差|[给借要才回]")


class MoveAndReason(NamedTuple):
    """The clauses that name the meeting or say what is new, and all the others."""

    move: Said
    reason: Said


def apart(said: Said) -> MoveAndReason | None:
    if len(said.words) > LONGEST or said.has(_PUTS_IT_RIGHT):
        return None
    clauses = _CLAUSE.findall(_A_PAUSE_BELONGS.sub("，", said.text))
    why = [one for one in clauses if _is_a_reason(said.part(one))]
    move = said.part(_IN_OTHER_WORDS.sub("改到", "，".join(one for one in clauses if one not in why)))
    return MoveAndReason(move, said.part("，".join(why))) if why else None


def put_right(shown: Slots, of_the_move: Slots, told: MoveAndReason) -> Slots:
    """What only the reason can have lent gives way to what the move alone says."""
    place, reason = str(shown.get("place", "")), told.reason
    is_lent = {
        "place": place[:A_REASON] in reason.words and not (place and place in told.move.words),
        "time": reason.time() is not None and not told.move.has(_SHIFTS_IT),
        "to": reason.names_a_day() and "to" not in of_the_move and not told.move.has(_SHIFTS_IT),
    }
    kept = {name: one for name, one in shown.items() if not is_lent.get(name)}
    return kept | {name: of_the_move[name] for name in WHAT_IS_NEW if is_lent[name] and name in of_the_move}


def _is_a_reason(clause: Said) -> bool:
    if clause.event() is not None or clause.has(_SAYS_WHAT_IS_NEW):
        return False
    rest = _ONLY_MANNER.sub("", ANY_MARK.sub("", _A_ROOM.sub("", clause.text, count=1)))
    return (
        len(rest) >= A_REASON
        or (bool(rest) and clause.has(_IS_OF_THE_CLASH))
        or clause.first(EVENT) is not None
    )
