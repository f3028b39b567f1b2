"""给李娜那话捎到没; 老陈收到没有: whether one's own word for a colleague has gone out."""

from collections.abc import Callable

from bot.language.intents import Intent, Understanding
from bot.language.marking.marks import DAY, NAME, PART
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

ARRIVED = "word_arrived"
_WHETHER = "(?:[捎带转送收]到|转告|发[给出]去?[他她]?)(?:了?(?:没有?|吗|冇)|了吧)[啊呀？?]*$"
_MAY_ASK = phrase(_WHETHER)
_ASKS = phrase(
    f"(?:{DAY}|{PART}|{NAME}|刚才|我?让你|[我给的那个句条话捎带， ]|[边儿]|转告|提醒|催)+{_WHETHER}"
)


def whether_it_arrived(text: str, whole: Callable[[str], Said]) -> Understanding | None:
    said = whole(text) if _MAY_ASK.search(text) else None
    whom = said.known() if said is not None and _ASKS.fullmatch(said.text) else []
    if len(whom) != 1 or said is None or whom[0] == said.speaker:
        return None
    return Understanding((reading(Intent.QUERY_OWN, what=ARRIVED, account=whom[0].account),))
