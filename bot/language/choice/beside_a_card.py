"""What a message is to the card or the question that waits, and what stands after it [talk 22]."""

from collections.abc import Callable
from dataclasses import dataclass, replace

from bot.domain.people import Branch
from bot.language.cards.and_more import before_a_yes
from bot.language.cards.another_matter import is_another_matter
from bot.language.cards.answering import meant, together, with_the_rest
from bot.language.cards.card_changes import as_weighed, complete, on_the_same_days, with_changes
from bot.language.cards.card_matters import (
    as_signed_in,
    changes_it,
    each_fault,
    excused,
    one_fault,
    one_more_fault,
    only_these,
    still_wanted,
)
from bot.language.cards.choosing import chosen, offered, wanted
from bot.language.cards.few_words import is_a_command, is_beside_the_card
from bot.language.cards.part_played import with_a_part_there
from bot.language.cards.plain_answers import is_for_an_outsider, nods, several
from bot.language.cards.settling import CHANGES, tells_who_came
from bot.language.cards.several.by_place import with_one_changed, without_one
from bot.language.choice.offering import picked, taken
from bot.language.choice.overruling import what_it_is
from bot.language.intents import (
    BLANK,
    WRITES,
    Asked,
    Choice,
    Intent,
    Reading,
    Settled,
    Settles,
    Understanding,
    Waiting,
)
from bot.language.marking import away
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.telling import asks_for_notice, is_of_that_plan, to_be_told, with_notice
from bot.language.slots.whose_leave import is_himself, is_rather_his_own
from bot.language.text.normalise import clean

_WHAT_STAYS = (still_wanted, only_these, one_fault, each_fault, one_more_fault, without_one)
"""Each gives the card as it then stands, or nothing where the words are not of its kind."""
_A_NUMBER = phrase(f"第?{NUMBER}。?")
_ON_LEAVE = phrase(f"{NAME}(?:[、和跟]?{NAME})*都?请假了?[， ]?(?:都?{away.REASON}了?)?。?")


def _why_they_were_away(said: Said, waiting: Waiting) -> str | None:
    """孙涛和高翔请假了，出差: it names no day, and the meeting on the card has some who did not come."""
    card = waiting.readings[0]
    present, due = card.slots.get("present"), card.slots.get("due")
    lacks_some = isinstance(present, int) and present != due
    is_of_it = card.intent is Intent.LOG_MEETING and lacks_some and not waiting.question
    return said.words if is_of_it and _ON_LEAVE.fullmatch(said.text) else None


def _puts_the_offer_right(how: Settles, alone: Understanding, waiting: Waiting) -> bool:
    """不对，是40分钟, where 30 are offered: alone it would be of the last meeting."""
    offers = [one.readings for one in waiting.choices if one.readings]
    is_a_correction = how in CHANGES and [one.intent for one in alone.readings] == [Intent.AMEND]
    return is_a_correction and offers == [waiting.readings] and waiting.readings[0].intent in WRITES


_LED_UP_TO = phrase("[^“”]{0,6}[，是：为]“([^“”]+)”|(?:还是|仍然?是)([^，。]{4,})")


def _as_quoted(one: Reading) -> Reading:
    """题目写全，是“…”; 地点还是…: what leads up to it is no part of the topic or the place."""
    led_up_to = {name: _LED_UP_TO.fullmatch(str(one.slots.get(name, ""))) for name in ("topic", "place")}
    bare = {name: found[1] or found[2] for name, found in led_up_to.items() if found}
    return Reading(one.intent, {**one.slots, **bare}) if bare else one


@dataclass(frozen=True, slots=True)
class Settling:
    """For one speaker at one moment: words `marked`, and `read` as if nothing waited."""

    marked: Callable[[str], Said]
    read: Callable[[str], Understanding]
    branch: Branch | None
    waiting: Waiting

    def settle(self, text: str) -> Settled:
        waiting = self.waiting
        if is_another_matter(self.marked(text), alone := self.read(text), waiting):
            return Settled(Settles.NEW, alone.readings)
        head = "" if waiting.question else before_a_yes(text)
        changed = self.settle(head) if head else None
        if changed is not None and changed.how is Settles.AMEND and changed.readings != waiting.readings:
            return replace(changed, readings=tuple(with_notice(changed.readings, text)))
        settled = self._settle(text)
        if settled.how in (Settles.AMEND, Settles.ANSWER) and chosen(text, waiting) is None:
            settled = as_weighed(settled, self.marked(text), waiting)
            settled = replace(settled, readings=tuple(map(_as_quoted, settled.readings)))
            settled = replace(settled, readings=with_a_part_there(settled.readings, waiting.readings))
        if settled.how not in (Settles.CONFIRM, Settles.AMEND):
            return settled
        readings = tuple(with_notice(settled.readings, text))  # 好的，通知大家一下
        is_the_change = not waiting.question and settled.readings == waiting.readings != readings
        return Settled(settled.how, readings, None if is_the_change else settled.asked)

    def _settle(self, text: str) -> Settled:
        waiting = self.waiting
        place = offered(text, waiting)
        if place is not None:
            return self._chosen(waiting.choices[place])
        places = several(clean(text), waiting)
        if places:
            each = (self._chosen(waiting.choices[place]) for place in places)
            return Settled(Settles.ANSWER, tuple(one.readings[0] for one in each))
        if his_own := self._as_his_own(text):
            return Settled(Settles.AMEND, (his_own,))
        if nods(text, waiting):
            return Settled(Settles.CONFIRM, waiting.readings)
        whole = self.marked(text).in_its_mood()
        if waiting.name_into and waiting.readings[0].intent is Intent.LEAVE and is_himself(whole.words):
            return self._meant(waiting.name_into.replace(BLANK, "我"))
        if is_for_an_outsider(whole):
            return Settled(Settles.ASIDE)
        if is_beside_the_card(self.marked(text), waiting):
            alone = self.read(text)
            return (
                Settled(Settles.NEW, alone.readings, alone.asked)
                if is_a_command(alone)
                else Settled(Settles.ASIDE)
            )
        if on_leave := excused(whole, waiting):
            return complete(Settles.AMEND, on_leave, whole.branch)
        who_came = tells_who_came(whole, waiting) or _why_they_were_away(whole, waiting)
        if who_came is not None:
            return with_changes(Settles.AMEND, self.marked(who_came), waiting)
        if asks_for_notice(text) and with_notice(waiting.readings, text) != list(waiting.readings):
            return Settled(Settles.AMEND, waiting.readings)
        if signed_in := as_signed_in(whole, waiting):
            return complete(Settles.ANSWER, signed_in, whole.branch)
        kept = next(filter(None, (rule(whole, waiting) for rule in _WHAT_STAYS)), ())
        kept = kept or with_one_changed(whole.words, self.marked, waiting)
        if kept:
            return complete(Settles.AMEND, kept, whole.branch)
        if changes_it(whole, waiting):
            changed = with_changes(Settles.AMEND, whole, waiting)
            return (
                Settled(Settles.ASIDE)
                if tuple(with_notice(changed.readings, text)) == waiting.readings
                else changed
            )
        alone = self.read(text)
        said = self.marked(text)
        how = what_it_is(text, said, whole, alone, waiting)
        if _puts_the_offer_right(how, alone, waiting):
            return with_changes(Settles.AMEND, said, replace(waiting, question="", choices=()))
        to_an_offer = picked(text, how, alone, waiting, said.branch)
        if to_an_offer is not None:
            return to_an_offer
        if (
            how is Settles.NEW
            and not waiting.question
            and is_of_that_plan(said.words, alone.readings, waiting.readings)
        ):
            told = to_be_told(waiting.readings)
            return Settled(Settles.AMEND, tuple(told))  # and never a notice of the time that it had before
        if how is Settles.NEW:
            return Settled(Settles.NEW, alone.readings, alone.asked)
        if how is Settles.CONFIRM:
            return Settled(how, waiting.readings)
        if how is Settles.AMEND:
            return with_changes(how, said, waiting)
        return self._answered(text, said) if how is Settles.ANSWER else Settled(how)

    def _as_his_own(self, text: str) -> Reading | None:
        card, *others = self.waiting.readings or (Reading(Intent.OTHER),)
        is_a_colleagues = card.intent is Intent.LEAVE and "name" in card.slots and not self.waiting.question
        if others or not is_a_colleagues or not is_rather_his_own(self.marked(text)):
            return None
        return Reading(card.intent, {slot: one for slot, one in card.slots.items() if slot != "name"})

    def _answered(self, text: str, said: Said) -> Settled:
        waiting = self.waiting
        if "branch" in wanted(waiting.question) and not waiting.choices and _A_NUMBER.fullmatch(said.text):
            said = self.marked(f"{said.words.rstrip('。')}支部")
        places = meant(text, said, waiting, self.marked)
        choices = [waiting.choices[place] for place in places]
        if len(choices) == 1:
            return with_the_rest(said, waiting, self._chosen(choices[0]))
        named = said.named() if waiting.name_into and not choices else []
        if waiting.name_into and (choices or len(named) == 1):
            who = "和".join(one.label for one in choices) or named[0].name
            return self._meant(waiting.name_into.replace(BLANK, who))
        if (
            waiting.name_into and waiting.readings[0].intent is Intent.LEAVE
        ):  # never his own for want of a name
            return Settled(
                Settles.ANSWER, waiting.readings, Asked(waiting.question, name_into=waiting.name_into)
            )
        if choices:
            each = together([self._chosen(one).readings[0] for one in choices])
            return complete(Settles.ANSWER, (*each, *waiting.readings[1:]), said.branch)
        return with_changes(Settles.ANSWER, said, waiting)

    def _chosen(self, choice: Choice) -> Settled:
        waiting = self.waiting
        of_an_offer = taken(choice, self.branch)
        if of_an_offer is not None:
            return of_an_offer
        if choice.sentence:
            return self._meant(choice.sentence)
        if choice.slots:
            first, *others = waiting.readings
            laid_over = Reading(first.intent, {**first.slots, **choice.slots})
            others = [on_the_same_days(one, laid_over) for one in others]
            return complete(Settles.ANSWER, (laid_over, *others), self.branch)
        return with_changes(Settles.ANSWER, self.marked(choice.label), waiting)

    def _meant(self, sentence: str) -> Settled:
        """What was said first, with the one word put right that was asked about."""
        read = self.read(sentence)
        return Settled(Settles.ANSWER, read.readings, read.asked)
