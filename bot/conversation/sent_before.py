"""What he has had sent goes out once more or to others in the very words, or is read back to him [decision 264]."""

from functools import partial

from bot import wording
from bot.affairs import notices_in_words
from bot.affairs.notices_in_words import Promised
from bot.chat import Reply
from bot.conversation.handling import together
from bot.conversation.own_words import FIRST_SENT
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.conversation.who_owes import BY_THEIR_OFFICE
from bot.language.context import how_it_went
from bot.language.context.sent_before import MAY_POINT, Sent, WordsMeant, asks_whether_it_arrived, pointed_at
from bot.language.exactly.addressees import THE_SAME, to_these
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.slots.nudging import WORDS
from bot.store.work import Work

MOST_READ_BACK = 3


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    by = message.sender
    his = notices_in_words.gone_out(work, by) if MAY_POINT.search(typed) else []
    if not his:
        return None
    sent = [
        Sent(
            one.words,
            one.goes.date(),
            tuple(each.name for each in notices_in_words.those_of(work, one)),
            one.is_a_notice,
        )
        for one in his
    ]
    pointed = pointed_at(message.reader.marked(typed, by, message.at), sent, _circles(message))
    if pointed and pointed.only_asks and asks_whether_it_arrived(typed):
        return partial(_how_it_fared, his[pointed.places[-1]])
    return pointed and partial(_instead, message, pointed, sent, work)


def _how_it_fared(meant: Promised, usual: Tried) -> Instead | None:
    if not meant.is_a_notice or usual.wrote or meant.words in usual.reply.text:
        return None
    return partial(Reply, notices_in_words.how_it_fared(meant.words, meant.promised))


def _circles(message: Message) -> dict[str, frozenset[str]]:
    by = message.sender
    others = [one for one in message.roster.members(by.branch, message.today) if one != by]
    return {
        "all": frozenset(one.name for one in others),
        **{
            to: frozenset(one.name for one in others if one.offices & those)
            for to, those in BY_THEIR_OFFICE.items()
        },
    }


def _instead(
    message: Message, pointed: WordsMeant, sent: list[Sent], work: Work, usual: Tried
) -> Instead | None:
    """Unless the usual answer has done something, or has those words already."""
    meant = sent[pointed.places[-1]]
    has_them = meant.words in usual.reply.text and pointed.only_asks != how_it_went.is_a_card(
        usual.reply.text
    )
    if usual.wrote or (has_them and not pointed.circles and len(pointed.places) == 1):
        return None
    if pointed.only_asks:
        return partial(Reply, "\n".join(_read_back(sent[one]) for one in pointed.places[-MOST_READ_BACK:]))
    same = {TO: THE_SAME} if meant.is_a_notice else {TO: PASSED_ON, "names": list(meant.names)}
    again = Reading(
        Intent.NOTIFY,
        to_these({WORDS: meant.words, FIRST_SENT: str(meant.on)}, pointed.circles or [same], ()),
    )
    return partial(together, message.about(PartSaid("再发一遍", Understanding((again,)))), [again], work)


def _read_back(one: Sent) -> str:
    return f"您{wording.day(one.on)}{'通知' if one.is_a_notice else '转告'}{wording.people(one.names)}：{one.words}"
