"""Those who are called, less those who are spared: what the pieces of a clause come to."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from bot.language.context.described.pieces import SOMEBODY, OrderPiece, PieceFound

Sort = list[PieceFound]
"""二组请假的: who is all of this."""
_ENDS_A_BUT = frozenset(
    {OrderPiece.OTHERS, OrderPiece.ALL_OF_THEM, OrderPiece.TELL, OrderPiece.SAY, OrderPiece.AMONG}
)


@dataclass(slots=True)
class Described:
    """Where nobody is `called`, it is the whole branch; they are all `among` those, if any."""

    called: list[Sort] = field(default_factory=list)
    spared: list[Sort] = field(default_factory=list)
    among: list[Sort] = field(default_factory=list)

    def add(self, clause: Sequence[PieceFound]) -> None:
        if clause[-1].kind is OrderPiece.AMONG and {OrderPiece.BUT_NOT, OrderPiece.PERSON}.isdisjoint(
            one.kind for one in clause
        ):
            self.among += [[one] for one in clause if one.kind in SOMEBODY]
            return
        row: list[Sort] = []
        is_spared, goes_on = False, False
        for before, one in zip([None, *clause], clause, strict=False):
            if one.kind in SOMEBODY:
                if is_spared and row and before is not None and before.text == "的":  # 除了李强的支委
                    self.spared += row
                    row, is_spared = [], False
                if row and goes_on and OrderPiece.PERSON not in (one.kind, row[-1][-1].kind):
                    row[-1].append(one)
                else:
                    row.append([one])
            elif one.kind in (OrderPiece.LEFT_OUT, OrderPiece.NO_NEED):
                self.spared += row
                row, is_spared = [], False
            elif one.kind is OrderPiece.BUT_NOT or (
                one.kind in _ENDS_A_BUT and row and not _narrows(one, clause)
            ):
                (self.spared if is_spared else self.called).extend(row)
                row, is_spared = [], one.kind is OrderPiece.BUT_NOT
            elif one.kind in _ENDS_A_BUT and not row:
                is_spared = False
            goes_on = one.kind in SOMEBODY or (goes_on and one.kind in (OrderPiece.PEOPLE, OrderPiece.AMONG))
        is_spared = is_spared or (bool(row) and clause[0].kind is OrderPiece.NO_NEED)  # 不用发给支委
        (self.spared if is_spared else self.called).extend(row)

    @property
    def pieces(self) -> list[PieceFound]:
        return [one for sort in (*self.called, *self.spared, *self.among) for one in sort]


def _narrows(among: PieceFound, clause: Sequence[PieceFound]) -> bool:
    """二组里请假的, and not 支委里李强不用发."""
    behind = [one.kind for one in clause if one.end > among.end]
    spares = not {OrderPiece.LEFT_OUT, OrderPiece.NO_NEED}.isdisjoint(behind)
    return among.kind is OrderPiece.AMONG and bool(behind) and behind[0] in SOMEBODY and not spares
