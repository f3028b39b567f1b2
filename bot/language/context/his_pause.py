"""延长到月底, 取消暂停, 下周一恢复提醒: what is said of a pause of one's reminders, in full [decision 173]."""

import re
from datetime import date, timedelta

from bot.language.intents import Reading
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


def of_his_pause(said: Said, shown: str, *, is_paused: bool) -> str:
    """After our last answer; empty where it is of none."""
    said, has_begun = as_days(said).aside(), _HAS_BEGUN.search(shown)
    if _ENDS_IT.fullmatch(said.text) or (has_begun and _TAKES_IT_BACK.fullmatch(said.text)):
        return _RESUME
    if has_begun and (other := _ANOTHER_END.fullmatch(said.text)):
        since = _IS_TO_BEGIN.search(shown)
        return f"{f'从{since[1]}起' if since else ''}暂停提醒到{said.plain(other['end'])}"
    later = _FROM_THEN_ON.fullmatch(said.text) if is_paused else None
    span = said.part(later["then"]).span(Tense.FUTURE) if later else None
    if span is None or span["from"] <= str(said.today):
        return ""
    eve = date.fromisoformat(span["from"]) - timedelta(days=1)
    return f"暂停提醒到{eve.month}月{eve.day}日"


_A_TIME = phrase(f"{DAY}|{PERIOD}")
_IS_ITS_END = phrase(f"[到至]$|今|现在|这[几两段阵]|最近|先|暂时|{LENGTH}")
_ENDS_THEN = phrase(
    "[之以]?[前内]|为止|[^，。]{0,4}(?:再(?!提醒我?了)(?<![别要用不]再)|恢复|回来|上班|出院|结束)"
)
_ONWARDS = phrase("起|开始|[以之]后")
_IS_AWAY_THEN = phrase("[^，。]{0,6}(?:休|假|出差|培训|住院|外地|不在|提醒|打扰|推送|消息)|[到至和、~-]")


def from_its_first_day(said: Said, pause: Reading) -> Reading:
    """下周别提醒我: until then he is reminded. Who wants quiet tomorrow wants no word of it today either."""
    said = as_days(said).aside()
    first, *others = list(_A_TIME.finditer(said.text)) or [None]
    if (
        first is None
        or _IS_ITS_END.search(said.text[: first.start()])
        or re.search("先|暂时|现在", said.words)
    ):
        return pause
    onwards, span = _ONWARDS.match(said.text, first.end()), said.part(first[0]).span(Tense.FUTURE)
    if (
        span is None
        or _ENDS_THEN.match(said.text, first.end())
        or not (onwards or _IS_AWAY_THEN.match(said.text, first.end()))
    ):
        return pause
    since, until = date.fromisoformat(span["from"]), pause.slots.get("until")
    if not 1 < (since - said.today).days <= FARTHEST or (until or "~") < str(since):
        return pause
    if onwards and not others:
        length = said.length()
        until = since + timedelta(days=length.days - 1) if length and length.days else None
    return reading(pause.intent, **{**pause.slots, "from": since, "until": until})
