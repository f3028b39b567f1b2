"""三支部9月党小组会没记录; 现在开始查七支部: what an inspector says on his round [decision 85]."""

from bot.language.marking.marks import BRANCH, DAY
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_A_FAULT = phrase(
    "[^，。？ ]{2,20}(?:(?:没有?|未|无)(?:记录|签[字名到]表?|照片|张贴|公示|上墙|更新|归档|装订|盖章|写[^，。？ ]{1,6})"
    "|(?<![还都])缺少?(?![勤席])[^，。？ ]{1,8}|不(?:全|齐全?|完整|规范|及时))。?"
)
_ASKS_OR_IS_HIS_OWN = phrase(
    "[哪谁啥吗呢我咱你几]|什么|多少|是不是|有[没无]|查|看|统计|[缺少]的|没有缺|的$|的。|这个|分数|^系统|显示"
)
_GOES_THERE = phrase(
    f"(?:好的?|那|我们?|[，。 ])*(?:(?:现在|下面|接下来|接着)(?:开始|[去到来在])?(?:检?查)?|开始检?查|下一[个家]是?，?){BRANCH}了?[吧。]*"
    f"|我?(?:{DAY}|现在)?我?[到来在去]{BRANCH}(?:了(?:，(?:现在|马上|准备)?开始检?查)?|(?:督查|检查|看看)了?)。?"
)


def tells_a_fault(said: Said) -> bool:
    """One clause, which states what is wrong with something and asks nothing."""
    return _A_FAULT.fullmatch(said.words) is not None and not _ASKS_OR_IS_HIS_OWN.search(said.words)


def goes_to_a_branch(said: Said) -> bool:
    return _GOES_THERE.fullmatch(said.text) is not None


_THIS_ONE = phrase("这(?:家|个支部|边)")


def is_of_this_one(said: Said) -> bool:
    return said.has(_THIS_ONE)


_A_BRANCH = "第?[0-9一二三四五六七八九十]{1,3}党?支部"
_WITH_A_FAULT = "(?=[^，。； ]*[缺没未不漏少晚])(?![^，。； ]*(?:不对|不是|错了|没有?问题))[^，。； ]{4,30}"
_BRANCH_BY_BRANCH = phrase(f"^{_A_BRANCH}[， ]{_WITH_A_FAULT}[，； ]{_A_BRANCH}[， ]{_WITH_A_FAULT}")
_ITS_PAUSE = phrase(f"({_A_BRANCH})[， ](?={_WITH_A_FAULT})")


def each_with_its_fault(words: str) -> str:
    """十八支部 记录本缺页 二十一支部 党费晚交: the second is no slip of the tongue put right. Empty of other words."""
    return _ITS_PAUSE.sub(r"\1", words) if _BRANCH_BY_BRANCH.match(words) else ""
