"""赵磊那天有庭，换周建平吧; 是发给刘洋，不是郑一帆: somebody else takes the place of the one on the card."""

import re
from collections.abc import Sequence

from bot.language.cards.one_field.fields import DeedField, Holds
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ONLY_A_NAME = phrase(
    f"(?:发?给|找|[让由])?({NAME})(?:同志)?(?:来?(?:主?讲|担任|负责|牵头|主持|记录?))?[的了]?"
)
_GIVES_WAY = phrase(
    f"(?:不是|不找|不[用要]|别)[找给发转告]{{0,2}}(?P<no>{NAME})|(?P<he>{NAME})(?:同志)?(?:[^，。]{{0,8}}(?:不[管在来了行]|没空|有庭|[说写记点]错)|[改换][成为]?{NAME})"
)
_IN_HIS_PLACE = phrase(f"(?<![不别])(?:[改换][成为由]?|是|找|[发转交]给|转告)(?P<who>{NAME})")
_FOR_ITS_PART = {
    "lecturer": phrase(f"(?:[改换][成为由]?|还是[让由请]|变了，)(?P<who>{NAME})(?:同志)?来?主?讲"),
    "name": phrase(f"(?:[改换][成为由]?|[让由请])(?P<who>{NAME})(?:同志)?来?(?:牵头|负责)"),
    "names": phrase(f"(?:^|[，。 ]|应该|还是|改)[转发]?给(?P<who>{NAME})(?:同志)?吧?(?=[，。 ]|$)"),
}


def only_name(said: Said) -> str:
    found = _ONLY_A_NAME.fullmatch(said.text)
    return _name(said, found[1]) if found else ""


def in_his_place(said: Said, fields: Sequence[DeedField]) -> tuple[DeedField, str] | None:
    """Where one other person is named, and either the part that he is to have, or the one who has it."""
    held = [one for one in fields if one.holds is Holds.PERSON and one.now]
    gone = {_name(said, one["no"] or one["he"]) for one in _GIVES_WAY.finditer(said.text)}
    others = {_name(said, one) for one in re.findall(NAME, said.text)} - gone
    if said.asks or len(others) != 1 or "" in others:
        return None
    for field in held:
        his_own = gone == {field.now} and sum(one.now == field.now for one in held) == 1
        way = _IN_HIS_PLACE if his_own else None if gone else _FOR_ITS_PART.get(field.slot)
        names = {_name(said, one["who"]) for one in way.finditer(said.text)} if way else set()
        if others <= names and field.now not in others:
            return field, others.pop()
    return None


def _name(said: Said, mark: str) -> str:
    person = said.marks.value(mark).person
    return str(person.name) if person else ""
