"""A notice goes out when it is wanted; until then it can be moved or called off [decision 140]."""

from datetime import datetime

from bot import wording
from bot.affairs import notices_in_words
from bot.affairs.notices import opening
from bot.conversation import waiting
from bot.conversation.just_confirmed import IS_OUT
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.conversation.spoken_of import receipt_of_the_last_sent, shown_before_the_notice
from bot.language.cards.and_more import yes_first
from bot.language.context import replies
from bot.language.context.his_notice import names_a_notice
from bot.language.exactly import put_off
from bot.language.exactly.put_off import SEND_AT, another_moment, sent_at
from bot.language.intents import Intent, Reading, Settled, Settles
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work

NOT_OUT, MOVES = "not_out", "moves"
_OF_HIS_OWN_REMINDER = ("remind_me", "forget_reminder")


def wanted_at(message: Message) -> datetime:
    """Now, where he has named no moment, or it has passed while the card waited."""
    named = message.slots.get(SEND_AT)
    return (
        max(datetime.fromisoformat(named).replace(tzinfo=message.at.tzinfo), message.at)
        if named
        else message.at
    )


def goes_at(message: Message) -> datetime:
    return opening(message.house, wanted_at(message))


def remarks(message: Message, words: str) -> list[str]:
    """On its card: why not at the very moment, and what would be misread then."""
    wanted, goes = wanted_at(message), goes_at(message)
    if wanted == message.at:
        return []
    word = put_off.misread_then(words, message.today, goes.date())
    return [
        *(["上班时间以外不发消息，所以顺延了。"] if goes != wanted else []),
        *([f"内容原样发出，请留意“{word}”到{wording.day(goes.date())}还对不对。"] if word else []),
    ]


def at_another_moment(message: Message, card: Pending) -> Settled | None:
    """确认，明早八点发; 还是现在发吧: its card is shown anew."""
    shown = waiting.waits(card).readings if card.shown and message.tap is None else ()
    if not shown or any(
        one.intent is not Intent.NOTIFY or one.slots.get("what") in _OF_HIS_OWN_REMINDER for one in shown
    ):
        return None
    moment = another_moment(message.reader.marked(message.text, message.sender, message.at))
    is_as_shown = all(one.slots.get(SEND_AT, put_off.NOW) == moment for one in shown)
    can_wait = any(WORDS in one.slots or MOVES in one.slots for one in shown)
    if moment is None or not (can_wait or (moment and yes_first(message.text))):
        return None
    if is_as_shown:
        return Settled(Settles.CONFIRM, shown) if moment else None
    return Settled(Settles.AMEND, tuple(sent_at(one, moment) for one in shown))


def not_out_yet(message: Message, card: Pending | None, work: Work) -> Reading | None:
    """取消这条通知; 改成周二发: of one that still waits for its hour."""
    if (
        (card is not None and card.shown)
        or not put_off.may_be_of_one(message.text)
        or not is_his_own(message)
    ):
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    by_its_name, moment = put_off.calls_a_notice_off(said), another_moment(said)
    if not (by_its_name or moment is not None or put_off.calls_it_off(said)):
        return None
    his = notices_in_words.not_out_yet(work, message.sender)
    if not his:
        sent = notices_in_words.sent_last(work, message.sender, message.at - notices_in_words.LATELY)
        has_gone = (
            by_its_name and sent is not None and replies.has_put_off(receipt_of_the_last_sent(message, work))
        )
        return Reading(Intent.OTHER, {"kind": IS_OUT}) if has_gone else None
    shown = shown_before_the_notice(message, work)
    is_named = (by_its_name or names_a_notice(said)) and not replies.has_sent(shown)
    if not (is_named or replies.has_put_off(shown)):
        return None
    of_that_day = [one for one in his if moment is None and one.goes.date() == put_off.day_named(said)]
    slots = {"what": NOT_OUT, "matter": (of_that_day or his)[-1].matter}
    if moment is None:
        return Reading(Intent.NOTIFY, slots)
    return sent_at(Reading(Intent.NOTIFY, {**slots, MOVES: True}), moment)
