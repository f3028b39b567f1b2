"""A reminder of one's own is for the moment that he ends with, and the one that he means is changed [decision 263].

Nothing is written by it: each is shown first.
"""

from datetime import date, datetime, time
from functools import partial

from bot.affairs import own_reminders
from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.alarms import FORGET, SET, WHICH
from bot.conversation.handling import together
from bot.conversation.last_exchange import FRESH
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.language.context import how_it_went, replies
from bot.language.context.his_reminders import afterwards
from bot.language.context.his_reminders.in_one_message import OwnReminder, worked_out
from bot.language.intents import Intent, PartSaid, Reading, Slots, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work

LATELY = 2
"""So many answers back a reminder is still in hand: his thanks may come between."""


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    is_said = afterwards.SPEAKS_OF_ONE.search(typed) is not None
    meant = _changed(message, typed, work) if is_said or afterwards.MAY_CHANGE_ONE.search(typed) else None
    if meant is None and is_said and (new := worked_out(_marked(message, typed))):
        meant = _to_be_set(new)
    if meant is None:
        return None
    is_sure = is_said or bool(waiting.on_its_card(message, work)) or _is_in_hand(message, work)
    return partial(_instead if is_sure else _rather_than_nothing, message, meant, work)


def _rather_than_nothing(message: Message, meant: Reading, work: Work, usual: Tried) -> Instead | None:
    """公开栏那个延到下周五 may be of the problem that his reminder is of."""
    has_made_something = usual.wrote or how_it_went.is_a_card(usual.reply.text)
    return None if has_made_something else _instead(message, meant, work, usual)


def _marked(message: Message, typed: str) -> Said:
    return message.reader.marked(typed, message.sender, message.at)


def _changed(message: Message, typed: str, work: Work) -> Reading | None:
    shown = waiting.on_its_card(message, work)
    if (
        len(shown) == 1
        and shown[0].slots.get("what") == SET
        and (on_it := _on_the_card(message, shown[0].slots))
    ):
        found = afterwards.changed(_marked(message, typed), [on_it], is_in_hand=True)
        kept = {name: shown[0].slots[name] for name in ("moves", WHICH) if name in shown[0].slots}
        return _to_be_set(found.instead, **kept) if found and found.instead else None
    his = sorted(own_reminders.standing(work, message.sender), key=lambda one: one.id) if not shown else []
    standing = [
        OwnReminder(one.not_before.astimezone(message.at.tzinfo), own_reminders.words_of(one)) for one in his
    ]
    found = (
        afterwards.changed(_marked(message, typed), standing, is_in_hand=_is_in_hand(message, work))
        if his
        else None
    )
    if found is None:
        return None
    which = {WHICH: [his[one].key for one in found.places]}
    return (
        _to_be_set(found.instead, moves=True, **which)
        if found.instead
        else reading(Intent.NOTIFY, what=FORGET, **which)
    )


def _which_of_them(message: Message, work: Work) -> Reply:
    listed = reading(Intent.NOTIFY, what=FORGET)
    reply = together(message.about(PartSaid("我的提醒", Understanding((listed,)))), [listed], work)
    return Reply(f"{reply.text}\n没看出您说的是哪一个，都还在。请说“第1个删掉”这样的话。")


def _on_the_card(message: Message, slots: Slots) -> OwnReminder | None:
    if "date" not in slots:
        return None
    hour = time.fromisoformat(slots.get("time", own_reminders.UNSAID))
    return OwnReminder(
        datetime.combine(date.fromisoformat(slots["date"]), hour, message.at.tzinfo), slots.get("note", "")
    )


def _is_in_hand(message: Message, work: Work) -> bool:
    for answer, _ in work.inbox.answers(str(message.address), message.at - FRESH, LATELY):
        if replies.is_own_reminder(answer.text) or replies.lists_own_reminders(answer.text):
            return True
        if not how_it_went.only_returns_thanks(answer.text):
            return False
    return False


def _to_be_set(one: OwnReminder, **more: object) -> Reading:
    return reading(Intent.NOTIFY, what=SET, date=one.at.date(), time=f"{one.at:%H:%M}", note=one.note, **more)


def _instead(message: Message, meant: Reading, work: Work, usual: Tried) -> Instead | None:
    """Unless a new reminder comes with another matter, which the usual answer has seen to as well."""
    if meant.slots.get(WHICH) == []:
        return partial(_which_of_them, message, work)
    shown = usual.waits if how_it_went.is_a_card(usual.reply.text) else ()
    is_new = meant.slots["what"] == SET and "moves" not in meant.slots
    has_more = {one.slots.get("what") == SET for one in shown} == {True, False}
    if is_new and (has_more or how_it_went.answers_before_its_card(usual.reply.text)):
        return None
    is_it = len(shown) == 1 and meant.slots.items() <= shown[0].slots.items() and not usual.wrote
    return None if is_it else partial(_card, message, meant, work)


def _card(message: Message, meant: Reading, work: Work) -> Reply:
    if [one.slots.get("what") for one in waiting.on_its_card(message, work)] == [SET]:
        work.pending.drop(str(message.address))
    words = "取消提醒" if meant.slots["what"] == FORGET else message.text
    return together(message.about(PartSaid(words, Understanding((meant,)))), [meant], work)
