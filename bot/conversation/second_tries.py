"""What else a message may be where its usual answer is poor, in the order in which it is tried [decision 113]."""

from bot.conversation import (
    about_it,
    asked_politely,
    called_off,
    card_untouched,
    choice_and_more,
    fault_more_exactly,
    in_a_few_words,
    its_free_words,
    matter_in_hand,
    misdated,
    no_less,
    not_done_yet,
    offer_taken,
    one_more_card,
    other_fridays,
    reason_after,
    remark_or_objection,
    task_given,
    value_after_all,
)
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.card_on_trial import on_trial
from bot.conversation.in_pieces import Pieces
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry
from bot.language.intents import Understanding
from bot.store.pendings import Pending
from bot.store.work import Work


def second_tries(
    message: Message,
    alone: Understanding,
    waits: Pending | None,
    pieces: Pieces,
    goes_on: AsTheNextMessage,
    work: Work,
) -> list[SecondTry]:
    return [
        *misdated.second_try(message, waits, work),
        *called_off.amid_talk(message, waits, work),
        *its_free_words.second_try(message, waits, work),
        *called_off.the_record(message, work),
        *choice_and_more.second_try(message, waits, goes_on, work),
        *fault_more_exactly.second_try(message, waits, work),
        *not_done_yet.second_try(message, waits, work),
        *remark_or_objection.second_tries(on_trial(message, waits, goes_on, work)),
        *(asked_politely.as_an_order(message, goes_on) if waits is None else ()),
        *other_fridays.second_try(message, waits, work),
        *in_a_few_words.second_tries(message, waits, goes_on, work),
        *value_after_all.second_try(message, waits, goes_on, work),
        *offer_taken.second_try(message, waits, goes_on, work),
        *reason_after.second_try(message, waits, work),
        *no_less.second_try(message, waits, work),
        *one_more_card.second_try(message, waits, work),
        *pieces.second_try(),
        *matter_in_hand.as_weighed(message, alone, work),
        *task_given.to_be_told(message, work),
        *card_untouched.second_try(message, waits, goes_on, work),
        *(asked_politely.as_a_wish(message, goes_on) if waits is None else ()),
        *(about_it.second_tries(message, goes_on, work) if waits is None else ()),
        *(asked_politely.as_a_question(message, goes_on) if waits is None else ()),
    ]
