"""A message beside what waits, what was set aside, and what was asked last: the ways to take it, in their order."""

from dataclasses import replace
from functools import partial

from bot import wording
from bot.chat import NOTHING, Incoming, Reply
from bot.conversation import (
    among_cards,
    answer_and_change,
    asked_along,
    asked_back,
    called_off,
    faults_changed,
    in_pieces,
    last_question,
    last_year,
    loosely_changed,
    matter_in_hand,
    meant,
    not_of_it,
    out_of_sight,
    said_anew,
    same_subject,
    set_aside,
    short_question,
    unanswered,
    waiting,
    what_follows,
    while_asked,
    without_a_scene,
    worked_out,
    worries,
)
from bot.conversation.beside_what_waits import beside_what_waits
from bot.conversation.branch_in_hand import has_turned_to_another
from bot.conversation.calling_back import called_back, never_confirmed
from bot.conversation.card_reworded import (
    as_a_yes,
    come_back_to,
    for_other_people,
    of_those_on_leave,
    to_another_star,
    with_another_plan,
)
from bot.conversation.change_by_change import ChangeByChange
from bot.conversation.following_up import has_asked_since, of_our_list, of_the_list
from bot.conversation.handling import as_it_is_read, own_matter, together
from bot.conversation.hearing import Listener, Sense
from bot.conversation.in_a_row import InARow
from bot.conversation.lapsing import YES_OR_NO, not_lapsed
from bot.conversation.leave_ruled import relents
from bot.conversation.leaves_sorted import with_those_on_the_card
from bot.conversation.misunderstood import Misunderstood
from bot.conversation.no_answer import second_thought
from bot.conversation.no_question import is_of_what_waits, is_offered, points_at_one
from bot.conversation.put_off import at_another_moment, not_out_yet
from bot.conversation.redrafting import with_other_words
from bot.conversation.router import Message
from bot.conversation.scene import takes_back
from bot.conversation.second_tries import second_tries
from bot.conversation.second_try import or_rather
from bot.conversation.settled import what_comes_of_it
from bot.conversation.those_shown import of_those_shown
from bot.conversation.to_what_waits import what_it_is_to_it
from bot.domain.refusal import NothingPending
from bot.language.choice.offering import only_asks
from bot.language.intents import (
    Intent,
    PartSaid,
    Understanding,
)
from bot.language.marking.cues import Cue
from bot.store.pendings import Pending
from bot.store.work import Work


class InContext:
    def __init__(self, listener: Listener) -> None:
        self._listener = listener

    def at_its_best(self, message: Message, sense: Sense, before: str, work: Work) -> Reply:
        """As usual; else as a piece of the words `before` it, or as a change of the plan in hand."""
        alone, noted = sense.understanding, work.audit.noted
        waits, goes_on = waiting.current(message, work), partial(self.goes_on, message, work)
        if waits is None and same_subject.is_of_the_list_before(message, work):
            return Reply(same_subject.WHICH_OF_THEM)
        if waits is not None and (
            told := while_asked.answered(message, waits, work)
            or answer_and_change.answered(message, waits, goes_on, work)
        ):
            return told
        if waits is not None and not_of_it.is_a_remark_beside_it(message, waits):
            return Reply(waiting.keeps_waiting(waits))
        if waits is not None and unanswered.is_left(waits, message, alone, work):
            with work.savepoint():
                return own_matter(message, alone, work)
        pieces = in_pieces.Pieces(message, alone, before, waits, work)
        others = second_tries(message, alone, waits, pieces, goes_on, work)
        usual = partial(or_rather, message, lambda: self._in_context(message, sense, work), others, work)
        if sense.only_asks and not is_of_what_waits(message, before, work, may_write=True):
            usual = partial(self._as_a_question, message, alone, work)
        if waits is not None:
            usual = partial(ChangeByChange(message, waits, goes_on, work).answered, usual)
            usual = partial(loosely_changed.answered, message, waits, usual, goes_on, work)
        else:
            usual = partial(worked_out.answered, message, usual, goes_on, work)
        if sense.meant is not None:
            reply = Misunderstood(message, sense.meant, waits, goes_on, work).answered(usual)
        elif sense.halves is not None and waits is None:
            reply = asked_along.AskedAlong(message, alone, sense.halves, goes_on, work).answered(usual)
        elif (sense.is_short or sense.is_partial) and (waits is None or not_of_it.is_a_guess(waits)):
            by_its_point = (
                partial(short_question.answered, message, usual, goes_on, work) if sense.is_short else usual
            )
            reply = (
                same_subject.answered(message, by_its_point, goes_on, work)
                if sense.is_partial and not _may_choose(message, waits)
                else by_its_point()
            )
        else:
            reply = asked_along.after_the_yes(message, waits, usual, goes_on, work)
        pieces.remember(reply, wrote=work.audit.noted > noted)
        return reply

    def _as_a_question(self, message: Message, understanding: Understanding, work: Work) -> Reply:
        last_question.remember(message.address, message.text, understanding, message.at, work)
        return own_matter(message, understanding, work)

    def _in_context(self, message: Message, sense: Sense, work: Work) -> Reply:
        """Beside what waits, what was set aside, and what was asked last.

        Raises:
            NothingPending: a yes or a no, and nothing waits for it.
        """
        pending, reader = not_lapsed(message, work), message.reader
        understanding = sense.understanding
        if pending is not None and out_of_sight.is_for_those_listed_since(message, pending, work):
            pending = None
        if pending is not None and (other := out_of_sight.problem_asked_about(message, pending)):
            return as_it_is_read(message, other, work)
        if pending is None and (plainly := last_question.in_full(message, work)):
            return self.goes_on(message, work, plainly)
        if notice := not_out_yet(message, understanding, pending, work):
            return together(message, [notice], work)
        if pending is not None and (verdicts := with_those_on_the_card(message, pending, work)):
            work.pending.drop(pending.address)
            return together(message, verdicts, work)
        if told := (
            never_confirmed(message, pending, work)
            or called_off.the_card(message, pending, partial(self.goes_on, message, work), work)
            or called_off.the_other_meeting(message, pending, work)
            or among_cards.answered(message, pending, work)
            or faults_changed.answered(message, understanding, pending, work)
            or matter_in_hand.answered(message, understanding, pending, work)
        ):
            return told
        if pending is not None and (
            plain := to_another_star(message, pending, work)
            or at_another_moment(message, pending)
            or with_another_plan(message, pending)
            or as_a_yes(message, pending)
            or come_back_to(message, pending)
            or for_other_people(message, pending)
            or of_those_on_leave(message, pending, work)
            or with_other_words(message, pending, work)
            or asked_back.answer(message, understanding, pending, work)
        ):
            return what_comes_of_it(message, understanding, pending, plain, work)
        if told := what_follows.answered(message, understanding, pending, work):
            return told
        if pending is None and (told := worries.answered(message, understanding, work)):
            return told
        if (pending is None or has_asked_since(message, pending, work)) and (
            listed := of_the_list(message, understanding, work) or of_our_list(message, work)
        ):
            last_question.remember(message.address, message.text, listed[1], message.at, work)
            with work.savepoint():
                return as_it_is_read(*listed, work)
        if pending is None and (of_them := of_those_shown(message, work)):
            with work.savepoint():
                return as_it_is_read(message.about(PartSaid(message.text, of_them)), of_them, work)
        if message.address.chat and not_of_it.is_to_the_group(message, pending, work):
            return NOTHING
        if pending is None and (elsewhere := not_of_it.waits_in_private(message, work)):
            return elsewhere
        if pending is not None and not_of_it.is_to_another_answer(message, pending, work):
            return Reply(waiting.keeps_waiting(pending))
        if pending is not None and (rather := second_thought(message, understanding, pending, work)):
            return rather
        if pending is not None and (both := self._in_a_row(message, pending, work)):
            return (
                set_aside.with_reminder(message, both, work)
                if waiting.current(message, work) is None
                else both
            )
        back = called_back(message, understanding, work, reader)
        if back is not None:
            with work.savepoint():
                return set_aside.once_more(message, together(*back, work))
        if (
            pending is None
            and message.intent in YES_OR_NO
            and not (takes_back(message, work) or relents(message, work))
        ):
            if message.says(Cue.GIVES_UP_CHANGING):
                return Reply(wording.LEFT_AS_IT_WAS)
            raise NothingPending
        new = (
            sense.goes_on and not points_at_one(message, pending) and not has_turned_to_another(message, work)
        )
        goes_on = last_question.continued(message, pending, work, reader) if new else None
        if goes_on is not None:
            message, understanding, pending = goes_on, Understanding((goes_on.reading,)), None
        named = meant.by_name(message, understanding, work) if goes_on is None else None
        if named is None and (goes_on is None or goes_on.intent is Intent.OTHER):
            named = said_anew.asked_anew(message, understanding, pending, work)
        if named is not None and (pending is None or not pending.shown or only_asks(named[1])):
            message, understanding = named
        last_question.remember(message.address, message.text, understanding, message.at, work)
        with work.savepoint():
            reply = beside_what_waits(message, understanding, pending, work)
            settled = pending is not None and waiting.current(message, work) is None
            return set_aside.with_reminder(message, reply, work) if settled else reply

    def _in_a_row(self, message: Message, pending: Pending, work: Work) -> Reply | None:
        return InARow(
            message, pending, work, what_it_is_to_it, partial(self.goes_on, message, work)
        ).answered()

    def goes_on(self, message: Message, work: Work, words: str, *, is_pieced: bool = False) -> Reply:
        """Some of its words, as a message that follows it."""
        words = last_year.as_he_has_said(message, words)
        heard = self._listener.hear(Incoming(message.id, message.address, message.at, words), message.roster)
        heard = heard._replace(sense=heard.sense.otherwise or heard.sense)  # it needs its scene
        part = replace(
            self._listener.message(heard, message.sender), is_pieced=is_pieced or message.is_pieced
        )
        return without_a_scene.answered(part, heard.sense, work) or self._in_context(part, heard.sense, work)


def _may_choose(message: Message, guess: Pending | None) -> bool:
    """谁没补学 may be the label of a button."""
    return guess is not None and is_offered(message, guess)
