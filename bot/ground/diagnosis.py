"""What was found out about one step of the set-up: whether it is in order, why not, and the cure."""

from dataclasses import dataclass
from enum import StrEnum


class Condition(StrEnum):
    """How a step stands. Doubtful is what works today and will be missed another day."""

    OK = "ok"
    WARN = "warn"
    FAIL = "fail"


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """One step. `reason` and `cure` are for the administrator, in Chinese and without any secret; `code` is the platform's."""

    step: str
    state: Condition = Condition.OK
    reason: str = ""
    cure: str = ""
    code: str = ""
