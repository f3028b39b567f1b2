"""取消。2号改好了: a no to what waits, and then a matter of its own."""

import re

from bot.language.phrase import phrase

_NO_FIRST = phrase(
    "(?:[，。！、… ]|不对|不是|别|错了|哎呀?|等等|等下|那|先)*(?:都不是(?=我|[，。 ])|算了|作废|重来|取消|不用了?|不要了|不登记?了?|别登记?了?|不是问题|不是[带传]话[呀啊]?|(?:不是|没说|没要|没让你)(?:要|让你)?(?:登记?|记|报|撤)[^，。]{0,8})(?:吧|了|啊|掉|这条|刚才的?)*(?:[，。；！、…,. \n]+|(?=我要)|(?<=都不是)(?=我))(?P<rest>.{3,})",
    re.DOTALL,
)
_HE_MEANT = phrase(
    "(?:别|不要|不对|不是不是|不用)[^我]{0,16}[，。！,! ]我(?:是|的意思是)(?:说|想|要|让你)(?P<rest>.{4,})"
)


def after_a_no(text: str) -> str:
    """What is said behind a plain no; empty where there is none, or nothing behind it."""
    found = _NO_FIRST.fullmatch(text.strip()) or _HE_MEANT.fullmatch(text.strip())
    return found["rest"] if found is not None else ""


_NOT_THAT = phrase(
    "(?:[哎啊哦唉，。 ]|不对)*(?:我说的)?不是[^，。 是]{1,10}?(?:[，。 ]+(?:而?是|我[要说]的?是?)?|而?是)(?P<rest>.{4,})",
    re.DOTALL,
)


def instead_of_that(text: str) -> str:
    """不是催办。通知雷震：…; 不是开会的事儿是催整改: what is wanted in the place of what was shown."""
    found = _NOT_THAT.fullmatch(text.strip())
    return found["rest"] if found is not None else ""


_NOT_THIS_ONE = phrase("^(?:不[是对要](?:[这呢]一?[个条])?|[这那]一?[个条]不要了?)[，。！ ]+")


def without_its_no(words: str) -> str:
    return _NOT_THIS_ONE.sub("", words)
