"""How likely an answer is the one that was asked for: what is not sure is not said with confidence [talk 27].

The bounds are measured on messages that were not learnt from [decision 32].
"""

from dataclasses import replace

from bot.language.choice.own_words import own_words
from bot.language.exactly import gists
from bot.language.exactly.gists import GIST
from bot.language.intents import WRITES, Intent, Sure, Understanding
from bot.language.marking.said import Said
from bot.language.weighed.which import likely

HARDLY, PROBABLY, CLEAR = -0.3, 0.0, 0.5
"""Below the first a third of such answers fitted, below the second two thirds, above the last nearly all."""
NAMED, A_WORD = 0.25, 4
"""So much speaks for a matter that is called by its own words, or by so few characters that little else can be meant."""
_SAY_SO_THEMSELVES = frozenset({Intent.OTHER, Intent.QUERY_RULE, Intent.QUERY_MATERIAL, "beyond"})
"""These answer that they do not know, where they find nothing."""


def with_sureness(said: Said, read: Understanding) -> Understanding:
    """Of one plain question; all else is as sure as it was."""
    one, *others = read.readings
    matter = one.slots.get(GIST, one.intent)
    if others or read.asked is not None or one.intent in WRITES or matter in _SAY_SO_THEMSELVES:
        return read
    its_own = own_words(matter)
    if its_own.plainly.fullmatch(said.words) or (
        its_own.nothing_but and its_own.nothing_but.fullmatch(said.text)
    ):
        return read
    weight = gists.likeliest(said)[1] if GIST in one.slots else _of_intent(said, one.intent)
    named = its_own.unless_clear.search(said.words)
    if weight < CLEAR and named is None:
        return replace(read, sure=Sure.HARDLY)
    weight += NAMED * (bool(named and named[0]) or len(said.words) <= A_WORD)
    return replace(
        read, sure=Sure.HARDLY if weight < HARDLY else Sure.PROBABLY if weight < PROBABLY else Sure.QUITE
    )


def _of_intent(said: Said, intent: Intent) -> float:
    """One that is not the likeliest was named in so many words."""
    weights = likely(said)
    return weights[intent] if intent is max(weights, key=weights.__getitem__) else CLEAR
