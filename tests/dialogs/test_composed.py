"""Sentences that are put together of plain parts (benchmarks/composed.toml), of the kinds that once went wrong."""

from random import Random  # noqa: TID251 - always with the same seed

from benchmarks.composed import PARTS, drawn
from benchmarks.plainly import THEN, Court, Mark, in_a_court
from bot.store import Work

KINDS = (
    "plans-of-a-day", "plans-all-day", "plans-two-rooms", "plans-of-groups", "plan-a-while", "move", "move-the-hour",
    "move-the-room", "move-and-plan", "held-corrected", "leave-by-length", "checkin-other", "fix-swap", "fix-room", "fix-delete",
)  # fmt: skip
EACH = 5


def test_they_do_what_their_parts_say() -> None:
    def run(work: Work) -> None:
        court, chance, missed = Court(work), Random(1), []
        for kind in KINDS * EACH:
            name, said, *plain = drawn(PARTS["kinds"][kind], chance).split("\t")
            *before, message = said.split(THEN)
            meant = court.outcome(name, plain)
            assert meant.written, plain
            missed += [said] * (court.outcome(name, [message], before).against(meant) is not Mark.SAME)
        assert missed == []

    in_a_court(run)
