"""线下14人，线上2人; 2人开庭，1人出差: heads that are counted kind by kind are added up [decision 166]."""

import re
from collections.abc import Sequence

from bot.language.marking import away
from bot.language.marking.marks import EVENT, NAME, NUMBER, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.plain_forms.turnout_words import AFAR, ERRAND, FROM_AFAR

_HEADS = f"{NUMBER}[个名位]?(?:人|同志|党员)?"
_CAME = "(?:参[加会]|出席|实?到[会场]?|来)?了?的?"


def _counted(kind: str) -> re.Pattern[str]:
    """A clause with a number before or behind the words of its kind."""
    return phrase(
        f"(?<![^，。；、和 {EVENT[1:-1]}])(?:另外?|还)?有?(?:{_HEADS}(?:{kind})|(?:{kind})的?有?{_HEADS}){_CAME}(?![^，。；、和 ])"
    )


_IN_THE_ROOM, _FROM_AFAR = _counted(f"在?(?:现场|线下|会场){_CAME}"), _counted(f"{FROM_AFAR}|{AFAR}")
_FULL, _PROBATIONARY = _counted("正式党员"), _counted("预备党员")
_MEMBERS, _GUESTS = _counted("党员"), _counted("(?:入党)?积极分子|发展对象|群众|团员")
_WITH_A_REASON = _counted(
    f"(?:因|在|去|休|请|生|外出|外地)*(?:{away.REASON}|{ERRAND})(?:有事|假)?(?:请假|没来)?"
)
_SPOKE = phrase(f"，{_HEADS}(?:先后|分别)?[作做]?了?(?:交流|研讨|重点|表态)*发了?言(?![^，。； ])")
_PRESENT_IN_ALL = phrase(f"(?<!应)[到来]了?{NUMBER}|共{NUMBER}|其中|全[到员]|都到")
_AWAY_IN_ALL = phrase(
    f"(?:假|缺席?|差|少|没来的|未到)了?{NUMBER}|{_HEADS}(?:请假|没|未)|其中|{NAME}(?!{away.PART_PLAYED})"
)


def added_up(said: Said) -> Said:
    """As it is where their sum is told, too."""
    if not said.marks.has(MarkKind.NUMBER):
        return said
    said = said.part(_SPOKE.sub("", said.text))
    if len(re.findall(NUMBER, said.text)) < 2:
        return said
    for one, other in ((_IN_THE_ROOM, _FROM_AFAR), (_FULL, _PROBATIONARY)):
        if said.has(one) and said.has(other) and (one is _IN_THE_ROOM or _came(said, other)):
            said = _as_one(said, one.findall(said.text) + other.findall(said.text), "实到", _PRESENT_IN_ALL)
    if said.has(_MEMBERS) and said.has(_GUESTS) and not re.search(f"{NAME}|[假缺没]", said.text):
        said = _as_one(said, _GUESTS.findall(said.text), "列席", _PRESENT_IN_ALL)
        said = _as_one(said, _MEMBERS.findall(said.text), "实到", _PRESENT_IN_ALL)
    reasons = _WITH_A_REASON.findall(said.text)
    return _as_one(said, reasons, "请假", _AWAY_IN_ALL) if len(reasons) > 1 else said


def _came(said: Said, kind: re.Pattern[str]) -> bool:
    """Else it may only be told who belongs to the branch."""
    return any(re.search("参|到|来|出席", one) for one in kind.findall(said.text))


def _as_one(said: Said, clauses: Sequence[str], label: str, in_all: re.Pattern[str]) -> Said:
    first, *others = clauses
    text = said.text
    for clause in others:
        text = re.sub(f".?{re.escape(clause)}", "", text)
    if in_all.search(text.replace(first, "")):
        return said
    many = sum(said.part("".join(clauses)).values(NUMBER))
    whole = f"{label}{said.marks.put(MarkKind.NUMBER, many, str(many))}人"
    return said.part(text.replace(f"和{first}", f"，{first}").replace(first, whole))
