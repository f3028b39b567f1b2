"""A field of the card that waits, or of the deed just done, gets the value that he names, and none of his talk [decision 256]."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date
from functools import partial

from bot import wording
from bot.chat import Reply
from bot.conversation import completing, last_step, same_branch, waiting
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.change_by_change import facts_of
from bot.conversation.handling import together
from bot.conversation.hearing import MustWrite
from bot.conversation.redrafting import is_a_matter
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, or_rather
from bot.conversation.spoken_of import shown_last
from bot.language.cards.one_field.change import NewValue
from bot.language.cards.one_field.fields import (
    DeedField,
    Holds,
    as_it_was_shown,
    fields_of,
    with_its_facts,
    with_value,
)
from bot.language.cards.one_field.message import OfItsFields, may_be_of_a_field, of_its_fields
from bot.language.cards.one_field.rest import is_of_another_matter, is_only_talk, tells_a_fact
from bot.language.context import how_it_went, replies
from bot.language.context.by_the_card import is_its_receipt
from bot.language.intents import SHOWN_FIRST, Intent, Reading
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work


def answered(
    message: Message,
    typed: str,
    usual: Callable[[], Reply],
    alone: AnswersAlone,
    work: Work,
    *,
    may_write: bool,
) -> Reply:
    """The usual answer stays where it has done as much, or the message holds more than that.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    if not may_be_of_a_field(typed):
        return usual()
    card = waiting.current(message, work)
    confirmed = _just_confirmed(message, work) if card is None else []
    deeds = _on_it(card, message) if card is not None else confirmed or _just_done(message, work)
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    had_its_yes = bool(confirmed) or (card is None and any(one.intent is Intent.ADD_FINDING for one in deeds))
    fields = with_its_facts if had_its_yes else fields_of
    each = [(one, of_its_fields(typed, fields(one), marked)) for one in deeds if fields(one)]
    meant = [(one, told) for one, told in each if told.changes or (told.stay and not had_its_yes)]
    if len(meant) != 1 or (meant[0][1].changes and _holds_more(message, *meant[0], work)):
        return usual()
    if not may_write:
        raise MustWrite
    deed, told = meant[0]
    if not told.changes:
        as_it_is = Reply(waiting.keeps_waiting(card) if card is not None else wording.LEFT_AS_IT_WAS)
        rather = SecondTry(partial(_has_changed, deed, told.stay), lambda: as_it_is, lambda _: True)
    elif (
        confirmed or deed.intent is Intent.LEAVE or any(one.field.holds is Holds.FACT for one in told.changes)
    ):
        rather = _in_plain_words(deed, told.changes, alone)
    else:
        rather = _on_its_card(message, deeds, deed, told.changes, work)
    if card is None and not told.says_so:  # 措施是…, after 李娜负责, may be the next step
        rather = replace(rather, is_needed=partial(_unless_it_wrote, rather.is_needed))
    return or_rather(message, usual, [rather], work)


# ---------------------------------------------------------------------- what is in hand


def _on_it(card: Pending, message: Message) -> Sequence[Reading]:
    is_fresh = card.shown and card.expires_at > message.at and message.at - card.asked_at <= waiting.JUST
    readings = waiting.waits(card).readings if is_fresh else ()
    return () if any(one.intent is Intent.LEAVE for one in readings) else readings


def _just_confirmed(message: Message, work: Work) -> list[Reading]:
    """As far as its card has shown it."""
    lately = work.inbox.answers(str(message.address), message.at - waiting.JUST, waiting.LAST_FEW)
    receipt = lately[0][0].text if lately and lately[0][0].card is None else ""
    shown = next((one for one, _ in lately if one.card is not None), None)
    if (
        shown is None
        or shown.card is None
        or not (is_its_receipt(receipt, shown.text) or _is_its_own(receipt))
    ):
        return []
    return list(filter(None, [as_it_was_shown(shown.card.title, dict(shown.card.facts))]))


def _is_its_own(receipt: str) -> bool:
    return replies.is_own_reminder(receipt) or how_it_went.has_logged_a_training(receipt)


def _just_done(message: Message, work: Work) -> list[Reading]:
    """A step in a problem, or one that is issued; a study or a leave."""
    if step := last_step.as_it_was_taken(message, work) or same_branch.as_it_was_issued(message, work):
        return [step]
    since = message.at - waiting.JUST
    entry = work.own.last(message.sender.account, since)
    answer = work.inbox.last_answer(str(message.address), since)
    if entry is None or entry.mark is not None or answer is None or answer[1] != entry.recorded_at:
        return []
    said = completing.as_said(entry, message)
    return [completing.shown_in_its_place(said, entry)] if said is not None else []


def _holds_more(message: Message, deed: Reading, told: OfItsFields, work: Work) -> bool:
    """Another fact, another matter, or another problem."""
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    rest = [marked(one) for one in told.rest]
    said = [one for one in rest if not is_only_talk(one.words, told.changes)]
    return (
        (deed.intent is Intent.ADD_FINDING and not told.says_so)  # 问题：… is one more
        or any(tells_a_fact(one, told.changes) for one in rest)
        or any(is_of_another_matter(one, shown_last(message, work)) for one in told.leads)
        or any(is_a_matter(message, one.words) for one in said)
        or any(last_step.is_of_another(message, one, deed, work) for one in (*rest, *map(marked, told.leads)))
    )


# ---------------------------------------------------------------------- the other answer


def _on_its_card(
    message: Message, deeds: Sequence[Reading], deed: Reading, changes: Sequence[NewValue], work: Work
) -> SecondTry:
    now = Reading(deed.intent, {**deed.slots, SHOWN_FIRST: True}) if "item" in deed.slots else deed
    for one in changes:
        now = with_value(now, one.field, one.value)

    def anew() -> Reply:
        work.pending.drop(str(message.address))
        wordless = replace(message, text="")  # or its words would be read into the card once more
        return together(wordless, [now if one is deed else one for one in deeds], work)

    return SecondTry(partial(_falls_short, deeds, deed, changes), anew, _is_a_card)


def _in_plain_words(deed: Reading, changes: Sequence[NewValue], alone: AnswersAlone) -> SecondTry:
    """What is on record is put right by its own rules; of a leave's reason only the kind is kept."""
    words = "，".join(f"{one.field.label}改成{one.value}" for one in changes)

    def has_them(answer: Tried) -> bool:
        values = (one.value for one in changes if one.field.holds is not Holds.FACT)
        puts_right = _is_a_card(answer) and all(one.intent is not Intent.REVOKE for one in answer.waits)
        return puts_right and all(how_it_went.shows(answer.reply.text, one) for one in values)

    def is_needed(usual: Tried) -> bool:
        goes_out = any(WORDS in one.slots for one in usual.waits)
        return not usual.wrote and (goes_out or not has_them(usual))

    def is_good(second: Tried) -> bool:
        is_answered = not second.is_poor and not how_it_went.has_missed_its_point(second.reply.text)
        return is_answered if deed.intent is Intent.LEAVE else has_them(second)

    return SecondTry(is_needed, lambda: alone(words), is_good)


def _unless_it_wrote(is_needed: Callable[[Tried], bool], usual: Tried) -> bool:
    return not usual.wrote and is_needed(usual)


def _is_a_card(answer: Tried) -> bool:
    return not answer.wrote and how_it_went.is_a_card(answer.reply.text)


def _values(usual: Tried, deeds: Sequence[Reading], field: DeedField) -> list[str]:
    """What the field has on the usual answer's card, where that is of the same deeds."""
    is_the_same = [one.intent for one in usual.waits] == [one.intent for one in deeds] and _is_a_card(usual)
    fields = (each for one in usual.waits for each in fields_of(one) if is_the_same)
    return [one.now for one in fields if one == replace(field, now=one.now)]


def _falls_short(deeds: Sequence[Reading], deed: Reading, changes: Sequence[NewValue], usual: Tried) -> bool:
    if deed.intent is Intent.LOG_STUDY and usual.wrote:
        on, shown = date.fromisoformat(deed.slots["date"]), usual.reply.text
        return not (how_it_went.shows(shown, changes[0].value) and how_it_went.names_the_day(shown, on))
    if (
        deed.intent is Intent.PLAN_ITEM and usual.wrote and not usual.waits
    ):  # measures may simply be told anew
        its = f"{deed.slots.get(last_step.INSTEAD_OF, '?')[0]}号"
        return not all(one in usual.reply.text for one in (its, *(each.value for each in changes)))
    if _has_found_more(deeds, deed, changes, usual):
        return False
    others = (one for one in fields_of(deed) if all(one != each.field for each in changes))
    values = [value for one in others for value in _values(usual, deeds, one) if value != one.now]
    is_mixed_up = any(one.field.called.search(value) for one in changes for value in values)
    return is_mixed_up or not all(
        any(map(one.is_done_by, _values(usual, deeds, one.field))) for one in changes
    )


def _has_found_more(
    deeds: Sequence[Reading], deed: Reading, changes: Sequence[NewValue], usual: Tried
) -> bool:
    """内容改成…，八支部: it has taken the value's last clause for another change."""
    now = facts_of(usual.waits[0].slots) if len(deeds) == len(usual.waits) == 1 else {}
    before, named = facts_of(deed.slots), {one.field.slot for one in changes}
    has_more = any(value and value != before.get(slot) for slot, value in now.items() if slot not in named)
    return has_more and all(
        any(one.value.startswith((f"{value}，", f"{value} ")) for value in _values(usual, deeds, one.field))
        for one in changes
    )


def _has_changed(deed: Reading, stay: Sequence[DeedField], usual: Tried) -> bool:
    if last_step.INSTEAD_OF in deed.slots:
        return [one.intent for one in usual.waits] == [deed.intent]
    return any(one.now not in found for one in stay if (found := _values(usual, [deed], one)))
