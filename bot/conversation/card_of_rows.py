"""What is said of some rows of a card is done to each of them, and to no other [decision 85]."""

from collections.abc import Sequence
from datetime import date

from bot.conversation.router import Message
from bot.domain.activity import Event, due_people
from bot.language.cards.card_words import with_the_right_words
from bot.language.cards.labelled import only_tells_who_was_away
from bot.language.cards.one_change import with_one_change
from bot.language.cards.several import row_named, rows
from bot.language.intents import Intent, Reading, Settles, Waiting
from bot.language.marking.said import Said

_TABLES = frozenset(
    {
        Intent.PLAN_ITEM,
        Intent.PLAN_MEETING,
        Intent.LOG_MEETING,
        Intent.LOG_ACTIVITY,
        Intent.LOG_TALK,
        Intent.MAKE_UP,
        Intent.LEAVE,
    }
)
"""Cards that may have several rows, beside an inspector's."""


def with_its_rows_changed(message: Message, said: Said, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """Nothing where the words change no row, or do not tell which; as it is where no row can be changed so."""
    if said.asks or len({one.intent for one in card}) > 1 or card[0].intent not in _TABLES | rows.HAVE_ROWS:
        return ()
    is_of_an_inspector = card[0].intent in rows.HAVE_ROWS
    if (
        further := rows.at_further_branches(said, card)
        if is_of_an_inspector
        else _one_more(message, said, card)
    ):
        return further
    which = rows.rows_meant if is_of_an_inspector else row_named.rows_named
    meant = (which(said, card) or _where_he_is_due(message, said, card)) if len(card) > 1 else None
    if meant is None:
        return _reworded(said.words, card)
    if fewer := rows.with_fewer_rows(meant, card):
        return fewer
    now = tuple(_changed(message, meant, one) if at in meant.rows else one for at, one in enumerate(card))
    if any(_takes_the_others_along(meant, *both) for both in zip(card, now, strict=True)):
        return tuple(card)
    return now if now != tuple(card) else ()


def _takes_the_others_along(meant: rows.RowsMeant, row: Reading, now: Reading) -> bool:
    """张明是周日去的, where 刘洋 is in his row."""
    people = row_named.people_of(row)
    is_of_one_of_them = meant.words.startswith(tuple(people)) and not all(
        one in meant.words for one in people
    )
    return is_of_one_of_them and any(
        now.slots.get(name) != row.slots.get(name) for name in ("date", "minutes")
    )


def _one_more(message: Message, said: Said, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """4号交给赵磊, beside other problems that are handed out; 再加一个党课, beside other plans."""
    intent = card[0].intent
    words = said.words if intent is Intent.PLAN_ITEM else row_named.one_more_row(said)
    if (
        intent not in (Intent.PLAN_ITEM, Intent.PLAN_MEETING)
        or not words
        or (intent is Intent.PLAN_ITEM and not card[1:])
    ):
        return ()
    told = message.reader.closely(words, message.sender, message.at)
    if told.asked is not None or [one.intent for one in told.readings] != [intent]:
        return ()
    (new,), which = told.readings, "item" if intent is Intent.PLAN_ITEM else "event"
    known = {str(one.slots.get(which)) for one in card}
    return (*card, new) if which in new.slots and str(new.slots[which]) not in known else ()


def _where_he_is_due(message: Message, said: Said, card: Sequence[Reading]) -> rows.RowsMeant | None:
    """张明也请假了, who is not of the committee: of the one meeting that he should have been at."""
    if (
        card[0].intent is not Intent.LOG_MEETING
        or said.event() is not None
        or not only_tells_who_was_away(said)
    ):
        return None

    def is_his(row: Reading) -> bool:
        on, event = date.fromisoformat(row.slots["date"]), Event(row.slots["event"])
        due = due_people(message.roster, event, message.sender.branch, on, row.slots.get("group"))
        return set(said.known()) <= set(due)

    his = frozenset(at for at, one in enumerate(card) if is_his(one))
    return rows.RowsMeant(his, said.words) if len(his) == 1 else None


def _reworded(words: str, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """The one row that has the words which are to go."""
    texts = [rows.in_other_words(words, one, is_named=False) for one in card]
    if sum(map(bool, texts)) != 1:
        return ()
    return tuple(_with(one, text=text) if text else one for one, text in zip(card, texts, strict=True))


def _changed(message: Message, meant: rows.RowsMeant, row: Reading) -> Reading:
    def marked(words: str) -> Said:
        return message.reader.marked(words, message.sender, message.at)

    text = rows.in_other_words(meant.words, row, is_named=len(meant.rows) == 1)
    if text := text or with_the_right_words(marked(meant.words), row.slots.get("text", "")):
        return _with(row, text=text)
    if slots := with_one_change(marked(meant.words), row, marked):
        return Reading(row.intent, slots)
    told = message.reader.settle(meant.words, message.sender, message.at, Waiting((row,)))
    is_a_change = told.how is Settles.AMEND and [one.intent for one in told.readings] == [row.intent]
    return told.readings[0] if is_a_change else row


def _with(row: Reading, **slots: object) -> Reading:
    return Reading(row.intent, {**row.slots, **slots})
