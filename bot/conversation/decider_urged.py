"""A request for more time, an objection or what was handed in waits, and he wants its decider reminded [decision 124]."""

from bot import wording
from bot.affairs import awaited, decisions, leave_requests
from bot.affairs.decisions import Matter
from bot.conversation import own_leave
from bot.conversation.by_themselves import noted
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.conversation.which_problem import people_named
from bot.domain import permissions
from bot.domain.people import Office
from bot.language.context import urging
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.work import Work

_CALLED = {Matter.EXTENSION: "延期申请", Matter.OBJECTION: "异议"}


def to_decide_it(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where somebody is named who does not decide it."""
    if not awaited.may_urge(message.sender, message.today) or _does_something_else(alone):
        return None
    named = urging.request_urged(said.words)
    if (kind := named or _in_view(message, said, work)) is None:
        return None
    matter = Matter(kind)
    deciders = {one.person for one in awaited.to_decide(work, message.sender, matter, message.today)}
    if (
        any(one.matter is matter for one in decisions.of(work, message.sender, message.today))
        and not deciders
    ):
        return (
            None if said.known() else noted(f"{_CALLED[matter]}等的是您，没有别人可催。回复“待办”可以查看。")
        )
    if deciders and deciders.issuperset(said.known()):
        return Understanding((reading(Intent.NOTIFY, what=kind),))
    return (
        noted(f"{'' if message.sender.roles else '本支部'}没有等着答复的{_CALLED[matter]}，不用催。")
        if named and not said.known()
        else None
    )


def to_grant_leave(message: Message, said: Said, work: Work) -> Understanding | None:
    """Who keeps the branch's records, and has no leave of his own waiting, means those of the others."""
    by, today = message.sender, message.today
    if not urging.urges_to_grant_leave(said.words) or not permissions.may_keep_books(by, by.branch, today):
        return None
    members = message.roster.members(by.branch, today)
    leaders = [one for one in members if Office.GROUP_LEADER in one.offices_on(today)]
    meant = (
        leaders if urging.is_to_the_leaders(said.words) else [one for one in said.known() if one in members]
    )
    if not meant or own_leave.waits(message, work):
        return None
    names = [one.name for one in meant if one != by and leave_requests.waiting(work, one, today)]
    if not names:
        return noted(f"没有等{wording.listed(one.name for one in meant)}批的请假，不用催。")
    words = "有同志的请假等您批，请抽空处理"
    return Understanding((reading(Intent.NOTIFY, names=names, **{TO: PASSED_ON, WORDS: words}),))


def to_verify_it(message: Message, alone: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """Where he names who has to, and has no words of his own for him."""
    words = clean(message.text)
    by_name_alone = urging.urges_by_name(words) and not any(one.offices for one in people_named(message))
    is_urged = (urging.urges_to_verify(words) or by_name_alone) and not _does_something_else(alone)
    named = people_named(message) if is_urged and not any(map(_says_more, alone.readings)) else []
    if not named or {one.person for one in awaited.to_verify(work, message.sender, message.today)}.isdisjoint(
        named
    ):
        return ()
    reminder = reading(Intent.NOTIFY, what="verifiers", names=[one.name for one in named])
    return (PartSaid(message.text, Understanding((reminder,))),)


def _says_more(one: Reading) -> bool:
    return one.slots.get("what") == "verifiers" or not one.slots.keys().isdisjoint((WORDS, "until"))


def _in_view(message: Message, said: Said, work: Work) -> str | None:
    """The one that he has just been told of; or that waits for whom he names, where no leave of his does."""
    if not urging.only_urges(said.words) or (message.sender.roles and not said.known()):
        return None  # who oversees may as well mean the branch
    shown = urging.request_shown(shown_before_the_notice(message, work))
    if shown or not said.known() or own_leave.waits(message, work):
        return shown
    his = [one for one in _CALLED if awaited.to_decide(work, message.sender, one, message.today)]
    return his[0].value if len(his) == 1 else None


def _does_something_else(alone: Understanding) -> bool:
    """同意7号延期，催他们抓紧"""
    deeds = {one.intent for one in alone.readings} & WRITES - {Intent.NOTIFY}
    return (bool(deeds) and alone.asked is None) or any(
        one.slots.get("what") == "remind_me" for one in alone.readings
    )
