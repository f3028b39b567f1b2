"""就写：…; 太冲了，客气点，…: the free words of a card are said anew, whatever else they resemble [decision 237, 250]."""

from collections.abc import Callable, Sequence

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import together
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.language.cards.drafting.anew import MAY_BE_ANEW, only_finds_fault, said_anew
from bot.language.cards.drafting.dictated import MAY_BE_DICTATED, dictated, speaks_of_words
from bot.language.context.what_it_is_about import without_it
from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.order_to_one import MAY_BE_ONE
from bot.language.intents import SHOWN_FIRST, Intent, Reading
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.work import Work

HOW_THEN = "还没有办。要怎么写？请说“改成：……”；不改了就回复“确认”。"
_WITH_A_NOTE = frozenset(
    {Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM, Intent.RETURN_ITEM, Intent.PLAN_ITEM}
)


def on_its_card(
    message: Message, typed: str, usual: Callable[[], Reply], work: Work, *, may_write: bool
) -> Reply:
    """All that comes of it is the card once more.

    Raises:
        MustWrite: only the writer can put another card in its place.
    """
    card = waiting.current(message, work) if _may_be_so(typed) else None
    if card is None or not card.shown or card.expires_at <= message.at:
        return usual()
    shown, text = waiting.waits(card).readings, clean(typed)
    is_fresh = message.at - card.asked_at <= waiting.JUST
    if is_fresh and _its_words(shown[0]) and only_finds_fault(text):
        return Reply(HOW_THEN)
    anew = (_instead_of_its_words(shown, text) if is_fresh else []) or _to_go_out(shown, text)
    if not anew:
        return usual()
    if not may_write:
        raise MustWrite
    work.pending.drop(card.address)
    return together(message, anew, work)


def _may_be_so(typed: str) -> bool:
    return any(one.search(typed) for one in (MAY_BE_ONE, MAY_BE_DICTATED, MAY_BE_ANEW))


def _instead_of_its_words(shown: Sequence[Reading], text: str) -> list[Reading]:
    one, slot = shown[0], _its_words(shown[0])
    words = said_anew(text, one.slots.get(slot, "")) if slot and len(shown) == 1 else ""
    more = {SHOWN_FIRST: True} if one.intent in _WITH_A_NOTE else {}
    return [Reading(one.intent, {**one.slots, **more, slot: words})] if words else []


def _its_words(one: Reading) -> str:
    """Their slot; empty where the card has none, or much else that he may mean."""
    if WORDS in one.slots:
        return WORDS
    if one.intent is Intent.ADD_FINDING:
        return "text"
    return "note" if one.intent in _WITH_A_NOTE or one.slots.get("what") == "remind_me" else ""


def _to_go_out(shown: Sequence[Reading], text: str) -> list[Reading]:
    """To the letter; also in the place of one of our reminders, for the one person that it names."""
    told = [one for one in shown if is_for_others(one)]
    if len(told) != 1 or (WORDS not in told[0].slots and len(told[0].slots.get("names", ())) != 1):
        return []
    slots = told[0].slots if WORDS in told[0].slots else {TO: PASSED_ON, "names": told[0].slots["names"]}
    before = slots.get(WORDS, "")
    words = dictated(text, before) or without_it(before, text)
    if not words or (shown[1:] and not speaks_of_words(text)):
        return []
    return [Reading(Intent.NOTIFY, {**slots, WORDS: words}) if one is told[0] else one for one in shown]


def is_for_others(one: Reading) -> bool:
    return one.intent is Intent.NOTIFY and one.slots.get("what") != "remind_me"
