"""One matter that is sent as several short messages in a row is read as one, and shown [decision 115].

The words count for two minutes, and only while nothing has been written of them.
"""

from dataclasses import dataclass, replace
from datetime import date, timedelta

from bot import wording
from bot.chat import Reply
from bot.conversation import last_question
from bot.conversation.handling import own_matter
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.language.context import how_it_went, in_pieces, replies
from bot.language.context.openers import is_its_topic
from bot.language.context.standing_apart import is_a_matter
from bot.language.context.subject.no_deed import only_wants_to_know
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.marking import mood
from bot.language.marking.said import Said
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Beside, Pending
from bot.store.work import Work

IN_A_ROW = timedelta(minutes=2)
_RULINGS = frozenset({Intent.VERIFY_ITEM, Intent.RETURN_ITEM})


def so_far(message: Message, work: Work) -> str:
    """What he has sent of it; empty where this message cannot go on with it."""
    if message.address.chat or not is_his_own(message) or not in_pieces.may_be_a_piece(clean(message.text)):
        return ""
    kept = work.pending.get(_place(message))
    if kept is None or kept.expires_at <= message.at:
        return ""
    asked = last_question.kept(message, work)
    has_asked_since = asked is not None and asked.asked_at > kept.asked_at and asked.question != message.text
    return "" if has_asked_since else kept.question


def forget(message: Message, work: Work) -> None:
    work.pending.drop(_place(message))


@dataclass
class Pieces:
    """A message, the words `before` it, and what `waits` as it comes; `are_joined` once they have been answered as one."""

    message: Message
    alone: Understanding
    before: str
    waits: Pending | None
    work: Work
    are_joined: bool = False

    @property
    def text(self) -> str:
        return in_pieces.as_one(self.before, clean(self.message.text))

    def second_try(self) -> list[SecondTry]:
        """None where they make no one deed, or the last is a matter of its own."""
        if not self.before or (self.waits is not None and self.waits.fills):
            return []
        whole, earlier = self._read(self.text), self._read(self.before)
        if len({one.intent for one in whole.readings}) != 1 or whole.readings[0].intent not in WRITES:
            return []
        if whole.parts or whole.turned or self._stands_alone(whole.readings[0]):
            return []
        is_needed = (
            self._beside_a_card if self.waits is not None and self.waits.shown else self._without_a_card
        )
        return [SecondTry(lambda usual: is_needed(usual, whole, earlier), lambda: self._as_one(whole))]

    def remember(self, reply: Reply, *, wrote: bool) -> None:
        """Until a card shows them they add up; what is said to a card and is no piece of it ends them."""
        message, piece = self.message, clean(self.message.text)
        if message.address.chat:
            return
        words = self._what_goes_on(piece, reply)
        is_open = (
            words
            and not wrote
            and not how_it_went.has_ended_it(reply.text)
            and in_pieces.may_begin(piece)
            and is_his_own(message)
            and (not self._asks(piece) or how_it_went.has_no_answer(reply.text))
        )
        if is_open and in_pieces.may_be_kept(words):
            self.work.pending.put(
                Pending(_place(message), "", words, [], "", message.at, message.at + IN_A_ROW)
            )
        else:
            forget(message, self.work)

    def _asks(self, piece: str) -> bool:
        is_for_a_rule = [one.intent for one in self.alone.readings] == [Intent.QUERY_RULE] and mood.asks(
            piece
        )
        return is_for_a_rule or only_wants_to_know(piece)

    def _what_goes_on(self, piece: str, reply: Reply) -> str:
        if not self.before or how_it_went.takes_the_place_of_another(reply.text):
            return piece
        if self.waits is not None and self.waits.shown:
            return (
                self.text if self.are_joined or (replies.proposes(reply.text) and piece in reply.text) else ""
            )
        is_its_own = self.waits is None and replies.proposes(reply.text) and not self.are_joined
        return piece if is_its_own and len(piece) > in_pieces.A_WORD else self.text

    def _stands_alone(self, deed: Reading) -> bool:
        said, told = self._marked(self.message.text).in_its_mood(), self.alone.readings[0]
        if mood.asks(said.words) or (
            last_question.is_one(told) and in_pieces.has_a_question_word(said.words)
        ):
            return True
        lacks_its_time = told.slots.get("what") == "remind_me" and "date" not in told.slots
        if lacks_its_time or (told.intent is Intent.LOG_STUDY and is_its_topic(said)):
            return False
        return is_a_matter(self.alone, said) and (
            told.intent is not deed.intent or deed.intent is Intent.NOTIFY
        )

    def _beside_a_card(self, usual: Tried, whole: Understanding, earlier: Understanding) -> bool:
        """A yes, a no and a change hold. Only what plainly goes on is added."""
        piece, before, deed = self._marked(self.message.text), self._marked(self.before), whole.readings[0]
        if deed.intent in _RULINGS:
            return (
                usual.wrote
                and in_pieces.rules_on_what_he_named(piece, before)
                and not _is_of(deed, usual.reply)
            )
        if deed.intent is not earlier.readings[0].intent:
            return False
        if deed.intent is not Intent.NOTIFY:
            return bool(usual.waits) and in_pieces.is_next_in_a_row(piece.words)
        if in_pieces.only_says_whom(before.words):
            return not usual.wrote and in_pieces.says_what_to_do(piece)
        told = usual.waits[0].slots if usual.waits and not usual.is_poor else {}
        has_only_the_piece = (told.get(WORDS) or told.get("note") or "") in piece.words
        return in_pieces.goes_on_with_its_words(piece, before) and has_only_the_piece

    def _without_a_card(self, usual: Tried, whole: Understanding, earlier: Understanding) -> bool:
        """What went before has begun this deed, or only named its matter; and it is lost."""
        deed = whole.readings[0]
        offered = [
            one for choice in (earlier.asked.choices if earlier.asked else ()) for one in choice.readings
        ]
        is_begun = any(one.intent is deed.intent for one in (*earlier.readings, *offered))
        is_begun = is_begun or in_pieces.names_that_deed(self.before, deed.intent)
        if not is_begun and not in_pieces.only_names_its_matter(self._marked(self.before)):
            return False
        if whole.readings in (earlier.readings, self.alone.readings):
            return False
        if (
            usual.wrote
            and how_it_went.has_logged_own_study(usual.reply.text)
            and deed.intent is not Intent.LOG_STUDY
        ):
            return True
        if usual.wrote or replies.proposes(usual.reply.text):
            return is_begun and self._has_lost_its_day(deed, usual.reply)
        return usual.is_poor or (bool(usual.waits) and how_it_went.asks_back(usual.reply.text))

    def _has_lost_its_day(self, deed: Reading, reply: Reply) -> bool:
        day = deed.slots.get("date")
        is_named = (
            self._marked(self.before).names_a_day() and not self._marked(self.message.text).names_a_day()
        )
        return day is not None and is_named and wording.day(date.fromisoformat(str(day))) not in reply.text

    def _as_one(self, whole: Understanding) -> Reply:
        self.work.pending.drop(str(self.message.address))
        reply = own_matter(
            replace(self.message.about(PartSaid(self.text, whole)), is_pieced=True), whole, self.work
        )
        self.are_joined = replies.proposes(reply.text)
        return reply

    def _read(self, text: str) -> Understanding:
        return self.message.reader.closely(text, self.message.sender, self.message.at)

    def _marked(self, text: str) -> Said:
        return self.message.reader.marked(text, self.message.sender, self.message.at)


def _is_of(ruling: Reading, reply: Reply) -> bool:
    """The problem that has been ruled on is of the branch that he named."""
    return how_it_went.has_ruled(reply.text) and all(
        one in reply.text for one in ruling.slots.get("of_branches", ())
    )


def _place(message: Message) -> str:
    return Beside.PIECES.of(message.address)
