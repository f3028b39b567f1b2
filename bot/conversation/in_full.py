"""A message that packs several sentences into one is read sentence by sentence, and shown before it is written [decision 128]."""

from collections.abc import Sequence

from bot.conversation.for_others import shown_first
from bot.conversation.last_look import BARE
from bot.conversation.one_matter_more import said_alone
from bot.conversation.read_anew import AsUsual, is_his_own, plainly_read
from bot.conversation.router import Message
from bot.language.choice.carried_over import in_the_same_week
from bot.language.context import side_by_side
from bot.language.context.numbered_points import is_a_whole_matter, numbered_points
from bot.language.context.spelled_out import may_spare_words, spelled_out
from bot.language.context.standing_apart import only_whether
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Sure, Understanding
from bot.language.marking.said import Said
from bot.language.pruning.row_by_row import timetable
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.work import Work


def sentence_by_sentence(message: Message, as_usual: AsUsual, work: Work) -> tuple[PartSaid, ...]:
    """Nothing unless each is plain by itself, and the usual reading says something else."""
    if not is_his_own(message) or not may_spare_words(message.text):
        return ()
    if timetable(_marked(message, message.text)):
        return ()  # the reader has taken it row by row
    if _marked(message, message.text).has_a_framed_day():
        return ()
    for sentences in spelled_out(_marked(message, message.text)):
        parts = _each_alone(message, sentences, work)
        found = _readings(message, parts)
        if parts and len(found) == len(parts) and side_by_side.are_distinct_deeds(found):
            return parts if side_by_side.is_better(found, plainly_read(as_usual), ("reason", "note")) else ()
    for sentences in side_by_side.halves(_marked(message, message.text)):
        parts = _each_alone(message, sentences, work)
        if parts and _stand_apart(message, *parts):
            found, usual = _readings(message, parts), plainly_read(as_usual)
            is_better = side_by_side.is_better(found, usual) and not side_by_side.loses_a_deed(found, usual)
            return parts if is_better else ()
    return ()


def point_by_point(message: Message, as_usual: AsUsual, work: Work) -> tuple[PartSaid, ...]:
    """Of a numbered list of matters of several kinds [decision 174]."""
    points = numbered_points(clean(message.text)) if is_his_own(message) else []
    parts = _each_alone(message, points, work)
    firsts = [one.understanding.readings[0] for one in parts]
    are_whole = all(
        is_a_whole_matter(_marked(message, one.text), one.understanding.readings[0]) for one in parts
    )
    if not are_whole or len({(one.intent, one.slots.get("what")) for one in firsts}) < 2:
        return ()
    its_words = ("topic", "note", WORDS, "event", "to", "what")
    return (
        parts if side_by_side.is_better(_readings(message, parts), plainly_read(as_usual), its_words) else ()
    )


def _each_alone(message: Message, sentences: Sequence[str], work: Work) -> tuple[PartSaid, ...]:
    """Only the bare 签到 with which he begins needs no card."""
    parts: list[PartSaid] = []
    for words in sentences:
        found = said_alone(message, words, work).understanding
        if not _is_plain(found):
            return ()
        is_here = not parts and found == Understanding((Reading(Intent.CHECK_IN),)) and len(words) <= BARE
        parts.append(
            PartSaid(words, found if is_here else Understanding(tuple(map(shown_first, found.readings))))
        )
    return tuple(parts)


def _is_plain(read: Understanding) -> bool:
    """Whether it is meant is asked by its card, and a plan knows its own day."""
    if read.parts or read.sure is Sure.HARDLY or len({one.intent for one in read.readings}) != 1:
        return False
    first, asked = read.readings[0], read.asked
    if asked is None or first.intent not in WRITES:
        return asked is None
    is_of_a_plan = first.intent in (Intent.MOVE_MEETING, Intent.CANCEL_MEETING) and asked.lacks == "date"
    return is_of_a_plan or only_whether(read)


def _stand_apart(message: Message, first: PartSaid, second: PartSaid) -> bool:
    one, other = first.understanding.readings[-1], second.understanding.readings[0]
    return side_by_side.stand_apart(_marked(message, first.text), one, _marked(message, second.text), other)


def _readings(message: Message, parts: Sequence[PartSaid]) -> list[Reading]:
    """A sentence by itself is no better for having lost the week that was named before it."""
    each = tuple(one for part in parts for one in part.understanding.readings)
    return list(in_the_same_week(_marked(message, message.text), each))


def _marked(message: Message, words: str) -> Said:
    return message.reader.marked(words, message.sender, message.at)
