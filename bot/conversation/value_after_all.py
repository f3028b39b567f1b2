"""A correction in any words is tried as the plainest one for its new value, and shown on a card [decision 215]."""

from collections.abc import Iterator
from functools import partial

from bot.conversation import waiting
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.in_a_few_words import card_in_view, done_last, has_acted
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.while_asked import is_a_fresh_question
from bot.language.cards.after_all import AfterAll, after_all, answer_first, may_be_one
from bot.language.cards.several.row_named import people_of
from bot.language.choice.offering import CARDS
from bot.language.context import how_it_went
from bot.language.intents import Intent, Reading
from bot.language.marking.said import Said
from bot.store.pendings import Pending
from bot.store.work import Work


def second_try(
    message: Message, waits: Pending | None, goes_on: AnswersAlone, work: Work
) -> Iterator[SecondTry]:
    if not message.is_typed_in_private:
        return
    said = message.reader.marked(message.text, message.sender, message.at)
    if not may_be_one(said):
        return
    if waits is not None and is_a_fresh_question(waits, message.at):
        yield from _as_its_answer(said, waiting.waits(waits).readings[0], goes_on)
        return
    card = card_in_view(message, waits, work) if waits is not None else ()
    done = done_last(message, work) if waits is None else None
    deed = card[0] if len(card) == 1 else done.deed if done is not None else None
    if deed is not None and (told := after_all(said, deed)) is not None:
        yield SecondTry(
            partial(_is_missed, told, deed, was_a_card=bool(card)),
            partial(goes_on, told.plainly, is_pieced=True),
            partial(_is_put_right, deed, card),
        )


def _as_its_answer(said: Said, asked_of: Reading, goes_on: AnswersAlone) -> Iterator[SecondTry]:
    """几点提醒您？ — 明天十点，下午我不在: what follows the answer is no leave."""
    if asked_of.intent in CARDS and (answer := answer_first(said)):
        yield SecondTry(
            lambda usual: usual.wrote or any(one.intent is not asked_of.intent for one in usual.waits),
            partial(goes_on, answer, is_pieced=True),
            partial(_is_put_right, asked_of, ()),
        )


def _is_missed(told: AfterAll, deed: Reading, usual: Tried, *, was_a_card: bool) -> bool:
    """Whatever makes sense of his words holds; but who owns up to a slip wants that deed changed, and no second one."""
    shown = usual.reply.text
    if usual.wrote or usual.is_refused:
        return False
    if usual.is_poor or how_it_went.has_missed_its_point(shown):
        return True
    is_another_matter = any(one.intent is not deed.intent for one in usual.waits)
    is_another_matter = is_another_matter or any(_has_more_people(one, deed) for one in usual.waits)
    if was_a_card:
        return how_it_went.has_let_it_go(shown) or (told.owns_up and is_another_matter)
    return told.owns_up and (is_another_matter or not how_it_went.takes_its_place(shown))


def _has_more_people(now: Reading, before: Reading) -> bool:
    return set(people_of(now)) > set(people_of(before))


def _is_put_right(deed: Reading, card: tuple[Reading, ...], found: Tried) -> bool:
    """It is shown as the same matter; who calls a meeting off and names another day moves it."""
    same = Intent.MOVE_MEETING if deed.intent is Intent.CANCEL_MEETING else deed.intent
    is_its_card = not found.wrote and has_acted(found) and [one.intent for one in found.waits] == [same]
    return is_its_card and not found.is_poor and found.waits != card
