"""说早了，先别报; 没那么多，30: few words that take back, or put right, what has just been written [decision 205]."""

from bot.language.phrase import phrase

_NOT_TO_BE_ENTERED = phrase(
    "(?:(?:算了|那就|还是|先|暂时|就|这[个条])*(?:别|莫|甭|不要|不用)给?我?(?:上?报|提交|登记?|记)[了啦吧啊]*)"
)
_OF_A_PROBLEM = phrase("([0-9]{1,3})号(?:问题|那条|的)?(?:(?:还|其实)(?:差|没)[^，。]{0,4}|不对)?")
_NAMES_MORE = phrase(
    "[0-9]|提醒|通知|以后|下次|别的|其[他余]|[明后今昨前]天|周.|理由|事由|原因|内容|名字|时[长间]"
)
_CLAUSE = phrase("[^，。；！ ]+")
_ANOTHER_FIGURE = phrase(
    "(?:(?:[打写记说]错了|手滑了?|没那么[多久长]|不止|[记写报][多少]了|哦|啊)[，。 ]*)+(?:应该|其实)?(?:只?有|是)?"
    "(?P<minutes>[1-9][0-9]{1,2})(?:[，。 ]+[多少][打按写]了?[一个0-9]{1,3})?[。！]?"
)
_IN_MINUTES = phrase("已登记：[^。]*自学，[0-9]+分钟")
_RECEIPT = phrase("已登记[：谈补]|已提交[0-9]|请假[^。]*已转[^。]*批准")
MAY_BE_ONE = phrase("[别莫甭]|不[要用]|^[^0-9]{2,12}[0-9]{2}")
LONGEST = 24


def is_taken_back(words: str) -> bool:
    """All of it: nothing is named that might be only a part, or something else."""
    clauses = _CLAUSE.findall(words) if len(words) <= LONGEST else []
    return any(map(_NOT_TO_BE_ENTERED.fullmatch, clauses)) and not _NAMES_MORE.search(words)


def was_written(shown: str) -> bool:
    return _RECEIPT.search(shown) is not None


def problem_taken_back(words: str) -> str:
    """2号还差点，先别报: its number; else empty."""
    which = _OF_A_PROBLEM.match(words)
    return which[1] if which and is_taken_back(words[which.end() :]) else ""


def with_its_unit(words: str, shown: str) -> str:
    """After a study that was told in minutes; else empty."""
    found = _ANOTHER_FIGURE.fullmatch(words) if _IN_MINUTES.search(shown) else None
    return f"不对，是{found['minutes']}分钟" if found else ""
