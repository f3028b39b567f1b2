"""不好意思我没说清楚，就是想问下周有没有会: in many words a question is faint, and its own clause speaks louder [talk 27].

Only questions are read so, and only where the whole is in doubt [decision 33].
"""

from collections.abc import Callable
from dataclasses import replace

from bot.language.exactly import gists
from bot.language.exactly.gists import GIST
from bot.language.intents import NONE_OF_THESE, WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking.mood import forwarded, told_to_somebody
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.which import likely

SHORTEST, MOST = 6, 3
"""So many characters a clause has at least, and so many of the last are tried."""
ENOUGH, PLAIN_TALK = 0.0, 0.8
"""So much must speak for a clause; and so much for small talk, to be left as that."""
_CLAUSE = phrase("[^，。；！？\n ]+[？]?")
_TO_BE_SHOWN = phrase("[列查看报](?:一?下|出来)|给我[看列讲说]|看看|说说|发我|我要知道")
_LEADS_IN = phrase(
    "^(?:那么?|[我俺]|就是?|只是|还|是|想|要|再|请问|麻烦|请|[你您]|问问|问一?下|问(?!题)|帮我|打听一?下)+(?=.{5})"
)

Weighed = tuple[Understanding, Said]


def by_its_kernel(said: Said, whole: Understanding, read: Callable[[str], Weighed]) -> Understanding:
    """Surer where its clause says the same; the clause's matter, with a word of doubt, where that says another."""
    if not _asks(said) or not _is_in_doubt(said, whole):
        return whole
    clauses = [one for one in _CLAUSE.findall(said.words) if len(one) >= SHORTEST]
    if not clauses or len(clauses[0]) + SHORTEST // 2 >= len(said.words):
        return whole
    each = (read(_LEADS_IN.sub("", one)) for one in clauses[-MOST:])
    weighed = [(_weight(part, one.readings[0]), one) for one, part in each if _asks(part) and _is_clear(one)]
    weight, kernel = max(weighed, key=lambda one: one[0], default=(ENOUGH, None))
    if kernel is None or weight <= ENOUGH:
        return whole
    if _matter(kernel.readings[0]) == _matter(whole.readings[0]):
        return replace(whole, asked=None, sure=Sure.QUITE)
    if _is_any_rule(kernel) and _agree(whole, read(clauses[-1])[0]):
        return replace(whole, sure=Sure.PROBABLY)
    return replace(kernel, sure=Sure.PROBABLY)


def _is_any_rule(read: Understanding) -> bool:
    """That is never doubted, so it is no sign of having been understood."""
    return _matter(read.readings[0]) is Intent.QUERY_RULE


def _agree(whole: Understanding, clause: Understanding) -> bool:
    are_read = whole.asked is None and clause.asked is None and clause.sure is not Sure.HARDLY
    return are_read and _matter(whole.readings[0]) == _matter(clause.readings[0]) != Intent.OTHER


def _asks(said: Said) -> bool:
    return said.asks or _TO_BE_SHOWN.search(said.words) is not None


def _is_in_doubt(said: Said, whole: Understanding) -> bool:
    first, *others = whole.readings
    if others or forwarded(said.words) or told_to_somebody(said.text):
        return False
    if whole.asked is not None:
        return NONE_OF_THESE in whole.asked.choices and first.intent not in WRITES
    if first == Reading(Intent.OTHER):
        return likely(said)[Intent.OTHER] < PLAIN_TALK
    return whole.sure is not Sure.QUITE


def _is_clear(read: Understanding) -> bool:
    first, *others = read.readings
    only_reads = first.intent not in WRITES | {Intent.OTHER, Intent.CONFIRM, Intent.CANCEL}
    return only_reads and not others and read.asked is None and read.sure is Sure.QUITE


def _weight(said: Said, one: Reading) -> float:
    return gists.likeliest(said)[1] if GIST in one.slots else likely(said).get(one.intent, ENOUGH)


def _matter(one: Reading) -> object:
    return one.slots.get(GIST, one.intent)
