"""不确认, 等会确认, 怎么确认, 好像不对: words that have a yes in them, or resemble one, and are none [talk 20].

The weights go by resemblance, and to them 确认 is nearly always a yes. What they take for one is held against this.
"""

from bot.language.intents import Intent, Waiting
from bot.language.phrase import phrase

_YES = "(?:确[认定]|点头)"
_NOT_NOW = phrase(
    f"(?:不|没有?|未|别|无法|没法)[能要用想敢太点得]*{_YES}|{_YES}不了"  # denied
    f"|(?:待|再|等一?[会下]儿?|稍后|回头|[晚迟]一?点儿?|[明后改]天)[再点去]?{_YES}(?![一]?[遍次]|过)"  # put off
    f"|(?:怎么|咋|如何|为[啥什何]么?|凭[啥什]么?|在哪[里儿]?|干[嘛吗])[要得点还]*{_YES}|{_YES}个?(?:啥|什么)"  # asked about
)
_YES_AT_THE_END = phrase(f"[，。！ ](?:就|那就?|我)?{_YES}[了吧。！ ]*$")
_ONLY_A_NO = phrase(
    "(?:[，。 ]|[都也还全]|好像|感觉|怕是?)*"
    "(?:不[太是很得大]*(?:是|这样|对|行|要|用|好|ok|OK)|没有?|没好|反了|(?<![\\d])[02-9])[的啊呀吧了。！ ]*"
)


_WORD = "(?:好|对|行|是|中|成|可以?|要得|得|[oO][kK])"
_WAVERS = phrase(
    f"(?P<a>{_WORD})(?:[不唔]|[是倒]+|啥|什么)(?P=a)[^，。]{{0,4}}$|{_WORD}个鬼|才怪"  # 行不行啊, 行啥行
    f"|^(?P<b>{_WORD}|同意)[是归](?P=b)，(?:就是|就怕|但|可|不过|[^，。]{{0,4}}还得)(?![^。]*(?:{_YES}|[登记发报]吧))"  # with a reservation
    "|(?:[查问看对想]一?[查问看对想下]|商量)[^，。]{0,3}再[定说]$|我再[查问想看][查问想看]$|等我的?(?:信儿?|消息|回话)[吧啊。]*$"
    "|(?:但是?|可是|不过|只是|，就是|其实|要不然?|那个|这个嘛?|还有就是)[，。… ]*$"  # broken off
    f"|(?:如果|要是|的话|^等[^，。]{{2,6}})[^，。]{{0,8}}(?:就|再)(?:{_YES}|{_WORD})$"  # on a condition
    f"|^(?:{_YES}|同意|批了?|通过)的话"
)


_TO_LOOK_UP = phrase("(?:查看?|看看?)?我的(?:请假|假|签到|补学|记录|学时|待办)(?:记录|情况)?[。呢]?")
_OBJECTS = phrase(
    "^(?:不对|错了)|(?:志愿|服务|共建)没[去做干搞]|[跟和与][^，。]{2,10}(?:没[得有啥]?关系|无关)"
)
_ALL_THE_SAME = phrase(f"{_YES}|没错|是对的|就这样|[撤删退]|作废|取消|[登记发]吧")
_THIS_ONE = phrase("(?:[就按照要]|就是)[这那]个[。 ]*$")


def is_no_yes(words: str) -> bool:
    """刚才忘了没确认，确认 ends with one all the same."""
    put_off = _NOT_NOW.search(words) is not None and _YES_AT_THE_END.search(words) is None
    wavers = _WAVERS.search(words) is not None and _THIS_ONE.search(words) is None
    objects = _OBJECTS.search(words) is not None and _ALL_THE_SAME.search(words) is None
    return put_off or wavers or objects or any(one.fullmatch(words) for one in (_ONLY_A_NO, _TO_LOOK_UP))


_SOFT_YES = phrase("(?:[对是行好嗯成中]+的?[啊呀了]?|没错|可以|要得)[，。！ ]+(?P<rest>.+)")
_NOTHING_AGAINST = phrase(
    "没(?:有|啥|什么)?(?:错|问题|意见|毛病)|不错|不用[改看再]|别忘|不容易|下不为例|下次|不用[问等]"
)
_HOLDS_BACK = phrase(
    "先(?![这批准同销])|[^，。]再[批报交提通销签说]|等|还[没差不有]|[没不][来到批同用行]|别|不过|但|催|才[算行能给]|前提"
)
_OF_OTHERS = frozenset(
    {
        Intent.APPROVE,
        Intent.VERIFY_ITEM,
        Intent.SUBMIT_ITEM,
        Intent.EXTEND_ITEM,
        Intent.OBJECT_ITEM,
        Intent.CHECK_IN,
    }
)
"""What is shown first because it was not plainly meant: 对 may then be to his own words, and not to the card."""


def holds_back(words: str, waiting: Waiting) -> bool:
    """对，先不批; 是的，照片还没补"""
    found = _SOFT_YES.fullmatch(words) if not waiting.question else None
    if found is None or any(one.intent not in _OF_OTHERS for one in waiting.readings) or "确认" in words:
        return False
    return _HOLDS_BACK.search(_NOTHING_AGAINST.sub("", found["rest"])) is not None
