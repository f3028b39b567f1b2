"""A meeting is answered without its agenda, which is then put on its card word for word [decision 238]."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import together
from bot.conversation.hearing import MustWrite
from bot.conversation.its_stages import STEPS
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, SecondTry, Tried, or_rather, tried
from bot.language.context import how_it_went
from bot.language.intents import SAID, Intent, Reading
from bot.language.pasted.agenda import Agenda
from bot.language.pasted.with_agenda import (
    has_the_words,
    is_as_good,
    is_its_meeting,
    onto,
    told_with_it,
)
from bot.store.pendings import Pending
from bot.store.work import Work

Alone = Callable[[str], Reply]


def on_its_card(
    message: Message, typed: str, usual: Callable[[], Reply], alone: Alone, work: Work, *, may_write: bool
) -> Reply:
    """Nothing is written by it. `alone` answers some words as if they were all that he has said.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    agenda = told_with_it(typed, marked) if message.sender.offices else None
    if agenda is None:
        return usual()
    if not may_write:
        raise MustWrite
    without = partial(alone, agenda.frame)
    waits = _what_its_frame_leads_to(message, agenda, without, work)
    if waits is None:
        return usual()
    meeting = _WithItsAgenda(message, agenda, waits, work)
    answer = meeting.card if waits.shown else partial(meeting.asked_for_the_rest, without)
    return or_rather(message, usual, [SecondTry(meeting.is_better_than, answer)], work)


def _what_its_frame_leads_to(
    message: Message, agenda: Agenda, without: Instead, work: Work
) -> Pending | None:
    """The card of that one meeting, or the question for what it lacks. None where more than its frame is left."""
    before = waiting.current(message, work)
    with work.savepoint(keep=False):
        frame, waits = tried(message, without, work), waiting.current(message, work)
    if (
        frame.wrote
        or frame.is_poor
        or waits is None
        or waits == before
        or not is_its_meeting(frame.waits, agenda)
    ):
        return None
    topic = frame.waits[0].slots.get("topic")
    has_more = waits.shown and not how_it_went.is_only_a_card(frame.reply.text)
    return None if has_more or (agenda.may_be_its_topic and topic and topic in agenda.frame) else waits


@dataclass(slots=True)
class _WithItsAgenda:
    """`plans`: meetings that it has decided on, which the usual answer has offered to plan."""

    message: Message
    agenda: Agenda
    waits: Pending
    work: Work
    plans: list[Reading] = field(default_factory=list)

    @property
    def frame(self) -> Reading:
        return waiting.waits(self.waits).readings[0]

    @property
    def is_held(self) -> bool:
        return self.frame.intent is Intent.LOG_MEETING

    def is_better_than(self, usual: Tried) -> bool:
        agenda, shown, first = self.agenda, usual.reply.text, usual.waits[:1]
        is_that_one = [one.intent for one in first] == [self.frame.intent]
        if how_it_went.misses_a_name(shown):
            return False
        if not self.waits.shown:  # a frame that lacks something may be of anything: 经支委会研究，…
            leads_no_further = usual.is_poor or (is_that_one and not how_it_went.is_a_card(shown))
            return agenda.is_announced and not usual.wrote and leads_no_further and "date" in self.frame.slots
        if usual.wrote or not how_it_went.is_a_card(shown):
            return (agenda.is_announced or usual.is_poor) and (self.is_held or agenda.is_certain)
        if not usual.waits[1:]:
            if is_that_one:
                return not is_as_good(first[0].slots, self.frame.slots, shown, agenda)
            return agenda.is_announced and not has_the_words([shown], agenda)
        if (
            is_that_one
            and agenda.has_decided
            and first[0].slots.get("event") == self.frame.slots.get("event")
        ):
            self.plans = [one for one in usual.waits[1:] if one.intent is Intent.PLAN_MEETING]
        return agenda.is_announced

    def card(self) -> Reply:
        return together(
            replace(self.message, text=self.agenda.frame), [self._whole(), *self.plans], self.work
        )

    def asked_for_the_rest(self, without: Instead) -> Reply:
        asked, whole = without(), self._whole()
        kept = [{"intent": whole.intent.value, "slots": dict(whole.slots)}]
        self.work.pending.put(replace(self.waits, readings=kept))
        return asked

    def _whole(self) -> Reading:
        """Its stages are told by all the words; and what it has dealt with takes the place of what was announced."""
        gone = (STEPS, "topic", "more_topics") if self.agenda.may_be_its_topic else (STEPS,)
        slots = {name: one for name, one in self.frame.slots.items() if name not in gone}
        words = onto(slots, self.agenda, self.message.roster.all_names, is_held=self.is_held)
        return Reading(self.frame.intent, {**slots, **words, SAID: self.message.text})
