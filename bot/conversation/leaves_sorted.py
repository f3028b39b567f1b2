"""公务的批，家事的不批; 前两个同意: the requests that are so described, all on one card [decision 170]."""

from collections.abc import Mapping, Sequence
from itertools import dropwhile

from bot import wording
from bot.affairs import decisions, leave_requests
from bot.affairs.decisions import Matter
from bot.conversation.by_themselves import noted
from bot.conversation.for_others import shown_first
from bot.conversation.last_exchange import FRESH
from bot.conversation.read_anew import AsUsual, is_his_own, plainly_read
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.conversation.waiting import waits
from bot.conversation.which_request import CHOSEN
from bot.language.context import rulings
from bot.language.context.verdicts import Verdict
from bot.language.context.which_leaves import (
    AskedFor,
    may_sort_them,
    refuses_by_a_particular,
    sorted_out,
    tells_which,
)
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import reading
from bot.store.pendings import Pending
from bot.store.work import Work

OF_ONE_LIST = 8
"""So many answers are looked back on."""
_DEEDS = {Verdict.YES: Intent.APPROVE, Verdict.NO: Intent.REFUSE}


def of_those_described(message: Message, as_usual: AsUsual, work: Work) -> tuple[PartSaid, ...]:
    """Nothing where `as_usual` decides on just these, or asks for a leave."""
    waiting, verdicts = _sorted(message, work)
    usual = plainly_read(as_usual) if verdicts is not None else []
    if verdicts is None or any(one.intent is Intent.LEAVE for one in usual):
        return ()
    meant = {one: _DEEDS[verdicts[one]] for one in waiting if verdicts.get(one) in _DEEDS}
    if unclear := _not_told_apart(message, meant):
        return (PartSaid(message.text, noted(unclear)),)
    is_exact = len(usual) == 1 and {"name", "date"} <= set(usual[0].slots) and len(meant) == 1
    if is_exact or meant == _decided_by(usual, waiting):
        return ()
    if not meant:
        return () if verdicts else (PartSaid(message.text, noted(_none_is_so(waiting))),)
    return tuple(
        PartSaid(one.person.name, Understanding((_as_a_reading(one, deed),))) for one, deed in meant.items()
    )


def _not_told_apart(message: Message, meant: Mapping[AskedFor, Intent]) -> str:
    said = message.reader.marked(message.text, message.sender, message.at)
    word, kind = refuses_by_a_particular(said) or ("", None)
    refused = [
        one.person.name for one, deed in meant.items() if deed is Intent.REFUSE and one.leave.reason is kind
    ]
    if kind is None or len(set(refused)) < 2:
        return ""
    return (
        f"还没有办：请假只记事由的类别，我分不出“{word}”的是哪位。因{wording.REASON_NAMES[kind]}请假的有{wording.listed(refused)}，"
        f"请说名字，如“不同意{refused[0]}请假”。"
    )


def with_those_on_the_card(message: Message, card: Pending, work: Work) -> list[Reading]:
    """第一个批 ‖ 第二个不批: he goes on down the list, and one yes is for all."""
    shown = waits(card).readings if card.shown else ()
    if not shown or any(one.intent not in _DEEDS.values() or CHOSEN not in one.slots for one in shown):
        return []
    waiting, verdicts = _sorted(message, work)
    if not verdicts:
        return []
    deeds = {} if rulings.is_of_these_alone(message.text) else _decided_by(shown, waiting)
    each = ((one, _DEEDS.get(verdicts[one]) if one in verdicts else deeds.get(one)) for one in waiting)
    return [_as_a_reading(one, deed) for one, deed in each if deed is not None]


def _sorted(message: Message, work: Work) -> tuple[list[AskedFor], dict[AskedFor, Verdict] | None]:
    """All that wait for him, and what he says of them."""
    by = message.sender
    if not (by.offices or by.roles) or not is_his_own(message) or not may_sort_them(message.text):
        return [], None
    said = message.reader.marked(message.text, by, message.at)
    requests = leave_requests.waiting(work, by, message.today) if tells_which(said) else []
    waiting = [AskedFor(one.person, one.leave) for one in requests]
    if not waiting or _may_be_of_a_problem(message, work):
        return [], None
    return waiting, sorted_out(said, waiting, _listed(message, waiting, work))


def _may_be_of_a_problem(message: Message, work: Work) -> bool:
    others = [] if message.says(Cue.LEAVE) else decisions.of(work, message.sender, message.today)
    return any(one.matter is not Matter.SIGNATURE for one in others)


def _listed(message: Message, waiting: Sequence[AskedFor], work: Work) -> list[AskedFor | None]:
    """Line by line, of the list that he is going through: its cards and receipts do not take it out of sight."""
    answers = work.inbox.answers(str(message.address), message.at - FRESH, OF_ONE_LIST)
    shown = [shown_before_the_notice(message, work), *(one.text for one, _ in answers)]
    lines = rulings.requests_in(next(dropwhile(rulings.tells_of_a_verdict, shown), ""))
    each = [
        [one for one in waiting if one.person.name in line and wording.leave(one.leave) in line]
        for line in lines
    ]
    return [next(iter(one), None) for one in each] if all(len(one) < 2 for one in each) else []


def _decided_by(readings: Sequence[Reading], waiting: Sequence[AskedFor]) -> dict[AskedFor, Intent]:
    """Without those of which he would be asked which."""
    found: dict[AskedFor, Intent] = {}
    for read in readings:
        name, day = read.slots.get("name"), read.slots.get("date")
        fits = [
            one
            for one in waiting
            if read.intent in _DEEDS.values() and read.slots.get("what", "leave") == "leave"
            if name in (None, "all", one.person.name)
            if day is None or str(one.leave.start) <= day <= str(one.leave.end)
        ]
        if any(found.get(one, read.intent) is not read.intent for one in fits):
            return {}  # granted with all, and refused by name
        found |= dict.fromkeys(fits if name == "all" or len(fits) == 1 else (), read.intent)
    return found


def _as_a_reading(one: AskedFor, deed: Intent) -> Reading:
    whose = {"name": one.person.name, CHOSEN: one.person.account}
    return shown_first(reading(deed, what="leave", date=one.leave.start, event=one.leave.event, **whose))


def _none_is_so(waiting: Sequence[AskedFor]) -> str:
    return f"没有办：等您批的{len(waiting)}条请假里没有这样的。可以问“我的待办”。"
