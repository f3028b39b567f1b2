"""你好…, …麻烦你了: what is said for politeness before and behind a message changes nothing of it [decision 77]."""

from bot.language.phrase import phrase

ON_SECOND_THOUGHT = "(?:不对|[说记搞弄发传归放]?错了|等等|算了|[哦嗯哎呀，。！ ])*"
"""What may stand before the few words that put something right."""
_PAUSE = "[，,。.！!、~～… \n]"
_YOU = "小?同志|小?助手"
_OPENING = (
    "[你您]好(?![像好久歹意多几]|不[好容])[啊呀]?|(?:早上|上午|中午|下午|晚上)好(?![像好久多几了的]|[学开])[啊呀]?|(?:实在|真是?|很)?(?:不好意思|抱歉|对不起)[啊呀哈]?"
    "|打扰(?:[你您]?了|[你您]?一下)[啊哈]?"
)
_BEFORE = phrase(f"(?>(?:(?:(?:{_YOU}){_PAUSE}?)?(?:{_OPENING})(?:(?:{_YOU})(?!们))?{_PAUSE}*+){{1,3}})")
_THANKS = (
    "(?:(?<![说声示句])(?:非常|十分|万分|先)?(?:谢谢|多谢|(?<=非常|十分|万分)感谢|唔该晒?)[你您]?|(?<![不别太用必再劳])(?:给[你您]添麻烦|麻烦[你您]|(?:今天)?辛苦[你您]|拜托[你您]?|有劳[你您]?)(?=[了啦]))[了啦]?"
    f"|(?<={_PAUSE})(?:(?:麻烦|辛苦)[了啦]|(?:非常|十分|万分)?感谢[你您]?了?)"
)
_WISH = f"祝?[你您]?(?:元旦|新年|春节|节日|周末|中秋|国庆)(?:快乐|愉快)[啊哈呀]?{_PAUSE}{{0,3}}"
"""Behind thanks it is to us; alone it may be what others are to be told."""
_BEHIND = phrase(f"{_PAUSE}{{0,3}}(?:(?:{_THANKS})[啊哈呀]?(?:{_YOU})?{_PAUSE}{{0,3}}){{1,3}}(?:{_WISH})?$")
_ECHO = phrase(
    f"(?:哪一?[天个条次]|几[点号分]|多长时间|多久|跟谁)[啊呀]{_PAUSE}+(?![^，。]*[？?吗呢谁哪几])(?=就[^？?]+$|[^？?]+[吧呗]。?$)|我问你{_PAUSE}*(?![的了呢])(?=.{{3,}}(?:谁|哪|什么|多少))"
)
"""哪天啊，就明天呗: he says the question over before he answers it."""
_DICTATES = phrase("主题(?!党日)|题目|告诉|转告|[跟和给].{1,4}[说讲]一?[声下].{2,}")
"""Behind these, thanks without a pause before them are part of the words."""
_MAY_END_SO = phrase("[谢烦苦托劳该]")
_STOPS = "。！!～~… "
_TAIL, A_WORD = 30, 6
LONGEST = 200
"""In a longer message they weigh little, and to read it twice would take too long."""


def without_courtesy(text: str) -> str:
    """And without the full stop that dictation puts behind everything; as it is where nothing else is said."""
    if len(text) > LONGEST:
        return text
    rest = without_greeting(text)
    near_the_end = max(len(rest) - _TAIL, 0)
    thanks = _BEHIND.search(rest, near_the_end) if _MAY_END_SO.search(rest, near_the_end) else None
    is_dictated = thanks is not None and thanks[0][0].isalnum() and _DICTATES.search(rest) is not None
    rest = rest[: thanks.start()] if thanks and not is_dictated else rest
    bare = rest.rstrip(_STOPS)
    rest = rest if len(bare) <= A_WORD and bare != rest and _may_waver(rest) else bare
    return rest or text


def without_greeting(text: str) -> str:
    opening = _BEFORE.match(text) or _ECHO.match(text)
    return text[opening.end() :] if opening else text


def _may_waver(words: str) -> bool:
    return trails_off(words) and _A_YES.search(words) is not None


_A_YES = phrase("[好行对是嗯批准中成过]|可以|同意")


_HEMMING = phrase(f"^(?:(?:那个|这个|[呃额唉哎]){_PAUSE}{{1,3}}){{1,3}}")
_LITTLE_WORD = phrase("(?<![哈嘿呵])哈[。！!~ ]{0,3}$")
_DOTS = phrase("(?:…|[。.，,]{2})[…。.，,]{0,12}$")


def without_fillers(text: str) -> str:
    """On one line, without hemming before it and dots behind it."""
    bare = _LITTLE_WORD.sub("", _DOTS.sub("", _HEMMING.sub("", text.strip().replace("\n", "，"))))
    return bare or text


def trails_off(text: str) -> bool:
    """确认。。。 is how some end every sentence; 行…… is not sure."""
    return _DOTS.search(text.strip()) is not None and text.rstrip(_STOPS + ".，,") not in ("确认", "确认了")


def hums(text: str) -> bool:
    """嗯 is a yes; who says 嗯…… is still thinking."""
    return trails_off(text) and _DOTS.sub("", text.strip()) in ("嗯", "恩")


def apologises(text: str) -> bool:
    return _SORRY.match(text) is not None


_SORRY = phrase(".{0,4}(?:不好意思|抱歉|对不起)")
