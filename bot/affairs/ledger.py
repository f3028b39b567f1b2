"""Taking over books that were kept by hand: each record is found by its key, so that the same rows twice change nothing."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from bot.domain.activity import Talk, Training
from bot.domain.ledger import LedgerRecord, Meeting, Pledge
from bot.domain.rectification import Item
from bot.store.books import SaveCounts
from bot.store.history import save_meetings, save_talks, save_trainings
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class TakenOver:
    """How much was added, changed and found as it was, by sheet; and the problems that were left alone, by number."""

    kept: dict[str, SaveCounts] = field(default_factory=dict)
    left_alone: tuple[str, ...] = ()


def take_over(work: Work, sheets: Mapping[str, Sequence[LedgerRecord]]) -> TakenOver:
    """A problem that goes its way here is not overwritten by what a sheet says of it."""
    under_way = work.cases.under_way()
    left_alone = [
        record.number
        for records in sheets.values()
        for record in records
        if isinstance(record, Item) and record.number in under_way
    ]
    kept = {
        sheet: save(work, [one for one in records if not (isinstance(one, Item) and one.number in under_way)])
        for sheet, records in sheets.items()
    }
    return TakenOver(kept, tuple(left_alone))


def save(work: Work, records: Sequence[LedgerRecord]) -> SaveCounts:
    """Each kind of record has its own way into the books."""
    meetings = [one for one in records if isinstance(one, Meeting)]
    talks = [one for one in records if isinstance(one, Talk)]
    trainings = [one for one in records if isinstance(one, Training)]
    pledges = [one for one in records if isinstance(one, Pledge)]
    others = [one for one in records if not isinstance(one, Meeting | Talk | Training | Pledge)]
    return (
        save_meetings(work, meetings)
        + save_talks(work, talks)
        + save_trainings(work, trainings)
        + work.ledger.unite(pledges)
        + work.ledger.save(others)
    )
