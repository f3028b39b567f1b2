"""台账档案扣0.5，党务公开满分: an inspector's points part by part, as they are given or taken off [decision 62] [decision 84].

A message is a score sheet: each figure ends a row, which names its parts and perhaps its branches.
What is said behind a figure, and names no part, is a remark on it.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace

from bot.language.intents import Asked, Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.findings import which_branch
from bot.language.slots.restating import OF_THE_MOST, OFF
from bot.language.slots.terms import term_apart

OPEN_PARTS, BUT = "open_parts", "but"
"""其他都满分: what the grade is about, and the slot with the parts that have a figure of their own."""

MAY_GIVE_POINTS = phrase("[0-9满半一两零得扣给]分|[给扣]一半|%|[扣给成][0-9]|[0-9][.][0-9]")
_GIVEN = phrase(
    f"(?P<full>满分|不扣分)|(?P<none>不[得给]分)|(?P<half>[给扣](?:一|{NUMBER})半(?:的?分)?)|(?:扣掉?个?|少[给打]|减[掉去]?)(?P<off>{NUMBER}|半)分?(?![的了])|(?P<share>{NUMBER})%"
    f"|(?P<points>{NUMBER}|半(?=分))(?:分(?![钟之别数析半])|(?<![ 缺少差漏有].)(?:(?=$|[，。；吧])|(?= [^0-9次个条本份人])))"
)
_ONLY_TOLD = phrase(
    "告诉|转告|通知|发现问题：|(?<!满意)(?<!合格)率[^，。]{0,6}%|[吗么？]|为[啥什]|怎么|咋|扣[了的过]|被扣|去年|上次|申诉|复核|等会|算了|分半"
)
_TURNS = phrase("不对|不是|[说打]错|(?<!整)改")
_CLAUSE = phrase("[^，。；\n]+")
_LEADS_TO_IT = phrase("(?:[和跟、，；。 都也就给打评得]|这项)*")
_ALL_ITS_PARTS = phrase("[都各每全均]")
_ALL_OTHERS = phrase("(?:其[他它余]|剩下|别的|[各每]一?项|所有|全部)(?:[各几的项目都全部给打评是按算]|指标)*")
_ANOTHER_MATTER = phrase(
    f"{BRANCH}|{DAY}|另外|对了|顺便|还有|整改|问题|不符|[催退]|通[知过]|提醒|导出|查完|完毕|[帮替]我"
)
_BEFORE_A_FAULT = phrase("(?<=分)[，。； ]+(?:另外?|还)[^，。]{0,4}(?:发现|问题)")
_HALF = 0.5

Ids = tuple[str, str]
"""Of an indicator, and of its part."""


@dataclass(frozen=True, slots=True)
class SheetRow:
    """One figure with what it is for; without `parts`, for all that have no other."""

    branches: tuple[str, ...]
    parts: tuple[Ids, ...]
    score: dict[str, object]
    note: str = ""


def points_given(said: Said, read: Callable[[str], Understanding]) -> Understanding | None:
    """Only where every figure has its part; what a card shows is still to be confirmed."""
    first = _GIVEN.search(said.text)
    if not said.speaker.roles or first is None or said.asks or _ONLY_TOLD.search(said.words):
        return None
    starts = [
        one.start() for one in _CLAUSE.finditer(said.text, 0, first.start()) if re.search(BRANCH, one[0])
    ]
    if _TURNS.search(said.text, starts[-1] if starts else 0):
        return None
    rows, rest = sheet(said)
    if not rows or not (rows[0].branches or _is_plainly_a_score(said, first)):
        return None
    found = readings_of(rows)
    last = rows[-1]
    if len(last.branches) == 1 and last.note and (term := term_apart(rest)):
        found.append(reading(Intent.ADD_FINDING, branch=last.branches[0], text=last.note, **term))
    elif len(last.branches) == 1 and (faults := _faults(rest, last.branches[0], read)):
        found += faults
    elif len(remark := said.plain(rest.text)) > 2:
        if rest.has(_ANOTHER_MATTER) or term_apart(rest) or rest.text[0] not in "，。； ":
            return None
        found = readings_of([*rows[:-1], _remarked(last, remark)])
    return Understanding(tuple(found), None if rows[0].branches else Asked(which_branch()))


def is_of_several_parts(points: Understanding) -> bool:
    """And of each only once."""
    parts = [(one.slots.get("branch"), one.slots.get("part")) for one in points.readings]
    return len({part for _, part in parts}) > 1 and len(set(parts)) == len(parts)


_ALSO_FOUND = phrase(
    "[，。； ]+(?:另外?|还|再就是)[，]?(?:还?(?:发现|查出)了?(?:一?个?问题)?|还?有一?[个条]问题|一个问题)[，：是]*"
)


def _faults(rest: Said, branch: str, read: Callable[[str], Understanding]) -> tuple[Reading, ...]:
    """…，另外发现9月党小组会没记录; …，会议记录缺页，一周内整改"""
    also = _ALSO_FOUND.match(rest.words)
    if (also is None and not term_apart(rest)) or rest.first(BRANCH) is not None:
        return ()
    told = read(f"{branch}检查发现问题：{rest.words[also.end() if also else 0 :].lstrip('，。； ')}")
    return told.readings if all(one.intent is Intent.ADD_FINDING for one in told.readings) else ()


def _is_plainly_a_score(said: Said, first: re.Match[str]) -> bool:
    """Without a branch a part is named in full, or the points are said to be given."""
    before = said.marks.plain(said.text[: first.start()])
    return said.subjects.names_a_part(said.words) or before.endswith(("给", "打"))


def sheet(said: Said, before: tuple[Ids, ...] = ()) -> tuple[list[SheetRow], Said]:
    """The rows, and what is said behind the last figure; no rows where a figure is for nothing that is known.

    A branch with nothing but a figure gets it for the parts of the row, or of the card, `before`.
    """
    rows: list[SheetRow] = []
    done, of, is_a_share = 0, None, False
    for given in _GIVEN.finditer(_BEFORE_A_FAULT.split(said.text)[0]):
        clauses = [said.part(one) for one in _CLAUSE.findall(said.text[done : given.start()])]
        words = [said.marks.plain(re.sub(BRANCH, "", one.text)) for one in clauses]
        done, of = given.end(), said.subjects.by_id("，".join(words)) or of
        named = [[one for one in each.values(BRANCH) if one not in (ALL, OWN)] for each in clauses]
        branches = tuple(next(filter(None, reversed(named)), ()))
        is_bare = _LEADS_TO_IT.fullmatch("".join(words)) is not None
        if is_a_share and is_bare and not branches:
            continue  # 满意度95%，给1.5分
        is_a_share, score = given["share"] is not None, _score(said, given)
        at, parts = _parts(said, words, of, is_full=given["full"] is not None)
        if not parts and branches and is_bare:
            parts = rows[-1].parts if rows else before
        if not parts and not (given["full"] and words and _ALL_OTHERS.fullmatch(words[-1].strip())):
            return [], said
        begins = min([at, *(place for place, each in enumerate(named) if each)]) if rows or branches else 0
        if begins and rows:
            rows[-1] = _remarked(rows[-1], "，".join(words[:begins]))
        why = "，".join(words[begins:-1]).strip("，和跟、： ")
        rows.append(SheetRow(branches or (rows[-1].branches if rows else ()), parts, score, why))
    return rows, said.part(said.text[done:])


def _parts(said: Said, clauses: list[str], of: str | None, *, is_full: bool) -> tuple[int, tuple[Ids, ...]]:
    """The clause that tells what the figure is for, and those parts; one that names a part in full goes first."""
    subjects = said.subjects
    for at in sorted(range(len(clauses)), key=lambda at: (not subjects.names_a_part(clauses[at]), -at)):
        words = clauses[at]
        each = (subjects.part(one, of) or subjects.part(one) for one in re.split("[、和跟及]", words))
        if parts := tuple(dict.fromkeys(filter(None, each))):
            return at, parts
        its = subjects.parts_of(subjects.by_id(words))
        if its and (is_full or _ALL_ITS_PARTS.search(words)):
            return at, its
    return max(0, len(clauses) - 1), ()


def _remarked(row: SheetRow, remark: str) -> SheetRow:
    return replace(row, note="，".join(filter(None, (row.note, remark.strip("吧，和跟、 ")))))


def readings_of(rows: list[SheetRow]) -> list[Reading]:
    """One for each branch and part."""
    found: list[Reading] = []
    for row in rows:
        for branch in row.branches or (None,):
            found += [
                reading(
                    Intent.GRADE, branch=branch, indicator=indicator, part=part, note=row.note, **row.score
                )
                for indicator, part in row.parts
            ]
            if not row.parts:
                but = [
                    " ".join(ids) for one in rows if branch in (one.branches or (None,)) for ids in one.parts
                ]
                found.append(reading(Intent.GRADE, branch=branch, what=OPEN_PARTS, **{BUT: but}, **row.score))
    return found


def _score(said: Said, given: re.Match[str]) -> dict[str, object]:
    if given["full"] or given["none"]:
        return {"points": 0.0, OFF: bool(given["full"]) or None}
    if given["half"]:
        return {"points": _HALF, OF_THE_MOST: True}
    figure = given["off"] or given["share"] or given["points"]
    points = _HALF if figure == "半" else float(said.marks.value(figure))
    return {"points": points, OFF: bool(given["off"]) or None}
