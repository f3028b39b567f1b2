"""What is said of some rows of a card is done to each of them, and to no other [decision 85]."""

from collections.abc import Sequence

from bot.conversation.router import Message
from bot.language.cards import rows
from bot.language.cards.card_words import with_the_right_words
from bot.language.cards.one_change import with_one_change
from bot.language.intents import Reading, Settles, Waiting
from bot.language.marking.said import Said


def with_its_rows_changed(message: Message, said: Said, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """Nothing where it is no card of problems or scores, or the words change no row."""
    if said.asks or len({one.intent for one in card}) > 1 or card[0].intent not in rows.HAVE_ROWS:
        return ()
    if further := rows.at_further_branches(said, card):
        return further
    meant = rows.rows_meant(said, card) if len(card) > 1 else None
    if meant is None:
        return _reworded(said.words, card)
    if fewer := rows.with_fewer_rows(meant, card):
        return fewer
    now = tuple(_changed(message, meant, one) if at in meant.rows else one for at, one in enumerate(card))
    return now if now != tuple(card) else ()


def _reworded(words: str, card: Sequence[Reading]) -> tuple[Reading, ...]:
    """The one row that has the words which are to go."""
    texts = [rows.in_other_words(words, one, is_named=False) for one in card]
    if sum(map(bool, texts)) != 1:
        return ()
    return tuple(_with(one, text=text) if text else one for one, text in zip(card, texts, strict=True))


def _changed(message: Message, meant: rows.Meant, row: Reading) -> Reading:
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
