"""The values of a list of deeds, and what its other words say of them."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from itertools import groupby, pairwise
from typing import Any

from bot.language.lists import entry_words
from bot.language.lists.past_days import PastDays
from bot.language.lists.pieces import WORD, MessagePiece, in_clauses, in_pieces, other_words
from bot.language.lists.table import Cell, Heading, NoTable, gap
from bot.language.marking.marks import DAY, EVENT
from bot.language.marking.said import Said
from bot.language.marking.times import Length
from bot.language.marking.turns import was_dictated
from bot.language.phrase import phrase

ME = "我"
A_FEW_WORDS, A_DAYS_WORK = 8, 12 * 60
_DEEDS = frozenset(entry_words.NAMES_ITS_DEED)
_HOLDS_A_VALUE = frozenset({"days", "nth", "length", "person", "leader", "title", "total"})
_BETWEEN_TWO_OF_A_KIND = phrase("(?:[、+，和跟与及 ]|以及|还有|带着?|同志)*")
_LIKEWISE = phrase("又|也")
_OF_A_SESSION = phrase(f"周五|学习日|的{EVENT}|参加|支部")
_INTRODUCES_HIMSELF = phrase("我是.$")


@dataclass(slots=True)
class Tabulated:
    """`of_each`, `in_turn`, `likewise`: the clauses with 各, 分别, 也. `is_plain`: no word beside a value is unknown."""

    cells: list[Cell] = field(default_factory=list)
    of_each: set[int] = field(default_factory=set)
    in_turn: set[int] = field(default_factory=set)
    likewise: set[int] = field(default_factory=set)
    left_out: set[date] = field(default_factory=set)
    counts: set[int] = field(default_factory=set)
    totals: set[int] = field(default_factory=set)
    is_plain: bool = True
    has_remarks: bool = False
    has_other_things: bool = False


def as_cells(said: Said, deed: str) -> Tabulated:
    """Raises NoTable."""
    is_his_own = deed == "studies" and entry_words.names_no_session(said) and not said.has(_OF_A_SESSION)
    if said.first(EVENT) is not None and not is_his_own:
        raise NoTable
    reader = _CellReader(said, deed)
    text = said.text.replace("，", "") if was_dictated(said) else said.text  # its pauses are only guessed
    each = in_clauses(in_pieces(entry_words.PIECES, text))
    ours = _without_other_things(said, each, deed)
    reader.told.has_other_things = len(ours) < len(each)
    for own in ours:
        reader.clause(own)
    if not reader.told.cells:
        raise NoTable
    return reader.told


def _without_other_things(
    said: Said, each: Sequence[list[MessagePiece]], deed: str
) -> list[list[MessagePiece]]:
    """周一跑步40分钟，周二50分钟，周三自学半小时: what else has taken time, and the rows that go on with it."""
    ours, is_other = [], False
    for own in each:
        kinds, words = {one.kind for one in own}, said.marks.plain("".join(one.text for one in own))
        if deed in kinds:
            is_other = False
        elif WORD in kinds and {"length", "person"} & kinds:
            is_other = entry_words.IS_SOMETHING_ELSE.search(words) is not None
        if not is_other:
            ours.append(own)
    named = "".join(one.text for own in ours for one in own)
    return ours if entry_words.BY_ITS_NAME.search(named) and re.search(DAY, named) else list(each)


class _CellReader:
    def __init__(self, said: Said, deed: str) -> None:
        self.told, self._said, self._deed = Tabulated(), said, deed
        self._days = PastDays(said)
        self._ended = 0  # where the last value did
        self._is_alone = False  # it is the only kind of value in its clause so far

    def clause(self, own: Sequence[MessagePiece]) -> None:
        text, at = "".join(one.text for one in own), own[0].clause
        kinds = {one.kind for one in own}
        if entry_words.NOT_THAT_DAY.fullmatch(text):
            for one in re.findall(DAY, text):
                self.told.left_out.update(self._days.of(one, None, goes_on=True))
            return
        if self._is_a_remark(own, text):
            if entry_words.DENIES_IT.search(self._said.marks.plain(text)):
                raise NoTable
            self.told.has_remarks |= WORD in kinds
            for one in own:
                if one.kind in ("period", "length"):
                    self._piece(one, own)
            return
        for part in _by_their_days(own):
            self._check(part)
        for noted, is_said in (
            (self.told.of_each, "each" in kinds),
            (self.told.in_turn, "in_turn" in kinds),
            (self.told.likewise, _LIKEWISE.search(text)),
        ):
            if is_said:
                noted.add(at)
        for are_words, run in groupby(own, key=lambda one: one.kind == WORD):
            if are_words:
                self._words(list(run))
            else:
                for one in run:
                    self._piece(one, own)

    def _is_a_remark(self, own: Sequence[MessagePiece], text: str) -> bool:
        """Nothing in it is a value of the table."""
        if _INTRODUCES_HIMSELF.match(text):
            return self._said.part(text).known() == [self._said.speaker]
        is_of_days = [one.kind == "length" and not self._minutes(one.text) for one in own]
        has_values = any(
            one.kind in _HOLDS_A_VALUE and not no for one, no in zip(own, is_of_days, strict=True)
        )
        names_him = self._deed == "serves" and text.startswith(ME) and len(text) <= len("我自己")
        return not has_values and not names_him and not self._titles(own)

    def _titles(self, own: Sequence[MessagePiece]) -> list[str]:
        words = other_words(own) if self._deed == "studies" else ()
        return [one for one in words if entry_words.IS_A_TITLE.fullmatch(one)]

    def _check(self, own: Sequence[MessagePiece]) -> None:
        """周一开庭三小时, 看了两小时电影: a row has words of its own only beside the deed, and behind it only where that is named."""
        titles = self._titles(own)
        words = [one for one in other_words(own) if one not in titles]
        is_of_another_deed = any(one.kind in _DEEDS - {self._deed} for one in own)
        if is_of_another_deed or any(map(entry_words.IS_NO_ENTRY.search, (*words, *titles))):
            raise NoTable
        verb = next((at for at, one in enumerate(own) if one.kind == self._deed), None)
        if verb is None and (words or (self._deed == "talks" and any(one.kind == "does" for one in own))):
            raise NoTable
        is_named = verb is None or entry_words.BY_ITS_NAME.search(self._said.marks.plain(own[verb].text))
        has_an_object = any(one not in titles for one in other_words(own[verb:]))
        if len("".join(words)) > A_FEW_WORDS or (has_an_object and not is_named):
            raise NoTable
        self.told.is_plain &= not words

    def _words(self, run: Sequence[MessagePiece]) -> None:
        if title := "".join(self._titles(run)):
            self._add(Heading.TITLES, [title], run[0], ends=run[-1].found.end())

    def _piece(self, one: MessagePiece, own: Sequence[MessagePiece]) -> None:
        said, told = self._said, self.told
        match one.kind:
            case "days":
                goes_on = self._goes_on(Heading.DAYS, one)
                days = self._days.of(one.found["first"], one.found["last"], goes_on=goes_on)
                self._add(Heading.DAYS, days, one)
            case "nth":
                self._add(Heading.DAYS, self._days.by_its_place(said.marks.plain(one.text)), one, apart=True)
            case "period":
                self._days.within(one.text)
            case "length":
                self._length(one)
            case "total":
                told.totals.add(self._minutes(one.found["in_all"]))
            case "count":
                told.counts.add(said.marks.value(one.found["many"]))
            case "title":
                self._add(Heading.TITLES, [said.marks.plain(one.text)[1:-1]] * (self._deed == "studies"), one)
            case "leader" | "person" | "me":
                self._person(one, own)
            case _:
                pass

    def _minutes(self, mark: str) -> int:
        """None at all of 三天, 一下午."""
        value = self._said.marks.value(mark)
        is_rough = isinstance(value, Length) and (value.days or value.roughly)
        return 0 if is_rough else value.minutes or 0

    def _length(self, one: MessagePiece) -> None:
        minutes, value = self._minutes(one.text), self._said.marks.value(one.text)
        if isinstance(value, Length) and value.days == 1:
            self.told.of_each.add(one.clause)  # 一天一小时
        elif isinstance(value, Length) and value.days:
            self.told.counts.add(value.days)
        else:
            self._add(
                Heading.LENGTHS, [minutes] * (self._deed != "talks" and 0 < minutes <= A_DAYS_WORK), one
            )

    def _person(self, one: MessagePiece, own: Sequence[MessagePiece]) -> None:
        is_he = one.kind == "me" or one.text == ME
        person = self._said.speaker if is_he else self._said.marks.value(one.text).person
        if person is None or (self._deed == "studies" and person != self._said.speaker):
            raise NoTable
        name = ME if person == self._said.speaker else person.name
        before = own[: own.index(one)]
        is_talked_to = bool(before) and before[-1].kind in ("link", "talks")
        if self._deed == "talks" and one.kind == "leader" and not is_talked_to and person.offices:
            self._add(Heading.LEADER, [name], one, apart=True)
        elif self._deed == "talks" and one.kind == "leader" and not is_talked_to:
            is_in_a_row = one.found.string[one.found.end()] == "和" and not self._leaders()
            self._add(Heading.PEOPLE, [name] * is_in_a_row, one)
        elif self._deed == "serves" or name != ME:
            self._add(Heading.PEOPLE, [name], one)
        elif self._deed == "talks" and self._leaders() - {ME}:
            raise NoTable  # 赵磊和张明…，都是我谈的

    def _leaders(self) -> set[str]:
        return {one.values[0] for one in self.told.cells if one.column is Heading.LEADER}

    def _goes_on(self, column: Heading, one: MessagePiece) -> bool:
        """Beside the last of its kind. Over a pause only where nothing else was said with that."""
        between = one.found.string[self._ended : one.found.start()]
        last = self.told.cells[-1] if self.told.cells else None
        if last is None or last.column is not column or not _BETWEEN_TWO_OF_A_KIND.fullmatch(between):
            return False
        return one.clause in last.clauses or self._is_alone

    def _add(
        self, column: Heading, values: list[Any], one: MessagePiece, *, apart: bool = False, ends: int = 0
    ) -> None:
        if not values:
            raise NoTable
        cells, between = self.told.cells, one.found.string[self._ended : one.found.start()]
        if not apart and self._goes_on(column, one):
            cells[-1].values += values
            cells[-1].clauses.add(one.clause)
        else:
            self._is_alone = not cells or one.clause not in cells[-1].clauses
            of_each = re.search(entry_words.OF_EACH, between) is not None
            cells.append(Cell(column, values, gap(between), of_each, {one.clause}))
        self._ended = ends or one.found.end()


def _by_their_days(own: Sequence[MessagePiece]) -> Iterator[Sequence[MessagePiece]]:
    """前天堵了三小时今天学了五十分钟: without a pause, a day behind a length begins something else."""
    cuts = [at for at in range(1, len(own)) if own[at].kind == "days" and own[at - 1].kind == "length"]
    return (own[start:end] for start, end in pairwise([0, *cuts, len(own)]))
