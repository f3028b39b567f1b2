"""刚才那个提醒帮我定上; 前面的提醒内容改成…: who comes back to the card of his own reminder names it first [decision 101]."""

from bot.language.phrase import phrase

_POINTS = phrase(
    "(?:[嗯哦啊好的，。 ]|对了|那个?(?=刚))*(?:刚才?|前面|之前|昨天)的?(?:那个)?(?:提醒|闹钟)[啊，。 ]*(?P<rest>.{2,24})"
)
_SO_BE_IT = phrase(
    "(?:没(?:错|问题)[，。 ]?)?(?:就|[帮给]我)*(?:确认|[定设][上好]?|按那个时间)(?:一下)?[吧哈啊。]*"
)


def rest_of(words: str) -> str:
    """What he says to it; empty where he does not name it."""
    found = _POINTS.fullmatch(words)
    return found["rest"] if found else ""


def is_a_yes(rest: str) -> bool:
    return _SO_BE_IT.fullmatch(rest) is not None


_NO_REMINDER = phrase(
    "(?:不[是对][，。 ]?){1,3}不[要用]提醒(?:我)?了[。！]?|(?:[^，。]{2,8}，){0,2}刚才?的?(?:那个)?提醒不[要用]了[。！]?"
)


def wants_no_reminder(words: str) -> bool:
    """不是不是，不要提醒了"""
    return _NO_REMINDER.fullmatch(words) is not None
