"""What exactly is wanted, where an intent is too coarse to answer by: 我党费交了没 is not 我的记录 [decision 27].

Weighed like the intent, by the examples in learning/corpora/house/gists/. No gist writes anything without a card.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.language.branches import ALL, OWN
from bot.language.days import Tense
from bot.language.intents import NONE_OF_THESE, WRITES, Intent, Reading, Slots, Understanding
from bot.language.marks import BRANCH, DAY, NAME
from bot.language.mood import forwarded
from bot.language.offering import CARDS
from bot.language.phrase import phrase
from bot.language.said import Said, reading
from bot.language.weighing import pieces, shipped, shown
from bot.language.which import likely

TABLE, NOTHING, GIST = "gists", "-", "gist"
LONGEST, LONGEST_PIECE = 90, 2
CLEARLY, AT_A_LOSS = -0.4, -0.6
"""So much must speak for a gist, and so much where a question was not understood otherwise."""
AGAINST = 0.45

GISTS: Mapping[str, tuple[Intent, Slots]] = {
    **{gist: (Intent.WHOAMI, {"what": gist}) for gist in ("members", "officers", "expected")},
    **{gist: (Intent.QUERY_MISSING, {"what": gist}) for gist in ("held", "owed", "inspectors", "totals", "behind")},
    **{gist: (Intent.QUERY_OWN, {"what": gist}) for gist in ("own_dues", "own_service", "recorded", "why_refused")},
    **{gist: (Intent.QUERY_RULE, {"what": gist}) for gist in (
        "must_make_up", "cost_of_absence", "cost_of_problem", "veto", "applying", "standard", "logging_late",
    )},
    **{gist: (Intent.HELP, {"what": gist}) for gist in ("paying", "by_proxy", "drafting", "transfer", "hand_in", "relay", "photos")},
    **{f"urge_{whom}": (Intent.NOTIFY, {"what": whom}) for whom in ("leaders", "branches", "inspectors", "verifiers")},
    "inspected": (Intent.OPEN_INSPECTION, {"what": "inspected"}),
    "own_year": (Intent.QUERY_OWN, {"what": "all"}),
    "short_of_hours": (Intent.QUERY_MISSING, {"duty": "hours"}),
    "to_verify": (Intent.QUERY_ITEMS, {"state": "submitted"}),
    "open_check_in": (Intent.EXPORT, {"document": "code"}),
}  # fmt: skip
"""Who answers each."""
_OF_ALL_BRANCHES = {"held": "totals", "own_service": "totals", "own_year": "totals", "owed": "behind"}
_OF_ONES_BRANCH = {"totals": "held", "behind": "owed"}
_OF_EVERY_ONE = phrase("全院|全机关|[我们]院|[各哪]..?支部|各支部|所有|每个")
_OF_THE_ORGAN = frozenset({"inspected", "urge_branches", "urge_inspectors"})
_FOR_HIM = phrase("[帮给替代][他她]也?签")
_LOOK_UP = frozenset({Intent.QUERY_OWN, Intent.QUERY_MISSING})
_TO_BE_WRITTEN = phrase("(?:帮我|给我|请|麻烦)(?:登记|记)(?:一?下|一笔)")
_LIMIT = phrase(f"({DAY})[之以]?前")

_PLAIN = frozenset({Intent.CONFIRM, Intent.CANCEL, Intent.REFUSE_SECRET})


def may_have_one(text: str, read: Understanding) -> bool:
    """What was plainly told, or told beside something else, stays as it was read."""
    intents = {one.intent for one in read.readings}
    if len(text) > LONGEST or intents & _PLAIN:
        return False
    return not intents & WRITES or (
        len(intents) == 1
        and (read.asked is not None or intents <= CARDS or _FOR_HIM.search(text) is not None)
    )


def refined(said: Said, read: Understanding) -> Understanding:
    """The gist with what is named beside it; as it was read where there is none."""
    weights = shipped(TABLE).weighed(*noticed(said))
    gist = max(GISTS, key=lambda one: weights[one])
    if weights[gist] < _needed(said, read) or forwarded(said.words):
        return read
    if (gist in _OF_THE_ORGAN and not said.speaker.roles) or (
        gist == "urge_leaders" and not said.speaker.offices
    ):
        return read
    if GISTS[gist][0] in _LOOK_UP and _TO_BE_WRITTEN.search(said.words):
        return read
    if GISTS[gist][0] is Intent.QUERY_OWN and _named(said)["names"] and "我" not in said.words:
        return read  # it is asked of somebody else
    if _of_all(said) and (said.speaker.roles or _OF_EVERY_ONE.search(said.words)):
        gist = _OF_ALL_BRANCHES.get(gist, gist)
    elif not said.speaker.roles:
        gist = _OF_ONES_BRANCH.get(gist, gist)
    intent, slots = GISTS[gist]
    if gist == "inspected" and len(several := _named(said)["branches"] or ()) > 1:
        return Understanding(tuple(reading(intent, branch=one, **slots, **{GIST: gist}) for one in several))
    found = reading(intent, **_named(said), **slots, **{GIST: gist})
    graded = gist == "inspected" and all(
        "points" in one.slots for one in read.readings
    )  # 查完了，台账给1.8分
    return replace(read, readings=(*read.readings, found)) if graded else Understanding((found,))


def _needed(said: Said, read: Understanding) -> float:
    """The more clearly the intent was read, the more it takes to put a gist in its place."""
    offered = read.asked is not None and NONE_OF_THESE in read.asked.choices
    if (offered or read.readings == (Reading(Intent.OTHER),)) and said.puts_a_question:
        return AT_A_LOSS
    return CLEARLY + AGAINST * min(1.0, max(0.0, *likely(said).values()))


def has_gist(understanding: Understanding) -> bool:
    return bool(understanding.readings) and GIST in understanding.readings[0].slots


def noticed(said: Said) -> tuple[list[str], list[str]]:
    """The words as they were said, too: that a name is an office tells much here."""
    marked = pieces(f"^{shown(said).replace(' ', '')[:LONGEST]}$", LONGEST_PIECE)
    offices = [one.words[-2:] for one in said.values(NAME) if _is_office(one.words)]
    return list(dict.fromkeys([*marked, *offices])), [said.mood.value]


def _of_all(said: Said) -> bool:
    return said.first(BRANCH) == ALL or any(
        words in said.words for words in ("全院", "全机关", "咱们院", "我院")
    )


def _is_office(words: str) -> bool:
    return words.endswith(("书记", "委员", "组长"))


def _named(said: Said) -> Slots:
    people = [
        one.person.name for one in said.values(NAME) if one.person is not None and not _is_office(one.words)
    ]
    limit = _LIMIT.search(said.text)
    return {
        "until": said.part(limit[1]).glance(Tense.FUTURE) if limit else None,
        "branch": ALL if _of_all(said) else said.branch_name(default=False),
        "branches": [one for one in said.values(BRANCH) if one not in (ALL, OWN)] or None,
        "event": said.event_code(),
        "group": said.group(),
        "period": said.span(Tense.PAST),
        "names": people or None,
    }
