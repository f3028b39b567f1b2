"""确认了还能改吗, 会发给谁, 主持人要写吗: what somebody wants to know before he says yes, or just after [decision 50]."""

from enum import Enum

from bot.language.cards.and_more import yes_first
from bot.language.phrase import phrase

LONGEST = 32
_FIELD = "主持人?|记录人?|议题|主题|题目|地点|时间|时长|内容|原因|理由|事由"
_OR_NOT = "(?:[吗么嘛不没]|不[行要用]|[？?])"


class Follows(Enum):
    """Each with the words that ask for it; the first that fits."""

    NEEDED = (
        f"(?:{_FIELD})[^，。]{{0,3}}(?:[要用得](?:不[要用])?|必须|可以?不|能不)[写填说报]|(?:{_FIELD})不[写填说报][^，。]{{0,3}}{_OR_NOT}"
        f"|(?:[要用得]|必须|不)[写填说报](?:{_FIELD})[^，。]{{0,3}}{_OR_NOT}|(?:要不要|用不用)[写填说报](?:{_FIELD})"
    )
    UNDO = f"还?(?:能|可以)再?(?:改|撤|删|取消)[回销掉动]?{_OR_NOT}|能不能再?(?:改|撤)[回销]?[啊呀？]*$|错了(?:[怎咋]么?[改办]|能改)"
    SIGNED = "(?:显示|写|知道|看[得到出]+)是?我(?:发|说|催|的名)|匿名|以谁的名义"
    WHEN_SENT = f"(?:什么|啥)时候(?:发|通知)(?:出去)?[啊呀呢？]*$|(?:马上|立刻|现在)就?发(?:出去)?{_OR_NOT}"
    WHO_HEARS = (
        f"(?:发给|通知|告诉)了?(?:谁|哪些人)|谁[会能]?(?:收|看)得?到|会(?:不会)?(?:自动)?(?:通知|告诉|收到)[^，。]{{0,4}}{_OR_NOT}"
        f"|[要用][跟和给].{{1,3}}[说讲]一?声?{_OR_NOT}"
    )
    APPROVAL = f"[要用得][^，。]{{0,4}}(?:批|审核|审批|同意){_OR_NOT}"
    COST = f"扣(?:多少|几)分|扣不扣分|扣分{_OR_NOT}"
    IN_TIME = f"[登报记][^，。]{{0,2}}(?:来得及|算晚|晚不晚|晚了){_OR_NOT}?"
    WHO_IS_ON_IT = (
        "[应实]到[^，。]{0,5}(?:[是有]谁|哪[些几个0-9一二两三四五六七八九十]|名单)|(?<![没未不迟晚])[来到]了的[都是有]+[谁哪]"
        "|(?:咋|怎么|为[啥什]么?)[^，。]{0,4}[不没]算[在进]?应到"
        "|^(?:都有?)?谁[来到]了|^(?:那|先|你|把|给我|看|[我咱]们?|支部|的)*名单(?![改里上])|(?:咋|怎么|为[啥什]么?)[是才只有]+[0-9十一二三四五六七八九]+个?人?[啊呀呢]?(?:$|[，？ ])"
    )
    PHOTOS = f"[要用得](?:不[要用])?[传发交拍]?(?:照片|签到表){_OR_NOT}?$"


_PATTERNS = {one: phrase(one.value) for one in Follows}
_MAY_BE = phrase("|".join(one.value for one in Follows))
_SAYS_MORE = phrase("[，。；][^，。；？]{5,}[，。；]|改[成为到]|不对|不是[^还]")


def follows(words: str) -> Follows | None:
    """None where it is no such question, or more than that."""
    if len(words) > LONGEST or not _MAY_BE.search(words) or _SAYS_MORE.search(words):
        return None
    if (yes := yes_first(words)) is not None and yes.firm:
        return None  # the yes holds, and then it is asked
    return next(one for one, pattern in _PATTERNS.items() if pattern.search(words))
