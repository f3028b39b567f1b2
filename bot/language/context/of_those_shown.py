"""为什么; 谁负责; 我们呢; 一共几个人: questions without a subject, after an answer that has listed several [decision 86]."""

from enum import Enum

from bot.language.phrase import phrase

_SO, _END = "(?:那么?|[，。 ])*", "[呢啊呀吗？?。 ]*"
_THEY = "(?:他们|这[些几两三俩][个家]?(?:支部)?|那[些几两三俩][个家]?(?:支部)?)"


class Asks(Enum):
    """Each with the words that are all of the message."""

    THEIR_POINTS = f"{_THEY}?都?是?(?:为什么|为啥|什么原因)(?:(?:只有|才|是|只能评?)[三四]星)?|{_THEY}?[都各]?(?:扣了(?:多少|几)分|扣分了)|{_THEY}(?:今年呢|[都各]?(?:多少|几)分)"
    WHO_IS_IN_CHARGE = "[是由]?谁在?(?:来)?负责的?|(?:责任|负责)人是谁"
    THEIR_SECRETARIES = (
        f"{_THEY}的?书记(?:分别|[都各])?(?:是谁|是哪[些几]位?|叫[啥什]么?(?:名字)?|名单(?:给我|[列发]一?下)?)"
    )
    OF_OUR_OWN = "(?:我们|咱们?)(?:支部)?(?=呢)"
    HOW_MANY_PEOPLE = "(?:一共|总共|共)有?(?:几|多少)个?人"
    WHO_IS_TOO_LATE = "有没?有?[逾超过]期的|(?:那几个)?[逾超过]期的[是有]谁"


_PATTERNS = {one: phrase(f"{_SO}(?:{one.value}){_END}") for one in Asks}
LONGEST = 18


_AT_ONE_END = phrase(
    "(?:排名?)?(?:(?:最后面?|倒数|垫底|排在?最?后面?)的?|(?:排在?)?最?前面?的?)那?[一两二三四五1-5][个家名](?:支部)?[都各是]*"
    f"(?:扣分?在哪[儿里]?了?|(?:为什么|为啥)(?:扣分|这么低)?|扣了(?:什么|啥|多少)分?|(?:多少|几)分|的?扣分明细){_END}"
)


def is_of_one_end(words: str) -> bool:
    """最后那两个都扣在哪了"""
    return _AT_ONE_END.fullmatch(words) is not None


def asked_of_them(words: str) -> Asks | None:
    fitting = (one for one, pattern in _PATTERNS.items() if pattern.fullmatch(words))
    return next(fitting, None) if len(words) <= LONGEST else None
