"""A message that goes through several requests or problems, cut into what is said of each (one_by_one.py)."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import ANY_MARK, DAY, ITEM, NAME, PART
from bot.language.marking.numbers import CHINESE
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE, clause_at, was_dictated
from bot.language.phrase import phrase

_AN_ITEM = f"{ITEM}|(?<![到至在于从])(?P<day>{DAY})(?![之以]?前|到期|{PART})"
_WHO_ASKED = (
    f"{NAME}(?=(?:同志)?(?:[、和跟]{NAME})*(?:的|请的?假|[这那][条个次张回]))"
    f"|(?:(?<=[批准])|(?<=同意|驳回)|(?<=的是)|(?<=[回次]是)|(?<=[假意回准批]：)){NAME}"
    f"|{NAME}(?=[ ，]?假?我?不?(?:[批准]假?|同意|驳回)(?:[{PAUSE}]|$))"
)
_SUBJECT = phrase(f"{_AN_ITEM}|{_WHO_ASKED}")
BARE_NUMBER = phrase(f"第?(?:\\d{{1,2}}|[{CHINESE}]{{1,3}})号")
_IN_A_ROW = phrase("(?:同志)?的?假?(?:[、和跟与及 ]|还有|以及)?")
_BEGINS_WITH_IT = phrase("(?:那个?|至于|另外|还有|这[回次]|就|[^，。：]{1,4}：)?")
_OF_REQUESTS = phrase("假|补学")
A_REQUEST = phrase("假|补学|延期|异议")
_GRANTS_OR_NOT = phrase("同意|[批准驳]")
_MORE_OF_THEM = phrase(f"(?:[、和跟](?:{NAME}|{ITEM}|{DAY}))*(?:同志)?的?")
_THE_SAME = phrase(f"的?假?(?:也是|也?一样|同样|同上)[{PAUSE}]*")


@dataclass(frozen=True, slots=True)
class OfOne:
    """What is said of one request or problem, or of several in a row; `lead` stands before its name."""

    lead: str
    subject: str
    rest: str

    @property
    def text(self) -> str:
        return self.lead + self.subject + self.rest


def portions(said: Said) -> tuple[str, list[OfOne]]:
    """What is said before the first, and each; none where fewer than two are named."""
    found = _subjects(said)
    if len(found) < 2:
        return "", []
    head, each = _cut(said.text, found)
    return head, list(_in_full(head, each))


def _subjects(said: Said) -> list[re.Match[str]]:
    """None where one is named twice: then the second time puts the first right, or explains it."""
    if len(ANY_MARK.findall(said.text)) < 2:
        return []
    of_requests = said.has(_OF_REQUESTS)
    found = [
        one
        for one in _SUBJECT.finditer(said.text)
        if (
            _is_an_item(said, one) and not of_requests
            if one["day"]
            else of_requests or not re.match(NAME, one[0])
        )
    ]
    named = [its for one in found for its in _named(said, one[0])]
    return found if len(set(named)) == len(named) else []


def _named(said: Said, mark: str) -> Sequence[object]:
    return numbered(as_items(said.part(mark))) or [said.marks.plain(mark)]


def _is_an_item(said: Said, day: re.Match[str]) -> bool:
    """14号, where it opens its clause, or where there are no clauses."""
    start = clause_at(said.text, day.start())[0]
    opens = was_dictated(said) or _BEGINS_WITH_IT.fullmatch(said.text, start, day.start()) is not None
    return opens and BARE_NUMBER.fullmatch(said.marks.plain(day[0])) is not None


def _cut(text: str, subjects: Sequence[re.Match[str]]) -> tuple[str, list[OfOne]]:
    """One begins with the clause that names it; and with its name, where somebody dictates names first."""
    starts: list[tuple[int, re.Match[str]]] = []
    for clause in CLAUSE.finditer(text):
        inside = [one for one in subjects if clause.start() <= one.start() < clause.end()]
        if not inside:
            continue
        starts.append((clause.start(), inside[0]))
        if _BEGINS_WITH_IT.fullmatch(text, clause.start(), inside[0].start()):
            pairs = pairwise(inside)
            starts += [(b.start(), b) for a, b in pairs if not _IN_A_ROW.fullmatch(text, a.end(), b.start())]
    ends = [*(start for start, _ in starts[1:]), len(text)]
    return text[: starts[0][0]], [
        OfOne(text[start : one.start()], one[0], text[one.end() : end])
        for (start, one), end in zip(starts, ends, strict=True)
    ]


def _in_full(head: str, each: Sequence[OfOne]) -> Iterator[OfOne]:
    """三个延期申请，16号的同意; 任玉梅的也一样: what is decided, and how, may have been said of another."""
    matter, before = "".join(A_REQUEST.findall(head)[-1:]), None
    for one in each:
        rest, own = one.rest, A_REQUEST.findall(one.text)
        if before is not None and _THE_SAME.fullmatch(rest):
            rest = before.rest
        elif matter and not own and _GRANTS_OR_NOT.search(one.text):
            row = _MORE_OF_THEM.match(rest)
            rest = f"{row[0].rstrip('的') if row else ''}的{matter}{rest[row.end() if row else 0 :]}"
        matter = own[-1] if own else matter
        before = replace(one, rest=rest)
        yield before
