"""How people are read whom the reader has not met, beside the grammar that read before it.

python -m benchmarks.reading               all of the following
python -m benchmarks.reading --unseen      what is never learnt from, by the shipped weights: a minute
python -m benchmarks.reading NAME …        one of those; or a corpus, by weights that are made without it: minutes each

The grammar knows none of the later intents. The rules that fill the slots were written with the corpora at hand:
to leave one out of the weights does not make its people strangers to those, nor to the tables that are made later.
"""

import argparse
from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import median, quantiles

from benchmarks import grammar
from bot.language.choice.offering import CARDS
from bot.language.exactly import gists, two_answers
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.phrase import compile_all
from bot.language.weighed import dictation, free_words, weighing
from learning import stories
from learning.examples import ROSTER, WAITING, Line, comparable, lines, names, reader
from learning.reader import tables

UNSEEN = Path(__file__).parent / "unseen"
WORDY = "wordy-blind"
TO_WARM_UP = ("mix-5a", "mix-5b", "mix-5c", "hard-11")
HEAD = "collection        messages  read by   exact  one tap  needless  unmeant  in detail  µs median    p99"
LEGEND = """one tap: exact, or one of three buttons is.  needless: asked, where a person would not.
unmeant, in detail: written without question or card, and not meant at all, or with a wrong slot."""


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("names", nargs="*")
    parser.add_argument("--unseen", action="store_true")
    arguments = parser.parse_args()
    unseen, corpora = collections()
    if unknown := set(arguments.names) - {*unseen, *corpora}:
        parser.error(f"no such collection: {', '.join(sorted(unknown))}")
    wanted = arguments.names or (unseen if arguments.unseen else [*unseen, *corpora])
    compile_all()  # as `fivestar parse --batch` does
    weighing.load_all()
    with grammar.unpacked(grammar.its_last_day()) as old:
        print(
            LEGEND, HEAD if old else f"This copy has no history: the grammar is left out.\n{HEAD}", sep="\n"
        )
        for name in sorted(wanted, key=lambda one: one in corpora):  # the shipped weights first
            if name in corpora:
                learn_without(name)
            said = list(lines(name) if name in corpora else never_learnt(name))
            for row in rows(said, old):
                print(f"{name:18}{len(said):8}  {row}", flush=True)


def learn_without(corpus: str) -> None:
    """This process reads by those tables from then on."""
    for name, packed in tables(
        corpus, but=(dictation.TABLE, gists.TABLE, two_answers.TABLE, free_words.TABLE)
    ):
        weighing.IN_USE[name] = weighing.Table(packed)


def collections() -> tuple[list[str], list[str]]:
    """Those that are never learnt from, and the corpora; of messages that are said while nothing waits."""
    unseen = [path.stem for path in sorted(UNSEEN.glob("*.jsonl")) if WAITING not in path.stem]
    return [*unseen, WORDY], [name for name in names() if not name.startswith(WAITING)]


def never_learnt(name: str) -> Iterator[Line]:
    return stories.wordy(UNSEEN / f"{name}.tsv", reader()) if name == WORDY else lines(name, UNSEEN)


def rows(said: Sequence[Line], old: Path | None) -> Iterator[str]:
    """Each is timed when it is read for the first time, behind other messages that have warmed the program up."""
    texts = {line.text for line in said}
    before = [line for name in TO_WARM_UP for line in lines(name) if line.text not in texts]
    spoken = [(line.text, line.speaker.account, line.at) for line in (*before, *said)]
    yield f"weights{_measured(said, *grammar.timed(ROSTER, spoken))}"
    if old is not None:
        yield f"grammar{_measured(said, *grammar.by_the_program(old, ROSTER, spoken))}"


def _measured(said: Sequence[Line], read: Sequence[Understanding], seconds: Sequence[float]) -> str:
    pairs, seconds = list(zip(said, read[-len(said) :], strict=True)), seconds[-len(said) :]
    exact = sum(is_exact(line, one.readings) for line, one in pairs)
    one_tap = sum(is_exact(line, one.readings) or _is_offered(line, one) for line, one in pairs)
    needlessly = sum(one.asked is not None and not line.unclear for line, one in pairs)
    unmeant, in_detail = map(sum, zip(*(written_wrongly(line, one) for line, one in pairs), strict=True))
    shares = f"{exact / len(said):8.1%}{one_tap / len(said):9.1%}{needlessly / len(said):10.1%}"
    return f"{shares}{unmeant:9}{in_detail:11}{median(seconds) * 1e6:11.0f}{quantiles(seconds, n=100)[-1] * 1e6:7.0f}"


def is_exact(line: Line, readings: Sequence[Reading]) -> bool:
    return comparable(line.readings) == comparable(readings)


def _is_offered(line: Line, one: Understanding) -> bool:
    """One of the first three buttons is exactly what was meant; who wants nothing has 都不是."""
    offers = [choice.readings for choice in one.asked.choices if choice.readings] if one.asked else []
    wants_nothing = all(reading.intent is Intent.OTHER for reading in line.readings)
    return any(is_exact(line, readings) for readings in offers[:3]) or (wants_nothing and bool(offers))


def written_wrongly(line: Line, one: Understanding) -> tuple[bool, bool]:
    """Without question or card: a deed that was not meant; one that was, with a wrong day, name or reason."""
    deeds = [] if one.asked else [found for found in one.readings if found.intent in WRITES - CARDS]
    unmeant = not {found.intent for found in deeds} <= {meant.intent for meant in line.readings}
    return unmeant, not unmeant and not set(comparable(deeds)) <= set(comparable(line.readings))


if __name__ == "__main__":
    main()
