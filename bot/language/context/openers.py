"""发个通知; 我想提个意见; 我要登记自学: people say what they are about to do, and wait to be asked [decision 114]."""

from bot.language.marking.marks import DAY, EVENT, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WANTS = "(?>(?:[请帮替麻烦你，。 ]|给?我|想|需?要|先|来)*)"
_END = "[吧啊呀哈呗嘛。！]*"
_ALL = "(?:大家|大伙儿?|各支部|[全本]?支部|全院|全体(?:党员|同志)?)"
_A_NOTICE = phrase(
    f"{_WANTS}(?:[给向]?{_ALL})?(?:群?发布?|下发?)一?[个条份下则]{_ALL}?(?:通知|消息|话){_END}"
)
_AN_OPINION = phrase(
    f"{_WANTS}(?:[给向跟](?:支部|书记|组织))?(?:提一?[个点条]小?(?:意见|建议)|反映一?[个下点](?:问题|情况|意见))(?:{_END}|[，：。 ]+(?P<words>.{{6,}}))"
)
_IN_CONFIDENCE = phrase("匿名|举报|不想让|别让|保密|[，：。 ].*(?:书记)")
_OWN_STUDY = phrase(
    f"{_WANTS}(?:(?:登记|记录?)一?[下个次]?自学|自学(?:打卡|登记))(?:[， ]是?[今昨前]天的)?{_END}|自学。?"
)
_TO_ALL_BRANCHES = phrase(
    "(?P<words>.{8,}?)[，。 ]+(?:请|帮我)?(?:通知下去|通知(?:一下)?各个?支部(?:书记)?(?:一下)?)[吧。]*"
)


def begins_a_notice(words: str) -> bool:
    return _A_NOTICE.fullmatch(words) is not None


_NAMES_WHO_IS_TOLD = phrase(
    f"{_WANTS}(?:通知(?:一下)?(?:[几各]位)?(?:支委|第?[一二三四五1-5]党?小?组|各支部书记)们?(?:的人|一下)?|跟[^，。我]{{2,3}}说(?:一?下|一声)){_END}"
)


def names_who_is_told(words: str) -> bool:
    return _NAMES_WHO_IS_TOLD.fullmatch(words) is not None


def opinion(words: str) -> str | None:
    """His words for the secretary; empty where he has only said that he has some."""
    found = _AN_OPINION.fullmatch(words)
    return None if found is None or _IN_CONFIDENCE.search(words) else found["words"] or ""


def begins_his_study(words: str) -> bool:
    return _OWN_STUDY.fullmatch(words) is not None


def for_all_branches(words: str) -> str:
    """…，通知下去"""
    found = _TO_ALL_BRANCHES.fullmatch(words)
    return found["words"] if found else ""


_OWED = phrase("[没未]有?[开登交签报]|抓紧")


def tells_what_is_owed(words: str) -> bool:
    return _OWED.search(words) is not None


_ITS_DAY = phrase(
    f"是?{DAY}{PART}?(?:[谈聊]?的(?:事[儿情]?)?)?。?$|{DAY}{PART}?[，。 ](?!.*(?:假|{EVENT}|学|{DAY}|会|整改|谈|还有|另外|我))"
)


def begins_with_its_day(said: Said) -> bool:
    """As a clause of its own, and no other matter follows."""
    return _ITS_DAY.match(said.text) is not None


_HIS_OWN = phrase("我(?!们)|自学|自己|在家")


def is_its_topic(said: Said) -> bool:
    """学习纪律处分条例, while he is being asked about a meeting: no study of his own."""
    return not said.has(_HIS_OWN) and not said.names_a_day() and said.minutes() is None
