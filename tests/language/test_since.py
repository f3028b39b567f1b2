"""The comparison with an earlier revision tells a reading that has become worse, and never shows an unseen message."""

from benchmarks.since import Compared, report
from bot.language.intents import Intent, Reading, Understanding
from learning.examples import CORPORA, lines

SIGNED, LOST = Understanding((Reading(Intent.CHECK_IN),)), Understanding((Reading(Intent.OTHER),))


def test_only_a_worse_reading_of_the_corpora_is_shown() -> None:
    each = (line for path in sorted(CORPORA.glob("*.jsonl")) for line in lines(path.stem))
    line = next(
        one for one in each if len(one.text) > 4 and Compared(one, SIGNED, SIGNED).exact == (True, True)
    )
    worse, better = Compared(line, SIGNED, LOST), Compared(line, LOST, SIGNED)
    assert (worse.is_worse, worse.is_better, better.is_worse, better.is_better) == (True, False, False, True)
    assert line.text in "\n".join(report([worse], []))
    assert line.text not in "\n".join(report([better], [worse]))
