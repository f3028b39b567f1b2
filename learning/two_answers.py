"""What teaches where a message needs two answers (bot/language/exactly/two_answers.py).

Its sides are weighed by the tables of intents and gists, so those are made first; no side of a message here is an example of theirs.
"""

from collections.abc import Iterator

from bot.language.exactly import two_answers
from bot.language.marking.said import Said
from bot.language.understand import Reader
from learning import conversations, house, ways
from learning.tables import Lesson

SECOND = "‖"
"""Stands where the second matter begins."""
OF_ONE_MATTER = ("unprompted", "asking", "telling", "dialogs", "everyday")


def lessons(at_home: Reader) -> Iterator[Lesson]:
    for line in (house.HERE / "two" / "matters.tsv").read_text(encoding="utf-8").splitlines():
        who, text = line.split("\t")
        said = at_home.marked(text.replace(SECOND, ""), house.roster().named(who)[0], ways.WEDNESDAY)
        yield from _taught(said, text.partition(SECOND)[2])
    by = conversations.reader()
    for speaker, text in conversations.of_two_matters():
        yield from _taught(
            by.marked(text.replace(SECOND, ""), speaker, ways.WEDNESDAY), text.partition(SECOND)[2]
        )
    for one in conversations.of_one_matter():
        if two_answers.may_need_two(one.text):
            yield from _taught(by.marked(one.text, one.speaker, one.at), "")
    for name in OF_ONE_MATTER:
        for _, who, at, text in house.sayings(name):
            if two_answers.may_need_two(text):
                yield from _taught(at_home.marked(text, house.roster().named(who)[0], at), "")


def _taught(said: Said, second: str) -> Iterator[Lesson]:
    """Where the second matter begins at no pause, nothing is taught."""
    cuts = list(two_answers.cuts(said))
    right = [one for one in cuts if second and one[1].said.words[:3] == second[:3]]
    for halves in cuts if right or not second else ():
        words, facts = two_answers.noticed(*halves)
        yield Lesson(
            "house", tuple(words), tuple(facts), two_answers.CUT if halves in right else two_answers.WHOLE
        )
