"""延长到月底, 取消暂停, 下周一恢复提醒: what is said of a pause of one's reminders, in full [decision 173]."""

from datetime import date, timedelta

from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_BE_OF_A_PAUSE = phrase("^(?=.{2,14}$).*(?:暂停|免打扰|恢复|撤|(?<!签)到[0-9下周月明后年元])")
_RESUME = "恢复提醒"
_HAS_BEGUN = phrase(f"不再提醒您。.*“{_RESUME}”。$")
_ENDS_IT = phrase("(?:取消|撤销|解除|关闭|结束)(?:暂停(?:提醒)?|免打扰)吧?。?")
_TAKES_IT_BACK = phrase("(?:算了，?)?(?:撤[销回]|不用?暂停了)吧?。?")
_ANOTHER_END = phrase(f"(?:不对|说错了|还是|，){{0,2}}(?:改成?|延长?|是)?到(?P<end>{DAY}|{PERIOD})吧?。?")
_FROM_THEN_ON = phrase(f"从?(?P<then>{DAY}|{PERIOD})(?:开始|起)?再?{_RESUME}吧?。?")


def of_his_pause(said: Said, shown: str, *, is_paused: bool) -> str:
    """After our last answer; empty where it is of none."""
    said, has_begun = as_days(said).aside(), _HAS_BEGUN.search(shown)
    if _ENDS_IT.fullmatch(said.text) or (has_begun and _TAKES_IT_BACK.fullmatch(said.text)):
        return _RESUME
    if has_begun and (other := _ANOTHER_END.fullmatch(said.text)):
        return f"暂停提醒到{said.plain(other['end'])}"
    later = _FROM_THEN_ON.fullmatch(said.text) if is_paused else None
    span = said.part(later["then"]).span(Tense.FUTURE) if later else None
    if span is None or span["from"] <= str(said.today):
        return ""
    eve = date.fromisoformat(span["from"]) - timedelta(days=1)
    return f"暂停提醒到{eve.month}月{eve.day}日"
