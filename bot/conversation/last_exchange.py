"""What the bot did for this person last, which the next message may speak of without naming it [decision 43].

Nearly all of it is known from the answers and the records. His own words are kept only where the answer sent him to somebody, or asked back.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.affairs.own_reminders import HEAD
from bot.chat import Address, Reply
from bot.conversation import last_question, waiting
from bot.conversation.own_record import Revocable, last_own
from bot.conversation.router import Message
from bot.domain.activity import Reason
from bot.language.context import replies
from bot.language.context.of_last_week import TENSES, its_stretch
from bot.language.intents import Intent
from bot.language.slots.nudging import owed_in
from bot.language.weighed.sequels import Before
from bot.store.entry import OwnRecord
from bot.store.pendings import Beside, Pending
from bot.store.work import Work

FRESH, AN_ALARM = timedelta(minutes=15), timedelta(hours=2)
LAST_FEW = 4
WHO_AND_WHEN = 12
"""So many characters tell that there was a talk, and no more."""
COMPLETED = frozenset(
    {Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.LOG_TALK, Intent.LEAVE, Intent.ADD_FINDING}
)
"""Matters whose first words are read once more with the answer to our question."""
AT_ONCE = timedelta(seconds=30)
"""The platform's clock and ours may differ by so much about one message."""


@dataclass(frozen=True, slots=True)
class Exchange:
    """`shown` is the answer, `words` what he had said, where they were kept; `own` and `entry` what was written with it."""

    before: Before
    shown: str
    words: str = ""
    own: Revocable | None = None
    entry: OwnRecord | None = None


def remember(message: Message, reply: Reply, work: Work) -> None:
    """Not what is secret, and not a sequel: that leaves the matter what it was."""
    if message.intent is Intent.REFUSE_SECRET or replies.is_about_the_last(reply.text):
        return
    asked_back = _has_asked_back(message, work) or replies.needs_no_leave(reply.text)
    if asked_back and _is_private(message):
        said = message.reader.marked(message.text, message.sender, message.at)
        if message.intent is Intent.LOG_TALK and (stretch := its_stretch(said)):
            keep(message.address, stretch, message.at, work)  # no more of it than 上周
        return
    if asked_back or replies.refers_to_somebody(reply.text):
        keep(message.address, message.text, message.at, work)


def _has_asked_back(message: Message, work: Work) -> bool:
    """About a matter that has just been begun."""
    may_be = message.intent in (*COMPLETED, *TENSES)
    asked = waiting.current(message, work) if may_be else None
    return asked is not None and not asked.shown and asked.asked_at == message.at


def _is_private(message: Message) -> bool:
    """What ails somebody, and what a talk was about."""
    tells_of_a_talk = message.intent is Intent.LOG_TALK and len(message.text) > WHO_AND_WHEN
    return tells_of_a_talk or message.slots.get("reason") in (Reason.ILLNESS, Reason.FAMILY)


def words_before(message: Message, work: Work) -> str:
    """What he said to get the last answer, where it has been kept."""
    last = work.inbox.last_answer(str(message.address), message.at - FRESH)
    return _words(message, last[1], work) if last is not None else ""


def very_last_words(message: Message, work: Work) -> str:
    """The same, where it is certain that he has said nothing since, however quickly."""
    kept = work.pending.get(_place(message.address))
    if kept is None or kept.expires_at <= message.at:
        return ""
    return kept.question * (len(work.inbox.answers(str(message.address), kept.asked_at, LAST_FEW)) == 1)


def words_at(message: Message, at: datetime, work: Work) -> str:
    """What he said at that moment, where it has been kept."""
    kept = work.pending.get(_place(message.address))
    return kept.question if kept is not None and kept.asked_at == at and kept.expires_at > message.at else ""


def keep(address: Address, words: str, at: datetime, work: Work) -> None:
    """For a quarter of an hour, so that they can be passed on."""
    if not address.chat and len(words) <= last_question.LONGEST:
        work.pending.put(Pending(_place(address), "", words, [], "", at, at + FRESH))


def forget(message: Message, work: Work) -> None:
    work.pending.drop(_place(message.address))


def last_exchange(message: Message, work: Work) -> Exchange | None:
    """None where there was none lately, or something else has been pushed to him since."""
    card = waiting.current(message, work)
    if (
        card is not None
        and card.shown
        and card.expires_at > message.at
        and message.at - card.asked_at <= FRESH
    ):
        return Exchange(Before.CARD, card.shown)
    answers = work.inbox.answers(str(message.address), message.at - FRESH, LAST_FEW)
    last = next((one for one in answers if one[0].text and not replies.is_about_the_last(one[0].text)), None)
    pushed = work.promises.last_to(message.address.private, last[1] if last else message.at - AN_ALARM)
    if pushed is not None and pushed[0].text.startswith(HEAD):
        return Exchange(Before.ALARM, pushed[0].text, pushed[0].text.removeprefix(HEAD).rstrip("。"))
    if last is None or (pushed is not None and replies.is_a_notice(pushed[0].text)):
        return None
    return _answered(message, *last, work)


def _answered(message: Message, answer: Reply, at: datetime, work: Work) -> Exchange:
    own, words = last_own(message, work, FRESH), _words(message, at, work)
    if own is not None and own.at >= at:
        entry = work.own.last(message.sender.account, at)
        return Exchange(_written(entry), answer.text, words, own, entry)
    if replies.has_sent(answer.text):
        return Exchange(Before.SENT, answer.text)
    if replies.refers_to_somebody(answer.text):
        return Exchange(Before.REFERS, answer.text, words)
    lists = bool(message.sender.offices or message.sender.roles) and owed_in(answer.text) is not None
    lists = lists and replies.counts_some(answer.text)
    return Exchange(Before.LIST if lists else Before.ANSWER, answer.text)


def _written(entry: OwnRecord | None) -> Before:
    if entry is None or entry.talk is not None or entry.books:
        return Before.ENTRY
    return (
        Before.LEAVE
        if entry.leave is not None
        else Before.MEETING
        if entry.kind == "activity"
        else Before.STUDY
    )


def _words(message: Message, answered: datetime, work: Work) -> str:
    """Of a question they are kept anyhow."""
    kept = (work.pending.get(_place(message.address)), last_question.kept(message, work))
    of_it = (one for one in kept if one is not None and abs(one.asked_at - answered) <= AT_ONCE)
    return next((one.question for one in of_it if one.question != message.text), "")


def _place(address: Address) -> str:
    return Beside.LAST_EXCHANGE.of(address)
