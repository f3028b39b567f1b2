"""What people may want: the intents, and a reading of one [program 5]."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

PEOPLE = "people"
"""The slot of a card that has everybody on it by name, the speaker too."""
SAID = "said"
"""The slot that keeps the words of what waits for an answer."""

SOFT = frozenset({"topic", "place", "text", "note", "kind", "detail", "notify", "alone"})
"""Slots with words as they were said, and with what only makes a reply fit."""
SHOWN_FIRST = "shown_first"
"""The slot of a leave, or a talk, that is not written without a yes."""


class Intent(StrEnum):
    CHECK_IN = "check_in"
    LOG_STUDY = "log_study"
    LOG_MEETING = "log_meeting"
    PLAN_MEETING = "plan_meeting"
    MOVE_MEETING = "move_meeting"
    CANCEL_MEETING = "cancel_meeting"
    LEAVE = "leave"
    MAKE_UP = "make_up"
    LOG_TALK = "log_talk"
    LOG_ACTIVITY = "log_activity"
    LOG_DUES = "log_dues"
    LOG_ROOM = "log_room"
    LOG_BALLOTS = "log_ballots"
    LOG_TERM = "log_term"
    AMEND = "amend"
    REVOKE = "revoke"
    CONFIRM = "confirm"
    CANCEL = "cancel"
    APPROVE = "approve"
    REFUSE = "refuse"
    ACKNOWLEDGE_ITEM = "acknowledge_item"
    QUERY_STANDING = "query_standing"
    QUERY_GAP = "query_gap"
    QUERY_WHAT_IF = "query_what_if"
    QUERY_OWN = "query_own"
    QUERY_MISSING = "query_missing"
    QUERY_CALENDAR = "query_calendar"
    QUERY_RULE = "query_rule"
    QUERY_ITEMS = "query_items"
    QUERY_TERM = "query_term"
    QUERY_RANKING = "query_ranking"
    QUERY_REMINDERS = "query_reminders"
    QUERY_TODO = "query_todo"
    QUERY_MATERIAL = "query_material"
    SUBMIT_ITEM = "submit_item"
    EXTEND_ITEM = "extend_item"
    OBJECT_ITEM = "object_item"
    VERIFY_ITEM = "verify_item"
    RETURN_ITEM = "return_item"
    PLAN_ITEM = "plan_item"
    REOPEN_ITEM = "reopen_item"
    REGRADE_ITEM = "regrade_item"
    CANCEL_ITEM = "cancel_item"
    ATTACH = "attach"
    ADD_FINDING = "add_finding"
    OPEN_INSPECTION = "open_inspection"
    DRAW_SPOT_CHECK = "draw_spot_check"
    GRADE = "grade"
    APPLY_STAR = "apply_star"
    EXPORT = "export"
    MUTE = "mute"
    UNMUTE = "unmute"
    NOTIFY = "notify"
    WHOAMI = "whoami"
    HELP = "help"
    PRIVACY = "privacy"
    READ_STANDARD = "read_standard"
    REFUSE_SECRET = "refuse_secret"
    OTHER = "other"


WRITES = frozenset(
    {
        Intent.CHECK_IN, Intent.LOG_STUDY, Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING,
        Intent.LEAVE, Intent.MAKE_UP, Intent.LOG_TALK, Intent.LOG_ACTIVITY, Intent.LOG_DUES, Intent.AMEND, Intent.REVOKE,
        Intent.APPROVE, Intent.REFUSE, Intent.ACKNOWLEDGE_ITEM, Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM,
        Intent.VERIFY_ITEM, Intent.RETURN_ITEM, Intent.ADD_FINDING, Intent.OPEN_INSPECTION, Intent.DRAW_SPOT_CHECK,
        Intent.PLAN_ITEM, Intent.REOPEN_ITEM, Intent.REGRADE_ITEM, Intent.CANCEL_ITEM, Intent.ATTACH, Intent.GRADE, Intent.APPLY_STAR, Intent.MUTE, Intent.UNMUTE, Intent.READ_STANDARD, Intent.LOG_ROOM, Intent.LOG_BALLOTS, Intent.LOG_TERM, Intent.NOTIFY,
    }
)  # fmt: skip
"""Intents that change something (W): a question never reads as one of these without asking back [talk 1]."""


Slots = Mapping[str, Any]
"""What was said of a matter, by name, in the forms that `fivestar parse` prints."""
Values = dict[str, Any]
"""Slots that are being put together."""


@dataclass(frozen=True, slots=True)
class Reading:
    """One thing said. `slots` holds only what was said or can be inferred, in the forms of [program 5]."""

    intent: Intent
    slots: Slots = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Choice:
    """One answer that a question offers: what its button says, and what it means.

    `slots` are laid over what was asked about; `sentence` is said instead of it, and so are `readings`, which need no
    reading any more; without any of them the label is the answer.
    """

    label: str
    slots: Slots = field(default_factory=dict)
    sentence: str = ""
    readings: tuple[Reading, ...] = ()


NONE_OF_THESE = Choice("都不是")
"""The last of the choices where it is not known what somebody wants."""


BLANK = "\ufffc"
"""Stands in a sentence for the name that is missing; no message contains it once it is cleaned."""


@dataclass(frozen=True, slots=True)
class Asked:
    """One question back.

    `lacks` is the slot that is all that is missing (date, item), and may be known to whoever knows what is planned.
    `fills` is the slot that the whole answer goes into (a reason). `name_into` is the sentence with a BLANK for a name.
    """

    text: str
    choices: tuple[Choice, ...] = ()
    lacks: str = ""
    fills: str = ""
    name_into: str = ""


class Sure(StrEnum):
    """That an answer is the one asked for."""

    QUITE = "quite"
    PROBABLY = "probably"  # it is given, with a word of doubt
    HARDLY = "hardly"  # it is offered


@dataclass(frozen=True, slots=True)
class Understanding:
    """All that a message says, and the one thing that must be asked back, or None.

    `parts`: the same matter by matter, where each gets an answer of its own.
    `stands`: the words that were read, where others were taken back (`turned`), only recalled or left for later.
    `left_out`: words that looked like a deed and were taken for none; the answer says so.
    `rows`: of a list that was taken apart by rule, each as a plain sentence; it needs no scene and no second look.
    `doubtful`: nothing is lacking; it is `asked` only because such messages are often misread.
    """

    readings: tuple[Reading, ...]
    asked: Asked | None = None
    parts: tuple["PartSaid", ...] = ()
    sure: Sure = Sure.QUITE
    stands: str = field(default="", compare=False)
    turned: bool = field(default=False, compare=False)
    left_out: str = field(default="", compare=False)
    doubtful: bool = field(default=False, compare=False)
    rows: tuple["PartSaid", ...] = field(default=(), compare=False)

    @property
    def question(self) -> str | None:
        return self.asked.text if self.asked is not None else None

    @property
    def is_secret(self) -> bool:
        """Then it is refused: it is neither reworded nor read a second time."""
        return any(one.intent is Intent.REFUSE_SECRET for one in self.readings)


@dataclass(frozen=True, slots=True)
class PartSaid:
    """One matter of a message, with its words."""

    text: str
    understanding: Understanding


@dataclass(frozen=True, slots=True)
class Waiting:
    """What waits for an answer: the readings on a card, or those that a question was asked about."""

    readings: tuple[Reading, ...]
    question: str = ""
    choices: tuple[Choice, ...] = ()
    fills: str = ""
    name_into: str = ""


class Settles(StrEnum):
    """What a message is to what waits; exactly one of these."""

    CONFIRM = "confirm"  # yes, as it stands
    CANCEL = "cancel"  # no, drop it
    AMEND = "amend"  # yes, but changed
    ANSWER = "answer"  # what was asked for
    ASIDE = "aside"  # something beside it that wants nothing of it: it keeps waiting
    NEW = "new"  # a matter of its own


@dataclass(frozen=True, slots=True)
class Settled:
    """The decision. `readings` are what stands now: the card as changed or completed, or the matter of its own.

    `asked`: what is still missing, or what was said to be wrong without saying how.
    """

    how: Settles
    readings: tuple[Reading, ...] = ()
    asked: Asked | None = None
