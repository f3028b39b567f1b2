"""11号退回，看错了，11号是通过: a deed that is taken back in the same breath, and said anew [talk 17]."""

from collections.abc import Callable

from bot.language.intents import Intent, Reading, Understanding
from bot.language.phrase import phrase

_TAKEN_BACK = phrase(
    "[，。…  ]+[哦噢啊呃哎呀]*(?:不对|(?<=[哦噢啊])不|呸|等下|等等|(?:[说打看搞弄]错了?){1,2}|不是\\d{1,3}号)[，。… ]+(?=.{3,40}$)"
)
_ONE_MORE = phrase("也|还有|另外|顺便")
_IN_PLACE_OF_EACH_OTHER = (
    {Intent.VERIFY_ITEM, Intent.RETURN_ITEM},
    {Intent.APPROVE, Intent.REFUSE},
    {Intent.CHECK_IN},
    {Intent.MAKE_UP, Intent.SUBMIT_ITEM},  # 7号的补完了 may be either
    {Intent.CANCEL_ITEM},
    {Intent.EXPORT},
)
_SAID_ONCE = ("item", "what", "name", "period")
"""Of what it is need not be said again."""


def on_second_thoughts(plain: str, read: Callable[[str], Understanding]) -> Understanding | None:
    """What is said last; None where nothing is taken back, or what follows is no deed in its place."""
    found = _TAKEN_BACK.search(plain)
    if found is None or not found.start() or _ONE_MORE.search(plain, found.end()):
        return None
    before, after = read(plain[: found.start()]), read(plain[found.end() :])
    if len(before.readings) != 1 or not after.readings:
        return None
    first, last = before.readings[0], after.readings[-1]
    if not any({first.intent, last.intent} <= alike for alike in _IN_PLACE_OF_EACH_OTHER):
        return None
    again = _SAID_ONCE if last.intent is not Intent.MAKE_UP else ()
    kept = {slot: first.slots[slot] for slot in again if slot in first.slots and slot not in last.slots}
    if (
        last.slots.get("what", "") != first.slots.get("what", "")
        and "name" not in last.slots
        and "what" in first.slots
    ):
        kept["what"] = first.slots["what"]
    asked = None if kept and after.asked is not None and not after.asked.choices else after.asked
    return Understanding((Reading(last.intent, {**last.slots, **kept}),), asked)
