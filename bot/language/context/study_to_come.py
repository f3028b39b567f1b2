"""明天学习改成学党章; 改由赵磊领学; 改成线上: of a study that is still to come, something else changes than its day [decision 133]."""

from datetime import date, timedelta
from typing import NamedTuple

from bot.domain.activity import Event
from bot.language.intents import Values
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_BECOMES = "(?:改|换|调整)(?:[成为由]|(?=[学看]))"
_CHANGED = phrase(
    f"(?P<which>(?:{DAY}|{PERIOD}|{PART}|的)*{EVENT})的?(?P<what>内容|主题|题目)?(?:[， ]?不学[^，。]{{2,12}}了[， ])?{_BECOMES}(?P<new>[^，。？]{{2,30}})"
    "(?:(?:(?<=自学)|(?<=线上)|(?<=分组学.))，(?![^，。]*(?:假|告诉|通知|大家))[^，。0-9点]{2,12})?。?"
)
_WHO_LEADS = phrase(f"({NAME})(?:同志)?来?(?:领学|主?讲|带学)")
_ONLINE = phrase("(?:线上|视频会议?|网上)(?:进行|学习?|开)?")
_ITS_FORM = phrase("自学|分组|分头|各.?组|不集中")
_WHAT_IS_STUDIED = phrase(
    "(?:学习?|(?=观?看))(?P<topic>.{2,})|(?P<form>.*(?:研讨|交流|条例|精神|党章|[法典片》]))"
)
_IS_WHEN = phrase(f"{DAY}|{PERIOD}|{PART}|{TIME}|{LENGTH}")
_SAYS_MORE = phrase("[室厅楼 ]|通知|告诉|请假")
FARTHEST = timedelta(days=15)


class StudyToCome(NamedTuple):
    """Without `slots`, it is the form that changes, of which no record is kept."""

    on: date
    slots: Values


def study_changed(said: Said) -> StudyToCome | None:
    found = _CHANGED.fullmatch(said.text) if not said.asks else None
    which = said.aside().part(found["which"] if found else "")
    named = which.event()
    if found is None or named is None or named.event is not Event.FRIDAY_STUDY:
        return None
    if not named.on_friday and not _IS_WHEN.search(which.text):
        return None
    on, slots = (
        which.session_day(named, Tense.FUTURE),
        _what_is_new(said, found["new"], is_a_topic=bool(found["what"])),
    )
    return StudyToCome(on, slots) if on and slots is not None and _is_to_come(which, on) else None


_ITS_CHAIR = phrase(
    f"(?P<which>(?:{DAY}|{PERIOD}|{PART}|的)+{EVENT})[， ]?由?(?:我|{NAME})来?主持(?:[， ](?P<rest>[^假]{{2,40}}))?。?"
)


def without_its_chair(said: Said) -> str | None:
    """明天学习我主持，五楼会议室: the sentence that plans the rest; empty where there is none, None where it is of something else."""
    found = _ITS_CHAIR.fullmatch(said.text) if not said.asks else None
    day = said.aside().part(found["which"]).glance(Tense.FUTURE) if found else None
    if found is None or day is None or day <= said.today or said.glance(Tense.PAST) != day:
        return None
    return said.plain(f"计划{found['which']}，{found['rest']}") if found["rest"] else ""


def _is_to_come(which: Said, on: date) -> bool:
    """11号学习内容改成…, a week after the 11th, puts that one right."""
    return which.today < on <= which.today + FARTHEST and which.calendar.is_study_friday(on)


def _what_is_new(said: Said, new: str, *, is_a_topic: bool) -> Values | None:
    words = said.marks.plain(new).removesuffix("吧")
    if (who := _WHO_LEADS.fullmatch(new)) and (leads := said.part(who[1]).known()):
        return {"lecturer": leads[0].name}
    if _IS_WHEN.search(new) or _SAYS_MORE.search(words):
        return None
    if _ONLINE.fullmatch(words):
        return {"place": "线上"}
    if _ITS_FORM.search(words):
        return {}
    studied = _WHAT_IS_STUDIED.fullmatch(words)
    if studied is None:
        return {"topic": words} if is_a_topic else None
    return {"topic": studied["topic"] or studied["form"]}


_IS_CANCELLED = phrase(
    "^(?!.*(?:[假欠]|上[周次回]|之前|礼拜)).*(?:学习(?:取消|不搞|停)了?.*补|取消了?的(?:学习|那)|^(?:今天|明天|周五|[这本]周)?(?:取消|不[搞学]|停)了.*补)"
)
_WAS_CANCELLED = phrase("(?:【请确认】取消|已取消：[^。]*)周五学习")
_ONLY_WHETHER = phrase("那?还?(?:[要用]不[要用]补|[要用]补.{0,2}[吗不么])[啊呀？]*")


def is_of_a_cancelled_one(text: str, shown: str) -> bool:
    """周五学习取消了要不要补; 那要不要补, of the one that he has just called off."""
    return bool(_IS_CANCELLED.search(text) or (_ONLY_WHETHER.fullmatch(text) and _WAS_CANCELLED.match(shown)))
