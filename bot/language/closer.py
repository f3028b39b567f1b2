"""The last step of reading: what a message is about, where its intent and its gist only resemble that.

All of it goes by the words and by who says them. What needs the store is the scene's (bot/conversation/scene.py).
"""

from collections.abc import Sequence

from bot.language.colleagues import how_often_each_came, who_they_are
from bot.language.detours import Read, without_detour
from bot.language.doubts import forgotten
from bot.language.gists import has_gist
from bot.language.intents import Intent, Reading, Understanding
from bot.language.nudging import WORDS, to_secretaries
from bot.language.overseeing import for_a_report, of_those_he_oversees, widened
from bot.language.own_notice import to_members
from bot.language.said import Said
from bot.language.whose_problem import with_their_branches


def closer(
    text: str, said: Said, understanding: Understanding, read: Read, names: Sequence[str]
) -> Understanding:
    """As it was understood, where nothing is closer."""
    if said.speaker.roles and (words := to_secretaries(text)):
        return Understanding((Reading(Intent.NOTIFY, {WORDS: words}),))
    meant = (
        to_members(said, understanding)
        or for_a_report(said, understanding)
        or who_they_are(said, understanding, names)
    )
    if meant is not None:
        return meant
    if has_gist(understanding):
        return (
            widened(said, understanding) or understanding
            if "duty" in understanding.readings[0].slots
            else understanding
        )
    return (
        _forgotten(text, read)
        or of_those_he_oversees(said, understanding)
        or without_detour(said, understanding, read)
        or how_often_each_came(said, understanding)
        or with_their_branches(said, understanding)
    )


def _forgotten(text: str, read: Read) -> Understanding | None:
    """Whoever forgot asks for his own records, in whatever words."""
    question = forgotten(text)
    if question is None:
        return None
    asked = read(question).readings[0]
    period = {"period": asked.slots["period"]} if "period" in asked.slots else {}
    own = Reading(Intent.QUERY_OWN, {"what": "all", **period})
    return Understanding((asked if asked.intent is Intent.QUERY_OWN else own,))
