"""催一下没补学的，补完给我打电话: the reminder is for those who owe that, and has what else he wants of them [decision 262].

Nothing is written or sent by it without a card.
"""

from collections.abc import Sequence
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import together
from bot.conversation.reminder_changed import is_a_reminder
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.language.context import how_it_went
from bot.language.context.chased import order
from bot.language.context.chased.wish import WantedOfThem
from bot.language.exactly.those_meant import WHO
from bot.language.intents import Intent, PartSaid, Reading, Slots, Understanding
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.said import reading
from bot.language.slots.nudging import ONLY, WORDS
from bot.store.work import Work


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    if not (message.sender.offices or message.sender.roles):
        return None
    waited = waiting.on_its_card(message, work)
    is_waiting = bool(waited) and all(map(is_a_reminder, waited))
    if not (is_waiting or order.MAY_CHASE.search(typed)):
        return None
    said = message.reader.marked(typed, message.sender, message.at)
    chase = order.chase_in(said)
    if chase and chase.reminders:
        return partial(_for_those_who_owe, message, chase, waited, work)
    if is_waiting:
        added = order.added_to_a_card(said)
        return added and partial(_added, message, added, waited, work)
    return partial(_with_his_wish, message, chase.wish, waited, work) if chase and any(chase.wish) else None


def _on_its_card(usual: Tried, waited: Sequence[Reading]) -> Sequence[Reading]:
    is_new = how_it_went.is_a_card(usual.reply.text) and usual.waits != tuple(waited)
    return usual.waits if is_new and not usual.wrote else ()


def _for_those_who_owe(
    message: Message, chase: order.Chase, waited: Sequence[Reading], work: Work, usual: Tried
) -> Instead | None:
    """Unless he has another deed done in the same breath, or the card has it all."""
    shown = _on_its_card(usual, waited)
    deeds = [one for one in shown if one.intent is not Intent.NOTIFY]
    if (
        usual.wrote
        or any(one.intent is not Intent.PLAN_ITEM for one in deeds)
        or how_it_went.answers_before_its_card(usual.reply.text)
    ):
        return None
    if any(WORDS in one.slots and (ONLY in one.slots or WHO in one.slots) for one in shown):
        return None  # to these very people, in his own words
    as_read = [one.slots for one in shown if is_a_reminder(one)]
    is_it = len(as_read) == len(shown) and [one["what"] for one in as_read] == [
        one["what"] for _, one in chase.reminders
    ]
    meant = [_with(one, chase.wish) for one in (as_read if is_it else (one for _, one in chase.reminders))]
    if is_it and (meant == list(shown) or not any(chase.wish)):
        return None
    rather = "我是说" * message.says(DeedCue.NOT_WHAT_WAS_SHOWN)
    words = f"{rather}提醒{'和'.join(called for called, _ in chase.reminders)}"
    return partial(together, message.about(PartSaid(words, Understanding(tuple(meant)))), meant, work)


def _with_his_wish(
    message: Message, wish: WantedOfThem, waited: Sequence[Reading], work: Work, usual: Tried
) -> Instead | None:
    shown = _on_its_card(usual, waited)
    if not shown or how_it_went.answers_before_its_card(usual.reply.text):
        return None
    has_none = all(
        is_a_reminder(one) and ("note" if wish.words else "until") not in one.slots for one in shown
    )
    return partial(together, message, [_with(one.slots, wish) for one in shown], work) if has_none else None


def _added(
    message: Message, wish: WantedOfThem, waited: Sequence[Reading], work: Work, usual: Tried
) -> Instead | None:
    if usual.wrote or usual.waits != tuple(waited) or not how_it_went.passes_it_over(usual.reply.text):
        return None
    return partial(_anew, message, [_noted(one, one.slots.get("note"), wish.words) for one in waited], work)


def _noted(reminder: Reading, *words: str | None) -> Reading:
    return reading(Intent.NOTIFY, **{**reminder.slots, "note": "，".join(filter(None, words))})


def _anew(message: Message, meant: Sequence[Reading], work: Work) -> Reply:
    work.pending.drop(str(message.address))
    return together(message, meant, work)


def _with(slots: Slots, wish: WantedOfThem) -> Reading:
    """A day in his own words is no term of what is owed."""
    return reading(Intent.NOTIFY, **{**slots, "note": wish.words or None, "until": wish.until})
