"""A story or a slip in any words: the message is read once more without some clauses, and the weights choose [decision 127]."""

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from bot.language.choice.offering import CARDS, shall_i
from bot.language.intents import WRITES, Asked, Intent, Reading, Understanding
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.pruning.slips import has_a_pair
from bot.language.pruning.standing import Read
from bot.language.slots.lengths import in_all
from bot.language.weighed import cutting
from bot.language.weighed.cuts import Cut, Wordy
from bot.language.weighed.weighing import shipped, speaks_for

MAY_GAIN = -0.85
"""So much must speak for any cut at all."""
WORTH_READING, MOST_READ = -0.7, 3
"""So much must speak for a cut at first sight, and so many are tried."""
BETTER, PERHAPS = -0.05, -0.2
"""So much must speak for what remains: to be taken, and to keep the whole from being written at once."""
SURELY = 0.2
"""So much, to be taken where that risks much."""
DOUBTFUL = 0.1
"""Nor is it written at once where so much speaks for its being misread, though no cut is better."""
_WANTS_A_REMINDER = phrase("到时候?提醒我")


class Abridged(NamedTuple):
    weight: float
    cut: Cut
    read: Understanding


def abridged(said: Said, as_said: Understanding, read: Read) -> Understanding:
    """A deed that is found so is shown before it is written."""
    message = Wordy(said, as_said)
    if not message.may_be_cut or speaks_for(cutting.WORDY, cutting.of_the_whole(message)) < MAY_GAIN:
        return as_said
    if _deeds(as_said) == [Intent.LOG_STUDY] and in_all(said) is not None:
        return as_said  # its lengths add up, so none of them is a slip
    if said.has_a_framed_day() or has_a_pair(said):
        return as_said
    table = shipped(cutting.CLAUSES)
    parts = [table.weighed(*cutting.of_a_clause(message, at)) for at in range(len(message.clauses))]
    best = max(_tried(message, parts, read), key=lambda one: one.weight, default=None)
    if best is not None and best.weight > (SURELY if _risks_much(message, best) else BETTER):
        return _taken(message, best)
    at_once = [one for one in as_said.readings if one.intent in WRITES - CARDS]
    if as_said.asked is not None or not at_once or _is_a_plain_list(message):
        return as_said
    is_close = best is not None and best.weight > PERHAPS and not _only_drops_today(message, best.read)
    if is_close or speaks_for(cutting.MISREAD, cutting.of_its_reading(message, parts)) > DOUBTFUL:
        return replace(as_said, asked=Asked(shall_i(at_once[0])), doubtful=True)
    return as_said


def _only_drops_today(message: Wordy, anew: Understanding) -> bool:
    """A check-in is of today whether that is said or not."""
    (whole, *others), today = message.read.readings, {"date": str(message.said.today)}
    rest = [Reading(one.intent, {**today, **one.slots}) for one in anew.readings]
    return whole.intent is Intent.CHECK_IN and not others and rest == [whole]


def for_a_card(read: Understanding) -> Understanding:
    """In a conversation a doubt is no question: the last look has it shown, and a card tells more."""
    return replace(read, asked=None) if read.doubtful else read


def _tried(message: Wordy, parts: cutting.Parts, read: Read) -> Iterator[Abridged]:
    promise = {
        cut: weight
        for cut in cutting.thinkable(message, parts)
        if (weight := speaks_for(cutting.CUTS, cutting.of_a_cut(message, cut, parts))) > WORTH_READING
    }
    for cut in sorted(promise, key=promise.__getitem__, reverse=True)[:MOST_READ]:
        anew = read(message.words(cut))
        if _may_replace(message, cut, anew) and cutting.makes_a_difference(message.read, anew):
            noticed = cutting.of_what_remains(message, cut, parts, anew)
            yield Abridged(speaks_for(cutting.ABRIDGED, noticed), cut, anew)


def _may_replace(message: Wordy, cut: Cut, anew: Understanding) -> bool:
    """No guess does. A question has no card to show a mistake, so it must be one that the whole plainly asked."""
    as_said = message.read
    if _WANTS_A_REMINDER.search(message.left_out(cut)) and not cut.moves:
        return False  # no intent stands for that, so it would not be missed
    if not any(message.turns) and _is_leave_afterwards(anew, message) > _is_leave_afterwards(
        as_said, message
    ):
        return False  # 号是上个月28号挂的 puts no day right
    if cut.moves and _exchanges_two(as_said) and not any(message.turns[1:]):
        return False  # 记错了，王芳到了，没来的是李强: the slip is in the record, and not in the message
    if cut.moves and not any(message.turns) and _deeds(as_said) == [Intent.MAKE_UP]:
        return False  # 昨天学的 tells when, and not of which day
    if _deeds(anew):
        is_told_apart = as_said.turned and len(as_said.readings) > len(anew.readings)
        return not is_told_apart and (anew.asked is None or not anew.asked.choices)
    loses_its_end = cut.clauses.stop == len(message.clauses) and not cut.moves
    if loses_its_end and not message.held_by(anew.readings) <= message.held:
        return False  # what is wanted comes last
    then, now = ({one.intent for one in each.readings} for each in (as_said, anew))
    was_a_guess = as_said.asked is not None and bool(as_said.asked.choices)
    is_no_deed_after_all = now == {Intent.OTHER} and bool(_deeds(as_said))
    return anew.asked is None and not was_a_guess and (now <= then or is_no_deed_after_all)


def _is_leave_afterwards(read: Understanding, message: Wordy) -> bool:
    today = str(message.said.today)
    return any(one.intent is Intent.LEAVE and one.slots.get("date", today) < today for one in read.readings)


def _exchanges_two(read: Understanding) -> bool:
    """One came after all, and another did not."""
    amends = (one.slots for one in read.readings if one.intent is Intent.AMEND)
    return any("names" in one and ("leave" in one or "absent" in one) for one in amends)


def _risks_much(message: Wordy, best: Abridged) -> bool:
    """A whole matter would go from a card that shows it anyway; or a deed lose the last words, which may put it off."""
    then, now = _deeds(message.read), _deeds(best.read)
    if best.cut.moves:
        return False
    if message.read.asked is None and then:
        return len(now) < len(then) and CARDS.issuperset(then)
    return bool(now) and best.cut.clauses.stop == len(message.clauses)


def _is_a_plain_list(message: Wordy) -> bool:
    """这周五请假，下周五也请假: each clause is a matter, and all that it names is held."""
    each_its_own = len(message.read.readings) >= len(message.clauses)
    return each_its_own and len(message.held) == len(message.values) and not any(message.turns)


def _taken(message: Wordy, best: Abridged) -> Understanding:
    """No cut lets anything be written unasked that would not have been; where a deed goes, that is told."""
    as_said, anew = message.read, best.read
    if anew.readings[0].intent is Intent.OTHER:  # the scene may still make something of all the words
        return anew
    unasked = _deeds(as_said) if as_said.asked is None else []
    in_doubt = set(_deeds(anew)).difference(
        unasked, () if message.said.in_its_mood().puts_a_question else CARDS
    )
    whether = Asked(shall_i(anew.readings[0])) if in_doubt else None
    if not cutting.differ(as_said, anew):
        return (
            as_said
            if whether
            else replace(as_said, asked=None, stands=as_said.stands or message.said.words, turned=True)
        )
    loses_one = len(_deeds(anew)) < len(_deeds(as_said)) and not best.cut.moves
    return replace(
        anew,
        asked=anew.asked or whether,
        stands=anew.stands or message.words(best.cut),
        turned=True,
        left_out=message.left_out(best.cut) if loses_one else "",
    )


def _deeds(read: Understanding) -> list[Intent]:
    return [one.intent for one in read.readings if one.intent in WRITES]
