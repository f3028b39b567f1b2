"""What teaches which days, lengths and people belong to a matter (bot/language/weighed/sifting.py): those that its right reading holds."""

from collections.abc import Iterator, Sequence

from bot.language.intents import Intent, Reading
from bot.language.marking.items import as_items
from bot.language.marking.said import Said
from bot.language.slots.fills import FILLS, OF_ITEMS, prepared
from bot.language.understand import weigher
from bot.language.weighed import rivals, sifting
from bot.language.weighed.deeds import DEEDS
from bot.language.weighed.matters import matters
from learning.examples import comparable
from learning.tables import Lesson


def lessons(corpus: str, whole: Said, right: Sequence[Reading]) -> Iterator[Lesson]:
    for said, intent in _each_matter(whole, {one.intent for one in right}):
        if intent in DEEDS:
            said = prepared(as_items(said) if intent in OF_ITEMS else said, intent)
            yield from _of_a_matter(corpus, said, intent, right)


def _each_matter(whole: Said, intents: set[Intent]) -> list[tuple[Said, Intent]]:
    """Nothing of a message with several that is not cut as it should be."""
    if len(intents) == 1:
        return [(whole, intent) for intent in intents]
    weigh = weigher(whole)
    parts = [(text, weigh(text)) for text in matters(whole.text, weigh)]
    found = [(whole.part(text), max(weights, key=weights.__getitem__)) for text, weights in parts]
    return found if sorted(intent for _, intent in found) == sorted(intents) else []


def _of_a_matter(corpus: str, said: Said, intent: Intent, right: Sequence[Reading]) -> Iterator[Lesson]:
    """What is in no slot belongs all the same where the reading goes wrong without it: the first of 两天 and 周三."""
    meant = comparable([one for one in right if one.intent is intent])
    kinds = rivals.rivals(said, intent)
    found = FILLS[intent](said.aside()) if kinds else ()
    for among in kinds:
        for one in among:
            belongs = rivals.is_in(right, one, said) or (
                comparable(found) == meant
                and comparable(FILLS[intent](sifting.without(said.aside(), [one], []))) != meant
            )
            words, facts = sifting.noticed(said, intent, one, among, found)
            yield Lesson(corpus, tuple(words), tuple(facts), sifting.BELONGS if belongs else sifting.STRAY)
