"""What a message is to the card or the question that waits: a yes, a no, a change, an answer, or none of these."""

from bot.conversation import (
    every_change,
    gone_on,
    last_year,
    waiting,
)
from bot.conversation.beside_the_subject import is_of_what_was_shown_since
from bot.conversation.card_or_not import (
    as_known,
    is_a_matter,
    is_of_the_roll,
)
from bot.conversation.card_reworded import (
    after_all,
    by_the_benefit_of_the_doubt,
    in_other_words,
    with_its_topic,
    with_who_was_away,
)
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.conversation.why_he_cannot import of_those_offered, to_whether_he_wants_it
from bot.conversation.with_its_answer import as_one_message
from bot.domain.refusal import NothingPending
from bot.language.cards.and_more import has_more_to_settle
from bot.language.cards.choosing import offered
from bot.language.cards.drafting.anew import finds_fault
from bot.language.cards.in_its_word import leaves_it_to_us
from bot.language.cards.no_no import asks_whether_he_must
from bot.language.cards.reservations import is_no_answer
from bot.language.choice.offering import only_asks
from bot.language.context.beside_the_subject import is_only_a_question
from bot.language.context.other_way import against_the_question, on_other_terms, other_way
from bot.language.exactly.gists import has_gist
from bot.language.intents import (
    SAID,
    Intent,
    Settled,
    Settles,
    Understanding,
)
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work


def what_it_is_to_it(
    message: Message, understanding: Understanding, pending: Pending, work: Work
) -> Settled | None:
    """What the message is to what waits; None where it cannot be about it."""
    waits = waiting.waits(pending)
    if message.tap is not None:
        kind, _, token = message.tap.key.partition(":")
        if kind in (waiting.CONFIRM, waiting.CANCEL):
            if token != pending.token:
                raise NothingPending
            return Settled(Settles(kind), waits.readings)
        if offered(message.text, waits) is None:
            return None  # a button of another message
    if pending.shown and all(
        WORDS in one.slots and one.slots.get(SAID) == message.text for one in waits.readings
    ):
        return Settled(Settles.ASIDE, waits.readings)  # it was sent twice
    if not message.text or is_of_the_roll(message, waits) or gone_on.is_said_in_full(understanding, pending):
        return None
    if pending.shown and gone_on.is_of_more_problems(understanding, waits):
        return None
    if is_of_what_was_shown_since(message, pending, work) or gone_on.asks_beside_a_reminder(
        message, understanding, waits
    ):
        return None
    if gone_on.asks_for_other_days(understanding, waits) or gone_on.decides_another(
        message, understanding, pending, work
    ):
        return None
    if not pending.shown and message.tap is None and is_no_answer(message.text.strip(), waits):
        return Settled(Settles.ASIDE, waits.readings)
    said = message.reader.marked(message.text, message.sender, message.at)
    if pending.shown and asks_whether_he_must(said, waits):
        return None
    if pending.shown and (
        known := other_way(said, waits)
        or as_known(message, understanding, said, waits, pending.asked_at, work)
        or on_other_terms(said, waits)
    ):
        return known
    if leave := to_whether_he_wants_it(said, waits) or of_those_offered(understanding, waits):
        return leave
    settled = message.reader.settle(message.text, message.sender, message.at, waits)
    if not pending.shown and offered(message.text, waits) is None:
        settled = with_its_topic(said, against_the_question(said, waits, settled))
        settled = last_year.as_answered(said, waits, settled)
        settled = as_one_message(message, said, pending, waits, settled, work)
    just_shown = bool(pending.shown) and message.at - pending.asked_at <= waiting.JUST
    if just_shown and settled.how in (Settles.NEW, Settles.ASIDE):
        to_the_card = after_all(understanding, said, waits)
        settled = to_the_card or by_the_benefit_of_the_doubt(understanding, said, waits) or settled
    if pending.shown or waits.readings[0].intent is Intent.AMEND:
        settled = in_other_words(understanding, said, waits, settled, just_shown=just_shown)
    if just_shown:
        settled = every_change.onto_its_card(message, said, waits.readings, settled)
        settled = with_who_was_away(said, waits, settled)
    if settled.how is Settles.CONFIRM and is_only_a_question(said.words):
        return None
    if settled.how is Settles.CONFIRM and pending.shown and finds_fault(said.words):
        return Settled(Settles.ASIDE, waits.readings)
    if settled.how in (Settles.CONFIRM, Settles.NEW) and pending.shown and has_more_to_settle(said.words):
        return Settled(Settles.ASIDE, waits.readings)
    if settled.how is Settles.ASIDE and is_a_matter(understanding, said):
        return None
    dictates = waits.fills in (WORDS, "note") and settled.how is Settles.ANSWER and not said.asks
    if waits.fills == WORDS and only_asks(understanding) and waits.question not in shown_last(message, work):
        return None  # he has been told something else since, and asks on
    if (
        has_gist(understanding)
        and not dictates
        and settled.how is not Settles.AMEND
        and not gone_on.is_of_the_reminder_shown(understanding, waits, settled)
        and not leaves_it_to_us(said, waits)
        and offered(message.text, waits) is None
    ):
        return None
    changes = settled.how in (Settles.AMEND, Settles.ANSWER)
    of_another_day = pending.asked_at.date() != message.today
    return None if changes and of_another_day and gone_on.stands_alone(understanding) else settled
