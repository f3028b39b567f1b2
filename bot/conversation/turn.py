"""One turn of a conversation: who speaks, what the message is to what waited, which handlers reply.

There is no dialogue state machine: between two messages at most one thing is kept, a card to confirm or a question
(bot/conversation/waiting.py). What a message is to it is decided once, by the language (Reader.settle).
"""

from dataclasses import replace
from functools import partial

from bot import refusals
from bot.affairs.house import House
from bot.chat import ENTERED, NOTHING, TAKE_YOUR_TIME, Incoming, Reply
from bot.conversation import (
    asked_and_urged,
    binding,
    every_question,
    in_a_group,
    in_pieces,
    just_shown,
    known_by_its_scene,
    last_exchange,
    last_looks,
    last_question,
    only_spoken_of,
    open_question,
    pages,
    row_apart,
    same_subject,
    thread_kept,
    unanswered,
    waiting,
    whom,
    without_a_scene,
)
from bot.conversation.as_typed import or_as_typed
from bot.conversation.handling import own_matter, together
from bot.conversation.hearing import Heard, Listener, MustWrite
from bot.conversation.in_context import InContext
from bot.conversation.in_private import discreetly, inviting
from bot.conversation.lapsing import unnoticed, with_word_of
from bot.conversation.no_question import is_of_what_waits
from bot.conversation.one_after_another import OneAfterAnother, may_be_several
from bot.conversation.router import Message, Router
from bot.conversation.second_try import or_rather
from bot.conversation.spelt_out import spelt_out
from bot.conversation.to_its_handler import straight_to_it
from bot.domain.people import Roster
from bot.domain.refusal import NotOnRoster, Refusal
from bot.language.cards.on_hold import only_wants_a_moment
from bot.language.intents import Intent
from bot.store.work import Work


class Dialogue:
    """Understands and answers, within the transaction it is given."""

    def __init__(self, router: Router, house: House) -> None:
        self._listener = Listener(router, house)
        self._context = InContext(self._listener)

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
        usual = partial(self._as_a_whole, message, heard, work, may_write=may_write)
        if heard.sense.plain or not last_looks.is_as_he_has_typed_it(message):
            return usual()
        typed, alone = heard.incoming.text, partial(self._one_part, heard, work)
        usual = partial(every_question.answered, message, typed, usual, alone, work, may_write=may_write)
        usual = partial(asked_and_urged.answered, message, typed, usual, alone, work, may_write=may_write)
        return known_by_its_scene.answered(message, typed, usual, work, may_write=may_write)

    def _one_part(self, whole: Heard, work: Work, words: str) -> Reply:
        """Some of its words, with all the looks that a message gets."""
        heard = self.hear(replace(whole.incoming, text=words), whole.roster)
        if heard.speaker is None or not heard.text:
            return NOTHING
        if heard.sense.only_reads:
            self.remember(heard, work)
        return self._as_a_whole(self._listener.message(heard, heard.speaker), heard, work, may_write=True)

    def _as_a_whole(self, message: Message, heard: Heard, work: Work, *, may_write: bool) -> Reply:
        goes_on, is_plain = partial(self._context.goes_on, message, work), bool(heard.sense.plain)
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
            best = partial(self._context.at_its_best, sense=heard.sense, before=before, work=work)
            again = list(thread_kept.second_try(message, best, work))
            usual = partial(or_rather, message, partial(best, message), again, work)
            reply = open_question.beside_a_card(message, heard.sense.understanding, usual, work)
            reply = discreetly(message, in_a_group.not_of_other_branches(message, reply, work), work)
        except Refusal as refused:
            reply = discreetly(message, whom.refusal(message, refused), work)
        if may_write:
            last_exchange.remember(message, reply, work)
        return reply
