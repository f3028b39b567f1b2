"""到了叫我; 快来签到: whether he says that he is there [decision 141]."""

from bot.language.context.known_words.little import LITTLE
from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Reading
from bot.language.marking.marks import (
    DAY,
    EVENT,
    NAME,
    PART,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_IS_NOT_THERE = phrase(
    f"[到来]了[，。 ](?:马上|稍等|等我)[啊哈呀。]*$|[到来]了[，就]?又走|^(?:{DAY}|{PART})+的?{EVENT}我到。?$|[，。 ]人?在(?:外地|[^，。]{{0,2}}(?:党校|高院|中院))。?$|^{NAME}说[^，。我]*签到"
    "|^(?!刚).*(?:[快就]|赶紧|完[^，。了]{0,3}再)来签到(?!了)"
)


_SAYS_WHERE = phrase(
    f"{EVENT}|签|打个?卡|报个?到|[室厅排座位坐会课]|[登记算]|[A-Za-z]|点名|参加|出席|楼[了啦]|[报報][道到]|勾|{NAME}|假|提醒|整改|已阅|[先早]走|[几？]"
)
_BESIDE_BEING_THERE = phrase(
    "到达|忙完|刚才|忘了说|[前后里]面|楼|电梯|太慢|[到来在拢]|已经?|刚刚?|人|现场|场|齐|准时|按时|终于|总算|可算|赶[上到来]|差点|迟|晚了?一?点|不好意思|抱歉|谢谢?|报告|书记|组长|各位|大家|家人们|同志们|好|进[来门]"
    f"|堵车|开完?庭|下庭|[咧喽嘞哉哇噻撒哟]|{LITTLE}"
)
"""到了，刚下高铁; 到了叫我: where neither a session nor signing is named, nothing else may be."""
_FOR_A_COLLEAGUE = phrase(f"^(?!.*(?:也|自己|我[到来签])).*[帮替代给]{NAME}签")


def is_there(said: Said, deed: Reading) -> bool:
    if not said.has(_SAYS_WHERE) and not all(
        is_known(one, _BESIDE_BEING_THERE) for one in CLAUSE.findall(said.text)
    ):
        return False
    return not said.has(_IS_NOT_THERE) and ("names" in deed.slots or not said.has(_FOR_A_COLLEAGUE))
