"""Who sees to a problem and does not answer for it tells how it stands: that is for the secretary to hear [decision 118]."""

from bot.affairs import problems
from bot.conversation.by_themselves import leads_nowhere
from bot.conversation.card_of_a_step import number_on
from bot.conversation.push_answered import unanswered
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.conversation.which_problem import likest, ours
from bot.domain import permissions
from bot.domain.case import Case
from bot.language.context import replies
from bot.language.context.his_problem import is_done, is_under_way, names_no_other_matter, needs_a_decision
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import Intent, Understanding
from bot.language.marking.items import numbered
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

_OF_A_PROBLEM = frozenset({Intent.EXTEND_ITEM, Intent.SUBMIT_ITEM, Intent.PLAN_ITEM})


def as_it_stands(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """A card either way: his report where it is done, else his words for the secretary."""
    by, today = message.sender, message.today
    is_open = needs_a_decision(said) or is_under_way(said)
    if not (is_open or is_done(said)) or len(alone.readings) != 1 or not is_his_own(message):
        return None
    (first,) = alone.readings
    is_a_step = first.intent in _OF_A_PROBLEM
    if by.roles or message.address.chat or permissions.may_answer(by, by.branch, today):
        return None
    if not (leads_nowhere(alone) or (is_a_step and is_open)) or first.intent is Intent.LEAVE:
        return None
    case = _meant(
        message,
        said,
        work,
        is_a_step=first.intent is Intent.EXTEND_ITEM or (is_a_step and alone.asked is None),
    )
    if case is None or not (keepers := problems.keepers(message.roster, by.branch, today)):
        return None
    if first.intent is Intent.EXTEND_ITEM and alone.asked is None and number_on(first) == case.item.number:
        return None  # he has asked for it in so many words, and hears whose that is
    if not is_open:
        item = {"number": case.item.number, "guessed": True}
        return Understanding((reading(Intent.SUBMIT_ITEM, item=item, note=said.source),))
    words = f"关于{problems.label(case.item)}：{said.source}"
    return Understanding((reading(Intent.NOTIFY, names=[keepers[0].name], **{TO: PASSED_ON, WORDS: words}),))


def _meant(message: Message, said: Said, work: Work, *, is_a_step: bool) -> Case | None:
    """By its number or its matter; else the one that he was given, where problems are spoken of."""
    by = message.sender
    cases = list(filter(ours(message), work.cases.of_branch(by.branch)))
    his = [
        one for one in cases if permissions.may_add_evidence(by, by.branch, one.responsible, message.today)
    ]
    numbers = set(map(str, numbered(said)))
    named = [one for one in cases if one.item.number in numbers] or (likest(said.words, cases) if his else [])
    if not named and names_no_other_matter(said):
        given = [one for one in his if one.responsible == by.account]
        spoken_of = replies.problems_in(unanswered(message, work)) if given else []
        named = [one for one in given if is_a_step or one.item.number in spoken_of]
    return named[0] if len(named) == 1 and named[0] in his else None
