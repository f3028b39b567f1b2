"""Talks with several people on several days: each is shown with its own, and none is moved or lost with another [decision 268]."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial

from bot.conversation import waiting
from bot.conversation.completing import INSTEAD
from bot.conversation.handling import shown_again
from bot.conversation.just_said import JUST
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.conversation.spoken_of import shown_last
from bot.conversation.talk_again import WAS_ON
from bot.language.context import how_it_went, replies, talk_days
from bot.language.context.talk_days import Days
from bot.language.intents import SAID, SHOWN_FIRST, WRITES, Intent, Reading
from bot.language.marking.said import reading
from bot.store.work import Work

MOST = 40
OnRecord = set[tuple[str, date]]


@dataclass(frozen=True, slots=True)
class _JustTold:
    """With whom and when; `was_on`: the days that they are on record for."""

    days: Days
    was_on: Days


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    told = _just_told(message, work)
    if not told.days and not talk_days.MAY_TELL_OF_TALKS.search(typed):
        return None
    said = message.reader.marked(typed, message.sender, message.at)
    days = talk_days.each_his_day(said, told.days)
    if any(one.branch != message.sender.branch for one in said.known()):
        return None
    if days is None:
        named = talk_days.named_alone(said, told.days)
        return partial(_only_those, message, named, told, work) if named else None
    meant = told.days | days
    if len(set(meant.values())) < 2 or meant == told.days:
        return None
    return partial(_instead, message, meant, told.was_on, _on_record(message, work), work)


def _only_those(
    message: Message, named: list[str], told: _JustTold, work: Work, usual: Tried
) -> Instead | None:
    """Where the usual card would move them all."""
    moved = dict(_pairs([one for one in usual.waits if one.intent is Intent.LOG_TALK], "date"))
    if usual.wrote or moved.keys() != told.days.keys() or moved == told.days:
        return None
    return _card(message, told.days | {name: moved[name] for name in named}, told.was_on, work)


def _just_told(message: Message, work: Work) -> _JustTold:
    """On the card that waits, or in the receipt that he has had last."""
    shown = shown_last(message, work)
    if not how_it_went.is_of_talks(shown):
        return _JustTold({}, {})
    if card := waiting.on_its_card(message, work):
        is_plain = all(one.intent is Intent.LOG_TALK and INSTEAD not in one.slots for one in card)
        return (
            _JustTold(dict(_pairs(card, "date")), dict(_pairs(card, WAS_ON)))
            if is_plain
            else _JustTold({}, {})
        )
    entries = work.studies.own(message.sender.account, message.at - JUST, MOST)
    talks = sorted((one.talk for one in entries if one.talk), key=lambda one: one.id)
    days = {name: one.on for one in talks for name in one.partners if name in shown + message.text}
    return _JustTold(days, days)


def _instead(
    message: Message, meant: Days, was_on: Days, before: OnRecord, work: Work, usual: Tried
) -> Instead | None:
    """Unless the usual answer comes to the same, or has found another deed beside the talks."""
    shown = usual.waits if how_it_went.is_a_card(usual.reply.text) else ()
    card = [one for one in shown if one.intent is Intent.LOG_TALK]
    has_another = any(one.intent in WRITES for one in shown if one not in card)
    has_written_another = usual.wrote and not was_on and not how_it_went.is_of_talks(usual.reply.text)
    if (
        (has_another and (card or usual.wrote))
        or has_written_another
        or replies.says_who_logs_a_talk(usual.reply.text)
    ):
        return None
    after = (_on_record(message, work) - set(_pairs(card, WAS_ON))) | set(_pairs(card, "date"))
    is_the_same = after == (before - set(was_on.items())) | set(meant.items())
    if is_the_same and not any(INSTEAD in one.slots for one in card):
        return None
    return _card(message, meant, was_on, work)


def _card(message: Message, meant: Days, was_on: Days, work: Work) -> Instead | None:
    rows: dict[tuple[date, date | None], list[str]] = defaultdict(list)
    for name, day in meant.items():
        if was_on.get(name) != day:
            rows[day, was_on.get(name)].append(name)
    talks = [
        reading(
            Intent.LOG_TALK, date=day, names=names, **{WAS_ON: was, SHOWN_FIRST: True, SAID: message.said}
        )
        for (day, was), names in rows.items()
    ]
    return partial(shown_again, message, talks, work) if talks else None


def _pairs(talks: Sequence[Reading], slot: str) -> list[tuple[str, date]]:
    whole = (one.slots for one in talks if slot in one.slots)
    return [(name, date.fromisoformat(one[slot])) for one in whole for name in one.get("names", ())]


def _on_record(message: Message, work: Work) -> OnRecord:
    talks = work.studies.talks(message.sender.branch, message.today - talk_days.LATELY, message.today)
    return {(name, one.on) for one in talks if message.sender.name in one.speakers for name in one.partners}
