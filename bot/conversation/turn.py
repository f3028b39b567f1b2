"""One turn of a conversation: who speaks, what the message is to what waited, which handlers reply.

There is no dialogue state machine: between two messages at most one thing is kept, a card to confirm or a question
(bot/conversation/waiting.py). What a message is to it is decided once, by the language (Reader.settle).
"""

from dataclasses import replace
from functools import partial

from bot import refusals, wording
from bot.affairs.house import House
from bot.chat import ENTERED, NOTHING, TAKE_YOUR_TIME, Incoming, Reply
from bot.conversation import (
    among_cards,
    answer_and_change,
    asked_along,
    asked_back,
    binding,
    called_off,
    faults_changed,
    in_a_group,
    in_pieces,
    just_shown,
    last_exchange,
    last_looks,
    last_question,
    last_year,
    loosely_changed,
    matter_in_hand,
    meant,
    not_of_it,
    only_spoken_of,
    open_question,
    out_of_sight,
    pages,
    row_apart,
    said_anew,
    same_subject,
    set_aside,
    short_question,
    thread_kept,
    unanswered,
    waiting,
    what_follows,
    while_asked,
    whom,
    without_a_scene,
    worked_out,
    worries,
)
from bot.conversation.as_typed import or_as_typed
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
from bot.conversation.hearing import Heard, Listener, MustWrite, Sense
from bot.conversation.in_a_row import InARow
from bot.conversation.in_private import discreetly, inviting
from bot.conversation.lapsing import YES_OR_NO, not_lapsed, unnoticed, with_word_of
from bot.conversation.leave_ruled import relents
from bot.conversation.leaves_sorted import with_those_on_the_card
from bot.conversation.misunderstood import Misunderstood
from bot.conversation.no_answer import second_thought
from bot.conversation.no_question import is_of_what_waits, is_offered, points_at_one
from bot.conversation.one_after_another import OneAfterAnother, may_be_several
from bot.conversation.put_off import at_another_moment, not_out_yet
from bot.conversation.redrafting import with_other_words
from bot.conversation.router import Message, Router
from bot.conversation.scene import takes_back
from bot.conversation.second_tries import second_tries
from bot.conversation.second_try import or_rather
from bot.conversation.settled import what_comes_of_it
from bot.conversation.spelt_out import spelt_out
from bot.conversation.those_shown import of_those_shown
from bot.conversation.to_its_handler import straight_to_it
from bot.conversation.to_what_waits import what_it_is_to_it
from bot.domain.people import Roster
from bot.domain.refusal import NothingPending, NotOnRoster, Refusal
from bot.language.cards.on_hold import only_wants_a_moment
from bot.language.choice.offering import only_asks
from bot.language.intents import (
    Intent,
    PartSaid,
    Understanding,
)
from bot.language.marking.cues import Cue
from bot.store.pendings import Pending
from bot.store.work import Work


class Dialogue:
    """Understands and answers, within the transaction it is given."""

    def __init__(self, router: Router, house: House) -> None:
        self._listener = Listener(router, house)

    def hear(self, incoming: Incoming, roster: Roster) -> Heard:
        """Who speaks and what it means; pure."""
        return self._listener.hear_its_point(incoming, roster)

    def remember(self, heard: Heard, work: Work) -> None:
        """What is asked, for what may go on with it."""
        incoming = heard.incoming
        if self._leans(heard, work):
            return  # the question before it is still needed
        last_question.remember(incoming.address, heard.text, heard.sense.understanding, incoming.at, work)
        if any(one.intent is Intent.HELP and one.slots for one in heard.sense.understanding.readings):
            last_exchange.keep(incoming.address, heard.text, incoming.at, work)

    def _leans(self, heard: Heard, work: Work) -> bool:
        if heard.speaker is None or not heard.sense.is_partial:
            return False
        return same_subject.needs_trying(self._listener.message(heard, heard.speaker), work)

    def turn(self, heard: Heard, work: Work, *, may_write: bool = True) -> Reply:
        """Answer. A refusal undoes what its handler did and becomes a sentence.

        Raises:
            MustWrite: it may not, and the scene made more of a question than its words showed.
        """
        if heard.led_in and work.pending.get(str(heard.incoming.address)):  # 好的 may be its yes
            if not may_write:
                raise MustWrite
            heard = self._listener.hear(replace(heard.incoming, text=heard.led_in), heard.roster)
        if heard.speaker is None or heard.sense.bare or not heard.text:
            return self._as_one(heard, work, may_write=may_write)
        message = self._listener.message(heard, heard.speaker)
        work.acting(
            actor=heard.speaker.account, source=heard.incoming.address.platform, message_id=heard.incoming.id
        )
        goes_on, is_plain = partial(self._goes_on, message, work), bool(heard.sense.plain)
        if card := row_apart.answered(message, goes_on, work, is_plain=is_plain, may_write=may_write):
            return card

        def answer(*, is_pieced: bool) -> Reply:
            each = None
            if not heard.sense.plain and may_be_several(message, heard, work):
                each = OneAfterAnother(message, heard, self._listener, self._alone, work)
            found = each and each.answered(may_write=may_write)
            return found or self._as_one(heard, work, may_write=may_write, is_pieced=is_pieced)

        def alone(words: str, *, is_pieced: bool = False) -> Reply:
            part = self._listener.hear(replace(heard.incoming, text=words), heard.roster)
            return self._alone(part, work) if is_pieced else self._as_one(part, work, may_write=True)

        def in_earnest() -> Reply:
            if not may_write or heard.sense.meant is not None:
                return answer(is_pieced=False)
            return only_spoken_of.unless_it_is(message, heard.sense.halves, answer, work)

        return last_looks.answered(message, heard, in_earnest, alone, work, may_write=may_write)

    def _alone(self, heard: Heard, work: Work) -> Reply:
        if heard.sense.only_reads:
            self.remember(heard, work)
        return self._as_one(heard, work, may_write=True, is_pieced=True)

    def _as_one(self, heard: Heard, work: Work, *, may_write: bool, is_pieced: bool = False) -> Reply:
        heard, turn = spelt_out(heard, self._listener, work), partial(self._turn, is_pieced=is_pieced)
        if not heard.typed:
            return turn(heard, work, may_write=may_write)
        return or_as_typed(heard, work, turn, self._listener, may_write=may_write)

    def _turn(self, heard: Heard, work: Work, *, may_write: bool, is_pieced: bool) -> Reply:
        incoming, speaker = heard.incoming, heard.speaker
        if speaker is None:
            return NOTHING if incoming.event else Reply(refusals.sentence(NotOnRoster(incoming.address.user)))
        if not heard.text and incoming.attachment is None:
            return NOTHING
        work.acting(actor=speaker.account, source=incoming.address.platform, message_id=incoming.id)
        message, noted = self._listener.message(heard, speaker), work.audit.noted
        message = replace(message, is_pieced=True) if is_pieced else message
        lapsed = unnoticed(message, work)
        left = unanswered.left_for(message, heard.sense.understanding, work)
        if (lapsed or left) and not may_write:
            raise MustWrite
        if left is not None:
            unanswered.drop(left, message, work)
        reply = just_shown.taken_for_done(message, work) or just_shown.only_of_some(message, work)
        if reply is None:
            reply = self._reply(heard, message, work, may_write=may_write)
            reply = just_shown.with_what_waits(message, heard.sense.understanding, reply, work)
        if left is not None:
            return unanswered.with_word_of(left, message, reply)
        if lapsed is None:
            return reply
        return with_word_of(lapsed, message, reply, work, wrote=work.audit.noted > noted)

    def _reply(self, heard: Heard, message: Message, work: Work, *, may_write: bool) -> Reply:
        try:
            if heard.sense.understanding.is_secret:  # whatever waits: it is put on no card
                return own_matter(message, heard.sense.understanding, work, may_write=may_write)
            if heard.sense.plain and waiting.current(message, work) is None:
                with work.savepoint():
                    done = straight_to_it(message, work) if heard.sense.bare else None
                    return done or together(message, heard.sense.understanding.readings, work)
            if only_wants_a_moment(message.text) and waiting.current(message, work) is None:
                return TAKE_YOUR_TIME
            bound = binding.answered(message, work)
            if bound is not None:
                return bound
            if told := pages.answered(message, work) or without_a_scene.answered(message, heard.sense, work):
                return discreetly(message, told, work)
            before = in_pieces.so_far(message, work)
            is_plain = heard.sense.only_reads and not self._leans(heard, work)
            if is_plain and not is_of_what_waits(message, before, work, may_write=may_write):
                reply = own_matter(message, heard.sense.understanding, work, may_write=may_write)
                return inviting(reply, message, work) if heard.incoming.event == ENTERED else reply
            if not may_write:
                raise MustWrite
            best = partial(self._at_its_best, sense=heard.sense, before=before, work=work)
            again = list(thread_kept.second_try(message, best, work))
            usual = partial(or_rather, message, partial(best, message), again, work)
            reply = open_question.beside_a_card(message, heard.sense.understanding, usual, work)
            reply = discreetly(message, in_a_group.not_of_other_branches(message, reply, work), work)
        except Refusal as refused:
            reply = discreetly(message, whom.refusal(message, refused), work)
        if may_write:
            last_exchange.remember(message, reply, work)
        return reply

    # ------------------------------------------------------------------ what was waiting

    def _at_its_best(self, message: Message, sense: Sense, before: str, work: Work) -> Reply:
        """As usual; else as a piece of the words `before` it, or as a change of the plan in hand."""
        alone, noted = sense.understanding, work.audit.noted
        waits, goes_on = waiting.current(message, work), partial(self._goes_on, message, work)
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
            return self._goes_on(message, work, plainly)
        if notice := not_out_yet(message, understanding, pending, work):
            return together(message, [notice], work)
        if pending is not None and (verdicts := with_those_on_the_card(message, pending, work)):
            work.pending.drop(pending.address)
            return together(message, verdicts, work)
        if told := (
            never_confirmed(message, pending, work)
            or called_off.the_card(message, pending, partial(self._goes_on, message, work), work)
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
            message, pending, work, what_it_is_to_it, partial(self._goes_on, message, work)
        ).answered()

    def _goes_on(self, message: Message, work: Work, words: str, *, is_pieced: bool = False) -> Reply:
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
