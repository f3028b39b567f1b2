"""哪些支部没上党课，催他们月底前上完: those on the list are reminded of what the list is of [decision 260].

One message does what the two do one after the other. Nothing is written or sent by it without a card.
"""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from bot import wording
from bot.chat import Reply
from bot.conversation import last_question, waiting
from bot.conversation.chasing import reminder_of
from bot.conversation.handling import Unwanted, together
from bot.conversation.hearing import MustWrite
from bot.conversation.joining import joined
from bot.conversation.not_of_it import is_a_guess
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, or_rather, tried
from bot.conversation.who_owes import OF_MEMBERS
from bot.domain import permissions
from bot.domain.activity import Event
from bot.language.context import how_it_went, replies
from bot.language.context.asked_twice import urging
from bot.language.intents import Intent, PartSaid, Reading, Slots, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import reading
from bot.language.slots.nudging import ONLY, WORDS
from bot.store.work import Work

Alone = Callable[[str], Reply]
_SOME_OF_THEM = {
    "talk": "今年没有谈心谈话的登记",
    "make_up": "没有补学",
    "pledge": "承诺、践诺、评诺没有登记齐",
}


def answered(
    message: Message, typed: str, usual: Callable[[], Reply], alone: Alone, work: Work, *, may_write: bool
) -> Reply:
    """Raises MustWrite where there is something to try, which only the writer can undo."""
    if not (message.sender.offices or message.sender.roles) or not urging.MAY_URGE.search(typed):
        return usual()
    waits = waiting.current(message, work)
    if waits is not None and waits.expires_at > message.at and not is_a_guess(waits):
        return usual()
    if both := urging.halves(typed):
        in_a_row = partial(_one_after_the_other, message, both, alone, work)
        rather = SecondTry(_has_done_nothing_else, in_a_row, lambda _: True)
    elif of_all := _of_all_listed(message, typed, work, in_one=False):
        rather = SecondTry(partial(_has_missed, of_all.reading), partial(_card, of_all, work), _reminds)
    else:
        return usual()
    if not may_write:
        raise MustWrite
    return or_rather(message, usual, [rather], work)


def _one_after_the_other(message: Message, both: urging.AskedAndUrged, alone: Alone, work: Work) -> Reply:
    lapsed = waiting.current(message, work)
    listed = tried(message, partial(alone, both.question), work)
    asks_back = waiting.current(message, work) not in (None, lapsed)
    if listed.wrote or asks_back or listed.is_refused or not replies.answers(listed.reply.text):
        raise Unwanted
    if not both.order:
        return listed.reply
    with work.inbox.supposing(listed.reply):
        of_all = _of_all_listed(message, both.order, work, in_one=True)
        urged = tried(message, partial(_card, of_all, work) if of_all else partial(alone, both.order), work)
    if not _reminds(urged) and not (of_all and not urged.wrote):
        raise Unwanted
    return joined([listed.reply, urged.reply])


def _of_all_listed(message: Message, words: str, work: Work, *, in_one: bool) -> Message | None:
    """The reminder, in the words that say of which group or which step it is: his question's, unless he says who."""
    order = urging.of_all(
        message.reader.marked(words, message.sender, message.at), is_behind_its_question=in_one
    )
    last = last_question.just_before(message, work) if order and not order.owed else None
    if order is None:
        return None
    if last is not None and (asked := last_question.asked_last(message, work)):
        words = last.question
        owed = _owed(replace(message, text=words), asked) or _to_their_secretaries(
            message, asked, order, work
        )
    else:
        owed = {"what": order.owed} if order.owed and not message.sender.roles else {}
    terms = {} if WORDS in owed else {"until": order.until, "but": order.spared or None, "note": order.note}
    if order.note and WORDS in owed:
        owed = {**owed, WORDS: f"{owed[WORDS]}，{order.note}"}
    reminder = Understanding((reading(Intent.NOTIFY, **owed, **terms),))
    return message.about(PartSaid(words, reminder)) if owed else None


def _to_their_secretaries(message: Message, asked: Reading, order: urging.OfAll, work: Work) -> Slots:
    """What members owe, of the organ committee: it has no reminder of that, and so the words are on the card."""
    shown, owed = last_question.its_answer(message, work), _SOME_OF_THEM.get(asked.slots.get("duty", ""))
    listed = replies.branches_listed(shown, [one.name for one in message.roster.branches])
    listed = [one for one in listed if one not in order.spared]
    if not (owed and listed and asked.slots.get("branch") == ALL and permissions.may_rank(message.sender)):
        return {}
    by_when = f"在{wording.day(order.until)}前" if order.until else "抓紧"
    return {"what": "notice_all", ONLY: listed, WORDS: f"支部还有同志{owed}，请督促{by_when}完成"}


def _owed(question: Message, asked: Reading) -> Slots:
    """Nothing where none of our reminders is of it."""
    slots, by = asked.slots, question.sender
    if "name" in slots and asked.intent is Intent.QUERY_MISSING and not by.roles:
        return {"what": "make_up", "names": [slots["name"]]} if question.says(Cue.MADE_UP) else {}
    if "name" in slots or "item" in slots or asked.intent not in (Intent.QUERY_ITEMS, Intent.QUERY_MISSING):
        return {}
    if asked.intent is Intent.QUERY_ITEMS and (
        slots.get("state") == "submitted" or question.says(ProblemCue.THOSE_TO_VERIFY)
    ):
        return {"what": "verifiers"}
    if by.roles:
        is_owed = slots.get("state") in (None, "open", "overdue", "in_hand")
        owed = reminder_of(asked) if is_owed and not question.says(ProblemCue.EXTENSION) else {}
        branch = slots.get("branch", by.branch)
        is_of_another = branch != by.branch and "branches" not in slots and owed.get("what") == "item"
        return owed if branch == ALL else {**owed, "branch": branch} if is_of_another else {}
    if (
        slots.get("event") == Event.GROUP_MEETING
        and "duty" not in slots
        and slots.get("what") in (None, "owed")
    ):
        return {"what": "leaders"}
    within = {"within": slots["period"]} if slots.get("duty") == "make_up" and "period" in slots else {}
    return {"what": slots["duty"], **within} if slots.get("duty") in OF_MEMBERS else {}


def _card(reminder: Message, work: Work) -> Reply:
    return together(reminder, [reminder.reading], work)


def _has_done_nothing_else(usual: Tried) -> bool:
    only_reminds = all(one.intent is Intent.NOTIFY for one in usual.waits)
    return not usual.wrote and (only_reminds or not how_it_went.is_a_card(usual.reply.text))


def _has_missed(meant: Reading, usual: Tried) -> bool:
    """It reminds of something else, or of nothing, or those who are to be spared."""
    shown = [one.slots for one in usual.waits] if how_it_went.is_a_card(usual.reply.text) else []
    is_the_same = len(shown) == 1 and shown[0].get("what") == meant.slots["what"] and WORDS not in shown[0]
    return _has_done_nothing_else(usual) and (not is_the_same or "but" in meant.slots)


def _reminds(one: Tried) -> bool:
    is_begun = not one.is_poor and {deed.intent for deed in one.waits} == {Intent.NOTIFY}
    return not one.wrote and (is_begun or how_it_went.finds_nobody_to_remind(one.reply.text))
