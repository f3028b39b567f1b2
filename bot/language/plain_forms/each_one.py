"""…，李婧还没有，郑一帆也是: clauses that only say of somebody whether he is among them [decision 166]."""

import re
from dataclasses import dataclass

from bot.language.marking import away
from bot.language.marking.marks import DAY, NAME, NUMBER, PERIOD
from bot.language.phrase import phrase

ONE = f"(?:{NAME}|我(?![们俩]))"
ROW = f"{ONE}(?>(?:[、和跟]?{NAME}){{0,16}})(?:[、和跟]我)?"
_LATER = f"(?:{DAY}|{PERIOD}|下[次回]|改天|回头|过两天)"
_IS_ELSEWHERE = f"(?:临时|正|在|去|外出|生)*{away.REASON}(?:去?了|呢)?|请假了|缺席|不在|没空|在路上"
_AT_FIRST = f"(?:本来|原来|之前|(?:一|{NUMBER})开始|刚才|{DAY})(?:说|还)?[不没请欠][^，]{{1,3}}|没(?:报名|请假|带手机)|签不上|迟到了|忘了?交了?"


@dataclass(frozen=True, slots=True)
class Entry:
    """A clause, or two; `who` is empty of one that says anything else. `too`: beside somebody who went before."""

    text: str
    who: tuple[str, ...] = ()
    did: bool = False
    too: bool = False


class Predicates:
    """The same ways to say yes, no and likewise, around the `verb` of any deed."""

    def __init__(
        self, verb: str, *, yes: str = "(?!)", no: str = "(?!)", needs_him_there: bool = True
    ) -> None:
        did = f"(?:(?:{_AT_FIRST})，?)?(?:但是?|后来|现在|刚才?|还是|已经|跟着|一起|[也都又人赶])*(?:(?:{verb})过?[了的]|{yes})"
        did_not = (
            f"(?:有事|报了名|出差了|开庭)?[也都还]*没(?:有|顾上|来得及|见着人|来|有?(?:{verb})[成上]?)呢?|(?:说?{_LATER}再|马上)(?:说|{verb})"
            f"|(?:约[了的在]|改到){_LATER}了?|{no}|{_IS_ELSEWHERE if needs_him_there else '(?!)'}"
        )
        self._entry = phrase(
            f"(?:(?P<who>{ROW})的?(?:(?P<did>{did})|(?P<same>也(?:是|一样)|同上)|{did_not})(?![^，。；])|[^，。；]+)"
        )

    def entries(self, text: str) -> list[Entry]:
        """也是 goes by the clause before it, which is a deed unless it is known not to be."""
        found: list[Entry] = []
        for one in self._entry.finditer(text):
            who = tuple(re.findall(ONE, one["who"] or ""))
            as_before = bool(found) and (found[-1].did or not found[-1].who)
            too = re.search("也|跟着|一起|同上|后来", one[0]) is not None
            found.append(Entry(one[0], who, as_before if one["same"] else bool(one["did"]), too))
        return found
