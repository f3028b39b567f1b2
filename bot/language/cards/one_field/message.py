"""Which fields a message changes: those that it names, or the one whose words it says are wrong."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.language.cards.one_field import people
from bot.language.cards.one_field.by_its_words import by_its_words
from bot.language.cards.one_field.by_name import by_name
from bot.language.cards.one_field.change import Marked, NewValue
from bot.language.cards.one_field.fields import MAY_NAME_ONE, DeedField
from bot.language.cards.one_field.value import (
    PAUSES,
    WRONG,
    clauses_of,
)
from bot.language.marking.marks import NAME
from bot.language.phrase import phrase
from bot.language.text.normalise import clean

LONGEST = 120
_ARROW = phrase(" ?(?:→|➡|[-=]>) ?")
_CROSSED_OUT = phrase("([^，。 ]{2,20}) ?[❌✗✘×]\ufe0f?[， ]*([^，。 ]{2,20}?) ?[✅✔✓√⭕]")
_SAYS_SO = phrase(f"{WRONG}|[改换写]|不是|更正|修正|调整|应[该当为是]")
_LEADS_UP = phrase(f"(?:(?<![^{PAUSES}])[^{PAUSES}]{{1,9}})?$")
_A_FACE = phrase("[\U0001f300-\U0001faff]+")
_MAY_BE_ONE = phrase(
    f"{MAY_NAME_ONE.pattern}|[不唔并]|[改换错让]|有误|[写说讲]得|才对|的是|太|[发转]给|[→➡>❌✗✘×]"
)


@dataclass(frozen=True, slots=True)
class OfItsFields:
    """`stay`: fields that he names only to ask about them, or to say that they are right. `rest`: his other clauses."""

    changes: list[NewValue]
    stay: list[DeedField]
    rest: list[str]
    leads: list[str]
    """What stands before a field's name in its clause: 给七支部的."""
    says_so: bool
    """That something is wrong, or is to be changed."""


def may_be_of_a_field(typed: str) -> bool:
    return len(typed) <= LONGEST and _MAY_BE_ONE.search(typed) is not None


def of_its_fields(typed: str, fields: Sequence[DeedField], marked: Marked) -> OfItsFields:
    text = clean(_A_FACE.sub("，", _ARROW.sub("改成", _CROSSED_OUT.sub(r"不是\1，是\2，", typed)))).strip(
        PAUSES.replace("？", "")
    )
    changes, stay = by_name(text, fields, marked)
    others = [one for one in fields if all(one != each.field for each in changes)]
    if not changes:
        changes = list(by_its_words(text, others, marked))[:1]
    leads = [_LEADS_UP.search(text, 0, one.start) for one in changes]
    rest = _without(
        text, [replace(one, start=lead.start()) for one, lead in zip(changes, leads, strict=True) if lead]
    )
    if found := people.in_his_place(marked(rest), others):
        changes.append(NewValue(*found, 0, 0))
        rest = "，".join(one for one in clauses_of(rest) if not marked(one).first(NAME))
    stay = [one for one in stay if all(one != each.field for each in changes)]
    says_so = _SAYS_SO.search(
        "，".join([rest, *(text[one.start : one.end].replace(one.value, "") for one in changes)])
    )
    return OfItsFields(
        changes, stay, clauses_of(rest), [one[0] for one in leads if one and one[0]], bool(says_so)
    )


def _without(text: str, changes: Sequence[NewValue]) -> str:
    return "".join(
        "，" if any(one.start <= at < one.end for one in changes) else each for at, each in enumerate(text)
    )
