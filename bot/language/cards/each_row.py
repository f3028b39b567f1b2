"""主题党日改21号，支委会不变; 转告那条不要: a message to a card of several matters, cut by the matter it speaks of [decision 219]."""

import re
from enum import Enum, auto
from typing import NamedTuple

from bot.language.cards.rows import by_their_places
from bot.language.cards.shown import ANY_NOUN, Shown
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 120
_CLAUSE = phrase("(?:“[^”]*”|[^，。；！~ ])+")
_IN_PASSING = phrase("(?:抱歉|不好意思|不对|[改弄搞说写]?错了|等|一?下|[哦嗯哎啊好行对的了吧])+")
_THAT_ONE = "的?[那这]一?[个次条场项回]?|的?(?:里[头面]?|上)|的"
_THAT = f"[那这](?:{NUMBER}|一)?[个条]"
_CALLS_ONE = phrase(
    f"(?:另外|还有|然后|[那把就哦]|(?P<only>[光只][留要]))*(?:"
    f"(?P<place>第{NUMBER}[条个项]|第[一二三四1-4][条个项]|{ITEM}(?<=.)|[前后][面头边]?(?:{_THAT}|{NUMBER}[条个]|一[条个]))(?:{ANY_NOUN})?"
    f"|(?:{_THAT})?(?:{DAY}的?)?(?P<event>{EVENT})"
    f"|(?:{_THAT})?(?P<noun>{ANY_NOUN})(?!一?下|大家|全|{NAME}|[他她我])"
    f"|给?(?P<mark>{DAY}|{NAME}|{BRANCH})(?=的?[那这])"
    f")(?:{_THAT_ONE})?(?P<rest>.*)"
)
_GOES = phrase(
    "[就先也]*(?:(?:不[要用必]?|别)(?:另外|单独|再)*(?:[发记]|登记?|(?<=要|用))|去掉|删[掉了除]|拿掉|划掉)[了吧啊啦]*"
)
_SAYS_WHY = phrase("不是|还?没|[弄搞记写]错|多余")
_STAYS = phrase(
    "[就也都]*(?:不[变动]|不用[改动]|照[旧常]|保持不变|没[问错]题?|是?对的|留着|保留|[发记]?就行)[了吧啊]*"
)
_BEHIND_A_NO = phrase(f"(?<=[发记要]了)(?=(?:{ANY_NOUN}|{EVENT})[那这])")
_IN_OTHER_WORDS = phrase("把“?(?P<old>[^，。“”]{2,30}?)”?[改换][成为]")
_BACK_TO = phrase("^(?:恢复|还原|改回)[为成到]?")


class RowFate(Enum):
    GOES = auto()
    STAYS = auto()
    CHANGES = auto()


class OfARow(NamedTuple):
    """`clauses`: those that change it, as they would be said of a card with nothing else on it."""

    fate: RowFate
    clauses: tuple[str, ...] = ()


def of_each_row(said: Said, card: Shown) -> dict[int, OfARow]:
    """Nothing where he asks, begins with none of them, or leaves all as it is."""
    if len(card.readings) < 2 or len(said.words) > LONGEST or said.puts_a_question:
        return {}
    told: dict[int, list[str]] = {}
    row, alone = None, None
    for clause in _CLAUSE.findall(_BEHIND_A_NO.sub("，", said.text)):
        found = _CALLS_ONE.fullmatch(clause)
        its = _row_of(said, found, card) if found else None
        if found and its is not None:
            row, clause, alone = its, found["rest"], its if found["only"] else alone
        elif (quoted := _row_quoted(said.marks.plain(clause), card)) is not None:
            row = quoted
        elif _IN_PASSING.fullmatch(clause):
            continue
        if row is None:
            return {}
        told.setdefault(row, []).extend(filter(None, [said.marks.plain(clause)]))
    fates = {at: _fate(clauses) for at, clauses in told.items()}
    if len(told) == 1 and told[row or 0] == ["确认"]:  # of one alone: the others are not written with it
        fates, alone = {row or 0: OfARow(RowFate.STAYS)}, row
    if alone is not None:
        fates = {at: OfARow(RowFate.GOES) for at in card.rows} | fates
    return fates if any(one.fate is not RowFate.STAYS for one in fates.values()) else {}


def _row_of(said: Said, found: re.Match[str], card: Shown) -> int | None:
    if found["place"]:
        placed = by_their_places(said.marks.plain(found["place"]), len(card.readings))
        rows = set(placed.rows) if placed else card.rows_with(said.part(found["place"]))
    elif found["noun"]:
        rows = card.rows_called(found["noun"])
    else:
        rows = card.rows_with(said.part(found["event"] or found["mark"]))
    return rows.pop() if len(rows) == 1 else None


def _row_quoted(clause: str, card: Shown) -> int | None:
    """The one that has the words which are to go."""
    found = _IN_OTHER_WORDS.match(clause)
    texts = (
        {str(one.slots.get(name, "")) for name in ("words", "text", "note", "topic")} for one in card.readings
    )
    rows = [at for at, its in enumerate(texts) if found and any(found["old"] in one for one in its)]
    return rows[0] if len(rows) == 1 else None


def _fate(clauses: list[str]) -> OfARow:
    if clauses and _GOES.fullmatch(clauses[-1]) and all(map(_SAYS_WHY.match, clauses[:-1])):
        return OfARow(RowFate.GOES)
    changes = tuple(_BACK_TO.sub("改成", one) for one in clauses if not _STAYS.fullmatch(one))
    return OfARow(RowFate.CHANGES, changes) if changes else OfARow(RowFate.STAYS)
