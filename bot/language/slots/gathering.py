"""9点去烈士陵园，8点40院门口集合: where and when they gather is neither the meeting's hour nor its place."""

from bot.language.marking.marks import TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.topics import place

_GATHER = phrase(
    f"（?(?P<at>{TIME})(?:是|准时|大家|统一)*[在到]?(?P<where>[^，。；\n （）{TIME[1:-1]}]{{0,10}}?)(?:集合|出发|上车)）?"
    f"|集合(?:时间|地点)[^，。：{TIME[1:-1]}]*[，： ]?(?P<at2>{TIME})[在到]?(?P<where2>[^，。；\n ]{{0,10}})"
)
_WHERE = phrase(f"[， ]在?([^，。；\\n {TIME[1:-1]}]{{2,8}}集合)(?=$|[，。 ])")
_CALLED = phrase("集合(?:地点|的地方)[是在：]?([^，。；\n ]{2,10})")
_IN_A_PLACE = phrase("（[^（）]*集合）$")


def gathering(said: Said, begins: str = "") -> tuple[str, Said]:
    """08:40院门口集合, and the sentence without it; nothing where no other hour is said or known as the beginning."""
    found = _GATHER.search(said.text)
    if found is None:
        return _without_an_hour(said, begins)
    rest, at = said.part(said.text.replace(found[0], "，")), said.marks.value(found["at"] or found["at2"]).at
    start = rest.time()
    where = said.plain(found["where"] or found["where2"] or "")
    if not (start.at if start is not None else begins) > at:  # they begin by gathering
        hour = said.part(said.text.replace(found[0], f"，{found['at'] or found['at2']}，"))
        return (f"{where}集合", hour) if where and place(rest) else ("", said)
    return f"{at}{where}集合", rest


def _without_an_hour(said: Said, begins: str) -> tuple[str, Said]:
    """去烈士陵园，院门口集合: where another place is named."""
    if begins and (called := _CALLED.search(said.text)):
        return f"{said.plain(called[1])}集合", said.part(said.text.replace(called[0], ""))
    found = _WHERE.search(said.text)
    rest = said.part(said.text.replace(found[0], "")) if found is not None else said
    return (said.plain(found[1]), rest) if found is not None and place(rest) else ("", said)


def only_gathers(said: Said) -> str:
    """8点50院门口集合 and no other hour or place: of a meeting that is known, perhaps."""
    words, rest = gathering(said, "24:00")
    return words if rest.time() is None and place(rest) is None else ""


def with_gathering(where: str, words: str) -> str:
    """烈士陵园（08:40院门口集合）"""
    where = _IN_A_PLACE.sub("", where)
    return f"{where}（{words}）" if where else words
