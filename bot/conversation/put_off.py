"""A notice goes out when it is wanted; until then it can be moved or called off [decision 140]."""

from datetime import datetime, time, timedelta

from bot import wording
from bot.affairs import notices_in_words
from bot.affairs.notices import opening
from bot.affairs.notices_in_words import Promised
from bot.conversation import waiting
from bot.conversation.by_themselves import noted
from bot.conversation.just_confirmed import IS_OUT
from bot.conversation.just_planned import last_plan
from bot.conversation.last_exchange import FRESH, LAST_FEW
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.conversation.spoken_of import receipt_of_the_last_sent
from bot.language.cards.and_more import yes_first
from bot.language.context import replies
from bot.language.exactly import put_off
from bot.language.exactly.put_off import NOT_OUT, NOW, another_moment, sent_at
from bot.language.intents import Intent, Reading, Settled, Settles, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said
from bot.language.slots.nudging import SEND_AT, WORDS
from bot.store.pendings import Pending
from bot.store.work import Work

MATTERS, MOVES, DROPS, ONCE_MORE = "matters", "moves", "drops", "once_more"
"""Its slots: which notices may be meant, what is to become of the one that is, and whether he is to repeat his words."""
TO_GET_OUT = timedelta(minutes=10)
"""What is not out when the hours end lapses, so nothing is put off until their very end."""
_OF_HIS_OWN_REMINDER = ("remind_me", "forget_reminder")


def wanted_at(message: Message) -> datetime:
    """Now, where he has named no moment, or it has passed while the card waited."""
    if SEND_AT not in message.slots:
        return message.at
    named = datetime.fromisoformat(message.slots[SEND_AT]).replace(tzinfo=message.at.tzinfo)
    closes = datetime.combine(named.date(), message.house.window.closes, named.tzinfo)
    return max(closes - TO_GET_OUT if closes - TO_GET_OUT < named <= closes else named, message.at)


def goes_at(message: Message) -> datetime:
    return opening(message.house, wanted_at(message))


def remarks(message: Message, words: str) -> list[str]:
    """On its card: why not at the very moment, and what would be misread then."""
    wanted, goes = wanted_at(message), goes_at(message)
    if goes == message.at:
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
    said = message.reader.marked(message.text, message.sender, message.at)
    was = shown[0].slots.get(SEND_AT, NOW)
    moment = another_moment(said, was, shown[0].slots.get(WORDS, ""))
    can_wait = any(WORDS in one.slots or MOVES in one.slots for one in shown)
    if moment is None or not (can_wait or (moment and moment != was and yes_first(message.text))):
        return None
    if moment == was:
        return Settled(Settles.CONFIRM, shown) if moment else None
    return Settled(Settles.AMEND, tuple(sent_at(one, moment) for one in shown))


def not_out_yet(message: Message, alone: Understanding, card: Pending | None, work: Work) -> Reading | None:
    """取消这条通知; 改成周二发; 不对，是交笔记: of one that still waits for its hour.

    Where it is not beyond doubt that one is meant, and which, he is only told that they wait.
    """
    is_its_card = card is not None and all(one["slots"].get("what") == NOT_OUT for one in card.readings)
    if (card is not None and card.shown and not is_its_card) or not put_off.may_be_of_one(message.text):
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    his = notices_in_words.not_out_yet(work, message.sender) if is_his_own(message) else []
    if not his:
        return _too_late(message, said, work)
    if card is not None and card.shown:
        if not put_off.calls_it_off(said) or not put_off.speaks_of_sending(said):
            return None
        work.pending.drop(card.address)
        return Reading(
            Intent.NOTIFY, {"what": NOT_OUT, MATTERS: card.readings[0]["slots"][MATTERS], DROPS: True}
        )
    meant = _those_meant(message, said, his, work)
    slots = {"what": NOT_OUT, MATTERS: [one.matter for one in meant]}
    shown, speaks_of_it = _shown(message, work), put_off.speaks_of_sending(said)
    if meant and put_off.calls_it_off(said) and (speaks_of_it or replies.has_sent(shown)):
        return Reading(Intent.NOTIFY, {**slots, DROPS: True})
    moment = another_moment(said, f"{meant[-1].goes:%Y-%m-%d %H:%M}", meant[-1].words) if meant else None
    if moment is not None:
        return sent_at(Reading(Intent.NOTIFY, {**slots, MOVES: True}), moment)
    is_of_another = replies.has_sent(shown) and not replies.has_put_off(shown) and put_off.calls_it_off(said)
    is_a_deed = any(WORDS in one.slots or one.intent in _NEVER_OF_IT for one in alone.readings)
    may_be = (speaks_of_it and not is_of_another) or (meant and _is_no_other_matter(alone, said))
    of_all = {**slots, MATTERS: [one.matter for one in his], ONCE_MORE: put_off.is_as_he_was_told(said)}
    return Reading(Intent.NOTIFY, of_all) if may_be and not is_a_deed else None


def _too_late(message: Message, said: Said, work: Work) -> Reading | None:
    if not (put_off.names_one(said) and put_off.calls_it_off(said)):
        return None
    if replies.has_planned(_shown(message, work)) and (plan := last_plan(message, work)):
        its = f"{wording.day(plan.held_on)}的{wording.event_name(plan.event, plan.group)}"
        return noted(
            f"没有改动：会议通知不能单独撤回。会不开了请说“{its}取消”，改时间请说“{its}改到……”，接到过通知的同志会得到更正。"
        ).readings[0]
    sent = notices_in_words.sent_last(work, message.sender, message.at - notices_in_words.LATELY)
    was_put_off = sent is not None and replies.has_put_off(receipt_of_the_last_sent(message, work))
    has_gone = was_put_off or replies.has_sent(_shown(message, work))
    return Reading(Intent.OTHER, {"kind": IS_OUT}) if has_gone else None


def _shown(message: Message, work: Work) -> str:
    lately = (one.text for one, _ in work.inbox.answers(str(message.address), message.at - FRESH, LAST_FEW))
    return next((one for one in lately if replies.tells_something(one) or replies.has_put_off(one)), "")


def _those_meant(message: Message, said: Said, his: list[Promised], work: Work) -> list[Promised]:
    """Those of the day that he names, or put off from it; else those that he has just been told of; else his last notice, if it waits."""
    if (day := put_off.its_day(said)) is not None:
        days = (day, opening(message.house, datetime.combine(day, time.min, message.at.tzinfo)).date())
        return [one for one in his if one.goes.date() in days]
    shown = _shown(message, work)
    quoted = [one for one in his if replies.quotes(shown, one.words) and wording.moment(one.goes) in shown]
    if quoted or replies.has_put_off(shown):
        return quoted or (his[-1:] if replies.has_sent(shown) else his)
    is_the_last = replies.has_put_off(receipt_of_the_last_sent(message, work)) and not shown
    return his if is_the_last and put_off.speaks_of_sending(said) else []


_NEVER_OF_IT = frozenset({Intent.LEAVE, Intent.APPROVE, Intent.REFUSE, Intent.SUBMIT_ITEM, Intent.LOG_STUDY})
_MAY_BE_OF_IT = frozenset(
    {
        Intent.OTHER,
        Intent.AMEND,
        Intent.CANCEL,
        Intent.REVOKE,
        Intent.MOVE_MEETING,
        Intent.QUERY_REMINDERS,
        Intent.MUTE,
    }
)


def _is_no_other_matter(alone: Understanding, said: Said) -> bool:
    names_another = put_off.names_a_meeting(said) or said.says(Cue.LEAVE_TAKEN_BACK) or said.says(Cue.LEAVE)
    may_be = said.says(Cue.PUTS_THE_NOTICE_RIGHT) or all(
        one.intent in _MAY_BE_OF_IT for one in alone.readings
    )
    return may_be and not names_another
