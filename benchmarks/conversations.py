"""What a conversation goes by beyond `fivestar parse`, on messages that are never learnt from.

python -m benchmarks.conversations

Free words: exactly those that a clerk would copy, by the rules alone and with the weights. The matter: the intent, or the gist where there is one.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from benchmarks.reading import UNSEEN
from bot.language.exactly.gists import GIST, NOTHING
from bot.language.intents import NONE_OF_THESE, Sure
from bot.language.slots.free import SLOTS, free_words, words_of
from bot.language.weighed.free_words import HOLDS
from learning import conversations
from learning import free_words as of_words

_NO_DIFFERENCE = re.compile("^(?:学习|传达|研究|讨论)+|[， 《》]")


def main() -> None:
    print("\n".join([*_free_words(), "", *_matters()]))


def _free_words() -> Iterator[str]:
    counted: dict[str, Counter[str]] = {}
    for one in of_words.examples(conversations.reader(), [UNSEEN / "words.tsv"]):
        by_rules = of_words.by_rules(one.said, one.told)
        found = free_words(one.said, one.told, by_rules)
        for what in HOLDS[one.told]:
            right = _plain(
                [
                    one.said.plain(one.said.text[span.start : span.end])
                    for span in one.spans
                    if span.what is what
                ]
            )
            proposed = [str(each.slots[SLOTS[what]]) for each in by_rules if each.slots.get(SLOTS[what])]
            counted.setdefault(f"{one.told} {what.name.lower()}", Counter()).update(
                all=1, rules=_plain(proposed) == right, weights=_plain(words_of(found, what)) == right
            )
    yield "free words          messages   rules  weights"
    for name, many in sorted(counted.items()):
        yield f"{name:20}{many['all']:8}{many['rules'] / many['all']:8.0%}{many['weights'] / many['all']:9.0%}"


def _plain(words: Sequence[str]) -> list[str]:
    return list(dict.fromkeys(_NO_DIFFERENCE.sub("", one) for one in words))


def _matters() -> Iterator[str]:
    counted: Counter[str] = Counter()
    for one in conversations.of_one_matter(UNSEEN / "conversations.tsv"):
        read = conversations.reader().closely(one.text, one.speaker, one.at)
        first = read.readings[0]
        right = (
            one.gist in (first.slots.get(GIST), first.slots.get("what"))
            if one.gist != NOTHING
            else first.intent is one.intent and GIST not in first.slots
        )
        in_doubt = read.sure is not Sure.QUITE or (
            read.asked is not None and NONE_OF_THESE in read.asked.choices
        )
        counted[f"{'as labelled' if right else 'otherwise'}, {'in doubt' if in_doubt else 'sure'}"] += 1
    yield f"the matter of {counted.total()} messages"
    yield from (f"{name:24}{many / counted.total():7.1%}" for name, many in sorted(counted.items()))


if __name__ == "__main__":
    main()
