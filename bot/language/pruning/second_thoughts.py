"""11号退回，看错了，11号是通过: a deed that is taken back in the same breath, and said anew [talk 17]."""

import re
from collections.abc import Callable
from dataclasses import replace

from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.marks import DAY, ITEM, NAME
from bot.language.marking.said import Said
from bot.language.marking.turns import OH, PAUSE, TURNS
from bot.language.phrase import many_ways, phrase

LONGEST = 120
"""Of a longer message what stands before each slip would be read again and again."""
_TAKEN_BACK = phrase(
    "[，。…  ]+[哦噢啊呃哎呀]*(?:不对|(?<=[哦噢啊])不|呸|等下|等等|(?:[说打看搞弄]错了?){1,2}|错了|按错键了|不是\\d{1,3}号)[，。… ]+(?=.{3,40}$)"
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
    if len(plain) > LONGEST:
        return None
    if (anew := _the_other_way_round(plain, read)) is not None:
        return anew
    found = _TAKEN_BACK.search(plain)
    if found is None or not found.start() or _ONE_MORE.search(plain, found.end()):
        return None
    before, after = read(plain[: found.start()]), read(plain[found.end() :])
    if len(before.readings) != 1 or not after.readings:
        return None
    first, last = before.readings[0], after.readings[-1]
    if not any({first.intent, last.intent} <= alike for alike in _IN_PLACE_OF_EACH_OTHER):
        return None
    again = (
        _SAID_ONCE if last.intent is not Intent.MAKE_UP else () if "date" in last.slots else ("date", "event")
    )
    kept = {slot: first.slots[slot] for slot in again if slot in first.slots and slot not in last.slots}
    if (
        last.slots.get("what", "") != first.slots.get("what", "")
        and "name" not in last.slots
        and "what" in first.slots
    ):
        kept["what"] = first.slots["what"]
    asked = None if kept and after.asked is not None and not after.asked.choices else after.asked
    return Understanding((Reading(last.intent, {**last.slots, **kept}),), asked)


_MIXED_UP = many_ways(
    f"(?:(?:[说弄搞]|(?<=[{PAUSE}{OH}了]))反[了啦]|全?[说弄搞]拧了)+[，。…！： ]*(?=.{{4,40}}$)"
)


def _the_other_way_round(plain: str, read: Callable[[str], Understanding]) -> Understanding | None:
    """4号通过，7号退回，反了，7号通过，4号退回: all of it is said again."""
    found = _MIXED_UP.search(plain)
    if found is None or found.start() < len(found[0]):
        return None
    anew = read(plain[found.end() :])
    is_whole = anew.asked is None and all(one.intent in WRITES for one in anew.readings)
    before, now = (
        {str(one.slots.get("item") or one.slots.get("name")) for one in each.readings}
        for each in (read(plain[: found.start()]), anew)
    )
    is_all = before <= now
    return (
        replace(anew, stands=anew.stands or plain[found.end() :], turned=True)
        if is_whole and is_all
        else None
    )


_OF_ONE_HAND = (
    {Intent.VERIFY_ITEM, Intent.RETURN_ITEM},
    {Intent.APPROVE, Intent.REFUSE},
    {Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.ACKNOWLEDGE_ITEM},
)
_GIVES_UP = phrase(
    f"{TURNS.pattern}|不[延提交退批]了|先不[交报]|还是[^{PAUSE}]{{1,4}}吧|那就?(?=[批准同退通])"
)
_NO_DEED = phrase("(?:不是|不用|别|没)$")
_DEED = phrase(
    "不?(?:能|予)?(?:同意|批准?|通过)|准[了假]|让[他她]去|驳回|退回|打回|销号|签收|有异议|申请延期?|延期(?![我同不])|(?<=[\ue000-\uf8ff])(?:整改)?(?:完成|好了)|提交|[改弄][好完]了"
)
_WHAT_IS_DECIDED = phrase("请?假|延期|异议|补学")


def decided_anew(said: Said, read: Callable[[str], Understanding]) -> Understanding | None:
    """侯凯的假不批，唉算了，他也不容易，批了吧: of the same request or problem, after a few words of why."""
    text, plain = said.text, said.marks.plain
    deeds = list(_DEED.finditer(text))
    turn = _GIVES_UP.search(text, deeds[0].end(), deeds[-1].start() + 2) if deeds[1:] else None
    if turn is None or _NO_DEED.search(text, 0, deeds[-1].start()):
        return None
    head, last = text[: turn.start()], text[deeds[-1].start() :]
    subject = "".join(re.findall(f"{ITEM}|{DAY}|{NAME}", head)[:1])
    named = re.findall(f"{ITEM}|{NAME}|(?<![^{PAUSE}过了]){DAY}", text[: deeds[-1].end() + 2])
    if _ONE_MORE.search(last) or any(plain(one)[:2] != plain(subject)[:2] for one in named):
        return None
    first = read(plain(head)).readings[0]
    what = _WHAT_IS_DECIDED.findall(text, 0, deeds[-1].end() + 4)[-1:] if "what" in first.slots else []
    words = plain(f"{subject}{''.join(f'的{one}' for one in what)}{last}")
    anew = read(words)
    found = anew.readings[0]
    is_another = (found.intent, found.slots.get("what")) != (first.intent, first.slots.get("what"))
    in_its_place = any({first.intent, found.intent} <= hand for hand in _OF_ONE_HAND)
    return replace(anew, stands=words, turned=True) if is_another and in_its_place else None
