"""学习材料: asked for, or handed over; and a passage of the handbook that is asked for by its place."""

import re
from datetime import timedelta

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import DAY, EVENT, ITEM, PART, PERIOD, TIME
from bot.language.marking.said import FRIDAY, Said, reading
from bot.language.phrase import phrase
from bot.language.text.normalise import clean

_LINK = phrase(r"https?://[^\s，。；、）】》”“\"'<>]+", re.IGNORECASE)
_WHEN = f"{DAY}|{PERIOD}|{PART}|{TIME}|{EVENT}"
_THING = "材料|资料|课件|讲稿|微党课"
_LECTURE = "微党课"
_POLITE = "请|麻烦|帮忙?|[你您](?!的)|给|我们?|咱们?|大家|谢谢|助手|一下|再|重新|能不能|可以|可不可以|能|[，。？！ ]|[吗呢吧呀啊哈的]"
_ASKS = phrase(
    f"(?>(?:{_POLITE}|{_WHEN}|要|想|来|发|传|送|找|看看?|把|一?[个份下]|有没有|有|用|[这本上下]?次|集中|学习|开会|会上|支部|电子版|新)*)(?:{_THING})"
    f"(?>(?:{_POLITE}|{_WHEN}|发|传|送|来|到|群里|一?[个份下]|在?哪[里儿]?|怎么|到?哪[里儿]?|找|看看?|下载|打开|有没有|有哪些|有什么|有|没有?|链接|电子版|出来|过来)*)"
)
"""Nothing but what is asked for, and how one asks: whoever tells of material he has read does not want it.

Read from left to right without a second try (*+): 一下 may be cut in two ways, and somebody writes it a hundred times.
"""
_GIVES_IT = phrase("发[你您]|[给交]了|好了|有了")
_BRINGS = phrase(
    f"(?>(?:{_POLITE}|{_WHEN}|[这那]|上面|刚才?|发|传|还有?|也|文件|网页|链接|文章|视频|PPT|ppt|就|是|为|要|用|作为|当作?|放到?|一?[个份下篇些]|[这本下]?次|集中|学习|支部)*)"
    f"(?:{_THING})(?>(?:{_POLITE}|{_WHEN}|[：:]|还?有|是|这|就|个|份|发|先|提前|看看?|学习)*)"
)
_ONLY_WHEN = phrase(f"(?>(?:{_POLITE}|{_WHEN}|[：:]|学习|看看?|先|提前)*)")
_STUDIED = phrase(f"{EVENT}|学习|课")
_MAYBE_AN_ITEM = phrase("[0-9一二三四五六七八九十]号")
"""1号的材料: of a problem, unless a session is named."""
_TITLE = phrase("《([^《》]{1,60})》")
_CITED = phrase(
    "《[^《》]{1,60}》(?:第[一二三四五六七八九十百零0-9]+条(?:之[一二三四五六七八九十])?|“[^”]{1,80}”)"
)


def cited(text: str) -> str:
    """《应知应会》第十五条, where the message is nothing else."""
    place = clean(text).strip() if text.lstrip().startswith("《") else ""
    return place if _CITED.fullmatch(place) else ""


def names_material(text: str) -> bool:
    return re.search(_THING, text) is not None


def link_in(text: str) -> str:
    found = _LINK.search(text) if "http" in text.lower() else None
    return found[0] if found is not None else ""


def of_material(said: Said, link: str = "") -> Reading | None:
    """What is asked for or handed over, where the message is plainly about nothing else."""
    title = _TITLE.search(said.text)
    if title is None:
        return _of_material(said, link, "")
    return _of_material(said.part(said.text.replace(title[0], "")), link, said.plain(title[1]))


def _of_material(said: Said, link: str, title: str) -> Reading | None:
    if (
        is_of_the_quarter(said)
        or re.search(ITEM, said.text)
        or (_MAYBE_AN_ITEM.search(said.words) and not said.has(_STUDIED))
    ):
        return None
    if link and said.has(_STUDIED) and _ONLY_WHEN.fullmatch(said.text):
        return brought(said, link, title)
    if not re.search(_THING, said.text):
        return None
    if (link or re.search("[这是]|作为|当", said.text)) and not said.asks and _BRINGS.fullmatch(said.text):
        return brought(said, link, title)
    if not link and _ASKS.fullmatch(said.text) and not _GIVES_IT.search(said.text):
        return wanted(said)
    return None


def is_of_the_quarter(said: Said) -> bool:
    """季末材料 is a document of the office's, not something to study."""
    return "季末" in said.words


def wanted(said: Said) -> Reading:
    """发一下周五学习的材料; 微党课有哪些."""
    week = said.first(PERIOD)
    if week is not None and week.unit == "week" and said.first(DAY) is None and said.event() is None:
        friday = Day(week=week.shift or 0, weekday=FRIDAY).on(said.today, Tense.PAST, said.calendar)
        return reading(Intent.QUERY_MATERIAL, date=friday)  # 上个星期的学习材料
    return reading(Intent.QUERY_MATERIAL, **_which(said))


def brought(said: Said, link: str = "", title: str = "") -> Reading:
    """这是周五学习的材料: of what was sent in the chat, or of the link that stands with it."""
    return reading(Intent.ATTACH, what="material", url=link or None, topic=title or None, **_which(said))


WEDNESDAY = 2
FAR = timedelta(days=14)
"""11号的材料, said on the 17th, is not of next month."""


def _which(said: Said) -> dict[str, object]:
    if _LECTURE in said.text:
        return {"activity": "micro_lecture"}
    event = said.event()
    ahead, last = said.glance(Tense.FUTURE), said.glance(Tense.PAST)
    has_been = ahead is not None and last is not None and ahead - said.today > FAR >= said.today - last
    has_been = has_been or ("周五学的" in said.words and said.today.weekday() < WEDNESDAY)
    return {
        "event": said.event_code(),
        "date": said.session_day(event, Tense.PAST if has_been else Tense.FUTURE),
    }
