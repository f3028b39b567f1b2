"""The states by which problems are asked for, and which problems are in each."""

from enum import StrEnum

from bot.domain.case import Action, Case, Stage


class Such(StrEnum):
    OPEN = "open"
    IN_HAND = "in_hand"
    UNSIGNED = "unsigned"
    OVERDUE = "overdue"
    RETURNED = "returned"
    SUBMITTED = "submitted"
    EXTENSION = "extension"
    OBJECTION = "objection"
    CLOSED = "closed"
    ALL = "all"

    def holds(self, case: Case, *, days_over: int) -> bool:
        """One that was sent back is so until it is closed, also when it has been handed in again."""
        return {
            Such.OPEN: case.open,
            Such.IN_HAND: case.being_worked_on,
            Such.UNSIGNED: case.stage is Stage.ISSUED,
            Such.OVERDUE: days_over > 0,
            Such.RETURNED: case.open and any(one.action is Action.RETURN for one in case.upheld),
            Such.SUBMITTED: case.stage is Stage.SUBMITTED,
            Such.EXTENSION: case.request is not None,
            Such.OBJECTION: case.objection is not None,
            Such.CLOSED: case.stage is Stage.CLOSED,
            Such.ALL: True,
        }[self]


SUCH_NAMES = {
    Such.OPEN: "未销号",
    Such.IN_HAND: "还没提交",
    Such.UNSIGNED: "待签收",
    Such.OVERDUE: "逾期",
    Such.RETURNED: "被退回",
    Such.SUBMITTED: "待验收",
    Such.EXTENSION: "延期待批",
    Such.OBJECTION: "异议待复核",
    Such.CLOSED: "已销号",
    Such.ALL: "",
}
