"""不是扫雪，是除冰; 每月改每周: the words that are wrong tell which field it is."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.language.cards.one_field.change import A_MESSAGE, IS_SAID_OF_IT, ONLY_FACTS, Marked, NewValue
from bot.language.cards.one_field.fields import DeedField, Holds
from bot.language.cards.one_field.value import (
    BECOMES,
    IS,
    PAUSES,
    SHORTEST,
    SOFT,
    WRONG,
    clauses_of,
    is_talk,
    value_at,
)
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

_NOT = "不是|唔系|并非|不该[说写]|别说"
_OLD = f"“?(?P<old>[^{PAUSES}“”]{{2,24}}?)”?"
_REMARKS = f"(?:[^{PAUSES}]{{2,14}}[{PAUSES}]+)?(?:[^{PAUSES}]{{1,5}}的)?"
_PAUSE = f"[{SOFT}]*[{PAUSES}]*"
_THEN_THE_NEW = (
    phrase(
        f"(?:{_NOT}){_OLD}(?:{_PAUSE}(?:而?(?:{IS})|[该就][说写])|[{SOFT}]*[， ]+(?=[^{PAUSES}]+[{SOFT}]*$|[^{PAUSES}]+，))"
    ),
    phrase(
        f"(?<![^{PAUSES}]){_OLD}(?:这?[仨俩两三四]个?字儿?)?(?:{WRONG}){_PAUSE}{_REMARKS}(?:{IS}|{BECOMES})"
    ),
    phrase(f"(?<![^{PAUSES}]){_OLD}(?:{WRONG})[{SOFT}]*[， ]+(?=[^{PAUSES}]{{2,4}}$)"),
    phrase(f"(?<![^{PAUSES}把])(?!把){_OLD}(?:{BECOMES}|改(?![了的一下到天期]))"),
)
_IS_AN_ORDER = phrase("[写照改换别]")
_A_HEAD = phrase("^(?:啥子?|什么|光?[说写])?“?")
_LEADS_TO_THE_NEW = phrase(
    f"(?<=[{PAUSES}])(?:我?要(?:[^{PAUSES}]{{0,3}})的是|应该[是说]|[该得]是|{BECOMES}|换(?=“))"
)
_THE_NEW_FIRST = phrase(f"(?<!不)[是系](?P<new>[^{PAUSES}]{{2,20}}?){_PAUSE}(?:{_NOT})")


def by_its_words(text: str, fields: Sequence[DeedField], marked: Marked) -> Iterator[NewValue]:
    """Days, hours and numbers have rules of their own."""
    for old, new, start, end in _old_and_new(text, fields):
        its = [one for one in fields if one.holds is not Holds.PERSON and one.now.count(old) == 1]
        is_of_facts = new[:1].isdigit() or any(ONLY_FACTS.fullmatch(marked(one).text) for one in (old, new))
        if len(its) == 1 and not is_of_facts and _may_take_its_place(new, old, its[0]):
            yield NewValue(its[0], without_numbers(_in_its_place(its[0].now, old, new)), start, end, new)


def _may_take_its_place(new: str, old: str, field: DeedField) -> bool:
    """A sentence does not take that of two words in a message."""
    is_too_long = field.holds is Holds.MESSAGE and len(new) > len(old) + A_MESSAGE
    is_no_value = is_talk(new, field) or _IS_AN_ORDER.match(new) or IS_SAID_OF_IT.search(new)
    return len(new) >= SHORTEST and not is_too_long and not is_no_value


def _old_and_new(text: str, fields: Sequence[DeedField]) -> Iterator[tuple[str, str, int, int]]:
    if not fields or text.endswith(("？", "吗")):
        return
    a_part = replace(fields[0], holds=Holds.FACT)  # one clause
    for found in _THE_NEW_FIRST.finditer(text):
        old, end = value_at(text, found.end(), a_part)
        yield old, found["new"], found.start(), end
    for way in _THEN_THE_NEW:
        for found in way.finditer(text):
            new, end = value_at(text, found.end(), a_part)
            yield found["old"], new, found.start(), end
    if (led := _LEADS_TO_THE_NEW.search(text)) and (old := _spoken_of(text[: led.start()], fields)):
        new, end = value_at(text, led.end(), a_part)
        yield from [(old, new, 0, end)] * (old not in new)


def _spoken_of(remarks: str, fields: Sequence[DeedField]) -> str:
    """廉洁司法上个月讲过了: the longest words of a field that a clause begins with."""
    heads = [_A_HEAD.sub("", one) for one in clauses_of(remarks)]
    found = (one[:size] for one in heads for size in range(SHORTEST, len(one) + 1))
    return max((one for one in found if any(one in each.now for each in fields)), key=len, default="")


def _in_its_place(now: str, old: str, new: str) -> str:
    """What the new words repeat of those around the old ones is not said twice."""
    before, _, behind = now.partition(old)
    head = next((at for at in range(len(before)) if new.startswith(before[at:])), len(before))
    tail = next((at for at in range(len(behind), 0, -1) if new.endswith(behind[:at])), 0)
    return before[:head] + new + behind[tail:]
