"""More time is asked for the problem and until the day that are meant, however many days its reason names [decision 276]."""

from functools import partial

from bot.affairs import problems
from bot.conversation import problem_named
from bot.conversation.for_others import shown_first
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.domain import permissions
from bot.domain.case import Case
from bot.language.context import how_it_went, new_term
from bot.language.context.new_term import TimeWanted
from bot.language.intents import Intent, PartSaid, Understanding
from bot.language.marking.said import reading
from bot.store.work import Work


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    by = message.sender
    if not new_term.MAY_WANT_TIME.search(typed) or not permissions.may_answer(by, by.branch, message.today):
        return None
    said = message.reader.marked(typed, by, message.at)
    ours = [] if said.event() else [one for one in work.cases.of_branch(by.branch) if one.being_worked_on]
    wanted = new_term.time_wanted(said, [one.item.number for one in ours]) if ours else None
    if wanted is None:
        return None
    by_its_number = [one for one in ours if one.item.number == wanted.number]
    meant = by_its_number or problem_named.by_words(said.words, ours)
    is_later = len(meant) == 1 and wanted.until > problems.due(message.house, meant[0])
    return partial(_instead, message, meant[0], wanted, work) if is_later else None


def _instead(message: Message, case: Case, wanted: TimeWanted, work: Work, usual: Tried) -> Instead | None:
    """Unless just that has been asked for or is on the card, or he has done more."""
    now, shown = work.cases.get(case.item.number), usual.reply.text
    if how_it_went.has_another_step(shown):
        return None
    is_asked = (
        usual.wrote and now is not None and now.request is not None and now.request.until == wanted.until
    )
    is_shown = how_it_went.is_a_card(shown) and case.item.problem in shown
    if is_asked or (is_shown and [one.slots.get("until") for one in usual.waits] == [str(wanted.until)]):
        return None
    meant = shown_first(
        reading(
            Intent.EXTEND_ITEM,
            item=int(case.item.number) if case.item.number.isdigit() else case.item.number,
            until=wanted.until,
            note=wanted.reason or None,
        )
    )
    return partial(together, message.about(PartSaid("申请延期", Understanding((meant,)))), [meant], work)
