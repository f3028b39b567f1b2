"""十三支部整改交了没，书记是谁; 我请了几回假，还欠补学吗: a second question that no seam shows [talk 26].

Seams lie between two intents (matters.py). These few questions stand beside one of their own intent, or are small talk.
"""

import re
from collections.abc import Callable

from bot.language.intents import Intent, Reading, Understanding
from bot.language.marks import BRANCH, NAME
from bot.language.mood import Mood, mood
from bot.language.phrase import phrase
from bot.language.said import Said

LONGEST = 60
_CLAUSE = phrase("[^，。；？！\n ]+？?")
_BESIDE = {
    "leave": phrase("假[^，。？]*批"),
    "make_up": phrase("没补|欠[^，。？]{0,4}[补课]|[要得]补"),
    "hours": phrase("学时[^，。？]*[够差多几]|[够差多几][^，。？]*学时"),
    "human": phrase("书记是[谁哪]"),
}
"""By the `what` of one's own records, or the `kind` of small talk: the words without which it is not asked."""
_ANY = phrase("|".join(words.pattern for words in _BESIDE.values()))
_OF_ONESELF = phrase("我(?!们)")


def may_hold_two(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and _ANY.search(text) is not None


def with_the_other(said: Said, found: Understanding, read: Callable[[str], Understanding]) -> Understanding:
    """What was found, and each question beside it that is plain by itself."""
    asking = [one for one in _CLAUSE.findall(said.text) if mood(one)[0] is Mood.QUESTION]
    if len(asking) != 2 or found.asked is not None or not all(map(_is_a_part, found.readings)):
        return found
    first, second = asking
    parts = (said.marks.plain(one) for one in (first, _with_its_subject(second, first)))
    heard = {_matter(one) for one in found.readings}
    others = [one for part in parts if (one := _beside(part, read)) and _matter(one) not in heard]
    return Understanding((*found.readings, *others[:1]))


def _is_a_part(one: Reading) -> bool:
    """Of what was asked; all one's records are the answer to anything about them."""
    return one.intent.value.startswith("query_") and _matter(one) not in ("all", "must_make_up")


def _with_its_subject(second: str, first: str) -> str:
    if re.search(f"{BRANCH}|我", second) or re.search(NAME, first):
        return second
    branch = re.search(BRANCH, first)
    return (branch[0] if branch else "我" if _OF_ONESELF.search(first) else "") + second


def _beside(words: str, read: Callable[[str], Understanding]) -> Reading | None:
    found = read(words) if _ANY.search(words) else Understanding(())
    if found.asked is not None or len(found.readings) != 1:
        return None
    (one,) = found.readings
    own_words = _BESIDE.get(_matter(one)) if one.intent in (Intent.QUERY_OWN, Intent.OTHER) else None
    return one if own_words is not None and own_words.search(words) else None


def _matter(one: Reading) -> str:
    return str(one.slots.get("what") or one.slots.get("kind", ""))
