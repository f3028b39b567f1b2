"""What teaches whether a file is wanted, and which (bot/language/weighed/described.py)."""

from collections.abc import Iterator, Sequence
from pathlib import Path

from bot.documents.forms import FORMS
from bot.language.intents import Intent
from bot.language.marking.said import Said
from bot.language.weighed import described
from bot.language.weighed.weighing import YES
from learning import conversations, house, stories
from learning.house import SURELY
from learning.reader import messages
from learning.tables import Lesson, Made, learnt, yes_or_no

FACT, FAINT = 0.2, {described.WHETHER: 0.26, described.WHICH: 0.28}
NO_FILE = "none"
A_WISH = 3
"""Few of all messages are one, and each counts so much more."""

Described = tuple[str, Said, float]


def of_the_hands(files: Sequence[Path]) -> Iterator[Described]:
    yield from ((key, stories.marked(text), 1) for file in files for key, text in house.rows(file))
    for key, form in FORMS.items():
        ways = (f"导出{form.title}", f"第九党支部2026年三季度{form.title}", f"把{form.title}发我一份")
        yield from ((key, stories.marked(text), SURELY) for text in ways)


def of_other_matters() -> Iterator[Described]:
    """What the corpora have of files, and whatever else might be taken for the wish for one."""
    for _, said, meant in messages():
        intents = {one.intent for one in meant}
        if len(meant) == 1 and meant[0].slots.get("document") in FORMS:
            yield meant[0].slots["document"], said, 1
        elif Intent.EXPORT not in intents and _may_be_taken_for_one(said):
            yield NO_FILE, said, 1
    for one in conversations.of_one_matter():
        said = conversations.reader().marked(one.text, one.speaker, one.at)
        if one.intent is not Intent.EXPORT and _may_be_taken_for_one(said):
            yield NO_FILE, said, 1


def _may_be_taken_for_one(said: Said) -> bool:
    is_short = len(said.words) <= described.LONGEST
    return is_short and bool(said.speaker.offices or said.speaker.roles)


def tables() -> Made:
    told = [*of_the_hands(stories.files("files")), *of_other_matters()]
    whether = [
        yes_or_no(described.of_the_wish(said), key != NO_FILE, counts * (1 if key == NO_FILE else A_WISH))
        for key, said, counts in told
    ]
    yield described.WHETHER, learnt(whether, FACT, FAINT[described.WHETHER], only=YES)
    which = [
        Lesson("", tuple(described.of_the_document(said)[0]), (), key, counts)
        for key, said, counts in told
        if key != NO_FILE
    ]
    yield described.WHICH, learnt(which, FACT, FAINT[described.WHICH], telling=True)
