"""Yes, no, and words that mean nothing by themselves [talk 17]."""

from bot.language.intents import Intent, Reading
from bot.language.marking.mood import asks
from bot.language.phrase import phrase
from bot.language.text.normalise import clean

_END = r"[啊呀呢吧哈哦的嘛喔了啦咯嘞～~。！，、 …👍]*"
_YES = phrase(
    "(?:嗯+[，。 ]?)?(?:(?:确认|对的|没错|是的|正确|无误|没问题的?确认|对头|对|是)(?:无误|登记|提交"
    f"|一下)?{_END}){{1,4}}(?:就?是?(?:这样|这个|这么回事|这些|那样)(?:的|登记|记)?{_END})?(?:麻烦)?(?:登记|登|记"
    f"|提交|记上)?{_END}"
)
_NO = phrase(
    "(?:(?:那|还是|哦|啊|唉|嗯|不对)[，。 ]?)*(?:(?:取消|算了|不用登了?|不用记了?|不要了|不登了|先不登|不登记了"
    "|先不弄|先不弄了|不弄了|先不记|不记了|不用了|放弃|罢了|作罢|别登了|先别登了?|不报了|先不报了?)(?:登记|这次"
    f"|这条|本次|操作|提交|这个)?{_END}){{1,4}}"
)
_NOT_YES = phrase("^(?:是|是吧|是啊|是呀|是了)[。！]*$")


POLITE = frozenset(
    [
        "好的",
        "好",
        "好滴",
        "欧克",
        "再见",
        "拜拜",
        "好嘞",
        "好哒",
        "收到",
        "嗯",
        "嗯嗯",
        "行",
        "可以",
        "中",
        "妥了",
        "要得",
        "得嘞",
        "ok",
        "okk",
        "okay",
        "nice",
        "fine",
        "good",
        "great",
        "cool",
        "1",
        "谢谢",
        "多谢",
        "感谢",
        "辛苦了",
        "辛苦",
        "明白",
        "明白了",
        "知道了",
        "知道",
        "已知晓",
        "收到谢谢",
        "好的谢谢",
        "麻烦了",
        "👌",
        "👍",
    ]
)


_WISHES = phrase(
    "^(?:祝(?=[你您大各领小贺好福节新元春周工身顺一全同])|恭喜|恭祝|祝愿|节日|新年|辛苦|感谢|谢谢|多谢|晚安|早安|早上好|下午好|晚上好|大家好)|再见$|^好.?[， ]?(?:辛苦|麻烦)[你您]?[啦了]$|快乐|万事如意|新年好"
)


_PARTS_OR_LAUGHS = phrase(
    "^(?:(?:好[的嘞滴哒]?|行|成|嗯|哦|那|就|先这样|这样吧|放心|知道了|明白了|晓得了|(?:麻烦|辛苦|有劳)[你您]++|[多谢]谢[你您了啊哈]*+|早点?(?:休息|歇)[到着]?|回头(?:说|聊)"
    "|我?(?:先|要|得|也)?(?:去)?(?:出车|开庭|忙|下班|吃饭|上庭|走)(?>(?:去)?)|没[啥有]?事儿?[了咧]|[哈啊呀哟啦了吧咧]|，| )+"
    "|(?:好的?|行|嗯|那|我们|咱们|，| )*(?:[明后]天|待会儿?|回头|到时候?|周[一二三四五])见|[哈嘿呵嘻]{2,})$"
)


_ONLY_A_REASON = phrase("我?[要得]?(?:开庭|出车)。?")


def is_only_in_court(text: str) -> bool:
    """我去开庭了 takes leave of us; 要开庭 tells why he cannot come, and waits for an answer."""
    return _ONLY_A_REASON.fullmatch(text) is not None


def is_polite(text: str) -> bool:
    """Words that ask for no answer."""
    return are_polite(clean(text)) and not is_only_in_court(text)


def are_polite(words: str) -> bool:
    """The same of words that are clean already."""
    said = words.strip(" 。.，,~～！!").lower()
    polite = said in POLITE or not said or _WISHES.search(said) or _PARTS_OR_LAUGHS.match(said)
    return bool(polite) and not said.endswith(("吗", "咩", "不", "没", "？")) and not asks(said)


def settled(text: str) -> Reading | None:
    """confirm or cancel, when the message is nothing else."""
    if len(text) > 24:
        return None
    if text.strip("。！, ") == "已知晓":  # what the notice about data asks for
        return Reading(Intent.OTHER)
    if _YES.fullmatch(text) and not _NOT_YES.match(text):
        return Reading(Intent.CONFIRM)
    if _NO.fullmatch(text):
        return Reading(Intent.CANCEL)
    return None
