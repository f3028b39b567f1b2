"""九点太晚了，八点半吧: whoever corrects a card often repeats what is wrong. What the card says already is no new value."""

import re
from collections.abc import Callable

from bot.language.intents import Slots
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.changes import without_old_values
from bot.language.slots.restating import SHIFTED
from bot.language.slots.topics import place

_CLAUSE = phrase("[^，。；！？\n ]+")
_A_STRETCH = phrase(f"{DAY}(?:请到|[到至和跟、~-])?{DAY}")


def what_is_new(said: Said, card: Slots) -> Said:
    """The message without the values that it calls wrong, or repeats beside others of their kind."""
    text = without_old_values(said.text)
    for kind, is_known in _KNOWN:
        marks = re.findall(kind, _A_STRETCH.sub("", text))
        old = [mark for mark in marks if is_known(said.part(mark), card)] if len(marks) > 1 else []
        meant = [mark for mark in marks if _IS_TO_BE.search(text.partition(mark)[0])]
        old = [mark for mark in marks if mark not in meant] if set(old) & set(meant) else old
        old = old or [mark for mark in marks if _is_turned_down(text, mark)]
        for mark in old if len(old) < len(marks) else ():
            text = text.replace(mark, "")
    return said.part(text)


_IS_TO_BE = phrase("改[成为到]$")
_WILL_NOT_DO = phrase("不(?![变过好])|没(?!错|问题)|[冇莫太]|有(?:个?庭|事|会)|开庭|冲突|照[开旧常]")
_WAS_MEANT = phrase("(?:本来|原[定本来先])[^，。]{0,2}$|(?:别|不要|不用)[写定填]成?$")


def _is_turned_down(text: str, mark: str) -> bool:
    """周四不行，周五; 原定20号，22号才去成."""
    before, _, behind = text.partition(mark)
    return bool(
        _WAS_MEANT.search(before) or _WILL_NOT_DO.search(re.split("[，。；！ \ue000-\uf8ff]", behind)[0])
    )


def _is_the_day(one: Said, card: Slots) -> bool:
    days = {str(one.glance(tense)) for tense in Tense}
    return any(card.get(slot) in days for slot in ("date", "to", "until", "due_on"))


def _is_the_term(one: Said, card: Slots) -> bool:
    length = one.length()
    if length is None:
        return _is_the_day(one, card)
    return bool(length.minutes == card.get("minutes", 0) or length.days == card.get("days", 0))


_KNOWN: tuple[tuple[str, Callable[[Said, Slots], bool]], ...] = (
    (f"{DAY}|{LENGTH}", _is_the_term),
    (TIME, lambda one, card: _in_its_half(one, card) == card.get("time")),
    (PERIOD, lambda one, card: one.span(Tense.PAST) == card.get("period")),
    (f"{EVENT}(?!.*(?:题|内容|议|研究|讨论))", lambda one, card: one.event_code() == card.get("event")),
    (ITEM, lambda one, card: one.first(ITEM) == (card.get("item"),)),
    (BRANCH, lambda one, card: one.branch_name() == card.get("branch")),
)

_ELSEWHERE = phrase(
    "(?:[挪改移换]|放(?=到))(?:到|至|在|去|成|为|用)?(?P<to>[^，。；\n ]{1,16}(?:[室厅馆堂园楼院]|法庭|门口|中心|广场|基地|旧址|社区))"
)
_TO_A_NUMBERED_ROOM = phrase("[挪换](?:到|去|在)?([1-9][0-9]{2})吧?。?$")
"""换312吧"""


_AS_IT_WAS = phrase("(?:还是|还在|就是?)老地方")
_CALLED = phrase("^(?![^，。]*(?:室|厅|楼)[^，。]*(?:不|占|没))地点(?:就是|：)")


def new_place(said: Said, card: Slots) -> str | None:
    """三楼被占了，换到调解室: where it is moved to, else the first place that the card does not name."""
    if _AS_IT_WAS.search(said.words):
        return None
    if numbered := _TO_A_NUMBERED_ROOM.search(said.words):
        return numbered[1]
    moved = _ELSEWHERE.search(said.text)
    if moved is not None and not re.search(f"{DAY}|{TIME}", moved["to"]):
        return said.plain(moved["to"])
    called = place(said) if _CALLED.search(said.text) else None
    if called is not None and called != card.get("place"):
        return called  # 地点就是烈士陵园, where the card has more than that
    named = (place(said), *(place(said.part(clause)) for clause in _CLAUSE.findall(said.text)))
    return next((one for one in named if one is not None and one not in str(card.get("place", ""))), None)


_PART_OF_THE_DAY = phrase("[上中]午|(?<![太点])早|凌晨|清晨|:")
EVENING = "18:00"


def _in_its_half(said: Said, card: Slots) -> str | None:
    """九点半, said to a card of the evening, is in the evening too."""
    time = said.time()
    if (
        time is None
        or time.at >= "12:00"
        or card.get("time", "") < EVENING
        or _PART_OF_THE_DAY.search(said.words)
    ):
        return time.at if time else None
    return f"{int(time.at[:2]) + 12}{time.at[2:]}"


def at_night(said: Said, card: Slots) -> dict[str, str]:
    """是今晚, said to a card of ten in the morning."""
    hour = card.get("time", "12")
    is_meant = "06" < hour < "12" and re.search(
        "(?:^|[是到成])(?:[今明]晚|[今明]天晚上|晚上)[啊哈吧。]*.?$", said.words
    )
    return {"time": f"{int(hour[:2]) + 12}{hour[2:]}"} if is_meant else {}


def new_time(said: Said, card: Slots) -> str | None:
    """The hour that is said, or that of the card 推后半小时."""
    time, shifted = said.time(), SHIFTED.search(said.text)
    if time is not None and (shifted is None or not re.search(TIME, said.text[: shifted.start()])):
        return _in_its_half(said, card)
    if shifted is None or "time" not in card:
        return None
    by = said.marks.value(shifted["by"])
    hour, minute = map(int, card["time"].split(":"))
    hour, minute = divmod(60 * hour + minute + (by.minutes or 0) * (-1 if shifted["sooner"] else 1), 60)
    return f"{hour:02}:{minute:02}" if not by.days and 0 <= hour < 24 else None


_IS_ANOTHER = phrase(
    f"(?:^|[，。 ]|这[回次个]|那个|[开上搞办停消]的|其实)(?:而?是|算|应该?[是算]|[改记登][成为]|换成)(?:开|上|搞|{DAY}的?)?{EVENT}"
)


def new_event(said: Said, card: Slots) -> str | None:
    """不是民主评议，是支委会: another kind only where it is said to be one."""
    return said.event_code() if "event" not in card or said.has(_IS_ANOTHER) else None
