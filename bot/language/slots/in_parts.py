"""党员大会，一组到了7个，二组到了8个: one meeting whose heads are counted part by part."""

import re

from bot.domain.activity import Event
from bot.language.marking.marks import EVENT, NUMBER, MarkKind
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase

_HEADS = "(?:[个名位]?人|[个名位])?"
_A_PART = phrase(
    f"(?<![^，。；：、 ])(?P<part>第?{NUMBER}党?小?组|(?:在职|离?退休|正式|预备)(?:党员|同志)?)的?：?"
    f"(?:应到(?P<due>{NUMBER}){_HEADS}，?)?(?P<verb>实到|[到来]了?|参加了?)?(?P<came>{NUMBER}){_HEADS}(?![^，。；、 ])"
)
_IN_TWO = phrase(
    f"(?:实到正式党员({NUMBER})[人名][、，]预备党员|先[到来]了?({NUMBER})个?人，后来又[到来]了)({NUMBER})个?[人名](?=。?$)"
)
_OF_THE_BRANCH = frozenset(Event) - {Event.GROUP_MEETING, Event.FRIDAY_STUDY}
"""Those two are held group by group."""
_RIGHT_BEHIND_IT = phrase(f"{EVENT}[，： ]$")
_THE_WHOLE = phrase(f"(?:(?<!应)[到来]了?|共|合计){NUMBER}|参加{NUMBER}|其中|全[到员]")


def added_up(said: Said) -> Said:
    """With one count in the place of the first; as it is where the whole is counted too, or only who belongs to it."""
    if both := _IN_TWO.search(said.text):
        many = sum(said.marks.value(one) for one in both.groups() if one)
        return said.part(
            said.text.replace(both[0], f"实到{said.marks.put(MarkKind.NUMBER, many, str(many))}人")
        )
    parts = list(_A_PART.finditer(said.text))
    if len({said.marks.plain(one["part"]) for one in parts}) < max(len(parts), 2):
        return said
    events = {one.event for one in said.values(EVENT)}
    if not events or not events <= _OF_THE_BRANCH or re.search(EVENT, said.text[parts[0].start() :]):
        return said
    beside = _A_PART.sub("", said.text)
    are_who_came = _RIGHT_BEHIND_IT.search(said.text, 0, parts[0].start()) is not None
    only_belong = any(not one["verb"] and ("组" not in one["part"] or not are_who_came) for one in parts)
    if only_belong or _THE_WHOLE.search(beside) or TURNS.search(said.text):
        return said

    def in_all(slot: str) -> str:
        many = sum(said.marks.value(one[slot]) for one in parts)
        return said.marks.put(MarkKind.NUMBER, many, str(many))

    due = f"应到{in_all('due')}人，" if all(one["due"] for one in parts) else ""
    rest = re.sub(f"[，；、 ]{_A_PART.pattern}", "", said.text[parts[0].end() :])
    return said.part(f"{said.text[: parts[0].start()]}{due}实到{in_all('came')}人{rest}")
