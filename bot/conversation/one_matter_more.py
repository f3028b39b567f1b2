"""八支部查完了，台账给1.7: one clause is a matter that the whole was not read as [decision 93].

It is taken out only if the other words say, without it, what the whole said. Both are then shown before they are written.
"""

from collections.abc import Callable, Sequence

from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.conversation.runs import Run, Runs
from bot.conversation.scene import in_scene
from bot.language.context import left_beside, naming, stretches
from bot.language.context.naming import Thing
from bot.language.context.stretches import Snippet
from bot.language.intents import PartSaid, Understanding
from bot.store.work import Work


def one_matter_more(
    message: Message, things: Sequence[Thing], as_usual: Callable[[], Sequence[Understanding]], work: Work
) -> tuple[PartSaid, ...]:
    """Ready for their handlers, in the order in which they were said; nothing where no clause is such."""
    said = message.reader.marked(message.text, message.sender, message.at)
    branches = naming.loosely(said, message.roster) if message.sender.roles else []
    pieces = stretches.pieces(said.words, [*naming.things_in(said, things), *branches])
    if not 1 < len(pieces) <= stretches.MOST or not left_beside.may_hold_one(said.words):
        return ()
    runs = Runs(message, pieces, things)
    for at, piece in enumerate(pieces):
        run = runs.run([piece]) or _by_the_scene(message, piece, work)
        if run is None or not left_beside.is_left(run.readings, pieces, at, as_usual()):
            continue
        rest = said_alone(message, left_beside.without(pieces, at), work)
        clause = PartSaid(run.words, Understanding(run.readings))
        if left_beside.says_the_same(rest.understanding, as_usual()):
            return tuple(map(_shown_first, (rest, clause) if at else (clause, rest)))
        if left_beside.is_only_a_remark(rest.understanding, as_usual()):
            return (_shown_first(clause),)
    return ()


def _by_the_scene(message: Message, piece: Snippet, work: Work) -> Run | None:
    """支委会改成4点, 明天可以参加了: of the plan, or the leave, that there is."""
    words = stretches.joined([piece])
    if not left_beside.may_need_the_scene(words):
        return None
    found = said_alone(message, words, work).understanding
    said = message.reader.marked(words, message.sender, message.at)
    return Run([piece], words, found.readings) if left_beside.is_told_by_the_scene(found, said) else None


def said_alone(message: Message, words: str, work: Work) -> PartSaid:
    """Some words of a message, in its scene."""
    alone = PartSaid(words, message.reader.closely(words, message.sender, message.at))
    return PartSaid(words, in_scene(message.about(alone), alone.understanding, work, message.reader))


def _shown_first(part: PartSaid) -> PartSaid:
    return PartSaid(part.text, Understanding(tuple(map(shown_first, part.understanding.readings))))
