"""What is asked without a subject after a list is of those on it, and of its matter [decision 86]."""

from collections.abc import Sequence
from dataclasses import replace

from bot import wording
from bot.chat import Reply
from bot.conversation import last_question, whom
from bot.conversation.by_themselves import noted
from bot.conversation.chasing import those_that_owe
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain import permissions
from bot.language.context import replies
from bot.language.context.of_those_shown import Asks, asked_of_them, is_of_one_end
from bot.language.context.replies import is_cut_short
from bot.language.exactly.the_others import asks_for_the_other_branches
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.said import reading
from bot.language.text.normalise import clean
from bot.store.work import Work

MOST_BRANCHES = 8
"""Of so many, one message has room for a few lines each."""
_OF_POINTS = (Intent.QUERY_RANKING, Intent.QUERY_STANDING, Intent.QUERY_GAP)
_OF_PEOPLE = ("make_up", "talk", "pledge", "hours", "volunteering")
_LAPSED = "过了补学期限的不再列在补学名单里。要看哪一次谁没到，可以问那一天，如“上周五学习谁没到”。"


def of_those_shown(message: Message, work: Work) -> Understanding | None:
    """None where nothing of the kind has just been asked for."""
    if _is_of_the_ranking(message, work):
        return Understanding((Reading(Intent.QUERY_RANKING),))
    asks = asked_of_them(clean(message.text)) if message.tap is None else None
    last = last_question.asked_last(message, work) if asks is not None else None
    if asks is None or last is None:
        return None
    shown, duty = replies.without_examples(shown_last(message, work)), last.slots.get("duty")
    named = [one.name for one in message.roster.branches if one.name in shown]
    is_of_many = last.slots.get("branch", ALL) == ALL and permissions.may_rank(message.sender)
    branches = sorted(named, key=shown.index) if is_of_many else []
    is_of_problems = duty == "rectification" or (
        last.intent is Intent.QUERY_ITEMS and "item" not in last.slots
    )
    found: tuple[Reading, ...] = ()
    match asks:
        case Asks.THEIR_POINTS if len(branches) > MOST_BRANCHES:
            found = (Reading(Intent.QUERY_RANKING),)
        case Asks.THEIR_POINTS if len(branches) > 1 and (duty is None or message.particulars.names("分")):
            found = tuple(reading(Intent.QUERY_STANDING, branch=one) for one in branches)
        case Asks.THEIR_SECRETARIES if is_of_many and (
            theirs := _all_that_owe(message, last, branches, work)
        ):
            return noted(f"{_secretaries(message, theirs)}。")
        case Asks.WHO_IS_IN_CHARGE if is_of_problems and 0 < len(named) <= MOST_BRANCHES:
            return noted(
                f"整改找各自的书记：{_secretaries(message, named)}。某一条交给了谁，请带上是第几条再问。"
            )
        case Asks.OF_OUR_OWN if is_of_many:
            found = (_of_his_branch(last, message.sender.branch),)
        case Asks.HOW_MANY_PEOPLE if duty in _OF_PEOPLE:
            found = (last,)
        case Asks.WHO_IS_TOO_LATE if duty == "make_up":
            return noted(_LAPSED)
    return Understanding(found) if found else None


def _is_of_the_ranking(message: Message, work: Work) -> bool:
    """Also where he has asked about one of its branches since."""
    may_be = permissions.may_rank(message.sender) and is_of_one_end(clean(message.text))
    last = last_question.asked_last(message, work) if may_be else None
    return last is not None and last.intent in _OF_POINTS


def _all_that_owe(message: Message, last: Reading, named: list[str], work: Work) -> list[str]:
    """A long list does not name each of them, or only those that it is not of."""
    is_whole = named and replies.names_each_branch(shown_last(message, work))
    return named if is_whole else those_that_owe(message, last, work) or named


def _of_his_branch(last: Reading, branch: str) -> Reading:
    if last.intent not in (Intent.QUERY_MISSING, Intent.QUERY_ITEMS):
        return reading(Intent.QUERY_STANDING, branch=branch, year=last.slots.get("year"))
    slots = {name: value for name, value in last.slots.items() if name not in ("what", "gist")}
    return Reading(last.intent, {**slots, "branch": branch})


def _secretaries(message: Message, branches: Sequence[str]) -> str:
    each = ((one, whom.secretary_of(message, one)) for one in branches)
    return wording.listed(f"{branch}书记{name}" if name else f"{branch}书记空缺" for branch, name in each)


def with_the_others(message: Message, reply: Reply) -> Reply:
    """哪些支部没有一票否决: the answer names those that have one, and the rest are what was asked for."""
    may_be = reply.card is None and permissions.may_rank(message.sender)
    if not may_be or not asks_for_the_other_branches(message.text) or is_cut_short(reply.text):
        return reply
    others = [one.name for one in message.roster.branches if one.name not in reply.text]
    if not 0 < len(others) < len(message.roster.branches):
        return reply
    rest = f"您问的是其余{len(others)}个：{wording.listed(others)}。"
    return replace(reply, text=f"{reply.text}\n{rest}", aside=reply.aside or wording.IN_PRIVATE)
