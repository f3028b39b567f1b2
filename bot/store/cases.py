"""Problems with the steps taken so far: found by number or branch, one step further, never a step twice.

What scoring counts by stays in the books (`rectification_items`); every step is a row of its own beside it, and each
step writes its audit row. A number once given is never given again.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import TYPE_CHECKING, Any

from sqlalchemy import ColumnElement, bindparam, func, insert, select, update

from bot.domain.case import Action, Case, Instruction, Stage, Step, issued
from bot.domain.rectification import Item
from bot.store.book_rows import reader
from bot.store.case_tables import item_numbers, item_steps, shown_items
from bot.store.dialects import insert_once, put
from bot.store.prepared import Prepared
from bot.store.registers import BY_RECORD

if TYPE_CHECKING:
    from bot.store.work import Work

_REGISTER = BY_RECORD[Item]
_items, _s = _REGISTER.table, item_steps.c
_first_number = insert_once(item_numbers, ("id", "last"))
_show = put(shown_items, "address", ("numbers", "shown_at"))
_shown = Prepared(
    select(shown_items.c.numbers, shown_items.c.shown_at).where(shown_items.c.address == bindparam("a"))
)
_COLUMNS = (_s.action, _s.by, _s.at, _s.stage, _s.note, _s.until, _s.responsible, _s.reference, _s.message_id)
LONGEST_NUMBER = 6
"""Numbers of more digits were not given out here; they are somebody's own filing marks."""


class _Selection:
    """Some of the problems, and the steps of just these."""

    def __init__(self, *conditions: ColumnElement[bool]) -> None:
        self.items = Prepared(select(*_REGISTER.columns).where(*conditions).order_by(_items.c.id))
        of_these = _s.item_id.in_(select(_items.c.id).where(*conditions))
        self.steps = Prepared(select(_s.item_id, *_COLUMNS).where(of_these).order_by(_s.id))


class _SelectionBySteps(_Selection):
    """Those of which such a step was taken; `order` is that of the last such step of each."""

    def __init__(self, *conditions: ColumnElement[bool]) -> None:
        ids = select(_s.item_id).where(*conditions).correlate(None)
        super().__init__(_items.c.id.in_(ids))
        self.order = Prepared(ids.order_by(_s.id))


_stands = _items.c.state != "revoked"
_ALL = _Selection(_stands)
_BY_NUMBER = _Selection(_items.c.number == bindparam("number"))
_OF_BRANCH = _Selection(_stands, _items.c.branch_id == bindparam("branch"))
_OPEN = _Selection(_stands, _items.c.closed_on.is_(None) | _items.c.relapsed_on.is_not(None))
_CLOSED_SINCE = _Selection(_stands, _items.c.closed_on >= bindparam("first"))
_FOUND = _Selection(_stands, _items.c.found_on.between(bindparam("first"), bindparam("last")))
_SAID_WITH = _SelectionBySteps(_s.message_id == bindparam("message"), _s.action == bindparam("action"))
_TOUCHED = _SelectionBySteps(_s.by == bindparam("account"), _s.at >= bindparam("since"))


class Cases:
    def __init__(self, work: "Work") -> None:
        self._work = work

    # ------------------------------------------------------------------ reading

    def get(self, number: str) -> Case | None:
        """The problem of that 编号, cancelled or not."""
        found = self._read(_BY_NUMBER, number=number)
        return found[0] if found else None

    def of_branch(self, branch: str) -> list[Case]:
        """Everything that counts of a branch, oldest first."""
        return self._read(_OF_BRANCH, branch=self._work.people.branch_id(branch))

    def all(self) -> list[Case]:
        """Everything that counts, of all branches."""
        return self._read(_ALL)

    def under_way(self) -> set[str]:
        """The numbers of those of which a step was taken here."""
        statement = select(_items.c.number).where(_items.c.id.in_(select(item_steps.c.item_id)))
        return set(self._work.connection.execute(statement).scalars())

    def open(self) -> list[Case]:
        """What is not closed yet, or was opened again."""
        return [case for case in self._read(_OPEN) if case.open]

    def closed_since(self, first: date) -> list[Case]:
        """What was closed on that day or later; it may have been opened again."""
        return self._read(_CLOSED_SINCE, first=first)

    def found(self, first: date, last: date) -> list[Case]:
        """What was found within these days, closed or not."""
        return self._read(_FOUND, first=first, last=last)

    def count_found(self, first: date, last: date) -> int:
        """How many that are."""
        within = _items.c.found_on.between(first, last)
        statement = select(func.count()).select_from(_items).where(_stands, within)
        return int(self._work.connection.execute(statement).scalar_one())

    def said_with(self, message_id: str, action: Action) -> list[Case]:
        """Those of whom this step was taken with one message, in the order of the steps."""
        return self._by_steps(_SAID_WITH, message=message_id, action=action.value)

    def touched(self, account: str, since: datetime) -> list[Case]:
        """Those this person took a step of since then, the last one first."""
        return self._by_steps(_TOUCHED, account=account, since=since)[::-1]

    def shown(self, address: str, since: datetime | None = None) -> list[str]:
        """The numbers of the list this chat saw last, in its order; none where that was before `since`."""
        rows = _shown(self._work.connection, a=address)
        return list(rows[0][0]) if rows and (since is None or rows[0][1] >= since) else []

    # ------------------------------------------------------------------ writing

    def show(self, address: str, numbers: Iterable[str]) -> None:
        """Remember what was shown: 第2条 may mean the second of it."""
        _show(self._work.connection, address=address, numbers=list(numbers), shown_at=self._work.at)

    def issue(self, item: Item, said: Instruction) -> Case:
        """A new problem, with the next number."""
        self._work.ledger.save([replace(item, number=str(self._next_number()))])
        saved = self._work.ledger.find(Item, number=str(self._last_number()))[0]
        case = issued(saved, said)
        self._write(case, Case(saved))
        return case

    def hold(self, number: str) -> Case | None:
        """The problem, to take a step of: on PostgreSQL nobody else takes one until this transaction ends."""
        self._work.connection.execute(select(_items.c.id).where(_items.c.number == number).with_for_update())
        return self.get(number)

    def save(self, before: Case, after: Case) -> None:
        """Write the steps that were taken, and what they changed of the facts."""
        if after.item != before.item:
            self._work.ledger.save([after.item])
        self._write(after, before)
        if after.stage is Stage.CANCELLED:
            self._work.ledger.revoke(after.item)

    def _write(self, after: Case, before: Case) -> None:
        for position, step in list(enumerate(after.steps, 1))[len(before.steps) :]:
            self._work.connection.execute(
                insert(item_steps).values(
                    item_id=after.item.id,
                    position=position,
                    action=step.action.value,
                    by=step.by,
                    at=step.at,
                    stage=step.stage.value,
                    note=step.note or None,
                    until=step.until,
                    responsible=step.responsible or None,
                    reference=step.reference or None,
                    message_id=step.message_id or None,
                )
            )
            was = after.steps[position - 2].stage.value if position > 1 else before.stage.value
            self._work.audit.note(f"item_{step.action.value}", f"item:{after.item.id}", was, step)

    def _next_number(self) -> int:
        """Counted on in a row of its own: whoever issues at the same moment waits for it."""
        connection = self._work.connection
        _first_number(connection, id=1, last=0)
        taken = connection.execute(
            select(_items.c.number).where(
                func.length(_items.c.number) <= LONGEST_NUMBER,
                _items.c.number.between("0", "9" * LONGEST_NUMBER),
            )
        ).scalars()
        largest = max((int(number) for number in taken if number.isdecimal()), default=0)
        connection.execute(update(item_numbers).values(last=item_numbers.c.last + 1))
        if largest >= self._last_number():
            connection.execute(update(item_numbers).values(last=largest + 1))
        return self._last_number()

    def _last_number(self) -> int:
        return int(self._work.connection.execute(select(item_numbers.c.last)).scalar_one())

    # ------------------------------------------------------------------ rows to cases

    def _read(self, which: _Selection, **values: object) -> list[Case]:
        rows = which.items(self._work.connection, **values)
        if not rows:
            return []
        steps: dict[int, list[Step]] = defaultdict(list)
        for id_, *step in which.steps(self._work.connection, **values):
            steps[id_].append(_step(step))
        return [Case(item, tuple(steps[item.id])) for item in map(reader(self._work.people, Item), rows)]

    def _by_steps(self, which: _SelectionBySteps, **values: object) -> list[Case]:
        order = {id_: place for place, (id_,) in enumerate(which.order(self._work.connection, **values))}
        cases = self._read(which, **values) if order else []
        return sorted((one for one in cases if one.item.id in order), key=lambda one: order[one.item.id])


def _step(row: Sequence[Any]) -> Step:
    action, by, at, stage, note, until, *others = row
    return Step(Action(action), by, at, Stage(stage), note or "", until, *(one or "" for one in others))
