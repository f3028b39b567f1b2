"""A sentence that was not understood does not end the subject: the next one may say the same in other words [decision 190].

It may as well have begun another subject. So this is a second try, and nothing is written by it.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from itertools import takewhile

from bot.chat import Reply
from bot.conversation import not_of_it, waiting
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.language.cards.on_hold import only_yes_or_no
from bot.language.context import how_it_went
from bot.language.intents import Intent
from bot.store.work import Work

AT_MOST = 2
"""So many in a row are overlooked."""
Answer = Callable[[Message], Reply]


def second_try(message: Message, answer: Answer, work: Work) -> Iterator[SecondTry]:
    if not message.is_typed_in_private or only_yes_or_no(message.text):
        return
    guess = waiting.current(message, work)
    if guess is not None and not not_of_it.is_a_guess(guess):
        return
    lately = [
        one.text
        for one, _ in work.inbox.answers(str(message.address), message.at - waiting.JUST, AT_MOST + 1)
    ]
    missed = len(list(takewhile(how_it_went.has_understood_nothing, lately)))
    if guess is not None or 0 < missed < len(lately):
        without = partial(_without, missed, message, answer, work)
        yield SecondTry(_is_in_vain, without, _is_better)
        yield SecondTry(_puts_a_record_right, without)


def _puts_a_record_right(found: Tried) -> bool:
    """Where none is named, that is the newest one; he may still mean the plan of a moment ago."""
    return not found.wrote and [one.intent for one in found.waits] == [Intent.AMEND]


def _without(missed: int, message: Message, answer: Answer, work: Work) -> Reply:
    work.pending.drop(str(message.address))
    with work.inbox.overlooking(missed):
        return answer(replace(message, is_pieced=True))


def _is_in_vain(found: Tried) -> bool:
    return not found.wrote and not found.is_refused and how_it_went.has_lost_the_thread(found.reply.text)


def _is_better(second: Tried) -> bool:
    return bool(second.reply) and not (second.wrote or second.is_poor or _is_in_vain(second))
