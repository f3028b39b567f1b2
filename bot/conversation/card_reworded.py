"""A card's free words, place and people put right by words that the rules did not take for a change."""

from collections.abc import Sequence
from dataclasses import replace

from bot.conversation import every_change, of_the_office, reminder_changed, waiting
from bot.conversation.card_of_rows import with_its_rows_changed
from bot.conversation.one_of_them import with_their_hours
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.language.cards import pointed_at
from bot.language.cards.card_changes import with_changes
from bot.language.cards.card_words import topic_told
from bot.language.cards.choosing import agrees_to_the_guess
from bot.language.cards.company import company
from bot.language.cards.drafting.orders import is_of_a_part
from bot.language.cards.of_its_plan import as_it_is_now
from bot.language.cards.one_change import only_to_their_secretaries, with_one_change
from bot.language.cards.one_more_meeting import held_with
from bot.language.cards.plain_yes import ends_in_a_yes, is_a_yes_to_this_card
from bot.language.cards.reworded import only_fills, reworded
from bot.language.cards.roll_words import by_pointing, in_one_word
from bot.language.cards.several.by_place import with_its_term
from bot.language.cards.staying import but_what_stays
from bot.language.cards.the_one_away import with_his_name, with_their_names, with_those_on_leave
from bot.language.context import suggested
from bot.language.context.adding import held_on
from bot.language.context.of_that_meeting import days_as_said
from bot.language.context.on_the_sheet import with_these_scores
from bot.language.context.readdressing import (
    MAY_READDRESS,
    and_he_too,
    another_note,
    only_picks_who_is_invited,
    readdressed,
    spared_its_notice,
)
from bot.language.context.replies import counted_despite_leave
from bot.language.context.whether_it_counts import wants_it_logged
from bot.language.intents import (
    PEOPLE,
    SHOWN_FIRST,
    Asked,
    Intent,
    Reading,
    Settled,
    Settles,
    Sure,
    Understanding,
    Waiting,
)
from bot.language.marking.cues import Cue
from bot.language.marking.mood import Mood
from bot.language.marking.said import Said
from bot.language.slots.nudging import WORDS
from bot.language.slots.places import on_another_floor
from bot.language.slots.registers import with_other_votes
from bot.language.slots.telling import quietly
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

ALL_ARE_INVITED = "all_are_invited"
"""The slot of a plan whose author wanted to choose who hears of it."""


def one_change(message: Message, card: Pending) -> Settled | None:
    """Of a card that was shown just now, one value or one more meeting; whatever the words would be by themselves."""
    if not card.shown or message.tap or message.at - card.asked_at > waiting.JUST:
        return None

    def marked(words: str) -> Said:
        return message.reader.marked(words, message.sender, message.at)

    shown, *others = waiting.waits(card).readings
    said = marked(message.text)
    if (each := with_their_hours(said, (shown, *others))) and each != (shown, *others):
        return Settled(Settles.AMEND, each)
    if rows := with_these_scores(said, (shown, *others)) or with_its_rows_changed(
        message, said, (shown, *others)
    ):
        return Settled(Settles.AMEND, rows, Asked("") if rows == (shown, *others) else None)
    if votes := with_other_votes(said, (shown, *others)):
        return Settled(Settles.AMEND, votes, Asked("") if votes == (shown, *others) else None)
    for way in (
        every_change.of_each_on_the_card,
        every_change.with_one_more_leave,
        of_the_office.for_other_branches,
    ):
        if each := way(message, said, (shown, *others)):
            return Settled(Settles.AMEND, each)
    if more := held_with(said, (shown, *others)):
        return Settled(Settles.AMEND, (shown, *others, *more))
    if not said.asks and (one := with_its_term(said.words, marked, waiting.waits(card))):
        return Settled(Settles.AMEND, one)
    if not others and (pointed := by_pointing(said, shown)):
        return Settled(Settles.AMEND, (Reading(shown.intent, pointed),))
    if not others and (by_name := with_his_name(said, shown) or with_their_names(said, shown)):
        told = message.reader.settle(by_name, message.sender, message.at, waiting.waits(card))
        if told.how is Settles.AMEND and told.readings != (shown,):
            return told
    if (
        shown.intent in (Intent.APPROVE, Intent.REFUSE)
        and "name" in shown.slots
        and (he_too := and_he_too(said))
    ):
        alike = {name: value for name, value in shown.slots.items() if name in ("what", SHOWN_FIRST)}
        return Settled(Settles.AMEND, (shown, *others, Reading(shown.intent, {**alike, "name": he_too})))
    if not others and (theirs := only_to_their_secretaries(said, shown)):
        return Settled(Settles.AMEND, (theirs,))
    slots = None if others else with_one_change(said, shown, marked)
    return Settled(Settles.AMEND, (Reading(shown.intent, slots),)) if slots and slots != shown.slots else None


def of_those_on_leave(message: Message, card: Pending, work: Work) -> Settled | None:
    """Not of those who are down as absent."""
    if not card.shown or message.tap or [one["intent"] for one in card.readings] != [Intent.LOG_MEETING]:
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    by_name = with_those_on_leave(said, counted_despite_leave(shown_last(message, work)))
    told = (
        message.reader.settle(by_name, message.sender, message.at, waiting.waits(card)) if by_name else None
    )
    return told if told is not None and told.how is Settles.AMEND else None


def for_other_people(message: Message, card: Pending) -> Settled | None:
    """Of a notice, a reminder or an invitation, whatever the words would be by themselves."""
    if not card.shown or message.tap or not MAY_READDRESS.search(message.text):
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    shown = waiting.waits(card).readings
    notice = (readdressed(said, shown[0]) or spared_its_notice(said, shown[0])) if len(shown) == 1 else None
    notice = notice or (quietly(said.words, shown[0], says_no_more=True) if len(shown) == 1 else None)
    now = (notice,) if notice is not None else reminder_changed.changed(message, said, shown)
    note = another_note(said.words) if len(shown) == 1 and shown[0].slots.get("notify") else None
    if not now and note is not None:
        rest = {name: one for name, one in shown[0].slots.items() if name != "note"}
        now = (Reading(shown[0].intent, {**rest, "note": note} if note else rest),)
    if (
        not now
        and only_picks_who_is_invited(said)
        and all(one.intent is Intent.PLAN_MEETING for one in shown)
    ):
        now = tuple(Reading(one.intent, {**one.slots, ALL_ARE_INVITED: True}) for one in shown)
    return Settled(Settles.AMEND, now) if now else None


def as_a_yes(message: Message, card: Pending) -> Settled | None:
    """Whatever else its first words resemble."""
    if message.tap:
        return None
    waits = waiting.waits(card)
    if not card.shown:
        agrees = not waits.choices and (
            agrees_to_the_guess(message.text, waits) or wants_it_logged(clean(message.text), waits)
        )
        return message.reader.settle("确认", message.sender, message.at, waits) if agrees else None
    said = message.reader.marked(message.text, message.sender, message.at)
    is_a_yes = ends_in_a_yes(said, waits) or is_a_yes_to_this_card(said, waits)
    return Settled(Settles.CONFIRM, waits.readings) if is_a_yes else None


def come_back_to(message: Message, card: Pending) -> Settled | None:
    """A yes, a no or a change, to the reminder that he names, whatever he has been told since."""
    if not card.shown or message.tap or [one["slots"].get("what") for one in card.readings] != ["remind_me"]:
        return None
    if pointed_at.wants_no_reminder(clean(message.text)):
        return Settled(Settles.CANCEL, waiting.waits(card).readings)
    if not (rest := pointed_at.rest_of(clean(message.text))):
        return None
    if pointed_at.is_a_yes(rest):
        return Settled(Settles.CONFIRM, waiting.waits(card).readings)
    return one_change(replace(message, text=rest), card)


def with_another_plan(message: Message, card: Pending) -> Settled | None:
    if not card.shown or message.tap:
        return None
    now = as_it_is_now(
        message.reader.marked(message.text, message.sender, message.at), waiting.waits(card).readings
    )
    return Settled(Settles.AMEND, (now,)) if now is not None else None


def to_another_star(message: Message, card: Pending, work: Work) -> Settled | None:
    """是, where the card has asked 是否改报三星: it is the answer to that, and no yes to five."""
    if not card.shown or message.tap or [one["intent"] for one in card.readings] != [Intent.APPLY_STAR]:
        return None
    star, (shown,) = suggested.star_suggested(shown_last(message, work)), waiting.waits(card).readings
    if star is None or not message.says(Cue.YES_CHANGE_IT):
        return None
    return Settled(Settles.AMEND, (Reading(shown.intent, {**shown.slots, "star": star}),))


def in_other_words(
    understanding: Understanding, said: Said, waits: Waiting, settled: Settled, *, just_shown: bool
) -> Settled:
    """With the topic, place, fault or note that the weights find; also in words that were not taken for a change."""
    shown = waits.readings
    if settled.how in (Settles.AMEND, Settles.ANSWER):
        now = _at_its_new_place(understanding, shown, reworded(said, shown, settled.readings))
        now = _on_its_day(said, shown, but_what_stays(said, shown, now))
        if now == settled.readings:
            return settled
        asked = Asked("") if now == shown else None if settled.readings == shown else settled.asked
        return Settled(settled.how, now, asked)
    if (
        settled.how is Settles.CANCEL
        and WORDS in shown[0].slots
        and is_of_a_part(shown[0].slots[WORDS], said.words)
    ):
        return Settled(Settles.AMEND, shown, Asked(""))
    if settled.how is Settles.CANCEL:
        now = reworded(said, shown, shown) if _may_be_of_a_part(said, shown) else shown
    elif settled.how is not Settles.CONFIRM and (just_shown or waits.question):
        now = _beside_it(understanding, said, shown)
    else:
        now = shown
    return settled if now == shown else Settled(Settles.ANSWER if waits.question else Settles.AMEND, now)


def with_who_was_away(said: Said, waits: Waiting, settled: Settled) -> Settled:
    """Where nothing else was made of the words."""
    is_in_vain = settled.how is Settles.ASIDE or (
        settled.how is Settles.AMEND and settled.readings == waits.readings
    )
    (shown, *others) = waits.readings
    slots = in_one_word(said, shown) if is_in_vain and not others else None
    return (
        Settled(Settles.AMEND, (Reading(shown.intent, slots),)) if slots and slots != shown.slots else settled
    )


def _on_its_day(said: Said, shown: tuple[Reading, ...], now: tuple[Reading, ...]) -> tuple[Reading, ...]:
    """还有年底组织生活会: a day that has become part of the topic is not the meeting's."""
    days = days_as_said(said)
    if len(days) != 1 or len(shown) != 1 or len(now) != 1 or "date" not in shown[0].slots:
        return now
    is_of_the_topic = days[0] in now[0].slots.get("topic", "") and days[0] not in shown[0].slots.get(
        "topic", ""
    )
    return (
        (Reading(now[0].intent, {**now[0].slots, "date": shown[0].slots["date"]}),)
        if is_of_the_topic
        else now
    )


def _at_its_new_place(
    alone: Understanding, shown: Sequence[Reading], now: tuple[Reading, ...]
) -> tuple[Reading, ...]:
    """503被占了，换到508: read by itself, it moves a meeting there."""
    moved = next(
        (one.slots.get("place") for one in alone.readings if one.intent is Intent.MOVE_MEETING), None
    )
    if len(now) != 1 or not {"place"} <= now[0].slots.keys() & shown[0].slots.keys():
        return now
    was, place = shown[0].slots["place"], now[0].slots["place"]
    place = on_another_floor(was, moved or place if place == was else place)
    return (Reading(now[0].intent, {**now[0].slots, "place": place}),)


def _may_be_of_a_part(said: Said, shown: Sequence[Reading]) -> bool:
    """主题前半截不要, 党费那条不要了: no no to the whole card."""
    return said.says(Cue.OF_THE_CARDS_WORDS) or (len(shown) > 1 and shown[0].intent is Intent.ADD_FINDING)


def _on_the_day_it_is_moved_to(alone: Understanding, shown: tuple[Reading, ...]) -> tuple[Reading, ...]:
    """党课顺延至24日，地点不变, where that plan is still a card."""
    if [one.intent for one in (*shown, *alone.readings)] != [Intent.PLAN_MEETING, Intent.MOVE_MEETING]:
        return ()
    plan, move = shown[0].slots, dict(alone.readings[0].slots)
    to = move.pop("to", None)
    is_of_it = (
        to
        and "event" in move
        and all(move.get(one) in (None, plan.get(one)) for one in ("event", "date", "group"))
    )
    return (Reading(Intent.PLAN_MEETING, {**plan, **move, "date": to}),) if is_of_it else ()


def _beside_it(alone: Understanding, said: Said, shown: tuple[Reading, ...]) -> tuple[Reading, ...]:
    """The card with what is dictated in so many words, or with what leads nowhere by itself and is all that it lacked."""
    if moved := _on_the_day_it_is_moved_to(alone, shown):
        return moved
    if said.says(Cue.DICTATES):
        return reworded(said, shown, shown)
    if shown[0].intent in (Intent.NOTIFY, Intent.ADD_FINDING) or not _leads_nowhere(alone, said):
        return shown
    now = reworded(said, shown, shown)
    return now if said.says(Cue.OF_THE_CARDS_WORDS) or only_fills(said, shown[0], now[0]) else shown


def after_all(understanding: Understanding, said: Said, waits: Waiting) -> Settled | None:
    """王芳不要算; 学的八项规定，你没写上: words that lead nowhere by themselves, and put the card's people or words right.

    All that comes of it is the card once more.
    """
    if not _leads_nowhere(understanding, said):
        return None
    mended = (
        *(("date",) if held_on(replace(said, mood=Mood.STATEMENT)) else ()),
        *(_WORDS if said.says(Cue.OF_THE_CARDS_WORDS) else ()),
        *(_PEOPLE if company(said).left_out else ()),
    )
    told = with_changes(Settles.AMEND, said.aside(), waits).readings if mended else ()
    now = tuple(
        Reading(one.intent, {**one.slots, **{slot: new.slots[slot] for slot in mended if slot in new.slots}})
        for one, new in zip(waits.readings, told, strict=False)
    )
    return Settled(Settles.AMEND, now) if len(now) == len(waits.readings) and now != waits.readings else None


def by_the_benefit_of_the_doubt(alone: Understanding, said: Said, waits: Waiting) -> Settled | None:
    """时间没改啊，周四两点; 不是说了两周嘛: who finds fault with something, and names no record, means the card [decision 85]."""
    first = alone.readings[0] if alone.readings else Reading(Intent.OTHER)
    names_nothing = first.slots.keys().isdisjoint(("item", "date", "name"))
    asks_what = (
        first.intent in (Intent.AMEND, Intent.REGRADE_ITEM) and alone.asked is not None and names_nothing
    )
    if not asks_what and not (said.says(Cue.FINDS_FAULT_WITH_THE_CARD) and _leads_nowhere(alone, said)):
        return None
    plainly = replace(said.part(said.text.replace("不是说", "是说")).aside(), mood=Mood.STATEMENT)
    told = with_changes(Settles.AMEND, plainly, waits)
    is_of_it = told.readings != waits.readings or (
        said.time() is not None and "time" in told.readings[0].slots
    )
    return told if asks_what or (is_of_it and not said.says(Cue.WANTS_TO_KNOW)) else None


_WORDS, _PEOPLE = ("topic", "place"), ("names", PEOPLE)


def _leads_nowhere(understanding: Understanding, said: Said) -> bool:
    """Or to a study of his own, of which neither day nor length is told."""
    first = understanding.readings[0] if understanding.readings else Reading(Intent.OTHER)
    studied = first.intent is Intent.LOG_STUDY and not said.names_a_day() and said.length() is None
    looked_up = first.intent is Intent.QUERY_RULE and set(first.slots) <= {"topic"}
    in_doubt = understanding.sure is not Sure.QUITE or understanding.asked is not None
    return studied or looked_up or in_doubt or first.intent in (Intent.OTHER, Intent.HELP, Intent.AMEND)


def with_its_topic(said: Said, settled: Settled) -> Settled:
    """五个支委都到了。研究的是组织生活会安排: an answer may tell what the meeting was about, too."""
    card = settled.readings[0] if settled.how is Settles.ANSWER and len(settled.readings) == 1 else None
    told = topic_told(said, card) if card is not None and "topic" not in card.slots else {}
    return (
        replace(settled, readings=(Reading(card.intent, {**card.slots, **told}),))
        if card and told
        else settled
    )
