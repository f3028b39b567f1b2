"""主题党日改21号，支委会不变; 转告那条不要: a message to a card of several matters, cut by the matter it speaks of [decision 219]."""

from dataclasses import dataclass, field
from enum import Enum, auto
from typing import NamedTuple

from bot.language.cards.drafting.values import Marked
from bot.language.cards.several.calling import THE_OTHERS, Calling, CardRows, Rows
from bot.language.cards.several.clauses import (
    A_REASON,
    ANOTHER_MATTER,
    GOES,
    IT_ALONE,
    LEADS_IN,
    STAYS,
    SWAPPED,
    clauses_of,
)
from bot.language.cards.several.on_a_row import ENTRIES, PROBLEMS, Facts, rows_of
from bot.language.cards.several.wanted import as_on, is_worked_out, wanted_on
from bot.language.cards.shown import Shown
from bot.language.intents import Intent
from bot.language.marking.marks import ANY_MARK, BRANCH, LENGTH, NAME, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, MOST_CLAUSES = 120, 10
_NOT_THAT = phrase("不是[^，]{1,5}")
_MAY_CHANGE = phrase(
    "[改换加添“：]|补[充上一]|^就?[写说]|到齐|齐的|请假|没[来到]|缺|参加|主[题讲持]|议题|地点|[室厅]|一般|较重|严重|立行"
)
_OF_A_CARD = phrase(f"{BRANCH}|{LENGTH}|{TIME}|^(?:应该)?是{ANY_MARK.pattern}")
_OF_PEOPLE = phrase(
    f"[我他她][也都没]?[去来在]|去掉|(?:还有|漏了|不?是|只有|就){NAME}|{NAME}.{{0,4}}没有?[去来]"
)
_ALL_CAME = phrase("^人?[是都]?(?:齐的|到?齐了)$")
_IN_OTHER_WORDS = phrase("把“?(?P<old>[^，。“”]{2,30}?)”?[改换][成为]")
_BACK_TO = phrase("^(?:恢复|还原|改回)[为成到]?")
_LIKE = phrase(
    "[跟和与](?P<other>[^，跟和与]{2,8}?)(?:放在?|是|定在?)?(?P<how>一样长?|同一天|一天|一个(?:期限|时间|地方))"
)
_IN_TURN = phrase(
    "[^，。]{0,4}?(?:依次|分别|都[^，。]{1,8}，(?=[^，。]{2,6}[和跟、][^，。]{2,6}$))(?P<values>[^。]+?)(?:，(?:其[他余]不变|以这个为准))?。?|[^一]{0,16}一个(?P<two>[^，。]+，?另?一个[^，。]+)(?:[，。].*)?"
)
_BETWEEN_VALUES = phrase("，?另?一个|[、和跟， ]")


class RowFate(Enum):
    GOES = auto()
    STAYS = auto()
    CHANGES = auto()


class OfARow(NamedTuple):
    """What changes it, as it would be said of a card with nothing else on it: plain `orders`, and `clauses` of his own."""

    fate: RowFate
    orders: tuple[str, ...] = ()
    clauses: tuple[str, ...] = ()


@dataclass(slots=True)
class _SaidOfIt:
    wanted: Facts = field(default_factory=dict)
    clauses: list[str] = field(default_factory=list)
    goes: bool = False


class _NotOfRowsError(Exception):
    """A part of the message is of no row, and no mere remark."""


def of_each_row(said: Said, card: Shown, marked: Marked) -> dict[int, OfARow]:
    """Nothing where he asks, speaks of something else too, or leaves all as it is."""
    is_of_one = len(card.readings) == 1
    if len(said.words) > LONGEST or said.puts_a_question:
        return {}
    if is_of_one and not (card.readings[0].intent in PROBLEMS and is_worked_out(said)):
        return {}
    telling = _Telling(CardRows(card, rows_of(card, marked), marked))
    try:
        telling.hear(said.words)
    except _NotOfRowsError:
        return {}
    fates = {at: telling.fate_of(at) for at in card.rows}
    return fates if any(one.fate is not RowFate.STAYS for one in fates.values()) else {}


class _Telling:
    """A clause that calls no row goes on with those that were called last."""

    def __init__(self, card: CardRows) -> None:
        self._card, self._told = card, [_SaidOfIt() for _ in card.rows]
        self._all = frozenset(range(len(card.rows)))
        self._in_hand: Rows = self._all if len(card.rows) == 1 else frozenset()
        self._named: Rows = frozenset()
        self._alone: Rows = frozenset()

    def hear(self, words: str) -> None:
        clauses = clauses_of(words)
        if len(clauses) > MOST_CLAUSES:
            raise _NotOfRowsError
        if self._each_in_turn(words):
            return
        for clause in clauses:
            self._hear(clause)
        if (
            len(self._told) == 2
            and SWAPPED.search(words)
            and not any(one.wanted or one.goes for one in self._told)
        ):
            one, other = self._card.rows
            self._told = [_SaidOfIt(as_on(other, one, words)), _SaidOfIt(as_on(one, other, words))]

    def fate_of(self, at: int) -> OfARow:
        told = self._told[at]
        orders = tuple(self._card.rows[at].orders(told.wanted))
        if (told.goes and not orders) or (self._alone and at not in self._alone):
            return OfARow(RowFate.GOES)
        if told.goes:
            return OfARow(RowFate.CHANGES)  # he wants both: nothing comes of that
        return OfARow(
            RowFate.CHANGES if orders or told.clauses else RowFate.STAYS, orders, tuple(told.clauses)
        )

    def _each_in_turn(self, words: str) -> bool:
        found = _IN_TURN.fullmatch(words)
        values = _BETWEEN_VALUES.split(found["values"] or found["two"]) if found else []
        if len(values) != len(self._told):
            return False
        for told, row, value in zip(self._told, self._card.rows, values, strict=True):
            told.wanted = wanted_on(row, self._card.marked(value))
            if not told.wanted:
                raise _NotOfRowsError
        return True

    def _hear(self, clause: str) -> None:
        like = _LIKE.search(clause)
        model = self._card.called_in(like["other"])[0].rows if like else frozenset()
        if like and len(model) == 1 and model != THE_OTHERS:
            self._like(min(model), clause[: like.start()], clause)
        elif (quoted := self._row_quoted(clause)) is not None:
            self._in_hand = frozenset({quoted})
            self._told[quoted].clauses.append(clause)
        else:
            for calling in self._card.called_in(clause):
                self._of(calling, clause)

    def _like(self, model: int, before: str, clause: str) -> None:
        called = self._card.called_in(before)[0].rows if before else None
        self._in_hand = (called or self._in_hand or self._all) - {model}
        for at in self._rows_in_hand():
            self._told[at].wanted |= as_on(self._card.rows[model], self._card.rows[at], clause)

    def _row_quoted(self, clause: str) -> int | None:
        """The one that has the words which are to go."""
        found = _IN_OTHER_WORDS.match(clause)
        texts = (
            {str(one.slots.get(name, "")) for name in ("words", "text", "note", "topic")}
            for one in self._card.card.readings
        )
        rows = [at for at, its in enumerate(texts) if found and any(found["old"] in one for one in its)]
        return rows[0] if len(rows) == 1 else None

    def _rows_in_hand(self) -> Rows:
        return self._all - self._named if self._in_hand == THE_OTHERS else self._in_hand

    def _of(self, calling: Calling, clause: str) -> None:
        goes_on = calling.rows and clause.startswith("还有")  # else it may add somebody
        words = LEADS_IN.sub("", calling.words.removeprefix("还有") if goes_on else calling.words)
        is_a_reason = A_REASON.search(words if calling.is_outright else clause) is not None
        if calling.rows == self._all and not calling.is_outright:
            if is_a_reason or STAYS.fullmatch(words):
                return
            self._in_hand = self._in_hand if len(self._rows_in_hand()) > 1 else self._all
        elif calling.rows:
            self._in_hand = calling.rows
            self._named |= calling.rows - THE_OTHERS
        if not words or STAYS.fullmatch(words):
            return
        if self._in_hand and (IT_ALONE.fullmatch(words) or (words == "确认" and words != clause)):
            self._alone |= self._rows_in_hand()
        elif self._in_hand and GOES.fullmatch(words) and (calling.rows or words != "算了"):
            for at in self._rows_in_hand():
                self._told[at].goes = True
        elif _NOT_THAT.fullmatch(clause):
            for told in (self._told[at] for at in self._rows_in_hand() if self._told[at].clauses):
                told.clauses.append(clause)
        elif not is_a_reason:
            self._change(words, calling)

    def _change(self, words: str, calling: Calling) -> None:
        said, is_called = self._card.marked(words), bool(calling.rows) and calling.is_outright
        may_change, is_another = _MAY_CHANGE.search(words), ANOTHER_MATTER.search(words)
        if not self._in_hand and (
            may_change or is_another or said.known() or wanted_on(self._card.rows[0], said)
        ):
            raise _NotOfRowsError
        for at in self._rows_in_hand():
            row = self._card.rows[at]
            if row.facts and not is_called and is_another:
                raise _NotOfRowsError
            is_told_freely = not row.facts or row.intent in (Intent.LOG_MEETING, Intent.NOTIFY)
            is_told_freely |= row.intent in ENTRIES and said.has(_OF_PEOPLE)
            if wanted := wanted_on(row, said):
                self._told[at].wanted |= wanted
            elif may_change or is_told_freely or said.has(_OF_A_CARD) or (is_called and said.has(ANY_MARK)):
                self._told[at].clauses.append(_ALL_CAME.sub("全员到齐", _BACK_TO.sub("改成", words)))
