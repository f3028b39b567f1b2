"""A word for one person has his words, none of the talk around them, and says what it is about [decision 237]."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from bot.chat import Reply
from bot.conversation import last_question, waiting
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, card_of, or_another_card
from bot.conversation.spoken_of import shown_last
from bot.conversation.words_anew import is_for_others
from bot.domain.people import Person
from bot.language.cards.drafting.dictated import MAY_BE_DICTATED
from bot.language.context import how_it_went, replies
from bot.language.context.what_it_is_about import About, of_his_leave, what_it_is_about
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.as_ordered import OUR_MATTERS, left_over
from bot.language.exactly.order_to_one import MAY_BE_ONE
from bot.language.exactly.word_to_one import A_MATTER, WordToOne, word_to_one
from bot.language.intents import Intent, Reading
from bot.language.slots.nudging import WORDS
from bot.language.slots.telling import ANNOUNCED
from bot.store.work import Work

_PLEASE_SEE_TO_IT = "请您抽空办一下"
_MAY_BE_REWORDED = ANNOUNCED | {Intent.NOTIFY}


def on_its_card(
    message: Message, typed: str, usual: Callable[[], Reply], work: Work, *, may_write: bool
) -> Reply:
    """Nothing is written by it.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    if not MAY_BE_ONE.search(typed) and not MAY_BE_DICTATED.search(typed):
        return usual()
    card = waiting.current(message, work)
    card = card if card is not None and card.expires_at > message.at else None
    may_be_a_change = card and (
        not card.shown or any(one["intent"] in _MAY_BE_REWORDED for one in card.readings)
    )
    rather = None if may_be_a_change else _as_told(message, work)
    if rather is None:
        return usual()
    if not may_write:
        raise MustWrite
    return or_another_card(message, usual, lambda first: card_of(message, rather(first), work), work)


def _as_told(message: Message, work: Work) -> Callable[[Tried], list[Reading]] | None:
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    word = word_to_one(marked(message.text))
    if word is None:
        return None
    last, about = last_question.kept(message, work), None
    if word.whom and replies.awaits_approval(shown := shown_last(message, work)) and word.whom.name in shown:
        about = of_his_leave(word)
    elif last is not None and (question := last_question.asked_last(message, work)):
        answer = marked(last_question.its_answer(message, work))
        about = what_it_is_about(
            word,
            question,
            marked(last.question),
            answer,
            is_last=last_question.just_before(message, work) is not None,
        )
        word = replace(word, whom=word.whom or _only_other(message, marked(last.question).known()))
    return partial(_rather, message, word, about) if word.whom else None


def _only_other(message: Message, people: list[Person]) -> Person | None:
    others = set(people) - {message.sender}
    return others.pop() if len(others) == 1 else None


def _rather(message: Message, word: WordToOne, about: About | None, usual: Tried) -> list[Reading]:
    """Nothing where the usual answer has done something, has another matter on its card, or says as much."""
    names = [word.whom.name] if word.whom else []
    others = [one for one in usual.waits if not is_for_others(one) and one.intent is not Intent.AMEND]
    is_cut_short = message.slots.get("kind") == "late" and word.speaks_to_him
    if (
        (usual.wrote and not is_cut_short)
        or usual.is_refused
        or (others and how_it_went.is_a_card(usual.reply.text))
    ):
        return []
    if len(usual.waits) > 1 or how_it_went.answers_before_its_card(usual.reply.text):
        return []
    as_read = next((one for one in usual.waits if WORDS in one.slots), None)
    if as_read is None and not is_cut_short and not _is_his_to_say(message, word, about, usual):
        return []
    read = as_read.slots[WORDS] if as_read else ""
    if as_read is not None and (as_read.slots.get("names") != names or word.is_as_well_said(read)):
        return []
    words = word.in_full(read) or (_PLEASE_SEE_TO_IT if about and word.how == "urges" else "")
    words = about.before(words) if about and words else words
    if not words or (usual.waits == (as_read,) and words == read):
        return []
    return [
        Reading(
            Intent.NOTIFY, {**(as_read.slots if as_read else {TO: PASSED_ON, "names": names}), WORDS: words}
        )
    ]


def _is_his_to_say(message: Message, word: WordToOne, about: About | None, usual: Tried) -> bool:
    """Unless one of our reminders says it, or he may only have asked us."""
    shown = usual.reply.text
    ours = next((one for one in usual.waits if one.intent is Intent.NOTIFY), None)
    if ours is not None and how_it_went.is_a_card(shown):
        if about is not None and about.reminder:
            return ours.slots.get("what") != about.reminder
        words = message.reader.marked(word.words, message.sender, message.at)
        is_ours = OUR_MATTERS.search(word.words) or A_MATTER.search(word.words) or left_over(words) < 2
        return ours.slots.get("what") == "item" and not is_ours
    is_poor = usual.is_poor or how_it_went.only_guesses(shown) or how_it_went.has_no_answer(shown)
    if word.how == "has" or how_it_went.is_a_card(shown):
        return bool(about)
    if word.how == "urges":
        return bool(about) or is_poor or (how_it_went.finds_nobody_to_remind(shown) and not word.only_urges)
    is_a_lookup = (
        word.how == "tells"
        and not usual.waits
        and message.intent in {*last_question.QUESTIONS, Intent.NOTIFY}
        and not replies.has_sent(shown)
    )
    return (
        is_poor
        or word.asks_his_will
        or (bool(word.words) and not word.only_urges and (bool(about) or is_a_lookup))
    )
