"""为什么; 谁负责; 我们呢; 一共几个人: questions without a subject, after an answer that has listed several [decision 86]."""

from enum import Enum

from bot.language.phrase import phrase

_SO, _END = "(?:那么?|[，。 ])*", "[呢啊呀吗？?。 ]*"
_THEY = "(?:他们|这[些几两三俩][个家]?(?:支部)?|那[些几两三俩][个家]?(?:支部)?)"


class Asks(Enum):
    """Each with the words that are all of the message."""

    THEIR_POINTS = f"{_THEY}?都?是?(?:为什么|为啥|什么原因)(?:(?:只有|才|是|只能评?)[三四]星)?|{_THEY}?[都各]?(?:扣了(?:多少|几)分|扣分了)|{_THEY}(?:今年呢|[都各]?(?:多少|几)分)"
    WHO_IS_IN_CHARGE = "[是由]?谁在?(?:来)?负责的?|(?:责任|负责)人是谁"
    THEIR_SECRETARIES = f"{_THEY}的?书记都?是谁"
    OF_OUR_OWN = "(?:我们|咱们?)(?:支部)?(?=呢)"
    HOW_MANY_PEOPLE = "(?:一共|总共|共)有?(?:几|多少)个?人"
    WHO_IS_TOO_LATE = "有没?有?[逾超过]期的|(?:那几个)?[逾超过]期的[是有]谁"


_PATTERNS = {one: phrase(f"{_SO}(?:{one.value}){_END}") for one in Asks}
LONGEST = 18


def asked_of_them(words: str) -> Asks | None:
    fitting = (one for one, pattern in _PATTERNS.items() if pattern.fullmatch(words))
    return next(fitting, None) if len(words) <= LONGEST else None
