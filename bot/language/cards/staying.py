"""地点不变; 期限不要到一月份: what is said to stay stays, and words about the card are none of its free words."""

from collections.abc import Sequence

from bot.language.intents import PEOPLE, Reading, Values
from bot.language.marking.marks import LENGTH, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_STAYS = {
    slot: phrase(f"(?:{name})(?:[和、].{{2}})?(?:都|还是|就)?(?:不[变动改换]|不用[改动变]|照旧)")
    for slot, name in (("place", "地点|地方"), ("topic", "主题|议题|内容"), ("text", "问题|内容|描述"))
}
_OF_THE_CARD = phrase("^(?:期限|日期|程度)(?:不要|不对|改|别|错)|^太[早晚紧长短]了")
_OF_ONE_OF_THEM = phrase(f"^{NAME}(?![、和跟]|.*(?:没[去来]|大家|都))[^。{NAME[1:-1]}]{{0,12}}{LENGTH}")
_COMPLAINS = phrase("^(?:内容|问题|描述)你?[^，]{0,3}给我[^，]{0,4}，")


def but_what_stays(said: Said, shown: Sequence[Reading], now: tuple[Reading, ...]) -> tuple[Reading, ...]:
    if len(shown) != len(now):
        return now
    return tuple(
        Reading(new.intent, {**new.slots, **_kept(said, old, new)})
        for old, new in zip(shown, now, strict=True)
    )


def _kept(said: Said, old: Reading, new: Reading) -> Values:
    kept = {slot: old.slots[slot] for slot in _STAYS if slot in old.slots and _STAYS[slot].search(said.words)}
    if PEOPLE in old.slots and said.has(_OF_ONE_OF_THEM):  # all have the same hours, and nobody goes for it
        kept |= {slot: old.slots[slot] for slot in (PEOPLE, "names", "minutes") if slot in old.slots}
    text = new.slots.get("text")
    if text is None or text == old.slots.get("text") or "text" not in old.slots:
        return kept
    return {"text": old.slots["text"] if _OF_THE_CARD.match(text) else _COMPLAINS.sub("", text), **kept}
