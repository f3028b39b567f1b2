"""The usual answer is looked at once more, for what long messages most often lose. Nothing is written by it.

Each look tries the answer that it is given, and keeps it unless it knows better [decision 231, 237, 238, 239, 247, 250, 251, 252, 253, 256].
"""

from collections.abc import Callable
from functools import partial

from bot.chat import Reply
from bot.conversation import (
    agenda_added,
    agenda_told,
    all_he_tells,
    book_entry,
    card_called,
    deed_first,
    field_put_right,
    problem_in_question,
    some_problems,
    told_beside_it,
    word_and_matter,
    word_to_one,
    words_anew,
)
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.hearing import Heard
from bot.conversation.router import Message
from bot.language.intents import Intent
from bot.store.work import Work


def answered(
    message: Message,
    heard: Heard,
    usual: Callable[[], Reply],
    alone: AnswersAlone,
    work: Work,
    *,
    may_write: bool,
) -> Reply:
    """`alone` answers some words as if they were all that he has said.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    typed, shown = heard.incoming.text, partial(alone, is_pieced=True)
    usual = partial(all_he_tells.on_its_card, message, heard.typed, usual, work, may_write=may_write)
    if is_as_he_has_typed_it(message):
        usual = partial(word_to_one.on_its_card, message, typed, usual, work, may_write=may_write)
        usual = partial(deed_first.on_its_card, message, usual, work, may_write=may_write)
        usual = partial(agenda_told.on_its_card, message, typed, usual, shown, work, may_write=may_write)
        usual = partial(word_and_matter.answered, message, usual, alone, work, may_write=may_write)
        usual = partial(agenda_added.on_its_card, message, typed, usual, work, may_write=may_write)
        usual = partial(problem_in_question.answered, message, usual, alone, work, may_write=may_write)
        usual = partial(book_entry.answered, message, usual, work, may_write=may_write)
        usual = partial(some_problems.answered, message, usual, work, may_write=may_write)
        usual = partial(card_called.answered, message, usual, work, may_write=may_write)
        usual = partial(words_anew.on_its_card, message, typed, usual, work, may_write=may_write)
        usual = partial(field_put_right.answered, message, typed, usual, alone, work, may_write=may_write)
    return told_beside_it.rather_than(usual(), message, shown, work, may_write=may_write)


def is_as_he_has_typed_it(message: Message) -> bool:
    """To us alone, nothing secret, and nothing of which the unit has taught us what it means."""
    is_open = message.is_typed_in_private and message.intent is not Intent.REFUSE_SECRET
    return is_open and not message.reader.was_taught(message.text, message.sender, message.at)
