"""到了叫我; 快来签到: whether he says that he is there [decision 141]."""

from bot.language.context.known_words.little import LITTLE
from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Reading
from bot.language.marking import away
from bot.language.marking.marks import (
    DAY,
    EVENT,
    NAME,
    NUMBER,
    PART,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_IS_NOT_THERE = phrase(
    f"[到来]了[，。 ](?:马上|稍等|等我)[啊哈呀。]*$|[到来]了[，就]?又走|^(?:{DAY}|{PART})+的?{EVENT}我到。?$|[，。 ]人?在(?:外地|[^，。]{{0,2}}(?:党校|高院|中院))。?$|^{NAME}说[^，。我]*签到"
    "|^(?!刚).*(?:[快就]|赶紧|马上|完[^，。了]{0,3}再?|[散下休]了?庭再?)过?来签到(?!了)|^我(?:以为|记得)我?签|^签个?到[真好太]"
    f"|[，。 (（]人?(?:在(?:家|医院|法庭|[高动火飞汽][铁车机]上)|{away.REASON}中)[)）。]*$|[到在][^，。]{{0,2}}(?:[高中]院的会场|(?:隔壁|别的|其他)支部)|^我?已?经?到单位了"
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


_WENT_TO = phrase(f"{EVENT}我?(?:参加|到)了(?P<what>[^，。 学说发坐我不错呢吧]{{1,7}})。?$")
_OF_THE_SESSION = phrase(
    f"会议室?|.*室|[课会场全程完整部集中体次现支线上楼哦咧喽嘞哇噻撒哟]|活动|小组|.*(?:签|[登记])|{LITTLE}"
)


def was_elsewhere(said: Said) -> bool:
    """上周五学习日我参加了庭审: the session only tells when."""
    went = _WENT_TO.search(said.text)
    if went is None:
        return False
    is_foreign = any(one.event is None for one in said.part(went["what"]).values(EVENT))
    return is_foreign or not is_known(went["what"], _OF_THE_SESSION)


_STAYS_AWAY = phrase(
    f"(?:^|[，。 ])(?:我|人|就|{DAY}|{PART})*(?:不过?去了|在出差|请假|(?:晚点|{NUMBER}?一?会儿?|开完庭)再?过去)[吧啊哈。]*$"
)
"""签到，我就不过去了"""


def is_there(said: Said, deed: Reading) -> bool:
    if was_elsewhere(said) or ("names" not in deed.slots and said.has(_STAYS_AWAY)):
        return False
    if not said.has(_SAYS_WHERE) and not all(
        is_known(one, _BESIDE_BEING_THERE) for one in CLAUSE.findall(said.text)
    ):
        return False
    return not said.has(_IS_NOT_THERE) and ("names" in deed.slots or not said.has(_FOR_A_COLLEAGUE))
