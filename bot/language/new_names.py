"""Who is on a card after it is corrected: 还有马国庆, 潘斌不用催, 李娜交了, 换王芳."""

import re
from collections.abc import Callable

from bot.language.activities import have_paid
from bot.language.changes import by_his_name
from bot.language.intents import Slots, Values
from bot.language.marks import NAME
from bot.language.phrase import phrase
from bot.language.said import Said


def people(slot: str) -> Callable[[Said, Slots], Values]:
    """还有马国庆: together with those named before, else instead of them."""

    def take(said: Said, slots: Slots) -> Values:
        named = [one.name for one in said.named() if one != said.speaker]
        known = slots[slot] if isinstance(slots.get(slot), list) else []
        if len(named) == 2 and named[0] in known and _IN_HIS_PLACE.search(said.text):
            return {slot: [named[1] if name == named[0] else name for name in slots[slot]]}
        denied = _NOT_HIM.finditer(by_his_name(said.text))
        out = {one.name for found in denied for one in said.part(found[0]).named()}
        out |= {name for name in known if f"不是{name}" in said.source}
        if out & set(known):
            rest = [name for name in dict.fromkeys([*known, *named]) if name not in out]
            return {slot: rest} if rest else {}
        before = known if _IN_ADDITION.search(said.words) else []
        return {slot: list(dict.fromkeys([*before, *named]))} if named else {}

    return take


_IN_HIS_PLACE = phrase(f"{NAME}[改换][成为]?{NAME}")
_IN_ADDITION = phrase("还有|加上?|也|另外|再|漏|落了|少[写记了]|添|补上")
_NOT_HIM = phrase(
    f"{NAME}[^，。{NAME[1:-1]}]{{0,5}}(?:没(?:去|来|参加|谈)|[去拿划删]掉|不算)|(?:[去拿划删]掉|没有){NAME}"
)


def whom(said: Said, slots: Slots) -> Values:
    """潘斌不用催, 还有周建平: of those who are to be reminded."""
    spared = {one.name for found in _SPARED.finditer(said.text) for one in said.part(found[0]).named()}
    if only := re.search(f"[只单光就](?:催|发给?|提醒|通知)(?:{NAME}[、和跟]?)+", said.text):
        return {"names": [one.name for one in said.named(only[0])]}
    if not spared:
        return people("names")(said, slots)
    rest = [name for name in slots.get("names", ()) if name not in spared]
    return {"names": rest} if rest else {}


_SPARED = phrase(
    f"{NAME}[^。；]{{0,8}}?(?:不[用要必]|[别莫甭]|不[催发]|去掉|算了)|(?:去掉|除了|不[用要]?[催发]给?|别[催发]给?){NAME}"
)


def person(said: Said, slots: Slots) -> Values:
    named = [one for one in said.named() if one != said.speaker and one.name != slots.get("name")]
    return {"name": named[0].name} if named else {}


def unpaid(said: Said, slots: Slots) -> Values:
    if re.search(
        "(?<![没不])(?<![没不].)齐|都交|全交|全部|没有?了|没人[欠没]|一[分个]不[差少]", said.words
    ) and not re.search(f"[差剩除]了?{NAME}|{NAME}还?没", said.text):
        return {"present": "all"}
    paid, known = have_paid(said), slots.get("unpaid")
    owing = people("unpaid")(said, slots)
    if not paid:
        return owing
    everybody = [*(known if isinstance(known, list) else ()), *owing.get("unpaid", ())]
    rest = [name for name in dict.fromkeys(everybody) if name not in paid]
    return {"unpaid": rest} if rest else {"present": "all"} if isinstance(known, list) else {}
