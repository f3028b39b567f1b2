"""能帮我把高翔的假批了吗; 跟所有支部说一下，……: an order that is put politely, in the words of a plain one [decision 194]."""

from bot.language.phrase import phrase
from bot.language.text.courtesy import without_courtesy

LONGEST = 160
_FOR_ME = "(?:麻烦[你您]?)?(?:[帮替给]我|帮忙)"
_SAID_TO_US = "通知|告诉|转告|提醒我|[跟和][^，。]{2,8}说|把[^，。]{0,12}[0-9]号|给[^，。我]{2,6}支部"
_WOULD_YOU = phrase(
    f"(?:请问)?[你您]?(?P<asks>能不能|能否|可不可以|可否)?(?(asks)|(?<![不才就都也只])(?:能|可以))"
    f"(?:{_FOR_ME}|(?={_SAID_TO_US}))(?P<order>[^，。？?]{{2,40}}?)(?(asks)[吗么]?|[吗么])[啊呀]?(?:[，。？?]+|$)"
)
_WANTS_TO_KNOW = phrase("告诉我|算|怎么|如何|什么|[哪谁]|如果|要是|的话")

_BRANCHES = "(?:各个?|所有|每个|全部)党?支部"
_MEMBERS = "(?:全支部|支部的?(?:所有人|全体党员|每[个位]党员))"
_THEM = f"(?:(?P<branches>{_BRANCHES})|{_MEMBERS})"
_NOTICES = (
    phrase(f"(?:请|麻烦|帮我)*[跟和]{_THEM}说一?[声下][，： ]?(?P<words>.{{6,}})"),
    phrase(f"(?:请|麻烦|帮我)*通知(?=[每各]个){_THEM}[，： ]?(?P<words>.{{6,}})"),
    phrase(
        f"(?s)(?:通知：\\s*)?(?P<words>(?!把).{{6,}}?)[，。\\s]+(?:请|麻烦|帮我)*(?:把这[条个件]?事?)?(?:发送?[给至到]|通知到){_THEM}。?"
    ),
)
MAY_BE_POLITE = phrase(f"(?:能|可[以否]).*(?:我|忙|{_SAID_TO_US})|{_BRANCHES}|{_MEMBERS}")


_WILL_IT_DO = "(?:可以|阔以|行|好|成|中|要得|ok|OK|方便)"
_SOFT_HEAD = phrase(
    "(?:(?:请问|你看看?|那么?)，?)?(?:能不能|能否|可否|可不可以|是不是可以|要不(?:然|还是))(?:麻烦[你您]?)?(?:[帮替给]我)?|方便的话[^，。]{0,7}，"
)
_SOFT_TAIL = phrase(
    f"(?:[，。 ]?(?:[你您](?:看|瞅){{1,2}}|这样)?能?{_WILL_IT_DO}(?:[吗嘛么伐]|不{_WILL_IT_DO}?)"
    "|[，。 ](?:应该)?没问题吧|[，。 ]不知道?(?:方不方便|行不行|可不可以)|[，。 ](?:能不能|能|可以|麻烦你?)(?:帮我|帮忙|给我?)[改弄办撤]一?下[吗不么]?)"
    "[啊呀？?。]*$"
)


def without_its_softening(words: str) -> str:
    """能不能改成2小时; 撤了，可以吗. Empty where it has none. Whether it is an order at all, these words do not tell."""
    if len(words) > LONGEST or _WANTS_TO_KNOW.search(words):
        return ""
    words = without_courtesy(words)
    head = _SOFT_HEAD.match(words)
    plain = _SOFT_TAIL.sub("", words[head.end() :].rstrip("吗吧？?。") if head else words)
    return plain if plain != words else ""


def as_a_plain_order(words: str) -> str:
    """Empty where it is no such thing."""
    if len(words) > LONGEST or not MAY_BE_POLITE.search(words):
        return ""
    plain = words if _WANTS_TO_KNOW.search(words) else _WOULD_YOU.sub(r"\g<order>，", words, 1).rstrip("，")
    notice = next(filter(None, (one.fullmatch(plain) for one in _NOTICES)), None)
    if notice is not None:
        return f"通知{'各支部' if notice['branches'] else '大家'}：{notice['words']}"
    return plain if plain != words.rstrip("，") else ""
