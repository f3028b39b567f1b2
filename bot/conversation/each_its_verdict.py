"""Several verdicts in one message, where they are not read so otherwise: all on one card [decision 105]."""

from collections.abc import Iterator, Sequence

from bot.affairs import decisions, leave_requests, problems
from bot.affairs.decisions import Matter
from bot.conversation.card_of_a_step import number_on
from bot.conversation.for_others import shown_first
from bot.conversation.read_anew import AsUsual, is_his_own, plainly_read
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain.case import Stage
from bot.language.context.each_its_verdict import (
    EXTENSION,
    LEAVE,
    VERIFICATION,
    Awaiting,
    Ruled,
    begins_with_one,
    each_its_verdict,
    has_yes_and_no,
    is_spoken_of,
    may_rule,
)
from bot.language.context.verdicts import Verdict
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.said import reading
from bot.language.text.normalise import clean
from bot.store.work import Work

_YES, _NO = {Intent.APPROVE, Intent.VERIFY_ITEM}, {Intent.REFUSE, Intent.RETURN_ITEM}
_EASILY_TAKEN_FOR = {Intent.OTHER, Intent.QUERY_MISSING, Intent.QUERY_ITEMS, Intent.EXTEND_ITEM}


def of_each_request(message: Message, as_usual: AsUsual, work: Work) -> tuple[PartSaid, ...]:
    """Nothing where `as_usual` has the same verdicts, or another matter."""
    words = clean(message.text)
    may_be = (message.sender.offices or message.sender.roles) and is_his_own(message) and may_rule(words)
    waiting = list(_waiting(message, work)) if may_be else []
    waiting += _others_that_he_names(message, waiting, work) if may_be and message.sender.roles else []
    if len(waiting) < 2 or len({one.number or one.text for one in waiting}) < len(waiting):
        return ()
    shown = shown_last(message, work)
    places = {one: shown.find(one.text) for one in waiting}
    in_view = min(places.values()) >= 0
    ruled = each_its_verdict(
        words,
        sorted(waiting, key=places.__getitem__) if in_view else waiting,
        lambda text: message.reader.marked(text, message.sender, message.at),
        in_view=in_view,
    )
    steps = [_as_a_reading(one) for one in ruled if one.verdict is not Verdict.LATER]
    is_clear = bool(steps) and len(ruled) > 1
    plain = plainly_read(as_usual) if is_clear or has_yes_and_no(words) else []
    sent_back = {one.of.branch for one in ruled if one.verdict is Verdict.NO}
    plain = [
        one
        for one in plain
        if one.intent is not Intent.ADD_FINDING or one.slots.get("branch") not in sent_back
    ]
    if any(one.intent not in _YES | _NO | _EASILY_TAKEN_FOR for one in plain):
        return ()
    taken = {_what(one) for one in plain if one.intent in _YES | _NO}
    if not is_clear:  # a yes and a no that are read as one of them are shown at least
        is_in_doubt = (
            len({is_granted for _, is_granted in taken}) == 1
            and not ruled
            and all(one.intent in _YES | _NO for one in plain)
        )
        return tuple(
            PartSaid(message.text, Understanding((shown_first(one),))) for one in plain if is_in_doubt
        )
    put_off = {one.of.number or one.of.text for one in ruled if one.verdict is Verdict.LATER}
    is_of_all = len({_what(one)[1] for one in steps}) == 1 and not put_off
    if is_of_all and any(
        one.intent is steps[0].intent and {"name", "item"}.isdisjoint(one.slots) for one in plain
    ):
        return ()  # 都批了 is of those that he has been told of
    are_some_listed = not in_view and max(places.values()) >= 0 and all(one.of.kind == LEAVE for one in ruled)
    if (
        is_of_all
        and are_some_listed
        and len(ruled) == len(waiting)
        and [one.slots.get("name") for one in plain] == ["all"]
    ):
        return ()  # and so is 他俩的假都批了
    is_astray = any(begins_with_one(str(one.slots.get("note", ""))) for one in plain)
    if taken >= set(map(_what, steps)) and put_off.isdisjoint(which for which, _ in taken) and not is_astray:
        return ()
    return tuple(PartSaid(_what(one)[0], Understanding((shown_first(one),))) for one in steps)


def _waiting(message: Message, work: Work) -> Iterator[Awaiting]:
    for one in leave_requests.waiting(work, message.sender, message.today):
        yield Awaiting(LEAVE, "", one.person.name, one.person.branch, one.leave.start, one.leave.reason)
    for each in decisions.of(work, message.sender, message.today):
        item, asked = each.case.item, each.case.request
        if each.matter is Matter.VERIFICATION:
            yield Awaiting(VERIFICATION, item.number, item.problem, item.branch)
        elif each.matter is Matter.EXTENSION and asked is not None:
            yield Awaiting(EXTENSION, item.number, item.problem, item.branch, asked.until)


def _others_that_he_names(message: Message, his: Sequence[Awaiting], work: Work) -> list[Awaiting]:
    """They wait for somebody else: the handler tells whether he may, and the rest of his words is not lost."""
    said = message.reader.marked(message.text, message.sender, message.at)
    others = (
        Awaiting(
            VERIFICATION if one.request is None else EXTENSION,
            one.item.number,
            one.item.problem,
            one.item.branch,
            one.request.until if one.request else None,
        )
        for one in problems.visible(work, message.sender)
        if one.open and (one.stage is Stage.SUBMITTED or one.request is not None)
    )
    kinds = {one.kind for one in his}
    return [one for one in others if one.kind not in kinds and is_spoken_of(one, said)]


def _as_a_reading(ruled: Ruled) -> Reading:
    of, is_granted = ruled.of, ruled.verdict is Verdict.YES
    note, item = None if is_granted else ruled.why or None, {"number": of.number, "guessed": True}
    if of.kind == VERIFICATION:
        return reading(Intent.VERIFY_ITEM if is_granted else Intent.RETURN_ITEM, item=item, note=note)
    which = {"name": of.text} if of.kind == LEAVE else {"item": item, "note": note}
    return reading(Intent.APPROVE if is_granted else Intent.REFUSE, what=of.kind, **which)


def _what(one: Reading) -> tuple[str, bool]:
    return str(one.slots.get("name") or number_on(one)), one.intent in _YES
