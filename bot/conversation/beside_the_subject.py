"""A deed in one word is of what was just spoken of. Where that is something else, nothing is written at once [decision 120]."""

from dataclasses import replace
from datetime import date

from bot.affairs import decisions, leave_requests
from bot.affairs.decisions import Matter
from bot.conversation import last_question
from bot.conversation.router import Message
from bot.conversation.signed_for import who_are_there
from bot.conversation.spoken_of import FRESH, before_his_eyes
from bot.domain.people import Person
from bot.language.context import replies
from bot.language.context.beside_the_subject import (
    answers_a_question,
    may_be_of_anybody,
    may_be_of_anything,
    speaks_of_his_study,
)
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

LONGEST = 14
_HIS_OWN = frozenset({Intent.CHECK_IN, Intent.MAKE_UP, Intent.LEAVE, Intent.REVOKE})


def by_its_subject(message: Message, work: Work) -> Message:
    """The matter that is about to be given to its handler: as it is, or to be shown first."""
    is_typed = message.tap is None and not message.confirmed and not message.answers
    words, deed = clean(message.text) if is_typed and len(message.text) <= LONGEST else "", message.intent
    names_nothing = may_be_of_anything(words, deed)
    if not names_nothing and not (may_be_of_anybody(words, deed) and "name" not in message.slots):
        return message
    shown = _in_view(message, work)
    if (
        not (answers_a_question(shown) or (names_nothing and replies.numbers_in(shown)))
        or f"“{words}”" in shown
    ):
        return message
    if deed is Intent.MAKE_UP and (day := _day_asked_about(message, work)) and day < message.today:
        return replace(message, slots={"date": day.isoformat(), **message.slots, SHOWN_FIRST: True})
    is_of_others = _asked_about(message, work) or _day_asked_about(message, work) not in (None, message.today)
    is_in_doubt = not _is_of_it(message, shown, work) if names_nothing else False
    if not is_in_doubt and not (is_of_others and deed in _HIS_OWN and _may_stray(message, work)):
        return message
    meant = _of_the_one_asked_about(message, work) or message.reading
    return replace(message, intent=meant.intent, slots={**meant.slots, SHOWN_FIRST: True})


def is_of_what_was_shown_since(message: Message, card: Pending, work: Work) -> bool:
    """A card waits, he has had a problem shown that he is to decide on, and now agrees: to that."""
    if not card.shown or not may_be_of_anything(clean(message.text), Intent.APPROVE):
        return False
    shown = _in_view(message, work)
    numbers = replies.numbers_in(shown) if not replies.is_a_card(shown) else []
    waiting = decisions.of(work, message.sender, message.today) if numbers else []
    return any(one.case.item.number in numbers and one.matter is not Matter.SIGNATURE for one in waiting)


def may_mean_a_later_answer(message: Message, question: Pending, work: Work) -> bool:
    """2号, where a menu waits and a list has been shown since."""
    shown = _in_view(message, work) if question.choices and message.tap is None else ""
    return answers_a_question(shown) and question.question not in shown and "？" not in shown


def _may_stray(message: Message, work: Work) -> bool:
    """A leave has its own day, or is asked for one."""
    return message.intent is not Intent.LEAVE or bool(_asked_about(message, work))


def _is_of_it(message: Message, shown: str, work: Work) -> bool:
    if message.intent is Intent.MAKE_UP:
        return speaks_of_his_study(shown)
    if message.intent is Intent.CHECK_IN:
        asked = last_question.asked_last(message, work)
        return not (asked and asked.intent is Intent.QUERY_MISSING)
    if message.intent is Intent.REVOKE:
        return not answers_a_question(shown)
    waiting = leave_requests.waiting(work, message.sender, message.today)
    is_of_leave = message.slots.get("what") == "leave" and bool(waiting)
    return not is_of_leave or any(one.person.name in shown and "假" in shown for one in waiting)


def _of_the_one_asked_about(message: Message, work: Work) -> Reading | None:
    """刘洋签到了吗 — 到了, of an officer: it is he who has come."""
    others = _asked_about(message, work) if message.sender.offices else []
    if len(others) != 1:
        return None
    if message.intent is Intent.MAKE_UP:
        return Reading(Intent.MAKE_UP, {"name": others[0].name})
    if message.intent is not Intent.CHECK_IN:
        return None
    words = f"给{others[0].name}签到"
    said = message.reader.whole(words, message.sender, message.at)
    found = who_are_there(replace(message, text=words), Understanding((message.reading,)), said, work)
    return found.readings[0] if found is not None else None


def _in_view(message: Message, work: Work) -> str:
    """A long list, too."""
    answer = work.inbox.last_answer(str(message.address), message.at - FRESH)
    return before_his_eyes(message, work) or (answer[0].text if answer is not None else "")


def _asked_about(message: Message, work: Work) -> list[Person]:
    """The colleagues whom his last question names."""
    asked = last_question.kept(message, work)
    named = message.reader.marked(asked.question, message.sender, message.at).known() if asked else []
    return [one for one in named if one != message.sender]


def _day_asked_about(message: Message, work: Work) -> date | None:
    asked = last_question.kept(message, work)
    said = message.reader.marked(asked.question, message.sender, message.at) if asked else None
    return said.glance(Tense.PAST) if said is not None else None
