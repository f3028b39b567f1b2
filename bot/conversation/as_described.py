"""Words go to those who are described: by office, standing or leave, less those who are spared [decision 267]."""

from collections.abc import Sequence
from datetime import timedelta
from functools import partial

from bot.affairs import notices_in_words
from bot.chat import Reply
from bot.conversation import own_words
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.domain.people import COMMITTEE_OFFICES, Office, Person, Status
from bot.domain.permissions import RECORDING
from bot.language.context.described import order
from bot.language.context.described.order import WordsForThose
from bot.language.context.described.pieces import OrderPiece, PieceFound, days_in
from bot.language.context.described.whom import Sort
from bot.language.exactly.addressees import BUT
from bot.language.exactly.addressing import ALL, PASSED_ON, TO
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Slots, Understanding
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

COMING_DAYS, MOST_DAYS = timedelta(days=6), 31
"""请假的, where no day is named, are those of the next week."""
NOBODY = "按名册和登记，没有这样的同志，没有发。也可以直接说名字，如“通知某某、某某：……”。"
_TAKEN_FOR_IT = frozenset({Intent.NOTIFY, Intent.LEAVE, Intent.APPROVE, Intent.AMEND})


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    if not message.sender.offices or not order.MAY_DESCRIBE_THEM.search(typed):
        return None
    told = order.words_for_those(message.reader.marked(typed, message.sender, message.at))
    return partial(_instead, message, told, work) if told and _are_known(message, told) else None


def _are_known(message: Message, told: WordsForThose) -> bool:
    """Everybody who is named is one person of his branch."""
    people = (
        told.said.marks.value(one.text).person for one in told.whom.pieces if one.kind is OrderPiece.PERSON
    )
    return all(one is not None and one.branch == message.sender.branch for one in people)


def _instead(message: Message, told: WordsForThose, work: Work, usual: Tried) -> Instead | None:
    """Unless it is a deed as well, or the usual card is for the same people."""
    deeds = {one.intent for one in usual.waits if one.intent in WRITES and not usual.is_poor}
    if usual.wrote or deeds - _TAKEN_FOR_IT or any(_is_ours_to_say(one, told) for one in usual.waits):
        return None
    whom, everybody = told.whom, _within_reach(message)
    called, among, spared = (
        _all_of(one, message, told.said, work) for one in (whom.called, whom.among, whom.spared)
    )
    called = called if whom.called else among if whom.among else set(everybody)
    meant_by_it = (called & among if whom.among else called) - spared - {message.sender}
    those = [one for one in _members(message) if one in meant_by_it]
    if not those:
        return partial(Reply, NOBODY)
    if any(_is_the_same(message, one, those, told, work) for one in usual.waits):
        return None
    meant = Reading(Intent.NOTIFY, {**_to(message, those, everybody), WORDS: told.words})
    return partial(together, message.about(PartSaid(message.text, Understanding((meant,)))), [meant], work)


def _is_ours_to_say(shown: Reading, told: WordsForThose) -> bool:
    """An invitation or a reminder that spares somebody; 提醒请假的补学, which is of leave that has been."""
    if shown.intent is not Intent.NOTIFY or WORDS in shown.slots:
        return False
    leave = [one for one in told.whom.pieces if one.kind is OrderPiece.ON_LEAVE]
    days = [days_in(told.said.part(one.text)) for one in leave]
    is_past = any(one is None or one[1] < told.said.today for one in days)
    return (
        BUT in shown.slots
        or shown.slots.get("what") == "remind_me"
        or (is_past and shown.slots.get("what") == "make_up")
    )


def _is_the_same(
    message: Message, shown: Reading, those: Sequence[Person], told: WordsForThose, work: Work
) -> bool:
    """And has no more words."""
    if shown.intent is not Intent.NOTIFY or len(shown.slots.get(WORDS, told.words * 2)) > len(told.words) + 1:
        return False
    return set(own_words.who_gets(message, shown.slots, work)) == set(those)


def _to(message: Message, those: Sequence[Person], everybody: Sequence[Person]) -> Slots:
    """The card names the fewer: who gets it, or who does not."""
    names = [one.name for one in those]
    if len(those) == 1 or not set(those) <= set(everybody):
        return {TO: PASSED_ON, "names": names}
    left_out = [one.name for one in everybody if one not in (*those, message.sender)]
    if len(those) <= own_words.MOST_NAMES:
        return {TO: ALL, "names": names}
    return {TO: ALL, BUT: left_out} if left_out else {TO: ALL}


def _members(message: Message) -> list[Person]:
    return message.roster.members(message.sender.branch, message.today)


def _within_reach(message: Message) -> list[Person]:
    """A group's leader speaks to his group."""
    by = message.sender
    return [one for one in _members(message) if by.offices & RECORDING or one.group == by.group]


def _all_of(sorts: Sequence[Sort], message: Message, said: Said, work: Work) -> set[Person]:
    each = ([_those(one, message, said, work) for one in sort] for sort in sorts)
    return {person for sort in each for person in set.intersection(*sort)}


def _those(piece: PieceFound, message: Message, said: Said, work: Work) -> set[Person]:
    words, reached = said.part(piece.text), set(_within_reach(message))
    offices = {one: one.offices_on(message.today) for one in _members(message)}
    match piece.kind:
        case OrderPiece.PERSON:
            return {one.person for one in words.values(NAME)}
        case OrderPiece.ON_LEAVE:
            return _on_leave(words, message, work)
        case OrderPiece.COMING:
            return reached - _on_leave(words, message, work)
        case OrderPiece.PROBATIONARY | OrderPiece.FULL:
            return {one for one in reached if one.status is Status(piece.kind)}
        case OrderPiece.COMMITTEE:
            return {one for one, his in offices.items() if his & COMMITTEE_OFFICES}
        case OrderPiece.LEADERS:
            return {one for one, his in offices.items() if Office.GROUP_LEADER in his}
        case OrderPiece.GROUP:
            number = message.reader.marked(piece.text, message.sender, message.at).group()
            return {one for one in reached if one.group == (number or message.sender.group)}
        case OrderPiece.ORDINARY:
            return {one for one in reached if not offices[one] & COMMITTEE_OFFICES}
        case OrderPiece.WITHOUT_OFFICE:
            return {one for one in reached if not offices[one]}
        case _:
            return reached


def _on_leave(piece: Said, message: Message, work: Work) -> set[Person]:
    today = message.today
    first, last = days_in(piece) or (today, today + COMING_DAYS)
    days = (first + timedelta(days=one) for one in range(min((last - first).days + 1, MOST_DAYS)))
    return {
        one
        for day in days
        for one in notices_in_words.those_who(work, message.house, message.sender, "on_leave", day)
    }
