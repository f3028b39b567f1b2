"""以上是我瞎编的; 闺女落下的钢琴课补完了: a whole report, and beside it that it is none, or not of the branch [talk 1, 18]."""

from bot.language.intents import Intent
from bot.language.marking.marks import EVENT, NAME
from bot.language.marking.mood import without_quotes
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.pruning.turns import PAUSE
from bot.language.weighed.not_done import KIN

_MADE_UP = (
    "瞎编|我编的|别当真|练手|仅作演示|例句|[范例]文(?![明件书化])|(?:主持词|新闻|讲话)[^，。]?[初草]?稿[^，。]{0,2}[：，]|预写|做个模板|别真[登记]|不是真的|看个格式"
    "|那是骗你|骗你的|哪有的事|想得美|我倒是?想[说这]|最想说的|想想而已|跟支部[^，。]{0,3}(?:不相干|没关系|无关)"
)
_TOLD_BY_OTHERS = "^(?:小道消息|外面传|听讲|公众号上|我?(?:同学|朋友|战友)说他们)|瞎传|做了个梦|电视剧里|电影里|小说里|回忆录|邻[市县]|想当年"
_HAS_NOT_HAPPENED = (
    "但凡|早知道[^。]*就(?:参加|去|来)了|要不是[^。]*都[^，。]{1,3}了|按理说|^换了我|^倘若|如遇[^，。]{1,4}则|要是[^，。]*成了|^改天得"
    "|离[^，。]{1,4}还早|谈不上开|会都没开|还不至于|(?:现在|眼下)(?:先不报|还没发现)|的话再考虑|[读看]完再回"
)
_IS_NONE = phrase(f"{_MADE_UP}|{_TOLD_BY_OTHERS}|{_HAS_NOT_HAPPENED}")
_ALL_THE_SAME = phrase(
    f"[帮给替]我[登记签请]|(?<![别不真])[登记](?:一下|上)|(?<![别不真])登记(?=[{PAUSE}]|$)|正式|[委组]会[^，。]{{0,2}}开了|(?:学习|党课|党日)[^。]*请个?假"
)

_AT_HOME = f"{KIN}|我?家里?的?(?:阿姨|保姆|司机|钟点工)|孩子[爸妈]"
_OF_A_LESSON = "(?:钢琴|画画|舞蹈|游泳|英语|数学|奥数|书法|兴趣|学校的|网球|辅导|培训班的)课"
_OF_ANOTHER = {
    Intent.LOG_MEETING: phrase("^[^，。]*(?:(?:债权人|业主|业委|股东)[^，。]{0,3}会|梦见)"),
    Intent.LEAVE: phrase(f"^(?:我家?)?(?:{_AT_HOME})[^{PAUSE}我]{{0,3}}请[病事]?假[^我]*$"),
    Intent.MAKE_UP: phrase(f"^[^党]*{_OF_A_LESSON}(?![^。]*(?:学习|我[^，。]*补))"),
}


def is_disowned(said: Said, intent: Intent) -> bool:
    """Not where he asks in so many words that it be written down."""
    if intent in _OF_ANOTHER and _OF_ANOTHER[intent].search(said.words) and said.event() is None:
        return intent is Intent.LOG_MEETING or not said.has(_A_COLLEAGUE)
    if intent is Intent.LEAVE and said.outside() and said.has(_FROM_IT) and "家长" not in said.words:
        return True  # 明天的干警大会我请假
    return _IS_NONE.search(without_quotes(said.words)) is not None and not _ALL_THE_SAME.search(said.words)


_A_COLLEAGUE = phrase(NAME)
_FROM_IT = phrase(f"^[^{PAUSE}]*{EVENT}我?(?:要|想|得)?请个?假")
