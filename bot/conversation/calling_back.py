"""继续; 昨天那个忘确认了: the card that was set aside is wanted back [talk 28]."""

from collections.abc import Sequence
from dataclasses import replace

from bot.chat import Reply
from bot.conversation import set_aside, waiting
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.language.cards.plain_yes import only_acknowledges
from bot.language.choice.offering import CARDS
from bot.language.context import recalling
from bot.language.intents import Intent, Reading, Slots, Understanding
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.language.understand import Reader
from bot.store.pendings import Pending
from bot.store.work import Work


def called_back(
    message: Message, understanding: Understanding, work: Work, reader: Reader
) -> tuple[Message, Sequence[Reading]] | None:
    """The card that was set aside, as it was first said: it is asked for, or its own 确认 is tapped."""
    tapped = message.tap is not None and message.intent is Intent.CONFIRM
    cards = set_aside.cards(message, work) if tapped or recalling.may_call_back(clean(message.text)) else []
    return next(filter(None, (_if_meant(one, message, understanding, work, reader) for one in cards)), None)


def _if_meant(
    card: Pending, message: Message, understanding: Understanding, work: Work, reader: Reader
) -> tuple[Message, Sequence[Reading]] | None:
    readings, waits = waiting.waits(card).readings, waiting.current(message, work)
    if message.tap is not None:
        meant = message.tap.key.endswith(f":{card.token}")
    else:
        said = reader.whole(message.text, message.sender, message.at)
        meant = recalling.calls_back(said, understanding, readings, card.shown)
        is_of_what_waits = waits is not None and (waits.shown or only_acknowledges(message.text))
        if meant and is_of_what_waits and not card.question:  # one that he did not miss
            return None
    readings = tuple(map(to_be_shown, readings))
    return (replace(message, intent=readings[0].intent, slots=readings[0].slots), readings) if meant else None


def never_confirmed(message: Message, pending: Pending | None, work: Work) -> Reply | None:
    """He takes a reminder for set, or a notice for sent, whose card has had no yes."""
    words = clean(message.text)
    if pending is not None and pending.shown and recalling.asks_after_the_notice(words):
        has_one = any(WORDS in one.slots for one in waiting.waits(pending).readings)
        return Reply(waiting.keeps_waiting(pending)) if has_one else None
    if pending is None and recalling.has_forgotten_his_yes(words) and not set_aside.cards(message, work):
        return Reply(
            "现在没有等您确认的卡片。当时确认过的已经办了；没有确认的不会登记，也不会发出，还要的话请再说一遍。"
        )
    cards = (
        [*filter(None, [pending]), *set_aside.cards(message, work)]
        if recalling.misses_a_reminder(words)
        else []
    )
    unset = (one.slots for card in cards if card.shown for one in waiting.waits(card).readings)
    missed = next((one for one in unset if one.get("what") == "remind_me" and _is_past(one, message)), None)
    if missed is None:
        return None
    what = f"“{missed['note']}”" if missed.get("note") else ""
    return Reply(
        f"那条提醒{what}当时没有点确认，所以没有定上。还要的话，请连日期和钟点再说一遍，再回复“确认”。"
    )


def _is_past(reminder: Slots, message: Message) -> bool:
    return f"{reminder.get('date')} {reminder.get('time', '')}" <= f"{message.at:%Y-%m-%d %H:%M}"


def to_be_shown(one: Reading) -> Reading:
    """Also where its handler would write it at once."""
    return one if one.intent in CARDS - {Intent.PLAN_ITEM} else shown_first(one)
