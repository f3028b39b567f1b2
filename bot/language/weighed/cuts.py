"""The ways to abridge a message: some clauses are left out, and a value in them may take the place of an earlier one.

八支部刚换完届，我们这届到什么时候   →   我们这届到什么时候
5号改完了，我看下单子，是6号         →   6号改完了
"""

from bisect import bisect
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import combinations, pairwise

from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.marks import ANY_MARK, MarkKind, kind_of
from bot.language.marking.mood import asks, held_back, supposes
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE, TURNS
from bot.language.phrase import phrase
from bot.language.weighed.rivals import Rival, those_in
from bot.language.weighed.weighing import shown

MOST_CLAUSES, LONGEST, MOST_LINES, MOST_MARKS = 9, 120, 2, 20
"""Anything more is a list or a document."""
IN_THE_MIDST, MOST_MOVES = 3, 8
"""So many clauses are left out from between others; in so many ways the values of the same clauses are tried."""
SIDE_BY_SIDE = 4
"""So near each other two values stand that are put right together."""
_NUMBERED = frozenset({MarkKind.DAY, MarkKind.ITEM})
"""12号 may be either."""
_COUNTED = _NUMBERED | {MarkKind.BRANCH, MarkKind.LENGTH, MarkKind.PERIOD, MarkKind.TIME}
_PLANS = (Intent.PLAN_MEETING, Intent.MOVE_MEETING)
_OF_OURS = phrase("我们|咱")
_NUMERAL = phrase("[0-9]+|[零一二两三四五六七八九十百]+")
_ONLY_A_NUMBER = phrase(f"(?![一两]$)({_NUMERAL.pattern})[号条]?")

Move = tuple[int, int]
"""The place of a value that gives way, and that of the one said instead."""


@dataclass(frozen=True, slots=True)
class Cut:
    clauses: range
    moves: tuple[Move, ...] = ()


class Wordy:
    """A message clause by clause, and how all of its words are read."""

    def __init__(self, said: Said, read: Understanding) -> None:
        self.said, self.read = said, read
        self.starts = [*(one.start() for one in CLAUSE.finditer(said.text)), len(said.text)]

    @property
    def may_be_cut(self) -> bool:
        words = self.said.words
        is_a_message = len(words) <= LONGEST and words.count("\n") < MOST_LINES
        return 1 < len(self.starts) - 1 <= MOST_CLAUSES and is_a_message and len(self.values) <= MOST_MARKS

    @cached_property
    def letters(self) -> str:
        return shown(self.said)

    @cached_property
    def clauses(self) -> list[str]:
        return [self.letters[start:end].rstrip(f"{PAUSE}/") for start, end in pairwise(self.starts)]

    @cached_property
    def turns(self) -> list[bool]:
        """Of each clause, whether it has a word of correction."""
        return [TURNS.search(f"{one}，") is not None for one in self.clauses]

    @cached_property
    def asking(self) -> list[bool]:
        return [asks(self.said.text[start:end]) for start, end in pairwise(self.starts)]

    @cached_property
    def values(self) -> dict[int, str]:
        """The words of each mark, by its place."""
        return {one.start(): self.said.marks.plain(one[0]) for one in ANY_MARK.finditer(self.said.text)}

    @cached_property
    def held(self) -> set[int]:
        return self.held_by(self.read.readings)

    def held_by(self, readings: Sequence[Reading]) -> set[int]:
        """The places of the values that have got into a slot."""
        text, marks = self.said.text, self.said.marks
        named = (Rival(kind_of(text[at]), marks.value(text[at]), (at,)) for at in self.values)
        return {one.places[0] for one in those_in(readings, named, self.said)}

    def places(self, clauses: range) -> range:
        return range(self.starts[clauses.start], self.starts[clauses.stop])

    def correcting(self, cut: Cut) -> set[int]:
        """The clauses from which it takes a value."""
        return {bisect(self.starts, new) - 1 for _, new in cut.moves}

    def cuts(self) -> Iterator[Cut]:
        many = len(self.clauses)
        for first, end in combinations(range(many + 1), 2):
            gone = range(first, end)
            if len(gone) < many and (len(gone) <= IN_THE_MIDST or first == 0 or end == many):
                yield Cut(gone)
                yield from (Cut(gone, moves) for moves in self._moves(self.places(gone)))

    def forbids(self, cut: Cut) -> bool:
        """What is never passed over, whatever the weights say."""
        ways = (self._drops_a_question, self._drops_its_branch, self._drops_a_warning, self._drops_a_plan)
        return any(drops(cut) for drops in ways)

    def _drops_a_plan(self, cut: Cut) -> bool:
        """支委会改10点，党员大会改4点: each meeting has an hour of its own, and he takes nothing back."""
        hours = {one.slots.get("time") for one in self.read.readings if one.intent in _PLANS} - {None}
        if len(hours) < 2 or any(self.turns):
            return False
        gone = self.places(cut.clauses)
        return {"E", "T"} <= {self.letters[at] for at in self.held if at in gone}

    def _drops_a_question(self, cut: Cut) -> bool:
        """Unless he turns back on it."""
        if cut.clauses.stop == len(self.clauses) and self.asking[-1] and not cut.moves:
            return True
        return any(self.asking[at] for at in cut.clauses) and not any(self.turns)

    def _drops_its_branch(self, cut: Cut) -> bool:
        """Who looks after all branches would be answered about his own."""
        gone = self.places(cut.clauses)
        named = [at for at in self.values if kind_of(self.said.text[at]) is MarkKind.BRANCH]
        all_go = bool(self.said.speaker.roles and named) and all(at in gone for at in named)
        return all_go and not _OF_OURS.search(self.words(cut))

    def _drops_a_warning(self, cut: Cut) -> bool:
        """A 开玩笑的 or 先别登 that names nothing can only be of the rest."""
        names_nothing = self.values.keys().isdisjoint(self.places(cut.clauses))
        return names_nothing and (supposes(words := self.left_out(cut)) or held_back(words))

    def words(self, cut: Cut) -> str:
        """What remains."""
        text, gone = list(self.said.text), self.places(cut.clauses)
        for old, new in cut.moves:
            text[old] = self._instead(old, new)
        del text[gone.start : gone.stop]
        return self.said.marks.plain("".join(text)).rstrip("，； \n…")

    def left_out(self, cut: Cut) -> str:
        gone = self.places(cut.clauses)
        return self.said.plain(self.said.text[gone.start : gone.stop])

    def _moves(self, gone: range) -> list[tuple[Move, ...]]:
        """One value, or two side by side: 周四三点…，周三十点."""
        each = [(old, new) for old, new in self._alike if old < gone.start and new in gone][:MOST_MOVES]
        both = [(one, other) for one, other in combinations(each, 2) if self._are_a_pair(one, other)]
        return [*((one,) for one in each), *both[:2]]

    def _are_a_pair(self, one: Move, other: Move) -> bool:
        return one[0] < other[0] and 0 < other[1] - one[1] <= SIDE_BY_SIDE

    @cached_property
    def _alike(self) -> list[Move]:
        return [
            (old, new)
            for old, new in combinations(self.values, 2)
            if self._instead(old, new) != self.values[old]
        ]

    def _instead(self, old: int, new: int) -> str:
        """One of its kind; or its own words with another number: 400分钟，多敲个零，40."""
        was, now = self.values[old], self.values[new]
        if self.letters[old] == self.letters[new]:
            return now
        number = _ONLY_A_NUMBER.fullmatch(now)
        text = self.said.text
        may_be = kind_of(text[old]) in (_COUNTED if kind_of(text[new]) is MarkKind.NUMBER else _NUMBERED)
        if number and self.letters[old] in "DT" and number[1].isdigit() and len(number[1]) > 2:
            return was  # 3点，302: a room
        return _NUMERAL.sub(number[1], was) if number and may_be and len(_NUMERAL.findall(was)) == 1 else was
