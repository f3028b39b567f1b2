"""Who inspects a branch names it once: it stays the subject until an answer is of another, or of many [decision 79]."""

from datetime import timedelta

from bot.conversation import last_question
from bot.conversation.by_themselves import noted
from bot.conversation.router import Message
from bot.conversation.spoken_of import last_pushed
from bot.domain.people import Office, Role
from bot.language.context import of_that_branch, on_site, replies
from bot.language.intents import WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

WITHIN = timedelta(hours=2)
"""So long an inspector is likely to be at the same place."""
LAST_FEW = 8
_LEADING = frozenset({Office.SECRETARY, Office.DEPUTY_SECRETARY})


def in_hand(message: Message, work: Work, *, or_pushed: bool = False) -> str:
    """The one branch that the newest answer about any is of; empty where that is his own, or of several."""
    since = message.at - WITHIN
    shown = work.inbox.answers(str(message.address), since, LAST_FEW)
    pushed = last_pushed(message, work, since) if or_pushed else None
    for reply, _ in sorted([*shown, *filter(None, [pushed])], key=lambda one: one[1], reverse=True):
        words = replies.without_examples(reply.text)
        if named := [one.name for one in message.roster.branches if one.name in words]:
            return named[0] if len(named) == 1 and named[0] != message.sender.branch else ""
    return ""


def has_turned_to_another(message: Message, work: Work) -> bool:
    """Since his last question, which was about one branch: nothing goes on with that."""
    last = last_question.asked_last(message, work) if message.sender.roles else None
    asked = last.slots.get("branch") if last is not None else None
    return asked not in (None, ALL, message.sender.branch) and in_hand(message, work) not in ("", asked)


def asked_of_it(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """Who leads a branch of his own, or looks after all of them, has to point at it: 他们, 这个支部."""
    only_inspects = message.sender.roles == {Role.INSPECTOR} and message.sender.offices.isdisjoint(_LEADING)
    may_be = only_inspects or (message.sender.roles and of_that_branch.points_at_it(said.words))
    is_a_deed = alone.asked is None and any(one.intent in WRITES for one in alone.readings)
    may_be = may_be and not (
        message.intent is Intent.QUERY_RULE and message.slots.get("what") == "severities"
    )
    if not may_be or is_a_deed or message.tap is not None or not of_that_branch.asked_of(said, ""):
        return None
    branch = in_hand(message, work, or_pushed=of_that_branch.points_at_it(said.words))
    branch = branch or in_hand(message, work, or_pushed=True)
    found = (
        message.reader.closely(of_that_branch.asked_of(said, branch), message.sender, message.at)
        if branch
        else None
    )
    if branch and alone.readings == (Reading(Intent.OTHER, {"kind": "human"}),) and message.says(Cue.WHO):
        return Understanding((reading(Intent.WHOAMI, what="officers", branch=branch),))
    if found is None or found.asked is not None or found.sure is Sure.HARDLY:
        return None
    is_of_it = all(
        last_question.is_one(one) and one.intent is not Intent.EXPORT and one.slots.get("branch") == branch
        for one in found.readings
    )
    return Understanding(found.readings) if is_of_it else None


def on_his_round(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """Of an inspector a fault that is stated is a finding, to be shown; and where he goes next is no order to inspect."""
    if Role.INSPECTOR not in message.sender.roles or message.tap is not None or not alone.readings:
        return None
    named, first = said.branch_name(default=False), alone.readings[0]
    if (
        named
        and on_site.goes_to_a_branch(said)
        and first.intent in (Intent.OPEN_INSPECTION, Intent.QUERY_MISSING, Intent.CHECK_IN, Intent.OTHER)
    ):
        return noted(f"好的，{named}。查到问题或要评分，直接说就行。")
    is_of_none = said.first(BRANCH) is None and not said.names_own_branch()
    is_through = (
        first.slots.get("what") == "inspected" and "branch" not in first.slots and len(alone.readings) == 1
    )
    is_through = is_through and on_site.is_of_this_one(said)
    if (first.intent is Intent.LOG_ROOM or is_through) and is_of_none and (there := in_hand(message, work)):
        return Understanding((Reading(first.intent, {**first.slots, "branch": there}),))
    if first.intent in WRITES or not on_site.tells_a_fault(said) or said.names_own_branch():
        return None
    branch = named or in_hand(message, work)
    fault = said.words.partition("支部")[2] if named else said.words
    told = (
        message.reader.closely(f"{branch}检查发现问题：{fault}", message.sender, message.at)
        if branch
        else None
    )
    return told if told and fault and [one.intent for one in told.readings] == [Intent.ADD_FINDING] else None


def to_their_secretary(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """跟他们书记说一下: never the speaker's own, whom 书记 means otherwise."""
    if (
        not message.sender.roles
        or len(alone.readings) != 1
        or not of_that_branch.tells_their_secretary(said.words)
    ):
        return None
    (told,), own = alone.readings, message.roster.secretary(message.sender.branch, message.today)
    if own is None or WORDS not in told.slots or told.slots.get("names") != [own.name]:
        return None
    asked = last_question.asked_last(message, work)
    branch = in_hand(message, work) or (asked.slots.get("branch", "") if asked is not None else "")
    theirs = message.roster.secretary(branch, message.today)
    if theirs is None or theirs == own:
        return noted("没有发：不知道是哪个支部的书记。请带上名字再说一遍，如“转告某某：……”。")
    return Understanding((Reading(told.intent, {**told.slots, "names": [theirs.name]}),))
