"""What a member recorded himself, to be taken back."""

from dataclasses import dataclass
from datetime import datetime

from bot.domain import ledger
from bot.domain.activity import Activity, Attendance, Leave, StudyEntry, Talk, Training


@dataclass(frozen=True, slots=True)
class OwnRecord:
    """Something a member recorded himself. One of the facts is set; attendance with its activity, and with what was studied."""

    kind: str  # activity, attendance, signed_in, study, leave, talk, training, book
    id: int
    recorded_at: datetime
    activity: Activity | None = None
    mark: Attendance | None = None
    others: tuple[Attendance, ...] = ()  # whom he signed in together
    study: StudyEntry | None = None
    leave: Leave | None = None
    talk: Talk | None = None
    trainings: tuple[Training, ...] = ()  # of all whom he named
    books: tuple[ledger.Entry, ...] = ()  # what was written down at one moment
