"""上午跟小郑聊了半个钟头，算不算谈心谈话: a question that tells of a deed, and says which [decision 150]."""

from bot.language.intents import Intent, Reading, Waiting
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import PART
from bot.language.marking.mood import denies, supposes
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.fills import fill

_LOG_IT = phrase(
    "(?:[好行]的?|那|就|先|你|麻烦|请|[给帮替][我俺]?|[， ])*(?:登记?|记)(?:上|一?下|(?=[吧呗]))[吧呗啊嘛。！]*"
)
_WHETHER = phrase(
    "[，。 ]*(?:这[个样种]?)?(?:能不能|能否|可否|能|可以)?(?:(?<!打)算(?!不?算?(?:迟到|早退|缺))|属于|计入).*"
)
_A_TALK = phrase("谈[心话]")


_IF_SO = phrase(f"(?P<asked>.*算.*?)[，。？ ]*(?:[能算是行]|可以)的话，?{_LOG_IT.pattern}[~～]*")


def before_if_so(words: str) -> str:
    """…能算自学不？能的话帮我记上: the question; empty where no such wish follows it."""
    found = _IF_SO.fullmatch(words) if "的话" in words else None
    return found["asked"] if found else ""


def only_says_log_it(words: str) -> bool:
    return _LOG_IT.fullmatch(words) is not None


def wants_it_logged(words: str, waiting: Waiting) -> bool:
    """帮我登记一下, to 需要登记学习吗."""
    return waiting.question.startswith("需要登记") and only_says_log_it(words)


def deed_in(asked: Said) -> list[Reading]:
    """Nothing where it is only thought of, lacks something, or is of a kind that the question itself offers to log."""
    day, told = asked.glance(Tense.PAST), asked.aside().part(_WHETHER.sub("", asked.text))
    has_been = day <= asked.today if day else asked.first(PART) is not None
    if not has_been or denies(told.words) or supposes(told.words):
        return []
    if asked.says(Cue.OF_SERVICES):
        return fill(asked, Intent.LOG_ACTIVITY)
    if asked.says(Cue.WHETHER_SELF_STUDY_COUNTS):
        found = [one for one in fill(told, Intent.LOG_STUDY) if "minutes" in one.slots]
    elif asked.has(_A_TALK):
        found = fill(told, Intent.LOG_TALK)
    else:
        found = [one for one in fill(told, Intent.LOG_ACTIVITY) if one.slots.get("activity") == "training"]
    return found if asks_whether_it_counts(asked.words) and not told.questions else []


def asks_whether_it_counts(words: str) -> bool:
    return _WHETHER.search(words) is not None
