"""What teaches to whom a word is to be passed on, and which it is (bot/language/weighed/relays.py)."""

from collections.abc import Iterator

from bot.domain.people import Person
from bot.language.exactly import addressing
from bot.language.exactly.gists import GISTS
from bot.language.intents import Intent
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed import relays
from bot.language.weighed.free_words import Told, is_weighed
from bot.language.weighed.relays import Stretch
from bot.language.weighed.weighing import YES
from learning import conversations, free_words, gists, ways
from learning.reader import at_home, messages
from learning.tables import Lesson, Made, learnt, yes_or_no

FACT, FAINT = 0.25, 0.088
MEANT = 2
"""Few of all names, and of all places, are the one; each counts so much more."""


def of_a_relay(speaker: Person, to: str, text: str) -> Iterator[Lesson]:
    """The last time that he is named outside the word is the one that asks for it."""
    by = conversations.reader()
    if to == conversations.NOBODY:
        yield from _of_nobody(by.marked(text, speaker, ways.WEDNESDAY), MEANT)
    for one in free_words.example(by, Told.RELAY, speaker, text) if to != conversations.NOBODY else ():
        said, word = one.said, Stretch(one.spans[0].start, one.spans[0].end)
        seen = [(named, noticed) for named, noticed in addressing.noticed(said)]
        meant = [
            named
            for named, _ in seen
            if (named.name or named.to) in to.split(",") and not word.start <= named.place.start < word.end
        ]
        twice = len(meant) > len(to.split(","))
        for named, noticed in seen:
            if not (twice and named in meant[:-1]):
                yield yes_or_no(noticed, named in meant, MEANT if named in meant else 1)
        if meant and (meant[-1].place.end <= word.start or meant[0].place.start >= word.end):
            first = meant[-1] if twice else meant[0]
            yield from _of_its_ends(
                addressing.lettered(said), Stretch(first.place.start, meant[-1].place.end), word
            )


def _of_its_ends(text: str, who: Stretch, word: Stretch) -> Iterator[Lesson]:
    for side in (Stretch(0, who.start), Stretch(who.end, len(text))):
        for at, noticed in relays.beginnings(text, who, side):
            yield yes_or_no(noticed, at == word.start, MEANT if at == word.start else 1)
    end = len(text[: word.end].rstrip(relays.PAUSES))
    for at, noticed in relays.endings(
        text, who, Stretch(word.start, len(text) if word.start >= who.end else who.start)
    ):
        yield yes_or_no(noticed, at == end, MEANT if at == end else 1)


def _of_nobody(said: Said, counts: float = 1) -> Iterator[Lesson]:
    return (yes_or_no(noticed, False, counts) for _, noticed in addressing.noticed(said) if is_weighed(said))


def _of_other_matters() -> Iterator[Said]:
    """Reminders and notices are left out: their labels do not tell whether they are words for somebody."""
    by, home = conversations.reader(), at_home()
    yield from (said for _, said, meant in messages() if _EITHER.isdisjoint(one.intent for one in meant))
    for one in conversations.of_one_matter():
        if one.intent not in _EITHER and one.gist != "relay":
            yield by.marked(one.text, one.speaker, one.at)
    for text, gist in gists.examples().items():
        if gist in GISTS and GISTS[gist][0] not in _EITHER and gist != "relay":
            yield home.marked(text, ways.SECRETARY, ways.WEDNESDAY)


_ASKS_FOR_IT = phrase(f"(?:^|[，。 你请烦]|[帮替]我)(?:转告|告诉|[跟给和]{NAME}(?:[说讲]|[带捎]))")
"""Nor do those of a leave with a messenger, or of small talk."""
_EITHER = frozenset({Intent.NOTIFY, Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})


def tables() -> Made:
    taught = [one for relay in conversations.words_passed_on() for one in of_a_relay(*relay)]
    taught += [one for said in _of_other_matters() if not said.has(_ASKS_FOR_IT) for one in _of_nobody(said)]
    yield relays.TABLE, learnt(taught, FACT, FAINT, only=YES)
