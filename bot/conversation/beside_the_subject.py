"""A deed in one word is of what was just spoken of. Where that is something else, nothing is written at once [decision 120]."""

from dataclasses import dataclass, replace
from datetime import date

from bot.affairs import decisions, leave, leave_requests, study
from bot.affairs.decisions import Matter
from bot.conversation import last_question
from bot.conversation.problem_named import by_words, open_ones
from bot.conversation.router import Message
from bot.conversation.selected import may_be_taken
from bot.conversation.signed_for import who_are_there
from bot.conversation.spoken_of import FRESH, before_his_eyes
from bot.domain.people import Person
from bot.language.context import beside_the_subject as words_of
from bot.language.context import replies
from bot.language.context.pointing import numbers_with_words
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

LONGEST = 14


@dataclass(frozen=True, slots=True)
class Subject:
    """The `day` that he had asked about. `is_of_others`: whether they have done this deed, and which `colleagues`."""

    day: date | None = None
    is_of_others: bool = False
    colleagues: tuple[Person, ...] = ()
    is_of_problems: bool = False


def by_its_subject(message: Message, work: Work) -> Message:
    """The matter that is about to be given to its handler: as it is, or to be shown first."""
    is_typed = message.tap is None and not message.confirmed and not message.answers
    words, deed = clean(message.text) if is_typed and len(message.text) <= LONGEST else "", message.intent
    names_nothing = words_of.may_be_of_anything(words, deed)
    names_nobody = words_of.may_be_of_anybody(words, deed) and {"name", "names"}.isdisjoint(message.slots)
    if not (names_nothing or (names_nobody and last_question.kept(message, work))):
        return message
    shown = _in_view(message, work)
    has_a_subject = words_of.answers_a_question(shown) or (names_nothing and replies.numbers_in(shown))
    if not has_a_subject or f"“{words}”" in shown:
        return message
    subject = _subject(message, shown, work)
    if subject.is_of_others and not words_of.names_himself(words):
        return _shown_first(message, _of_that_colleague(message, subject, work) or message.reading)
    if deed is Intent.MAKE_UP and _owes_that_day(message, subject.day, work):
        return replace(message, slots={"date": str(subject.day), **message.slots})
    if subject.day is not None and _is_a_later_friday(message, subject.day):
        return _shown_first(message, Reading(deed, {**message.slots, "date": str(subject.day)}))
    is_astray = subject.is_of_problems and message.slots.get("what") == "leave"
    is_in_doubt = names_nothing and (is_astray or not _is_of_it(message, shown, work))
    is_in_doubt = is_in_doubt or _is_of_another_day(message, subject.day, work)
    return _shown_first(message, message.reading) if is_in_doubt else message


def by_what_it_tells(message: Message, work: Work) -> Message:
    """2号已整改，笔记都收齐了, where the notes are 3号: the number may be the slip, so its problem is shown."""
    number = message.slots.get("item")
    is_typed = message.tap is None and not message.confirmed and not message.answers and message.alone
    if (
        not is_typed
        or message.intent not in (Intent.SUBMIT_ITEM, Intent.VERIFY_ITEM)
        or not isinstance(number, int)
    ):
        return message
    cases = list(filter(may_be_taken(message, message.reading), open_ones(message, work)))
    told = {one.item.number for one in by_words(str(message.slots.get("note", "")), cases)}
    is_of_another = (
        bool(told) and str(number) not in told and told.isdisjoint(dict(numbers_with_words(message.text)))
    )
    return _shown_first(message, message.reading) if is_of_another else message


def is_of_what_was_shown_since(message: Message, card: Pending, work: Work) -> bool:
    """A card waits, he has had a problem shown that he is to decide on, and now agrees: to that."""
    if not card.shown or not words_of.may_be_of_anything(clean(message.text), Intent.APPROVE):
        return False
    shown = _in_view(message, work)
    numbers = replies.numbers_in(shown) if not replies.is_a_card(shown) else []
    waiting = decisions.of(work, message.sender, message.today) if numbers else []
    return any(one.case.item.number in numbers and one.matter is not Matter.SIGNATURE for one in waiting)


def may_mean_a_later_list(message: Message, question: Pending, work: Work) -> bool:
    """2号, where a menu waits and problems have been listed since; 2 or 对, whatever he has been told since."""
    shown = _in_view(message, work) if message.tap is None else ""
    if not shown or question.question in shown:
        return False
    if question.choices and replies.lists_problems(shown):
        return True
    since = work.inbox.last_answer(str(message.address), question.asked_at)
    has_gone_on = since is not None and question.question not in since[0].text
    return has_gone_on and words_of.fits_any_question(clean(message.text))


def _subject(message: Message, shown: str, work: Work) -> Subject:
    asked = last_question.kept(message, work)
    if asked is None or not words_of.answers_a_question(shown):
        return Subject()
    said = message.reader.marked(asked.question, message.sender, message.at)
    is_that_deed = words_of.asks_about_that_deed(said.words, message.intent)
    colleagues = tuple(one for one in said.known() if one != message.sender and is_that_deed)
    is_a_list = asked.readings[0]["intent"] == Intent.QUERY_MISSING and message.intent is not Intent.LEAVE
    is_of_others = bool(colleagues) or (is_that_deed and is_a_list)
    return Subject(
        words_of.day_asked_about(said), is_of_others, colleagues, words_of.asks_about_problems(said.words)
    )


def _is_of_another_day(message: Message, day: date | None, work: Work) -> bool:
    """明天学习几点 — 那我不请假了, of who has leave for next week; 上周五我签到了吗 — 我参加了."""
    if day is None:
        return False
    if message.intent is Intent.CHECK_IN:
        return day < message.today and words_of.tells_of_the_past(message.text)
    is_a_withdrawal = message.intent is Intent.REVOKE and day > message.today
    return is_a_withdrawal and not leave.standing(work, message.sender, day, day)


def _is_a_later_friday(message: Message, day: date) -> bool:
    """下周五学习吗 — 周五我请假"""
    as_read = date.fromisoformat(message.slots.get("date", str(day)))
    is_later = day > as_read and day.weekday() == as_read.weekday()
    return message.intent is Intent.LEAVE and is_later and words_of.names_some_friday(message.text)


def _shown_first(message: Message, meant: Reading) -> Message:
    return replace(message, intent=meant.intent, slots={**meant.slots, SHOWN_FIRST: True})


def _is_of_it(message: Message, shown: str, work: Work) -> bool:
    if message.intent is Intent.CHECK_IN:
        return True
    if message.intent is Intent.MAKE_UP:
        return words_of.speaks_of_study(shown)
    if message.intent is Intent.REVOKE:
        return replies.is_of_leave(shown) or not words_of.answers_a_question(shown)
    waiting = leave_requests.waiting(work, message.sender, message.today)
    is_of_leave = message.slots.get("what") == "leave" and bool(waiting)
    return not is_of_leave or any(one.person.name in shown and "假" in shown for one in waiting)


def _owes_that_day(message: Message, day: date | None, work: Work) -> bool:
    owed = study.owed(work, message.house, message.sender, message.today) if day else []
    return any(one.held_on == day for one in owed)


def _of_that_colleague(message: Message, subject: Subject, work: Work) -> Reading | None:
    """刘洋签到了吗 — 到了, of an officer: it is he who has come."""
    if len(subject.colleagues) != 1 or not message.sender.offices:
        return None
    name = subject.colleagues[0].name
    if message.intent is Intent.MAKE_UP:
        return Reading(Intent.MAKE_UP, {"name": name})
    if message.intent is not Intent.CHECK_IN:
        return None
    for_him = replace(message, text=f"给{name}签到")
    said = message.reader.whole(for_him.text, message.sender, message.at)
    found = who_are_there(for_him, Understanding((message.reading,)), said, work)
    return found.readings[0] if found is not None else None


def _in_view(message: Message, work: Work) -> str:
    """A long list, too."""
    answer = work.inbox.last_answer(str(message.address), message.at - FRESH)
    return before_his_eyes(message, work) or (answer[0].text if answer is not None else "")
