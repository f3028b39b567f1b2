"""我先撤了; 删掉那个理由: whether a whole record is to go [decision 141]."""

from bot.language.intents import Reading
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ONLY_A_PART = phrase(
    "(?:删[掉除]?|去掉)[^，。]{0,3}(?:理由|原因|事由)|(?:理由|原因|事由)[^，。]{0,2}(?:删|去掉)"
)
_OF_A_RECORD = phrase("假|签|学|谈|[登记]|[那一][条个]|刚|[庭差会]|能?[来去]|参加|错")
_UNDOES = phrase(
    "(?:算了|那|就|[，。 ]|帮我|给我|麻烦|请)*(?:撤[销回掉]?|取消|删[掉除]?|不请|不用请)[一下了吧啊。！]*"
)


def is_said_of_anything(words: str) -> bool:
    """我先撤了; 不请了，太贵了: more than the word for undoing, and none for what is undone."""
    return not _OF_A_RECORD.search(words) and not _UNDOES.fullmatch(words)


def is_of_all_of_it(said: Said, _deed: Reading) -> bool:
    return not _ONLY_A_PART.search(said.words)


_OF_NO_RECORD = phrase(
    "能来就来|能来上班|^(?:[^，。]{2,4}，)?(?:我先?|先)撤了[啊哈。]*$|(?:撤回|删[掉除])(?:刚才的?|那[条个])?(?:群|微信)?(?:消息|邮件|通知)。?$"
)


def is_of_no_record(words: str) -> bool:
    """我先撤了 is a goodbye; 能来就来 keeps the leave; a message in a chat is none of our records."""
    return _OF_NO_RECORD.search(words) is not None


_ONLY_A_SLIP = phrase(
    "(?>[，。！ ]|不请|不对|不好意思|抱歉|[哎啊哦呀]|手滑了?|算了|(?<![请批签验交])[发说弄搞点按打记登]?错了|刚[才刚]?的?|[那这上]一?[条个]|最后|一条|把|那|就|帮我|给我|麻烦|请|谢谢"
    "|撤[销回掉]?|取消|删[掉除]?|作废|[一下了吧])*"
)


def says_more_than_undo(words: str) -> bool:
    """庭改期了，撤销; 先发的那条撤销: the rest may tell which of two is meant."""
    return _ONLY_A_SLIP.fullmatch(words) is None


_OF_A_LEAVE = phrase("请错|不请|假|能[来去]|出差|庭")


def is_of_a_leave(words: str) -> bool:
    return _OF_A_LEAVE.search(words) is not None


_UNDOES_THE_LAST = phrase(
    "(?<![^，。 ])(?:那?[先就还是]*|能?把刚才[那这]?[条个]?的?)(?:撤[销回掉了]来?|删[掉除了])[一下了吧吗啊]*(?![^，。？ ])"
)


def undoes_the_last(words: str) -> bool:
    """In a clause of its own, which names nothing else."""
    return _UNDOES_THE_LAST.search(words) is not None
