"""延期还没批啊，催催; 异议催一下: who is urged is the one who has to decide [decision 124]."""

from bot.language.context.plainly import CLAUSE
from bot.language.marking import mood
from bot.language.phrase import phrase

_URGES = phrase("(?<![不别甭])(?<!不[用要必])催(?![过了得我]|[什啥])|(?<![别不])提醒(?!我|[过了])")
_ITS_REQUEST = {
    "extension": phrase("延期|宽限|^[^假异诉]*批(?:一?下)?(?:[0-9]+号[、和]?)+[吧。]*$"),
    "objection": phrase("异议|申诉"),
}
_IS_A_NOTICE = phrase(
    "大家|支部(?!的)|支委|党员|批下来|除外|抓紧整改|下整改$|会提醒|比较急|下班前|：|不[许得准]"
)
_BESIDE_IT = phrase(
    "延期|宽限|异议|申诉|申请|整改|催|一?下|不是请假|[那这]个?|[0-9一二三四五六七八九十]+号|我们?|你|麻烦|[帮给的事是吧啊呗，。！ ]|机关党委|办公室"
)
A_NAME = 3
_TO_DECIDE = phrase("[批审]|[他她]定|处理|答复|复核|回[音复话]|结果|动静|消息")
_ONLY_URGES = phrase("(?:那|你|再|就|麻烦|[帮替给]我们?)*催[催一下]*(?:[他她]们?|.{0,2}书记)?[吧啊呗呀。！]*")


def request_urged(words: str) -> str | None:
    """The kind of request on which a decision is wanted; None where it is the branch that is to get on."""
    if not _URGES.search(words) or _IS_A_NOTICE.search(words):
        return None
    if not _TO_DECIDE.search(words) and len(_BESIDE_IT.sub("", words)) > A_NAME:
        return None
    kinds = [kind for kind, named in _ITS_REQUEST.items() if named.search(words)]
    return kinds[0] if len(kinds) == 1 else None


_TO_VERIFY = phrase("(?<![交请报])验收(?!的?事?先?不)")
_OF_THE_BRANCH = phrase("(?:催|提醒)[^，。]{0,8}(?:支部(?!的)|书记|整改|[改交报])")


def urges_to_verify(words: str) -> bool:
    """还有几个没验收，提醒他一下; not 催他们改完报验收."""
    urges = any(_URGES.search(one) and not mood.asks(one) for one in CLAUSE.findall(words))
    return urges and bool(_TO_VERIFY.search(words)) and not _OF_THE_BRANCH.search(words)


def only_urges(words: str) -> bool:
    """帮我催催: it says neither whom nor what."""
    return _ONLY_URGES.fullmatch(words) is not None


def urges_by_name(words: str) -> bool:
    """催下赵明远: it says whom, and not what."""
    return _BY_NAME.fullmatch(words) is not None


_BY_NAME = phrase("(?:那|你|再|就|麻烦|帮我)*催[催一下]*[^催一下，。 ]{2,3}(?:同志)?(?:一下)?[吧啊呗呀。！]*")


def request_shown(answer: str) -> str | None:
    """The one kind of request of which an answer says that it waits."""
    kinds = [kind for kind, waits in _WAITS.items() if waits.search(answer)]
    return kinds[0] if len(kinds) == 1 else None


_WAITS = {
    "extension": phrase("延期待批|延期[^。]{0,40}(?:等[^。]{2,8}批|已转)"),
    "objection": phrase("异议[^。]{0,30}(?:复核|已转)"),
}


_THEM = "(?:[他她][们俩]|[这那][两俩几])"
_TO_THEM = phrase(f"(?:提醒|催|通知).{{0,2}}{_THEM}")
_SENT_TO_THEM = phrase(f"(?:那|就|你|都|帮我)*(?:发给?{_THEM}|给{_THEM}.{{0,2}}发).{{0,4}}")
_TO_GRANT_LEAVE = phrase(
    "[^，。]*(?:催|提醒)[^，。]{1,10}?(?:赶紧|抓紧|尽快|快点)?(?:把假批了|批一?下?请?假|(?<=[紧快点])批)[吧啊。]*"
)
_IS_HIS_OWN = phrase("我的|[催醒]我|延")


def is_to_them(text: str) -> bool:
    return _TO_THEM.search(text) is not None


def sends_to_them(text: str) -> bool:
    """发给他们: to a card that goes out to somebody, that may be a yes."""
    return _SENT_TO_THEM.fullmatch(text) is not None


def urges_to_grant_leave(words: str) -> bool:
    """催陈立赶紧批假; whose, he does not say."""
    return _TO_GRANT_LEAVE.fullmatch(words) is not None and not _IS_HIS_OWN.search(words)


def is_to_the_leaders(words: str) -> bool:
    return "组长" in words
