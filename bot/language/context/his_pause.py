"""延长到月底, 取消暂停, 下周一恢复提醒: what is said of a pause of one's reminders, in full [decision 173]."""

import re
from datetime import date, timedelta

from bot.language.intents import SHOWN_FIRST, Reading
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, LENGTH, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

MAY_BE_OF_A_PAUSE = phrase("^(?=.{2,14}$).*(?:暂停|免打扰|恢复|撤|(?<!签)到[0-9下周月明后年元])")
FARTHEST = 90
"""Days: a time that would be further ahead has been."""
_RESUME = "恢复提醒"
_HAS_BEGUN = phrase(f"不再提醒您。.*“{_RESUME}”。$")
_IS_TO_BEGIN = phrase("好的，([0-9]+月[0-9]+日)")
_ENDS_IT = phrase("(?:取消|撤销|解除|关闭|结束)(?:暂停(?:提醒)?|免打扰)吧?。?")
_TAKES_IT_BACK = phrase("(?:算了，?)?(?:撤[销回]|不用?暂停了)吧?。?")
_ANOTHER_END = phrase(f"(?:不对|说错了|还是|，){{0,2}}(?:改成?|延长?|是)?到(?P<end>{DAY}|{PERIOD})吧?。?")
_FROM_THEN_ON = phrase(f"从?(?P<then>{DAY}|{PERIOD})(?:开始|起)?再?{_RESUME}吧?。?")


def of_his_pause(said: Said, shown: str, since: date | None) -> str:
    """After our last answer; empty where it is of none. `since`: today where one is on, else when one is to begin."""
    begins = f"从{since.month}月{since.day}日起" if since and since > said.today else ""
    said, has_begun = as_days(said).aside(), _HAS_BEGUN.search(shown)
    if _ENDS_IT.fullmatch(said.text) or (has_begun and _TAKES_IT_BACK.fullmatch(said.text)):
        return _RESUME
    if has_begun and (other := _ANOTHER_END.fullmatch(said.text)):
        begins = "".join(f"从{one}起" for one in _IS_TO_BEGIN.findall(shown))
        return f"{begins}暂停提醒到{said.plain(other['end'])}"
    later = _FROM_THEN_ON.fullmatch(said.text) if since else None
    span = said.part(later["then"]).span(Tense.FUTURE) if later else None
    if span is None or span["from"] <= str(since):
        return ""
    eve = date.fromisoformat(span["from"]) - timedelta(days=1)
    return f"{begins}暂停提醒到{eve.month}月{eve.day}日"


_A_TIME = f"(?:{DAY}|{PERIOD})"
_QUIET = "(?:(?:这段时间|期间|[就都请也的])*(?:别|不[用要]|暂停|免打扰|提醒(?:暂?停|关)))"
_BEGINS_LATER = phrase(
    f"(?:麻烦|请|我)?从?(?P<first>{_A_TIME})(?:[到至和、~-]{_A_TIME})?(?P<onwards>起|开始)?"
    f"(?:[我要去在]*(?:休.?假|出差|培训|住院|外地|不在)(?:{LENGTH})?[， ](?P<again>{_A_TIME})?)?{_QUIET}"
)


def from_its_first_day(said: Said, pause: Reading) -> Reading:
    """下周别提醒我: until then he is reminded. Who wants quiet tomorrow wants no word of it today either."""
    said = as_days(said).aside()
    found = _BEGINS_LATER.match(said.text)
    span = said.part(found["again"] or found["first"]).span(Tense.FUTURE) if found else None
    if found is None or span is None:
        return (
            Reading(pause.intent, {**pause.slots, SHOWN_FIRST: True})
            if _opens_with_a_later_time(said)
            else pause
        )
    since, until = date.fromisoformat(span["from"]), pause.slots.get("until")
    if not 1 < (since - said.today).days <= FARTHEST or (until or "~") < str(since):
        return pause
    length = said.length()
    if (found["onwards"] or (length and said.names_a_day())) and len(re.findall(_A_TIME, said.text)) == 1:
        until = since + timedelta(days=length.days - 1) if length and length.days else None
    return reading(pause.intent, **{**pause.slots, "from": since, "until": until})


def _opens_with_a_later_time(said: Said) -> bool:
    """In words that are not known: a pause from today on may not be what he wants."""
    period = said.first(PERIOD) if re.match(f"我?{PERIOD}(?![之以]?前)", said.text) else None
    return period is not None and period.span(said.today, Tense.FUTURE)[0] > said.today + timedelta(days=1)
