"""The last step of reading: what a message is about, where its intent and its gist only resemble that.

All of it goes by the words and by who says them. What needs the store is the scene's (bot/conversation/scene.py).
"""

from collections.abc import Sequence

from bot.domain.people import Role
from bot.language.cards.card_matters import by_its_sign_ins
from bot.language.exactly.colleagues import (
    how_often_each_came,
    what_they_owe,
    whether_their_groups_met,
    who_they_are,
)
from bot.language.exactly.detours import Read, without_detour
from bot.language.exactly.doubts import forgotten
from bot.language.exactly.for_others import never_his_own, whose_make_up
from bot.language.exactly.gists import GIST, has_gist
from bot.language.exactly.in_so_many_words import in_so_many_words
from bot.language.exactly.looking_back import looked_back_on
from bot.language.exactly.overseeing import for_a_report, of_the_inspectors, of_those_he_oversees, widened
from bot.language.exactly.own_notice import of_a_service, to_inspectors, with_what_is_new
from bot.language.exactly.rather import rather
from bot.language.exactly.whose_problem import branches_named, with_their_branches
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.inspection import BRANCHES
from bot.language.slots.nudging import BOTH, POST, WORDS, addressed_post, to_both, to_secretaries
from bot.language.slots.pledging import with_its_pledges
from bot.language.slots.telling import to_be_said, wants_it_sent

_OF_AN_INSPECTION = frozenset({Intent.OPEN_INSPECTION, Intent.QUERY_STANDING})
_BUT = phrase("除|不查|不用|重点|先查|几分")
_OF_ALL_BRANCHES = {"branch": "all", GIST: "overview"}


def closer(
    text: str,
    said: Said,
    understanding: Understanding,
    read: Read,
    names: Sequence[str],
) -> Understanding:
    """As it was understood, where nothing is closer."""
    if said.speaker.roles and (words := to_secretaries(text)):
        return Understanding(
            (
                reading(
                    Intent.NOTIFY, **{WORDS: words, POST: addressed_post(text), BOTH: to_both(text) or None}
                ),
            )
        )
    if said.speaker.offices and wants_it_sent(said.words):
        return Understanding(
            (reading(Intent.NOTIFY, what="event", everybody=True, note=to_be_said(said.words)),)
        )
    meant = (
        in_so_many_words(said, understanding)
        or to_inspectors(said)
        or of_a_service(said, understanding)
        or with_what_is_new(said, understanding, read)
        or for_a_report(said, understanding)
        or looked_back_on(said, understanding)
        or what_they_owe(said, understanding)
        or whether_their_groups_met(said)
        or rather(said, understanding)
        or who_they_are(said, understanding, names)
    )
    if meant is not None:
        return meant
    if said.speaker.roles == {Role.INSPECTOR} and understanding.readings[-1].slots == _OF_ALL_BRANCHES:
        return Understanding(understanding.readings[-1:])  # their points and meetings are not his to see
    if has_gist(understanding):
        if of_the_inspectors(said):
            return of_those_he_oversees(said, understanding) or understanding
        if understanding.readings[0].slots.get("what") == "will_come":
            return without_detour(said, understanding, read) or understanding
        return (
            widened(said, understanding) if "duty" in understanding.readings[0].slots else None
        ) or understanding
    return (
        whose_make_up(said, understanding)
        or never_his_own(said, understanding)
        or _forgotten(text, read)
        or _one_inspection(said, understanding)
        or with_its_pledges(said, understanding)
        or by_its_sign_ins(said, understanding)
        or of_those_he_oversees(said, understanding)
        or without_detour(said, understanding, read)
        or how_often_each_came(said, understanding)
        or with_their_branches(said, understanding)
    )


def _one_inspection(said: Said, understanding: Understanding) -> Understanding | None:
    """启动四季度检查，查三支部和五支部: one of both."""
    intents = {one.intent for one in understanding.readings}
    branches = list(dict.fromkeys(branches_named(said)))
    opened = [one for one in understanding.readings if one.intent is Intent.OPEN_INSPECTION]
    if not opened or len(branches) < 2 or said.asks or intents - _OF_AN_INSPECTION or _BUT.search(said.words):
        return None
    slots = [{name: value for name, value in one.slots.items() if name != "branch"} for one in opened]
    if any(one != slots[0] for one in slots):
        return None
    return Understanding(
        (Reading(Intent.OPEN_INSPECTION, {**slots[0], BRANCHES: branches}),), understanding.asked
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
