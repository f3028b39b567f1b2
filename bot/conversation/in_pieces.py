"""One matter that is sent as several short messages in a row is read as one, and shown [decision 115].

The words are kept for two minutes, and only while nothing has been written of them.
"""

from dataclasses import dataclass, replace
from datetime import timedelta

from bot.chat import Reply
from bot.conversation import last_question
from bot.conversation.handling import own_matter
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.utterance import Readings
from bot.language.context import how_it_went, in_pieces
from bot.language.context.openers import is_its_topic
from bot.language.context.standing_apart import is_a_matter
from bot.language.intents import WRITES, Intent, PartSaid, Slots, Understanding
from bot.language.marking import mood
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

IN_A_ROW = timedelta(minutes=2)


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


def remember(message: Message, before: str, reply: Reply, work: Work, *, wrote: bool) -> None:
    """A matter that takes the place of another begins anew; a question, a yes, a no and a change end it."""
    if message.address.chat:
        return
    piece = clean(message.text)
    goes_on = before and not how_it_went.takes_the_place_of_another(reply.text)
    words = in_pieces.as_one(before, piece) if goes_on else piece
    is_open = not wrote and in_pieces.may_begin(piece) and not mood.asks(piece) and is_his_own(message)
    if is_open and in_pieces.may_be_kept(words):
        work.pending.put(Pending(_place(message), "", words, [], "", message.at, message.at + IN_A_ROW))
    else:
        work.pending.drop(_place(message))


@dataclass(frozen=True, slots=True)
class Pieces:
    """What they are read as: the `earlier` ones, the last `alone`, and the `whole`."""

    earlier: Readings
    alone: Readings
    whole: Readings

    def are_missed_by(self, usual: Tried) -> bool:
        """It has made little of the last piece, something else, or a card without what the others have told."""
        deed, adds = self.whole[0].intent, self.whole != self.earlier
        if usual.is_poor:
            return adds
        if usual.wrote:
            is_another_deed = deed is not self.earlier[0].intent or how_it_went.has_logged_own_study(
                usual.reply.text
            )
            return adds and is_another_deed and self.whole != self.alone
        if not usual.waits or usual.waits[0].intent is not deed:
            return adds
        return len(usual.waits) < len(self.whole) or self._is_less(usual.waits[0].slots)

    def _is_less(self, card: Slots) -> bool:
        told = self.whole[0].slots
        if self.whole[0].intent is Intent.NOTIFY:
            had, has, is_to_have = (
                str(one.get(WORDS) or one.get("note") or "") for one in (self.earlier[0].slots, card, told)
            )
            if had in is_to_have and len(has) < len(is_to_have):
                return True
        return any(name in told and name not in card for name in _NOT_TO_BE_LOST) or (
            "date" in self.earlier[0].slots
            and self.earlier[0].slots["date"] == told.get("date") != card.get("date", told.get("date"))
        )


_NOT_TO_BE_LOST = ("leave", "absent", "late", "unpaid", "minutes", "time", "branch")


def as_one_message(message: Message, alone: Understanding, before: str, work: Work) -> list[SecondTry]:
    """Nothing where the pieces make no one deed, or this one is a matter of its own."""
    if not before:
        return []
    text, read = in_pieces.as_one(before, clean(message.text)), message.reader.closely
    whole = read(text, message.sender, message.at)
    deeds = {one.intent for one in whole.readings}
    if len(deeds) != 1 or not deeds <= WRITES or whole.parts or whole.turned:
        return []
    pieces = Pieces(read(before, message.sender, message.at).readings, alone.readings, whole.readings)
    if _stands_alone(message, alone, pieces):
        return []

    def answer() -> Reply:
        work.pending.drop(str(message.address))
        return own_matter(replace(message.about(PartSaid(text, whole)), is_pieced=True), whole, work)

    return [SecondTry(pieces.are_missed_by, answer)]


def _stands_alone(message: Message, alone: Understanding, pieces: Pieces) -> bool:
    """A question does, unless it is what somebody was to be asked; and so does a plain matter of another kind."""
    said, deed, told = (
        message.reader.whole(message.text, message.sender, message.at),
        pieces.whole[0],
        alone.readings[0],
    )
    if mood.asks(said.words) or (last_question.is_one(told) and in_pieces.has_a_question_word(said.words)):
        return not {WORDS, "names"} <= deed.slots.keys() or any(WORDS in one.slots for one in pieces.earlier)
    lacks_its_time = told.slots.get("what") == "remind_me" and "date" not in told.slots
    if lacks_its_time or (told.intent is Intent.LOG_STUDY and is_its_topic(said)):
        return False
    return is_a_matter(alone, said) and (told.intent is not deed.intent or deed.intent is Intent.NOTIFY)


def _place(message: Message) -> str:
    return f"{message.address}+"
