"""班次不对，是…: he names the field."""

from collections.abc import Sequence

from bot.language.cards.one_field import people
from bot.language.cards.one_field.change import A_MESSAGE, IS_SAID_OF_IT, ONLY_FACTS, Marked, NewValue
from bot.language.cards.one_field.fields import DeedField, Holds
from bot.language.cards.one_field.value import (
    LONGEST_TITLE,
    SHORTEST,
    begins,
    first_clause,
    value_at,
)
from bot.language.marking import mood
from bot.language.marking.marks import DAY, PART, TIME
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

_IS_OF_A_PART = phrase("(?:[里中]面?的?|前面?|后面?|开头|最后)|再?[加补添删去]")
_IS_DENIED = phrase("(?:不是|不算|没有?)[新个这那啥]{0,2}$")
_STANDS_IN_A_VALUE = phrase("(?:[加补添]一?[句上条]|[改换写]成|：)[^，。]*$|“[^”]*$")
_IS_RIGHT = phrase("这[个样]|(?:对|合适|一样)[的了]*$|没(?:错|问题)|不[变动用]了?$|无误|谁|啥|什么|哪")
_IS_AS_IT_IS = phrase("就对了|没错|合适的|[实确属][^，。]{0,3}的$|[吗么]$|不要紧")
_ASKS_IN_A_TITLE = phrase("(?<=[是叫成为：])(?:如何|怎样|为什么|什么是)(?=....)")
_LEADS_TO_IT = phrase("[是系叫写填：，]")
_ORDERS = phrase("[改换]|写[成为]|更正|调整")


def by_name(text: str, fields: Sequence[DeedField], marked: Marked) -> tuple[list[NewValue], list[DeedField]]:
    named = sorted(
        ((found, one) for one in fields for found in one.called.finditer(text)),
        key=lambda one: one[0].start(),
    )
    starts = [(found, one, begins(text, found.end(), one)) for found, one in named]
    heads = [found.start() for found, _, start in starts if start is not None]
    changes, stay = list[NewValue](), list[DeedField]()
    for found, field, start in starts:
        is_taken = any(found.start() < one.end or one.field == field for one in changes)
        if is_taken or _IS_OF_A_PART.match(text, found.end()) or _IS_DENIED.search(text, 0, found.start()):
            continue
        if (
            not changes
            and _STANDS_IN_A_VALUE.search(text, 0, found.start())
            and text[found.start() - 1] != "："
        ):
            continue
        told = (
            text[found.end() : start] + first_clause(text[start:])
            if start
            else first_clause(text[found.end() :])
        )
        asks = _asks(told, text[found.end() + len(told) :]) and not _ORDERS.search(told)
        if start is None or asks:
            stay += [field] * bool(asks or _IS_AS_IT_IS.search(first_clause(text[found.end() :])))
            continue
        own = [one.start() for one, other, _ in starts if other == field]
        value, end = value_at(text, start, field, [one for one in heads if one not in own])
        if _IS_RIGHT.match(value) or value == field.now or _IS_AS_IT_IS.search(value):
            stay.append(field)
        elif value := _as_its_value(value, field, marked):
            changes.append(NewValue(field, value, found.start(), end))
    return changes, stay


def _asks(told: str, behind: str) -> bool:
    """Of what he says behind a field's name; a bare remark may have its question behind it."""
    is_only_a_remark = not _LEADS_TO_IT.search(told) and mood.asks(behind)
    return (
        mood.asks(_ASKS_IN_A_TITLE.sub("", told))
        or behind.startswith("？")
        or told.endswith("是吧")
        or is_only_a_remark
    )


_A_MOMENT = phrase(f"(?:{DAY}|{PART}|{TIME})+前?")
_AROUND_A_PLACE = phrase("^[在到去]|(?<=[室厅庭楼馆心])[去开的]+$")


def _as_its_value(words: str, field: DeedField, marked: Marked) -> str:
    """Empty where they are not of its kind, or may be meant for a part of it."""
    said = marked(words := _AROUND_A_PLACE.sub("", words) if field.slot == "place" else words)
    if field.holds is Holds.PERSON:
        return people.only_name(said)
    if field.holds is Holds.FACT:
        return words if _A_MOMENT.fullmatch(said.text) else ""
    shortest = min(A_MESSAGE, len(field.now)) if field.holds is Holds.MESSAGE else SHORTEST
    is_too_long = field.holds is Holds.TITLE and len(words) > LONGEST_TITLE
    if words.startswith(("原来", "刚才", "不是")) or (
        IS_SAID_OF_IT.search(words) and field.holds is Holds.TITLE
    ):
        return ""
    if len(words) < shortest or is_too_long or ONLY_FACTS.fullmatch(said.text) or words in field.now:
        return ""
    return without_numbers(words)
