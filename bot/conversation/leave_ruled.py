"""给他批了嘛; 李婧的也一起; 不对，是李婧的; 算了，让他去吧: yes and no to leave, told by what was just shown or decided [decision 48].

All of it is shown before it is written.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

from bot.affairs import leave_requests, leave_verdicts
from bot.affairs.leave_requests import Request
from bot.affairs.leave_verdicts import Ruling
from bot.affairs.records import REVOCABLE
from bot.conversation.own_record import last_own
from bot.conversation.router import Message
from bot.conversation.spoken_of import FRESH, shown_before_the_notice, shown_last
from bot.language.context import rulings
from bot.language.context.just_after import verdicts_by_place, what_slipped
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Sure, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import NAME
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

INSTEAD_OF_RULING = "instead_of_ruling"
"""The slot that names the leave whose verdict is taken back with it."""
JUST, LATELY = timedelta(minutes=15), timedelta(hours=3)
"""So long the last verdict is the one that a bare name goes on with; and so long it is the one of 他."""
_VERDICTS = {True: Intent.APPROVE, False: Intent.REFUSE}
_MAY_BE = frozenset(
    {Intent.OTHER, Intent.AMEND, Intent.QUERY_RULE, Intent.REVOKE, Intent.CANCEL, *_VERDICTS.values()}
)


def ruled(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where the words say all that is needed, or are of something else."""
    asks = said.asks and not said.says(Cue.TAKE_IT_BACK) and not said.says(Cue.THEN_GRANT_IT)
    asks = asks and not rulings.gives_in(said.words)
    if not alone.readings or asks or not (message.sender.offices or message.sender.roles):
        return None
    unclear = alone.asked is not None or alone.sure is not Sure.QUITE or said.says(Cue.THEN_GRANT_IT)
    unclear = unclear or rulings.gives_in(said.words)
    if not (unclear or _MAY_BE.issuperset(one.intent for one in alone.readings)):
        return None
    grants, takes_back = rulings.grants(said.words), message.intent is Intent.REVOKE
    if what_slipped(said) == "批":
        grants, takes_back = None, True
        message = replace(message, intent=Intent.REVOKE, slots={})
    goes_on = said.says(Cue.SLIPPED) or rulings.is_likewise(said.words)
    if (grants is None and not goes_on and not takes_back) or said.says(ProblemCue.OF_PROBLEMS):
        return None
    before = leave_verdicts.lately(work, message.sender, message.at)
    waiting = leave_requests.waiting(work, message.sender, message.today)
    found = _anew(message, said, before, waiting, work) or _of_those_shown(
        message, alone, said, waiting, work
    )
    return Understanding(tuple(found)) if found else None


def the_other_way(message: Message, said: Said, work: Work) -> Understanding | None:
    """说反了，张明批，刘洋不批: of several verdicts of his, those that are now said otherwise."""
    told, swaps = dict(rulings.by_name(said)), rulings.is_the_other_way(said.words)
    if not message.sender.offices or (len(told) < 2 and not swaps):
        return None
    before = leave_verdicts.lately(work, message.sender, message.at)
    waiting = {one.person for one in leave_requests.waiting(work, message.sender, message.today)}
    last = {one.person: one for one in reversed(before)}
    if swaps:
        shown = shown_before_the_notice(message, work)
        just = [
            one for one in before if message.at - one.at <= JUST and rulings.lists(shown, one.person.name)
        ]
        told = {one.person: one.leave.state != "approved" for one in just}
        told = told if len(just) == len(set(told.values())) == 2 else {}
    if not set(told) <= set(last) - waiting:
        return None
    each = tuple(
        _verdict(last[who], grants=grants, instead=last[who])
        for who, grants in told.items()
        if grants != (last[who].leave.state == "approved")
    )
    return Understanding(each) if each else None


def relents(message: Message, work: Work) -> bool:
    """算了，还是批了吧 is no no to a card, where he has just decided."""
    said = message.reader.marked(message.text, message.sender, message.at)
    alone = Understanding((message.reading,))
    return message.intent is Intent.CANCEL and ruled(message, alone, said, work) is not None


def by_their_places(message: Message, said: Said, work: Work) -> Understanding | None:
    """1同意2不同意, of the requests in the order in which he was last shown them."""
    told = verdicts_by_place(said) if message.sender.offices and not message.sender.roles else []
    shown = shown_before_the_notice(message, work) if told else ""
    waiting = leave_requests.waiting(work, message.sender, message.today) if told else []
    listed = sorted(
        (one for one in waiting if one.person.name in shown), key=lambda one: shown.index(one.person.name)
    )
    is_plain = len({one.person for one in listed}) == len(listed) and len(dict(told)) == len(told)
    members = message.roster.members(message.sender.branch, message.today)
    one_has_gone = len(listed) != sum(one.name in shown and one != message.sender for one in members)
    if not told or not is_plain or one_has_gone or not all(0 < place <= len(listed) for place, _ in told):
        return None
    return Understanding(tuple(_verdict(listed[place - 1], grants=grants) for place, grants in told))


def why_away(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """他明天请假是什么原因, of somebody whose request waits for the speaker: that request, and not anybody's year."""
    first = alone.readings[0] if len(alone.readings) == 1 else Reading(Intent.OTHER)
    of_him = first.intent is Intent.WHOAMI or first.slots.get("what") == "colleague_year"
    to_see = first.intent is Intent.REVOKE and said.says(Cue.ONLY_TO_SEE) and not said.says(Cue.DROPS)
    of_a_day = first.intent is Intent.QUERY_MISSING and "duty" not in first.slots and said.says(Cue.WHY_AWAY)
    if said.says(Cue.WHY_HE_ASKS):
        told = shown_before_the_notice(message, work)
        asking = [one.person.name for one in leave_requests.waiting(work, message.sender, message.today)]
        if pushed := [name for name in dict.fromkeys(asking) if name in told or len(set(asking)) == 1]:
            return Understanding((reading(Intent.QUERY_MISSING, duty="leave", waiting=pushed),))
    may_be = first.intent is Intent.QUERY_OWN or of_him or to_see or of_a_day
    if not may_be or said.first(NAME) is None or said.says(Cue.OF_THE_YEAR):
        return None
    waiting, day = leave_requests.waiting(work, message.sender, message.today), said.glance(Tense.FUTURE)
    is_his = first.slots.keys() == {"name"}  # 张华什么公务
    if not said.says(Cue.LEAVE) or of_a_day:
        shown = shown_last(message, work) if said.says(Cue.WHY_AWAY) else None
        waiting = [
            one
            for one in waiting
            if shown is not None
            if (
                one.leave.start <= day <= one.leave.end
                if day
                else is_his or rulings.lists(shown, one.person.name)
            )
        ]
    called = {one.name for name in said.values(NAME) for one in name.people}
    named = [
        one.person.name
        for one in waiting
        if one.person.name in called or _is_named(message, said, one.person.name)
    ]
    return Understanding((reading(Intent.QUERY_MISSING, duty="leave", waiting=named),)) if named else None


def _anew(
    message: Message, said: Said, before: Sequence[Ruling], waiting: Sequence[Request], work: Work
) -> list[Reading]:
    """After a verdict: the same for others, for another instead, the other way, or none."""
    if not before:
        return []
    last, grants = before[0], None if what_slipped(said) else rulings.grants(said.words)
    named = [one for one in waiting if _is_named(message, said, one.person.name)]
    ruled_on = next((one for one in before if _is_named(message, said, one.person.name)), None)
    own = last_own(message, work)
    is_last = (own is None or own.at < last.at) and message.at - last.at <= REVOCABLE
    if message.intent is Intent.REVOKE and ruled_on is not None and not named:
        return [reading(Intent.REVOKE, what="ruling", leave=ruled_on.leave.id)]
    if named:
        is_just = is_last and message.at - last.at <= JUST and rulings.only_names(said)
        return _for_others(said, last, named) if is_just and grants is None else []
    if grants is None:
        takes_back = message.intent is Intent.REVOKE and is_last and not message.slots and not said.known()
        return [reading(Intent.REVOKE, what="ruling", leave=last.leave.id)] if takes_back else []
    of_him = is_last and message.at - last.at <= LATELY and not said.known() and rulings.relents(said.words)
    shown = shown_last(message, work) if not said.known() and not of_him else ""
    listed = [
        one for one in before if rulings.lists(shown, one.person.name) or f"{one.person.name}同志：" in shown
    ]
    is_alone = len(listed) == 1 and not any(is_last or one.person.name in shown for one in waiting)
    meant = ruled_on or (last if of_him else listed[0] if is_alone else None)
    if meant is None or grants == (meant.leave.state == "approved"):
        return []
    return [_verdict(meant, grants=grants, instead=meant)]


def _for_others(said: Said, last: Ruling, named: Sequence[Request]) -> list[Reading]:
    grants = last.leave.state == "approved"
    if rulings.is_likewise(said.words):
        return [_verdict(one, grants=grants) for one in named]
    return [_verdict(named[0], grants=grants, instead=last)] if len(named) == 1 else []


def _of_those_shown(
    message: Message, alone: Understanding, said: Said, waiting: Sequence[Request], work: Work
) -> list[Reading]:
    """Those that are named, else those that the last answer names; not who is put off, and not what was read well."""
    grants, first = rulings.grants(said.words), alone.readings[0]
    names = {one.person.name for one in waiting}
    put_off = {name for name in names if rulings.puts_off(said.words, name)}
    is_read = first.intent in _VERDICTS.values() and first.slots.get("name") in names - put_off | {"all"}
    named = [one for one in waiting if _is_named(message, said, one.person.name)]
    meant = [one for one in named if one.person.name not in put_off]
    as_read = {one.slots.get("name") for one in alone.readings} if alone.asked is None else set()
    if grants is not None and meant and put_off and "all" not in as_read:
        is_right = as_read == {one.person.name for one in meant}
        return [] if is_right else [_verdict(one, grants=grants) for one in meant]
    all_these = [one for one in meant if rulings.is_among_all(said.words, one.person.name)]
    some_unread = len({one.person.name for one in all_these}) > max(len(as_read), 1) and "all" not in as_read
    if grants is not None and some_unread:
        return [_verdict(one, grants=grants) for one in all_these]
    if grants is None or is_read or len(alone.readings) > 1:
        return []
    if meant:
        is_misread = (first.intent is Intent.REVOKE and not grants) or (
            first.intent in _VERDICTS.values() and "name" in first.slots
        )
        is_a_guess = first.intent is Intent.OTHER or (
            first.intent is Intent.LEAVE and alone.asked is not None
        )
        is_misread = is_misread or (is_a_guess and len(meant) == 1)
        return [_verdict(one, grants=grants) for one in meant] if is_misread else []
    answer = work.inbox.last_answer(str(message.address), message.at - FRESH)
    shown = [one for one in waiting if answer is not None and rulings.lists(answer[0].text, one.person.name)]
    day = said.glance(Tense.FUTURE)
    meant = [
        one
        for one in (shown if day is None else waiting)
        if one.person.name not in put_off and (day is None or one.leave.start <= day <= one.leave.end)
    ]
    is_of_all = said.says(Cue.ALL_OF_THEM) and rulings.counts(said.words) in (None, len(meant))
    is_one_of_several = day is None and len(waiting) > 1
    leans = first.intent not in _VERDICTS.values() or "name" in first.slots or is_of_all or is_one_of_several
    of_others = any(message.particulars.names(one.name) for one in said.known() if one.name not in put_off)
    is_plain = leans and not of_others and (len(meant) == 1 or is_of_all) and (shown or put_off)
    return [_verdict(one, grants=grants) for one in meant] if is_plain else []


def _is_named(message: Message, said: Said, name: str) -> bool:
    return message.particulars.names(name) or any(one.name == name for one in said.known())


def _verdict(of: Request | Ruling, *, grants: bool, instead: Ruling | None = None) -> Reading:
    slots = {SHOWN_FIRST: True, INSTEAD_OF_RULING: instead.leave.id if instead is not None else None}
    return reading(_VERDICTS[grants], what="leave", name=of.person.name, date=of.leave.start, **slots)


def is_of_somebody_else(message: Message, alone: Understanding, found: Understanding) -> bool:
    """同意小李请假, where there are three, decides on nobody who is not called so."""
    decided = [one.slots for one in found.readings if one.intent in (Intent.APPROVE, Intent.REFUSE)]
    if alone.asked is None or not decided or found.asked is not None:
        return False
    called = list(message.reader.marked(message.text, message.sender, message.at).values(NAME))
    whose = [
        f"{one.words}{leave}" for one in called if len(one.people) > 1 for leave in ("请", "的假", "的请假")
    ]
    names = {person.name for one in called for person in one.people}
    is_unclear = message.particulars.names(*whose)
    return is_unclear and any(one.get("name") not in names and "item" not in one for one in decided)
