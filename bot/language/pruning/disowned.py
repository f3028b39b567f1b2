"""以上是我瞎编的; 闺女落下的钢琴课补完了: a whole report, and beside it that it is none, or not of the branch [talk 1, 18]."""

import re

from bot.language.intents import Intent
from bot.language.marking.marks import DAY, EVENT, ITEM, NAME, PART
from bot.language.marking.mood import without_quotes
from bot.language.marking.said import Said
from bot.language.marking.turns import OH, PAUSE, TAKES_BACK
from bot.language.phrase import phrase
from bot.language.weighed.not_done import KIN

_MADE_UP = (
    f"我[^，。]{{0,3}}编的(?=[{PAUSE}]|$)|别当真|仅作演示|假条范文|(?:主持词|新闻)[^，。]?[初草]?稿[^，。]{{0,2}}[：，]|预写|做个模板|别真[登记]|不是真的|看个格式"
    "|那是骗你|骗你的|哪有的事|想得美|我倒是?想[说这]|最想说的|想想而已|跟支部[^，。]{0,3}(?:不相干|没关系|无关)"
)
_TOLD_BY_OTHERS = "^(?:小道消息|外面传|公众号上看|我?(?:同学|朋友|战友)说他们)|瞎传|做了个梦"
_HAS_NOT_HAPPENED = (
    "早知道[^。]*就(?:参加|去|来)了|要不是[^。]*这会儿?都|^换了我|^倘若|如遇[^，。]{1,4}则|^改天得"
    "|离[^，。]{1,4}还早|谈不上开|会都没开|(?:现在|眼下)(?:先不报|还没发现)|的话再考虑|[读看]完再回|^[^，。我]{1,6}以为[^，。]*了，(?:其实|实际上?)[还并]?没有?(?=[，。呢]|$)"
)
_IS_NONE = phrase(f"{_MADE_UP}|{_TOLD_BY_OTHERS}|{_HAS_NOT_HAPPENED}")
_MAY_BE_NONE = phrase(
    "^[^，。]*(?:但凡|电视剧里|电影里|小说里|想当年)[^昨今]*$|按理说.*按理说|要是[^，。]*成了"
)
"""These are said beside real reports, too."""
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


def is_disowned(said: Said, intent: Intent, *, in_doubt: bool) -> bool:
    """Not where he asks in so many words that it be written down."""
    if intent in _OF_ANOTHER and _OF_ANOTHER[intent].search(said.words) and said.event() is None:
        return intent is Intent.LOG_MEETING or not said.has(_A_COLLEAGUE)
    if intent is Intent.LEAVE and said.outside() and said.has(_FROM_IT) and "家长" not in said.words:
        return True  # 明天的干警大会我请假
    words = without_quotes(said.words)
    is_none = _IS_NONE.search(words) or (in_doubt and _MAY_BE_NONE.search(words))
    return bool(is_none) and not _ALL_THE_SAME.search(said.words)


_HE_STUDIED = phrase(
    f"(?:{DAY}|{PART}|[早晚])*({NAME})(?:同志)?(?:{DAY}|{PART}|[早晚]|已经|也|在家)*自学了(?!.*我(?!们))"
)


def is_a_colleagues(said: Said) -> bool:
    """于到昨晚自学了2小时: it would go on the speaker's record."""
    found = _HE_STUDIED.match(said.text)
    return found is not None and said.marks.value(found[1]).person not in (None, said.speaker)


_A_COLLEAGUE = phrase(NAME)
_FROM_IT = phrase(f"^[^{PAUSE}]*{EVENT}我?(?:要|想|得)?请个?假")


_LATER = (
    "我?(?:先|再|得)+(?:去?[看问核查想]|检查)[^，。]{0,8}|我?问[问下][^，。]{0,6}|(?:回头|改天|看完)再[说报签批]吧?"
    f"|(?:{DAY}|{PART})再[说报签批]吧?|等[^，。]{{2,8}}(?:一起交|再[说报交])|让{NAME}[批定]吧"
)
_NOT_AT_ALL = (
    "那?没事了|(?:这[个条])?(?:不用记了?|不算|先别[记登交报]?|先不(?:通过|[交报批签]))|我?还是(?:赶回来|去|来)吧|这个已经[报登记]过了"
    "|[^，。]{0,6}(?:还没谈|没谈成)|那是去年|我打电话[^，。]{0,6}"
)
_GIVES_UP = phrase(f"[{PAUSE}][{OH}]*(?:{_LATER}|{_NOT_AT_ALL})[了啊哈吧。！]*$")
_TURNS = phrase(f"{TAKES_BACK.pattern}|(?<=[{PAUSE}])[哦噢]|(?<=[{PAUSE}])这条先别")


def is_given_up(said: Said) -> bool:
    """签收，算了，明天再说: he turns back, and ends with that."""
    ends, turn = _GIVES_UP.search(said.text), _TURNS.search(said.text)
    if ends is None or turn is None or turn.start() > ends.start() + 1:
        return False
    return not re.search(f"{ITEM}|{NAME}|{DAY}", said.text[turn.end() : ends.start()])
