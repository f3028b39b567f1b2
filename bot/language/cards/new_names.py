"""Who is on a card after it is corrected: 还有马国庆, 潘斌不用催, 李娜交了, 换王芳."""

import re
from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.language.cards.company import OWING, REMINDED, TOOK_PART, Company, Denial, company
from bot.language.intents import PEOPLE, Slots, Values
from bot.language.marking.cues import Cue
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.dues import have_paid
from bot.language.slots.nudging import BOTH, POST, WORDS, post_named, to_both


def people(slot: str, denial: Denial = TOOK_PART) -> Callable[[Said, Slots], Values]:
    """Of a list that never has the speaker on it."""

    def take(said: Said, slots: Slots) -> Values:
        known = slots[slot] if isinstance(slots.get(slot), list) else []
        told = _company(said, known, denial)
        others = replace(told, named=tuple(name for name in told.named if name != said.speaker.name))
        now = others.laid_over(known) if others.named or others.left_out else []
        return {slot: now} if now else {}

    return take


def who_is_there(said: Said, slots: Slots) -> Values:
    """Of those whom he signs in; 李强到了 is one more, and as many names as were there are the whole list."""
    if "names" not in slots:
        return {}
    told = _company(said, slots["names"], TOOK_PART)
    is_one_more = (
        len(told.named) == 1 and not told.left_out and not told.alone and not said.says(Cue.PUTS_RIGHT)
    )
    now = replace(told, beside=told.beside or is_one_more).laid_over(slots["names"])
    return {"names": now} if now and (told.named or told.left_out) else {}


def who_took_part(said: Said, slots: Slots) -> Values:
    """Who corrects the others of a service has still been there himself."""
    if PEOPLE not in slots:
        return people("names")(said, slots)
    known, speaker = slots[PEOPLE], said.speaker.name
    told = _company(said, known, TOOK_PART)
    if told.named == (speaker,) and not told.alone:
        told = replace(told, beside=True)
    stays = speaker in known and not told.alone and slots["activity"] != "pioneer_pledge"
    now = replace(told, named=(speaker,) * (stays and bool(told.named)) + told.named).laid_over(known)
    counted = {"count": len(now)} if slots.get("count") == len(known) else {}
    return {PEOPLE: now, **counted} if now else {}


_TO_SOMEBODY_ELSE = phrase("[发告知给跟]|不用|去掉|加上|还有|也|^(?:不对[， ]?)?不?是")


def whom(said: Said, slots: Slots) -> Values:
    """潘斌不用催; 别发书记，发给组织委员"""
    if WORDS in slots and not _TO_SOMEBODY_ELSE.search(said.source):
        return {}  # a name in another sentence sends nothing to him
    post = (
        post_named(said)
        if slots.get("what") == "branches" or (WORDS in slots and "to" not in slots)
        else None
    )
    return (
        {POST: post.value, BOTH: to_both(said.words), "names": []}
        if post
        else people("names", REMINDED)(said, slots)
    )


def _company(said: Said, known: Sequence[str], denial: Denial) -> Company:
    """不是孙涛 is an old value, and gone from the words that bring the new ones."""
    told = company(said, denial)
    return replace(told, left_out=(*told.left_out, *(name for name in known if f"不是{name}" in said.source)))


def person(said: Said, slots: Slots) -> Values:
    named = [one for one in said.named() if one != said.speaker and one.name != slots.get("name")]
    return {"name": named[0].name} if named else {}


def responsible(said: Said, slots: Slots) -> Values:
    """He may take it on himself."""
    takes_it = said.speaker in said.known() or _TAKES_IT_ON.search(said.words)
    return person(said, slots) or ({"name": said.speaker.name} if takes_it else {})


_TAKES_IT_ON = phrase(
    "(?:^|[，。 就是由])我(?:自己|本人)?(?:来负责|负责|来[办弄做]?)[吧了]?(?:$|[，。 ])|[改换][成为]我(?:自己)?吧?$"
)


def unpaid(said: Said, slots: Slots) -> Values:
    if "诺" in said.words and "费" not in said.words:
        return {}  # of another line of the card
    if re.search(
        "(?<![没不])(?<![没不].)齐|都交|全交|全部|没有?了|没人[欠没]|一[分个]不[差少]", said.words
    ) and not re.search(f"[差剩除]了?{NAME}|{NAME}还?没", said.text):
        return {"present": "all"}
    paid, known = have_paid(said), slots.get("unpaid")
    owing = people("unpaid", OWING)(said, slots)
    if not paid:
        return owing
    everybody = [*(known if isinstance(known, list) else ()), *owing.get("unpaid", ())]
    rest = [name for name in dict.fromkeys(everybody) if name not in paid]
    return {"unpaid": rest} if rest else {"present": "all"} if isinstance(known, list) else {}
