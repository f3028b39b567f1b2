"""我打算周末自学党章; 出差回来我再补学: what somebody means to do himself, and tells ahead [decision 116]."""

from enum import Enum

from bot.language.marking.away import REASON
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 30


class Intended(Enum):
    """By its words; the first that fits."""

    MAKE_UP = "补(?:学|课|上|一下|[吧啊哈。]*$)"
    SERVICE = "志愿|义工|普法|义务劳动"
    TALK = "谈[谈心话]|聊[聊一]"
    DUES = "党费.*交|交.*党费"
    STUDY = "自学|[学看读](?:一?[遍下]|学|看|读)|把.*[学看读]完"


_ITS_WORDS = {one: phrase(one.value) for one in Intended}
_MEANS_TO = phrase(
    "打算|准备(?!好)|(?<![五年动])计划|回头|改天|过[两几]天|这[两几]天就|抽(?:空|个?时间)|找个?时间|有空|[待等一]会儿?|晚点|(?:回来|忙完|下班)[后了就我]*再"
    f"|从{DAY}(?:起|开始)|(?:{PART}|周末)我?[再就去]"
)
_ON_A_DAY = phrase(f"(?:{DAY}|{PERIOD}){PART}?我?[再就去]?(?=[^的{EVENT[1:-1]}])")
_IS_SOMETHING_ELSE = phrase(
    "[了过](?![两几]天)|已|[没未不别]|假|提醒|通知|告诉|转告|[登记签]|报名|上报|大家|我们|咱|支部|组织|[让叫请催]|[他她]|整改|查|集中|一起"
)


_AWAY_ON_A_DAY = phrase(f"(?:{DAY}|{PERIOD})[^，。]*{REASON}")
"""明天出差，回来再补学: he may need leave first."""


def intended(said: Said) -> Intended | None:
    """None where it has been, is asked about, is of others, or anything is to be done about it now."""
    words = said.words.replace("书记", "")
    if len(words) > LONGEST or said.puts_a_question or _IS_SOMETHING_ELSE.search(words):
        return None
    if said.has(_AWAY_ON_A_DAY) or _is_of_a_day_gone_by(said):
        return None
    what = next((one for one, its_words in _ITS_WORDS.items() if its_words.search(words)), None)
    is_his_own = what is Intended.TALK or not said.known()
    return (
        what
        if is_his_own and (said.has(_MEANS_TO) or _MEANS_TO.search(words) or _is_of_a_day_to_come(said))
        else None
    )


def _is_of_a_day_to_come(said: Said) -> bool:
    """周六 alone may be the last one."""
    days = (said.part(one).glance(Tense.PAST) for one in _ON_A_DAY.findall(said.text))
    return any(one is not None and one > said.today for one in days)


def _is_of_a_day_gone_by(said: Said) -> bool:
    days = (said.part(one).glance(Tense.FUTURE) for one in _ON_A_DAY.findall(said.text))
    return any(one is not None and one < said.today for one in days)
