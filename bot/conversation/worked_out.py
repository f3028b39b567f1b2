"""Problems that are called by their places, and days by a meeting, are named; and the deed is shown first [decision 200]."""

from collections.abc import Callable
from contextlib import suppress
from datetime import timedelta
from functools import partial

from bot.affairs import decisions
from bot.affairs.decisions import Matter
from bot.chat import Reply
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.handling import Unwanted
from bot.conversation.router import Message
from bot.conversation.second_try import tried
from bot.conversation.which_problem import FRESH
from bot.domain.activity import State
from bot.domain.case import Stage
from bot.language.context import from_a_plan
from bot.language.context.by_position import picked
from bot.language.text.normalise import clean
from bot.store.work import Work

AHEAD = timedelta(days=62)


def answered(message: Message, usual: Callable[[], Reply], goes_on: AsTheNextMessage, work: Work) -> Reply:
    """Where no card or question comes of that, the message is answered as it was said."""
    words = "" if message.tap else _with_their_numbers(message, work) or _with_its_date(message, work)
    if not words:
        return usual()
    with suppress(Unwanted), work.savepoint():
        now = tried(message, partial(goes_on, words, is_pieced=True), work)
        if now.waits and not now.wrote:
            return now.reply
        raise Unwanted
    return usual()


def _with_their_numbers(message: Message, work: Work) -> str:
    some = picked(clean(message.text)) if message.sender.offices or message.sender.roles else None
    if some is None:
        return ""
    shown = list(work.cases.shown(str(message.address), message.at - FRESH))
    if shown and some.goes_by_a_list:
        return ""
    if some.verifies:
        waiting = decisions.of(work, message.sender, message.today)
        cases = [one.case for one in waiting if one.matter is Matter.VERIFICATION]
    else:
        own = work.cases.of_branch(message.sender.branch)
        cases = [one for one in own if one.open and one.stage is not Stage.SUBMITTED]
    his = [one.item.number for one in cases]
    if set(his) <= set(shown):
        return some.in_full([one for one in shown if one in his])
    return some.in_full(sorted(his, key=int) if all(map(str.isdigit, his)) else [])


def _with_its_date(message: Message, work: Work) -> str:
    if not from_a_plan.MAY_BE_ONE.search(message.text):
        return ""
    counted = from_a_plan.from_a_plan(message.reader.marked(message.text, message.sender, message.at))
    if counted is None:
        return ""
    coming = work.records.find(
        message.sender.branch, message.today, message.today + AHEAD, event=counted.event
    )
    plans = [one for one in coming if one.state is State.PLANNED]
    return counted.in_full(plans[0].held_on, plans[0].starts_at) if len(plans) == 1 else ""
