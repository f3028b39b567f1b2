"""The last card that got no yes: pushed aside by another matter, lapsed, or cancelled [talk 28].

It waits for nothing and no yes reaches it. Whoever wants it back is shown it again, and need not say it all anew.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any

from bot.chat import Reply
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.language.choice.offering import CARDS
from bot.language.context.recalling import GO_ON
from bot.language.intents import SHOWN_FIRST, Intent
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.text.likeness import are_alike
from bot.store.pendings import Pending
from bot.store.work import Work

KEPT = timedelta(days=3)
HOW = f"还要的话，请回复“{GO_ON}”。"
_TOLD_OF_HIMSELF = (Intent.LOG_TALK, Intent.LOG_STUDY, Intent.MAKE_UP)
_WHICH = ("event", "group", "name", "branch", "item", "what", "activity", "indicator", "part")
"""Slots that tell one matter from another of its kind."""


def keep(message: Message, work: Work, card: Pending, *, pushed: bool = False) -> bool:
    """Whether it can be called back: only what is shown again before it is written.

    Args:
        pushed: he did not want it gone, and hears of it once the other matter is settled.
    """
    lapsed = card.expires_at <= message.at
    if not card.shown or not all(_is_shown_again(one, lapsed=lapsed) for one in card.readings):
        return False
    reminder = f"前面的“{card.shown}”还没有登记。{HOW}" if pushed else ""
    work.pending.put(replace(card, address=_place(message), question=reminder, asked_at=message.at))
    return True


def keep_cancelled(message: Message, work: Work, cancelled: Pending) -> bool:
    """取消 may have been a slip of the thumb. A card that he has still to hear of is worth more."""
    aside = card(message, work)
    return (aside is None or not aside.question) and keep(message, work, cancelled)


def make_room(message: Message, work: Work, new: Pending, replaced: Pending | None) -> None:
    """Something else waits now. What is said anew, or put right, leaves nothing behind."""
    aside = card(message, work)
    if aside is not None and new.shown and _is_the_same(new, aside):
        work.pending.drop(aside.address)
    is_one_more = message.says(Cue.ONE_MORE_OF_ITS_KIND) and not message.says(Cue.PUTS_RIGHT)
    if replaced is not None and (is_one_more or not (new.shown and _is_the_same(new, replaced))):
        keep(message, work, replaced, pushed=replaced.expires_at > message.at)


def card(message: Message, work: Work) -> Pending | None:
    aside = work.pending.get(_place(message))
    return aside if aside is not None and message.at - aside.asked_at <= KEPT else None


def with_reminder(message: Message, reply: Reply, work: Work) -> Reply:
    """Once, on the same day, and never in a group."""
    aside = None if message.address.chat else card(message, work)
    if aside is None or not aside.question or aside.asked_at.date() != message.today:
        return reply
    work.pending.put(replace(aside, question=""))
    return joined([reply, Reply(aside.question)])


def once_more(message: Message, card: Reply) -> Reply:
    """发出去没有, of a card that got no yes: he is told so first."""
    asks = mood.asks(message.text) and card.card is not None
    return joined([Reply("还没有，那一条没有点确认。"), card]) if asks else card


def _is_shown_again(kept: Mapping[str, Any], *, lapsed: bool) -> bool:
    intent = Intent(kept["intent"])
    if intent in (Intent.LEAVE, Intent.REVOKE):
        return lapsed
    if intent in _TOLD_OF_HIMSELF and SHOWN_FIRST in kept["slots"]:
        return True
    return intent in CARDS - {Intent.PLAN_ITEM} or (intent is Intent.MAKE_UP and "name" in kept["slots"])


def _is_the_same(new: Pending, old: Pending) -> bool:
    return any(_is_one_matter(one, other) for one in new.readings for other in old.readings)


def _is_one_matter(one: Mapping[str, Any], other: Mapping[str, Any]) -> bool:
    these, those = one["slots"], other["slots"]
    differs = any(these[name] != those[name] for name in _WHICH if name in these and name in those)
    alike = "text" not in these or are_alike(these["text"], those.get("text", ""))
    one_meeting = (
        all(name in these and name in those for name in ("event", "date"))
        and these["date"][5:] == those["date"][5:]
    )
    return (one["intent"] == other["intent"] or one_meeting) and not differs and alike


def _place(message: Message) -> str:
    """Beside what waits in the chat with him alone."""
    return f"{message.address.private}!"
